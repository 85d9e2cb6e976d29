#include "client/house/office/import/price_columns.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

/// A number of the column, with the lowest and the highest price of its row. Those are 0 if the row has none.
struct PricedValue {
  double value;
  double lowest = 0;
  double highest = 0;
  bool has_estimate = false;
  bool is_padded = false;
};
using PricedValues = std::vector<PricedValue>;

/// Reduces "£400 firm", "Fr. 400.–" and "ca. 400" to an amount or a number. Any other cell stays as it is.
Cell without_price_note(const Cell& cell) {
  constexpr std::size_t kLongestNoted = 32;
  constexpr const char* kPriceDigits = "0123456789";
  if (cell.is_number || cell.text.size() > kLongestNoted || (kinds_of(cell) & ~(kCodes | kDatabaseIds | kWords)) != 0)
    return cell;
  std::string text = tidied(unicode::normalized(cell.text, unicode::Form::nfkc), ' ');  // Digits can be full-width.
  for (const char* sign : {"–", "—", "’"}) replace_all(text, sign, "-");
  const std::size_t first = text.find_first_of(kPriceDigits);
  if (first == std::string::npos) return cell;
  const std::size_t end = text.find_last_of(kPriceDigits) + 1;
  const std::string number = text.substr(first, end - first);
  const auto value = rough_number({number});
  const auto words = split_at(text.substr(0, first) + ' ' + text.substr(end), " .,-/():=*?~+");
  // "R100" and "D-250" are stock numbers.
  const bool is_code = !bare_word(text.substr(0, first)).empty() && text.find_first_of(" .") == std::string::npos;
  if (!value || words.size() > 3 || is_code) return cell;
  if (std::ranges::any_of(words, [](const std::string& word) {
        return is_among(
            word, "€ £ $ ¥ EUR GBP USD CHF Euro euro kr Fr fr Ft R RM Rp TL lei zł Kč руб грн лв 円 万円 元 万元 원");
      }))
    return {"€" + number};
  if (words.size() == 1 && words.front() == "k") return {std::to_string(*value * 1'000), true};
  const bool has_only_notes = std::ranges::all_of(words, [](const std::string& word) {
    return is_among(
        bare_word(word),
        "net nett netto gross brut bruto brutto firm fix fixed fest vast f d wd disc discretion with ca approx "
        "minimum ab vanaf ono obo vb each ea incl excl vat");
  });
  return has_only_notes ? Cell{number} : cell;
}

ColumnValues values_without_notes(const ImportColumn& column, const ColumnPlan& plan) {
  ColumnValues values;
  for (const SheetRow& row : plan.body()) {
    if (values.is_complete()) break;
    if (!row.cells.text(column.index).empty() && plan.fault_of(row).empty())
      values.add(without_price_note(row.cells.at(column.index)));
  }
  return values;
}

PricedValues priced_values(const ImportColumn& column, const ColumnPlan& plan) {
  constexpr std::size_t kMostValues = 200;
  std::vector<const ImportColumn*> prices;
  for (const char* key : {"start", "reserve", "estimate", "estimate_low", "estimate_high", "buy_now", "fair_value"})
    if (const ImportColumn* price = plan.column_for(key)) prices.push_back(price);
  PricedValues values;
  for (const SheetRow& row : plan.body()) {
    const std::string_view text = row.cells.text(column.index);
    const auto number = text.empty() ? std::nullopt : rough_number(without_price_note(row.cells.at(column.index)));
    if (!number) continue;
    PricedValue one{*number};
    one.is_padded = text.starts_with('0') && *number >= 1;
    for (const ImportColumn* price : prices) {
      const auto amount = rough_number(row.cells.at(price->index));
      if (!amount) continue;
      one.lowest = one.lowest == 0 ? *amount : std::min(one.lowest, *amount);
      one.highest = std::max(one.highest, *amount);
      one.has_estimate = one.has_estimate || price->field->key != "start";
    }
    values.push_back(one);
    if (values.size() == kMostValues) break;
  }
  return values;
}

template <class Test>
double share_of_values(const PricedValues& values, Test test) {
  return static_cast<double>(std::ranges::count_if(values, test)) / static_cast<double>(values.size());
}

/// People choose prices such as 450, 99 and 12.50. Measured and counted numbers end in any digit.
bool is_round_price(double value) {
  const double cents = std::fmod(std::round(value * 100), 100);
  return std::fmod(value, 2.5) == 0 || std::fmod(value, 50) == 49 || cents == 95 || cents == 99;
}

/// A start price can be a token amount, so a round number may lie far above it.
bool lies_near_prices(const PricedValue& one) {
  if (one.highest == 0) return is_round_price(one.value) && one.value >= 10;
  const double reach = one.has_estimate ? 4 : is_round_price(one.value) ? 20'000 : 20;
  return one.value >= one.lowest / (one.value < 10 ? 1 : 3) && one.value <= one.highest * reach;
}

/// The variances of logarithms, over the rows that have a price.
struct PriceSpread {
  explicit PriceSpread(PricedValues values) {
    std::erase_if(values, [](const PricedValue& one) { return one.highest == 0; });
    if (values.size() < 2) return;
    const auto variance = [&values](const auto& of) {
      double sum = 0;
      double squares = 0;
      for (const PricedValue& one : values) {
        sum += std::log(of(one));
        squares += std::pow(std::log(of(one)), 2);
      }
      const auto count = static_cast<double>(values.size());
      return squares / count - std::pow(sum / count, 2);
    };
    of_prices = variance([](const PricedValue& one) { return one.highest; });
    of_ratios = variance([](const PricedValue& one) { return one.value / one.highest; });
  }

  double of_prices = 0;
  double of_ratios = 0;  ///< Of each value to its price.
};

/// Whether the values rise and fall with the prices, as a reserve of 80 % of the estimate does.
bool follows_prices(const PricedValues& values) {
  const PriceSpread spread(values);
  return spread.of_prices > 1e-4 && spread.of_ratios < spread.of_prices / 4;
}

/// Whether enough rows show that the values do not depend on the prices, and that many could not be a reserve.
bool is_unrelated_to_prices(PricedValues values) {
  constexpr std::size_t kLeastRows = 8;
  // A token amount can stand for "no reserve".
  std::erase_if(values, [](const PricedValue& one) { return one.highest == 0 || one.value <= 10; });
  const PriceSpread spread(values);
  return values.size() >= kLeastRows && spread.of_prices > 0.25 && spread.of_ratios > 0.6 * spread.of_prices &&
         share_of_values(values, [](const PricedValue& one) {
           return one.has_estimate ? one.value < one.lowest / 4 || one.value > one.highest * 2 : one.value < one.lowest;
         }) >= 0.25;
}

bool are_years(const PricedValues& values) {
  const auto could_be_reserve = [](const PricedValue& one) {
    return is_round_price(one.value) && one.value >= one.lowest / 2 && one.value <= one.highest * 2;
  };
  if (std::ranges::all_of(values, could_be_reserve)) return false;
  return share_of_values(values,
                         [](const PricedValue& one) {
                           return one.value >= 1500 && one.value <= 2050 && std::fmod(one.value, 1) == 0;
                         }) >= 0.9 &&
         share_of_values(values, [](const PricedValue& one) { return std::fmod(one.value, 50) != 0; }) > 0;
}

/// Stock numbers are long or dense. Weights have odd decimals. Among enough rows, both are rarely round.
bool are_counted_or_measured(const PricedValues& values) {
  if (share_of_values(values, [](const PricedValue& one) { return is_round_price(one.value); }) > 0.5) return false;
  std::set<double> distinct;
  for (const PricedValue& one : values) distinct.insert(one.value);
  const bool is_dense =
      distinct.size() > 1 && *distinct.rbegin() - *distinct.begin() < 2 * static_cast<double>(distinct.size());
  const bool are_odd = share_of_values(values, [](const PricedValue& one) {
                         return one.value >= 10'000 || std::fmod(one.value, 0.5) != 0;
                       }) >= 0.5;
  // A reserve is not below the start price, and not above the estimate by much.
  const bool fit_badly = share_of_values(values, [](const PricedValue& one) {
                           return one.value < one.lowest * (one.has_estimate ? 0.5 : 1) ||
                                  one.value > one.highest * (one.has_estimate ? 1.5 : 20);
                         }) >= 0.25;
  return is_dense || (fit_badly && (are_odd || values.size() >= 3));
}

constexpr std::string_view kMeasureWords =
    // Years
    "year yr vintage circa date dated dating made built period age annee anno ano annata millesime epoque epoca epoche "
    "datierung datering jaartal jahrgang ar argang artal rok vuosi "
    // Weights and sizes
    "weight wt wgt mass poids peso vikt vekt waga paino kg g gr gram gramm gramme lb oz ozt dwt ct carat height width "
    "depth length diameter size dimension hoehe breite tiefe laenge durchmesser groesse hoogte breedte diepte lengte "
    "hauteur largeur longueur altezza larghezza cm mm inches volume capacity ml cl fineness purity feingehalt gehalte "
    // Counts
    "mileage miles odometer km kilometerstand hours engine displacement hubraum cc hp bhp kw bottles qty count page "
    "seiten edition auflage oplage tirage mintage score grade views bids watchers model "
    // Identifiers
    "id sku stock inv inventory inventar inventaire inventario serial barcode receipt code shelf location box table "
    "order sequence paddle zip postcode phone";

bool names_past_amount(const std::string& header) {
  return has_word(header,
                  "hammer sold realized realised winning final current purchase paid cost insurance insured zuschlag "
                  "zuschlagspreis versicherungswert") &&
         !has_word(header,
                   "min minimum lowest least limit floor net agreed below under not mindest offer ask asking target");
}

}  // namespace

bool names_measure(const std::string& header) {
  const auto words = plain_words(header);
  if (header.find('#') != std::string::npos || is_among(bare_word(header), "h w lager consignment") ||
      (!words.empty() && is_among(words.back(), "no nr num number nummer ref")))
    return true;
  return std::ranges::any_of(words, [](const std::string& word) {
    return is_among(word, kMeasureWords) ||
           (word.size() > 2 && word.ends_with('s') && is_among(word.substr(0, word.size() - 1), kMeasureWords)) ||
           word.ends_with("jahr") || word.ends_with("jaar") || word.ends_with("gewicht") || word.ends_with("nummer") ||
           word.ends_with("nr");
  });
}

/// Such a word outweighs any other in the header, and values that resemble years or stock numbers.
bool names_lower_limit(const std::string& header) {
  return std::ranges::any_of(plain_words(header), [](const std::string& word) {
    return word.ends_with("limit") || word.starts_with("limiet") || word.ends_with("limiet") ||
           is_among(word, "limite reserva riserva rezerwa bodemprijs plancher bevakning mindstepris minstepris");
  });
}

bool looks_like_prices(const ImportColumn& column, const ColumnPlan& plan) {
  // Many lots can have a word for "no reserve" instead.
  constexpr std::size_t kLeastPercent = 20;
  const ColumnValues kinds = values_without_notes(column, plan);
  if (!kinds.are(kNumbers | kAmounts, kLeastPercent)) return false;
  if (names_lower_limit(column.header)) return true;
  if (names_past_amount(column.header)) return false;
  if (kinds.are(kAmounts, kLeastPercent)) return true;
  if (std::ranges::any_of(split_at(column.header, " _()[]"),
                          [](const std::string& word) { return is_among(word, "€ £ $ ¥ EUR GBP USD CHF"); }))
    return true;
  if (column.named != nullptr || names_measure(column.header)) return false;
  const PricedValues values = priced_values(column, plan);
  if (values.empty() || share_of_values(values, lies_near_prices) < 0.5) return false;
  if (share_of_values(values, [](const PricedValue& one) { return one.is_padded; }) >= 0.5) return false;
  return follows_prices(values) ||
         (!are_years(values) && !are_counted_or_measured(values) && !is_unrelated_to_prices(values));
}

}  // namespace gavel::office
