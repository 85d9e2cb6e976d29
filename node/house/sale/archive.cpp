#include "node/house/sale/archive.hpp"

#include <algorithm>

#include "common/base/utf8.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/office.hpp"
#include "node/directory/archives.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::sale {
namespace {

std::string card_description(const std::string& text) {
  constexpr std::string_view kEllipsis = "…";
  if (text.size() <= directory::kMaxCardDescription) return text;
  return std::string(utf8_prefix(text, directory::kMaxCardDescription - kEllipsis.size())).append(kEllipsis);
}

/// When the last lot closed, or the sale was last restored. Returns nothing until a lot has closed and all have ended.
std::optional<WallTime> finished_at(const SaleBook& book) {
  WallTime last;
  for (LotIndex i = 0; i < book.size(); ++i) {
    const LotRecord& lot = book.lot(i).record();
    if (!has_ended(lot.state)) return {};
    if (lot.state != State::withdrawn) last = std::max(last, lot.closed);
  }
  if (last == WallTime{}) return {};
  return book.record().restores.empty() ? last : std::max(last, book.record().restores.back().time);
}

/// Sends the same command as staff do, so the sale and the ledger refuse it until everything is settled.
class ArchiveJobs final : public outbox::Sequence {
 public:
  explicit ArchiveJobs(const SaleService& sale) : Sequence({1s}), sale_(sale) {}

 private:
  static constexpr Duration kCheckInterval = 6h;

  void begin(const outbox::View& view) override {
    if (view.directory == nullptr) return;
    const Duration after = view.directory->archive_after;
    if (after == Duration() || view.time < checked_ + std::min(after, kCheckInterval)) return;
    checked_ = view.time;
    const SaleBook& book = sale_.book();
    if (book.record().archived != WallTime{} || !book.billing().link().requests.empty()) return;
    if (const auto finished = finished_at(book); !finished || view.time < *finished + after) return;
    if (!has(view.level, Feature::cluster_rules)) return request({});
    if (!view.is_open(ServiceKind::ledger)) return request({.is_automatic = true});
    ask(ServiceKind::ledger, wire::encode_as<ledger::OfficeQuestion>(ledger::AskSaleEntries{book.terms().sale}),
        [this](const outbox::View& /*view*/, BytesView bytes) {
          const wire::Decoded<ledger::OfficeAnswer> answer(bytes);
          if (const auto* entries = answer.get_if<ledger::SaleEntries>())
            request({.has_charges = !entries->extras.empty(), .is_automatic = true});
        });
  }

  void request(const Archive& archive) {
    send(ServiceKind::sale, wire::encode_as<Command>(archive),
         [](const outbox::View& /*view*/, BytesView /*reply*/) {});
  }

  const SaleService& sale_;
  WallTime checked_;
};

}  // namespace

std::optional<directory::ArchiveSummary> summarize_archive(const SaleService& sale, GroupId group) {
  // The card comes from the public view, so it cannot show more than the sale does.
  const wire::Decoded<Answer> response(
      sale.query(wire::encode_as<Question>(Query{wire::encode_as<Question>(AskSale{})})));
  const auto* view = response.get_if<SaleView>();
  if (view == nullptr || view->archived == WallTime{}) return {};
  const SaleBook& book = sale.book();
  directory::ArchiveCard card{.sale = view->terms.sale,
                              .group = group,
                              .title = view->terms.title,
                              .description = card_description(view->presentation.description),
                              .start = view->start,
                              .first_end = view->first_end,
                              .last_end = view->last_end,
                              .closed = view->closed,
                              .archived = view->archived,
                              .lots = static_cast<std::uint32_t>(book.size()),
                              .sold = view->lots.at(static_cast<std::size_t>(State::sold)),
                              .hammer = {view->hammer, view->terms.limit.currency},
                              .zone = view->terms.zone,
                              .cover = view->presentation.cover};
  if (!card.cover && book.size() > 0)
    if (const Photos& photos = book.galleries().of(book.by_number().begin()->second); !photos.empty())
      card.cover = photos.front();
  std::vector<PartyKey> holders;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (book.has_paddle(paddle)) holders.push_back(holder_of(book, paddle).key);
  return directory::ArchiveSummary{std::move(card), bidder_filter(holders)};
}

bool has_unfinished_moves(const SaleBook& book) {
  return std::ranges::any_of(book.record().moves.departures, [](const Departure& one) {
    return awaits_target(one.move.state) || one.recorded < one.move.version;
  });
}

std::size_t memory_overhead(const SaleBook& book) {
  // A test compares these sizes with the allocator's count.
  constexpr std::size_t kPerSale = 16'384;
  constexpr std::size_t kPerLot = 2'304;
  constexpr std::size_t kPerPhoto = 1'024;
  constexpr std::size_t kPerBid = 256;
  constexpr std::size_t kPerBidder = 512;
  return kPerSale + kPerLot * book.size() + kPerPhoto * book.galleries().photos() + kPerBid * book.offers() +
         kPerBidder * book.bidders();
}

Paddle archived_paddle_of(const SaleBook& book, const AccountLinks& login) {
  const auto is_own = [&](Paddle paddle) {
    if (!book.has_paddle(paddle)) return false;
    const auto later = std::ranges::find(login.holders, paddle, &SaleParty::paddle);
    const bool is_reassigned = later != login.holders.end() && later->succeeds(holder_of(book, paddle));
    const PartyKey key = is_reassigned ? later->key : after_merges(book, stored_key(book.bidder(paddle)));
    if (key.kind == PartyKind::person) return std::ranges::count(login.people, key.person) > 0;
    // A paddle from before feature level 4 may have only a name, which another user could register later.
    return key == PartyKey::of_account(login.account) &&
           (!rests_on_name(book.bidder(paddle)) || (later != login.holders.end() && later->key == key) ||
            login.created <= book.record().archived);
  };
  if (const Paddle named = book.paddle_of(login.account); is_own(named)) return named;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (is_own(paddle)) return paddle;
  return 0;
}

void SaleService::reopen(Slot slot, WallTime now) {
  if (std::exchange(book_->record().archived, {}) == WallTime{}) return;
  book_->billing().link().documents.clear();
  book_->billing().link().touch();
  Events unsent;
  push_note({slot, now, {}, {}}, "reopened", "restored from the archive", unsent);
}

std::unique_ptr<outbox::Source> archive_jobs(const SaleService& sale) { return std::make_unique<ArchiveJobs>(sale); }

}  // namespace gavel::sale
