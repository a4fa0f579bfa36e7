// Requests to services are not parsed, so only the scenario shows what an output reads.
#include "tester/outputs/store_coverage.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>

#include "base/io/records/database.h"
#include "base/ranges.h"
#include "tester/cause/wording.h"
#include "tester/judge/waivers.h"
#include "tester/progress/obstacles.h"
#include "tester/record/flow.h"
#include "tester/record/operation.h"
#include "tester/record/steps.h"
#include "tester/services/http_routes.h"
#include "tester/services/recipe.h"

namespace wavetank::tester {
namespace {

/// By its name or its port.
bool names_service(const OutputSpec& output, const ServiceSpec& service) {
  if (!output.service.empty()) return output.service == service.name;
  const auto words = [](std::string text) {
    std::ranges::replace_if(
        text, [](unsigned char c) { return std::isalnum(c) == 0; }, ' ');
    return " " + text + " ";
  };
  // The path of a URL is the database's name, and an argument with spaces is mostly a query.
  std::string text = records::is_postgres_address(output.database) ? output.database : "";
  if (ranges::count(text, '/') > 2) text.erase(text.rfind('/'));
  for (const std::string& word : output.command)
    if (word.find(' ') == std::string::npos || output.command.front().ends_with("sh")) text += " " + word;
  return words(text).find(words(service.name)) != std::string::npos ||
         (service.port != 0 && words(text).find(fmt::format(" {} ", service.port)) != std::string::npos);
}

/// An output that names no service can read one that no other names, but only if there is such an output for each.
std::vector<std::string> readers_of_service(const ServiceSpec& service, const ApplicationSpec& spec,
                                            const std::vector<const ServiceSpec*>& stores) {
  const bool shares_files =
      fmt::format("{} {} {}", service.command, service.env, service.properties).find("WAVETANK_SHARED") !=
      std::string::npos;
  std::vector<std::string> named;
  std::vector<std::string> possible;
  for (const OutputSpec& output : spec.outputs) {
    if (spec.is_topic(output) || output.guarantee == GuaranteeSetting::kNone) continue;
    const auto is_named = [&](const ServiceSpec& each) {
      return output.name == each.name || names_service(output, each);
    };
    if (is_named(service)) named.push_back(output.name);
    if (ranges::none_of(spec.services, is_named) &&
        (shares_files || !output.command.empty() || records::is_postgres_address(output.database)))
      possible.push_back(output.name);
  }
  const auto unnamed = ranges::count_if(stores, [&](const ServiceSpec* each) {
    return ranges::none_of(spec.outputs, [&](const OutputSpec& output) {
      return output.name == each->name || names_service(output, *each);
    });
  });
  const bool guessed = named.empty() && spec.output(service.name).guarantee != GuaranteeSetting::kNone &&
                       std::ssize(possible) >= unnamed;
  return guessed ? possible : named;
}

/// Whether `server` only hands each request to the service, in one message, and another program takes it from there. A
/// request then has no parts: the service either holds it and passes it on, or does not.
bool is_queue_of(const Record& record, const std::string& service, NodeId server) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  const std::string& role = nodes[server].role;
  const auto calls_another = [&](const Exchange& each) {
    return each.at >= Time{} && nodes[each.client].role == role && each.server < nodes.size() &&
           nodes[each.server].role != service;
  };
  if (ranges::any_of(record.exchanges, calls_another)) return false;
  // A statement without the id, such as an UPDATE after an INSERT, is a further part too.
  std::map<uint32_t, size_t> parts;                  // by input
  std::map<uint32_t, std::vector<uint32_t>> latest;  // the inputs of each connection's last write
  for (const Exchange& each : record.exchanges) {
    if (each.reply || each.at < Time{} || nodes[each.client].role != role) continue;
    if (!each.inputs.empty()) latest[each.connection] = each.inputs;
    for (const uint32_t input : latest[each.connection]) ++parts[input];
  }
  std::set<uint32_t> passed_on;
  for (const InputStep& step : steps_of(record))
    if (const RecordedNode& client = nodes[step.node]; step.kind == InputStep::Kind::kDeliver &&
                                                       nodes[step.server].role == service && client.is_program() &&
                                                       client.role != role)
      passed_on.insert(step.inputs.begin(), step.inputs.end());
  // A fault can make the server repeat a message, or lose it.
  const auto plain =
      ranges::count_if(parts, [&](const auto& entry) { return entry.second == 1 && passed_on.contains(entry.first); });
  return plain * 2 > std::ssize(parts);
}

/// Whether programs send it the ids of most inputs, and it passes none on, as a queue or a proxy would.
bool keeps_most_inputs(const Record& record, const std::string& service) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  const auto calls_another = [&](const Exchange& each) {
    return each.at >= Time{} && nodes[each.client].role == service && each.server < nodes.size() &&
           nodes[each.server].role != service;
  };
  if (ranges::any_of(record.exchanges, calls_another)) return false;
  std::set<uint32_t> written;
  for (const InputStep& step : service_steps_of(record)) {
    if (nodes[step.server].role != service) continue;
    if (step.kind == InputStep::Kind::kDeliver) return false;
    if (step.kind == InputStep::Kind::kWrite && nodes[step.node].is_program())
      written.insert(step.inputs.begin(), step.inputs.end());
  }
  return written.size() * 2 > flowing_inputs(record);
}

