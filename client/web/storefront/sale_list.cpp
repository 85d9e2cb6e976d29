// GET /api/sales
#include <numeric>

#include "client/web/api/json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/routes.hpp"

namespace gavel::web {
namespace {

constexpr Duration kBriefAge = 2s;

struct SaleBrief {
  std::string sale = {};
  bool available = false;
  std::string title = {};
  WallTime start = {};
  std::uint32_t lots = 0;
  std::uint32_t planned = 0;
  std::uint32_t open = 0;
  std::uint32_t sold = 0;
  bool draft = false;
  std::string description = {};
  std::string cover = {};
  WallTime closes = {};
  WallTime last_end = {};
  bool live = false;
  Money hammer = {};
  std::int64_t decimals = 0;
  std::string zone = {};
  GAVEL_FIELDS(sale, available, title, start, lots, planned, open, sold, draft, description, cover, closes, last_end,
               live, hammer, decimals, zone);
  static constexpr FieldNote kNotes[]{
      {"available", "False if the sale does not respond; ignore the other fields in that case"},
      {"cover", "The hash of the cover, or else of the first lot's photograph, or empty"},
      {"closes", "The first end of a lot that has not ended, or else of any lot"},
      {"live", "An auctioneer sells the lots"},
      {"zone", "The sale's time zone, or else the cluster's"}};
};

/// list_sales() joins the JSON of the briefs into this form.
struct SaleList {
  std::vector<SaleBrief> sales = {};
  WallTime now = {};
  GAVEL_FIELDS(sales, now);
};

/// `view` is empty if the sale does not respond.
std::string brief_json(const Reader& reader, sale::SaleView view, const std::string& cover) {
  view.lots.resize(static_cast<std::size_t>(sale::State::withdrawn) + 1);
  const auto in = [&](sale::State state) { return view.lots[static_cast<std::size_t>(state)]; };
  SaleBrief brief;
  brief.sale = reader.sale;
  brief.available = !view.terms.sale.empty();
  brief.title = view.terms.title.empty() ? reader.sale : view.terms.title;
  brief.start = view.start;
  brief.lots = std::accumulate(view.lots.begin(), view.lots.end(), 0U);
  brief.planned = in(sale::State::planned);
  brief.open = in(sale::State::open) + in(sale::State::paused);
  brief.sold = in(sale::State::sold);
  brief.draft = reader.visitor.has_value();
  brief.description = view.presentation.description;
  brief.cover = cover;
  brief.closes = view.first_end;
  brief.last_end = view.closed == WallTime{} ? view.last_end : view.closed;
  brief.live = !view.live.empty() || (view.start != WallTime{} && view.first_end == WallTime{});
  brief.hammer = {view.hammer, view.terms.limit.currency};
  brief.decimals = view.terms.limit.currency.exponent();
  brief.zone = reader.link->zone_of(view.terms.zone);
  return json_of(brief);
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

void add_sale_list_route(Routes& routes) {
  routes.push_back({.method = "GET",
                    .path = "/api/sales",
                    .access = Access::anyone,
                    .summary = "List the sales that are not archived; staff also get drafts",
                    .handle = [](const Call& call) { list_sales(call.link(), call.visit); },
                    .reply = json_body<SaleList>(),
                    .weight = kWeightOfBoard});
}

}  // namespace gavel::web
