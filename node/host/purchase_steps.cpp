#include "node/host/purchase_steps.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "node/access/likeness.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

using cluster::broken;
using cluster::Mistake;
using shop::PurchaseState;

/// Pages of purchases that one look reads.
constexpr int kPages = 4;

/// The answer, if it is a T.
template <class T, class Answer, class Question>
std::optional<T> ask(const PurchaseSteps::Ask& state, const Question& question) {
  if (!state) return {};
  auto answer = wire::decode_any<Answer>(state(wire::encode_any(question)));
  auto* found = answer ? std::get_if<T>(&*answer) : nullptr;
  return found ? std::optional(std::move(*found)) : std::nullopt;
}
template <class T>
std::optional<T> ask_products(const PurchaseSteps::Shop& shop, const products::Question& question) {
  return ask<T, products::Answer>(shop.products, question);
}
template <class T>
std::optional<T> ask_customers(const PurchaseSteps::Shop& shop, const customers::Question& question) {
  return ask<T, customers::Answer>(shop.customers, question);
}

PurchaseSteps::Proposal to_products(PurchaseSteps::About about, std::uint64_t subject,
                                    const products::Command& command) {
  return {ServiceKind::products, about, subject, wire::encode_any(command)};
}
PurchaseSteps::Proposal to_customers(PurchaseSteps::About about, std::uint64_t subject,
                                     const customers::Command& command) {
  return {ServiceKind::customers, about, subject, wire::encode_any(command)};
}

bool waits_for_payment(const shop::Purchase& purchase) {
  return purchase.state == PurchaseState::reserved || purchase.state == PurchaseState::cancelling;
}

/// The command that reports a final answer. A charge that the service cannot make, or whose key stands for another one,
/// was not made for this purchase and never will be.
products::Charged report_of(const shop::Purchase& purchase, const payment::Outcome& outcome) {
  products::Charged report{purchase.number, purchase.attempt, products::Charge::undone};
  const auto* charged = std::get_if<payment::Charged>(&outcome);
  if (charged && charged->verdict == payment::Verdict::approved) {
    report.charge = products::Charge::approved;
  } else if (charged && charged->verdict != payment::Verdict::undone) {
    report.charge = products::Charge::declined;
    report.reason = decline_reason(*charged);
  }
  // The key of an auction's order repeats after a restore. A key that is used up says nothing about this buyer.
  const bool used_up =
      report.charge == products::Charge::undone || (charged && charged->verdict == payment::Verdict::other_charge);
  report.next_key = used_up && purchase.state == PurchaseState::reserved && purchase.key.starts_with(shop::kAuctionKey);
  return report;
}

/// Whether the purchase is the order of an auction that was still running in a backup and resumed from it. Another
/// charge under its key then paid for an earlier result of this same auction. An auction that started after the restore
/// may merely share its id with a lost one, whose charge is not ours to refund.
bool is_of_restored_auction(const shop::Purchase& purchase, const std::map<std::string, directory::Auction>& auctions) {
  if (!purchase.key.starts_with(shop::kAuctionKey)) return false;
  const auto auction = auctions.find(purchase.key.substr(shop::kAuctionKey.size()));
  return auction != auctions.end() && auction->second.restored;
}

}  // namespace

// ---- purchases --------------------------------------------------------------------------------------------------

void PurchaseSteps::look_at_new(TimePoint now, const Shop& shop, Due& due) {
  for (int page = 0; page < kPages; ++page) {
    auto found = ask_products<products::Purchases>(shop, products::AskDue{newest_});
    if (!found) return;
    for (auto& purchase : found->purchases) see(now, std::move(purchase), due);
    if (!found->next) return;
  }
}

void PurchaseSteps::look_again(TimePoint now, const Shop& shop, Due& due) {
  for (int page = 0; page < kPages; ++page) {
    auto found = ask_products<products::Purchases>(shop, products::AskDue{upto_});
    if (!found) break;
    const std::uint64_t end = found->next.value_or(std::numeric_limits<std::uint64_t>::max());
    std::set<std::uint64_t> there;
    for (const auto& purchase : found->purchases) there.insert(purchase.number);
    std::vector<std::uint64_t> gone;
    for (auto it = open_.upper_bound(upto_); it != open_.end() && it->first <= end; ++it)
      if (!there.contains(it->first)) gone.push_back(it->first);
    for (const auto number : gone) drop(number);
    for (auto& purchase : found->purchases) see(now, std::move(purchase), due);
    upto_ = found->next.value_or(0);
    if (!found->next) break;
  }
  look_at_feedback(shop, due);
}

