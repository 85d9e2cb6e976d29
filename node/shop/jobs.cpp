#include "node/shop/jobs.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "node/outbox/payment_calls.hpp"
#include "node/outbox/sequence.hpp"
#include "node/services/mistakes.hpp"
#include "node/shop/ledger_jobs.hpp"
#include "node/shop/owner_jobs.hpp"

namespace gavel::shop {
namespace {

using outbox::Jobs;
using outbox::View;

constexpr Duration kListInterval = 250ms;

/// Returns nothing if the group is not on this node, or if its answer is not a T.
template <class T, class Answer>
std::optional<T> answer_as(BytesView bytes) {
  if (bytes.empty()) return {};
  auto answer = wire::decode_any<Answer>(bytes);
  auto* found = answer ? std::get_if<T>(&*answer) : nullptr;
  return found ? std::optional(std::move(*found)) : std::nullopt;
}
template <class T>
std::optional<T> ask_products(const View& view, const products::Question& question) {
  return answer_as<T, products::Answer>(view.query(ServiceKind::products, wire::encode_any(question)));
}
template <class T>
std::optional<T> ask_customers(const View& view, const customers::Question& question) {
  return answer_as<T, customers::Answer>(view.query(ServiceKind::customers, wire::encode_any(question)));
}

outbox::Command to_products(const products::Command& command, outbox::Then<BytesView> then = {}) {
  return {ServiceKind::products, wire::encode_any(command), std::move(then)};
}
outbox::Command to_customers(const customers::Command& command, outbox::Then<BytesView> then = {}) {
  return {ServiceKind::customers, wire::encode_any(command), std::move(then)};
}

/// Charges a reserved purchase, refunds one that is being cancelled, and copies a paid one to the customers.
class PurchaseJobs final : public outbox::Source {
 public:
  PurchaseJobs() : Source({kListInterval, true, "shop payments are pending: this node leads shop/products"}) {}

  bool list(const View& view, Jobs& due) override { return list_after(cursor_, view, due); }
  void list_new(const View& view, Jobs& due) override {
    std::uint64_t cursor = newest_;
    list_after(cursor, view, due);
  }

 private:
  /// Reads a bounded number of pages. At the end of the list, it resets the cursor and returns true.
  bool list_after(std::uint64_t& cursor, const View& view, Jobs& due) {
    static constexpr int kPages = 4;
    for (int page = 0; page < kPages; ++page) {
      const auto found = ask_products<products::Purchases>(view, products::AskDue{cursor});
      if (!found) return false;
      for (const auto& purchase : found->purchases) {
        newest_ = std::max(newest_, purchase.number);
        add_job(purchase, due);
      }
      cursor = found->next.value_or(0);
      if (!found->next) return true;
    }
    return false;
  }

  static std::string key_of(const Purchase& purchase) {
    return std::to_string(purchase.number) + ' ' + std::to_string(purchase.attempt) + ' ' +
           std::to_string(static_cast<int>(purchase.state));
  }

  static void add_job(const Purchase& purchase, Jobs& jobs) {
    using cluster::broken;
    const std::string key = key_of(purchase);
    if (purchase.state == PurchaseState::reserved) {
      if (broken(cluster::Mistake::records_unpaid)) jobs.push_back({key + " unpaid", record(purchase)});
      jobs.push_back({key, pay(purchase, charge_of(purchase))});
    } else if (purchase.state == PurchaseState::cancelling && broken(cluster::Mistake::expires_unrefunded)) {
      jobs.push_back({key, report(purchase, payment::Refunded{})});
    } else if (purchase.state == PurchaseState::cancelling) {
      jobs.push_back({key, pay(purchase, payment::Refund{charge_key(purchase)})});
    } else if (purchase.state == PurchaseState::paid) {
      jobs.push_back({key, record(purchase)});
    }
  }

  static payment::Charge charge_of(const Purchase& purchase) {
    payment::Charge charge{charge_key(purchase), purchase.buyer, purchase.total};
    charge.description = "Purchase " + std::to_string(purchase.number);
    charge.return_path = "/shop?checkout=1";
    return charge;
  }

  static void record_checkout(const Purchase& purchase, const payment::Pending& pending, const View& view, Jobs& next) {
    const auto known =
        ask_products<products::Checkouts>(view, products::AskCheckouts{{purchase.buyer, {}}, {purchase.key}});
    if (!known || !known->checkouts.empty()) return;
    next.push_back({key_of(purchase), to_products(products::CheckoutOpened{purchase.number, purchase.attempt,
                                                                           pending.url, pending.left})});
  }

