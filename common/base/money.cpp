#include "common/base/money.hpp"

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

namespace gavel {
namespace {

struct Known {
  std::string_view code;
  int exponent;
};

constexpr std::array<Known, 16> kCurrencies{{{"AUD", 2},
                                             {"BHD", 3},
                                             {"CAD", 2},
                                             {"CHF", 2},
                                             {"CNY", 2},
                                             {"CZK", 2},
                                             {"DKK", 2},
                                             {"EUR", 2},
                                             {"GBP", 2},
                                             {"JPY", 0},
                                             {"KRW", 0},
                                             {"KWD", 3},
                                             {"NOK", 2},
                                             {"PLN", 2},
                                             {"SEK", 2},
                                             {"USD", 2}}};

const Known* known(std::string_view code) {
  const auto at = std::find_if(kCurrencies.begin(), kCurrencies.end(), [&](const Known& k) { return k.code == code; });
  return at == kCurrencies.end() ? nullptr : &*at;
}

std::string known_codes() {
  std::string all;
  for (const Known& k : kCurrencies) all += (all.empty() ? "" : ", ") + std::string(k.code);
  return all;
}

/// What came from outside goes into a message shortened, and without anything that could upset a terminal.
std::string quoted(std::string_view text) {
  constexpr std::size_t kShown = 40;
  std::string shown;
  for (const char c : text.substr(0, kShown)) shown += c >= ' ' && c <= '~' ? c : '?';
  return "'" + shown + (text.size() > kShown ? "…'" : "'");
}

/// An amount to show as an example of what is right.
// ---- amounts as people type them --------------------------------------------------------------------------------

bool is_letter(char c) { return c == '$' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c & '\x80') != 0; }
bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool all_digits(std::string_view text) { return !text.empty() && std::all_of(text.begin(), text.end(), is_digit); }

/// Spaces, those of print among them, and apostrophes may stand between the thousands: they become spaces. Minus signs
/// and dashes become '-'.
std::string plain(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, char>, 9> kSame{{{"\u00a0", ' '},
                                                                    {"\u202f", ' '},
                                                                    {"\u2009", ' '},
                                                                    {"\t", ' '},
                                                                    {"'", ' '},
                                                                    {"\u2019", ' '},
                                                                    {"\u2212", '-'},
                                                                    {"\u2013", '-'},
                                                                    {"\u2014", '-'}}};
  std::string out;
  while (!text.empty()) {
    const auto* same = std::find_if(kSame.begin(), kSame.end(), [&](auto one) { return text.starts_with(one.first); });
    out += same == kSame.end() ? text.front() : same->second;
    text.remove_prefix(same == kSame.end() ? 1 : same->first.size());
  }
  return out;
}

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

std::string example(Currency currency) { return format_amount({120 * currency.scale(), currency}); }

tl::unexpected<Error> no_amount(std::string_view text, Currency currency) {
  return fail(quoted(text) + ": not an amount; write it like " + example(currency));
}

// ---- the currency -----------------------------------------------------------------------------------------------

/// A sign, and the codes that it may stand for.
struct Sign {
  std::string_view sign;
  std::vector<std::string_view> codes;
};

const std::vector<Sign>& signs() {
  static const std::vector<Sign> kSigns{{"€", {"EUR"}},
                                        {"£", {"GBP"}},
                                        {"₩", {"KRW"}},
                                        {"zł", {"PLN"}},
                                        {"Kč", {"CZK"}},
                                        {"Fr.", {"CHF"}},
                                        {"$", {"AUD", "CAD", "USD"}},
                                        {"¥", {"CNY", "JPY"}},
                                        {"kr", {"DKK", "NOK", "SEK"}}};
  return kSigns;
}

/// What somebody wrote before or after an amount. `otherwise` decides between those that share a sign.
Result<Currency> currency_of(std::string_view word, Currency otherwise) {
  const auto sign = std::find_if(signs().begin(), signs().end(), [&](const Sign& one) { return one.sign == word; });
  if (sign == signs().end()) {
    std::string code(word);
    for (char& c : code) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    return Currency::parse(code);
  }
  if (sign->codes.size() == 1) return Currency::parse(sign->codes.front());
  std::string all;
  for (const std::string_view code : sign->codes) {
    if (code == otherwise.code()) return otherwise;
    all += (all.empty() ? "" : code == sign->codes.back() ? " or " : ", ") + std::string(code);
  }
  return fail("'" + std::string(word) + "' may be " + all + ": write which");
}

// ---- the number -------------------------------------------------------------------------------------------------

/// Digits before the decimals, and the decimals.
struct Parts {
  std::string whole;
  std::string_view decimals;
};

/// "1,234,567" without what stands between its thousands; nothing if it stands elsewhere.
std::optional<std::string> without_groups(std::string_view text, char separator) {
  constexpr std::size_t kGroup = 3;
  std::string digits;
  for (bool first = true; !text.empty(); first = false) {
    const auto group = text.substr(0, text.find(separator));
    const bool fits = first ? group.size() <= kGroup : group.size() == kGroup;
    if (!all_digits(group) || (!fits && group.size() != text.size()) || (!first && !fits)) return {};
    if (first && group.size() < text.size() && group.front() == '0') return {};
    digits += group;
    if (group.size() == text.size()) return digits;
    text.remove_prefix(group.size() + 1);
  }
  return {};
}

std::optional<Parts> split(std::string_view text, char point, char separator) {
  const auto at = point == '\0' ? std::string_view::npos : text.rfind(point);
  auto whole = without_groups(text.substr(0, at), separator);
  const std::string_view decimals = at == std::string_view::npos ? std::string_view() : text.substr(at + 1);
  if (!whole || (at != std::string_view::npos && !all_digits(decimals))) return {};
  return Parts{*std::move(whole), decimals};
}

/// All that a number may mean: one thing, nothing, or both that somebody may have meant. `even`: ",-" stood behind it
/// instead of decimals, so what stands in it is between the thousands.
std::vector<Parts> readings(std::string_view text, Currency currency, bool even) {
  std::vector<Parts> all;
  const auto consider = [&](char point, char separator) {
    if (auto parts = split(text, point, separator)) all.push_back(*std::move(parts));
  };
  const auto has = [&](char c) { return text.find(c) != std::string_view::npos; };
  if (even) consider('\0', has('.') ? '.' : ',');
  if (!all.empty()) return all;
  if (has(' ')) {  // between the thousands, so whatever else there is stands before the decimals
    consider(has(',') ? ',' : has('.') ? '.' : '\0', ' ');
  } else if (has('.') && has(',')) {
    text.rfind('.') > text.rfind(',') ? consider('.', ',') : consider(',', '.');
  } else if (has('.') || has(',')) {
    const char one = has('.') ? '.' : ',';
    const bool once = text.find(one) == text.rfind(one);
    if (once) consider(one, ' ');
    const bool as_written = one == '.' && currency.exponent() == 3;  // as Gavel writes it
    if (!as_written) consider('\0', one);
    if (all.size() > 1 && currency.exponent() == 0) all.erase(all.begin());
  } else {
    consider('\0', ' ');
  }
  return all;
}

/// `digits` appended to `value` in base ten; nothing on overflow.
std::optional<std::int64_t> append_digits(std::int64_t value, std::string_view digits) {
  for (const char c : digits)
    if (__builtin_mul_overflow(value, 10, &value) || __builtin_add_overflow(value, c - '0', &value)) return {};
  return value;
}

tl::unexpected<Error> too_precise(std::string_view text, const Parts& parts, Currency currency) {
  const auto places = static_cast<std::size_t>(currency.exponent());
  const std::string most =
      places == 0 ? "no decimals" : "at most " + std::to_string(places) + (places == 1 ? " decimal" : " decimals");
  std::string right = parts.whole.substr(0, 20);
  if (places > 0) right += "." + std::string(parts.decimals.substr(0, places));
  return fail(quoted(text) + ": " + most + " for " + std::string(currency.code()) + ", e.g. " + right);
}

Result<Money> parse_number(std::string_view text, Currency currency, bool even = false) {
  if (text.empty()) return fail("an empty amount: write it like " + example(currency));
  if (text.front() == '-') return fail(quoted(text) + ": an amount is not negative, e.g. " + example(currency));
  const auto all = readings(text, currency, even);
  if (all.empty()) return no_amount(text, currency);
  const auto places = static_cast<std::size_t>(currency.exponent());
  const Parts& parts = all.front();
  if (all.size() > 1)
    return fail(quoted(text) + ": write " + all.back().whole + ", or " + parts.whole + "." +
                std::string(parts.decimals.substr(0, places)) + ", whichever is meant");
  if (parts.decimals.size() > places) return too_precise(text, parts, currency);
  auto minor = append_digits(0, parts.whole);
  if (minor)
    minor = append_digits(*minor, std::string(parts.decimals) + std::string(places - parts.decimals.size(), '0'));
  if (!minor)
    return fail(quoted(text) + ": too large, at most " + format({std::numeric_limits<std::int64_t>::max(), currency}));
  return Money{*minor, currency};
}

}  // namespace