/// A topic that got a record before the input is taken for heartbeats, unless it then gets one for each input.
Finding::Waiver early_topic_doubt(const ApplicationSpec& spec, const Record& record) {
  if (!has_brokers(record.header.nodes)) return {};
  const Activity activity = Activity::replay(record);
  std::map<std::string, size_t> written;
  for (const Exchange& each : record.exchanges)
    if (!each.reply && each.at >= Time{} && operation_of(each) == Operation::kWrite)
      for (const PartitionEntry& entry : each.partitions) written[entry.topic] += static_cast<size_t>(entry.records);
  for (const auto& [topic, records] : written)
    if (activity.written_before_input().contains(topic) && !activity.fetched_topics().contains(topic) &&
        record.stream(topic, false) == nullptr && spec.output(topic).guarantee != GuaranteeSetting::kNone &&
        !topic.starts_with('_') && !names_changelog(topic) && records >= flowing_inputs(record))
      return rules_out_pass(
          topic, "the topic " + topic,
          fmt::format("it gets as many records as there are inputs, but also got one before the input. If it holds "
                      "results, add `{0}: {{}}` to `outputs`; otherwise add `{0}: {{guarantee: none}}`",
                      topic));
  return {};
}

}  // namespace

std::vector<std::string> lookup_caveats(const ApplicationSpec& spec, const Record& record) {
  std::vector<std::string> caveats;
  for (const ServiceSpec& service : spec.services) {
    std::vector<std::string> paths;
    for (const std::string& text : service.routes) {
      const HttpRoute route = parse_http_route(text).value_or(HttpRoute());
      const auto is_own = [&](const Stream& each) {
        return each.store == service.name && each.table.ends_with(" " + route.path);
      };
      if (route.answers_reads() && ranges::count(service.lookups, route.path) == 0 &&
          ranges::none_of(record.streams, is_own))
        paths.push_back(route.path);
    }
    if (!paths.empty())
      caveats.push_back(fmt::format(
          "A GET or a HEAD of {} in {} is not made for each input, so it is taken for a lookup, and is not judged.",
          fmt::join(paths, " or "), service.name));
  }
  return caveats;
}

StoreCoverage store_coverage(const ApplicationSpec& spec, const Record& record) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  std::map<std::string, std::set<NodeId>> callers;
  for (const Exchange& each : record.exchanges)
    if (each.at >= Time{} && each.server < nodes.size()) callers[nodes[each.server].role].insert(each.client);
  std::vector<const ServiceSpec*> stores;
  for (const ServiceSpec& service : spec.services)
    if (!service.http && !service.schema_registry && callers.contains(service.name)) stores.push_back(&service);
  StoreCoverage coverage{.doubt = early_topic_doubt(spec, record)};
  std::vector<std::string> parts;
  std::vector<std::string> queues;
  for (const ServiceSpec* store : stores) {
    if (ranges::count(record.header.surveyed_stores, store->name) != 0) {
      if (store->recipe && store->recipe->queue_state) queues.push_back(store->name);
      continue;
    }
    const std::vector<std::string> readers = readers_of_service(*store, spec, stores);
    parts.push_back(readers.empty() ? "to " + store->name
                                    : fmt::format("to {} outside `{}`", store->name, fmt::join(readers, "` and `")));
    if (!readers.empty() || spec.output(store->name).guarantee == GuaranteeSetting::kNone) continue;
    if (coverage.doubt.text.empty() && keeps_most_inputs(record, store->name))
      coverage.doubt = rules_out_pass(
          store->name, "the service " + store->name,
          fmt::format("the programs send it most inputs, and no output reads it. Add an output whose `command` "
                      "prints its results, or add `{0}: {{guarantee: none}}` to `outputs` if it holds none",
                      store->name));
    std::set<NodeId> examined;
    for (const InputEntry& each : record.input)
      if (coverage.doubt.text.empty() && each.request && each.acknowledged == Time::never() &&
          callers[store->name].contains(each.request->server) && examined.insert(each.request->server).second &&
          !is_queue_of(record, store->name, each.request->server))
        coverage.doubt = {
            Finding::Waiver::Kind::kNotCheckable, "unread-service/" + store->name,
            fmt::format("{0} failed, and may have left a part of its results in {1}, which no output reads by its name "
                        "or port. "
                        "List its table under `outputs`, or `{1}: {{guarantee: none}}` if it holds no results",
                        place_text(each), store->name)};
  }
  if (!parts.empty())
    coverage.caveat = fmt::format(
        "Whatever the application wrote {} was not judged. A lost or partial result shows only in the tables that "
        "`outputs` lists.",
        fmt::join(parts, ", or "));
  if (!queues.empty())
    coverage.expiring_keys =
        fmt::format("In {}, unlisted keys were not judged if they expire within two days and name no input.",
                    fmt::join(queues, " and "));
  return coverage;
}

}  // namespace wavetank::tester