  static outbox::Payment pay(const Purchase& purchase, payment::Call call) {
    return {std::move(call),
            [purchase](const View& view, const payment::Outcome& outcome, Jobs& next) {
              if (const auto* pending = std::get_if<payment::Pending>(&outcome))
                return record_checkout(purchase, *pending, view, next);
              // The lot is paid only once, so the earlier charge is refunded before the order moves on to its next key.
              // A new leader gets `other_charge` or `undone` again, and resumes from there.
              if (is_other_charge(outcome) && is_of_restored_auction(purchase, view))
                next.push_back({key_of(purchase), pay(purchase, payment::Refund{charge_key(purchase)})});
              else
                next.push_back({key_of(purchase), report(purchase, outcome)});
            },
            [number = purchase.number] { return "shop purchase " + std::to_string(number); }};
  }

  static bool is_other_charge(const payment::Outcome& outcome) {
    const auto* charged = std::get_if<payment::Charged>(&outcome);
    return charged && charged->verdict == payment::Verdict::other_charge;
  }

  /// Whether the purchase is the order of an auction that was still running in a backup and resumed from it. Another
  /// charge under its key then paid for an earlier result of this same auction. An auction that started after the
  /// restore may merely share its id with a lost one, whose charge is not ours to refund.
  static bool is_of_restored_auction(const Purchase& purchase, const View& view) {
    if (!purchase.key.starts_with(kAuctionKey)) return false;
    const auto auction = view.auctions.find(purchase.key.substr(kAuctionKey.size()));
    return auction != view.auctions.end() && auction->second.restored;
  }

  /// Reports a final response. A charge that the service cannot make, or whose key stands for another one, was not made
  /// for this purchase and never will be.
  static outbox::Command report(const Purchase& purchase, const payment::Outcome& outcome) {
    products::Charged result{purchase.number, purchase.attempt, products::Charge::undone};
    const auto* charged = std::get_if<payment::Charged>(&outcome);
    if (charged && charged->verdict == payment::Verdict::approved) {
      result.charge = products::Charge::approved;
    } else if (charged && charged->verdict != payment::Verdict::undone) {
      result.charge = products::Charge::declined;
      result.reason = outbox::decline_reason(*charged);
    }
    // The key of an auction's order repeats after a restore. A key that is used up says nothing about this buyer.
    const bool used_up = result.charge == products::Charge::undone || is_other_charge(outcome);
    result.next_key = used_up && purchase.state == PurchaseState::reserved && purchase.key.starts_with(kAuctionKey);
    // The buyer is waiting, so the purchase's next job starts without waiting for the next list.
    const auto then = [purchase](const View& view, BytesView /*reply*/, Jobs& next) {
      const auto now =
          ask_products<products::PurchaseNow>(view, products::AskPurchase{{purchase.buyer, {}}, purchase.key});
      if (now && key_of(now->purchase) != key_of(purchase)) add_job(now->purchase, next);
    };
    return {ServiceKind::products, wire::encode_as<products::Command>(result), then};
  }

  static outbox::Command record(const Purchase& purchase) {
    const auto then = [key = key_of(purchase), number = purchase.number](const View&, BytesView reply, Jobs& next) {
      if (answer_as<customers::Done, customers::Reply>(reply))
        next.push_back({key, to_products(products::Recorded{number})});
    };
    outbox::Command command = to_customers(customers::RecordPurchase{purchase}, then);
    command.paced = true;
    return command;
  }

  std::uint64_t cursor_ = 0;  ///< The purchase after which `list` continues.
  std::uint64_t newest_ = 0;  ///< The highest purchase number that was listed.
};

/// Records which payment provider is in use. It also opens the ledger, which handles refunds and disputes, unless the
/// provider has no checkout and has reported none of them.
class ProviderJobs final : public outbox::Source {
 public:
  ProviderJobs() : Source({kListInterval}) {}

  bool list(const View& view, Jobs& due) override {
    if (!view.provider) return true;
    const payment::ProviderInfo& info = view.provider->info;
    const auto known = ask_products<products::ShopProvider>(view, products::AskShopProvider{});
    if (known && known->provider != info) due.push_back({"provider", to_products(products::SetShopProvider{info})});
    if ((info.checkout || view.provider->position > 0) && !ledger_is_open_) {
      const auto then = [this](const View&, BytesView, Jobs&) { ledger_is_open_ = true; };
      due.push_back({"ledger", outbox::Command{ServiceKind::ledger,
                                               wire::encode_any(cards::Command(cards::SetCardProvider{info})), then}});
    }
    return true;
  }

