// Lists of lots outside a catalogue: a bidder's watchlist across all sales, and the first lots of a sale.
#include <map>

#include "client/web/api/log_in.hpp"
#include "client/web/door.hpp"
#include "client/web/feed/lot_json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/routes.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

void send_lots(const Link& link, const Visit& visit, const std::string& elements) {
  visit->answer(json_response(R"({"now":)" + std::to_string(millis_of(link.now())) + R"(,"lots":[)" + elements + "]}"));
}

/// The first fields of a lot in the schema Watchlist.
struct WatchedHeading {
  std::string sale = {};
  std::string sale_title = {};
  std::int64_t decimals = 0;
  std::string zone = {};
  std::string lot = {};
  WallTime paused = {};
  GAVEL_FIELDS(sale, sale_title, decimals, zone, lot, paused);
};

std::string watched_json(const Reader& reader, const sale::SaleView& view, const sale::Lots& listed) {
  const sale::Terms& terms = view.terms;
  WatchedHeading heading{reader.sale, terms.title.empty() ? reader.sale : terms.title, terms.limit.currency.exponent(),
                         reader.link->zone_of(terms.zone)};
  heading.paused = view.paused;
  std::string json;
  for (const sale::LotEntry& lot : listed.lots) {
    if (!json.empty()) json += ',';
    heading.lot = lot.terms.number;
    append_json(json, heading);
    json.back() = ',';
    append_listed_lot(json += R"("terms":)", lot);
    append_json(json += R"(,"view":)", lot.view);
    json += '}';
  }
  return json;
}

void read_watched(const Reader& reader, const Bytes& question, const TextReady& ready) {
  const auto done = [reader, ready](const client::Outcome& outcome) {
    const auto listed = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!listed) return ready({});
    reader.view(
        [reader, ready, lots = *listed](const auto& view) { ready(view ? watched_json(reader, *view, lots) : ""); });
  };
  reader.archived ? reader.look(question, Reader::kArchiveAge, done) : reader.ask(question, done);
}

void send_watchlist(Link& link, Door& door, const Visit& visit, const customers::Watchlist& watchlist) {
  std::map<std::string, sale::AskListedLots> by_sale;
  for (const customers::WatchedLot& watched : watchlist.lots) by_sale[watched.sale].lots.push_back(watched.lot);
  charge_for_sales(door, visit, by_sale.size());
  auto next = by_sale.begin();
  const auto read_sale = [&](std::size_t /*at*/, const TextReady& ready) {
    const auto one = next++;
    find_sale(link, visit, one->first,
              [question = wire::encode_as<sale::Question>(one->second), ready](const auto& reader) {
                reader ? read_watched(*reader, question, ready) : ready({});
              });
  };
  gather(by_sale.size(), ",", read_sale, [&link, visit](const std::string& lots) { send_lots(link, visit, lots); });
}

void serve_watchlist(const Call& call) {
  Link& link = call.link();
  const Visit& visit = call.visit;
  const auto log_in = LogIn::of(visit->request);
  if (!log_in) return visit->answer(without_log_in());
  const auto done = [&link, &door = call.services.door, visit](const client::Outcome& outcome) {
    if (const auto watchlist = answer_in<customers::Watchlist, customers::Answer>(outcome))
      return send_watchlist(link, door, visit, *watchlist);
    // If the login has ended, the session's refusal says so.
    if (is_outage(outcome)) return visit->answer(refusal_for(outcome));
    find_session(link, visit->request, or_refuse(visit, [visit, outcome](const customers::SessionNow&) {
                   visit->answer(refusal_for(outcome));
                 }));
  };
  const Bytes question = wire::encode_as<customers::Question>(customers::AskWatchlist{{log_in->account, {log_in->id}}});
  link.find_standing(requests::Group::customers, false, [&link, visit, question, done](const auto& group) {
    if (!group) return visit->answer(group.error().status == 404 ? without_log_in() : group.error());
    Reader{&link, *group, {}, visitor_of(visit->request)}.ask(question, done);
  });
}

void serve_preview(Link& link, const Visit& visit, const Reader& reader) {
  constexpr std::uint32_t kPreviewedLots = 8;
  const auto send = [&link, visit, reader](const client::Outcome& outcome) {
    const auto listed = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!listed) return visit->answer(refusal_for(outcome));
    reader.view(or_refuse(visit, [&link, visit, reader, lots = *listed](const sale::SaleView& view) {
      send_lots(link, visit, watched_json(reader, view, lots));
    }));
  };
  reader.look(wire::encode_as<sale::Question>(sale::AskLots{"", kPreviewedLots}), 1s, send);
}

void find_sale_for_preview(const Call& call) {
  find_sale(call.link(), call.visit, call.named.at("sale"),
            or_refuse(call.visit, [call](const Reader& reader) { serve_preview(call.link(), call.visit, reader); }));
}

}  // namespace

void charge_for_sales(Door& door, const Visit& visit, std::size_t sales) {
  // This request has been admitted, so the charge can only delay later ones.
  door.charge(bus::steady_now(), visit->request, sales);
}

void add_account_routes(Routes& routes) {
  add_own_bids_route(routes);
  routes.push_back({.method = "GET",
                    .path = "/api/account/watchlist",
                    .access = Access::login,
                    .summary = "List the lots on your watchlist",
                    .handle = serve_watchlist,
                    .reply = json_body("Watchlist"),
                    .weight = kWeightOfBoard});
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/preview",
                    .access = Access::anyone,
                    .summary = "List the first eight lots of a sale",
                    .handle = find_sale_for_preview,
                    .reply = json_body("Watchlist")});
}

}  // namespace gavel::web
