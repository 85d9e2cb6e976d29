// What a buyer pays for a lot, under the lot's own premium and tax treatment.
#include "client/web/customer/routes.hpp"
#include "client/web/reader.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/released.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::web {
namespace {

struct Total {
  sale::Amount hammer = 0;
  sale::Amount premium = 0;
  sale::Amount tax = 0;
  sale::Amount royalty = 0;
  sale::Amount total = 0;
  std::string currency = {};
  sale::Rate tax_rate = 0;
  sale::Taxed taxed = {};
  GAVEL_FIELDS(hammer, premium, tax, royalty, total, currency, tax_rate, taxed);
  static constexpr FieldNote kNotes[]{{"royalty", "The artist's resale right"},
                                      {"tax_rate", "On the premium, in thousandths of a percent"}};
};

struct LotRates {
  sale::Rate hammer_rate = 0;
  sale::Rate premium_rate = 0;
  std::uint8_t hammer_tenths = 0;
  std::uint8_t premium_tenths = 0;
  bool included = false;
  bool gross_premium = false;
  bool is_single_rate = false;
  std::string wording = {};
  ledger::RoyaltyScale royalty = {};
  GAVEL_FIELDS(hammer_rate, premium_rate, hammer_tenths, premium_tenths, included, gross_premium, is_single_rate,
               wording, royalty);
  static constexpr FieldNote kNotes[]{{"hammer_rate", "Thousandths of a percent"},
                                      {"premium_rate", "Thousandths of a percent"},
                                      {"hammer_tenths", "The fourth decimal of hammer_rate"},
                                      {"premium_tenths", "The fourth decimal of premium_rate"},
                                      {"included", "An invoice includes the tax in its amounts and does not show it"},
                                      {"gross_premium", "The quoted premium already contains its tax"},
                                      {"is_single_rate", "The sale's tax rate applies"}};
};

struct PricedLot {
  sale::LotTerms lot;
  sale::Terms terms;
  ledger::TaxTable table = {};
};
using Priced = std::function<void(const PricedLot&)>;

void add_tax_table(Link& link, const Visit& visit, PricedLot priced, const Priced& go_on) {
  if (!ledger::needs_tax_table(priced.lot, priced.terms)) return go_on(priced);
  link.find_standing(requests::Group::ledger, false, or_refuse(visit, [&link, visit, priced, go_on](GroupId group) {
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
  if (!line) return refusal(409, "refused", line.error().message, line.error().refusal);
  const bool pays_royalty = priced.lot.billing.resale_right == sale::ResaleRight::buyer;
  const sale::Amount royalty = pays_royalty ? ledger::royalty_on(hammer, priced.table.royalty) : 0;
  Total reply;
  reply.hammer = line->amount - royalty;
  reply.premium = line->premium;
  reply.tax = line->tax();
  reply.royalty = royalty;
  reply.total = line->total();
  reply.currency = priced.terms.limit.currency.code();
  reply.tax_rate = line->treatment.included ? 0 : line->treatment.premium_rate;
  reply.taxed = line->treatment.hammer_rate > 0 ? sale::Taxed::both : sale::Taxed::premium;
  return json_response(json_of(reply));
}

Response rates_of(const PricedLot& priced, const std::string& language) {
  const ledger::SaleTerms terms = ledger::terms_of(priced.terms);
  const auto line = ledger::Pricing(priced.table, terms, {}, language)
                        .purchase(ledger::result_of(priced.lot, sale::State::sold, 0, 0, {}));
  if (!line) return refusal(409, "refused", line.error().message, line.error().refusal);
  LotRates reply;
  reply.hammer_rate = line->treatment.hammer_rate;
  reply.premium_rate = line->treatment.premium_rate;
  reply.hammer_tenths = line->treatment.hammer_tenths;
  reply.premium_tenths = line->treatment.premium_tenths;
  reply.included = line->treatment.included;
  reply.gross_premium = line->treatment.gross_premium;
  reply.is_single_rate = line->treatment.name.empty();
  reply.wording = line->treatment.wording;
  reply.royalty = priced.table.royalty;
  return json_response(json_of(reply));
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

void add_total_routes(Routes& routes) {
  static constexpr Parameter kAmount[]{{.name = "amount", .schema = kIntegerSchema, .required = true}};
  static constexpr Parameter kLanguage[]{{"language", kStringSchema, "The language of `wording`"}};
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/lots/{lot}/total",
                    .access = Access::anyone,
                    .summary = "Calculate the premium and tax on a hammer price",
                    .handle = [](const Call& call) { serve_total(call.link(), call.named, call.visit); },
                    .reply = json_body<Total>(),
                    .parameters = kAmount});
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/lots/{lot}/rates",
                    .access = Access::anyone,
                    .summary = "Get the tax rates of a lot for a buyer without a tax status",
                    .handle = [](const Call& call) { serve_rates(call.link(), call.named, call.visit); },
                    .reply = json_body<LotRates>(),
                    .parameters = kLanguage});
}

}  // namespace gavel::web
