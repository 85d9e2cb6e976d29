// GET /api/account/bids. Everything that concerns the bidder is read with the bidder's login, and is never cached.
#include <algorithm>

#include "client/web/api/log_in.hpp"
#include "client/web/door.hpp"
#include "client/web/feed/lot_json.hpp"
#include "client/web/gather.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/list_query.hpp"
#include "client/web/storefront/routes.hpp"
#include "client/web/storefront/terms_cache.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

/// The schema BidsInSale, without its lots.
struct BidsHeading {
  std::string sale = {};
  std::string title = {};
  bool available = false;
  std::string currency = {};
  std::int64_t decimals = 0;
  std::string zone = {};
  sale::Paddle paddle = 0;
  sale::Amount limit = 0;
  sale::Amount committed = 0;
  std::vector<sale::Restore> restores = {};
  bool archived = false;
  WallTime paused = {};
  GAVEL_FIELDS(sale, title, available, currency, decimals, zone, paddle, limit, committed, restores, archived, paused);
};

/// Each lot of a sale::Mine as the response encodes it, from which its JSON is written.
std::vector<BytesView> encoded_lots_of_mine(BytesView response) {
  constexpr int kFieldsBeforeLots = 3;
  wire::Cursor cursor(response);
  std::size_t count = 0;
  if (!cursor.array(count) || !cursor.skip() || !cursor.array(count)) return {};
  for (int i = 0; i < kFieldsBeforeLots; ++i)
    if (!cursor.skip()) return {};
  if (!cursor.array(count)) return {};
  std::vector<BytesView> lots(count);
  for (BytesView& lot : lots) {
    const std::size_t before = cursor.left();
    if (!cursor.skip()) return {};
    lot = response.substr(response.size() - before, before - cursor.left());
  }
  return lots;
}

/// Reads one bidder's lots in one sale. The result is empty if the sale does not belong in the list.
class BidsInSale : public std::enable_shared_from_this<BidsInSale> {
 public:
  BidsInSale(TermsCache& cache, Reader reader, wire::Visitor bidder, ListQuery query, TextReady ready)
      : cache_(cache),
        reader_(std::move(reader)),
        bidder_(std::move(bidder)),
        query_(std::move(query)),
        ready_(std::move(ready)),
        heading_{.sale = reader_.sale, .title = reader_.sale, .archived = reader_.archived} {
    describe({});
  }

  /// This query is linearizable, so it sees every acknowledged bid.
  void read(std::uint32_t from) {
    Reader{reader_.link, reader_.group, {}, bidder_}.ask(
        wire::encode_as<sale::Question>(sale::AskMine{bidder_.credential.account, from}),
        [self = shared_from_this()](const client::Outcome& outcome) { self->on_page(outcome); });
  }

 private:
  void describe(const sale::SaleView& view) {
    if (!view.terms.title.empty()) heading_.title = view.terms.title;
    heading_.currency = view.terms.limit.currency.code();
    heading_.decimals = view.terms.limit.currency.exponent();
    heading_.zone = reader_.link->zone_of(view.terms.zone);
    heading_.restores = view.restores;
    heading_.paused = view.paused;
  }

  void on_page(const client::Outcome& outcome) {
    auto page = answer_in<sale::Mine, sale::Answer>(outcome);
    if (!page) return is_outage(outcome) || reader_.archived ? finish(false) : ready_({});
    if (page->paddle == 0) return ready_({});
    page_ = *std::move(page);
    encoded_page_ = outcome.body;
    reader_.view([self = shared_from_this()](const auto& view) {
      if (!view) return self->finish(false);
      self->describe(*view);
      self->read_terms(view->edition);
    });
  }

  void read_terms(std::uint64_t edition) {
    if (!query_.words.empty()) {
      std::erase_if(page_.lots, [this](const sale::MyLot& lot) {
        return !query_.matches(heading_.title + ' ' + lot.view.number + ' ' + lot.title);
      });
      encoded_page_ = wire::encode_as<sale::Answer>(page_);
    }
    // The lots of a draft are not public.
    const auto terms =
        reader_.visitor ? std::make_shared<TermsCache::Lots>() : cache_.of(bus::steady_now(), reader_.group, edition);
    sale::AskListedLots missing;
    for (const sale::MyLot& lot : page_.lots)
      if (!terms->contains(lot.view.number)) missing.lots.push_back(lot.view.number);
    if (missing.lots.empty()) return add_lots(*terms);
    // The gateway's replica has just served the previous query, so a local read is as fresh.
    reader_.ask_locally(wire::encode_as<sale::Question>(missing),
                        [self = shared_from_this(), terms](const client::Outcome& outcome) {
                          if (const auto listed = answer_in<sale::Lots, sale::Answer>(outcome))
                            for (const sale::LotEntry& lot : listed->lots)
                              if (std::string& json = (*terms)[lot.terms.number]; json.empty())
                                append_listed_lot(json, lot);
                          self->add_lots(*terms);
                        });
  }

