// GET /api/sales
#include <algorithm>

#include "client/web/api/json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/list_query.hpp"
#include "client/web/storefront/routes.hpp"
#include "common/wire/sale/summary.hpp"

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
  WallTime archived = {};
  bool paused = false;
  GAVEL_FIELDS(sale, available, title, start, lots, planned, open, sold, draft, description, cover, closes, last_end,
               live, hammer, decimals, zone, archived, paused);
  static constexpr FieldNote kNotes[]{
      {"available", "False if the sale does not respond; ignore the other fields in that case"},
      {"cover", "The hash of the cover, or else of the first lot's photograph, or empty"},
      {"closes", "The first end of a lot that has not ended, or else of any lot"},
      {"live", "An auctioneer sells the lots"},
      {"zone", "The sale's time zone, or else the cluster's"},
      {"archived", "When the sale was archived, or 0"},
      {"paused", "Staff or a restore have paused the whole sale"}};
};

struct SaleList {
  std::vector<SaleBrief> sales = {};
  WallTime now = {};
  std::uint32_t total = 0;
  std::optional<std::uint32_t> next = {};
  bool outdated = false;
  GAVEL_FIELDS(sales, now, total, next, outdated);
  static constexpr FieldNote kNotes[]{
      {"total", "The number of matching sales on all pages"},
      {"next", "Pass it as from to get the next page; null on the last page"},
      {"outdated", "Sales may be missing, because the cluster is starting or has no quorum"}};
};

/// Reads one page of the list.
class SaleListing : public std::enable_shared_from_this<SaleListing> {
 public:
  SaleListing(const Call& call, ListQuery query)
      : link_(call.link()),
        visit_(call.visit),
        query_(std::move(query)),
        state_(visit_->request.query["state"]),
        only_(visit_->request.query["sale"]) {}

  void start() {
    if (!state_.empty() && state_ != "current" && state_ != "past")
      return visit_->answer(refusal(400, "malformed", "invalid state: expected current or past"));
    const auto found = or_refuse(visit_, [self = shared_from_this()](const std::vector<Reader>& readers) {
      for (const Reader& reader : readers)
        if (self->only_.empty() || self->only_ == reader.sale) self->readers_.push_back(reader);
      self->read_summaries();
    });
    link_.look(
        kDirectoryGroup, link_.sales_query(), 1s, [self = shared_from_this(), found](const client::Outcome& outcome) {
          if (is_outage(outcome)) return self->visit_->answer(refusal_for(outcome));
          self->outdated_ = is_outdated(outcome);
          self->state_ == "past" ? find_public_sales(self->link_, found) : find_sales(self->link_, self->visit_, found);
        });
  }

 private:
  using Summary = directory::SaleSummary;
  struct Entry {
    const Summary* summary = nullptr;
    bool draft = false;

    bool is_past() const { return !draft && summary->is_past(); }
  };

  static bool is_listed_before(const Entry& a, const Entry& b) {
    return b.is_past() && (!a.is_past() || a.summary->last_end > b.summary->last_end);
  }

