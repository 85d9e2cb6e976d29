#include "client/print/output.hpp"

#include <algorithm>
#include <ostream>
#include <utility>

#include "client/print/failure.hpp"
#include "client/print/glyphs.hpp"
#include "client/print/list_writer.hpp"

namespace gavel::cli {
namespace {

constexpr auto kOnInvalidUtf8 = Row::error_handler_t::replace;

/// JavaScript and jq read numbers as floating point, and round what is larger.
constexpr std::uint64_t kMostExact = std::uint64_t{1} << 53U;
bool is_large(const Row& value) { return value.is_number_unsigned() && value.get<std::uint64_t>() > kMostExact; }

bool holds_large(const Row& row) {
  return is_large(row) || (row.is_structured() && std::any_of(row.begin(), row.end(), holds_large));
}

Row with_exact_texts(const Row& row) {
  if (!row.is_structured()) return row;
  Row out = row.is_array() ? Row::array() : Row::object();
  for (const auto& [key, value] : row.items()) {
    if (row.is_array()) {
      out.push_back(with_exact_texts(value));
      continue;
    }
    out[key] = with_exact_texts(value);
    if (is_large(value)) out[key + "_text"] = std::to_string(value.get<std::uint64_t>());
  }
  return out;
}

std::string dumped(const Row& row, int indent) {
  return holds_large(row) ? with_exact_texts(row).dump(indent, ' ', false, kOnInvalidUtf8)
                          : row.dump(indent, ' ', false, kOnInvalidUtf8);
}

std::string indented(const Row& row) { return dumped(row, 2); }

}  // namespace

std::string on_one_line(const Row& row) { return dumped(row, -1); }

std::string harmless(std::string text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto byte = [&text](std::size_t i) { return static_cast<unsigned char>(text[i]); };
    // U+0080 to U+009F: to some terminals, U+009B is as good as ESC [.
    const bool wide = byte(at) == 0xc2 && at + 1 < text.size() && byte(at + 1) >= 0x80 && byte(at + 1) < 0xa0;
    if (wide) text.erase(at + 1, 1);
    if (wide || byte(at) < ' ' || text[at] == '\x7f') text[at] = '?';
  }
  return text;
}

std::string plural(std::uint64_t count, const std::string& one) {
  return std::to_string(count) + " " + one + (count == 1 ? "" : "s");
}

std::string joined(const std::vector<std::string>& words, const std::string& between) {
  std::string all;
  for (const std::string& word : words) all += (all.empty() ? "" : between) + word;
  return all;
}

std::size_t width_of(const std::string& text) {
  if (is_ascii_text(text)) return text.size();
  std::size_t width = 0;
  for (const Glyph& glyph : glyphs_of(text)) width += glyph.width;
  return width;
}

std::string cell(const Row& value) {
  if (value.is_null()) return {};
  if (value.is_string()) return harmless(value.get<std::string>());
  if (value.is_boolean()) return value.get<bool>() ? "yes" : "no";
  if (value.is_number_unsigned()) return std::to_string(value.get<std::uint64_t>());
  if (!value.is_array()) return on_one_line(value);
  std::string all;
  for (const Row& element : value) all += (all.empty() ? "" : ", ") + cell(element);
  return all;
}

std::string all_digits_in(const Row& value) {
  constexpr std::size_t kDigits = 16;
  std::string digits = cell(value);
  if (!digits.empty() && digits.size() < kDigits) digits.insert(0, kDigits - digits.size(), '0');
  return digits;
}

ListWriter::ListWriter(std::ostream& out, const Section& section, Format format, bool coloured)
    : out_(out), section_(section), format_(format), coloured_(coloured), columns_(section.columns.size()) {
  for (std::size_t i = 0; i < columns_.size(); ++i) columns_[i].add(section.columns[i].heading, Ink::faint);
}

void ListWriter::Cells::add(const std::string& shown, Ink ink) {
  offsets.push_back(text.append(shown).size());
  inks.push_back(ink);
  width = std::max(width, width_of(shown));
}

void ListWriter::add(const std::vector<Row>& rows) {
  if (format_ == Format::table) {
    for (const Row& row : rows) add_to_table(row);
  } else if (format_ != Format::json) {
    for (const Row& row : rows) out_ << on_one_line(row) << '\n';
  } else if (!rows.empty()) {
    const std::string array = indented(Row(rows));
    out_ << (rows_ == 0 ? '[' : ',') << std::string_view(array).substr(1, array.rfind('\n') - 1);
  }
  rows_ += rows.size();
}

void ListWriter::finish() {
  if (format_ == Format::json) out_ << (rows_ == 0 ? "[]\n" : "\n]\n");
  if (format_ == Format::table) print_table();
  out_.flush();
}

void ListWriter::add_to_table(const Row& row) {
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    const Column& column = section_.columns[i];
    const Row value = row.value(column.key, Row());
    columns_[i].is_number = columns_[i].is_number && (value.is_number() || value.is_null());
    columns_[i].add(column.shown ? column.shown(value) : cell(value),
                    section_.ink ? section_.ink(row, column.key) : Ink::plain);
  }
}

void ListWriter::print_table() {
  if (rows_ == 0) {
    if (!section_.if_empty.empty()) out_ << section_.if_empty << '\n';
    return;
  }
  for (std::size_t line = 0; line <= rows_; ++line) {
    std::string text;
    std::size_t owed = 0;  // blanks, which are written only if something follows
    for (const Cells& column : columns_) {
      const std::string shown =
          column.text.substr(column.offsets[line], column.offsets[line + 1] - column.offsets[line]);
      const std::size_t padding = column.width - width_of(shown);
      if (column.is_number) owed += padding;
      if (!shown.empty())
        text += std::string(std::exchange(owed, 0), ' ') + painted(shown, column.inks[line], coloured_);
      owed += (column.is_number ? 0 : padding) + 2;
    }
    out_ << text << '\n';
  }
}

void Output::list(const Section& section) {
  ListWriter writer(out_, section, format_, coloured_);
  writer.add(section.rows);
  writer.finish();
}

void Output::lists(const std::vector<Section>& sections) {
  Row all = Row::object();
  for (const Section& section : sections) {
    if (format_ == Format::table) {
      out_ << (&section == &sections.front() ? "" : "\n") << section.name << '\n';
      list(section);
    } else if (format_ == Format::json) {
      all[section.name] = section.rows;
    } else {
      for (const Row& row : section.rows) {
        Row line{{"kind", section.name}};
        line.update(row);
        out_ << on_one_line(line) << '\n';
      }
    }
  }
  if (format_ == Format::json) out_ << indented(all) << '\n';
  out_.flush();
}

void Output::record(const Row& row, const std::string& sentence) {
  if (format_ == Format::table)
    text(sentence);
  else
    out_ << (format_ == Format::json ? indented(row) : on_one_line(row)) << '\n' << std::flush;
}

void Output::line(const Row& row, const std::string& sentence) {
  if (format_ == Format::table)
    text(sentence);
  else
    out_ << on_one_line(row) << '\n' << std::flush;
  if (!out_) fail_with(Exit::internal, "cannot write to standard output");
}

void Output::text(const std::string& text) {
  if (format_ == Format::table && !text.empty()) out_ << text << '\n' << std::flush;
}

}  // namespace gavel::cli
