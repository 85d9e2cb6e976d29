#include "client/sheet/catalogue.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "client/sheet/text_file.hpp"
#include "common/sale/lot_number.hpp"
#include "common/sale/terms.hpp"
#include "node/services/text.hpp"

namespace gavel::sheet {
namespace {

constexpr const char* kDigits = "0123456789";

bool is_among(const std::string& word, std::string_view words) {
  return (" " + std::string(words) + " ").find(" " + word + " ") != std::string::npos;
}

void add_to_list(std::string& list, std::string_view word, const char* between = ", ") {
  list.append(list.empty() ? "" : between).append(word);
}

// ---- the header -------------------------------------------------------------------------------------------------

struct Heading {
  std::string text;
  const LotField* field = nullptr;
  std::string unit = {};  ///< "Start (USD)"
};

Heading heading_of(const Cell& cell) {
  Heading heading{tidied(cell.text, ' ')};
  std::string word = bare_word(heading.text);
  for (const char* sign : {"€", "£", "$", "¥"})
    if (heading.text.find(sign) != std::string::npos) heading.unit = sign;
  if (word.ends_with("euro")) word.pop_back();
  if (word.size() > 3 && word.find_first_of(kDigits) == std::string::npos &&
      parse_money("1 " + word.substr(word.size() - 3))) {
    heading.unit = word.substr(word.size() - 3);
    word.resize(word.size() - 3);
  }
  const std::string without_in = !heading.unit.empty() && word.ends_with("in") ? word.substr(0, word.size() - 2) : word;
  for (const LotField& field : lot_fields())
    if (is_among(word, field.names) || (!heading.field && is_among(without_in, field.names))) heading.field = &field;
  return heading;
}

struct Header {
  std::size_t line = 0;  ///< its place among the table's lines
  std::vector<Heading> headings = {};
  std::size_t lot = 0;    ///< the column of the numbers
  std::size_t known = 0;  ///< columns; 0: the table has no header
};

Header find_header(const Table& table) {
  constexpr std::size_t kMostTitleLines = 50;
  for (std::size_t i = 0; i < std::min(table.lines.size(), kMostTitleLines); ++i) {
    Header header{i};
    for (const Cell& cell : table.lines[i].cells) header.headings.push_back(heading_of(cell));
    const auto lot = std::ranges::find(header.headings, &lot_fields().front(), &Heading::field);
    header.lot = static_cast<std::size_t>(lot - header.headings.begin());
    for (const Heading& heading : header.headings) header.known += heading.field ? 1 : 0;
    if (lot != header.headings.end() && header.known > 1) return header;
  }
  return {};
}

Result<Table> choose_sheet(const CatalogueFile& file) {
  auto sheets = read_xlsx(file.bytes);
  if (!sheets) return fail(sheets.error().message);
  std::string names;
  for (const Table& one : *sheets) add_to_list(names, gavel::quoted(one.name));
  const auto others = std::erase_if(*sheets, [&](const Table& one) {
    return file.sheet.empty() ? find_header(one).known == 0 : one.name != file.sheet;
  });
  if (sheets->size() > 1 || (sheets->empty() && !file.sheet.empty()))
    return fail("it has the sheets " + names + ": choose one with --sheet");
  if (sheets->empty()) return Table{};
  if (others > 0)
    sheets->front().remarks.push_back("of the sheets " + names + " only " + gavel::quoted(sheets->front().name) +
                                      " is read");
  return std::move(sheets->front());
}

/// Of text, with the separator that makes most sense of its header.
Result<Table> table_in(const CatalogueFile& file) {
  if (file.bytes.starts_with("PK\x03\x04")) return choose_sheet(file);
  if (file.bytes.starts_with("\xd0\xcf\x11\xe0"))
    return fail("it is an old xls workbook, or has a password: save it as xlsx or CSV");
  if (!file.sheet.empty()) return fail("it is no workbook, and has no sheets");
  const auto text = decode_text(file.bytes, file.encoding);
  if (!text) return fail(text.error().message);
  Table best;
  for (const char separator : {',', ';', '\t', '|'})
    if (Table table = read_csv(text->utf8, separator); find_header(table).known > find_header(best).known)
      best = std::move(table);
  if (text->guessed)
    best.remarks.emplace_back(
        "the file is not UTF-8, and is read as Windows-1252; if letters look wrong, name another with --encoding");
  if (text->utf8.find("Ã¤") != std::string::npos || text->utf8.find("Ã¼") != std::string::npos ||
      text->utf8.find("Ã©") != std::string::npos || text->utf8.find("\ufffd") != std::string::npos)
    best.remarks.emplace_back("some letters were garbled before the file was saved: look at the titles");
  return best;
}

// ---- the lines --------------------------------------------------------------------------------------------------

/// "7-Jan" and "07.01.2026" are what spreadsheets make of 7.1.
bool looks_like_date(const std::string& number) {
  std::string letters = bare_word(number);
  const auto digits = std::erase_if(letters, [](char c) { return c <= '9'; });
  if (letters.empty()) return digits >= 6 && number.size() == digits + 2;
  return digits > 0 && is_among(letters, "jan feb mar mrz apr may mai jun jul aug sep oct okt nov dec dez");
}

class CatalogueReader {
 public:
  CatalogueReader(const CatalogueFile& file, const Table& table, const sale::Terms& sale,
                  const std::vector<sale::LotEntry>& present)
      : table_(table),
        header_(find_header(table)),
        sale_(sale),
        reading_{sale.limit.currency, file.decimal_mark, file.folder} {
    for (const auto& entry : present) present_[sale::lot_key(entry.terms.number)] = &entry;
    out_.remarks = table.remarks;
  }

