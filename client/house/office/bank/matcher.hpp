// Decides what each line of a statement pays, and turns the choices of staff into commands for the ledger.
#pragma once

#include <map>
#include <set>

#include "client/house/office/bank/statement.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/closing.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::bank {

struct LedgerView {
  std::vector<ledger::Statement> documents = {};
  std::vector<ledger::TransferredPayment> transfers = {};
  std::vector<ledger::KnownBankLine> known = {};
  /// The currency to use until the ledger has documents. Empty if the house has several.
  std::optional<Currency> usual_currency = {};
  std::vector<ledger::BankLayout> layouts = {};
  ledger::ClosedPeriod closed = {};
  std::vector<ledger::StatementLine> lines = {};
  /// Oldest first. A confirmed run needs no transfers, because the documents have them.
  std::vector<payouts::PayoutRun> runs = {};
  std::map<people::PersonId, std::string> holders = {};  ///< Of the bank accounts of consignors.
  bool explains_debits = false;                          ///< False below feature level 10.
  /// The records of the sellers in current sales, who may have no settlement yet, and of the people of open lines.
  std::map<people::PersonId, ledger::Party> consignors = {};
};

/// `books` must outlive the result.
HouseFacts facts_of(const LedgerView& books, WallTime now);

enum class Status : std::uint8_t {
  unmatched,
  match,       ///< It is booked unless staff skip it.
  suggestion,  ///< It is booked if staff accept it.
  recorded,    ///< It resembles a payment in the books. Accepting it links the two, and books no money.
  imported,
  debit,
  // These are the results of booking.
  booked,
  linked,
  refused
};
inline constexpr std::array<std::string_view, 9> kStatusNames{
    "unmatched", "match", "suggestion", "recorded", "imported", "debit", "booked", "linked", "refused"};
constexpr std::string_view words_for(Status status) { return kStatusNames[static_cast<std::size_t>(status)]; }

enum class Reason : std::uint8_t {
  none,
  assigned,
  similar_number,
  replaced,
  other_amount,
  already_paid,
  other_currency,
  name,
  amount,
  typed,
  other_statement,
  returned,
  reversed,
  second_payment,
  unknown_word,
  equal_reversed,
  debited,
  other_payer,
  several_buyers,
  takes_back,
  payout,
  payout_returned,
  future_date,
  dismissed,
  payout_amount,
  advance
};
inline constexpr std::array<std::string_view, 26> kReasonNames{"",
                                                               "assigned",
                                                               "similar_number",
                                                               "replaced",
                                                               "other_amount",
                                                               "already_paid",
                                                               "other_currency",
                                                               "name",
                                                               "amount",
                                                               "typed",
                                                               "other_statement",
                                                               "returned",
                                                               "reversed",
                                                               "second_payment",
                                                               "unknown_word",
                                                               "equal_reversed",
                                                               "debited",
                                                               "other_payer",
                                                               "several_buyers",
                                                               "takes_back",
                                                               "payout",
                                                               "payout_returned",
                                                               "future_date",
                                                               "dismissed",
                                                               "payout_amount",
                                                               "advance"};
constexpr std::string_view words_for(Reason reason) { return kReasonNames[static_cast<std::size_t>(reason)]; }

struct Share {
  std::string invoice = {};
  std::string buyer = {};
  ledger::Amount amount = 0;  ///< 0 if the line books nothing on this invoice.
  ledger::Amount open = 0;    ///< Before the import.
};

struct Proposal {
  Line line = {};
  Status status = Status::unmatched;
  Reason reason = Reason::none;
  std::vector<Share> shares = {};
  std::vector<ledger::TransferId> recorded = {};
  std::string zone = {};      ///< Of the first invoice.
  bool was_reversed = false;  ///< The line was imported, and its payment was reversed.
  std::string refusal = {};
  bool has_name_and_amount = false;  ///< The payer owes exactly this amount, and nothing speaks against the suggestion.
  bool is_early_match = false;       ///< It names its invoices exactly, but its date is in the future.

  // compare_with_kept_lines() sets these.
  ledger::StatementLine kept = {};
  bool is_new = false;  ///< The import adds `kept` to the ledger, or refits the stored line.
  /// For a duplicate, the state of its original. Nothing if the ledger does not keep the line.
  std::optional<ledger::BankLineState> state = {};
  bool has_due_amount = false;           ///< It is an open debit that holds a settlement by its amount.
  std::vector<std::string> people = {};  ///< The names of the consignors whom an open debit fits.

  /// The ID under which staff find the line. 0 until the ledger has it.
  std::uint64_t kept_id() const { return kept.duplicate_of != 0 ? kept.duplicate_of : kept.id; }
  /// Whether it is a debit that fits nothing, and that staff have not finished.
  bool is_unmatched_debit() const {
    return ledger::is_unmatched_debit(kept) && !has_due_amount && (!state || state == ledger::BankLineState::open);
  }
  std::string_view state_name() const { return state ? words_for(*state) : ""; }
};

inline constexpr std::string_view kNameAndAmount = "name_and_amount";
/// The group in which staff confirm a suggestion: kNameAndAmount, or its reason. Empty for other lines.
inline std::string_view group_of(const Proposal& proposal) {
  if (proposal.status != Status::suggestion) return {};
  return proposal.has_name_and_amount ? kNameAndAmount : words_for(proposal.reason);
}

/// The invoice's payments that imports have booked, and staff have not reversed.
std::vector<ledger::Payment> imported_payments(const ledger::Statement& invoice);

/// The invoices that staff have chosen for a line. Lines count from 1.
using Assignments = std::map<std::size_t, std::vector<std::string>>;

/// Returns one proposal for each line. Fails for an invalid assignment.
Result<std::vector<Proposal>> match_lines(const std::vector<Line>& lines, const LedgerView& books,
                                          const Assignments& assignments = {});

/// Changes whenever the proposals would book something else.
std::string fingerprint_of(const std::vector<Proposal>& proposals);

struct Choices {
  std::set<std::size_t> accept = {};
  std::set<std::size_t> skip = {};
};
struct Batch {
  ledger::BookBankLines command = {};
  std::vector<std::size_t> proposals = {};  ///< The position of each line of the command.
};
/// The commands must be sent in this order. Fails for an invalid choice.
Result<std::vector<Batch>> batches_for(const std::vector<Proposal>& proposals, const Choices& choices = {});

}  // namespace gavel::bank
