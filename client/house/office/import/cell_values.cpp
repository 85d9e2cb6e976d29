#include "client/house/office/import/cell_values.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <sstream>
#include <utility>

#include "client/house/sheet/markup.hpp"
#include "client/print/times.hpp"
#include "common/base/ascii.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

using sale::LotTerms;

template <class T>
Result<void> assign(T& field, Result<T> value) {
  if (!value) return fail(value.error());
  field = *std::move(value);
  return {};
}

/// 12.500 is 12.5, as far as a cell that is a number goes.
std::string without_last_zeros(std::string number) {
  if (number.find('.') == std::string::npos) return number;
  number.erase(number.find_last_not_of('0') + 1);
  if (number.ends_with('.')) number.pop_back();
  return number;
}

std::size_t digits_after(const std::string& text, std::size_t mark) {
  return std::min(text.find_first_not_of("0123456789", mark + 1), text.size()) - mark - 1;
}

/// The digits of a numeric cell. A formula's result that is finer than the currency counts as it is displayed.
std::string digits_of_amount(const Cell& cell, Reading& reading) {
  const auto fits = [&](const std::string& number) {
    const auto point = number.find('.');
    return point == std::string::npos ||
           digits_after(number, point) <= static_cast<std::size_t>(reading.currency.exponent());
  };
  std::string exact = without_last_zeros(cell.text);
  std::string rounded = without_last_zeros(cell.rounded);
  if (fits(exact) || rounded.empty() || !fits(rounded)) return exact;
  reading.warnings.push_back(phrase("{0} is rounded to {1}, as the spreadsheet displays it", exact, rounded));
  return rounded;
}

Result<sale::Amount> amount_in(const Cell& cell, Reading& reading) {
  if (cell.text.empty() || bare_word(cell.text) == "ol") return 0;  // ohne Limit
  std::string text = cell.is_number ? digits_of_amount(cell, reading) : cell.text;
  if (text.find("E+") != std::string::npos || text.find("e+") != std::string::npos)
    return fail(phrase("{0} has an exponent and may be rounded; format the column as a number", gavel::quoted(text)));
  const auto places = static_cast<std::size_t>(reading.currency.exponent());
  const auto mark = text.find_first_of(".,", text.find_first_of("0123456789"));
  bool is_ambiguous = false;
  if (mark != std::string::npos && mark == text.find_last_of(".,")) {
    const auto digits = digits_after(text, mark);
    const char decimal_mark = cell.is_number ? '.' : reading.decimal_mark;
    if (text[mark] == decimal_mark && digits > places)
      return fail(phrase("{0} has more decimals than {1} allows", gavel::quoted(text), reading.currency.code()));
    if (text[mark] == decimal_mark) {
      text[mark] = '.';
      if (digits == 3) text.insert(mark + 1 + digits, places - digits, '0');  // 1.2340 cannot be taken for thousands
    } else if (decimal_mark != 0 && digits == 3) {
      text[mark] = ' ';
    } else {
      is_ambiguous = digits == 3 && parse_money(std::string(text).replace(mark, 1, " "), reading.currency);
    }
  }
  const auto money = parse_money(text + " " + cell.unit, reading.currency);
  reading.needs_decimal_mark = reading.needs_decimal_mark || (!money && is_ambiguous);
  if (!money) return fail(money.error());
  if (money->currency != reading.currency)
    return fail(phrase("the sale is in {0}, not in {1}", reading.currency.code(), money->currency.code()));
  sale::Amount whole = 0;
  if (__builtin_mul_overflow(money->minor, reading.pieces, &whole))
    return fail(phrase("{0} times the quantity is too large", gavel::quoted(text)));
  return whole;
}

Result<sale::Amount> typed_amount(const std::string& text, Currency currency) {
  Reading reading{currency};
  return amount_in({text}, reading);
}

