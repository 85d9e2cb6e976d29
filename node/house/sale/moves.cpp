// A sale as the source and as the target of a move. The source gives up a lot before anything is sent, and gets it back
// only when the target has made a final decision not to sell it.
#include "node/house/sale/moves.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/house/ledger/fingerprint.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/shop/account.hpp"
#include "node/house/sale/consignments.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

using handover::LotMove;
using handover::MoveState;

constexpr const char* kLotRecalled = "the lot was recalled";

template <class Records>
auto* with_move_key(Records& records, const std::string& key) {
  const auto found = std::ranges::find_if(records, [&key](const auto& one) { return one.move.key == key; });
  return found == records.end() ? nullptr : &*found;
}

bool is_open_without_bids(const Lot& lot) {
  return lot.state() == State::open && !lot.record().live && lot.size() == 0;
}

Bytes to_staff(const Done& done) { return wire::encode_as<Reply>(done); }
Bytes decision(std::string refusal = {}) {
  return wire::encode_as<handover::Reply>(handover::MoveReply{std::move(refusal)});
}

}  // namespace

/// Applies one command.
class SaleService::Mover {
 public:
  Mover(SaleService& sale, const Context& context, Events& events)
      : sale_(sale), book_(*sale.book_), moves_(book_.record().moves), context_(context), events_(events) {}

  // As the source.

  Bytes on(const handover::MoveLots& command) {
    if (auto why = why_invalid(command); !why.empty())
      return to_staff(refused("move_invalid"_code, "cannot move the lots: " + why));
    for (std::size_t i = 0; i < std::min(command.lots.size(), command.lot_ids.size()); ++i)
      if (const auto same = check_identity(book_, command.lots[i], command.lot_ids[i]); !same)
        return to_staff(refused(same.error()));
    std::map<LotIndex, handover::Destination> lots;
    for (std::size_t i = 0; i < command.lots.size(); ++i) {
      const std::string& number = command.lots[i];
      handover::Destination to = command.to;
      if (!command.numbers.empty()) to.number = command.numbers[i];
      const auto index = book_.find(number);
      if (!index) return to_staff(refused("there is no lot " + gavel::quoted(number), Verdict::unknown_lot));
      const Departure* earlier = departure_of(moves_.departures, number);
      const bool repeats =
          earlier && earlier->move.to.sale == to.sale && earlier->move.state != MoveState::recalling &&
          (to.number.empty() ||
           compare_lot_numbers(to.number, earlier->move.to.number.empty() ? number : earlier->move.to.number) == 0);
      if (auto why = repeats ? "" : why_fixed(*index, !to.sale.empty()); !why.empty())
        return to_staff(refused("lot_not_movable"_code, std::move(why)));
      lots.emplace(*index, std::move(to));
    }
    for (const auto& [index, to] : lots) {
      if (Departure* earlier = departure_of(moves_.departures, book_.lot(index).terms().number))
        deliver_again(*earlier);
      else
        depart(index,
               book_.terms().sale + '/' + moves_.epoch + '/' + std::to_string(context_.time.micros) + '/' +
                   std::to_string(moves_.departures.size()) +
                   (moves_.renumbered ? move_key_suffix(book_.lot(index)) : ""),
               to, 0);
    }
    return to_staff({});
  }

  Bytes on(const handover::RecallLot& recall) {
    if (const auto same = check_identity(book_, recall.lot, recall.lot_id); !same)
      return to_staff(refused(same.error()));
    Departure* departure = is_lot_number(recall.lot) ? departure_of(moves_.departures, recall.lot) : nullptr;
    if (departure == nullptr)
      return to_staff(refused("lot_not_moved"_code,
                              "cannot recall lot " + gavel::quoted(recall.lot) +
                                  ": it has not left this sale. See gavel sale moves " + book_.terms().sale,
                              book_.find(recall.lot) ? Verdict::refused : Verdict::unknown_lot));
    if ((departure->recorded == 0 && departure->move.item == 0) || broken(Mistake::recall_needs_no_reply))
      advance(*departure, MoveState::recalled);
    else if (departure->move.state != MoveState::recalling)
      advance(*departure, MoveState::recalling);
    return to_staff({});
  }

