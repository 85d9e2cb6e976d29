// The ledger's messages for bank statements. Kinds 7140 to 7159. A refusal is Refused.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/wire/ledger/statement_lines.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::ledger {

/// The most parts and recorded transfers of one command.
inline constexpr std::size_t kMaxBankParts = 100;

struct BankPart {
  std::string invoice = {};
  Amount amount = 0;
  Amount open = 0;  ///< The balance that staff saw. The ledger refuses the line if the invoice has another one.
  GAVEL_FIELDS(invoice, amount, open);
};

/// A credit on a statement. It has either `parts` or `recorded`.
struct BankBooking {
  std::string key = {};     ///< A digest of the line. The ledger books each key once.
  std::string source = {};  ///< A digest of the bank account and the file's format.
  WallTime date = {};
  Currency currency = {};
  std::string reference = {};
  std::vector<BankPart> parts = {};
  std::vector<TransferId> recorded = {};  ///< The transfers that have already booked this money.
  bool again = false;                     ///< Accepts a known key if staff have reversed all its transfers.
  GAVEL_FIELDS(key, source, date, currency, reference, parts, recorded, again);
};

/// Books each line completely or not at all.
struct BookBankLines {
  static constexpr std::uint64_t kKind = 7140;
  static constexpr Level kSince = level_of(Feature::bank_imports);
  std::vector<BankBooking> lines = {};
  std::string recorded_by = {};  ///< The gateway fills it in.
  wire::Despite despite = {};
  GAVEL_FIELDS(lines, recorded_by, despite);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 3 : 2; }
};

struct BankWord {
  std::uint32_t column = 0;  ///< Counts from 1.
  std::string word = {};
  GAVEL_FIELDS(column, word);
  bool operator==(const BankWord&) const = default;
};

/// The answers of staff about one bank's CSV files or workbooks.
struct BankLayout {
  std::uint32_t id = 0;
  std::uint64_t revision = 0;  ///< 0 until it is stored.

  // The files to which it applies.
  std::vector<std::string> headers = {};
  std::string shape = {};  ///< Without headers, a letter for each column: d (date), n (number), t (text) or ?.
  std::vector<std::string> currencies = {};
  std::vector<std::string> accounts = {};

  // The options of the import.
  std::string currency = {};
  std::vector<std::string> columns = {};
  std::string date_order = {};
  std::string decimal_mark = {};
  std::string encoding = {};

  std::vector<BankWord> booked_words = {};  ///< They mean that the money has arrived.
  std::vector<BankWord> credit_words = {};  ///< They mark no debit, but may still be a status.
  GAVEL_FIELDS(id, revision, headers, shape, currencies, accounts, currency, columns, date_order, decimal_mark,
               encoding, booked_words, credit_words);
  bool operator==(const BankLayout&) const = default;
};

/// Adds a layout, or replaces the one with its ID and revision. The reply is Done.
struct StoreBankLayout {
  static constexpr std::uint64_t kKind = 7141;
  static constexpr Level kSince = level_of(Feature::bank_layouts);
  BankLayout layout = {};
  GAVEL_FIELDS(layout);
};
struct ForgetBankLayout {
  static constexpr std::uint64_t kKind = 7142;
  static constexpr Level kSince = level_of(Feature::bank_layouts);
  std::uint32_t id = 0;
  GAVEL_FIELDS(id);
};
using BankCommand = std::variant<BookBankLines, StoreBankLayout, ForgetBankLayout, KeepBankLines, ReconcileBankLine,
                                 DismissBankLines, ReopenBankLine, MarkAdvance>;

struct RefusedBankLine {
  std::uint32_t index = 0;  ///< In BookBankLines::lines.
  std::string message = {};
  std::string code = {};
  GAVEL_FIELDS(index, message, code);
};
struct BankLinesBooked {
  static constexpr std::uint64_t kKind = 7145;
  static constexpr Level kSince = level_of(Feature::bank_imports);
  std::vector<RefusedBankLine> refused = {};
  GAVEL_FIELDS(refused);
};
using BankReply = std::variant<BankLinesBooked, BankLinesKept>;

struct AskBankLines {
  static constexpr std::uint64_t kKind = 7150;
  static constexpr Level kSince = level_of(Feature::bank_imports);
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};
struct AskBankLayouts {
  static constexpr std::uint64_t kKind = 7151;
  static constexpr Level kSince = level_of(Feature::bank_layouts);
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};
using BankQuestion = std::variant<AskBankLines, AskBankLayouts, AskStatementLines, AskDebitedLots>;

/// Links a line to one of its transfers.
struct KnownBankLine {
  std::string key = {};
  std::string source = {};
  WallTime date = {};
  TransferId transfer = 0;
  GAVEL_FIELDS(key, source, date, transfer);
};
struct KnownBankLines {
  static constexpr std::uint64_t kKind = 7155;
  static constexpr Level kSince = level_of(Feature::bank_imports);
  std::vector<KnownBankLine> lines = {};
  std::uint64_t next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(lines, next);
};
struct StoredBankLayouts {
  static constexpr std::uint64_t kKind = 7156;
  static constexpr Level kSince = level_of(Feature::bank_layouts);
  std::vector<BankLayout> layouts = {};
  std::uint64_t next = 0;  ///< As in KnownBankLines.
  GAVEL_FIELDS(layouts, next);
};
using BankAnswer = std::variant<KnownBankLines, StoredBankLayouts, StatementLines, DebitedLots>;

}  // namespace gavel::ledger

GAVEL_CODECS(extern, gavel::ledger::BankCommand);
GAVEL_CODECS(extern, gavel::ledger::BankReply);
GAVEL_CODECS(extern, gavel::ledger::BankQuestion);
GAVEL_CODECS(extern, gavel::ledger::BankAnswer);