  /// A lot whose terms could not be read has only its number and title.
  void add_lots(const TermsCache::Lots& terms) {
    constexpr std::size_t kUsualLotBytes = 1024;
    const std::vector<BytesView> encoded = encoded_lots_of_mine(encoded_page_);
    if (encoded.size() != page_.lots.size()) return finish(false);
    lots_.reserve(lots_.size() + kUsualLotBytes * encoded.size());
    for (std::size_t i = 0; i < encoded.size(); ++i) {
      const sale::MyLot& lot = page_.lots[i];
      if (!lots_.empty()) lots_ += ',';
      append_json(lots_, default_shape<sale::MyLot>(), encoded[i]);
      lots_.back() = ',';
      lots_ += R"("terms":)";
      if (const auto known = terms.find(lot.view.number); known != terms.end()) {
        lots_ += known->second;
      } else {
        sale::LotEntry bare;
        bare.terms.number = lot.view.number;
        bare.terms.title = lot.title;
        append_listed_lot(lots_, bare);
      }
      lots_ += '}';
    }
    if (page_.next) return read(*page_.next);
    lots_.empty() && !query_.words.empty() ? ready_({}) : finish(true);
  }

  void finish(bool available) {
    heading_.available = available;
    heading_.paddle = page_.paddle;
    heading_.limit = page_.limit;
    heading_.committed = page_.committed;
    if (!available) lots_.clear();
    std::string start = json_of(heading_);
    start.back() = ',';
    lots_.insert(0, start + R"("lots":[)").append("]}");
    ready_(std::move(lots_));
  }

  TermsCache& cache_;
  const Reader reader_;
  const wire::Visitor bidder_;
  const ListQuery query_;
  const TextReady ready_;
  BidsHeading heading_;
  sale::Mine page_;
  Bytes encoded_page_;
  std::string lots_;
};

/// Reads one page. A position counts the bidder's unarchived sales first, and then the archived ones.
class OwnBids : public std::enable_shared_from_this<OwnBids> {
 public:
  OwnBids(const Call& call, ListQuery query)
      : link_(call.link()),
        door_(call.services.door),
        terms_(call.services.state<TermsCache>()),
        visit_(call.visit),
        metadata_{&link_, kDirectoryGroup, {}, visitor_of(visit_->request)},
        query_(std::move(query)),
        position_(query_.from) {}

  void start() {
    metadata_.ask_locally(wire::encode_as<directory::Question>(directory::AskOwnSales{}),
                          [self = shared_from_this()](const client::Outcome& outcome) { self->on_own_sales(outcome); });
  }

 private:
  /// A search ends its page after this many archives, even if it has found nothing.
  static constexpr std::size_t kMaxArchivesInPage = 32;
  /// A gateway may have room for only a few large archives.
  static constexpr std::size_t kConcurrentArchives = 4;
  /// Room for what finish() appends, so that it does not copy the list.
  static constexpr std::size_t kEndBytes = 64;

  void try_every_sale() {
    find_session(link_, visit_->request, or_refuse(visit_, [self = shared_from_this()](const customers::SessionNow&) {
                   find_sales(self->link_, self->visit_, or_refuse(self->visit_, [self](std::vector<Reader> sales) {
                                std::erase_if(sales, [](const Reader& one) { return one.archived; });
                                self->begin_with(std::move(sales));
                              }));
                 }));
  }

  void on_own_sales(const client::Outcome& outcome) {
    auto own = answer_in<directory::OwnSales, directory::Answer>(outcome);
    if (!own) return is_outage(outcome) ? visit_->answer(refusal_for(outcome)) : try_every_sale();
    if (query_.is_given)
      std::ranges::stable_sort(own->sales, std::greater(), [](const directory::OwnSale& one) {
        return std::pair(one.ended == WallTime{}, one.ended);
      });
    std::vector<Reader> sales;
    sales.reserve(own->sales.size());
    for (const directory::OwnSale& one : own->sales)
      sales.push_back({&link_, one.group, one.sale, one.draft ? metadata_.visitor : std::nullopt});
    begin_with(std::move(sales));
  }