  Bytes on(const handover::ClaimLot& claim) {
    const auto index = book_.find(claim.lot);
    if (!index || book_.lot(*index).terms().number != claim.lot) return decision("the sale has no such lot");
    if (Departure* earlier = departure_of(moves_.departures, claim.lot); earlier && earlier->move.to.sale.empty()) {
      deliver_again(*earlier);
      return decision();
    }
    const std::string key = book_.terms().sale + '/' + claim.lot + "/item/" + std::to_string(claim.item);
    if (with_move_key(moves_.departures, key) != nullptr) return decision(kLotRecalled);
    std::string why = why_fixed(*index);
    if (why.empty()) depart(*index, key, {}, claim.item);
    return decision(std::move(why));
  }

  Bytes on(const handover::TargetReplied& reply) {
    Departure* departure = with_move_key(moves_.departures, reply.key);
    if (departure == nullptr || departure->move.version != reply.version || !awaits_target(departure->move.state) ||
        (reply.undelivered && departure->recorded != 0))
      return decision();
    if (reply.item != 0) departure->move.item = reply.item;
    if (departure->move.state == MoveState::moving)
      advance(*departure, reply.refusal.empty() ? MoveState::moved : MoveState::refused, reply.refusal);
    else
      advance(*departure, reply.refusal.empty() ? MoveState::recalled : MoveState::moved, reply.refusal);
    return decision();
  }

  Bytes on(const handover::MovesRecorded& recorded) {
    for (const LotMove& move : recorded.moves)
      if (Departure* departure = with_move_key(moves_.departures, move.key))
        departure->recorded = std::max(departure->recorded, std::min(move.version, departure->move.version));
    return decision();
  }

  // As the target.

  Bytes on(const handover::TakeLot& take) {
    if (moved_on(take.move.key) != nullptr) return decision();
    if (const Arrival* known = with_move_key(moves_.arrivals, take.move.key)) return decision(known->refusal);
    // Both conditions are permanent, so these refusals need no record.
    if (is_archived()) return decision("sale " + book_.terms().sale + " is archived");
    if (moves_.arrivals.size() >= Moves::kMost)
      return decision("sale " + book_.terms().sale + " has reached its limit of moves");
    Arrival arrival{take.move, take.move.to.number.empty() ? take.terms.number : take.move.to.number};
    if (const auto imported = imported_as(take.terms, arrival.lot)) {
      adopt(take, *imported);
      if (!book_.galleries().of(*imported).empty()) arrival.photos = take.photos;
    } else {
      arrival.refusal = admit(take, arrival.lot);
    }
    if (!arrival.refusal.empty()) arrival.lot.clear();
    return decision(moves_.arrivals.emplace_back(std::move(arrival)).refusal);
  }

  Bytes on(const handover::TakePhotos& take) {
    Arrival* arrival = with_move_key(moves_.arrivals, take.key);
    const auto index = arrival ? book_.find(arrival->lot) : std::nullopt;
    if (!index || !arrival->refusal.empty() || arrival->photos != take.offset) return decision();
    arrival->photos += static_cast<std::uint32_t>(take.photos.size());
    if (auto all = changed_photos(book_.galleries().of(*index), take.photos, true, context_.level))
      book_.set_photos(*index, *std::move(all));
    events_.push_back({wire::encode_as<Event>(SaleNews{{context_.slot, context_.time, "catalogue changed", {}}})});
    return decision();
  }

  Bytes on(const handover::GiveUpLot& give_up) {
    const std::string& id = book_.terms().sale;
    if (const LotMove* onward = moved_on(give_up.key))
      return decision("it has moved on to " + place_of(onward->to) + ". First run gavel lot recall " + id + '/' +
                      onward->lot);
    const Arrival* arrival = with_move_key(moves_.arrivals, give_up.key);
    if (const auto index = arrival ? book_.find(arrival->lot) : std::nullopt)
      if (const std::string why = why_in_demand(book_.lot(*index)); !why.empty())
        return decision("lot " + id + '/' + arrival->lot + ' ' + why + ". Withdraw that lot or cancel its sale first");
    surrender(give_up.key);
    return decision();
  }

