// GET /api/lots
#include "client/web/search/routes.hpp"

#include <algorithm>

#include "client/web/link.hpp"
#include "client/web/options.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/search/indexer.hpp"
#include "client/web/storefront/search_index.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kLongestLotQuery = 400;
constexpr std::size_t kMostQueryWords = 20;
constexpr std::size_t kMostLotsPerPage = 200;
constexpr long kMostWaitingSearches = 64;
constexpr std::size_t kWeightOfLotSearch = 10;

struct FoundLots {
  std::vector<FoundLot> lots = {};
  std::uint64_t count = 0;
  std::string next = {};
  std::uint64_t pending_sales = 0;
  GAVEL_FIELDS(lots, count, next, pending_sales);
  static constexpr FieldNote kNotes[]{
      {"count", "The number of matches on this page and all later ones. Counting stops at 1000"},
      {"next", "Pass this as `after` to get the next page. Empty on the last page"},
      {"pending_sales", "The number of sales whose lots are not indexed yet, or may be outdated"}};
};

/// `names` are in the order of the enumeration.
template <class Choice>
bool read_search_choice(std::string_view given, std::initializer_list<std::string_view> names, Choice& choice) {
  const auto* const found = std::ranges::find(names, given);
  if (found != names.end()) choice = static_cast<Choice>(found - names.begin());
  return found != names.end();
}

Result<LotQuery> read_lot_query(const Fields& parameters) {
  LotQuery query;
  for (const auto& [name, value] : parameters) {
    if (value.empty()) continue;
    if (name == "q") {
      query.text = value;
      if (value.size() > kLongestLotQuery || split(search_words(value), ' ').size() > kMostQueryWords)
        return fail("the search text is too long: use at most " + std::to_string(kMostQueryWords) + " words and " +
                    std::to_string(kLongestLotQuery) + " bytes");
    } else if (name == "status") {
      if (!read_search_choice(value, {"all", "available", "sold", "unsold"}, query.status))
        return fail("invalid status: expected all, available, sold or unsold");
    } else if (name == "sort") {
      if (!read_search_choice(value, {"newest", "oldest", "highest", "lowest"}, query.order))
        return fail("invalid sort: expected newest, oldest, highest or lowest");
    } else if (name == "after") {
      query.after = number_in<std::int64_t>(value);
      if (!query.after) return fail("invalid after: expected the value of `next` from the previous page");
    } else if (name == "limit") {
      query.limit = number_in(value).value_or(0);
      if (query.limit == 0 || query.limit > kMostLotsPerPage)
        return fail("invalid limit: expected a number from 1 to " + std::to_string(kMostLotsPerPage));
    } else {
      return fail("unknown parameter: expected q, status, sort, after or limit");
    }
  }
  return query;
}

class LotSearch {
 public:
  explicit LotSearch(Services& services)
      : index_(services.options.search_index), indexer_(index_, services.settings), worker_(services.loop, 1) {}

  void prepare() { indexer_.update(); }

  void serve(const LotQuery& query, const Visit& visit) {
    if (seats_.use_count() > kMostWaitingSearches)
      return visit->answer(refusal(429, "busy", "too many searches are in progress; retry in a moment"));
    const auto response = std::make_shared<Response>();
    worker_.run([this, query, response] { *response = search(query); },
                [visit, response, seat = seats_] { visit->answer(std::move(*response)); });
  }

 private:
  /// Runs on the worker thread. The second attempt follows the discovery of a corrupt index.
  Response search(const LotQuery& query) {
    lower_thread_priority();
    for (int attempt = 0; attempt < 2; ++attempt) {
      indexer_.update();
      const auto pending = indexer_.pending_sales();
      if (!pending) break;
      if (auto found = index_.find(query))
        return json_response(json_of(FoundLots{std::move(found->lots), found->count,
                                               found->next ? std::to_string(*found->next) : "", *pending}));
      indexer_.invalidate();
    }
    return refusal(503, "unavailable", "the search index is not ready; retry in a moment");
  }

  LotIndex index_;
  Indexer indexer_;
  Seat seats_ = std::make_shared<int>();
  Workers worker_;
};

void serve_lot_search(const Call& call) {
  const auto query = read_lot_query(call.visit->request.query);
  if (!query) return call.visit->answer(refusal(400, "malformed", query.error().message));
  call.services.state<LotSearch>(call.services).serve(*query, call.visit);
}

}  // namespace

void prepare_lot_search(Services& services) { services.state<LotSearch>(services).prepare(); }

void add_lot_search_route(Routes& routes) {
  static constexpr Parameter kQuery[]{
      {"q", kStringSchema, "Words that must all occur in the title, maker, category or description"},
      {"status", R"({"type": "string", "enum": ["all", "available", "sold", "unsold"], "default": "all"})"},
      {"sort", R"({"type": "string", "enum": ["newest", "oldest", "highest", "lowest"], "default": "newest"})",
       "By the sale's start, or by hammer price. The orders by price list only sold lots"},
      {"after", kStringSchema, "The value of `next` from the previous page"},
      {"limit", R"({"type": "integer", "minimum": 1, "maximum": 200, "default": 50})"}};
  routes.push_back({.method = "GET",
                    .path = "/api/lots",
                    .access = Access::anyone,
                    .summary = "Search the lots and prices of all published sales, including archived ones",
                    .handle = serve_lot_search,
                    .reply = json_body<FoundLots>(),
                    .parameters = kQuery,
                    .weight = kWeightOfLotSearch,
                    .tag = "Sales"});
}

}  // namespace gavel::web