  Result<Comparison> read() {
    if (auto sound = check_header(); !sound) return fail(sound.error().message);
    if (reading_.decimal_mark == 0) reading_.decimal_mark = evident_decimal_mark();
    have_decimals_ = std::ranges::all_of(body(), [this](const Line& line) {
      const std::string number = text_at(line, header_.lot);
      return number.empty() || number.find_first_not_of(".0123456789") != std::string::npos ||
             has_needless_decimals(number);
    });
    for (const Line& line : body()) {
      if (line.fault.empty() && is_no_lot(line))
        out_.remarks.push_back("line " + std::to_string(line.number) + " is no lot, and is left out");
      else
        out_.lines.push_back(read_line(line));
      std::size_t pictures = 0;
      for (const auto& [hash, bytes] : reading_.pictures) pictures += bytes.size();
      if (pictures > sale::kMaxPictures)
        return fail("a sale keeps " + std::to_string(sale::kMaxPictures >> 20U) +
                    " MiB of pictures: make them smaller, or give their addresses");
    }
    if (out_.lines.empty()) return fail("there is no lot below its header");
    if (present_.size() +
            static_cast<std::size_t>(std::ranges::count(out_.lines, Finding::added, &CatalogueLine::finding)) >
        sale::kMaxLots)
      return fail("a sale has " + std::to_string(sale::kMaxLots) + " lots at most");
    out_.pictures = std::move(reading_.pictures);
    for (const auto& [key, entry] : present_) out_.pictures.erase(entry->terms.picture_hash);
    return std::move(out_);
  }

 private:
  std::span<const Line> body() const { return std::span(table_.lines).subspan(header_.line + 1); }
  static std::string text_at(const Line& line, std::size_t column) {
    return column < line.cells.size() ? tidied(line.cells[column].text, ' ') : "";
  }

  Result<void> check_header() {
    if (header_.known == 0)
      return fail("it has no header: a line is needed that names the columns, like lot, title, start");
    if (table_.lines.size() > kMostLines) return fail("a sale has " + std::to_string(sale::kMaxLots) + " lots at most");
    std::string unread;
    for (std::size_t i = 0; i < kMostColumns; ++i) {
      const Heading heading = i < header_.headings.size() ? header_.headings[i] : Heading{};
      if (!heading.field) {
        if (std::ranges::any_of(body(), [i](const Line& line) { return !text_at(line, i).empty(); }))
          add_to_list(unread, heading.text.empty() ? "column " + std::to_string(i + 1) : gavel::quoted(heading.text));
        continue;
      }
      const Heading& first = *std::ranges::find(header_.headings, heading.field, &Heading::field);
      if (&first != &header_.headings[i])
        return fail("the columns " + gavel::quoted(first.text) + " and " + gavel::quoted(heading.text) +
                    " both stand for " + std::string(heading.field->key) + ": rename one");
      const auto one = parse_money("1 " + heading.unit, reading_.currency);
      if (!one || one->currency != reading_.currency)
        return fail("the sale is in " + std::string(reading_.currency.code()) + ", and the column " +
                    gavel::quoted(heading.text) + " is not");
    }
    if (!unread.empty()) out_.remarks.push_back("columns that are not read: " + unread);
    return {};
  }

  /// The one that all amounts agree on which can mean only one thing; 0 if there is none.
  char evident_decimal_mark() const {
    std::set<char> marks;
    for (const Line& line : body()) {
      for (std::size_t i = 0; i < std::min(line.cells.size(), header_.headings.size()); ++i) {
        const LotField* field = header_.headings[i].field;
        if (!field || !(field->amount || field->key == "start" || field->key == "estimate") || line.cells[i].is_number)
          continue;
        const std::string text = line.cells[i].text + " ";
        const auto mark = text.find_last_of(".,");
        if (mark == std::string::npos) continue;
        const auto decimals = text.find_first_not_of(kDigits, mark + 1) - mark - 1;
        if (decimals == 1 || decimals == 2 || text[mark + 1] == '-') marks.insert(text[mark]);
      }
    }
    return marks.size() == 1 ? *marks.begin() : '\0';
  }