  void begin_with(std::vector<Reader> sales) {
    if (query_.unarchived) sales_ = std::move(sales);
    advance();
  }

  void advance() {
    const std::size_t room = query_.limit - found_;
    if (position_ < sales_.size()) {
      if (room == 0) return finish(true);
      const auto batch = std::span(sales_).subspan(position_, std::min(room, sales_.size() - position_));
      return read(batch, batch.size(), false);
    }
    if (!query_.archived) return finish(false);
    const bool is_long = query_.limit != ListQuery::kUnlimited && archives_read_ >= kMaxArchivesInPage;
    const directory::AskArchives ask{
        .offset = static_cast<std::uint32_t>(position_ - sales_.size()),
        .limit = static_cast<std::uint32_t>(is_long ? 0 : std::min(room, kConcurrentArchives)),
        .own = true};
    metadata_.ask_locally(wire::encode_as<directory::Question>(ask),
                          [self = shared_from_this()](const client::Outcome& outcome) { self->on_archives(outcome); });
  }

  void on_archives(const client::Outcome& outcome) {
    // Without the archived sales, a download of the bidder's data would be incomplete.
    if (is_outage(outcome)) return visit_->answer(refusal_for(outcome));
    const auto page = answer_in<directory::Archives, directory::Answer>(outcome).value_or(directory::Archives{});
    const bool is_last = position_ + page.cards.size() >= sales_.size() + page.total;
    if (page.cards.empty()) return finish(!is_last);
    std::vector<Reader> batch;
    for (const directory::ArchiveCard& card : page.cards)
      if (std::ranges::count(sales_, card.sale, &Reader::sale) == 0)
        batch.push_back({.link = &link_, .group = card.group, .sale = card.sale, .archived = true});
    archives_read_ += page.cards.size();
    visit_->allow(6 * Link::kTimeout);
    read(batch, page.cards.size(), is_last);
  }

  void read(std::span<const Reader> batch, std::size_t positions, bool is_last) {
    position_ += positions;
    charge_for_sales(door_, visit_, batch.size());
    const auto self = shared_from_this();
    const auto read_sale = [&](std::size_t at, const TextReady& ready) {
      std::make_shared<BidsInSale>(terms_, batch[at], visitor_of(visit_->request), query_,
                                   [self, ready](std::string json) {
                                     if (!json.empty()) ++self->found_;
                                     ready(std::move(json));
                                   })
          ->read(0);
    };
    gather(batch.size(), ",", read_sale, [self, is_last](const std::string& json) {
      self->json_.reserve(self->json_.size() + json.size() + kEndBytes);
      if (!json.empty()) self->json_.append(self->json_.ends_with('[') ? "" : ",").append(json);
      is_last ? self->finish(false) : self->advance();
    });
  }

  void finish(bool has_more) {
    json_ += R"(],"now":)" + std::to_string(millis_of(link_.now())) + R"(,"next":)" +
             (has_more ? std::to_string(position_) : "null") + '}';
    visit_->answer(json_response(std::move(json_)));
  }

  Link& link_;
  Door& door_;
  TermsCache& terms_;
  const Visit visit_;
  const Reader metadata_;
  const ListQuery query_;
  std::vector<Reader> sales_;  ///< Those that are not archived.
  std::size_t position_;
  std::size_t found_ = 0;
  std::size_t archives_read_ = 0;
  std::string json_ = R"({"sales":[)";
};

void serve_own_bids(const Call& call) {
  if (!LogIn::of(call.visit->request)) return call.visit->answer(without_log_in());
  if (auto query = ListQuery::of(call, true)) std::make_shared<OwnBids>(call, *std::move(query))->start();
}

}  // namespace

void add_own_bids_route(Routes& routes) {
  static constexpr Parameter kParameters[]{
      {"q", kStringSchema, "Only the lots whose number, title or sale's title has these words"},
      {"archived", kArchivedSchema, "Whether to list archived sales (default: include)"},
      kFromParameter,
      kLimitParameter};
  routes.push_back({.method = "GET",
                    .path = "/api/account/bids",
                    .access = Access::login,
                    .summary = "List your bids in all sales",
                    .handle = serve_own_bids,
                    .reply = json_body("AccountBids"),
                    .parameters = kParameters,
                    .weight = kWeightOfBoard});
}

}  // namespace gavel::web