  Bytes on(const handover::ImportsChecked& checked) {
    if (checked.count <= moves_.imported.size()) moves_.checked = std::max(moves_.checked, checked.count);
    return decision();
  }

  // After a restore.

  Bytes on(const handover::RecoverMoves& recover) {
    for (const LotMove& move : recover.moves) {
      if (broken(Mistake::restore_forgets_moves)) break;
      if (move.sale == book_.terms().sale)
        recover_departure(move);
      else if (!is_away(move.state))
        surrender(move.key);
    }
    if (recover.last && recover.epoch == epoch_of(book_)) moves_.epoch = recover.epoch;
    return decision();
  }

 private:
  bool is_archived() const { return book_.record().archived != WallTime{}; }

  std::string why_invalid(const handover::MoveLots& command) const {
    const handover::Destination& to = command.to;
    if (command.lots.empty() || command.lots.size() > handover::kMovesPerMessage)
      return "name between 1 and " + std::to_string(handover::kMovesPerMessage) + " lots";
    if (to.sale == book_.terms().sale) return "they are already in this sale. To offer one again, use gavel lot reopen";
    if (!to.sale.empty() && !is_item_id(to.sale)) return gavel::quoted(to.sale) + " is not a valid sale ID";
    if (!to.number.empty() && (command.lots.size() > 1 || !is_lot_number(to.number)))
      return "a new number applies to one lot, and must be a lot number such as 12A";
    if (!command.numbers.empty() &&
        (command.numbers.size() != command.lots.size() || to.sale.empty() || !to.number.empty() ||
         !std::ranges::all_of(command.numbers, [](const std::string& number) { return is_lot_number(number); })))
      return "give each lot one number in the other sale, such as 12A";
    if (to.sale.empty() && (to.price <= 0 || to.price > kMaxAmount))
      return "the price must be above 0 and at most " + format({kMaxAmount, book_.terms().limit.currency});
    if (!is_user_text(to.lister, to.sale.empty() ? 1 : 0, shop::kMaxAccountBytes))
      return "the listing account is invalid";
    return {};
  }

  /// Empty if the lot can leave.
  std::string why_fixed(LotIndex index, bool to_sale = false) const {
    const Lot& lot = book_.lot(index);
    const std::string subject = "cannot move lot " + lot.terms().number;
    if (auto why = why_gone(book_, lot.terms().number); !why.empty()) return why;
    if (lot.state() == State::sold)
      return subject + ": it is sold. If the buyer returns it or does not pay, run gavel lot cancel " +
             book_.terms().sale + '/' + lot.terms().number;
    if (const auto why = why_in_demand(lot); !why.empty() && !(to_sale && is_open_without_bids(lot)))
      return subject + ": it " + why + ". A lot can move before it has bids, or after it has ended unsold";
    if (lot.record().notes.size() >= kMaxNotes) return subject + ": its audit trail is full";
    return moves_.departures.size() < Moves::kMost ? "" : subject + ": the sale has reached its limit of moves";
  }

  /// The note is public, so it does not name the other sale, which may be a draft.
  void note(LotIndex index, const char* what) {
    if (!is_archived()) sale_.tell(context_, index, events_, Note{context_.slot, context_.time, what, {}});
  }

  /// Afterwards the lot has ended without a buyer, and the clerk cannot undo that.
  void take_off_sale(LotIndex index, const char* what) {
    const Lot& lot = book_.lot(index);
    if (lot.state() == State::planned || !why_in_demand(lot).empty())
      book_.change(index, [this](Lot& one) { one.withdraw(context_.time); });
    std::erase_if(book_.record().steps, [index](const DeskStep& step) { return step.lot == index; });
    note(index, what);
  }

  void hold(Departure& departure, LotIndex index) {
    const bool to_shop = departure.move.to.sale.empty();
    departure.was_planned = book_.lot(index).state() == State::planned || is_open_without_bids(book_.lot(index));
    // The ledger then learns of a later match of the lot's seller.
    if (to_shop && !is_archived()) book_.billing().link().started = true;
    take_off_sale(index, to_shop ? "moved to the shop" : "moved to another sale");
  }

