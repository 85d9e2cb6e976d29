#include "client/house/office/bank/statement.hpp"

#include <algorithm>

#include "client/house/office/bank/misreadings.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/stored_layouts.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/sheet/zipped_xml.hpp"
#include "client/print/output.hpp"

namespace gavel::bank {
namespace {

bool is_zip_file(BytesView bytes) { return bytes.starts_with("PK\3\4"); }

bool looks_like_xml(BytesView bytes) {
  constexpr BytesView kSpacesAndByteOrderMarks("\0 \t\r\n\xef\xbb\xbf\xfe\xff", 10);
  const std::size_t first = bytes.find_first_not_of(kSpacesAndByteOrderMarks);
  return first != BytesView::npos && bytes[first] == '<';
}

/// Names a format that Gavel recognizes and does not read. Empty for all others.
std::string unsupported_format(BytesView bytes) {
  const std::string top = '\n' + std::string(bytes.substr(0, 4'096));
  const auto contains = [&top](const char* part) { return top.find(part) != std::string::npos; };
  if (bytes.starts_with("%PDF")) return "a PDF";
  if (bytes.starts_with("\xd0\xcf\x11\xe0")) return "an xls workbook or an encrypted workbook";
  if (bytes.starts_with("!Type:")) return "QIF";
  if (looks_like_xml(bytes) && contains("BkToCstmrDbtCdtNtfctn") && !contains("BkToCstmrStmt"))
    return "CAMT.054 notifications";
  if (contains("OFXHEADER") && (contains("<OFX>") || contains("\nOFXHEADER:"))) return "OFX";
  if (looks_like_xml(bytes) && contains("<OFX>")) return "OFX";
  return contains(":20:") && (contains("\n:25:") || contains("\r:25:")) ? "MT940" : "";
}

tl::unexpected<Error> refuse_format(const std::string& name) {
  return fail("Gavel cannot read " + name + ". Download the statement as CAMT.053 or CSV");
}

/// The user's encoding outranks the declared one, which may be wrong.
Result<void> read_xml_file(BytesView bytes, const std::string& encoding, const Decoder& decode, StatementFile& file,
                           std::size_t& lines_left) {
  auto text = decode(bytes, encoding.empty() ? declared_encoding(bytes) : encoding);
  if (!text) return tl::unexpected(text.error());
  return read_camt(*std::move(text), file, lines_left);
}

/// Reads an XML file, or a ZIP file of them.
Result<void> read_xml_files(BytesView bytes, const std::string& encoding, const Decoder& decode, StatementFile& file) {
  std::size_t lines_left = kMaxFileLines;
  if (!is_zip_file(bytes)) return read_xml_file(bytes, encoding, decode, file, lines_left);
  const auto members = sheet::ZippedXml(bytes).unpack(kMaxFileBytes);
  if (!members) return fail(members.error().message);
  std::size_t skipped = 0;
  std::string other_format;
  for (const auto& [path, content] : *members) {
    const std::size_t before = file.statements.size();
    if (looks_like_xml(content))
      if (const auto read = read_xml_file(content, encoding, decode, file, lines_left); !read)
        return fail(cli::harmless(path) + ": " + read.error().message);
    if (file.statements.size() != before || content.empty() || path.starts_with("__MACOSX/")) continue;
    ++skipped;
    if (other_format.empty()) other_format = unsupported_format(content);
  }
  if (file.statements.empty() && !other_format.empty()) return refuse_format(other_format);
  if (skipped > 0)
    file.remarks.push_back("skipped " + cli::plural(skipped, "file") + " without a CAMT.053 statement" +
                           (other_format.empty() ? "" : ", including " + other_format));
  return {};
}

bool is_workbook(BytesView zip) {
  const sheet::ZippedXml archive(zip);
  return archive.contains("[Content_Types].xml") || archive.contains("xl/workbook.xml") ||
         (archive.contains("content.xml") && archive.contains("mimetype"));
}

Result<void> read_any_format(BytesView bytes, const ReadOptions& options, const HouseFacts& house,
                             StatementFile& file) {
  if (bytes.size() > kMaxFileBytes)
    return fail("the file is too large: the limit is " + std::to_string(kMaxFileBytes >> 20U) +
                " MiB. Download a shorter period");
  const bool is_zip = is_zip_file(bytes);
  if (const std::string name = unsupported_format(bytes); !is_zip && !name.empty()) return refuse_format(name);
  const Decoder decode = [&options](BytesView part, const std::string& encoding) {
    return unicode::decode_text(part, encoding, options.encoding_input);
  };
  if (is_zip ? is_workbook(bytes) : !looks_like_xml(bytes)) {
    const auto table = [&](const std::string& encoding) {
      return is_zip ? sheet_with_transfers(bytes) : decode(bytes, encoding).and_then(table_in_csv);
    };
    file = read_with_stored_layout(table, options, house);
    if (!file.problem.empty()) return fail(file.problem);
    return {};
  }
  auto read = read_xml_files(bytes, options.encoding, decode, file);
  if (!read || !file.statements.empty()) return read;
  return fail(
      "the file contains no CAMT.053 statement. Download the statement as CAMT.053, or as CSV without zipping it");
}

/// The lines that another decoder finds in a file that has been read. Empty if it finds none.
std::vector<Line> lines_with_decoder(BytesView bytes, const StatementFile& file, const std::string& encoding,
                                     const HouseFacts& house, const Decoder& decode) {
  StatementFile other;
  if (!file.next_layout) {
    if (!read_xml_files(bytes, encoding, decode, other)) return {};
  } else {
    if (is_zip_file(bytes)) return {};
    ReadOptions options = file.options;
    if (file.currencies.size() == 1) options.currency = *file.currencies.begin();
    const auto table = decode(bytes, options.encoding).and_then(table_in_csv);
    if (!table || !read_bank_table(*table, options, house, other)) return {};
  }
  merge_statements(other);
  return std::move(other.lines);
}

}  // namespace

std::optional<std::int64_t> AccountStatement::difference() const {
  if (!opening || !closing) return {};
  std::int64_t sum = *opening - *closing;
  for (const Line& line : lines) sum += line.amount.currency == currency ? line.amount_with_fee().minor : 0;
  return sum;
}

bool mentions_return(std::string_view text) {
  return std::ranges::any_of(words_in(text), [](const std::string& word) {
    return sheet::is_among(
        word,
        "return returned reversal reversed recall unpaid ruckbuchung ruckuberweisung "
        "rucklastschrift ruckruf storno retoure retour terugboking rejet devolucion "
        "ruckscheck ruckgabe ruckbelastung stornierung bounced chargeback dishonoured impaye estorno zwrot retur "
        "dishonored dishonour nsf retn unpd retourenbelastung stornobuchung scheckruckgabe lastschriftruckgabe "
        "ruckleitung stornering insoluto extourne");
  });
}

tl::unexpected<Error> too_many_lines() {
  return fail("the file has too many lines: the limit is " + std::to_string(kMaxFileLines) +
              ". Download a shorter period");
}

std::string contradiction_of(const std::string& what) {
  return "the " + what + " contradict the stored layout. Compare these readings with your account, and choose one";
}

StatementFile read_statement_file(BytesView bytes, const ReadOptions& options, const HouseFacts& house) {
  StatementFile file;
  if (const auto read = read_any_format(bytes, options, house, file); !read)
    return {.columns = std::move(file.columns),
            .problem = read.error().message,
            .choices = std::move(file.choices),
            .stored_layout = std::move(file.stored_layout)};
  if (!file.undated.empty() && !options.skip_bad_rows)
    return {.columns = std::move(file.columns),
            .problem = "found " + cli::plural(file.undated.size(), "row") +
                       " with an amount but no date, starting with row " + std::to_string(file.undated.front().row) +
                       ". A payout in a skipped row can be paid again. Fill in the dates, or download the statement as "
                       "CAMT.053. If the rows are totals, parts of a batch or pending, skip them with " +
                       (options.encoding_input == unicode::EncodingInput::form ? "skip_bad_rows" : "--skip-bad-rows"),
            .stored_layout = std::move(file.stored_layout),
            .undated = std::move(file.undated)};
  merge_statements(file);
  keep_imported_keys(file, house, [&](const Decoder& decode) {
    return lines_with_decoder(bytes, file, options.encoding, house, decode);
  });
  for (Line& line : file.lines) line.is_in_future = line.day > house.today;
  if (file.pending > 0)
    file.remarks.push_back("skipped " + cli::plural(file.pending, "line") + " that the bank has not booked");
  return file;
}

}  // namespace gavel::bank
