#include "node/house/sale/sale_book.hpp"

#include <algorithm>
#include <charconv>

#include "common/base/check.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/receipt.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::sale {
namespace {

struct BiddersRecord {
  std::vector<Bidder> bidders;
  GAVEL_FIELDS(bidders);
};

void add_once(std::vector<LotIndex>& lots, LotIndex index) {
  const auto at = std::ranges::lower_bound(lots, index);
  if (at == lots.end() || *at != index) lots.insert(at, index);
}

/// Most catalogues count from 1. Returns 0 for a lot number that does not begin with a digit.
LotIndex likely_place(std::string_view number) {
  LotIndex place = 0;
  std::from_chars(number.data(), number.data() + number.size(), place);
  return place;
}

}  // namespace

SaleBook::SaleBook(Terms terms) : signer_(signer_for(terms.secret)) {
  record_.founded = wire::encode(terms);
  record_.terms = std::move(terms);
}

std::string SaleBook::invoice_name(std::uint32_t number) const {
  return sale::invoice_name(terms().sale, record_.restores, number);
}

// ---- lots -------------------------------------------------------------------------------------------------------

std::optional<LotIndex> SaleBook::find(std::string_view number) const {
  if (number.size() > kMaxLotNumber) return {};
  const LotIndex place = likely_place(number);
  if (place != 0 && place <= lots_.size() && lots_[place - 1]->terms().number == number) return place - 1;
  const auto found = by_key_.find(lot_key(number));
  return found == by_key_.end() ? std::nullopt : std::optional(found->second);
}

const Lot* SaleBook::likely_lot(std::string_view number) const {
  const LotIndex place = likely_place(number);
  return place != 0 && place <= lots_.size() ? lots_[place - 1].get() : nullptr;
}

LotIndex SaleBook::add(LotTerms terms) {
  const auto index = static_cast<LotIndex>(lots_.size());
  const bool fresh = by_number_.try_emplace(terms.number, index).second;
  by_key_.emplace(lot_key(terms.number), index);
  GAVEL_CHECK(fresh && index < kMaxLots, "a new lot has a number of its own, and there is room for it");
  lots_.push_back(std::make_unique<Lot>(std::move(terms), record_.terms));
  record_.lots = lots_.size();
  return index;
}

void SaleBook::forget(LotIndex index) {
  ++changes_;
  const Lot& lot = *lots_[index];
  if (const auto due = lot.due()) due_.erase({*due, index});
  for (const auto& [paddle, amount] : lot.claims()) committed_[paddle] -= amount;
  if (const Paddle buyer = lot.record().buyer; !std::ranges::binary_search(lot.paddles(), buyer))
    std::erase(lots_of_[buyer], index);
}

void SaleBook::note(LotIndex index) {
  const Lot& lot = *lots_[index];
  if (const auto due = lot.due()) due_.insert({*due, index});
  for (const auto& [paddle, amount] : lot.claims()) committed_[paddle] += amount;
  if (lot.record().buyer != 0) add_once(lots_of_[lot.record().buyer], index);
}

void SaleBook::post_notices(LotIndex index, const LotView& before) {
  const LotView after = lot(index).view(now());
  // An offer with a later deadline is announced like a new one.
  LotView earlier = before;
  if (has(level_, Feature::released_lots) && after.offered_to != 0 && after.end > before.end) earlier.offered_to = 0;
  NoticeBoard::Change changed{index, lot(index), earlier, after};
  if (has(level_, Feature::person_bids)) changed.leaders_paddles = paddles_with_same_owner(after.leader);
  notices_.post(record_.now, changed);
}

LotView SaleBook::take(LotIndex index, const Offer& offer, const LotView& before) {
  Lot& lot = *lots_[index];
  __builtin_prefetch(lots_of_[offer.paddle].data());
  const Paddle leader = lot.is_sealed() ? offer.paddle : lot.standing().leader;
  const auto count = [&](Amount sign) {
    committed_[offer.paddle] += sign * lot.claim(offer.paddle);
    if (leader != offer.paddle) committed_[leader] += sign * lot.claim(leader);
  };
  const auto was_due = lot.due();
  const std::size_t paddles = lot.paddles().size();
  count(-1);
  lot.take(offer);
  count(1);
  ++offers_;
  if (lot.paddles().size() != paddles) add_once(lots_of_[offer.paddle], index);
  if (const auto due = lot.due(); due != was_due) {
    if (was_due) due_.erase({*was_due, index});
    if (due) due_.insert({*due, index});
  }
  LotView after = lot.view(now());
  notices_.post(record_.now, {index, lot, before, after, &offer});
  return after;
}

std::optional<std::pair<WallTime, LotIndex>> SaleBook::next_due() const {
  if (due_.empty() || is_paused()) return {};
  return *due_.begin();
}

// ---- bidders ----------------------------------------------------------------------------------------------------

Paddle SaleBook::paddle_of(const std::string& name) const {
  const auto found = paddles_.find(name);
  return found == paddles_.end() ? paddle_of_person(people::id_in(name)) : found->second;
}

Paddle SaleBook::paddle_of_person(std::uint64_t person) const {
  auto found = paddles_of_people_.find(person);
  if (found == paddles_of_people_.end()) found = paddles_of_people_.find(record_.parties.resolve(person));
  return found == paddles_of_people_.end() ? 0 : found->second;
}

void SaleBook::record_merges(const PersonLinks& links) {
  PartyRecord& parties = record_.parties;
  const std::uint64_t into = parties.resolve(links.person);
  for (const std::uint64_t merged : links.merged_ids) {
    const std::uint64_t id = parties.resolve(merged);
    if (id == into) continue;
    for (MergedId& earlier : parties.merges)
      if (earlier.into == id) earlier.into = into;
    parties.merges.insert(std::ranges::lower_bound(parties.merges, id, {}, &MergedId::id), MergedId{id, into});
    owners_.merge(id, into);
  }
}