  void release(const Departure& departure) {
    const auto index = book_.find(departure.move.lot);
    if (!index || departure.detached || !why_gone(book_, departure.move.lot).empty()) return;
    if (departure.was_planned && !is_archived())
      book_.change(*index, [this](Lot& lot) {
        const WallTime start = lot.record().start;
        const WallTime end = lot.record().end;
        lot.open(context_.time, {});
        lot.back_to_planned();
        if (end > context_.time) lot.schedule(std::max(start, context_.time), end);
      });
    note(*index, "move cancelled");
  }

  void depart(LotIndex index, std::string key, const handover::Destination& to, std::uint64_t item) {
    LotMove move{std::move(key), book_.terms().sale, book_.lot(index).terms().number, to, context_.time};
    move.item = item;
    if (to.sale.empty()) move.consignment = consignment_of(book_, book_.lot(index).terms());
    if (const auto arrival = std::ranges::find(moves_.arrivals, move.lot, &Arrival::lot);
        arrival != moves_.arrivals.end())
      move.follows = arrival->move.key;
    hold(moves_.departures.emplace_back(Departure{std::move(move)}), index);
  }

  void advance(Departure& departure, MoveState state, const std::string& reason = {}) {
    departure.move.state = state;
    departure.move.reason = reason;
    ++departure.move.version;
    book_.billing().link().touch();  // An archiving that the ledger has approved must be checked again.
    if (!is_away(state)) release(departure);
  }

  void deliver_again(Departure& departure) {
    if (departure.move.state == MoveState::moved) advance(departure, MoveState::moving);
  }

  /// The move's number does not name its lot here. The lot must not sell, and a lot with that number must stay.
  void recover_detached(const LotMove& move, std::optional<LotIndex> moved) {
    if (moved) take_off_sale(*moved, move.to.sale.empty() ? "moved to the shop" : "moved to another sale");
    Departure& departure =
        moves_.departures.emplace_back(Departure{.move = move, .recorded = move.version, .detached = true});
    if (move.state == MoveState::moving) advance(departure, MoveState::recalling);
  }

  void recover_departure(const LotMove& move) {
    Departure* known = with_move_key(moves_.departures, move.key);
    if (known != nullptr && known->detached) return;
    if (known == nullptr && is_away(move.state) && !is_archived()) {
      sale_.prefetched_ = {};
      if (const auto moved = restore_number_for(book_, move); moved != book_.find(move.lot))
        return recover_detached(move, moved);
    }
    const bool lacks_terms = known == nullptr || known->move.consignment != move.consignment;
    const bool was_away = known != nullptr && is_away(known->move.state);
    if (known == nullptr) known = &moves_.departures.emplace_back(Departure{move});
    known->recorded = std::max(known->recorded, move.version);
    if (move.version < known->move.version) return;
    known->move = move;
    const auto index = book_.find(move.lot);
    if (was_away && !is_away(move.state)) release(*known);
    if (index && !was_away && is_away(move.state)) hold(*known, *index);
    const auto is_later = [&move](const Departure& one) {
      return one.move.lot == move.lot && one.move.consignment && one.move.started > move.started;
    };
    if (index && lacks_terms && move.consignment && !is_archived() && std::ranges::none_of(moves_.departures, is_later))
      correct(*index, with_consignment(book_, book_.lot(*index).terms(), *move.consignment));
    // The restore lost the lot itself, so there is nothing to deliver.
    if (!index && move.state == MoveState::moving) advance(*known, MoveState::recalling);
  }

  /// The move that took away the lot that arrived under this key.
  const LotMove* moved_on(const std::string& key) const {
    for (const Departure& departure : moves_.departures)
      if (departure.move.follows == key && is_away(departure.move.state)) return &departure.move;
    return nullptr;
  }

  void correct(LotIndex index, const LotTerms& terms) {
    if (terms == book_.lot(index).terms()) return;
    book_.change(index, [&terms](Lot& lot) { lot.correct(terms); });
    ++book_.record().edition;
    book_.billing().link().touch();
    if (book_.lot(index).state() != State::planned) note(index, "consignment terms corrected");
  }

