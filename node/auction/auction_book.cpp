#include "node/auction/auction_book.hpp"

#include <algorithm>
#include <utility>

#include "common/base/check.hpp"
#include "common/wire/services/auction_chain.hpp"
#include "node/services/outages.hpp"
#include "node/services/records.hpp"

namespace gavel {
namespace {

/// What a snapshot holds besides the terms, the bids and the participants, which follow it.
struct BookHeader {
  std::uint64_t bids = 0;
  Digest chain;  ///< up to the last bid
  std::uint64_t participants = 0;
  std::vector<auction::Rejections> rejections;
  std::optional<auction::Outcome> outcome;
  WallTime end;  ///< to which it was put off; 0: it ends as its terms say
  GAVEL_FIELDS(bids, chain, participants, rejections, outcome, end);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 5 : 6; }
};

struct Participant {
  std::string name;
  GAVEL_FIELDS(name);
};

}  // namespace

// Terms may come from outside with any times; nothing here overflows.
Duration length_of(const auction::Terms& terms) {
  if (terms.end <= terms.start) return Duration::zero();
  const std::uint64_t micros =
      static_cast<std::uint64_t>(terms.end.micros) - static_cast<std::uint64_t>(terms.start.micros);
  constexpr std::uint64_t kMost = 4 * static_cast<std::uint64_t>(Duration(kGrace).count());
  return Duration(static_cast<std::int64_t>(std::min(micros, kMost)));
}

AuctionBook::AuctionBook(const auction::Rules& rules, auction::Terms terms)
    : rules_(&rules), terms_(std::move(terms)), end_(terms_.end), bids_(terms_), lead_{{}, terms_.start_price} {
  const Money start = terms_.start_price;
  const Money increment = terms_.increment;
  GAVEL_CHECK(start.currency == increment.currency, "an auction has one currency");
  GAVEL_CHECK(start.minor >= 0 && start.minor <= auction::kMaxAmount, "a start price within its limits");
  GAVEL_CHECK(increment.minor >= 1 && increment.minor <= auction::kMaxAmount, "an increment within its limits");
}

std::vector<auction::Rejections> AuctionBook::rejections() const {
  std::vector<auction::Rejections> all;
  for (std::size_t i = 0; i < rejected_.size(); ++i)
    if (rejected_[i] > 0) all.push_back({static_cast<auction::Verdict>(i), rejected_[i]});
  return all;
}

const auction::BidRecord& AuctionBook::record(const Context& context, const auction::Bid& bid) {
  GAVEL_CHECK(!outcome_, "no bid after the close");
  GAVEL_CHECK(bid.amount.currency == terms_.start_price.currency, "an auction has one currency");
  const auto& taken =
      bids_.append({0, context.slot, context.time, bid.bidder, bid.amount, context.session, context.number, {}});
  take(taken);
  return taken;
}

void AuctionBook::take(const auction::BidRecord& bid) {
  rules_->take(terms_, bid, lead_);
  end_ = rules_->end_after(terms_, bid, end_);
}

std::optional<WallTime> AuctionBook::end_after(WallTime now, Duration outage, Level level) const {
  if (outcome_ || !outage_counts(outage, std::chrono::days(365), level) || !has_started(now)) return {};
  const bool was_over = end_ <= now + -outage;
  const bool ended_by_a_bid = !bids_.empty() && end_ <= bids_.last()->time;
  if (was_over || ended_by_a_bid || end_ >= now + grace()) return {};
  return end_ + outage + grace();
}

std::optional<WallTime> AuctionBook::end_after_restore(WallTime backup, WallTime now) const {
  if (has_ended(backup) || end_ >= now + grace()) return {};
  return now + std::max(end_ - backup, grace());
}

Duration AuctionBook::grace() const { return std::min(kGrace, length_of(terms_) / 4); }

void AuctionBook::put_off(WallTime end) {
  GAVEL_CHECK(!outcome_ && end > end_, "an open auction is only put off to a later time");
  end_ = end;
}

const auction::Outcome& AuctionBook::close(const Context& context) {
  GAVEL_CHECK(!outcome_, "an auction closes once");
  auction::Outcome outcome{{}, {0, terms_.start_price.currency}, bids_.size(), context.slot, context.time, {}};
  if (lead_.bid) {
    outcome.winner = lead_.bid->bidder;
    outcome.price = lead_.price;
  }
  outcome.chain = auction::chain_close(chain(), outcome);
  return outcome_.emplace(std::move(outcome));
}

void AuctionBook::append_to(RopeBuilder& snapshot) const {
  const BookHeader header{bids_.size(), bids_.chain(), participants_.size(),
                          rejections(), outcome_,      end_ == terms_.end ? WallTime{} : end_};
  append_record(snapshot.text(), wire::encode(terms_));
  append_record(snapshot.text(), wire::encode(header));
  bids_.append_to(snapshot);
  for (const auto& name : participants_) append_record(snapshot.text(), wire::encode(Participant{name}));
}

Result<AuctionBook> AuctionBook::read_from(RecordReader& reader, const auction::Rules& rules,
                                           const auction::Terms& terms) {
  const auto found = reader.next();
  if (!found) return tl::unexpected<Error>(found.error());
  if (*found != wire::encode(terms)) return fail("the snapshot does not belong to auction " + terms.auction);
  AuctionBook book(rules, terms);
  const auto header = reader.next_as<BookHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->bids > kMaxBids || header->participants > kMaxParticipants)
    return fail("the snapshot contains too many bids or participants");
  const auto judge = [&book](const auction::BidRecord& bid) {
    const bool allowed = bid.amount.minor <= auction::kMaxAmount &&
                         book.rules_->judge(book.terms_, book.lead_, bid.time, {bid.bidder, bid.amount}).verdict ==
                             auction::Verdict::accepted;
    if (allowed) book.take(bid);
    return allowed;
  };
  if (auto read = book.bids_.read_from(reader, header->bids, judge); !read) return tl::unexpected<Error>(read.error());
  if (book.chain() != header->chain) return fail("the audit chain is broken in the last bids of " + terms.auction);
  for (std::uint64_t i = 0; i < header->participants; ++i) {
    auto participant = reader.next_as<Participant>();
    if (!participant) return tl::unexpected<Error>(participant.error());
    if (!book.add_participant(participant->name)) return fail("the snapshot lists a participant twice");
  }
  for (const auto& rejected : header->rejections)
    book.rejected_[static_cast<std::size_t>(rejected.verdict)] = rejected.count;
  // The bids lead to its end, but for what outages put it off by.
  const WallTime end = header->end == WallTime{} ? terms.end : header->end;
  if (end < book.end_) return fail("the snapshot's closing time is earlier than the auction's original closing time");
  book.end_ = end;
  book.outcome_ = header->outcome;
  if (!book.outcome_) return book;
  const auto fits = auction::verify_outcome(terms, book.bids_.size(), book.lead_, book.bids_.chain(), *book.outcome_);
  if (!fits) return tl::unexpected<Error>(fits.error());
  return book;
}

}  // namespace gavel
