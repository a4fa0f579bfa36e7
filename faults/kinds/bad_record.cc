// The settings of a bad record. It is derived from the input that follows, so the fault only asks for it.
#include "faults/bad_record.h"

#include "faults/kind.h"

namespace wavetank::faults {
namespace {

class BadRecordEffect final : public FaultEffect {
 public:
  void* settings() override { return &request_; }
  void check(SettingsCheck& check) const override {
    const bool needs_field = request_.damage == damage::kMissingField || request_.damage == damage::kWrongType;
    if (needs_field == request_.field.empty())
      check.mistake("field", "`field` belongs to the damage `missing-field` or `wrong-type`, and they need it");
    if ((request_.damage == damage::kGiven) == request_.value.empty())
      check.mistake("value", "`value` belongs to the damage `given`, which needs it");
  }
  void start(Injection& injection) override {
    injection.cluster().post({0, kRoleActor}, {message_type(kBadRecord), encode(request_), {}});
    injection.touched();
    injection.describe("(" + request_.damage + (request_.field.empty() ? "" : " " + request_.field) + ")");
  }

 private:
  BadRecordRequest request_;
};

}  // namespace

FaultKind bad_record_kind() {
  using R = BadRecordRequest;
  static const OptionTable options(
      kBadRecord,
      {option("damage", &R::damage, "What is wrong with the record.")
           .one_of({damage::kCutShort, damage::kEmpty, damage::kNull, damage::kMissingField, damage::kWrongType,
                    damage::kInvalidUtf8, damage::kLarge, damage::kGiven}),
       option("input", &R::input, "The input that gets it. The default is the first that is not preloaded.")
           .without_secrets(),
       option("field", &R::field, "For `missing-field` and `wrong-type`: a JSON path, or the number of a column.")
           .without_secrets(),
       option("value", &R::value, "For `given`: the whole value.").without_secrets()});
  return {kBadRecord, "Add one malformed record to the input of a real application, between two good ones.",
          &options,   "damage",
          "",         make_effect<BadRecordEffect>};
}

}  // namespace wavetank::faults
