#include "client/office/bank/statement.hpp"

#include <map>
#include <set>

#include "client/office/bank/readers.hpp"
#include "client/print/output.hpp"
#include "client/sheet/zipped_xml.hpp"
#include "common/base/digest.hpp"

namespace gavel::bank {
namespace {

bool looks_like_xml(BytesView bytes) {
  constexpr BytesView kSpacesAndByteOrderMarks("\0 \t\r\n\xef\xbb\xbf\xfe\xff", 10);
  const std::size_t first = bytes.find_first_not_of(kSpacesAndByteOrderMarks);
  return first != BytesView::npos && bytes[first] == '<';
}

Result<void> read_zip(BytesView bytes, StatementFile& file, std::size_t& lines_left) {
  const auto members = sheet::ZippedXml(bytes).unpack(kMaxFileBytes);
  if (!members) return fail(members.error().message);
  std::size_t skipped = 0;
  for (const auto& [path, content] : *members) {
    const std::size_t before = file.statements.size();
    if (looks_like_xml(content))
      if (const auto read = read_camt(content, file, lines_left); !read)
        return fail(cli::harmless(path) + ": " + read.error().message);
    if (file.statements.size() == before && !content.empty() && !path.starts_with("__MACOSX/")) ++skipped;
  }
  if (skipped > 0) file.remarks.push_back("skipped " + cli::plural(skipped, "file") + " without a CAMT.053 statement");
  return {};
}

Result<void> read_any_format(BytesView bytes, const ReadOptions& options, StatementFile& file) {
  if (bytes.size() > kMaxFileBytes)
    return fail("the file is too large: the limit is " + std::to_string(kMaxFileBytes >> 20U) +
                " MiB. Download a shorter period");
  if (bytes.starts_with("%PDF")) return fail("Gavel cannot read a PDF. Download the statement as CAMT.053 or CSV");
  const bool is_zip = bytes.starts_with("PK\3\4");
  if (!is_zip && !looks_like_xml(bytes)) return read_bank_csv(bytes, options, file);
  std::size_t lines_left = kMaxFileLines;
  auto read = is_zip ? read_zip(bytes, file, lines_left) : read_camt(bytes, file, lines_left);
  if (!read || !file.statements.empty()) return read;
  return fail(
      "the file contains no CAMT.053 statement. Download the statement as CAMT.053, or as CSV without zipping it");
}

/// The ledger stores these digests, so a change makes it forget which lines it has booked.
std::string digest_of_parts(const std::vector<std::string>& parts) {
  std::string all = cli::joined(parts, "\n");
  std::erase(all, ' ');
  return std::to_string(digest_of(all).value);
}

/// Gives each line its key, and lists it unless an earlier statement has it.
void merge_statements(StatementFile& file) {
  using Counts = std::map<std::string, std::size_t>;
  std::map<std::pair<std::string, std::int64_t>, Counts> by_closing_balance;
  std::set<std::string> listed;
  std::size_t repeated = 0;
  std::string layout;
  for (const CsvColumn& column : file.columns) layout += kFieldNames[static_cast<std::size_t>(column.field)];
  for (AccountStatement& statement : file.statements) {
    const std::string source = digest_of_parts({statement.account, layout});
    const auto previous =
        statement.opening ? by_closing_balance.find({source, *statement.opening}) : by_closing_balance.end();
    Counts counts;
    std::int64_t shared = 0;
    for (Line& line : statement.lines) {
      line.source = source;
      line.key = digest_of_parts(
          {statement.account, std::to_string(line.day), format(line.amount), line.name, line.text, line.reference});
      if (previous == by_closing_balance.end() || !previous->second.contains(line.key)) continue;
      counts[line.key] = previous->second.at(line.key);
      shared += line.amount.minor;
    }
    // A statement that opens with another's closing balance continues it, so its identical lines are further transfers.
    // The balances prove nothing if those lines add up to zero.
    if (shared == 0) counts.clear();
    for (Line& line : statement.lines) {
      line.key += '-' + std::to_string(++counts[line.key]);
      if (listed.insert(line.key).second)
        file.lines.push_back(line);
      else
        ++repeated;
    }
    if (statement.closing && statement.closing != statement.opening)
      by_closing_balance[{source, *statement.closing}] = std::move(counts);
  }
  if (repeated > 0)
    file.remarks.push_back("skipped " + cli::plural(repeated, "line") + " that overlapping statements repeat");
}

}  // namespace

std::optional<std::int64_t> AccountStatement::difference() const {
  if (!opening || !closing) return {};
  std::int64_t sum = *opening - *closing;
  for (const Line& line : lines) sum += line.amount.currency == currency ? line.amount.minor : 0;
  return sum;
}

tl::unexpected<Error> too_many_lines() {
  return fail("the file has too many lines: the limit is " + std::to_string(kMaxFileLines) +
              ". Download a shorter period");
}

StatementFile read_statement_file(BytesView bytes, const ReadOptions& options) {
  StatementFile file;
  if (const auto read = read_any_format(bytes, options, file); !read)
    return {.columns = std::move(file.columns), .problem = read.error().message};
  merge_statements(file);
  if (file.pending > 0)
    file.remarks.push_back("skipped " + cli::plural(file.pending, "line") + " that the bank has not booked");
  return file;
}

}  // namespace gavel::bank
