#include "node/auction/auctioneer.hpp"

#include <algorithm>
#include <array>

#include "common/text/room_rules.hpp"
#include "common/text/wording.hpp"
#include "node/auction/legacy/released_words.hpp"

namespace gavel {
namespace {

/// To the second, the minute or the hour, whichever says enough.
std::string roughly(Duration duration) {
  constexpr std::array kUnits{Duration(1s), Duration(1min), Duration(1h)};
  Duration unit = kUnits.front();
  for (const Duration larger : kUnits)
    if (duration >= 2 * larger) unit = larger;
  return in_words(std::max(unit, (duration + unit / 2) / unit * unit));
}

}  // namespace

std::uint32_t calls_of(const AuctionBook& book) { return book.rules().has_calls() ? kCalls : 0; }

WallTime call_due(const AuctionBook& book, std::uint32_t call) {
  const Duration before = std::min(length_of(book.terms()) / 4, kFirstCallBefore);
  return book.end() + -(call <= 1 ? before : before / 2);
}

std::string words_for_bid(const auction::BidRecord& bid) {
  constexpr std::size_t kRest = 32;
  std::string words = format(bid.amount);
  words.reserve(words.size() + bid.bidder.size() + kRest);
  words.append(" by ").append(bid.bidder).append(" (bid ").append(std::to_string(bid.ordinal)).append(")");
  return words;
}

std::string words_for_call(const AuctionBook& book, std::uint32_t call) {
  const std::string going = call <= 1 ? "going once" : "going twice";
  return book.leading() ? going + " at " + format(book.price()) : going + ", no bid yet";
}

std::string words_for_clock_step(Duration step) {
  return "the server's clock was ahead, so the closing time is extended by " + roughly(step);
}

std::string words_for_delay(Duration outage, Duration delay) {
  return worded(released::kExtended, "bidding was unavailable for {0}, so the closing time is extended by {1}",
                {roughly(outage), roughly(delay)});
}

std::string words_for_close(const auction::Outcome& outcome) {
  if (!outcome.winner) return "closed without a bid";
  return "sold to " + *outcome.winner + " for " + format(outcome.price) + " after " + std::to_string(outcome.bids) +
         (outcome.bids == 1 ? " bid" : " bids");
}

}  // namespace gavel
