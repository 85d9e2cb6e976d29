// Reads a bank's statements: CAMT.053, a ZIP file of them, CSV or a workbook.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/money.hpp"
#include "common/unicode/decoding.hpp"
#include "common/wire/ledger/bank.hpp"

namespace gavel::bank {

/// The limits of one file, after unpacking.
inline constexpr std::size_t kMaxFileBytes = std::size_t{64} << 20U;
inline constexpr std::size_t kMaxFileLines = 50'000;

/// Counts from 1970-01-01.
using Day = std::int32_t;

/// One booked transfer.
struct Line {
  Day day = 0;
  Money amount = {};      ///< Positive for a credit.
  std::string name = {};  ///< The other party.
  std::string text = {};
  std::string reference = {};  ///< The bank's own. It need not be unique.
  bool is_return = false;      ///< The bank undoes an earlier transfer.
  /// The same in every statement of one account and format. It includes a count of identical transfers.
  std::string key = {};
  std::string source = {};  ///< Identifies the account and the format.
  /// From unused columns, continuation rows and a return's other party. It is searched like `text`, but is no part of
  /// the key.
  std::string extra_text = {};
  std::vector<Day> other_days = {};  ///< The row's other dates. An earlier import may have used one of them.
  /// The cells that may mark this credit as a debit or as not booked, each as "HEADER: WORD".
  std::string unknown_words = {};
  bool is_in_future = false;
  std::size_t row = 0;                           ///< In a table.
  std::vector<ledger::BankWord> new_words = {};  ///< The unknown words that staff can confirm for later files too.
  std::string date_order = "ymd";                ///< How the date was read.
  /// An open line that its import has found to differ from the booked lines of its source.
  bool is_distinct_in_source = false;
  /// The bank's stated charge for a debit that is no return. `amount` omits it, because the books do too.
  std::int64_t fee = 0;
  /// A stated charge that `amount` may include, or that the bank may bill separately. Only the books can decide.
  std::int64_t possible_fee = 0;

  Money amount_with_fee() const { return {amount.minor - fee, amount.currency}; }
};

/// One period of one account.
struct AccountStatement {
  std::string account = {};
  Currency currency = {};
  std::optional<std::int64_t> opening = {};
  std::optional<std::int64_t> closing = {};
  std::vector<Line> lines = {};
  std::string id = {};
  std::size_t page = 1;
  bool is_last_page = true;

  /// The opening balance plus the lines, less the closing balance. Nothing if a balance is missing.
  std::optional<std::int64_t> difference() const;
};

enum class Field : std::uint8_t {
  none,
  date,
  amount,
  debit,
  credit,
  sign,
  currency,
  name,
  text,
  account,
  balance,
  status,
  fee
};
inline constexpr std::array<std::string_view, 13> kFieldNames{"none",    "date",     "amount", "debit", "credit",
                                                              "sign",    "currency", "name",   "text",  "account",
                                                              "balance", "status",   "fee"};

struct CsvColumn {
  std::string header = {};
  std::string sample = {};
  Field field = Field::none;
  bool is_mapped = false;       ///< Staff have set the field.
  bool marks_no_debit = false;  ///< Staff have said that none of its words marks a debit.
  bool has_stored_mapping = false;
  std::set<std::string> booked_words = {};  ///< As in ledger::BankLayout.
  std::set<std::string> credit_words = {};  ///< Includes the booked words.
};

/// The part of the ReadOptions that comes from a stored layout.
struct StoredAnswers {
  std::size_t mappings = 0;  ///< How many of the first ReadOptions::columns.
  bool has_date_order = false;
  bool has_decimal_mark = false;
  std::vector<ledger::BankWord> booked_words = {};
  std::vector<ledger::BankWord> credit_words = {};
};

/// Corrects how a CSV file is read. Gavel detects whatever is empty.
struct ReadOptions {
  std::string currency = {};              ///< For a file that names none.
  std::vector<std::string> columns = {};  ///< Each is COLUMN=FIELD, with the column's header or its number from 1.
  std::string date_order = {};            ///< "dmy", "mdy" or "ymd".
  std::string decimal_mark = {};          ///< "comma", "point", or "cents" for whole minor units.
  std::string encoding = {};              ///< For a file that is not Unicode. It is never detected.
  std::vector<std::string> booked_words =
      {};  ///< Each is COLUMN=WORD, for a word that means that the money has arrived.
  StoredAnswers stored = {};
  unicode::EncodingInput encoding_input = unicode::EncodingInput::option;
  bool skip_bad_rows = false;  ///< The undated rows do not stop the import. No layout stores this answer.
};

struct NamedInvoice {
  Day issued = 0;
  Money total = {};
};

/// What the house knows that can rule out a reading of a file.
struct HouseFacts {
  Day today = INT32_MAX;
  std::optional<Currency> currency = {};  ///< Set if the house has only one.
  std::function<std::vector<NamedInvoice>(std::string_view text)> invoices_named_in = {};
  /// Whether the text names a buyer or resembles an invoice's number.
  std::function<bool(std::string_view text)> recognizes = {};
  std::vector<ledger::BankLayout> layouts = {};
  /// Whether the ledger has a line with this key.
  std::function<bool(const std::string& key)> has_line = {};
  Day last_imported_day = 0;  ///< None of those lines is later.
};

/// One way to read an ambiguous file. To choose it, add its options to the ReadOptions.
struct ReadingChoice {
  std::vector<std::string> columns = {};
  std::string date_order = {};
  std::string decimal_mark = {};
  std::vector<std::pair<std::size_t, std::string>> examples = {};  ///< Row numbers, and how those rows are read.
};

/// A row with an amount but no date, which is neither a labelled total nor pending.
struct UndatedRow {
  std::uint32_t row = 0;
  std::string text = {};  ///< All its cells.
  GAVEL_FIELDS(row, text);
};

struct StatementFile {
  std::vector<AccountStatement> statements = {};
  std::vector<Line> lines = {};  ///< Of all statements. Where they overlap, each transfer is listed once.
  std::size_t pending = 0;       ///< The entries that the bank has not booked.
  std::vector<CsvColumn> columns = {};
  std::vector<std::string> remarks = {};
  std::vector<std::string> warnings = {};  ///< About missing days and pages.
  /// Why the file cannot be read. Only `columns`, `choices`, `stored_layout` and `undated` are set then.
  std::string problem = {};
  std::vector<ReadingChoice> choices = {};
  std::optional<ledger::BankLayout> stored_layout = {};  ///< The one that has completed the options.
  std::optional<ledger::BankLayout> next_layout = {};    ///< With the answers for this file. Nothing for CAMT.

  ReadOptions options = {};  ///< Those of a table, completed from the stored layout.

  // What a table shows about its layout.
  std::set<std::string> accounts = {};
  std::set<std::string> currencies = {};
  std::vector<std::string> amount_mappings = {};    ///< They would choose the amounts as they were read.
  std::vector<ledger::BankWord> credit_words = {};  ///< Those that an answer about the signs covers.
  bool may_be_in_cents = false;

  std::vector<UndatedRow> undated = {};  ///< If there are any, they are the `problem`, or staff have skipped them.
};

StatementFile read_statement_file(BytesView bytes, const ReadOptions& options = {}, const HouseFacts& house = {});

}  // namespace gavel::bank
