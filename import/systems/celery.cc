// The import of a Celery application.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "import/importer.h"
#include "import/rounding.h"
#include "import/text.h"

namespace wavetank::imports {
namespace {

constexpr const char* kCeleryFamilies[] = {"*result_*",    "*serializer", "*accept_content", "*timezone",
                                           "*beat_sched*", "*ssl*",       "*_routes*",       "*queues*"};
constexpr const char* kDeployGrace = "faults.*.rolling_deploy.grace";
/// A run has about so many tasks, if that gives it between 2 and 16 restarts.
constexpr double kTasksOfARun = 3000;

/// The current name of a setting that may have Django's prefix or a name of Celery 3; "" for any other variable.
std::string celery_name(const std::string& key) {
  std::string name = lower_case(key);
  if (name.starts_with("celeryd_")) return "worker_" + name.substr(8);
  const bool prefixed = name.starts_with("celery_") || name.starts_with("celery.");
  std::string rest = prefixed ? name.substr(7) : name;
  for (const std::string_view group : {"task_", "worker_", "broker_", "result_", "beat_"})
    if (rest.starts_with(group) && (prefixed || key.starts_with(group) || group == "broker_")) return rest;
  if (prefixed && keys::find_real("celery", "task_" + rest) != nullptr) return "task_" + rest;
  // Celery ignores a name such as `acks_late` here, so it is listed as not simulated.
  return prefixed ? name : keys::find_real("celery", key) != nullptr ? "ignored " + name : "";
}

/// `celery inspect conf` prints one object for each worker; with --json, they are the members of one object.
Result<std::vector<Property>> parse_inspection(const TextFile& file) {
  const Result<std::vector<TextFile>> objects = json_objects_in(file, "");
  if (!objects) return tl::unexpected(objects.error());
  std::vector<Properties> workers;
  const auto add_worker = [&](const scenarios::Node& settings, const TextFile& place) {
    workers.emplace_back();
    for (const Property& property : flattened(settings, place)) workers.back().add(property);
  };
  for (const TextFile& object : *objects) {
    const Result<scenarios::Node> root = parse_yaml(object);
    if (!root) return tl::unexpected(root.error());
    if (root->entries.empty() || !mentions(root->entries.front().key, "@"))
      add_worker(*root, object);
    else
      for (const scenarios::Node::Entry& worker : root->entries) add_worker(worker.value, object);
  }
  Properties merged;
  for (const Properties& worker : workers)
    for (const auto& [name, property] : worker.all()) merged.add(property);
  std::vector<Property> all = merged.remaining();
  for (Property& property : all)
    if (std::ranges::any_of(workers, [&](const Properties& worker) {
          return worker.find({property.key}).value_or(Property()).value != property.value;
        }))
      property = {property.key, "", property.place, "differs between the workers"};
  return all;
}

Result<std::vector<Property>> parse_celery_settings(const TextFile& file, RealInputs&) {
  const bool inspected = trimmed(file.text).starts_with('{') || mentions("\n" + file.text, "\n->");
  Result<std::vector<Property>> all = inspected ? parse_inspection(file) : parse_python_settings(file);
  if (all && std::ranges::all_of(*all, [](const Property& each) { return celery_name(each.key).empty(); }))
    all->clear();
  return all;
}

/// Options of `celery worker` override the configuration.
void read_worker_command(const Pods& pods, Properties& settings) {
  constexpr std::pair<std::string_view, const char*> kOptions[] = {
      {"--concurrency", "worker_concurrency"},
      {"-c", "worker_concurrency"},
      {"--prefetch-multiplier", "worker_prefetch_multiplier"},
      {"--broker", "broker_url"},
      {"-b", "broker_url"},
      {"--pool", "worker_pool"},
      {"-P", "worker_pool"},
      {"--autoscale", "worker_autoscaler"},
      {"--time-limit", "task_time_limit"}};
  const std::vector<std::string>& words = pods.command;
  const auto first =
      std::ranges::find_if(words, [](const std::string& word) { return word.ends_with("celery") || word == "worker"; });
  for (auto word = first; word != words.end(); ++word)
    for (const auto& [option, name] : kOptions) {
      std::string value;
      if (*word == option && word + 1 != words.end())
        value = *(word + 1);
      else if (word->starts_with(option) && (option.size() == 2 || (*word)[option.size()] == '='))
        value = word->substr(option.size() + ((*word)[option.size()] == '=' ? 1 : 0));
      if (value.starts_with('$') && !value.starts_with("${"))
        value = fmt::format("${{{}}}", replaced(replaced(value.substr(1), "(", ""), ")", ""));
      if (!value.empty())
        settings.set(
            name, resolved({std::string(option.size() == 2 ? name : option), value, pods.place}, pods.environment, {}));
    }
}

void choose_celery_settings(RealInputs& inputs, Choices& choices) {
  Properties settings;
  for (const auto& [key, property] : inputs.settings.all())
    if (const std::string name = celery_name(key); !name.empty()) {
      // Which of two spellings applies depends on the application's namespace.
      const std::optional<Property> other = settings.find({name});
      settings.set(name, other && other->value != property.value
                             ? Property{key, "", property.place, "is also set at " + other->place}
                             : property);
    }
  if (const auto other = inputs.settings.find({"*"}))
    choices.not_simulated("settings from other modules at " + other->place);
  if (const auto url = inputs.pods.environment.find({"CELERY_BROKER_URL"})) settings.set("broker_url", *url);
  read_worker_command(inputs.pods, settings);
  if (const std::optional<Property> url = settings.find({"broker_url"}); !url)
    choices.ask("celery.broker.transport", "redis", "no broker_url is set: rabbitmq, redis or sqs");
  else if (const size_t end = url->value.find("://"); end < url->value.find('$'))
    settings.set("broker_url", {url->key, url->value.substr(0, end), url->place, "", url->assumed});
  if (const auto count = settings.find({"worker_concurrency"});
      count && (count->value == "None" || count->value == "0"))
    settings.erase("worker_concurrency");
  import_table("celery", settings, choices);
  if (choices.value_of("celery.heartbeat", 0_s) > 1_min)
    choices.choose("celery.heartbeat", "1min", Basis::kDerived, "RabbitMQ's default is shorter than broker_heartbeat");
  choose_replicas(inputs.pods, choices);
  for (const char* key : {kDeployGrace, "faults.*.stop.grace"})
    if (const std::optional<Property> period = inputs.pods.fields.find({"grace"}))
      import_property({key, period->key, keys::Form::kSeconds}, *period, choices);
    else if (!inputs.pods.kind.empty())
      choices.choose(key, "30s", Basis::kDerived, "the default of terminationGracePeriodSeconds");
  if (!inputs.pods.kind.empty())
    choices.choose("cluster.workers.supervised", "true", Basis::kDerived, "Kubernetes restarts a container");
  name_remaining("Celery", settings, kCeleryFamilies, choices);
}

Result<void> draft_celery_job(RealInputs& inputs, Choices& choices, JobDraft& job) {
  if (!inputs.topics.by_name.empty()) choices.not_simulated("the Kafka topics");
  choices.ask("workload.rate", "300/h", "the rate at which tasks are published");
  choices.ask("celery.task.duration", "uniform(2min, 20min)", "how long a task runs");
  choices.guess("celery.task.effect_at", "50%", "a task that is interrupted may already have had its effect");
  choices.guess("celery.task.idempotency_key", "false", "true if running a task twice does no harm");
  choices.guess("cluster.workers.count", "3", "add the Kubernetes manifest");
  choices.guess("cluster.workers.concurrency", "4", "Celery's default is the number of the machine's cores");
  choices.drop("faults.*.stop.grace");
  choices.guess(kDeployGrace, "30s", "add the Kubernetes manifest");
  choices.not_simulated("options of single tasks, such as @app.task(acks_late=True), and separate queues");
  const Duration longest =
      std::max(choices.value_of("celery.task.duration", Distribution()).quantile(UINT64_MAX / 100 * 99),
               choices.value_of(kDeployGrace, 0_s));
  const Duration every = std::max<int64_t>(1, (std::min(longest, 1440_min) * 3 / 2 + 59_s) / 1_min) * 1_min;
  const double tasks =
      static_cast<double>(choices.value_of("workload.rate", Rate{}).per_hour) / 3600 * in_seconds(every);
  const int64_t restarts = std::lround(std::clamp(kTasksOfARun / std::max(tasks, 1.0), 2.0, 16.0));
  choices.choose("workload.duration", format_option(every * restarts + every / 2), Basis::kDerived,
                 fmt::format("for {} restarts", restarts));
  job.set("summary", "Workers are restarted one at a time, as by a deploy or a node drain.");
  job.set("faults",
          fmt::format("[{{id: restart, every: {}, rolling_deploy: {{nodes: any 1 of workers, downtime: 20s}}}}]",
                      format_option(every)));
  return {};
}

}  // namespace

Importer celery_importer() {
  return {.name = "celery",
          .system = "celery",
          .files = "celeryconfig.py, Django's settings, or the output of `celery inspect conf`",
          .example =
              "celeryconfig.py deployment.yaml -o job.yaml --set workload.rate=300/h --set celery.task.duration=5min",
          .role = "worker",
          .parse = &parse_celery_settings,
          .choose_settings = &choose_celery_settings,
          .draft_job = &draft_celery_job};
}

}  // namespace wavetank::imports