/// One that is as it was goes on from what is known of it; in another state it begins anew.
void PurchaseSteps::see(TimePoint now, shop::Purchase purchase, Due& due) {
  const std::uint64_t number = purchase.number;
  newest_ = std::max(newest_, number);
  const auto known = open_.find(number);
  const bool as_it_was = known != open_.end() && known->second.purchase.state == purchase.state &&
                         known->second.purchase.attempt == purchase.attempt;
  if (!as_it_was) {
    drop(number);
    if (waits_for_payment(purchase)) charges_[charge_key(purchase)] = number;
    open_[number].purchase = std::move(purchase);
  }
  go_on(now, open_.at(number), due);
}

void PurchaseSteps::drop(std::uint64_t number) {
  const auto found = open_.find(number);
  if (found == open_.end()) return;
  charges_.erase(charge_key(found->second.purchase));
  open_.erase(found);
}

void PurchaseSteps::go_on(TimePoint now, Open& open, Due& due) {
  const auto& purchase = open.purchase;
  if (!open.charged.empty()) {
    due.proposals.push_back({ServiceKind::products, About::charged, purchase.number, open.charged});
  } else if (waits_for_payment(purchase)) {
    if (now < open.ask_at) return;
    std::string key = charge_key(purchase);
    if (broken(Mistake::charges_under_new_keys) && open.ask_at > kLongAgo) key += "-again";
    open.ask_at = now + kAskAgain;
    if (broken(Mistake::records_unpaid))
      due.proposals.push_back(to_customers(About::record, purchase.number, customers::RecordPurchase{purchase}));
    if (purchase.state == PurchaseState::reserved && !open.refunds_first)
      due.payments.emplace_back(payment::Charge{std::move(key), purchase.buyer, purchase.total});
    else if (broken(Mistake::expires_unrefunded))
      due.proposals.push_back(
          to_products(About::charged, purchase.number,
                      products::Charged{purchase.number, purchase.attempt, products::Charge::undone}));
    else
      due.payments.emplace_back(payment::Refund{charge_key(purchase)});
  } else if (open.recorded) {
    due.proposals.push_back(to_products(About::recorded, purchase.number, products::Recorded{purchase.number}));
  } else {
    due.proposals.push_back(to_customers(About::record, purchase.number, customers::RecordPurchase{purchase}));
  }
}

void PurchaseSteps::on_payment(TimePoint now, const PaymentCalls::Outcome& outcome, Level level,
                               const std::map<std::string, directory::Auction>& auctions, Due& due) {
  const auto known = charges_.find(std::visit([](const auto& one) { return one.key; }, outcome));
  if (known == charges_.end()) return;
  Open& open = open_.at(known->second);
  // A purchase that is being cancelled waits for its refund, whatever a charge that was on its way came to.
  const auto* charged = std::get_if<payment::Charged>(&outcome);
  const bool waits_for_refund = open.purchase.state == PurchaseState::cancelling || open.refunds_first;
  if ((charged == nullptr) != waits_for_refund || !is_final(outcome)) return;
  if (charged && charged->verdict == payment::Verdict::other_charge &&
      is_of_restored_auction(open.purchase, auctions)) {
    // The lot is paid only once, so the earlier charge is refunded before the order moves on to its next key. A new
    // leader gets `other_charge` or `undone` again, and resumes from there.
    open.refunds_first = true;
    open.ask_at = kLongAgo;
  } else {
    open.charged = wire::encode_any_at(products::Command(report_of(open.purchase, outcome)), level);
  }
  go_on(now, open, due);
}

void PurchaseSteps::look_at(TimePoint now, std::uint64_t number, const Shop& shop, Due& due) {
  const auto known = open_.find(number);
  if (known == open_.end()) return;
  const auto& before = known->second.purchase;
  auto found = ask_products<products::PurchaseNow>(shop, products::AskPurchase{{before.buyer, {}}, before.key});
  if (!found) return;
  if (waits_for_payment(found->purchase) || found->purchase.state == PurchaseState::paid)
    see(now, std::move(found->purchase), due);
  else
    drop(number);
}

