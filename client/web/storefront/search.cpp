// GET /api/sales/{sale}/search
#include <algorithm>

#include "client/web/api/json.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/routes.hpp"
#include "client/web/storefront/search_index.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kLongestQuery = 200;
constexpr std::size_t kMostIndexes = 16;

struct SearchResult {
  std::vector<std::string> lots = {};
  GAVEL_FIELDS(lots);
  static constexpr FieldNote kNotes[]{{"lots", "Lot numbers, with the best matches first"}};
};

/// Keeps an index for each of the sales that were searched most recently. An index is built again when the catalogue's
/// edition changes.
class SaleSearch {
 public:
  void serve(const Reader& reader, std::uint64_t edition, const Visit& visit) {
    auto& slot = indexes_[reader.group];
    const bool builds = !slot || slot->failed || slot->edition < edition;
    if (builds) slot = std::make_shared<Index>();
    const auto index = slot;
    index->last_use = ++uses_;
    if (indexes_.size() > kMostIndexes)
      indexes_.erase(std::ranges::min_element(indexes_, {}, [](const auto& each) { return each.second->last_use; }));
    if (index->ready) return respond(*index, visit);
    index->waiting.push_back(visit);
    if (!builds) return;
    index->edition = edition;
    read(reader, index, {});
  }

 private:
  struct Index {
    SearchIndex lots;
    std::uint64_t edition = 0;
    std::uint64_t last_use = 0;
    bool ready = false;
    bool failed = false;
    std::vector<Visit> waiting;
  };

  static void respond(const Index& index, const Visit& visit) {
    visit->answer(json_response(json_of(SearchResult{index.lots.find(visit->request.query["q"])})));
  }

  static void read(const Reader& reader, const std::shared_ptr<Index>& index, const std::string& after) {
    const Bytes question = wire::encode_as<sale::Question>(sale::AskDescribedLots{after});
    reader.ask(question, [reader, index](const client::Outcome& outcome) {
      const auto page = answer_in<sale::Lots, sale::Answer>(outcome);
      if (page && !page->lots.empty()) {
        for (const sale::LotEntry& lot : page->lots)
          index->lots.add(lot.terms.number, lot.terms.title + ' ' + lot.terms.maker,
                          lot.terms.category + ' ' + lot.terms.description);
        return read(reader, index, page->lots.back().terms.number);
      }
      index->ready = page.has_value();
      index->failed = !page;
      for (const Visit& visit : std::exchange(index->waiting, {}))
        page ? respond(*index, visit) : visit->answer(refusal_for(outcome));
    });
  }

  std::map<GroupId, std::shared_ptr<Index>> indexes_;
  std::uint64_t uses_ = 0;
};

void serve_search(const Call& call) {
  const Visit& visit = call.visit;
  auto* const search = &call.services.state<SaleSearch>();
  if (visit->request.query["q"].size() > kLongestQuery || visit->request.query.size() > 1)
    return visit->answer(refusal(
        400, "malformed", "invalid query: expected q=WORDS, of at most " + std::to_string(kLongestQuery) + " bytes"));
  find_sale(call.link(), visit, call.named.at("sale"), or_refuse(visit, [search, visit](const Reader& reader) {
              reader.view(or_refuse(visit, [search, visit, reader](const sale::SaleView& view) {
                search->serve(reader, view.edition, visit);
              }));
            }));
}

}  // namespace

void add_search_route(Routes& routes) {
  static constexpr Parameter kQuery[]{{.name = "q", .required = true}};
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/search",
                    .access = Access::anyone,
                    .summary = "Search the lots by number, title, maker, category and description",
                    .handle = serve_search,
                    .reply = json_body<SearchResult>(),
                    .parameters = kQuery,
                    .weight = kWeightOfBoard});
}

}  // namespace gavel::web