/// Whether the text says that the lot has no such amount. "On request" hides an estimate, but a reserve must be known.
bool says_none(const LotField& field, const std::string& text) {
  if (!field.is_money || field.key == "start" || text.starts_with('#')) return false;  // #N/A is a formula's error
  const std::string word = bare_word(text);
  if (is_among(word, "none na nil no keine kein")) return true;
  if (field.key == "reserve") return is_among(word, "nr noreserve withoutreserve unreserved ohnelimit");
  if (field.key == "fair_value") return word == "priceless";
  return field.key.starts_with("estimate") && (word.ends_with("onrequest") || word.ends_with("aufanfrage") ||
                                               is_among(word, "noestimate eor poa referdepartment referdept"));
}

/// One amount, or "100 - 150".
Result<void> read_estimate(const Cell& cell, LotTerms& lot, Reading& reading) {
  std::string text = cell.text;
  for (const char* dash : {"–", "—", "/", " to ", " bis "}) replace_all(text, dash, "-");
  const auto dash = text.rfind('-', text.find_last_of("0123456789"));
  if (text.empty()) lot.estimate_high = 0;
  if (dash == std::string::npos || dash == 0) return assign(lot.estimate_low, amount_in(cell, reading));
  if (auto low = assign(lot.estimate_low, amount_in({text.substr(0, dash)}, reading)); !low) return low;
  if (auto high = assign(lot.estimate_high, amount_in({text.substr(dash + 1)}, reading)); !high) return high;
  if (lot.estimate_high / 10 <= lot.estimate_low) return {};
  // The trade writes 800-1200 as "8-1200" or "8/1200". In "5-100" no hundreds can be missing.
  if (lot.estimate_high / 100 > lot.estimate_low || cell.text.find('/') != std::string::npos)
    return fail(phrase("{0} looks shortened; write both amounts in full", gavel::quoted(cell.text)));
  reading.warnings.push_back(
      phrase("the estimate {0} is unusually wide; check that it is not shortened", gavel::quoted(cell.text)));
  return {};
}

Result<void> read_no_buy_now(const Cell& cell, LotTerms& lot) {
  const auto excluded = parse_yes_no(cell.text);
  if (!excluded) return fail(excluded.error());
  if (*excluded) lot.buy_now = 0;
  return {};
}

Result<void> read_quantity(const Cell& cell, LotTerms& lot) {
  const std::string text = cell.text.empty() ? "1" : cell.text;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), lot.quantity);
  const std::string_view rest = read.ptr;
  if (read.ec == std::errc() && (rest.empty() || rest == ".0" || rest == ".00" || rest == ",0" || rest == ",00"))
    return {};
  return fail(phrase("{0} is not a whole number; write it like 12", gavel::quoted(text)));
}

Result<void> read_live(const Cell& cell, LotTerms& lot, Reading& reading) {
  std::optional<bool> is_live = live_or_timed(cell.text);
  if (const auto answer = parse_yes_no(cell.text); answer && !is_live) is_live = *answer;
  if (!is_live)
    reading.warnings.push_back(phrase("{0} is neither live nor silent, so it is ignored", gavel::quoted(cell.text)));
  else if (*is_live || lot.live)
    lot.live = is_live;
  return {};
}

Result<void> read_kind(const Cell& cell, LotTerms& lot, Reading& reading) {
  if (live_or_timed(cell.text)) return read_live(cell, lot, reading);
  constexpr std::array<std::string_view, 4> kGerman{"englisch", "hollaendisch", "verdeckt", "zweitpreis"};
  const std::string word = cell.text.empty() ? "english" : bare_word(cell.text);
  for (std::uint8_t i = 0; is_known(sale::Kind{i}); ++i)
    if (word == sale::kKindNames[i] || word == kGerman[i]) return assign<sale::Kind>(lot.kind, sale::Kind{i});
  return fail(phrase("{0} is not a kind of auction; use english, dutch, sealed or vickrey", gavel::quoted(cell.text)));
}