  /// The lot with this number, if an import has already added the object that is arriving.
  std::optional<LotIndex> imported_as(const LotTerms& arriving, const std::string& number) const {
    const auto index = book_.find(number);
    const bool matches = index && std::ranges::count(moves_.imported, number, &ImportedLot::lot) > 0 &&
                         std::ranges::count(moves_.arrivals, number, &Arrival::lot) == 0 &&
                         departure_of(moves_.departures, number) == nullptr &&
                         fingerprint_of(book_.lot(*index).terms()) == fingerprint_of(arriving);
    return matches ? index : std::nullopt;
  }

  /// The lot keeps its imported terms, but takes the original's seller, even if another party now has that name.
  void adopt(const handover::TakeLot& take, LotIndex index) {
    LotTerms terms = book_.lot(index).terms();
    const PartyKey& owner = take.consignment.lot.consignor.key;
    const PartyKey entered = seller_key(book_, terms.seller);
    if (entered != owner && (entered.kind != PartyKind::name || owner.kind != PartyKind::name))
      terms.seller = adopt_seller(book_, terms.seller, owner, take.move.sale);
    const std::string& own = take.terms.billing.tax_treatment;
    const std::string& treatment = own.empty() ? take.consignment.terms.tax_treatment : own;
    if (terms.billing.tax_treatment.empty() && treatment != book_.terms().tax_treatment)
      terms.billing.tax_treatment = treatment;
    correct(index, terms);
  }

  /// Adds the lot, or returns why it cannot.
  std::string admit(const handover::TakeLot& take, const std::string& number) {
    const Terms& here = book_.terms();
    if (book_.find(number) || departure_of(moves_.departures, number) != nullptr)
      return "sale " + here.sale + " already has a lot " + number + ". Choose another number with --number";
    if (book_.galleries().photos() + take.photos > kMaxSalePhotos)
      return "sale " + here.sale + " has no room for the lot's photographs. Remove some first";
    LotTerms terms = take.terms;
    terms.number = number;
    terms.seller = adopt_seller(book_, terms.seller, take.consignment.lot.consignor.key, take.move.sale);
    if (terms.billing.tax_treatment.empty()) terms.billing.tax_treatment = take.consignment.terms.tax_treatment;
    const Done done = std::get<Done>(sale_.put_lots(context_, {std::move(terms)}, {}, false, events_));
    book_.billing().link().touch();
    return done.message;
  }

  void surrender(const std::string& key) {
    Arrival* arrival = with_move_key(moves_.arrivals, key);
    if (arrival == nullptr && moves_.arrivals.size() < Moves::kMost)
      moves_.arrivals.push_back({{key}, {}, kLotRecalled});
    if (arrival == nullptr || !arrival->refusal.empty()) return;
    arrival->refusal = kLotRecalled;
    const auto index = book_.find(arrival->lot);
    if (!index) return;
    if (!is_archived()) book_.change(*index, [this](Lot& one) { one.withdraw(context_.time); });
    take_off_sale(*index, "returned to its earlier sale");
  }

  SaleService& sale_;
  SaleBook& book_;
  Moves& moves_;
  const Context& context_;
  Events& events_;
};

Bytes SaleService::on_handover(const Context& context, BytesView bytes, Events& events) {
  const wire::Decoded<handover::Command> command(bytes, context.level);
  if (!command)
    return wire::encode_as<Reply>(
        with_code("malformed"_code, Refused{"invalid sale command: " + command.error().message}));
  if (context.session && !command.get_if<handover::MoveLots>() && !command.get_if<handover::RecallLot>())
    return to_staff(refused("nodes_only"_code, "only a node can send this command"));
  if (!knows_its_moves(*book_) && !command.get_if<handover::RecoverMoves>())
    return to_staff(
        refused("the sale was restored, and is asking the ledger which lots have moved; try again", Verdict::busy));
  ++book_->record().moves.changes;
  return std::visit([&](const auto& one) { return Mover(*this, context, events).on(one); }, *command);
}

}  // namespace gavel::sale
