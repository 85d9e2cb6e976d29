// Lists of lots outside a catalogue: a bidder's bids and watchlist across all sales, and the first lots of a sale.
#include <algorithm>

#include "client/web/api/log_in.hpp"
#include "client/web/feed/lot_json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/routes.hpp"

namespace gavel::web {
namespace {

/// Each request queries every sale.
constexpr std::size_t kWeightOfAccount = 4 * kWeightOfBoard;

void send_list(const Link& link, const Visit& visit, const std::string& key, const std::string& elements) {
  visit->answer(
      json_response(R"({"now":)" + std::to_string(millis_of(link.now())) + ",\"" + key + "\":[" + elements + "]}"));
}

/// The state of reading one bidder's lots in one sale.
struct BidsInSale {
  Reader reader;
  wire::Visitor bidder;
  TextReady ready;
  sale::Mine mine = {};
  Json lots = Json::array();

  /// `view` is null if the sale does not respond.
  void finish(const sale::SaleView* view) {
    const sale::Terms terms = view ? view->terms : sale::Terms{};
    Json json;
    json["sale"] = reader.sale;
    json["title"] = terms.title.empty() ? reader.sale : terms.title;
    json["available"] = view != nullptr;
    json["currency"] = terms.limit.currency.code();
    json["decimals"] = terms.limit.currency.exponent();
    json["zone"] = reader.link->zone_of(terms.zone);
    json["paddle"] = mine.paddle;
    json["limit"] = mine.limit;
    json["committed"] = mine.committed;
    json["restores"] = Json::array();
    for (std::size_t at = 0; view && at < view->restores.size(); ++at)
      json["restores"].push_back(Json::parse(json_of(view->restores[at])));
    json["lots"] = view ? std::move(lots) : Json::array();
    ready(text_of(json));
  }

