// A lot's bid history.
#include <algorithm>

#include "client/web/api/json.hpp"
#include "client/web/storefront/bid_history.hpp"
#include "client/web/storefront/routes.hpp"

namespace gavel::web {
namespace {

constexpr std::uint64_t kUsualRows = 10;
constexpr std::uint64_t kMostRows = 1'000;
/// The history reads back at most this many bids to find whose maximum bid has beaten another bid.
constexpr std::uint64_t kLongestWindow = 4'096;

struct HistoryRow {
  std::uint64_t ordinal = 0;
  WallTime time = {};
  sale::Paddle paddle = 0;
  sale::Amount amount = 0;
  sale::Via via = {};
  bool outbid = false;
  bool automatic = false;
  GAVEL_FIELDS(ordinal, time, paddle, amount, via, outbid, automatic);
  static constexpr FieldNote kNotes[]{
      {"amount", "0 if it is private"},
      {"outbid", "An earlier maximum bid beat this bid immediately"},
      {"automatic", "A maximum bid placed this bid in response to the bid with the same ordinal"}};
};

struct BidHistory {
  std::uint64_t bids = 0;
  bool at_prices = false;
  bool more = false;
  std::vector<HistoryRow> rows = {};
  GAVEL_FIELDS(bids, at_prices, more, rows);
  static constexpr FieldNote kNotes[]{{"at_prices", "Each amount is the price that the bid produced"},
                                      {"more", "There are older rows"},
                                      {"rows", "The newest comes first"}};
};

/// The state of one request, which reads the last `window` bids in pages.
struct HistoryRequest {
  Reader reader;
  Link::Found<std::string> found;
  std::string lot;
  std::uint64_t bids = 0;
  std::uint64_t limit = 0;
  std::uint64_t window = 0;
  std::vector<HistoryRow> rows = {};        ///< The oldest comes first.
  std::optional<sale::Paddle> leader = {};  ///< After the last row, if the window shows it.
  std::size_t rows_without_leader = 0;

  std::uint64_t first_ordinal() const { return bids > window ? bids - window + 1 : 1; }

  void add(const sale::Bids& page) {
    for (const sale::Offer& bid : page.bids) {
      if (std::ranges::binary_search(page.voided, bid.ordinal)) continue;
      const bool outbid = std::ranges::binary_search(page.outbid, bid.ordinal);
      rows.push_back({bid.ordinal, bid.time, bid.paddle, bid.amount, bid.via, outbid, false});
      if (!outbid) {
        leader = bid.paddle;
      } else if (leader) {
        rows.push_back({bid.ordinal, bid.time, *leader, bid.amount, sale::Via::online, false, true});
      } else {
        rows_without_leader = rows.size();
      }
    }
  }
};
using PendingHistory = std::shared_ptr<HistoryRequest>;

void send_history(const HistoryRequest& request, bool at_prices) {
  BidHistory history{
      request.bids, at_prices, request.rows.size() > request.limit, {request.rows.rbegin(), request.rows.rend()}};
  if (history.more) history.rows.resize(request.limit);
  request.found(json_of(history));
}

/// `counted` is the log index at which the lot had `request->bids` bids. An older page could lack the last one.
void read_history(const PendingHistory& request, std::uint64_t from, Slot counted) {
  request->reader.look_current(
      wire::encode_as<sale::Question>(sale::AskBids{request->lot, from}), Reader::kFresh,
      [counted](const client::Outcome& outcome) { return outcome.slot >= counted; },
      [request, counted](const client::Outcome& outcome) {
        const auto page = answer_in<sale::Bids, sale::Answer>(outcome);
        if (!page) return request->found(tl::unexpected(refusal_for(outcome)));
        request->add(*page);
        if (page->next != 0) return read_history(request, page->next, counted);
        const bool complete =
            request->rows_without_leader == 0 || request->rows.size() - request->rows_without_leader >= request->limit;
        if (complete || request->first_ordinal() == 1 || request->window >= kLongestWindow)
          return send_history(*request, page->at_prices);
        request->window = std::min(4 * request->window, kLongestWindow);
        request->rows.clear();
        request->leader.reset();
        request->rows_without_leader = 0;
        read_history(request, request->first_ordinal(), counted);
      });
}

void serve_history(Link& link, const Fields& named, const Visit& visit) {
  std::optional<std::uint64_t> bids;
  std::uint64_t limit = kUsualRows;
  for (const auto& [name, value] : visit->request.query) {
    const auto number = number_in(value);
    if (name == "bids" && number)
      bids = number;
    else if (name == "limit" && number && *number >= 1 && *number <= kMostRows)
      limit = *number;
    else
      return visit->answer(refusal(
          400, "malformed", "invalid query: expected bids=N, or limit=N from 1 to " + std::to_string(kMostRows)));
  }
  const auto respond = or_refuse(visit, [visit](const std::string& json) { visit->answer(json_response(json)); });
  find_sale(link, visit, named.at("sale"),
            or_refuse(visit, [visit, lot = named.at("lot"), bids, limit, respond](const Reader& reader) {
              const auto read_rows = [reader, limit, respond](const StoryAt& story) {
                read_bid_history(reader, story.number, story.lot.view.bids, story.slot, limit, respond);
              };
              reader.story(lot, or_refuse(visit, read_rows), bids);
            }));
}

}  // namespace

void read_bid_history(const Reader& reader, const std::string& lot, std::uint64_t bids, Slot counted,
                      std::uint64_t limit, const Link::Found<std::string>& found) {
  const auto request = std::make_shared<HistoryRequest>(HistoryRequest{reader, found, lot, bids, limit, limit + 1});
  read_history(request, request->first_ordinal(), counted);
}

void add_lot_routes(Routes& routes) {
  static constexpr Parameter kQuery[]{
      {"bids", kIntegerSchema,
       "The number of bids that you have seen in the lot's view. The response is at least that recent."},
      {"limit", R"({"type": "integer", "minimum": 1, "maximum": 1000, "default": 10})"}};
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/lots/{lot}/history",
                    .access = Access::anyone,
                    .summary = "List a lot's latest bids, including the automatic bids of maximum bids",
                    .handle = [](const Call& call) { serve_history(call.link(), call.named, call.visit); },
                    .reply = json_body<BidHistory>(),
                    .parameters = kQuery});
}

}  // namespace gavel::web
