#include "tools/payment/cashier.hpp"

#include "common/base/check.hpp"

namespace gavel::payment {
namespace {

std::string key_rule() { return "the key must be 1 to " + std::to_string(kMaxKey) + " visible ASCII characters"; }
std::string payer_rule() { return "the payer must be 1 to " + std::to_string(kMaxPayer) + " bytes of text"; }

std::string wrong_with(const Charge& asked) {
  if (!is_key(asked.key)) return key_rule();
  if (!is_payer(asked.payer)) return payer_rule();
  if (asked.amount.minor <= 0) return "the amount must be more than 0, not " + format(asked.amount);
  return {};
}

Verdict verdict_of(State state) {
  switch (state) {
    case State::approved:
      return Verdict::approved;
    case State::declined:
      return Verdict::declined;
    case State::undone:
      break;
  }
  return Verdict::undone;
}

std::string reason_for(State state, const std::string& key) {
  return state == State::declined ? std::string(reason_for_decline(key)) : std::string();
}

}  // namespace

Result<std::vector<Answer>> Cashier::serve(const std::vector<Request>& requests, WallTime now) {
  std::vector<Answer> answers;
  const auto written = journal_.together([&] {
    for (const auto& request : requests) {
      if (const auto* asked = std::get_if<Charge>(&request)) {
        answers.emplace_back(charge(*asked, now));
      } else {
        const auto* undone = std::get_if<Refund>(&request);
        GAVEL_CHECK(undone != nullptr, "a cashier charges and refunds");
        answers.emplace_back(refund(*undone, now));
      }
    }
  });
  if (!written) return tl::unexpected<Error>(written.error());
  return answers;
}

Charged Cashier::charge(const Charge& asked, WallTime now) {
  if (auto wrong = wrong_with(asked); !wrong.empty()) return {asked.key, Verdict::bad_request, {}, std::move(wrong)};
  const auto known = journal_.find(asked.key);
  if (!known) {
    const State state = approves(chances_, asked.key) ? State::approved : State::declined;
    journal_.add({asked.key, state, asked.payer, asked.amount}, now);
    return {asked.key, verdict_of(state), asked.amount, reason_for(state, asked.key)};
  }
  if (known->amount && (known->amount != asked.amount || known->payer != asked.payer))
    return {asked.key, Verdict::other_charge, known->amount,
            "this key was used for " + format(*known->amount) + " from " + known->payer + ", not for " +
                format(asked.amount) + " from " + asked.payer};
  return {asked.key, verdict_of(known->state), known->amount, reason_for(known->state, asked.key)};
}

Refunded Cashier::refund(const Refund& asked, WallTime now) {
  if (!is_key(asked.key)) return {asked.key, Verdict::bad_request, {}, key_rule()};
  const auto known = journal_.find(asked.key);
  if (!known) journal_.add({asked.key, State::undone, {}, {}}, now);
  if (!known || known->state == State::declined) return {asked.key, Verdict::undone, {}, {}};
  if (known->state == State::approved) journal_.undo(asked.key, now);
  return {asked.key, Verdict::undone, known->amount, {}};
}

}  // namespace gavel::payment