void PurchaseSteps::on_answer(TimePoint now, About about, std::uint64_t subject, BytesView reply, const Shop& shop,
                              Due& due) {
  if (about == About::charged) return look_at(now, subject, shop, due);
  if (about == About::recorded) return drop(subject);  // if it is not done after all, look_again() finds it
  if (about == About::record) {
    const auto answer = wire::decode_any<customers::Reply>(reply);
    const auto open = open_.find(subject);
    if (!answer || !std::holds_alternative<customers::Done>(*answer) || open == open_.end()) return;
    if (open->second.purchase.state != PurchaseState::paid) return;
    open->second.recorded = true;
    return go_on(now, open->second, due);
  }
  if (about == About::settlement) {
    settled_.insert(GroupId{subject});
    return;
  }
  const auto counting = std::find_if(feedback_.begin(), feedback_.end(),
                                     [subject](const Counting& one) { return one.subject == subject; });
  if (counting == feedback_.end()) return;
  if (about == About::counted) {
    feedback_.erase(counting);
  } else if (about == About::feedback) {
    counting->counted = true;  // or refused, for there is no such item any more: then there is nothing to count
    go_on(*counting, due);
  }
}

bool PurchaseSteps::anything_to_pay() const { return !charges_.empty(); }

// ---- feedback ---------------------------------------------------------------------------------------------------

void PurchaseSteps::look_at_feedback(const Shop& shop, Due& due) {
  auto found = ask_customers<customers::Uncounted>(shop, customers::AskUncounted{});
  if (!found) return;
  std::vector<Counting> all;
  for (auto& one : found->feedback) {
    const auto known = std::find_if(feedback_.begin(), feedback_.end(), [&one](const Counting& counting) {
      return counting.feedback.buyer == one.buyer && counting.feedback.item == one.item;
    });
    all.push_back(known == feedback_.end() ? Counting{++subjects_, std::move(one), false} : *known);
    go_on(all.back(), due);
  }
  feedback_ = std::move(all);
}

void PurchaseSteps::go_on(const Counting& counting, Due& due) {
  const auto& [buyer, item, up] = counting.feedback;
  if (counting.counted)
    due.proposals.push_back(to_customers(About::counted, counting.subject, customers::FeedbackCounted{buyer, item}));
  else
    due.proposals.push_back(to_products(About::feedback, counting.subject, products::CountFeedback{buyer, item, up}));
}

// ---- auctions ---------------------------------------------------------------------------------------------------

void PurchaseSteps::settle(WallTime time, const std::map<std::string, directory::Auction>& auctions, const Shop& shop,
                           Due& due) {
  if (!shop.products || !shop.customers) return;
  for (const auto& [id, auction] : auctions)
    if (auction.outcome && !settled_.contains(auction.group) && is_settled(time, auction, shop, due))
      settled_.insert(auction.group);
}

bool PurchaseSteps::is_settled(WallTime time, const directory::Auction& auction, const Shop& shop, Due& due) const {
  const auto& outcome = *auction.outcome;
  const Duration left = outcome.closed_at + kTimeToPay - time;
  if (!outcome.winner || left <= Duration{}) return true;
  const auto holder = ask_customers<customers::Holder>(shop, customers::AskHolder{*outcome.winner});
  if (!holder) return false;
  if (!holder->account) return time > outcome.closed_at + kAccountWait;
  const std::string& winner = *holder->account;  // who bid as "alice", or under an alias, may be "Alice" to the shop
  const std::string key = std::string(shop::kAuctionKey) + auction.id;
  if (ask_products<products::PurchaseNow>(shop, products::AskPurchase{{winner, {}}, key})) return true;
  const std::string& as_typed = auction.terms.seller;
  const auto seller =
      ask_customers<customers::Holder>(shop, customers::AskHolder{as_typed, access::likeness_of(as_typed)});
  if (!seller) return false;
  due.proposals.push_back(
      to_products(About::settlement, auction.group.value,
                  products::SettleAuction{auction.id, auction.terms.title, seller->account.value_or(as_typed), winner,
                                          outcome.price, std::min(left, kTimeToPay)}));
  return false;
}

}  // namespace gavel::host
