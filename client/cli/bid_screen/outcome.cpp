#include "client/cli/bid_screen/outcome.hpp"

#include <algorithm>

namespace gavel::cli::bid_screen {
namespace {

std::string outcome_sentence(const std::string& outcome, const Request& bid, std::string_view details) {
  constexpr std::size_t kWidestAmount = 30;
  const std::string amount = screen::fit(bid.text, std::min(screen::width_of(bid.text), kWidestAmount));
  return outcome + " (" + (bid.kind == Request::Kind::maximum_bid ? "max " : "") + amount + " on " + bid.target + ")" +
         (details.empty() ? "" : ": ") + std::string(details);
}

/// Some of the command's errors begin with the outcome, which the sentence already has.
std::string_view without_outcome(std::string_view text) {
  for (const std::string_view outcome : {"no bid was placed", "the bid was not placed", "outcome unknown"})
    if (text.starts_with(outcome))
      return text.substr(std::min(text.find_first_not_of(":; ", outcome.size()), text.size()));
  return text;
}

/// An internal error proves nothing, because it may be a response that could not be decoded.
bool proves_no_effect(Exit code) {
  return code == Exit::usage || code == Exit::rejected || code == Exit::not_found || code == Exit::no_quorum ||
         code == Exit::not_authorised;
}

}  // namespace

screen::Span placed_bid(const Request& bid, const std::string& printed) {
  return {printed.starts_with("accepted") ? printed : outcome_sentence("bid placed", bid, printed)};
}

screen::Span failed_bid(const Request& bid, const Failure& failure, bool attempted) {
  const std::string_view details = without_outcome(failure.message);
  if (attempted && !proves_no_effect(failure.code))
    return {outcome_sentence("outcome unknown", bid, details), Ink::warning};
  return {outcome_sentence("no bid was placed", bid, details), Ink::bad};
}

}  // namespace gavel::cli::bid_screen