Result<void> read_taxed(const Cell& cell, LotTerms& lot) {
  const std::string word = bare_word(cell.text);
  if (word.empty() || word == "premium" || word == "aufgeld" || word.starts_with("differenz"))
    lot.taxed = sale::Taxed::premium;
  else if (word == "both" || word == "beides" || word.starts_with("regel"))
    lot.taxed = sale::Taxed::both;
  else
    return fail(phrase("{0} is not a tax basis; use premium or both", gavel::quoted(cell.text)));
  return {};
}

/// An empty cell means the sale's rate. A spreadsheet stores 25 % as 0.25, so a bare number below 1 is ambiguous.
Result<void> read_bands(const Cell& cell, std::optional<sale::Bands>& bands, const Reading& reading) {
  bands.reset();
  if (cell.text.empty()) return {};
  auto read = parse_bands(cell.is_number ? without_last_zeros(cell.text) : cell.text, reading.currency);
  if (!read) return fail(read.error());
  const sale::Rate rate = read->size() == 1 ? read->front().rate : 0;
  if (rate > 0 && rate < sale::kWhole / 100 && cell.text.find('%') == std::string::npos)
    return fail(phrase("{0} may be a fraction or a percentage; write it as text, such as 25% or 0.5%",
                       gavel::quoted(cell.text)));
  bands = *std::move(read);
  return {};
}

Result<void> read_ownership(const Cell& cell, LotTerms& lot) {
  const std::string word = bare_word(cell.text);
  if (word.empty() || is_among(word, "consigned consignment kommission"))
    lot.billing.ownership = sale::Ownership::consigned;
  else if (is_among(word, "own house stock eigen eigenware"))
    lot.billing.ownership = sale::Ownership::own;
  else if (is_among(word, "donated donation spende gespendet"))
    lot.billing.ownership = sale::Ownership::donated;
  else
    return fail(phrase("{0} is not a kind of ownership; use consigned, own or donated", gavel::quoted(cell.text)));
  return {};
}

Result<void> read_resale_right(const Cell& cell, LotTerms& lot) {
  const std::string word = bare_word(cell.text);
  if (is_among(word, "buyer kaeufer"))
    lot.billing.resale_right = sale::ResaleRight::buyer;
  else if (is_among(word, "seller consignor einlieferer verkaeufer"))
    lot.billing.resale_right = sale::ResaleRight::seller;
  else if (word == "none" || !parse_yes_no(cell.text).value_or(true))
    lot.billing.resale_right = sale::ResaleRight::none;
  else
    return fail(
        phrase("{0} does not say who pays the resale royalty; use buyer, seller or none", gavel::quoted(cell.text)));
  return {};
}

Result<void> read_steps(const Cell& cell, LotTerms& lot, Reading& reading) {
  // A single increment is an ordinary amount, such as "$1,000" or "10 €". Platforms export 0 for the sale's table.
  if (std::ranges::count_if(split_at(cell.text, " :;"), [](const std::string& word) {
        return word.find_first_of("0123456789") != std::string::npos;
      }) == 1) {
    const auto step = amount_in(cell, reading);
    if (!step) return fail(step.error());
    lot.steps = *step == 0 ? sale::Steps() : sale::Steps{{0, *step}};
    return {};
  }
  return assign(lot.steps, parse_steps(cell.text, reading.currency));
}

/// A URL can contain a comma or a semicolon, so those end it only if another URL follows.
std::string first_url_in(const std::string& list) {
  std::size_t end = list.find('|');
  for (const char* next : {" http", ",http", ";http"}) end = std::min(end, list.find(next));
  if (end == std::string::npos || end == 0) return list;
  return list.substr(0, list.find_last_not_of(" ,;", end - 1) + 1);
}

/// Text that the lot already has stays as it is, so that an export is imported without changes.
Result<void> read_text(const Cell& cell, std::string& text, char line_break, const Reading& reading) {
  if (cell.text == text) return {};
  if (!reading.converts_html) return assign<std::string>(text, cell.text);
  const auto plain = sheet::html_to_text(cell.text);
  if (!plain) return tl::unexpected(plain.error());
  text = tidied(*plain, line_break);
  return {};
}