Result<Currency> Currency::parse(std::string_view code) {
  if (known(code) == nullptr) return fail(quoted(code) + ": not a known currency; one of " + known_codes());
  return Currency({code[0], code[1], code[2]});
}

Result<Currency> Currency::parse(std::string_view code, Level /*level*/) { return parse(code); }

Level Currency::since() const { return kFirstLevel; }

int Currency::exponent() const { return known(code())->exponent; }

std::int64_t Currency::scale() const {
  std::int64_t scale = 1;
  for (int i = 0; i < exponent(); ++i) scale *= 10;
  return scale;
}

Result<Money> parse_money(std::string_view typed, Currency otherwise) {
  const std::string all = plain(typed);
  std::string_view text = trimmed(all);
  const auto first = text.find_first_of("0123456789");
  const auto last = text.find_last_of("0123456789");
  if (first == std::string_view::npos) return text.empty() ? parse_number(text, otherwise) : no_amount(text, otherwise);
  std::vector<std::string_view> words;
  std::string_view after = text.substr(last + 1);
  std::size_t end = last + 1;
  const bool even = after.starts_with(",-") || after.starts_with(".-");  // "25,-"
  if (even) {
    const auto rest = after.find_first_not_of('-', 1);
    after = rest == std::string_view::npos ? std::string_view() : after.substr(rest);
  } else if (!after.empty() && (after.front() == '.' || after.front() == ',')) {
    end = text.size();  // not an amount, then
    after = {};
  }
  std::size_t begin = text.find_first_of("0123456789-+.,");
  if (begin == first || text[begin] == '-' || text[begin] == '+')
    words.push_back(trimmed(text.substr(0, begin)));
  else
    begin = 0;
  words.push_back(trimmed(after));
  Currency currency = otherwise;
  bool named = false;
  for (const std::string_view word : words) {
    if (word.empty()) continue;
    const auto written = currency_of(word, otherwise);
    if (!written && !std::all_of(word.begin(), word.end(), is_letter)) return no_amount(text, otherwise);
    if (!written) return tl::unexpected(written.error());
    if (named && *written != currency)
      return fail("an amount in two currencies, " + std::string(currency.code()) + " and " +
                  std::string(written->code()));
    currency = *written;
    named = true;
  }
  return parse_number(trimmed(text.substr(begin, end - begin)), currency, even);
}

std::string format_amount(Money money) {
  // The magnitude as unsigned: the lowest int64 has no positive counterpart.
  const auto magnitude = money.minor < 0 ? std::uint64_t{0} - static_cast<std::uint64_t>(money.minor)
                                         : static_cast<std::uint64_t>(money.minor);
  std::string digits = std::to_string(magnitude);
  const auto places = static_cast<std::size_t>(money.currency.exponent());
  if (digits.size() <= places) digits.insert(0, places + 1 - digits.size(), '0');
  if (places > 0) digits.insert(digits.size() - places, ".");
  return (money.minor < 0 ? "-" : "") + digits;
}

std::string format(Money money) { return format_amount(money) + " " + std::string(money.currency.code()); }

}  // namespace gavel
