#include "client/office/import/price_columns.hpp"

#include <algorithm>
#include <cmath>
#include <set>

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

PricedValues priced_values(const ImportColumn& column, const ColumnPlan& plan) {
  constexpr std::size_t kMostValues = 200;
  std::vector<const ImportColumn*> prices;
  for (const char* key : {"start", "reserve", "estimate", "estimate_low", "estimate_high", "buy_now", "fair_value"})
    if (const ImportColumn* price = plan.column_for(key)) prices.push_back(price);
  PricedValues values;
  for (const SheetRow& row : plan.body()) {
    const std::string_view text = row.cells.text(column.index);
    const auto number = text.empty() ? std::nullopt : rough_number(row.cells.at(column.index));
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

/// Whether the values rise and fall with the prices, as a reserve of 80 % of the estimate does.
bool follows_prices(PricedValues values) {
  std::erase_if(values, [](const PricedValue& one) { return one.highest == 0; });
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
  if (values.size() < 2) return false;
  const double of_prices = variance([](const PricedValue& one) { return one.highest; });
  return of_prices > 1e-4 && variance([](const PricedValue& one) { return one.value / one.highest; }) < of_prices / 4;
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

bool names_measure(const std::string& header) {
  const auto words = plain_words(header);
  if (header.find('#') != std::string::npos ||
      (!words.empty() && is_among(words.back(), "no nr num number nummer ref")))
    return true;
  return std::ranges::any_of(words, [](const std::string& word) {
    return is_among(word,
                    "year yr vintage circa date period age annee anno ano millesime weight wt poids peso kg g grams lb "
                    "lbs oz ct carat carats "
                    "height width depth length diameter size dimensions hoehe breite tiefe laenge cm mm inches mileage "
                    "miles odometer km kilometerstand hours "
                    "engine cc hp kw volume ml cl bottles qty count pages edition fineness score grade views bids "
                    "watchers model "
                    "id sku stock inventory serial barcode receipt code shelf location box table order sequence paddle "
                    "zip postcode phone") ||
           word.ends_with("jahr") || word.ends_with("jaar") || word.ends_with("gewicht") || word.ends_with("nummer") ||
           word.ends_with("nr");
  });
}

bool names_past_amount(const std::string& header) {
  return has_word(header,
                  "hammer sold realized realised winning final current purchase paid cost insurance insured zuschlag "
                  "zuschlagspreis versicherungswert") &&
         !has_word(header, "min minimum lowest least limit floor net agreed below under not mindest");
}

}  // namespace

bool looks_like_prices(const ImportColumn& column, const ColumnPlan& plan) {
  // Many lots can have a word for "no reserve" instead.
  constexpr std::size_t kLeastPercent = 20;
  if (!column.values.are(kNumbers | kAmounts, kLeastPercent) || names_past_amount(column.header)) return false;
  if (column.values.are(kAmounts, kLeastPercent)) return true;
  if (std::ranges::any_of(split_at(column.header, " _()[]"),
                          [](const std::string& word) { return is_among(word, "€ £ $ ¥ EUR GBP USD CHF"); }))
    return true;
  if (column.named != nullptr || names_measure(column.header)) return false;
  const PricedValues values = priced_values(column, plan);
  if (values.empty() || share_of_values(values, lies_near_prices) < 0.5) return false;
  if (share_of_values(values, [](const PricedValue& one) { return one.is_padded; }) >= 0.5) return false;
  return follows_prices(values) || (!are_years(values) && !are_counted_or_measured(values));
}

}  // namespace gavel::office
