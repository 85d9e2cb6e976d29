#include "node/house/sale/lot.hpp"

#include <algorithm>
#include <atomic>

#include "common/base/check.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/proof.hpp"

namespace gavel::sale {
namespace {

constexpr std::size_t kOffersPerLink = 32;
constexpr std::size_t kCacheLine = 64;

void prefetch_bytes(const void* first, std::size_t size) {
  for (std::size_t at = 0; at < size; at += kCacheLine) __builtin_prefetch(static_cast<const char*>(first) + at);
  // Without this, GCC treats the function as having no side effects, and removes the calls to it.
  std::atomic_signal_fence(std::memory_order_seq_cst);
}

bool raises_own_maximum(const Offer& offer, Paddle leader) {
  return offer.maximum && offer.paddle != 0 && offer.paddle == leader;
}

}  // namespace

Lot::Lot(LotTerms terms, const Terms& sale) : sale_(&sale) {
  record_.terms = std::move(terms);
  key_ = proof_key(sale.secret, record_.terms.number, 0);
  record_.chain = chain_begin(key_, record_.terms.number);
  reckon();
}

LotRecord& Lot::touch() {
  piece_.reset();
  return record_;
}

void Lot::reckon() {
  reckoning_ = begin_reckoning(record_.terms, sale_->steps, record_.start);
  shown_ = 0;
  left_.clear();
  effects_.clear();
  replay_.reset();
  highest_.clear();
  highest_from_ = 0;
  for (const auto& offer : offers())
    if (!is_voided(offer.ordinal)) count(offer);
}

/// Returns false if the high bidder only raised their own maximum bid, which must stay hidden from others.
bool Lot::count(const Offer& offer) {
  const bool shows = !raises_own_maximum(offer, reckoning_->is_sealed() ? 0 : reckoning_->standing().leader);
  reckoning_->take(offer);
  if (state() == State::planned) left_[offer.paddle] = std::max(left_[offer.paddle], offer.amount);
  if (shows) ++shown_;
  return shows;
}

/// Derives the result of an ended lot from its valid bids.
void Lot::settle() {
  auto& record = touch();
  record.entered = false;
  if (is_knocked_down()) record.calls = 0;
  const auto standing = reckoning_->standing();
  const Paddle buyer = standing.offer == record.floor_bid ? record.floor : standing.leader;
  const bool sold = standing.met && buyer != 0 && !record.unsold;
  record.buyer = sold ? buyer : 0;
  record.price = sold ? standing.price : 0;
  record.state = sold ? State::sold : State::passed;
}

/// A lot that is bought from the floor stays open until the hammer, because the buyer's paddle is not known before.
void Lot::close_if_bought(WallTime now) {
  if (reckoning_->is_sealed()) return;
  if (const auto standing = reckoning_->standing(); standing.ended && standing.leader != 0) close(now);
}

// ---- queries ----------------------------------------------------------------------------------------------------

bool Lot::is_voided(std::uint64_t ordinal) const {
  return std::binary_search(record_.voided.begin(), record_.voided.end(), ordinal) && !broken(Mistake::keeps_voided);
}

Bytes Lot::chain_at(std::uint64_t ordinal) const {
  const std::uint64_t link = (ordinal - 1) / kOffersPerLink;
  Bytes chain = links_.substr(link * kHashBytes, kHashBytes);
  std::uint64_t hashed = link * kOffersPerLink + 1;
  const auto key_of = [this](std::uint32_t round) { return proof_key(sale_->secret, terms().number, round); };
  const auto& notes = record_.notes;
  auto note = std::ranges::lower_bound(notes, hashed, {}, &Note::bids);
  Bytes key = key_of(note == notes.begin() ? 0 : std::prev(note)->round);
  for (; hashed < ordinal; ++hashed) {
    for (; note != notes.end() && note->bids == hashed; ++note) {
      key = key_of(note->round);
      chain = chain_next(key, chain, *note);
    }
    chain = chain_next(key, chain, offers()[hashed]);
  }
  return chain;
}

void Lot::prefetch() const { prefetch_bytes(this, sizeof *this); }

void Lot::prefetch_parts() const {
  prefetch_bytes(reckoning_.get(), 4 * kCacheLine);
  prefetch_bytes(history_.end(), 2 * kCacheLine);
  __builtin_prefetch(key_.data());
  __builtin_prefetch(record_.chain.data());
  __builtin_prefetch(paddles_.data());
}

BidEffect Lot::effect_of(std::uint64_t ordinal) const {
  if (reckoning_->is_sealed()) return {};
  if (!replay_) replay_ = begin_reckoning(record_.terms, sale_->steps, record_.start);
  while (effects_.size() < ordinal) {
    const Offer& offer = offers()[effects_.size()];
    BidEffect& effect = effects_.emplace_back();
    if (is_voided(offer.ordinal)) continue;
    const Standing before = replay_->standing();
    replay_->take(offer);
    const Standing after = replay_->standing();
    effect = {after.price, !raises_own_maximum(offer, before.leader) || after.price != before.price,
              after.leader != offer.paddle};
  }
  return effects_[ordinal - 1];
}

Amount Lot::enough(WallTime now) const {
  if (state() == State::planned) return terms().start_price.minor;
  return record_.ask != 0 ? record_.ask : reckoning_->enough(now);
}

Judgement Lot::judge(const Offer& offer) const {
  const Amount least = enough(offer.time);
  // Before the lot opens, the reply must not reveal the maximum bids of others.
  if (state() != State::planned) return reckoning_->judge(offer, least);
  if (left_.contains(offer.paddle) && offer.amount <= left_.at(offer.paddle)) return Judgement::own_maximum;
  return offer.amount >= least ? Judgement::good : Judgement::too_low;
}

std::optional<WallTime> Lot::due() const {
  if (record_.offered_to != 0 && !is_offer_held()) return record_.until;
  if (state() == State::planned && record_.end != WallTime{}) return record_.start;
  if (state() == State::open && !record_.live) return record_.end;
  return {};
}

Amount Lot::claim(Paddle paddle) const {
  if (state() == State::sold) return paddle == record_.buyer && !broken(Mistake::forgets_won) ? record_.price : 0;
  if (state() == State::planned)
    return left_.contains(paddle) ? std::min(left_.at(paddle), terms().buy_now != 0 ? terms().buy_now : kMaxAmount) : 0;
  return has_ended(state()) ? 0 : reckoning_->claim(paddle);
}

std::vector<std::pair<Paddle, Amount>> Lot::claims() const {
  std::vector<std::pair<Paddle, Amount>> all;
  if (state() == State::sold) {
    all.emplace_back(record_.buyer, claim(record_.buyer));
  } else if (!has_ended(state())) {
    for (const Paddle paddle : state() == State::planned ? paddles_ : reckoning_->claimants())
      all.emplace_back(paddle, claim(paddle));
  }
  return all;
}

Amount Lot::highest_of(Paddle paddle) const {
  const auto find = [this](Paddle one) {
    return std::ranges::lower_bound(highest_, one, {}, &std::pair<Paddle, Amount>::first);
  };
  for (; highest_from_ < history_.size(); ++highest_from_) {
    const Offer& offer = offers()[highest_from_];
    if (is_voided(offer.ordinal)) continue;
    auto at = find(offer.paddle);
    if (at == highest_.end() || at->first != offer.paddle) at = highest_.emplace(at, offer.paddle, 0);
    at->second = reckoning_->is_sealed() ? offer.amount : std::max(at->second, offer.amount);
  }
  const auto at = find(paddle);
  return at != highest_.end() && at->first == paddle ? at->second : 0;
}

Fate Lot::fate_of(Paddle paddle) const {
  if (record_.offered_to == paddle) return Fate::offered;
  if (state() == State::sold) return record_.buyer == paddle ? Fate::won : Fate::lost;
  if (has_ended(state())) return Fate::lost;
  if (state() == State::planned || is_sealed()) return Fate::waits;
  return reckoning_->standing().leader == paddle ? Fate::leads : Fate::outbid;
}

std::optional<std::pair<Paddle, Amount>> Lot::next_bidder(std::span<const Paddle> out) const {
  // Replay the bids without the excluded bidders, and without a buy-now price that would stop the replay early.
  LotTerms terms = record_.terms;
  terms.buy_now = 0;
  const auto others = begin_reckoning(terms, sale_->steps, record_.start);
  const auto is_out = [out](Paddle paddle) { return paddle == 0 || std::ranges::count(out, paddle) > 0; };
  for (const auto& offer : offers())
    if (!is_voided(offer.ordinal) && !is_out(offer.paddle)) others->take(offer);
  const auto standing = others->standing();
  if (standing.offer == 0) return {};
  return std::pair(standing.leader, offers()[standing.offer - 1].amount);
}

LotView Lot::view(WallTime now) const {
  LotView view;
  view.number = terms().number;
  view.state = state();
  view.price = terms().start_price;
  view.start = record_.start;
  view.end = has_ended(state()) ? record_.closed : record_.end;
  view.calls = record_.calls;
  view.offered_to = record_.offered_to;
  if (!has_ended(state())) view.enough = enough(state() == State::paused ? record_.paused : now);
  if (terms().reserve != 0) view.reserve = Reserve::untold;
  if (state() == State::planned || is_sealed()) return view;
  const auto standing = reckoning_->standing();
  view.bids = shown_;
  view.leader = state() == State::sold ? record_.buyer : standing.leader;
  view.price.minor = state() == State::sold ? record_.price : standing.price;
  if (terms().reserve != 0 && !record_.entered) view.reserve = standing.met ? Reserve::met : Reserve::not_met;
  if (terms().kind == Kind::dutch && !has_ended(state())) view.price.minor = view.enough;
  if (record_.offered_to != 0) {
    view.price.minor = record_.price;
    view.end = record_.until;
  }
  return view;
}

Outcome Lot::outcome() const {
  const auto& r = record_;
  Outcome outcome{r.terms, r.state, r.start, r.voided, r.buyer, r.price, r.offered_on, r.entered};
  outcome.terms.seller.clear();
  outcome.terms.live.reset();  // Older programs must be able to check the proof.
  outcome.terms.picture_files.reset();
  outcome.terms.billing.commission.reset();
  outcome.terms.billing.ownership = Ownership::consigned;
  if (r.state == State::withdrawn) outcome.voided.clear();  // Withdrawal implies that all bids are void.
  return outcome;
}

Story Lot::proof() const {
  Story story{terms().number, record_.notes, outcome(), {}, record_.chain};
  for (std::uint32_t round = 0; round <= record_.round; ++round)
    story.keys.push_back(proof_key(sale_->secret, terms().number, round));
  return story;
}

Story Lot::story() const {
  if (has_ended(state())) return proof();
  Story story{terms().number, record_.notes, {}, {}, {}};
  for (auto& note : story.notes) note = without_proof(std::move(note));
  return story;
}

// ---- changes ----------------------------------------------------------------------------------------------------

void Lot::correct(LotTerms terms) {
  touch().terms = std::move(terms);
  reckon();
}

void Lot::schedule(WallTime start, WallTime end) {
  touch().start = start;
  record_.end = end;
  record_.delay = {};
}

void Lot::set_end(WallTime end) {
  touch().end = end;
  record_.delay = {};
  if (record_.latest != WallTime{}) record_.latest = end + sale_->cap;
}

void Lot::open(WallTime now, WallTime end) {
  auto& record = touch();
  // The old key may have been disclosed when the lot ended, so the new bids need a new key to stay private.
  if (has_ended(record.state)) key_ = proof_key(sale_->secret, terms().number, ++record.round);
  if (has_ended(record.state)) record.unreleased = false;
  if (end != record.end) record.delay = {};
  record.state = State::open;
  record.live = end == WallTime{};
  record.start = now;
  record.end = end;
  record.latest = sale_->cap == Duration{} || record.live ? WallTime{} : end + sale_->cap;
  record.closed = record.paused = {};
  record.buyer = record.offered_to = 0;
  record.unsold = record.offered_on = record.entered = record.billed = record.awaits_invoice = false;
  record.until = {};
  record.price = record.ask = 0;
  record.calls = 0;
  record.short_outages = record.early_outages = {};
  record.out.clear();
  reckon();
  close_if_bought(now);  // An earlier maximum bid may reach the buy-now price.
}

void Lot::back_to_planned() {
  auto& record = touch();
  record.state = State::planned;
  record.live = false;
  record.start = {};
  reckon();
  record.ask = 0;
  record.calls = 0;
}

BytesView Lot::keep(const Offer& offer) {
  const auto at = std::lower_bound(paddles_.begin(), paddles_.end(), offer.paddle);
  if (offer.paddle != 0 && (at == paddles_.end() || *at != offer.paddle)) paddles_.insert(at, offer.paddle);
  return history_.add(offer);
}

void Lot::take(Offer offer) {
  auto& record = touch();
  record.offers = offer.ordinal = history_.size() + 1;
  extend_chain(key_, record.chain, keep(offer));
  if ((offer.ordinal - 1) % kOffersPerLink == 0) links_ += record.chain;
  const Amount price = record.live ? standing().price : 0;
  const bool shows = count(offer);
  if (record.state != State::open) return;
  if (record.live && (shows || standing().price != price)) {
    record.ask = 0;
    record.calls = 0;
  }
  if (terms().kind == Kind::english && !record.live && (shows || broken(Mistake::raise_extends))) {
    WallTime end = offer.time + sale_->window;
    if (record.latest != WallTime{} && !broken(Mistake::no_cap)) end = std::min(end, record.latest);
    record.end = std::max(record.end, end);
  }
  close_if_bought(offer.time);
}

void Lot::void_offer(std::uint64_t ordinal) {
  auto& voided = touch().voided;
  voided.insert(std::lower_bound(voided.begin(), voided.end(), ordinal), ordinal);
  record_.ask = 0;
  reckon();
  if (has_ended(state()) && (!record_.entered || broken(Mistake::void_drops_entry))) settle();
}

void Lot::close(WallTime now, Paddle paddle) {
  auto& record = touch();
  record.closed = now;
  record.short_outages = record.early_outages = {};
  record.delay = {};
  if (paddle != 0) {
    record.floor = paddle;
    record.floor_bid = standing().offer;
  }
  settle();
}

void Lot::pass(WallTime now) {
  auto& record = touch();
  record.closed = now;
  record.unsold = true;
  settle();
}

void Lot::withdraw(WallTime now) {
  pass(now);
  record_.state = State::withdrawn;
  record_.offered_to = 0;
  record_.until = {};
  record_.voided.clear();
  for (const auto& offer : offers()) record_.voided.push_back(offer.ordinal);
  reckon();
}

void Lot::cancel_sale(std::span<const Paddle> buyers_paddles) {
  auto& record = touch();
  std::vector<std::uint64_t> voided;
  for (const Offer& offer : offers()) {
    const Paddle bidder = offer.ordinal == record.floor_bid ? record.floor : offer.paddle;
    if (std::ranges::count(buyers_paddles, bidder) > 0 || is_voided(offer.ordinal)) voided.push_back(offer.ordinal);
  }
  record.voided = std::move(voided);
  record.unsold = true;
  reckon();
  settle();
}

void Lot::enter_result(WallTime now, Paddle buyer, Amount price) {
  auto& record = touch();
  // The bids of a lot that never opened stay private.
  if (record.state == State::planned) record.unsold = true;
  if (record.state != State::sold) record.closed = now;
  // Reopening the lot must not bring back a wrong paddle.
  if (record.state == State::sold && record.floor == record.buyer && standing().leader == 0) record.floor = buyer;
  record.state = State::sold;
  record.buyer = buyer;
  record.price = price;
  record.entered = true;
}

void Lot::knock_down(WallTime now) {
  if (!broken(Mistake::bids_after_hammer)) pause(now);
  touch().calls = kKnockedDown;
}

void Lot::pause(WallTime now) {
  touch().state = State::paused;
  record_.paused = now;
}

void Lot::resume(WallTime now) {
  const Duration pause = now - record_.paused;
  touch().state = State::open;
  record_.paused = {};
  if (is_knocked_down()) record_.calls = 0;
  if (!broken(Mistake::pause_costs_time)) shift(pause);
}

void Lot::shift(Duration by) {
  touch();
  const auto move = [by](WallTime& time) {
    if (time != WallTime{}) time = time + by;
  };
  move(record_.until);
  if (has_ended(state())) return;
  move(record_.end);
  move(record_.latest);
  const bool falls = terms().kind == Kind::dutch;
  if (falls || state() == State::planned) move(record_.start);
  if (falls) reckon();
}

void Lot::offer_to(Paddle next, Amount price, WallTime until) {
  auto& record = touch();
  for (const Paddle paddle : {record.buyer, record.offered_to})
    if (paddle != 0) record.out.push_back(paddle);
  record.state = State::passed;
  record.buyer = 0;
  record.offered_on = true;
  record.entered = record.unreleased = false;
  record.offered_to = next;
  record.price = price;
  record.until = until;
}

void Lot::answer(bool takes) {
  auto& record = touch();
  if (takes) {
    record.state = State::sold;
    record.buyer = record.offered_to;
  } else {
    record.out.push_back(record.offered_to);
    record.price = 0;
  }
  record.offered_to = 0;
  record.until = {};
}

void Lot::ask(Amount amount) { touch().ask = amount; }
void Lot::set_calls(std::uint32_t calls) { touch().calls = calls; }

const Note& Lot::add(Note note) {
  auto& record = touch();
  note.bids = history_.size();
  note.round = record.round;
  note.outcome = outcome_hash(key_, outcome());
  record.chain = chain_next(key_, record.chain, note);
  return record.notes.emplace_back(std::move(note));
}

// ---- snapshots --------------------------------------------------------------------------------------------------

void Lot::append_to(RopeBuilder& snapshot) const {
  if (!piece_) {
    RopeBuilder piece;
    append_record(piece.text(), wire::encode(record_));
    history_.append_to(piece);
    piece_ = std::move(piece).finish();
  }
  snapshot.add(*piece_);
}

/// Validates a lot from a snapshot. Other code assumes that sums cannot overflow, and that paddles and bids exist.
Result<void> Lot::check(std::size_t bidders) const {
  const auto is_amount = [](Amount amount) { return amount >= 0 && amount <= kMaxAmount; };
  const auto is_bidder = [bidders](Paddle paddle) { return paddle <= bidders; };
  const auto is_time = [](WallTime time) { return time.micros >= 0 && time.micros < std::int64_t{1} << 60U; };
  const auto& r = record_;
  if (!is_amount(r.price) || r.ask < 0 || r.ask > 2 * kMaxAmount || !is_bidder(r.buyer) || !is_bidder(r.floor) ||
      !is_bidder(r.offered_to) || !std::all_of(r.out.begin(), r.out.end(), is_bidder) || r.out.size() > bidders)
    return fail("an amount or paddle is out of range");
  for (const WallTime time : {r.start, r.end, r.latest, r.paused, r.closed, r.until})
    if (!is_time(time)) return fail("a time is out of range");
  if (r.chain.size() != kHashBytes || r.round > r.notes.size()) return fail("the hash chain is invalid");
  if (r.notes.size() > 2 * kMaxNotes) return fail("too many notes");
  if ((r.state == State::sold) != (r.buyer != 0)) return fail("the state and the buyer do not match");
  if (r.offered_to != 0 && r.state != State::passed) return fail("an offer is pending, but the lot is not passed");
  for (std::size_t i = 0; i < r.voided.size(); ++i)
    if (r.voided[i] == 0 || r.voided[i] > r.offers || (i > 0 && r.voided[i] <= r.voided[i - 1]))
      return fail("the list of voided bids is invalid");
  for (std::size_t i = 0; i < history_.size(); ++i)
    if (offers()[i].ordinal != i + 1 || !is_bidder(offers()[i].paddle) || !is_amount(offers()[i].amount) ||
        !is_time(offers()[i].time))
      return fail("a bid is out of range");
  return {};
}

Result<std::unique_ptr<Lot>> Lot::read_from(RecordReader& reader, const Terms& sale, std::size_t bidders) {
  auto record = reader.next_as<LotRecord>();
  if (!record) return tl::unexpected<Error>(record.error());
  if (auto sound = check_lot(record->terms, sale); !sound) return tl::unexpected<Error>(sound.error());
  const std::string which = "lot " + record->terms.number + " of the snapshot: ";
  if (record->offers > kMaxOffers) return fail(which + "too many bids");
  auto lot = std::make_unique<Lot>(record->terms, sale);
  lot->record_ = *std::move(record);
  while (lot->history_.size() < lot->record_.offers) {
    const auto bytes = reader.next();
    if (!bytes) return tl::unexpected<Error>(bytes.error());
    wire::Cursor cursor(*bytes);
    for (Offer offer; !cursor.done(); lot->keep(offer))
      if (!wire::take(cursor, offer) || lot->history_.size() == lot->record_.offers)
        return fail(which + "a bid is invalid");
  }
  if (auto sound = lot->check(bidders); !sound) return fail(which + sound.error().message);
  std::size_t walked = 0;
  const auto held = walk_chain(lot->proof(), lot->offers(), [&](const Bytes& chain) {
    if (walked++ % kOffersPerLink == 0) lot->links_ += chain;
  });
  if (!held) return fail(which + held.error().message);
  lot->key_ = proof_key(sale.secret, lot->terms().number, lot->record_.round);
  lot->reckon();
  lot->history_.forget_decoded();
  return lot;
}

}  // namespace gavel::sale
