// The lines of bank statements that the ledger keeps until staff book, link or dismiss them. bank.hpp has the families
// of these messages.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/ledger/transfers.hpp"

namespace gavel::ledger {

inline constexpr Level kOpenLinesLevel = level_of(Feature::open_bank_lines);
/// The most lines of one command, and the most documents or runs of one line.
inline constexpr std::size_t kMaxLineItems = 100;
inline constexpr std::size_t kMaxLineNameBytes = 140;
inline constexpr std::size_t kMaxLineTextBytes = 280;

/// A `reconciled` line is booked or linked. A `duplicate` is a stored line under another key.
enum class BankLineState : std::uint8_t { open = 0, reconciled = 1, dismissed = 2, duplicate = 3 };
constexpr bool is_known(BankLineState state) { return state <= BankLineState::duplicate; }
constexpr std::string_view words_for(BankLineState state) {
  constexpr std::array<std::string_view, 4> kWords{"open", "reconciled", "dismissed", "duplicate"};
  return kWords[static_cast<std::size_t>(state)];
}

/// The ledger sets `id`, `state`, `transfers`, `is_advance` and `dismissed_by_name`.
struct StatementLine {
  std::uint64_t id = 0;
  BankLineState state = BankLineState::open;
  std::string key = {};  ///< As in BankBooking, like `source`.
  std::string source = {};
  std::string date_order = {};  ///< How the file's date was read: "dmy", "mdy" or "ymd".
  std::string day = {};         ///< Such as "2027-01-31".
  WallTime date = {};           ///< Noon of that day.
  Money amount = {};            ///< Positive for a credit.
  std::string name = {};        ///< Empty if the line was ever closed, or is an unmatched debit. So is `text`.
  std::string text = {};
  bool is_return = false;
  bool has_unknown_word = false;
  bool resembles_import = false;            ///< The import asked whether an earlier one had booked this credit.
  std::vector<std::string> documents = {};  ///< The invoices or settlements that it fits.
  std::vector<std::uint64_t> runs = {};     ///< The payout runs whose sum it may be.
  std::uint64_t duplicate_of = 0;
  std::vector<TransferId> transfers = {};  ///< The records that explain it. A buyer's payment is in KnownBankLine.
  std::vector<std::uint64_t> people = {};  ///< The debit holds all their settlements, including later ones.
  bool is_advance = false;                 ///< Staff have chosen its person.
  WallTime dismissed_by_name = {};         ///< When staff dismissed this very debit, and not merely all of a kind.
  GAVEL_FIELDS(id, state, key, source, date_order, day, date, amount, name, text, is_return, has_unknown_word,
               resembles_import, documents, runs, duplicate_of, transfers, people, is_advance, dismissed_by_name);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::explained_debits) ? 20 : 17; }
};

/// Whether the line is a debit whose words fit no document, run or person, such as a wage. Its amount can still fit.
inline bool is_unmatched_debit(const StatementLine& line) {
  return line.amount.minor < 0 && line.documents.empty() && line.runs.empty() && line.people.empty();
}

/// Stores the lines whose keys are new, and links those that a record explains. From feature level 9, it accepts
/// unmatched debits, and a line replaces the open unmatched debit that has its key.
struct KeepBankLines {
  static constexpr std::uint64_t kKind = 7143;
  static constexpr Level kSince = kOpenLinesLevel;
  std::vector<StatementLine> lines = {};
  /// The highest ID that the client has compared with its lines. The ledger refuses the command if it has another.
  std::uint64_t last = 0;
  GAVEL_FIELDS(lines, last);
};
struct BankLinesKept {
  static constexpr std::uint64_t kKind = 7147;
  static constexpr Level kSince = kOpenLinesLevel;
  std::uint64_t last = 0;
  GAVEL_FIELDS(last);
};

struct BankLinePart {
  std::string document = {};
  Amount amount = 0;
  Amount open = 0;  ///< The balance that staff saw.
  GAVEL_FIELDS(document, amount, open);
};

/// Closes an open line that is not a buyer's payment. Set `reverses`, or else `parts` and `recorded` transfers
/// that add up to the line. The reply is Done.
struct ReconcileBankLine {
  static constexpr std::uint64_t kKind = 7144;
  static constexpr Level kSince = kOpenLinesLevel;
  std::uint64_t line = 0;
  /// A debit pays out settlements or refunds invoices. A credit is a consignor's repayment.
  std::vector<BankLinePart> parts = {};
  TransferId reverses = 0;
  std::vector<TransferId> recorded = {};
  std::string recorded_by = {};  ///< The gateway fills it in.
  GAVEL_FIELDS(line, parts, reverses, recorded, recorded_by);
};

/// Dismisses all of the lines or none. The reply is Done.
struct DismissBankLines {
  static constexpr std::uint64_t kKind = 7146;
  static constexpr Level kSince = kOpenLinesLevel;
  std::vector<std::uint64_t> lines = {};
  bool by_name = false;  ///< Staff have named or ticked each line.
  GAVEL_FIELDS(lines, by_name);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::explained_debits) ? 2 : 1; }
};

/// Opens a debit that is dismissed, or whose transfers are all reversed. The reply is Done.
struct ReopenBankLine {
  static constexpr std::uint64_t kKind = 7148;
  static constexpr Level kSince = level_of(Feature::kept_debits);
  std::uint64_t line = 0;
  GAVEL_FIELDS(line);
};

/// Makes an open or dismissed debit an open advance, which fits only this person. The reply is Done.
struct MarkAdvance {
  static constexpr std::uint64_t kKind = 7149;
  static constexpr Level kSince = level_of(Feature::explained_debits);
  std::uint64_t line = 0;
  std::uint64_t person = 0;
  GAVEL_FIELDS(line, person);
};

struct AskStatementLines {
  static constexpr std::uint64_t kKind = 7152;
  static constexpr Level kSince = kOpenLinesLevel;
  std::uint64_t after = 0;
  bool only_open = false;
  bool only_unexplained = false;  ///< Only the open debits that fit nothing, not even by their amount.
  GAVEL_FIELDS(after, only_open, only_unexplained);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::explained_debits) ? 3 : 2; }
};
struct StatementLines {
  static constexpr std::uint64_t kKind = 7157;
  static constexpr Level kSince = kOpenLinesLevel;
  std::vector<StatementLine> lines = {};
  std::uint64_t next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(lines, next);
};

struct AskDebitedLots {
  static constexpr std::uint64_t kKind = 7153;
  static constexpr Level kSince = kOpenLinesLevel;
  std::string sale = {};
  GAVEL_FIELDS(sale);
};
/// The lots whose payment an open debit may take back. Cashiers read this, so it has nothing of the lines.
struct DebitedLots {
  static constexpr std::uint64_t kKind = 7158;
  static constexpr Level kSince = kOpenLinesLevel;
  std::vector<std::string> lots = {};
  GAVEL_FIELDS(lots);
};

}  // namespace gavel::ledger