 private:
  bool ledger_is_open_ = false;
};

/// Copies feedback from the customers to the products.
class FeedbackJobs final : public outbox::Source {
 public:
  FeedbackJobs() : Source({kListInterval}) {}

  bool list(const View& view, Jobs& due) override {
    const auto found = ask_customers<customers::Uncounted>(view, customers::AskUncounted{});
    if (!found) return false;
    for (const auto& one : found->feedback) {
      const std::string key = std::to_string(one.item) + ' ' + one.buyer;
      // A refusal ends the job too: the item is gone, so there is nothing to count.
      const auto then = [key, one](const View&, BytesView /*reply*/, Jobs& next) {
        next.push_back({key, to_customers(customers::FeedbackCounted{one.buyer, one.item})});
      };
      due.push_back({key, to_products(products::CountFeedback{one.buyer, one.item, one.up}, then)});
    }
    return true;
  }
};

/// Creates an order for each auction whose winner has an account.
class SettlementJobs final : public outbox::Source {
 public:
  explicit SettlementJobs(LikenessOf likeness_of) : Source({1s}), likeness_of_(likeness_of) {}

  bool list(const View& view, Jobs& due) override {
    for (const auto& [id, auction] : view.auctions)
      if (auction.outcome && !settled_.contains(auction.group) && settle(view, auction, *auction.outcome, due))
        settled_.insert(auction.group);
    return true;
  }

 private:
  /// The winner may pay for this long after the auction closed.
  static constexpr Duration kTimeToPay = std::chrono::hours(24 * 7);
  /// A winner who has no account this long after the auction closed gets no order.
  static constexpr Duration kAccountWait = std::chrono::minutes(1);

  /// Returns true if nothing is left to do for the auction.
  bool settle(const View& view, const directory::Auction& auction, const auction::Outcome& outcome, Jobs& due) {
    const Duration left = outcome.closed_at + kTimeToPay - view.time;
    if (!outcome.winner || left <= Duration{}) return true;
    const auto holder = ask_customers<customers::Holder>(view, customers::AskHolder{*outcome.winner});
    if (!holder) return false;
    if (!holder->account) return view.time > outcome.closed_at + kAccountWait;
    const std::string& winner = *holder->account;  // The bid may have been placed as "alice", or under an alias.
    const std::string key = std::string(kAuctionKey) + auction.id;
    if (ask_products<products::PurchaseNow>(view, products::AskPurchase{{winner, {}}, key})) return true;
    const std::string& typed = auction.terms.seller;
    const auto seller = ask_customers<customers::Holder>(view, customers::AskHolder{typed, likeness_of_(typed)});
    if (!seller) return false;
    const auto then = [this, group = auction.group](const View&, BytesView, Jobs&) { settled_.insert(group); };
    due.push_back(
        {key, to_products(products::SettleAuction{auction.id, auction.terms.title, seller->account.value_or(typed),
                                                  winner, outcome.price, std::min(left, kTimeToPay)},
                          then)});
    return false;
  }

  LikenessOf likeness_of_;
  std::set<GroupId> settled_;
};

/// Adds older items to the text index, and then their words without apostrophes.
class IndexJobs final : public outbox::Sequence {
 public:
  IndexJobs() : Sequence({1s}) {}

 private:
  void begin(const View& view) override {
    const auto unindexed = ask_products<products::Items>(view, products::AskUnindexed{});
    if (!unindexed) return;
    const bool joins = has(view.level, Feature::gala_corrections) && !unindexed->items.empty();
    if (!unindexed->next && !joins) return;
    send(ServiceKind::products, wire::encode_as<products::Command>(products::IndexItems{}),
         [this](const View& now, BytesView reply) {
           if (wire::claimed_kind(reply) == products::Done::kKind) begin(now);
         });
  }
};

}  // namespace

outbox::Sources job_sources(LikenessOf likeness_of) {
  outbox::Sources sources;
  sources.push_back(std::make_unique<PurchaseJobs>());
  sources.push_back(std::make_unique<FeedbackJobs>());
  sources.push_back(std::make_unique<SettlementJobs>(likeness_of));
  sources.push_back(ledger_jobs());
  sources.push_back(std::make_unique<ProviderJobs>());
  sources.push_back(std::make_unique<IndexJobs>());
  sources.push_back(owner_jobs());
  return sources;
}

}  // namespace gavel::shop