  bool has_needless_decimals(const std::string& number) const {
    return (number.ends_with(".0") || number.ends_with(".00")) && !present_.contains(sale::lot_key(number));
  }

  /// A heading between the lots, a sum or a note below them, or the header once more.
  bool is_no_lot(const Line& line) const {
    const std::string number = text_at(line, header_.lot);
    if (present_.contains(sale::lot_key(number))) return false;
    std::size_t filled = 0;
    bool is_header = true;
    for (std::size_t i = 0; i < line.cells.size(); ++i) {
      const std::string text = text_at(line, i);
      const Heading heading = i < header_.headings.size() ? header_.headings[i] : Heading{};
      const bool is_label = number.empty() || i == header_.lot || (heading.field && heading.field->key == "title");
      if (is_label && is_among(bare_word(text), "total totals subtotal sum summe gesamt zwischensumme")) return true;
      filled += text.empty() ? 0 : 1;
      is_header = is_header && text == heading.text;
    }
    // A number at the beginning of a single cell: a lot, with another separator.
    const auto digit = number.find_first_of(kDigits);
    return is_header || (filled < 2 && digit != 0 && !(sale::is_lot_number(number) && digit != std::string::npos));
  }

  /// Whether its cells stand under their headings.
  std::string check_shape(const Line& line) {
    const std::size_t wanted = header_.headings.size();
    if (!line.fault.empty() || !table_.name.empty() || line.cells.size() == wanted) return line.fault;
    const std::string cells = std::to_string(line.cells.size()) + " cells, and the header " + std::to_string(wanted);
    const auto ends_with_separator = [&](const Line& one) {
      return one.cells.size() == 1 || (one.cells.size() == wanted + 1 && one.cells.back().text.empty());
    };
    if (line.has_stray_quote || (line.cells.size() > wanted && !std::ranges::all_of(body(), ends_with_separator)))
      return "it has " + cells + ": a cell with the separator in it needs quotes around it";
    out_.remarks.push_back("line " + std::to_string(line.number) + " has " + cells);
    return {};
  }

  std::string check_number(const Line& line, const std::string& number) {
    if (number.empty()) return "it has no lot number";
    if (number == header_.headings[header_.lot].text)
      return "it is a second header, with other columns: import each part by itself";
    if (!line.cells[header_.lot].fault.empty()) return "its number: " + line.cells[header_.lot].fault;
    if (table_.name.empty() && looks_like_date(number))
      return "a spreadsheet has made a date of its number: format the column as text, and type it again";
    if (have_decimals_ && has_needless_decimals(number))
      return "the lot numbers end in .0, as if a program had added that: format the column as text, and save it again";
    const auto [first, is_first] = seen_.try_emplace(sale::lot_key(number), line.number);
    return is_first ? "" : "line " + std::to_string(first->second) + " has the same lot";
  }

  CatalogueLine read_line(const Line& line) {
    CatalogueLine out{line.number};
    out.lot.number = text_at(line, header_.lot);
    out.lot.start_price.currency = reading_.currency;
    out.words = check_shape(line);
    if (out.words.empty()) out.words = check_number(line, out.lot.number);
    if (!out.words.empty()) return out;
    const auto known = present_.find(sale::lot_key(out.lot.number));
    const sale::LotEntry* before = known == present_.end() ? nullptr : known->second;
    if (before) out.lot = before->terms;
    std::string changed;
    bool start_given = false;
    for (std::size_t i = 0; i < header_.headings.size(); ++i) {
      const Heading& heading = header_.headings[i];
      if (!heading.field || i == header_.lot || text_at(line, i).empty()) continue;
      const sale::LotTerms so_far = out.lot;
      if (auto read = read_field(*heading.field, line.cells[i], out.lot, reading_); !read)
        add_to_list(out.words, heading.text + ": " + read.error().message, "; ");
      if (before && out.lot != so_far) add_to_list(changed, heading.field->key);
      start_given = start_given || heading.field->key == "start";
    }
    if (!out.words.empty()) return out;
    auto sound = before ? sale::check_imported(before->terms, before->view.state, before->has_bids, out.lot)
                        : complete_new(out.lot, start_given);
    if (sound) sound = sale::check_lot(out.lot, sale_);
    out.words = sound ? changed : sound.error().message;
    if (sound) out.finding = !before ? Finding::added : out.lot == before->terms ? Finding::same : Finding::changed;
    return out;
  }

  const Table& table_;
  const Header header_;
  const sale::Terms& sale_;
  Reading reading_;
  std::map<std::string, const sale::LotEntry*> present_;
  std::map<std::string, std::size_t> seen_;
  bool have_decimals_ = false;
  Comparison out_;
};

}  // namespace

Result<Comparison> compare_catalogue(const CatalogueFile& file, const sale::Terms& sale,
                                     const std::vector<sale::LotEntry>& present) {
  const auto table = table_in(file);
  if (!table) return fail(table.error().message);
  return CatalogueReader(file, *table, sale, present).read();
}

}  // namespace gavel::sheet
