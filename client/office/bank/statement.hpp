// Reads a bank's statements: CAMT.053, a ZIP file of them, or CSV.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/money.hpp"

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
};

/// One period of one account.
struct AccountStatement {
  std::string account = {};
  Currency currency = {};
  std::optional<std::int64_t> opening = {};
  std::optional<std::int64_t> closing = {};
  std::vector<Line> lines = {};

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
};

/// Corrects how a CSV file is read. Gavel detects whatever is empty.
struct ReadOptions {
  std::string currency = {};              ///< For a file that names none.
  std::vector<std::string> columns = {};  ///< Each is COLUMN=FIELD, with the column's header or its number from 1.
  std::string date_order = {};            ///< "dmy", "mdy" or "ymd".
  std::string decimal_mark = {};          ///< "comma" or "point".
  std::string encoding = {};
};

struct StatementFile {
  std::vector<AccountStatement> statements = {};
  std::vector<Line> lines = {};  ///< Of all statements. Where they overlap, each transfer is listed once.
  std::size_t pending = 0;       ///< The entries that the bank has not booked.
  std::vector<CsvColumn> columns = {};
  std::vector<std::string> remarks = {};
  /// Why the file cannot be read. Only `columns` is set then, so that staff can correct them.
  std::string problem = {};
};

StatementFile read_statement_file(BytesView bytes, const ReadOptions& options = {});

}  // namespace gavel::bank
