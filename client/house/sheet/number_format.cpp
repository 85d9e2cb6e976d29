#include "client/house/sheet/number_format.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdio>

#include "client/house/sheet/text_file.hpp"
#include "common/base/utf8.hpp"

namespace gavel::sheet {
namespace {

/// A format names its currency in brackets ([$€-407]) or as literal text ("SEK").
std::string currency_in_format(std::string code, const std::string& literals) {
  std::string unit;
  if (const auto at = code.find("[$"); at != std::string::npos)
    unit = code.substr(at + 2, code.find_first_of("-]", at) - at - 2);
  if (names_currency(unit)) return unit;
  for (const std::string& word : split_at(literals, " ()-,"))
    if (names_currency(word)) return word;
  replace_all(code, "[$", "[");
  for (const char* sign : {"$", "€", "£", "¥", "kr", "zł", "Kč", "CHF", "EUR", "GBP", "USD"})
    if (const auto at = code.find(sign); at != std::string::npos && (at == 0 || code[at - 1] != '_')) unit = sign;
  return unit;
}

/// With the 15 significant digits that a spreadsheet keeps.
std::string spreadsheet_digits(double value) {
  std::array<char, 32> digits{};
  std::snprintf(digits.data(), digits.size(), "%.15g", value);
  return digits.data();
}

std::string padded_as(std::string number, const NumberFormat& format) {
  const std::size_t point = std::min(number.find('.'), number.size());
  if (format.decimals > 0 && point == number.size()) number += '.';
  if (format.decimals > 0) number.resize(std::max(number.size(), point + 1 + format.decimals), '0');
  if (point < format.digits) number.insert(0, format.digits - point, '0');
  return number;
}

constexpr char kRequiredDigit = '\1';
constexpr char kOptionalDigit = '\2';

/// Fills the mask from the right. Its first digit takes all that remain.
std::string masked_number(std::string digits, std::string mask) {
  const std::size_t first = mask.find_first_of({kRequiredDigit, kOptionalDigit});
  for (std::size_t i = mask.size(); i-- > first;) {
    if (mask[i] != kRequiredDigit && mask[i] != kOptionalDigit) continue;
    if (digits.empty() && mask[i] == kRequiredDigit) digits.push_back('0');
    const std::size_t left = i == first || digits.empty() ? 0 : digits.size() - 1;
    mask.replace(i, 1, digits, left);
    digits.resize(left);
  }
  return mask;
}

bool meets_format_condition(double value, std::string_view condition) {
  const std::string_view comparison = condition.substr(0, condition.find_first_not_of("<=>"));
  double bound = 0;
  std::from_chars(comparison.end(), condition.end(), bound);
  return comparison.find(value < bound ? '<' : value > bound ? '>' : '=') != std::string_view::npos;
}

}  // namespace

NumberFormat::NumberFormat(std::string code) {
  const std::size_t section_end = code.find(';');
  const std::string further = section_end == std::string::npos ? "" : code.substr(section_end + 1);
  code = code.substr(0, section_end);
  std::size_t masked = 0;  // The part of the suffix that is in the mask.
  replace_all(code, "General", "@");
  bool after_point = false;
  bool after_number = false;
  for (std::size_t i = 0; i < code.size(); ++i) {
    const char c = code[i];
    std::string& literal = after_number ? suffix : prefix;
    if (c == '"' || c == '[') {
      const auto end = std::min(code.find(c == '[' ? ']' : '"', i + 1), code.size());
      if (c == '"') literal += code.substr(i + 1, end - i - 1);
      if (c == '[' && code.find_first_of("<=>", i) == i + 1) condition = code.substr(i + 1, end - i - 1);
      i = end;
    } else if (c == '\\' || c == '_' || c == '*') {
      // The next character is literal, or only reserves space. It can have several bytes.
      do {
        if (++i < code.size() && c == '\\') literal += code[i];
      } while (i + 1 < code.size() && is_continuation_byte(code[i + 1]));
    } else if (c == '0' || c == '#' || c == '?') {
      if (c == '0') ++(after_point ? decimals : digits);
      rounds_to = rounds_to.value_or(0) + (after_point ? 1 : 0);
      after_number = true;
      mask.append(suffix, masked).push_back(c == '0' ? kRequiredDigit : kOptionalDigit);
      masked = suffix.size();
    } else if (c == '.' || c == ',' || c == '@') {
      after_point = after_point || c == '.';
      after_number = after_number || c == '@';
    } else {
      is_date = is_date || std::string_view("dmyhDMY").find(c) != std::string_view::npos;
      is_share = is_share || c == '%';
      literal += c;
    }
  }
  const bool is_mask = masked > 0 && !after_point && code.find('?') == std::string::npos && !suffix.starts_with("E+");
  mask = is_mask ? prefix + mask + suffix.substr(masked) : "";
  if (!condition.empty() && !further.empty() && std::ranges::count(further, ';') < 3) otherwise.emplace_back(further);
  unit = currency_in_format(code, tidied(prefix + " " + suffix, ' '));
}

std::string built_in_format(unsigned id) {
  if ((id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) || (id >= 50 && id <= 58)) return "d";
  const std::string name = std::to_string(id);
  if (is_among(name, "1 3 5 6 37 38 41 42")) return "#";
  if (is_among(name, "7 8 39 40 43 44")) return "#.##";
  return id == 2 || id == 4 ? "0.00" : id == 9 || id == 10 ? "0%" : "";
}

Cell number_cell(std::string_view stored, const NumberFormat& format) {
  Cell cell{std::string(stored), true, format.unit};
  double value = 0;
  if (std::from_chars(stored.begin(), stored.end(), value).ptr != stored.end()) return {cell.text};
  if (!format.otherwise.empty() && !meets_format_condition(value, format.condition))
    return number_cell(stored, format.otherwise.front());
  if (format.is_date) cell.fault = CellFault::turned_into_date;
  if (format.is_share) return {spreadsheet_digits(value * 100) + '%'};
  cell.text = padded_as(spreadsheet_digits(value), format);
  if (const auto point = cell.text.find('.');
      format.rounds_to && point != std::string::npos && cell.text.size() - point - 1 > *format.rounds_to) {
    // Scaling can land just below a half (1.005 gives 100.4999...), which the 15 digits put right.
    const double scale = std::pow(10.0, static_cast<double>(*format.rounds_to));
    const std::string scaled = spreadsheet_digits(value * scale);
    std::from_chars(scaled.data(), scaled.data() + scaled.size(), value);
    cell.rounded = padded_as(spreadsheet_digits(std::round(value) / scale), format);
  }
  if (!cell.has_fault() && !format.mask.empty() && cell.text.find_first_not_of("0123456789") == std::string::npos)
    cell.shown = masked_number(cell.text, format.mask);
  else if (!cell.has_fault() && !(format.prefix + format.suffix).empty())
    cell.shown = format.prefix + (cell.rounded.empty() ? cell.text : cell.rounded) + format.suffix;
  return cell;
}

Cell displayed_number_cell(std::string_view stored, const std::string& displayed) {
  constexpr const char* kDecimalDigits = "0123456789";
  const std::size_t first = displayed.find_first_of(kDecimalDigits);
  if (first == std::string::npos || stored.starts_with('-') || displayed.find("E+") != std::string::npos)
    return number_cell(stored, {});
  const std::size_t end = displayed.find_last_of(kDecimalDigits) + 1;
  NumberFormat format;
  format.prefix = displayed.substr(0, first);
  format.suffix = displayed.substr(end);
  format.unit = currency_in_format(displayed, tidied(format.prefix + " " + format.suffix, ' '));
  const std::string number = displayed.substr(first, end - first);
  std::string digits = number;
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  double value = 0;
  double without_marks = 0;
  std::from_chars(stored.begin(), stored.end(), value);
  std::from_chars(digits.data(), digits.data() + digits.size(), without_marks);
  // The value shows whether the last mark separates thousands or decimals.
  const std::size_t mark = number.find_last_not_of(kDecimalDigits);
  if (mark != std::string::npos && (number[mark] == '.' || number[mark] == ',') &&
      (value < 1 || without_marks > 2 * value))
    format.decimals = number.size() - mark - 1;
  format.rounds_to = format.decimals;
  if (digits.starts_with('0')) format.digits = digits.size() - format.decimals;
  Cell cell = number_cell(stored, format);
  if (number.find_first_of("-/() ") != std::string::npos) cell.shown = displayed;
  return cell;
}

}  // namespace gavel::sheet
