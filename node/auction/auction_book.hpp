// The state of one auction: its terms, the accepted bids with their audit chain, how it stands, who takes part, how
// often bids were rejected and why, when it ends, and how it ended. It records what it is told; what a bid is worth and
// what comes of it is for the rules of its kind to say (common/wire/services/auction_rules.hpp). Sealed bids are in it,
// and who tells others of it asks for what everybody may see.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/auction_rules.hpp"
#include "node/auction/bid_history.hpp"
#include "node/services/records.hpp"
#include "node/services/service.hpp"

namespace gavel {

/// Participants of one auction at a time.
inline constexpr std::size_t kMaxParticipants = 10'000;
/// Accepted bids of one auction.
inline constexpr std::size_t kMaxBids = 1'000'000;

/// So long after an outage an auction stays open at least, if it is four times as long or longer.
inline constexpr Duration kGrace = std::chrono::seconds(30);

/// From start to end as announced; what is longer than two minutes counts as that.
Duration length_of(const auction::Terms& terms);

class AuctionBook {
 public:
  /// By these rules, which live longer. The terms are sound: prices from 0 and increments from 1 minor unit up to
  /// kMaxAmount, in one currency.
  AuctionBook(const auction::Rules& rules, auction::Terms terms);

  const auction::Rules& rules() const { return *rules_; }
  const auction::Terms& terms() const { return terms_; }
  /// All of them, sealed or not.
  const BidHistory& bids() const { return bids_; }
  /// How it stands, sealed or not.
  const auction::Lead& lead() const { return lead_; }

  /// Whether everybody may see the bids.
  bool is_public() const { return outcome_ || !rules_->are_bids_sealed(); }
  /// Who leads, as everybody may see it; null: nobody.
  const auction::BidRecord* leading() const { return lead_.bid && is_public() ? &*lead_.bid : nullptr; }
  /// What the leader would pay, as everybody may see it; the start price if nobody leads.
  Money price() const { return is_public() ? lead_.price : terms_.start_price; }

  const std::set<std::string>& participants() const { return participants_; }
  const std::optional<auction::Outcome>& outcome() const { return outcome_; }
  Digest chain() const { return outcome_ ? outcome_->chain : bids_.chain(); }
  std::vector<auction::Rejections> rejections() const;

  /// Open on [start, end), until it is closed.
  WallTime end() const { return end_; }
  bool has_started(WallTime now) const { return now >= terms_.start; }
  bool has_ended(WallTime now) const { return outcome_ || now >= end_; }
  /// When it is to end if nobody could bid for `outage`, until now: bidders get back what the outage took from them,
  /// and a grace, if its end fell into it or comes close after it. Nothing: as before.
  std::optional<WallTime> end_after(WallTime now, Duration outage, Level level) const;
  /// The new end if the state of the time `backup` is restored when the auction is overdue or about to close. It gets
  /// the time that it had left, and at least the grace period. Returns nothing if the end stays.
  std::optional<WallTime> end_after_restore(WallTime backup, WallTime now) const;
  /// It ends later than its terms say, or than it was put off to before.
  void put_off(WallTime end);

  /// True if that is news.
  bool add_participant(const std::string& name) { return participants_.insert(name).second; }
  bool remove_participant(const std::string& name) { return participants_.erase(name) > 0; }
  /// The rules accept the bid as it stands.
  const auction::BidRecord& record(const Context& context, const auction::Bid& bid);
  void count_rejection(auction::Verdict verdict) { ++rejected_[static_cast<std::size_t>(verdict)]; }
  /// It is not closed yet.
  const auction::Outcome& close(const Context& context);

  void append_to(RopeBuilder& snapshot) const;
  /// Reads what append_to wrote. Error: malformed, of an auction with other terms, a bid or an end that the rules do
  /// not allow, or the audit chain does not hold.
  static Result<AuctionBook> read_from(RecordReader& reader, const auction::Rules& rules, const auction::Terms& terms);

 private:
  void take(const auction::BidRecord& bid);
  Duration grace() const;

  const auction::Rules* rules_;
  auction::Terms terms_;
  WallTime end_;
  BidHistory bids_;
  auction::Lead lead_;
  std::set<std::string> participants_;
  std::array<std::uint64_t, auction::kVerdicts> rejected_{};
  std::optional<auction::Outcome> outcome_;
};

}  // namespace gavel
