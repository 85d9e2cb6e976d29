#include "client/house/office/bank/values.hpp"

#include <algorithm>
#include <chrono>

#include "client/house/sheet/text_file.hpp"
#include "client/print/output.hpp"
#include "client/print/zones.hpp"
#include "common/base/utf8.hpp"
#include "common/unicode/names.hpp"

namespace gavel::bank {
namespace {

constexpr std::size_t kMaxTextBytes = 2'000;
constexpr std::size_t kMaxValueBytes = 48;
/// The sum of a whole file then fits into 64 bits.
constexpr std::size_t kMaxAmountDigits = 14;
constexpr const char* kDigits = "0123456789";

int month_named(const std::string& word) {
  constexpr std::array<std::string_view, 12> kMonths{
      "jan ene gen", "feb fev", "mar mrz mrt maa", "apr avr abr", "may mai mei mag maj", "jun juin giu", "jul juil lug",
      "aug aou ago", "sep set", "oct okt ott out", "nov",         "dec dez dic des"};
  for (std::size_t i = 0; i < kMonths.size(); ++i)
    if (sheet::is_among(word.substr(0, 3), kMonths[i]) || sheet::is_among(word.substr(0, 4), kMonths[i]))
      return static_cast<int>(i) + 1;
  return 0;
}

std::optional<Day> day_from(const std::string& year, const std::string& month, const std::string& day) {
  if (!is_digit(year[0]) || (year.size() != 2 && year.size() != 4) || !is_digit(day[0]) || day.size() > 2 ||
      (is_digit(month[0]) && month.size() > 2))
    return {};
  const int full_year = std::stoi(year) + (year.size() == 2 ? 2000 : 0);
  const auto date =
      std::chrono::year(full_year) / (is_digit(month[0]) ? std::stoi(month) : month_named(month)) / std::stoi(day);
  if (!date.ok() || full_year < 1990 || full_year > 2099) return {};
  return static_cast<Day>(std::chrono::sys_days(date).time_since_epoch().count());
}

/// The sign that the text around a number gives it, or 0 if that text does not belong to an amount.
int sign_around(std::string text) {
  if (text.empty()) return 1;
  for (const char* minus : {"\u2212", "\u2013", "("}) sheet::replace_all(text, minus, "-");
  int sign = text.find('-') == std::string::npos ? 1 : -1;
  for (const std::string& word : sheet::split_at(text, " +-)")) {
    const int marker = sign_of_marker(word);
    if (marker == 0 && !sheet::names_currency(word) && !sheet::is_among(word, "zł Kč Ft kr. Fr. R$ US$ A$")) return 0;
    if (marker < 0) sign = -1;
  }
  return sign;
}

}  // namespace

std::vector<std::string> words_in(std::string_view text) {
  const std::string plain = unicode::without_accents(text);
  std::vector<std::string> words;
  char last = 0;
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const char c = plain[i];
    if (c == '\xc2' || c == '\xe2') {  // Punctuation and currency signs have two or three.
      i += c == '\xc2' ? 1 : 2;
      last = 0;
    } else if (is_letter(c) || is_digit(c) || static_cast<unsigned char>(c) >= 0x80) {
      if (last == 0 || is_digit(last) != is_digit(c)) words.emplace_back();
      if (c != 'e' || (last != 'a' && last != 'o' && last != 'u')) words.back() += c;
      last = c;
    } else {
      last = 0;
    }
  }
  return words;
}

std::vector<std::string> folded_words(std::string_view text) { return words_in(unicode::folded_name(text)); }

std::string letters_in(std::string_view text) {
  std::string letters;
  for (const std::string& word : words_in(text.substr(0, kMaxTextBytes)))
    if (!is_digit(word[0])) letters += word;
  return letters;
}

void append_text(std::string& text, std::string_view more) {
  const std::string_view fitting = utf8_prefix(more, kMaxTextBytes - std::min(text.size(), kMaxTextBytes));
  for (const std::string& word : sheet::split_at(fitting, " \t\r\n"))
    if (word != "NOTPROVIDED") text.append(text.empty() ? "" : " ").append(cli::harmless(word));
}

std::optional<Day> parse_day(std::string_view text, std::string_view order) {
  if (text.size() > kMaxValueBytes) return {};
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos)
    text = text.substr(0, text.find_last_not_of(kDigits, colon - 1));
  const std::vector<std::string> parts = words_in(text);
  const auto by_order = [order](const std::string& first, const std::string& second, const std::string& third) {
    if (!is_digit(first[0])) return day_from(third, first, second);
    if (first.size() == 4 || order == "ymd") return day_from(first, second, third);
    return order == "mdy" && is_digit(second[0]) ? day_from(third, first, second) : day_from(third, second, first);
  };
  // One bank marks the dates of unread lines.
  if (parts.size() == 3 || (parts.size() == 4 && parts[3] == "neu")) return by_order(parts[0], parts[1], parts[2]);
  if (parts.size() != 1 || !is_digit(parts[0][0])) return {};
  const std::string& digits = parts[0];
  if (digits.size() != 8 && (digits.size() != 6 || order != "ymd")) return {};
  if (digits.size() == 8)
    if (const auto day = day_from(digits.substr(0, 4), digits.substr(4, 2), digits.substr(6))) return day;
  return by_order(digits.substr(0, 2), digits.substr(2, 2), digits.substr(4));
}

