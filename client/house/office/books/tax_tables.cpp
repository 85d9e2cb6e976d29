#include "client/house/office/books/tax_tables.hpp"

#include <algorithm>

namespace gavel::office {
namespace {

using ledger::TaxTable;
using ledger::Treatment;

Treatment shown_tax(const char* name, sale::Rate hammer, sale::Rate premium, sale::Rate commission) {
  return {.name = name,
          .hammer_rate = hammer,
          .premium_rate = premium,
          .commission_rate = commission,
          .payout_rate = hammer};
}

Treatment with_wording(Treatment treatment, const char* english, const char* german) {
  treatment.wording = english;
  if (german != nullptr) treatment.translations = {{"de", german}};
  return treatment;
}

/// The rows and the royalty scale that Germany and the UK have in common.
TaxTable vat_table(const char* title, sale::Rate rate, const char* currency, sale::Amount royalty_threshold) {
  TaxTable table{.title = title, .example = true, .services = "standard", .shop = "standard"};
  table.treatments = {shown_tax("standard", rate, rate, rate), shown_tax("agent", 0, rate, rate)};
  const auto add_margin = [&](const char* name, const char* english, const char* german) {
    table.treatments.push_back(
        with_wording({.name = name, .premium_rate = rate, .included = true, .commission_rate = rate}, english, german));
  };
  add_margin("margin-goods", "Margin scheme – Second-hand goods", "Gebrauchtgegenstände/Sonderregelung");
  add_margin("margin-art", "Margin scheme – Works of art", "Kunstgegenstände/Sonderregelung");
  add_margin("margin-antiques", "Margin scheme – Collectors’ items and antiques",
             "Sammlungsstücke und Antiquitäten/Sonderregelung");
  table.rules = {{"export", "", "export"}};
  table.royalty = {Currency::parse(currency).value(),
                   {{0, 4'000}, {50'000'00, 3'000}, {200'000'00, 1'000}, {350'000'00, 500}, {500'000'00, 250}},
                   royalty_threshold,
                   12'500'00};
  return table;
}

TaxTable german_table() {
  TaxTable table = vat_table("Germany", 19'000, "EUR", 400'00);
  table.treatments.insert(table.treatments.begin() + 1, shown_tax("reduced", 7'000, 7'000, 19'000));
  table.treatments.push_back(with_wording(shown_tax("intra-eu", 0, 0, 19'000),
                                          "Exempt intra-Community supply (Article 138 of Directive 2006/112/EC)",
                                          "Steuerfreie innergemeinschaftliche Lieferung"));
  table.treatments.push_back(with_wording(shown_tax("export", 0, 0, 19'000),
                                          "Exempt export (Article 146 of Directive 2006/112/EC)",
                                          "Steuerfreie Ausfuhrlieferung"));
  // Margin-scheme lots never qualify as intra-EU supplies.
  put_rule(table, {"eu-business", "standard", "intra-eu"});
  put_rule(table, {"eu-business", "reduced", "intra-eu"});
  return table;
}

TaxTable british_table() {
  TaxTable table = vat_table("United Kingdom", 20'000, "GBP", 1'000'00);
  table.treatments.push_back(shown_tax("reduced", 5'000, 20'000, 20'000));
  table.treatments.push_back(with_wording(shown_tax("export", 0, 0, 20'000), "Zero-rated export", nullptr));
  return table;
}

TaxTable american_table() {
  return {.title = "United States",
          .example = true,
          .treatments = {{.name = "standard", .hammer_rate = 8'875, .premium_rate = 8'875},
                         {.name = "exempt", .wording = "Exempt from sales tax under the buyer's certificate"},
                         {.name = "export", .wording = "Delivered outside the United States"}},
          .rules = {{"exempt", "", "exempt"}, {"export", "", "export"}},
          .services = "standard"};
}

}  // namespace

std::optional<TaxTable> example_tax_table(std::string_view country) {
  if (country == "de") return german_table();
  if (country == "uk") return british_table();
  if (country == "us") return american_table();
  return std::nullopt;
}

Treatment& treatment_named(TaxTable& table, const std::string& name) {
  const auto found = std::ranges::find(table.treatments, name, &Treatment::name);
  return found == table.treatments.end() ? table.treatments.emplace_back(Treatment{.name = name}) : *found;
}

void set_wording(Treatment& treatment, const std::string& language, const std::string& text) {
  if (language.empty()) {
    treatment.wording = text;
    return;
  }
  std::erase_if(treatment.translations, [&](const ledger::Translation& one) { return one.language == language; });
  if (!text.empty()) treatment.translations.push_back({language, text});
}

void put_rule(TaxTable& table, const ledger::TaxRule& rule) {
  std::erase_if(table.rules,
                [&](const ledger::TaxRule& one) { return one.buyer == rule.buyer && one.lot == rule.lot; });
  if (!rule.treatment.empty()) table.rules.push_back(rule);
  std::stable_partition(table.rules.begin(), table.rules.end(),
                        [](const ledger::TaxRule& one) { return !one.lot.empty(); });
}

}  // namespace gavel::office
