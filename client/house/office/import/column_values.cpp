#include "client/house/office/import/column_values.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "client/house/sheet/text_file.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/house/tax_ids.hpp"

namespace gavel::office {
namespace {

using sheet::bare_word, sheet::is_among, sheet::split_at;

constexpr std::string_view kFigures = "0123456789";
constexpr std::size_t kLongestJudged = 300;

bool consists_of(std::string_view text, std::string_view allowed) {
  return text.find_first_not_of(allowed) == std::string_view::npos;
}

/// Replaces every digit with 9.
std::string digit_pattern(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c >= '0' && c <= '9'; }, '9');
  return text;
}

bool is_date_pattern(const std::string& pattern) {
  const std::string first = pattern.substr(0, pattern.find_first_of(" T"));
  if (is_among(first, "9:99 99:99 99:99:99")) return true;
  const auto parts = split_at(first, "-./");
  if (parts.size() != 3 || !is_among(parts[1], "9 99")) return false;
  return parts[0] == "9999" ? is_among(parts[2], "9 99") : is_among(parts[0], "9 99") && is_among(parts[2], "99 9999");
}

/// "5 March 2026" or "Mon, Jan 5, 2026 10:00 AM".
bool is_written_date(const std::string& text) {
  bool has_month = false;
  for (const std::string& written : split_at(text, "0123456789 ,.-/:+")) {
    const std::string word = bare_word(written);
    if (is_among(word,
                 "jan feb mar apr may jun jul aug sep sept oct nov dec january february march april june july august "
                 "september october november december januar februar maerz mai juni juli oktober dezember"))
      has_month = true;
    else if (!word.ends_with("day") &&
             !is_among(word,
                       "mon tue wed thu fri sat sun st nd rd th at am pm utc gmt bst cet est edt cst cdt pst pdt"))
      return false;
  }
  return has_month;
}

bool is_phone_like(const std::string& text, const std::string& pattern) {
  const std::string number = pattern.substr(0, std::min(pattern.find(" x"), pattern.find(" ext")));
  const auto digits = std::ranges::count(number, '9');
  if (digits < 7 || digits > 15 || !consists_of(number, "9+()-./ ") || text.starts_with('-') || text.starts_with("000"))
    return false;
  if (text.starts_with('+') || text.starts_with('(')) return true;
  // One point makes a decimal number, and three make an IP address. The patterns are postcodes, tax IDs and years.
  if (std::ranges::count(number, '.') % 2 == 1 ||
      is_among(number, "99999-9999 99999-999 9999-999 999-99-9999 99-9999999 9999-9999"))
    return false;
  return !consists_of(number, "9") || (digits >= (text.starts_with('0') ? 9 : 10) && digits <= 12);
}

bool is_address_like(const std::string& text) {
  static const auto kEndings = split_at(
      "strasse str weg platz gasse allee damm ufer straat laan gracht plein kade dijk singel gatan vaegen gade vej "
      "veien katu",
      " ");
  constexpr std::size_t kMostWords = 16;
  const auto words = split_at(text, " ,");
  if (words.size() < 2 || words.size() > kMostWords) return false;
  const bool names_street = std::ranges::any_of(words, [](const std::string& written) {
    const std::string word = bare_word(written);
    return is_among(word,
                    "street st road rd avenue ave av lane ln drive dr way close court ct place pl square sq terrace "
                    "crescent gardens mews boulevard blvd highway hwy parkway rue chemin quai impasse via viale piazza "
                    "corso calle avenida plaza paseo rua ul ulica markt") ||
           std::ranges::any_of(kEndings, [&](const std::string& ending) { return word.ends_with(ending); });
  });
  // In any language, a house number and a postcode with a comma between them give an address away.
  const std::string pattern = digit_pattern(text);
  const auto postcode = std::min({pattern.find(", 9999"), pattern.find(", 99-999 "), pattern.find(", 999 99 ")});
  return names_street || bare_word(text).starts_with("pobox") ||
         (postcode != std::string::npos && pattern.find('9') < postcode && pattern.back() != '9');
}

/// Units such as "ft", "kgs" and "K" are also the signs or codes of currencies.
bool is_evident_currency(const std::string& word) {
  const std::string letters = bare_word(word);
  if (is_among(letters, "eur euro euros usd dollars gbp chf sfr kr sek nok dkk rs")) return true;
  const bool is_code = word.size() == 3 && word.back() < 'a' && word != "KGS";
  return (is_code || letters.size() != word.size()) && sheet::names_currency(word);
}