  void read_summaries() {
    link_.look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSaleSummaries{}), 1s,
               [self = shared_from_this()](const client::Outcome& outcome) {
                 self->complete(answer_in<directory::SaleSummaries, directory::Answer>(outcome).value_or(
                     directory::SaleSummaries{}));
               });
  }

  /// Queries each sale that the gateway has not summarized, such as a draft.
  void complete(directory::SaleSummaries known) {
    summaries_.resize(readers_.size());
    const auto fill = [&](std::size_t at, const TextReady& ready) {
      const auto found = std::ranges::find(known.sales, readers_[at].group, &Summary::group);
      summaries_[at] = found != known.sales.end() ? std::move(*found) : Summary{readers_[at].sale};
      found != known.sales.end() || readers_[at].archived ? ready({}) : read_sale(at, ready);
    };
    gather(readers_.size(), {}, fill, [self = shared_from_this()](const std::string&) { self->read_archives(); });
  }

  void read_sale(std::size_t at, const TextReady& ready) {
    const auto on_view = [self = shared_from_this(), at, ready](const client::Outcome& outcome) {
      auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
      if (!view) return ready({});
      const auto on_lot = [self, at, ready, shown = *view](const client::Outcome& listed) {
        self->summaries_[at] = sale::summarize(self->readers_[at].group, shown,
                                               answer_in<sale::Lots, sale::Answer>(listed).value_or(sale::Lots{}));
        ready({});
      };
      if (view->presentation.cover) return on_lot({});
      self->readers_[at].look(wire::encode_as<sale::Question>(sale::AskLots{"", 1}), kBriefAge, on_lot);
    };
    readers_[at].look(wire::encode_as<sale::Question>(sale::AskSale{}), kBriefAge, on_view);
  }

  void read_archives() {
    if (!query_.archived || state_ == "current") return send(select({}));
    link_.archives().read(
        or_refuse(visit_, [self = shared_from_this()](
                              const ArchiveList::Shared& archives) { self->send(self->select(*archives)); }),
        Reader::kFresh);
  }

  bool is_wanted(const Entry& entry) const {
    const Summary& one = *entry.summary;
    return (one.archived == WallTime{} ? query_.unarchived : query_.archived) &&
           (state_.empty() || entry.is_past() == (state_ == "past")) && (only_.empty() || only_ == one.sale) &&
           (query_.words.empty() || query_.matches(one.sale + ' ' + one.title));
  }

  std::vector<Entry> select(const ArchiveList::Version& archives) const {
    std::vector<Entry> entries;
    // The two lists differ in age, so a sale that was just archived or restored can be in both.
    std::vector<const Summary*> duplicates;
    for (std::size_t at = 0; at < readers_.size(); ++at) {
      if (readers_[at].archived && (!summaries_[at].group || !query_.archived)) continue;
      if (const Summary* stored = archives.find(readers_[at].sale)) duplicates.push_back(stored);
      if (const Entry entry{&summaries_[at], readers_[at].visitor.has_value()}; is_wanted(entry))
        entries.push_back(entry);
    }
    if (!query_.is_given) return entries;
    std::ranges::stable_sort(entries, is_listed_before);
    const auto sorted = std::ssize(entries);
    for (const Summary& one : archives.sales)
      if (is_wanted({&one}) && std::ranges::count(duplicates, &one) == 0) entries.push_back({&one});
    std::inplace_merge(entries.begin(), entries.begin() + sorted, entries.end(), is_listed_before);
    return entries;
  }

  SaleBrief brief_of(const Entry& entry) const {
    const Summary& one = *entry.summary;
    return {.sale = one.sale,
            .available = one.group != GroupId{},
            .title = one.title.empty() ? one.sale : one.title,
            .start = one.start,
            .lots = one.lots,
            .planned = one.planned,
            .open = one.open,
            .sold = one.sold,
            .draft = entry.draft,
            .description = one.description,
            .cover = in_hex(one.cover),
            .closes = one.first_end,
            .last_end = one.last_end,
            .live = one.live,
            .hammer = one.hammer,
            .decimals = one.hammer.currency.exponent(),
            .zone = link_.zone_of(one.zone),
            .archived = one.archived,
            .paused = one.paused};
  }

  void send(const std::vector<Entry>& entries) const {
    // The home page also needs the past sales, which many houses lack.
    if (outdated_ && entries.empty() && state_ != "past") return visit_->answer(outdated_view());
    SaleList list{.now = link_.now(), .total = static_cast<std::uint32_t>(entries.size()), .outdated = outdated_};
    const std::size_t end = std::min(entries.size(), query_.from + query_.limit);
    for (std::size_t at = query_.from; at < end; ++at) list.sales.push_back(brief_of(entries[at]));
    if (end < entries.size()) list.next = static_cast<std::uint32_t>(end);
    visit_->answer(json_response(json_of(list)));
  }

  Link& link_;
  const Visit visit_;
  const ListQuery query_;
  const std::string state_;
  const std::string only_;
  bool outdated_ = false;
  std::vector<Reader> readers_;
  std::vector<Summary> summaries_;  ///< One for each reader. It has no group if the sale does not respond.
};

void list_sales(const Call& call) {
  if (auto query = ListQuery::of(call, false)) std::make_shared<SaleListing>(call, *std::move(query))->start();
}

}  // namespace

void add_sale_list_route(Routes& routes) {
  static constexpr Parameter kParameters[]{
      {"q", kStringSchema, "Only the sales whose ID or title has these words"},
      {"sale", kStringSchema, "Only the sale with this ID"},
      {"state", R"({"type": "string", "enum": ["current", "past"]})", "A sale is past once all its lots have ended"},
      {"archived", kArchivedSchema, "Whether to list archived sales (default: exclude)"},
      kFromParameter,
      kLimitParameter};
  routes.push_back({.method = "GET",
                    .path = "/api/sales",
                    .access = Access::anyone,
                    .summary = "List or search the sales; staff also get drafts",
                    .handle = list_sales,
                    .reply = json_body<SaleList>(),
                    .parameters = kParameters,
                    .weight = kWeightOfBoard});
}

}  // namespace gavel::web
