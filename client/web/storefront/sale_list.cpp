// GET /api/sales
#include <numeric>

#include "client/web/api/json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/routes.hpp"

namespace gavel::web {
namespace {

constexpr Duration kBriefAge = 2s;

/// `view` is empty if the sale does not respond.
std::string brief_json(const Reader& reader, sale::SaleView view, const std::string& cover) {
  view.lots.resize(static_cast<std::size_t>(sale::State::withdrawn) + 1);
  const auto in = [&](sale::State state) { return view.lots[static_cast<std::size_t>(state)]; };
  Json brief;
  brief["sale"] = reader.sale;
  brief["available"] = !view.terms.sale.empty();
  brief["title"] = view.terms.title.empty() ? reader.sale : view.terms.title;
  brief["start"] = millis_of(view.start);
  brief["lots"] = std::accumulate(view.lots.begin(), view.lots.end(), 0U);
  brief["planned"] = in(sale::State::planned);
  brief["open"] = in(sale::State::open) + in(sale::State::paused);
  brief["sold"] = in(sale::State::sold);
  brief["draft"] = reader.visitor.has_value();
  brief["description"] = view.presentation.description;
  brief["cover"] = cover;
  brief["closes"] = millis_of(view.first_end);
  brief["last_end"] = millis_of(view.last_end);
  brief["live"] = !view.live.empty() || (view.start != WallTime{} && view.first_end == WallTime{});
  brief["hammer"]["minor"] = view.hammer;
  brief["hammer"]["currency"] = view.terms.limit.currency.code();
  brief["decimals"] = view.terms.limit.currency.exponent();
  brief["zone"] = reader.link->zone_of(view.terms.zone);
  return text_of(brief);
}

/// The first lot's photograph replaces a missing cover. Its end replaces the sale's, which release 1.0.0 does not
/// report.
std::string brief_from_first_lot(const Reader& reader, sale::SaleView view, const client::Outcome& listed) {
  const auto lots = answer_in<sale::Lots, sale::Answer>(listed).value_or(sale::Lots{}).lots;
  if (lots.empty()) return brief_json(reader, view, {});
  const sale::LotEntry& first = lots.front();
  if (view.first_end == WallTime{} && !has_ended(first.view.state)) view.first_end = view.last_end = first.view.end;
  return brief_json(reader, view, first.photos.empty() ? "" : in_hex(first.photos.front().hash));
}

void read_brief(const Reader& reader, const TextReady& ready) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskSale{});
  reader.look(question, kBriefAge, [reader, ready](const client::Outcome& outcome) {
    const auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
    if (!view) return ready(brief_json(reader, {}, {}));
    if (const auto& cover = view->presentation.cover) return ready(brief_json(reader, *view, in_hex(cover->hash)));
    reader.look(wire::encode_as<sale::Question>(sale::AskLots{"", 1}), kBriefAge,
                [reader, ready, shown = *view](const client::Outcome& listed) {
                  ready(brief_from_first_lot(reader, shown, listed));
                });
  });
}

void list_sales(Link& link, const Visit& visit) {
  find_sales(link, visit, or_refuse(visit, [&link, visit](const std::vector<Reader>& readers) {
               gather(
                   readers.size(), ",", [&](std::size_t at, const TextReady& ready) { read_brief(readers[at], ready); },
                   [&link, visit](const std::string& briefs) {
                     visit->answer(json_response(R"({"sales":[)" + briefs + R"(],"now":)" +
                                                 std::to_string(millis_of(link.now())) + '}'));
                   });
             }));
}

}  // namespace

void add_sale_list_route(Routes& routes, Link& link) {
  routes.push_back(
      {"GET", "/api/sales", [&link](const Fields&, const Visit& visit) { list_sales(link, visit); }, kWeightOfBoard});
}

}  // namespace gavel::web