void SaleBook::index_owner(Paddle paddle) {
  const Bidder& one = bidder(paddle);
  if (one.holder() != 0)
    owners_.assign(paddle, {record_.parties.resolve(one.holder()), {}});
  else
    owners_.assign(paddle, {0, one.key.kind == PartyKind::account ? one.key.name : std::string()});
}

bool SaleBook::is_in_use(Paddle paddle) const {
  return !lots_of(paddle).empty() ||
         std::ranges::any_of(lots_, [paddle](const auto& lot) { return lot->record().floor == paddle; });
}

Paddle SaleBook::put_bidder(Bidder bidder) {
  const Paddle known = paddle_of(bidder.name);
  const Paddle paddle = known != 0 ? known : lowest_free_;
  set_bidder(paddle, std::move(bidder));
  return paddle;
}

void SaleBook::set_bidder(Paddle paddle, Bidder bidder) {
  ++changes_;
  bidders_piece_.reset();
  if (paddle > bidders_.size()) {
    bidders_.resize(paddle);
    committed_.resize(std::size_t{paddle} + 1);
    lots_of_.resize(std::size_t{paddle} + 1);
  }
  Bidder& stored = bidders_[paddle - 1];
  paddles_.erase(stored.name);
  paddles_of_people_.erase(stored.person);
  stored = std::move(bidder);
  index_owner(paddle);
  if (!stored.name.empty()) paddles_[stored.name] = paddle;
  if (stored.person != 0) paddles_of_people_[stored.person] = paddle;
  lowest_free_ = std::min(lowest_free_, paddle);
  // A number that is blocked without a holder is retired. Only staff can assign it.
  while (has_paddle(lowest_free_) || (lowest_free_ <= bidders_.size() && bidders_[lowest_free_ - 1].blocked))
    ++lowest_free_;
}

// ---- snapshots --------------------------------------------------------------------------------------------------

void SaleBook::append_to(RopeBuilder& snapshot) const {
  append_record(snapshot.text(), wire::encode(record_));
  if (!bidders_piece_) {
    Bytes piece;
    append_record(piece, wire::encode(BiddersRecord{bidders_}));
    bidders_piece_ = share(std::move(piece));
  }
  snapshot.add(bidders_piece_);
  for (const auto& lot : lots_) lot->append_to(snapshot);
  notices_.append_to(snapshot);
  billing_.append_to(snapshot);
  pictures_.append_to(snapshot);
  galleries_.append_to(snapshot);
}

Result<std::unique_ptr<SaleBook>> SaleBook::read_from(RecordReader& reader) {
  auto record = reader.next_as<SaleRecord>();
  if (!record) return tl::unexpected<Error>(record.error());
  if (auto sound = check_terms(record->terms); !sound) return tl::unexpected<Error>(sound.error());
  const auto is_lot = [&](LotIndex index) { return index < record->lots; };
  const auto is_step = [&](const DeskStep& step) { return is_lot(step.lot); };
  if (record->lots > kMaxLots || (record->live && !is_lot(*record->live)) || record->steps.size() > kMaxUndo ||
      !std::all_of(record->steps.begin(), record->steps.end(), is_step) || record->notes.size() > kMaxNotes)
    return fail("the snapshot exceeds the limits of a sale");
  for (const WallTime time : {record->paused, record->clerk, record->now})
    if (time.micros < 0 || time.micros >= std::int64_t{1} << 60U) return fail("the snapshot contains an invalid time");
  auto bidders = reader.next_as<BiddersRecord>();
  if (!bidders) return tl::unexpected<Error>(bidders.error());
  if (bidders->bidders.size() > kMaxBidders) return fail("the snapshot contains too many bidders");
  auto book = std::make_unique<SaleBook>(record->terms);
  for (const auto& bidder : bidders->bidders) {
    if (book->paddles_.contains(bidder.name) || book->paddle_of_person(bidder.person) != 0 || bidder.limit < 0 ||
        bidder.limit > kMaxAmount)
      return fail("the snapshot contains an invalid bidder");
    book->set_bidder(static_cast<Paddle>(book->bidders() + 1), bidder);
  }
  for (LotIndex index = 0; index < record->lots; ++index) {
    auto lot = Lot::read_from(reader, book->terms(), book->bidders());
    if (!lot) return tl::unexpected<Error>(lot.error());
    if (!book->by_number_.try_emplace((*lot)->terms().number, index).second)
      return fail("the snapshot contains two lots with the same number");
    book->by_key_.emplace(lot_key((*lot)->terms().number), index);
    book->lots_.push_back(*std::move(lot));
    book->note(index);
    book->offers_ += book->lot(index).record().offers;
    for (const Paddle paddle : book->lot(index).paddles()) add_once(book->lots_of_[paddle], index);
  }
  auto read = book->notices_.read_from(reader, book->size());
  if (read) read = book->billing_.read_from(reader, *book);
  if (read) read = book->pictures_.read_from(reader);
  if (read) read = book->galleries_.read_from(reader, record->galleries, book->size());
  if (read) read = check_presentation(record->presentation);
  if (!read) return fail(read.error().message);
  if (record->live && book->lot(*record->live).state() != State::open &&
      book->lot(*record->live).state() != State::paused)
    return fail("the snapshot's live lot is not open");
  // The lots point to the book's terms, so the assignment must leave those unchanged.
  record->terms = book->record_.terms;
  book->record_ = *std::move(record);
  // The merges were not known when the bidders were added.
  for (Paddle paddle = 1; paddle <= book->bidders(); ++paddle) book->index_owner(paddle);
  return book;
}

}  // namespace gavel::sale
