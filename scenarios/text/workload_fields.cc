// The keys of `workload`.
#include "scenarios/text/field_builders.h"
#include "scenarios/text/fields.h"

namespace wavetank::scenarios {
namespace {

const OptionTable& keys_options() {
  static const OptionTable table(
      "keys", {
                  option("count", &KeysSpec::count, "How many different keys there are."),
                  option("skew", &KeysSpec::skew, "How often each comes: uniform, or zipf(S) with S up to 10."),
              });
  return table;
}

const OptionTable& silent_options() {
  static const OptionTable table(
      "silent", {
                    option("partitions", &SilentSpec::partitions, "How many of a source's partitions, the last ones."),
                    option("after", &SilentSpec::after, "From when on; 0s: they never get a record."),
                });
  return table;
}

}  // namespace

const OptionTable& workload_options() {
  using W = WorkloadSpec;
  static const OptionTable table(
      "workload",
      {
          option("rate", &W::rate, "Records a second, over all partitions of a source."),
          section("keys", &W::keys, keys_options(), "The keys of generated records."),
          option("duration", &W::duration, "How long generated records come."),
          option("out_of_order", &W::out_of_order, "Event times trail arrival by up to this much, by chance."),
          section("silent", &W::silent, silent_options(),
                  "Partitions whose generated records stop coming. They hold the watermark back until the input ends; "
                  "if it is `bounded`, they end first."),
          option("value_min", &W::value_min, "Smallest generated value."),
          option("value_max", &W::value_max, "Largest generated value."),
          option("file", &W::file, "Events to read in place of generated ones, relative to the scenario's folder."),
          option("format", &W::format, "How the file is written; by its ending if not given.").one_of({"csv", "jsonl"}),
          option("key", &W::key, "The file's column of keys: texts or integers."),
          option("time", &W::time, "The file's column of event times."),
          option("value", &W::value, "The file's column of values; without it each record counts 1."),
          option("time_format", &W::time_format, "How times are written: since 1970, or as 2024-05-01T12:00:00Z.")
              .one_of({"auto", "s", "ms", "us", "ns", "iso8601"}),
          option("linger", &WorkloadSpec::linger, "How long a client waits for more records before it sends a batch."),
          option(
              "bounded", &W::bounded,
              "Whether the input ends behind its last record, even if a fault is at work then; else it ends once the "
              "engine has come back."),
          option("pace", &W::pace, "Whether events arrive by their own times or at `rate`.").one_of({"time", "rate"}),
          option("bad_lines", &W::bad_lines, "What a line that cannot be read does.").one_of({"fail", "skip"}),
          collection("sources", "Workloads of single sources, by their names, where they differ from this one."),
      });
  return table;
}

}  // namespace wavetank::scenarios