/// Returns kNumbers or kAmounts if the text is a number or a range with no other word than a currency.
ValueKinds numeric_kind(std::string text) {
  for (const char* separator : {"–", "—", "’", " to ", " bis "}) sheet::replace_all(text, separator, "-");
  const auto words = split_at(text, "0123456789.,'-/: ");
  if (words.empty()) return kNumbers;
  // "TOP-17" is a stock number, although TOP is a currency.
  const bool is_code = bare_word(words.front()).size() == words.front().size() && text.starts_with(words.front()) &&
                       text.find_first_of(" .,") == std::string::npos && !is_among(words.front(), "EUR USD GBP CHF");
  return !is_code && std::ranges::all_of(words, is_evident_currency) ? kAmounts : 0;
}

}  // namespace

ValueKinds kinds_of(const sheet::Cell& cell) {
  if (cell.fault == sheet::CellFault::turned_into_date) return kDates;
  if (!cell.unit.empty()) return is_evident_currency(cell.unit) ? kAmounts : kNumbers;
  if (cell.text.size() > kLongestJudged) return 0;
  std::string text = sheet::tidied(cell.shown.empty() ? cell.text : cell.shown, ' ');
  if (text.starts_with('\'')) text.erase(0, 1);
  if (text.starts_with("http://") || text.starts_with("https://")) return kUrls;
  if (text.find('@') != std::string::npos) {
    const auto words = split_at(text, " ,;:<>()");
    if (words.size() <= 4 && std::ranges::any_of(words, people::is_email)) return kEmails;
  }
  const std::string pattern = digit_pattern(text);
  const auto digits = static_cast<std::size_t>(std::ranges::count(pattern, '9'));
  if (digits == 0)
    return is_among(text, "Y ✓ ✔") ||
                   is_among(
                       bare_word(text),
                       "yes true ja wahr oui vrai active inactive enabled disabled invited subscribed unsubscribed")
               ? kAnswers
               : kWords;
  if (is_date_pattern(pattern) || ((digits > 4 || pattern.ends_with("-99")) && is_written_date(text))) return kDates;
  if (text.ends_with('%') && consists_of(pattern, "9.,% ")) return kPercentages;
  ValueKinds kinds = numeric_kind(text) | (is_phone_like(text, pattern) ? kPhones : 0);
  if (kinds == 0 && text.find(' ') == std::string::npos) kinds = kCodes;
  if (kinds == 0 && is_address_like(text)) kinds = kAddresses;
  if (digits == text.size() ? digits >= 5 && !text.starts_with('0') : kinds == kCodes && text.size() >= 12)
    kinds |= kDatabaseIds;
  return kinds;
}

Phrase name_of_kinds(ValueKinds kinds) {
  const std::array names{phrase("numbers"),
                         phrase("amounts"),
                         phrase("percentages"),
                         phrase("dates"),
                         phrase("answers such as yes or no"),
                         phrase("e-mail addresses"),
                         phrase("phone numbers"),
                         phrase("postal addresses"),
                         phrase("URLs"),
                         phrase("codes"),
                         phrase("database IDs"),
                         phrase("words")};
  for (std::size_t bit = names.size(); bit-- > 0;)
    if (((kinds >> bit) & 1U) != 0) return names[bit];
  return phrase("text");
}

void ColumnValues::add(const sheet::Cell& cell) {
  if (cell.text.size() <= kLongestJudged && people::means_none(cell.text)) return;
  kinds_.push_back(kinds_of(cell));
}

bool ColumnValues::are(ValueKinds kinds, std::size_t percent) const {
  const auto count =
      static_cast<std::size_t>(std::ranges::count_if(kinds_, [kinds](ValueKinds one) { return (one & kinds) != 0; }));
  return count > 0 && 100 * count >= percent * kinds_.size();
}

ValueKinds ColumnValues::first_among(ValueKinds kinds) const {
  for (const ValueKinds one : kinds_)
    if ((one & kinds) != 0) return one & kinds;
  return 0;
}

std::optional<double> rough_number(const sheet::Cell& cell) {
  if ((kinds_of(cell) & (kNumbers | kAmounts)) == 0) return {};
  std::string text = sheet::tidied(cell.text, ' ');
  if (!cell.is_number) {
    for (const char* separator : {" ", "'", "’"}) sheet::replace_all(text, separator, "");
    text.erase(0, text.find_first_of(kFigures));
    text.resize(std::min(text.find_first_not_of("0123456789.,"), text.size()));
    const auto mark = text.find_last_of(".,");
    const std::size_t decimals = mark == std::string::npos ? 0 : text.size() - mark - 1;
    std::erase_if(text, [](char c) { return c == '.' || c == ','; });
    if (decimals != 3 || text.starts_with('0')) text.insert(text.size() - decimals, ".");
  }
  double value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value > 0 ? std::optional(value) : std::nullopt;
}

}  // namespace gavel::office