  /// A cluster that has not been upgraded cannot list lots by number. Their terms then have only number and title.
  void add_lots(const std::vector<sale::LotEntry>& listed) {
    for (const sale::MyLot& lot : mine.lots) {
      sale::LotEntry entry;
      entry.terms.number = lot.view.number;
      entry.terms.title = lot.title;
      for (const sale::LotEntry& one : listed)
        if (one.terms.number == lot.view.number) entry = one;
      Json& json = lots.emplace_back();
      json["title"] = lot.title;
      json["taxed"] = words_for(lot.taxed);
      json["view"] = Json::parse(lot_view_json(lot.view));
      json["fate"] = words_for(lot.fate);
      json["highest"] = lot.highest;
      json["terms"] = Json::parse(listed_lot_json(entry));
    }
  }
};

void read_my_lots(const std::shared_ptr<BidsInSale>& state, std::uint32_t from) {
  Reader as_bidder = state->reader;
  as_bidder.visitor = state->bidder;
  const auto go_on = [state] {
    if (state->mine.next) return read_my_lots(state, *state->mine.next);
    state->reader.view([state](const auto& view) { state->finish(view ? &*view : nullptr); });
  };
  const sale::AskMine question{state->bidder.credential.account, from};
  as_bidder.ask(wire::encode_as<sale::Question>(question), [state, go_on](const client::Outcome& outcome) {
    auto page = answer_in<sale::Mine, sale::Answer>(outcome);
    if (!page) return is_outage(outcome) ? state->finish(nullptr) : state->ready({});
    if (page->paddle == 0) return state->ready({});
    state->mine = *std::move(page);
    sale::AskListedLots numbers;
    for (const sale::MyLot& lot : state->mine.lots) numbers.lots.push_back(lot.view.number);
    if (numbers.lots.empty()) return go_on();
    state->reader.ask(wire::encode_as<sale::Question>(numbers), [state, go_on](const client::Outcome& listed) {
      state->add_lots(answer_in<sale::Lots, sale::Answer>(listed).value_or(sale::Lots{}).lots);
      go_on();
    });
  });
}

void serve_my_bids(Link& link, const Visit& visit, const wire::Visitor& bidder, const std::vector<Reader>& sales) {
  gather(
      sales.size(), ",",
      [&](std::size_t at, const TextReady& ready) {
        read_my_lots(std::make_shared<BidsInSale>(BidsInSale{sales[at], bidder, ready}), 0);
      },
      [&link, visit](const std::string& elements) { send_list(link, visit, "sales", elements); });
}

std::string watched_json(const Reader& reader, const sale::Terms& terms, const sale::Lots& listed) {
  std::string elements;
  for (const sale::LotEntry& lot : listed.lots) {
    Json json;
    json["sale"] = reader.sale;
    json["sale_title"] = terms.title.empty() ? reader.sale : terms.title;
    json["decimals"] = terms.limit.currency.exponent();
    json["zone"] = reader.link->zone_of(terms.zone);
    json["lot"] = lot.terms.number;
    json["terms"] = Json::parse(listed_lot_json(lot));
    json["view"] = Json::parse(lot_view_json(lot.view));
    elements.append(elements.empty() ? "" : ",").append(text_of(json));
  }
  return elements;
}

void read_watched(const Reader& reader, const customers::Watchlist& watchlist, const TextReady& ready) {
  sale::AskListedLots numbers;
  for (const customers::WatchedLot& watched : watchlist.lots)
    if (watched.sale == reader.sale) numbers.lots.push_back(watched.lot);
  if (numbers.lots.empty()) return ready({});
  reader.ask(wire::encode_as<sale::Question>(numbers), [reader, ready](const client::Outcome& outcome) {
    const auto listed = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!listed) return ready({});
    reader.view([reader, ready, lots = *listed](const auto& view) {
      ready(view ? watched_json(reader, view->terms, lots) : "");
    });
  });
}

void serve_watchlist(Link& link, const Visit& visit, const wire::Visitor& bidder, const std::vector<Reader>& sales) {
  const auto read_lots = [&link, visit, sales](const client::Outcome& outcome) {
    const auto watchlist = answer_in<customers::Watchlist, customers::Answer>(outcome);
    if (!watchlist)
      return visit->answer(is_outage(outcome) || outcome.needs_log_in ? refusal_for(outcome)
                                                                      : needs_upgrade("the watchlist"));
    gather(
        sales.size(), ",", [&](std::size_t at, const TextReady& ready) { read_watched(sales[at], *watchlist, ready); },
        [&link, visit](const std::string& elements) { send_list(link, visit, "lots", elements); });
  };
  const auto log_in = LogIn::of(visit->request).value_or(LogIn{});
  const Bytes question = wire::encode_as<customers::Question>(customers::AskWatchlist{{log_in.account, {log_in.id}}});
  link.find_standing(requests::Group::customers, false,
                     or_refuse(visit, [&link, bidder, question, read_lots](GroupId group) {
                       Reader{&link, group, {}, bidder}.ask(question, read_lots);
                     }));
}

void serve_preview(Link& link, const Visit& visit, const Reader& reader) {
  constexpr std::uint32_t kPreviewedLots = 8;
  const auto send = [&link, visit, reader](const client::Outcome& outcome) {
    const auto listed = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!listed) return visit->answer(refusal_for(outcome));
    reader.view(or_refuse(visit, [&link, visit, reader, lots = *listed](const sale::SaleView& view) {
      send_list(link, visit, "lots", watched_json(reader, view.terms, lots));
    }));
  };
  reader.look(wire::encode_as<sale::Question>(sale::AskLots{"", kPreviewedLots}), 1s, send);
}

/// Checks the login, and passes the sales that the visitor may see to `serve`.
void for_bidder(const Call& call, decltype(&serve_my_bids) serve) {
  const auto with_sales = [call, serve](const std::vector<Reader>& sales) {
    serve(call.link(), call.visit, visitor_of(call.visit->request), sales);
  };
  find_session(call.link(), call.visit->request,
               or_refuse(call.visit, [call, with_sales](const customers::SessionNow&) {
                 find_sales(call.link(), call.visit, or_refuse(call.visit, with_sales));
               }));
}

void find_sale_for_preview(const Call& call) {
  find_sale(call.link(), call.visit, call.named.at("sale"),
            or_refuse(call.visit, [call](const Reader& reader) { serve_preview(call.link(), call.visit, reader); }));
}

}  // namespace

void add_account_routes(Routes& routes) {
  routes.push_back({.method = "GET",
                    .path = "/api/account/bids",
                    .access = Access::login,
                    .summary = "List your bids in all sales",
                    .handle = [](const Call& call) { for_bidder(call, serve_my_bids); },
                    .reply = json_body("AccountBids"),
                    .weight = kWeightOfAccount});
  routes.push_back({.method = "GET",
                    .path = "/api/account/watchlist",
                    .access = Access::login,
                    .summary = "List the lots on your watchlist",
                    .handle = [](const Call& call) { for_bidder(call, serve_watchlist); },
                    .reply = json_body("Watchlist"),
                    .weight = kWeightOfAccount});
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/preview",
                    .access = Access::anyone,
                    .summary = "List the first eight lots of a sale",
                    .handle = find_sale_for_preview,
                    .reply = json_body("Watchlist")});
}

}  // namespace gavel::web