bool is_date(std::string_view text) { return parse_day(text) || parse_day(text, "mdy"); }

std::string print_day(Day day) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  const auto padded = [](unsigned number) { return (number < 10 ? "-0" : "-") + std::to_string(number); };
  return std::to_string(static_cast<int>(date.year())) + padded(static_cast<unsigned>(date.month())) +
         padded(static_cast<unsigned>(date.day()));
}

WallTime noon_in_zone(Day day, const std::string& zone) {
  return cli::parse_time(print_day(day) + " 12:00", zone).value_or(WallTime{} + std::chrono::hours(24 * day + 12));
}

Day with_day_and_month_swapped(Day day) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  const auto swapped = date.year() / std::chrono::month(static_cast<unsigned>(date.day())) /
                       std::chrono::day(static_cast<unsigned>(date.month()));
  return swapped.ok() ? static_cast<Day>(std::chrono::sys_days(swapped).time_since_epoch().count()) : day;
}

int sign_of_marker(std::string_view text) {
  if (text.size() > kMaxValueBytes) return 0;
  const std::string word = text == "+" || text == "-" ? std::string(text) : letters_in(text);
  if (sheet::is_among(word, "+ h c k cr crdt credit credito kredit haben bij in gutschrift eingang deposit avere"))
    return 1;
  return sheet::is_among(
             word, "- s d dr db dbit debit debito debet soll af out belastung lastschrift ausgang withdrawal dare")
             ? -1
             : 0;
}

std::optional<Currency> currency_in(std::string_view text) {
  if (text.size() > 2 * kMaxValueBytes) return {};
  for (const std::string& word : sheet::split_at(text, " ()[]_:+-.,0123456789")) {
    const std::string code = sheet::is_among(word, "€ euro euros Euro Euros EURO EUROS") ? "EUR"
                             : word == "£"                                               ? "GBP"
                                                                                         : word;
    if (code.size() == 3)
      if (const auto currency = Currency::parse(code)) return *currency;
  }
  return {};
}

char decimal_mark_in(std::string_view amount) {
  amount = amount.substr(0, amount.find_last_of(kDigits) + 1);
  const std::size_t last = amount.find_last_of(".,");
  if (last == std::string_view::npos || !is_digit(amount[last + 1])) return 0;
  const char mark = amount[last];
  if (amount.size() - last != 4) return mark;
  const std::size_t first = amount.find_first_of(kDigits);
  if (first > last) return mark;
  if (amount.find(mark, first) != last) return mark == '.' ? ',' : '.';
  return last - first > 3 || amount[first] == '0' ? mark : '\0';
}

std::optional<std::int64_t> parse_amount(std::string_view text, Currency currency, char decimal_mark) {
  if (text.size() > kMaxValueBytes) return {};
  std::string all = sheet::tidied(std::string(text), ' ');
  sheet::replace_all(all, "\u2019", "'");
  if (all.ends_with(",-") || all.ends_with(".-")) all.resize(all.size() - 2);
  std::size_t first = all.find_first_of(kDigits);
  if (first == std::string::npos) return {};
  if (first > 0 && (all[first - 1] == '.' || all[first - 1] == ',') && (first == 1 || !is_letter(all[first - 2])))
    all.insert(--first, 1, '0');
  const std::size_t end = all.find_last_of(kDigits) + 1;
  const int sign = sign_around(all.substr(0, first) + (end < all.size() ? ' ' + all.substr(end) : ""));
  const std::string number = all.substr(first, end - first);
  const auto decimals = static_cast<std::size_t>(currency.exponent());
  if (decimal_mark == 0) decimal_mark = decimal_mark_in(number);
  const std::size_t mark = decimal_mark == 0 && decimals == 3 ? number.find_last_of(".,") : number.find(decimal_mark);

  std::string digits;
  const std::vector<std::string> groups = sheet::split_at(number.substr(0, mark), ".,' ");
  for (const std::string& group : groups) {
    // India writes 1,00,000.
    if (!digits.empty() && group.size() != 3 && (group.size() != 2 || &group == &groups.back())) return {};
    digits += group;
  }
  std::string fraction = mark == std::string::npos ? "" : number.substr(mark + 1);
  if (fraction.find_first_not_of('0', decimals) != std::string::npos) return {};
  fraction.resize(decimals, '0');
  digits += fraction;
  digits.erase(0, digits.find_first_not_of('0'));
  if (sign == 0 || digits.size() > kMaxAmountDigits || digits.find_first_not_of(kDigits) != std::string::npos)
    return {};
  return digits.empty() ? 0 : sign * std::stoll(digits);
}

}  // namespace gavel::bank
