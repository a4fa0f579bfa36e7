// Each bad record has a run of its own with the whole input, because what follows it is what is judged.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "real/samples/bad_record.h"
#include "real/samples/field_text.h"
#include "real/samples/sample.h"
#include "real/search/generator.h"

namespace wavetank::real {
namespace {

namespace damage = faults::damage;

/// Of a record's fields, in the order of their names.
constexpr size_t kMostDamagedFields = 12;
constexpr Duration kInputAfterBadRecord = 3_s;

class BadRecordRow {
 public:
  BadRecordRow(const InputSpec& input, FaultTable& table) : input_(input), table_(table) {}

  void add_derived(const std::string& value) const {
    const std::array kinds{damage::kCutShort, damage::kMissingField, damage::kWrongType, damage::kEmpty,
                           damage::kNull,     damage::kInvalidUtf8,  damage::kLarge};
    table_.add_row(FaultTable::Section::kEngine, row_, kinds);
    const std::vector<std::string> fields = changeable_fields(value);
    for (const std::string kind : kinds) {
      if (kind == damage::kNull && !input_.is_topic()) {
        table_.explain({row_, kind}, "a request has no null value", false);
      } else if (kind != damage::kMissingField && kind != damage::kWrongType) {
        add({.damage = kind});
      } else {
        const bool is_binary = has_control_bytes(value);
        table_.explain({row_, kind}, is_binary ? "the records are binary; use `bad_values`" : "a record has no fields",
                       is_binary);
        for (size_t i = 0; i < std::min(fields.size(), kMostDamagedFields); ++i)
          add({.damage = kind, .field = fields[i]});
      }
    }
  }

  void add_given() const {
    for (const std::string& value : input_.bad_values)
      add(value.empty() ? faults::BadRecordRequest{.damage = damage::kEmpty}
                        : faults::BadRecordRequest{.damage = damage::kGiven, .value = value});
  }

 private:
  void add(const faults::BadRecordRequest& request) const {
    faults::Fault fault{"bad-record", {.at = kLead}, faults::kBadRecord, {{"damage", {request.damage}}}};
    fault.arguments.push_back({"input", {input_.name}});
    if (!request.field.empty()) fault.arguments.push_back({"field", {request.field}});
    if (!request.value.empty()) fault.arguments.push_back({"value", {request.value}});
    table_.add_row(FaultTable::Section::kEngine, row_, std::array{request.damage.c_str()});
    table_.add({.group = fault_group::kBadRecords,
                .description = fmt::format("{} gets a record that {}", input_.name, damage_text(request)),
                .faults = {std::move(fault)},
                .shape = table_.scope().usual,
                .alone = true,
                .cell = {row_, request.damage},
                .has_traffic = true,
                .waiting = kInputAfterBadRecord,
                .requested = true,
                .length = kInputAfterBadRecord});
  }

  const InputSpec& input_;
  FaultTable& table_;
  std::string row_ = "bad record in " + input_.name;
};

}  // namespace

void add_bad_record_faults(const SearchSubject& subject, FaultTable& table) {
  const ApplicationSpec* const spec = application_of(subject.scenario);
  if (spec == nullptr) return;
  for (const InputSpec& input : spec->inputs) {
    if (input.preload) continue;
    const BadRecordRow row(input, table);
    if (const auto sample = read_sample(input); sample && spec->bad_records)
      row.add_derived(sample->at(0).value.value_or(""));
    row.add_given();
  }
}

}  // namespace wavetank::real