/// Accepts a URL, or the name of the picture that the lot already has. New files become photographs instead.
Result<void> read_picture(std::string path, LotTerms& lot, Reading& reading) {
  if (path.empty() || path.find("://") != std::string::npos) {
    lot.picture = first_url_in(path);
    if (lot.picture != path)
      reading.warnings.push_back(phrase("a lot can have only one picture URL, so the first one is used"));
    lot.picture_hash.clear();
    return {};
  }
  std::ranges::replace(path, '\\', '/');
  if (path.substr(path.rfind('/') + 1) == lot.picture) return {};
  return fail(ErrorCode::not_found, phrase("cannot find the picture {0}", path));
}

/// "a 100:b" as prices with what counts from each on.
template <class Entry, class Parse>
Result<std::vector<Entry>> parse_by_price(std::string text, Currency currency, Parse parse) {
  for (const char* between : {", ", ";"}) replace_all(text, between, " ");
  replace_all(text, " %", "");
  std::vector<Entry> all;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    const auto colon = word.find(':');
    if (colon != word.rfind(':') || word.find(',') < (colon == std::string::npos ? 0 : colon))
      return fail(phrase("separate the rows with spaces, such as \"5 100:10 1000:50\""));
    const auto from = typed_amount(colon == std::string::npos ? "" : word.substr(0, colon), currency);
    const auto value = parse(word.substr(colon + 1));
    if (!from || !value) return fail(from ? value.error() : from.error());
    all.push_back({*from, *value});
  }
  return all;
}

}  // namespace

Result<void> read_field(const LotField& field, Cell cell, LotTerms& lot, Reading& reading) {
  if (cell.has_fault()) return fail(cell.problem());
  cell.text = tidied(cell.text, field.type == FieldType::paragraphs ? '\n' : ' ');
  if (cell.text == "-" || cell.text == "–" || says_none(field, cell.text)) cell.text.clear();
  switch (field.type) {
    case FieldType::line:
      return read_text(cell, lot.*field.member.text, ' ', reading);
    case FieldType::paragraphs:
      return read_text(cell, lot.*field.member.text, '\n', reading);
    case FieldType::amount:
      return assign(lot.*field.member.amount, amount_in(cell, reading));
    case FieldType::start:
      if (cell.text.empty())
        return fail(phrase("a start price cannot be removed; write 0 for the lowest, or leave it out"));
      return assign(lot.start_price.minor, amount_in(cell, reading));
    case FieldType::estimate:
      return read_estimate(cell, lot, reading);
    case FieldType::steps:
      return read_steps(cell, lot, reading);
    case FieldType::quantity:
      return read_quantity(cell, lot);
    case FieldType::picture:
      return read_picture(cell.text, lot, reading);
    case FieldType::kind:
      return read_kind(cell, lot, reading);
    case FieldType::tax_basis:
      return read_taxed(cell, lot);
    case FieldType::interval:
      return assign(lot.every, cli::parse_duration(cell.text.empty() ? "0" : cell.text));
    case FieldType::currency:
      if (const auto one = amount_in({"1", true, cell.text}, reading); !one) return fail(one.error());
      break;
    case FieldType::lot_suffix:
      lot.number += cell.text;
      break;
    case FieldType::no_buy_now:
      return read_no_buy_now(cell, lot);
    case FieldType::premium:
      return read_bands(cell, lot.billing.premium, reading);
    case FieldType::commission:
      return read_bands(cell, lot.billing.commission, reading);
    case FieldType::tax_treatment:
      cell.text = lower_case(cell.text);
      lot.billing.tax_treatment = cell.text;
      break;
    case FieldType::ownership:
      return read_ownership(cell, lot);
    case FieldType::live:
      return read_live(cell, lot, reading);
    case FieldType::resale_right:
      return read_resale_right(cell, lot);
  }
  return {};
}

