// Suggests how to finish the ledger's open bank lines, and turns a choice of staff into a command.
#pragma once

#include "client/house/office/bank/matcher.hpp"

namespace gavel::bank {

enum class LineAction : std::uint8_t { none, payment, payout, refund, reversal, run, link };
inline constexpr std::array<std::string_view, 7> kLineActionNames{"",         "payment", "payout", "refund",
                                                                  "reversal", "run",     "link"};
constexpr std::string_view words_for(LineAction action) { return kLineActionNames[static_cast<std::size_t>(action)]; }

struct LinePlan {
  ledger::StatementLine line = {};
  LineAction action = LineAction::none;
  std::vector<Share> shares = {};        ///< Without an action, the documents that the line fits.
  Reason reason = Reason::none;          ///< What the matcher says about a credit, or why a debit fits.
  ledger::Amount fee = 0;                ///< The bank's part of a return, which is not booked.
  std::string moved_to = {};             ///< The first open day, if the line's own day is closed.
  std::vector<std::string> people = {};  ///< The names of the consignors whom a debit fits.
  bool fits_nothing = false;             ///< It is a debit that stops all payout runs.

  // A plan with an action has one of these commands.
  std::optional<ledger::BookBankLines> payment = {};
  std::optional<payouts::ConfirmPayoutRun> confirmation = {};
  std::optional<ledger::ReconcileBankLine> booking = {};
};

/// What is left empty comes from the suggestion.
struct LineChoice {
  std::uint64_t line = 0;
  std::string action = {};  ///< One of kLineActionNames.
  std::vector<std::string> documents = {};
};

/// One plan for each open line, in the order of their days. A line with two readings has no action.
std::vector<LinePlan> suggest_for_open_lines(const LedgerView& books);
/// Fails unless the line is open, and the choice gives it an action.
Result<LinePlan> plan_open_line(const LedgerView& books, const LineChoice& choice);
/// A sentence for each open debit that fits something, with the commands that can book it.
std::map<std::uint64_t, std::string> advice_on_booking(const LedgerView& books);
/// Changes whenever the plan would book something else.
std::string fingerprint_of(const LinePlan& plan);

}  // namespace gavel::bank
