// The auction as a replicated service: commands in, verdicts out, events for those who watch. Order decides: what comes
// earlier wins a tie, and whether a bid came in time is a matter of its entry's time alone, so it is the same on every
// replica. Here is what holds for every kind of auction (names, limits, times, currency); the rest is for its rules
// (common/wire/services/auction_rules.hpp).
#pragma once

#include <optional>
#include <utility>

#include "common/wire/services/auction.hpp"
#include "node/auction/auction_book.hpp"
#include "node/services/service.hpp"

namespace gavel {

class AuctionService {
 public:
  /// The terms are those that the directory fixed: prices from 0 and increments from 1 minor unit up to kMaxAmount, in
  /// one currency.
  explicit AuctionService(auction::Terms terms);
  /// By these rules, which live longer, and not by those of the terms' kind.
  AuctionService(const auction::Rules& rules, auction::Terms terms);
  /// One that goes on from there: its book as a larger snapshot had it, and the digest that it had.
  AuctionService(AuctionBook book, Digest digest) : book_(std::move(book)), digest_(digest) {}

  Bytes apply(const Context& context, BytesView command, Events& events);
  /// Nobody could bid for so long, until now. By how much the end is put off for that; 0: not at all.
  Duration make_up_for(Duration outage, const Context& context, Events& events);
  /// Moves the end of an open auction, and notifies its watchers.
  void extend(Duration delay, Duration outage, Events& events);
  Bytes query(BytesView question) const;

  /// The end, until the auction is closed.
  std::optional<WallTime> next_deadline() const;
  Bytes deadline_command() const;

  Rope snapshot() const;
  /// Error: malformed, broken, or of another auction; the state is as before.
  Result<void> restore(BytesView snapshot);
  Digest digest() const { return digest_; }

  const AuctionBook& book() const { return book_; }

 private:
  /// In a race most bids of an entry are refused, in the same words: those are put together once.
  struct Refusal {
    Slot slot;
    WallTime time;
    auction::Verdict verdict;
    Bytes reply;
  };

  Bytes execute(const Context& context, BytesView bytes, Events& events);
  Bytes on(const Context& context, const auction::Join& join, Events& events);
  Bytes on(const Context& context, const auction::Leave& leave, Events& events);
  Bytes on(const Context& context, const auction::Bid& bid, Events& events);
  Bytes on(const Context& context, const auction::Close& close, Events& events);
  Bytes reply_to_bid(const Context& context, auction::Judgement judgement, std::uint64_t ordinal) const;
  void welcome(const std::string& name, Events& events);
  auction::Summary answer(const auction::AskShow& ask) const;
  auction::History answer(const auction::AskHistory& ask) const;
  auction::ResultAnswer answer(const auction::AskResult& ask) const;

  AuctionBook book_;
  Digest digest_;
  auction::Bid bid_;                ///< scratch
  std::optional<Refusal> refusal_;  ///< the last one, if nothing else happened since; no part of the state
};

static_assert(Service<AuctionService>);

}  // namespace gavel