std::optional<bool> live_or_timed(const std::string& text) {
  const std::string word = bare_word(text);
  if (is_among(word, "live liveauction liveitem saal saalauktion")) return true;
  if (is_among(word, "silent silentauction silentitem supersilent timed timedauction online still stilleauktion"))
    return false;
  return {};
}

Result<void> complete_new(LotTerms& lot, bool start_given) {
  constexpr std::size_t kTitle = 80;
  if (lot.title.empty()) {
    lot.title = lot.description.substr(0, lot.description.find('\n'));
    if (lot.title.size() > kTitle) lot.title = tidied(lot.title.substr(0, lot.title.rfind(' ', kTitle)), ' ');
  }
  if (lot.title.empty()) return fail(phrase("a new lot needs a title"));
  if (!start_given && lot.estimate_low == 0) return fail(phrase("a new lot needs a start price or an estimate"));
  if (!start_given) lot.start_price.minor = lot.estimate_low;
  return {};
}

char evident_decimal_mark(const std::vector<std::string>& amounts, Currency currency) {
  const bool writes_point = is_among(std::string(currency.code()), "GBP USD AUD NZD HKD SGD INR CNY");
  std::set<char> by_decimals;
  std::set<char> by_thousands;
  for (const std::string& text : amounts) {
    const auto mark = text.find_last_of(".,");
    if (mark == std::string::npos || text.find_first_of("0123456789") > mark) continue;
    const auto digits = digits_after(text, mark);
    if (digits == 1 || digits == 2 || text[mark + 1] == '-') by_decimals.insert(text[mark]);
    // Three digits are thousands where the currency has no third decimal and custom or a currency sign confirms it.
    // A bare 66.667 can be an unrounded result.
    const bool has_sign = std::ranges::any_of(split_at(text, " -.,0123456789"), names_currency);
    if (digits == 3 && currency.exponent() < 3 && (writes_point ? text[mark] == ',' : has_sign))
      by_thousands.insert(text[mark] == ',' ? '.' : ',');
  }
  const std::set<char>& marks = by_decimals.empty() ? by_thousands : by_decimals;
  return marks.size() == 1 ? *marks.begin() : '\0';
}

Result<bool> parse_yes_no(const std::string& text) {
  const std::string word = bare_word(text);
  if (is_among(word, "1 x y yes true ja wahr") || is_among(text, "✓ ✔")) return true;
  if (text.empty() || is_among(word, "0 n no false nein falsch")) return false;
  return fail(phrase("{0} is not yes or no", gavel::quoted(text)));
}

Result<sale::Steps> parse_steps(const std::string& text, Currency currency) {
  return parse_by_price<sale::Row>(text, currency,
                                   [currency](const std::string& step) { return typed_amount(step, currency); });
}

Result<sale::Bands> parse_bands(const std::string& text, Currency currency) {
  return parse_by_price<sale::Band>(text, currency, parse_rate);
}

Result<sale::Rate> parse_rate(std::string text) {
  const std::string shown = gavel::quoted(text);
  const auto rate = parse_tax_rate(std::move(text));
  if (!rate) return fail(rate.error());
  if (rate->tenths() != 0) return fail(phrase("{0} is not a valid rate; use at most three decimals", shown));
  return rate->rate();
}

Result<sale::TaxRate> parse_tax_rate(std::string text) {
  text.erase(text.find_last_not_of(" %") + 1);
  const auto mark = std::min(text.find_first_of(".,"), text.size());
  std::string digits = std::string(text).erase(mark, 1);
  const bool fits = mark > 0 && digits.size() <= mark + 4;
  digits.resize(mark + 4, '0');
  std::uint32_t rate = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), rate);
  if (!fits || read.ec != std::errc() || *read.ptr != '\0' || rate > sale::TaxRate::kScale)
    return fail(
        phrase("{0} is not a valid rate; use a percentage from 0 to 100, such as 19 or 7.7", gavel::quoted(text)));
  return sale::TaxRate{rate};
}

}  // namespace gavel::office
