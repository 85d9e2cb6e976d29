#include "common/base/money.hpp"

#include <algorithm>
#include <limits>
#include <utility>
#include <vector>

#include "common/base/ascii.hpp"
#include "common/base/phrase.hpp"

namespace gavel {
namespace {

/// The currencies of ISO 4217 (list one, 2025), by their number of decimals. Codes without a minor unit, such as gold
/// (XAU), are left out. Replicas must agree on this list: adding a code needs a new feature level, and stored amounts
/// forbid removing one.
constexpr std::array<std::string_view, 5> kCodesByExponent{
    "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF", "",
    "AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE CHF "
    "CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG "
    "HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR "
    "MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD "
    "SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD "
    "XCG YER ZAR ZMW ZWG",
    "BHD IQD JOD KWD LYD OMR TND", "CLF UYW"};
/// The currencies of feature levels 1 and 2, as their error message lists them.
constexpr std::string_view kFirstCodes =
    "AUD, BHD, CAD, CHF, CNY, CZK, DKK, EUR, GBP, JPY, KRW, KWD, NOK, PLN, SEK, USD";
constexpr Level kAllCodesSince = 3;

struct CurrencyFacts {
  std::uint8_t exponent : 4 = 0;
  std::uint8_t since : 4 = 0;  ///< The feature level, or 0 if the code is not a currency.
};

constexpr std::size_t kAlphabet = 26;

/// The code must begin with three capital letters.
constexpr std::size_t index_of_code(std::string_view code) {
  const auto letter = [code](std::size_t i) { return static_cast<std::size_t>(code[i] - 'A'); };
  return (letter(0) * kAlphabet + letter(1)) * kAlphabet + letter(2);
}

/// Every bid looks its currency up, so the table has one byte for each possible code and needs no search.
constexpr auto kCurrencyFacts = [] {
  std::array<CurrencyFacts, kAlphabet * kAlphabet * kAlphabet> all{};
  for (std::size_t exponent = 0; exponent < kCodesByExponent.size(); ++exponent)
    for (std::size_t at = 0; at < kCodesByExponent[exponent].size(); at += 4)
      all[index_of_code(kCodesByExponent[exponent].substr(at))] = {static_cast<std::uint8_t>(exponent & 7U),
                                                                   kAllCodesSince};
  for (std::size_t at = 0; at < kFirstCodes.size(); at += 5)
    all[index_of_code(kFirstCodes.substr(at))].since = kFirstLevel;
  return all;
}();

CurrencyFacts facts_of_code(std::string_view code) {
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (code.size() != 3 || !is_capital(code[0]) || !is_capital(code[1]) || !is_capital(code[2])) return {};
  return kCurrencyFacts[index_of_code(code)];
}

/// What came from outside goes into a message shortened, and without anything that could upset a terminal.
std::string quoted(std::string_view text) {
  constexpr std::size_t kShown = 40;
  std::string shown;
  for (const char c : text.substr(0, kShown)) shown += c >= ' ' && c <= '~' ? c : '?';
  return "'" + shown + (text.size() > kShown ? "…'" : "'");
}

/// Both texts reach the replies of state machines, which are hashed into replica digests. Never reword them.
tl::unexpected<Error> unknown_currency(std::string_view code, Level level) {
  if (level < kAllCodesSince) return fail(quoted(code) + ": not a known currency; one of " + std::string(kFirstCodes));
  return fail(phrase("{0}: not a known currency; use an ISO 4217 code in capitals, such as EUR or USD", quoted(code)));
}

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
  return fail(phrase("{0}: not an amount; write it like {1}", quoted(text), example(currency)));
}

// ---- the currency -----------------------------------------------------------------------------------------------

struct Sign {
  std::string_view sign;
  std::string_view codes;  ///< The currencies that use it. Errors suggest the first.
};

constexpr auto kSigns = std::to_array<Sign>({{"€", "EUR"},
                                             {"£", "GBP"},
                                             {"₩", "KRW"},
                                             {"zł", "PLN"},
                                             {"Kč", "CZK"},
                                             {"Fr.", "CHF"},
                                             {"₹", "INR"},
                                             {"₪", "ILS"},
                                             {"₺", "TRY"},
                                             {"₽", "RUB"},
                                             {"฿", "THB"},
                                             {"₫", "VND"},
                                             {"₱", "PHP"},
                                             {"₴", "UAH"},
                                             {"₦", "NGN"},
                                             {"Ft", "HUF"},
                                             {"R", "ZAR"},
                                             {"RM", "MYR"},
                                             {"Rp", "IDR"},
                                             {"US$", "USD"},
                                             {"A$", "AUD"},
                                             {"AU$", "AUD"},
                                             {"CA$", "CAD"},
                                             {"HK$", "HKD"},
                                             {"NZ$", "NZD"},
                                             {"S$", "SGD"},
                                             {"NT$", "TWD"},
                                             {"R$", "BRL"},
                                             {"MX$", "MXN"},
                                             {"C$", "CAD NIO"},
                                             {"$",
                                              "USD ARS AUD BBD BMD BND BSD BZD CAD CLP COP CUP DOP FJD GYD HKD JMD KYD "
                                              "LRD MXN NAD NZD SBD SGD SRD TTD TWD UYU XCD"},
                                             {"¥", "JPY CNY"},
                                             {"kr", "SEK DKK ISK NOK"},
                                             {"Rs", "INR LKR MUR NPR PKR"},
                                             {"Rs.", "INR LKR MUR NPR PKR"}});

const Sign* find_sign(std::string_view word) {
  const auto* sign = std::find_if(kSigns.begin(), kSigns.end(), [&](const Sign& one) { return one.sign == word; });
  return sign == kSigns.end() ? nullptr : sign;
}

/// What somebody wrote before or after an amount. `otherwise` decides between those that share a sign.
Result<Currency> currency_of(std::string_view word, Currency otherwise) {
  if (const Sign* sign = find_sign(word)) {
    if (sign->codes.size() == 3) return Currency::parse(sign->codes);
    if (sign->codes.find(otherwise.code()) != std::string_view::npos) return otherwise;
    return fail(
        phrase("'{0}' is used by several currencies; write the code, such as {1}", word, sign->codes.substr(0, 3)));
  }
  // Many codes are also words ("all", "top", "try"), so only the expected currency and the first 16 may be lower case.
  const std::string code = upper_case(word);
  const bool any_case = code == otherwise.code() || facts_of_code(code).since == kFirstLevel;
  return Currency::parse(any_case ? code : word);
}

// ---- the number -------------------------------------------------------------------------------------------------

/// Digits before the decimals, and the decimals.
struct Parts {
  std::string whole;
  std::string_view decimals;
};

/// "1,234,567" without what stands between its thousands; nothing if it stands elsewhere.
/// The last group has three digits, and the others have `group_size`.
std::optional<std::string> without_groups(std::string_view text, char separator, std::size_t group_size) {
  std::string digits;
  for (bool first = true; !text.empty(); first = false) {
    const auto group = text.substr(0, text.find(separator));
    const bool fits =
        first ? group.size() <= group_size : group.size() == (group.size() == text.size() ? 3 : group_size);
    if (!all_digits(group) || (!fits && group.size() != text.size()) || (!first && !fits)) return {};
    if (first && group.size() < text.size() && group.front() == '0') return {};
    digits += group;
    if (group.size() == text.size()) return digits;
    text.remove_prefix(group.size() + 1);
  }
  return {};
}

std::optional<Parts> split(std::string_view text, char point, char separator, Currency currency) {
  const auto at = point == '\0' ? std::string_view::npos : text.rfind(point);
  auto whole = without_groups(text.substr(0, at), separator, 3);
  // South Asia groups by lakh and crore: 12,34,567.
  if (!whole && separator == ',' && std::string_view("BDT INR NPR PKR").find(currency.code()) != std::string_view::npos)
    whole = without_groups(text.substr(0, at), separator, 2);
  const std::string_view decimals = at == std::string_view::npos ? std::string_view() : text.substr(at + 1);
  if (!whole || (at != std::string_view::npos && !all_digits(decimals))) return {};
  return Parts{*std::move(whole), decimals};
}

/// All that a number may mean: one thing, nothing, or both that somebody may have meant. `even`: ",-" stood behind it
/// instead of decimals, so what stands in it is between the thousands.
std::vector<Parts> readings(std::string_view text, Currency currency, bool even) {
  std::vector<Parts> all;
  const auto consider = [&](char point, char separator) {
    if (auto parts = split(text, point, separator, currency)) all.push_back(*std::move(parts));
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
  const Phrase most = places == 0 ? phrase("no decimals") : phrase("at most {0} decimals", places);
  std::string right = parts.whole.substr(0, 20);
  if (places > 0) right += "." + std::string(parts.decimals.substr(0, places));
  return fail(phrase("{0}: {1} for {2}, e.g. {3}", quoted(text), most, currency.code(), right));
}

Result<Money> parse_number(std::string_view text, Currency currency, bool even = false) {
  if (text.empty()) return fail(phrase("the amount is empty; write it like {0}", example(currency)));
  if (text.front() == '-')
    return fail(phrase("{0}: an amount cannot be negative; write it like {1}", quoted(text), example(currency)));
  const auto all = readings(text, currency, even);
  if (all.empty()) return no_amount(text, currency);
  const auto places = static_cast<std::size_t>(currency.exponent());
  const Parts& parts = all.front();
  if (all.size() > 1)
    return fail(phrase("{0} is ambiguous; write {1} or {2}.{3}", quoted(text), all.back().whole, parts.whole,
                       (std::string(parts.decimals) + "0").substr(0, places)));
  if (parts.decimals.size() > places) return too_precise(text, parts, currency);
  auto minor = append_digits(0, parts.whole);
  if (minor)
    minor = append_digits(*minor, std::string(parts.decimals) + std::string(places - parts.decimals.size(), '0'));
  if (!minor)
    return fail(phrase("{0}: too large, at most {1}", quoted(text),
                       format({std::numeric_limits<std::int64_t>::max(), currency})));
  return Money{*minor, currency};
}

}  // namespace

Result<Currency> Currency::parse(std::string_view code) { return parse(code, kLevel); }

Result<Currency> Currency::parse(std::string_view code, Level level) {
  const Level first = facts_of_code(code).since;
  if (first == 0 || first > std::max(level, kFirstLevel)) return unknown_currency(code, level);
  return Currency({code[0], code[1], code[2]});
}

Level Currency::since() const { return kCurrencyFacts[index_of_code(code())].since; }

int Currency::exponent() const { return kCurrencyFacts[index_of_code(code())].exponent; }

std::int64_t Currency::scale() const {
  std::int64_t scale = 1;
  for (int i = exponent(); i > 0; --i) scale *= 10;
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
  if (text[begin] == '.' && find_sign(text.substr(0, begin + 1)) != nullptr)  // "Rs. 500"
    begin = text.find_first_of("0123456789-+.,", begin + 1);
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
      return fail(phrase("the amount names two currencies, {0} and {1}", currency.code(), written->code()));
    currency = *written;
    named = true;
  }
  const std::string_view number = trimmed(text.substr(begin, end - begin));
  // In "$1,200", the currency shows that the comma separates thousands.
  const bool groups_by_comma =
      named && number.find('.') == std::string_view::npos &&
      std::string_view("AUD CAD CNY GBP HKD INR MXN NZD SGD USD").find(currency.code()) != std::string_view::npos;
  return parse_number(number, currency, even || groups_by_comma);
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
