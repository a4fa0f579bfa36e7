// Chooses the account that fits a kind of damage.
#include "real/cause/account.h"

#include "real/cause/account_parts.h"

namespace wavetank::real {

Accounts::Accounts(const Record& record, const std::vector<TracedResult>& results,
                   const std::vector<DamagedResult>& damaged)
    : paths_(record, results) {
  std::vector<bool> is_damaged(record.input.size());
  for (const DamagedResult& result : damaged)
    for (const size_t input : result.inputs) is_damaged[input] = true;
  for (const InputEntry& input : record.input) usual_.try_emplace(input.topic, paths_, input.topic, is_damaged);
  for (const Stream& stream : record.streams)
    for (const StoredRecord& each : stream.records)
      if (stream.reference == 0 && !each.current && each.value)
        gone_.try_emplace({stream.name, *each.value}, each.seen);
}

Account Accounts::of(const DamagedResult& result, std::span<const Carrier> carriers) const {
  const DamageCase damage{*this, result, paths_.steps_of_carriers(carriers)};
  if (result.inputs.size() != 1) return account_of_value(damage);
  if (result.kind == DamagedResult::Kind::kLost) return account_of_loss(damage);
  std::optional<Account> repeated = account_of_repetition(damage);
  return repeated ? std::move(*repeated) : account_of_value(damage);
}

Account Accounts::of(const ResultPair& reordered) const { return account_of_reordering(*this, reordered); }

Account Accounts::of(const Obstacle& obstacle) const { return account_of_stall(*this, obstacle); }

Time Accounts::seen_before_loss(const DamagedResult& lost) const {
  if (!lost.expected || !lost.expected->value) return Time::never();
  const auto found = gone_.find({lost.output, *lost.expected->value});
  return found == gone_.end() ? Time::never() : found->second;
}

}  // namespace wavetank::real
