// What a buyer pays for a lot, under the lot's own premium and tax treatment.
#include "client/web/api/operations.hpp"
#include "client/web/customer/routes.hpp"
#include "client/web/reader.hpp"
#include "common/ledger/lines.hpp"
#include "common/ledger/released.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::web {
namespace {

struct PricedLot {
  sale::LotTerms lot;
  sale::Terms terms;
  ledger::TaxTable table = {};
};
using Priced = std::function<void(const PricedLot&)>;

void add_tax_table(Link& link, const Visit& visit, PricedLot priced, const Priced& go_on) {
  if (!ledger::needs_tax_table(priced.lot, priced.terms)) return go_on(priced);
  link.find_standing(std::string(kLedgerScope.standing), false,
                     or_refuse(visit, [&link, visit, priced, go_on](GroupId group) {
                       link.look(group, wire::encode_as<ledger::OfficeQuestion>(ledger::AskTaxTable{}), 1s,
                                 [visit, priced, go_on](const client::Outcome& outcome) {
                                   auto now = answer_in<ledger::TaxTableNow, ledger::OfficeAnswer>(outcome);
                                   if (!now) return visit->answer(refusal_for(outcome));
                                   go_on({priced.lot, priced.terms, std::move(now->table)});
                                 });
                     }));
}

void read_lot(Link& link, const Fields& named, const Visit& visit, const Priced& go_on) {
  const auto read = [&link, visit, go_on, number = named.at("lot")](const Reader& reader) {
    reader.story(
        number, or_refuse(visit, [&link, visit, go_on, reader](const StoryAt& story) {
          reader.view(or_refuse(visit, [&link, visit, go_on, lot = story.lot.terms](const sale::SaleView& view) {
            add_tax_table(link, visit, {lot, view.terms}, go_on);
          }));
        }));
  };
  find_sale(link, visit, named.at("sale"), or_refuse(visit, read));
}

Response total_for(sale::Amount hammer, const PricedLot& priced) {
  const auto line = ledger::quote_for(hammer, priced.lot, priced.terms, priced.table);
  if (!line) return refusal(409, "refused", line.error().message);
  const bool pays_royalty = priced.lot.billing.resale_right == sale::ResaleRight::buyer;
  const sale::Amount royalty = pays_royalty ? ledger::royalty_on(hammer, priced.table.royalty) : 0;
  Json json;
  json["hammer"] = line->amount - royalty;
  json["premium"] = line->premium;
  json["tax"] = line->tax();
  json["royalty"] = royalty;
  json["total"] = line->total();
  json["currency"] = priced.terms.limit.currency.code();
  json["tax_rate"] = line->treatment.included ? 0 : line->treatment.premium_rate;
  json["taxed"] = words_for(line->treatment.hammer_rate > 0 ? sale::Taxed::both : sale::Taxed::premium);
  return json_response(text_of(json));
}

Response rates_of(const PricedLot& priced, const std::string& language) {
  const ledger::SaleTerms terms = ledger::terms_of(priced.terms);
  const auto line = ledger::Pricing(priced.table, terms, {}, language)
                        .purchase(ledger::result_of(priced.lot, sale::State::sold, 0, 0, {}));
  if (!line) return refusal(409, "refused", line.error().message);
  Json json;
  json["hammer_rate"] = line->treatment.hammer_rate;
  json["premium_rate"] = line->treatment.premium_rate;
  json["hammer_tenths"] = line->treatment.hammer_tenths;
  json["premium_tenths"] = line->treatment.premium_tenths;
  json["included"] = line->treatment.included;
  json["gross_premium"] = line->treatment.gross_premium;
  json["is_single_rate"] = line->treatment.name.empty();
  json["wording"] = line->treatment.wording;
  json["royalty"] = Json::parse(json_of(priced.table.royalty));
  return json_response(text_of(json));
}

void serve_total(Link& link, const Fields& named, const Visit& visit) {
  const sale::Amount amount = number_in<sale::Amount>(visit->request.query["amount"]).value_or(-1);
  if (amount < 0 || amount > sale::kMaxAmount || visit->request.query.size() > 1)
    return visit->answer(
        refusal(400, "malformed",
                "invalid query: expected amount=N in minor units, from 0 to " + std::to_string(sale::kMaxAmount)));
  read_lot(link, named, visit, [visit, amount](const PricedLot& priced) { visit->answer(total_for(amount, priced)); });
}

void serve_rates(Link& link, const Fields& named, const Visit& visit) {
  const std::string language = visit->request.query["language"];
  if (visit->request.query.size() > 1)
    return visit->answer(refusal(400, "malformed", "invalid query: expected only language=CODE"));
  read_lot(link, named, visit,
           [visit, language](const PricedLot& priced) { visit->answer(rates_of(priced, language)); });
}

}  // namespace

void add_total_routes(Routes& routes, Link& link) {
  routes.push_back({"GET", "/api/sales/{sale}/lots/{lot}/total",
                    [&link](const Fields& named, const Visit& visit) { serve_total(link, named, visit); }});
  routes.push_back({"GET", "/api/sales/{sale}/lots/{lot}/rates",
                    [&link](const Fields& named, const Visit& visit) { serve_rates(link, named, visit); }});
}

}  // namespace gavel::web
