// Deletes and renumbers the lots of a draft. No bidder has seen them, so nothing enters the audit trail.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/base/digest.hpp"
#include "common/house/ledger/fingerprint.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// The new number of each lot that changes. It is empty for a lot that is deleted.
using NewNumbers = std::map<LotIndex, std::string>;

Result<void> check_lots_editable(const SaleBook& book) {
  // Notices refer to lots by their position.
  if (book.notices().last() != 0)
    return fail("sale_has_bids"_code, "cannot delete or renumber lots: bidding has begun. Withdraw a lot instead");
  if (book.record().live)
    return fail("lot_on_desk"_code,
                "cannot delete or renumber lots while one is on the clerk's desk. Undo that call first");
  if (book.is_paused()) return fail("sale_paused"_code, "the sale is paused: resume it first");
  if (!knows_its_moves(book) || !why_still_moving(book).empty())
    return fail("edit_conflict"_code, "cannot delete or renumber lots while lots are moving. Try again in a moment");
  return {};
}

Result<void> add_new_number(const SaleBook& book, const std::string& number, const std::string& to,
                            NewNumbers& numbers) {
  const auto index = book.find(number);
  if (!index) return fail("unknown_lot"_code, "there is no lot " + gavel::quoted(number));
  const Lot& lot = book.lot(*index);
  if (to == lot.terms().number) return {};
  const std::string subject = (to.empty() ? "cannot delete lot " : "cannot renumber lot ") + lot.terms().number;
  if (lot.record().offers != 0 || lot.state() == State::sold)
    return fail("lot_has_bids"_code, subject + ": it has bids. Withdraw it instead");
  if (const Departure* gone = departure_of(book.record().moves.departures, number); gone && gone->move.to.sale.empty())
    return fail("lot_moved"_code, subject + ": it is in the shop. Recall it first");
  if (!to.empty() && lot.state() != State::planned && lot.state() != State::open)
    return fail("not_open"_code, subject + ": it is " + std::string(words_for(lot.state())) +
                                     ". Only planned and open lots can get another number");
  if (!numbers.emplace(*index, to).second) return fail("lot_number_repeated"_code, subject + ": it is named twice");
  return {};
}

Result<NewNumbers> new_numbers(const SaleBook& book, const EditLots& edit) {
  NewNumbers numbers;
  for (const std::string& lot : edit.remove)
    if (auto added = add_new_number(book, lot, {}, numbers); !added) return tl::unexpected(added.error());
  for (const auto& [lot, to] : edit.renumber) {
    if (!is_lot_number(to))
      return fail("lot_number_invalid"_code,
                  gavel::quoted(to) + " is not a valid lot number. Use one such as 12 or 12A");
    if (auto added = add_new_number(book, lot, to, numbers); !added) return tl::unexpected(added.error());
  }
  std::set<std::string> given;
  for (const auto& [index, to] : numbers) {
    if (to.empty()) continue;
    const auto holder = book.find(to);
    if ((holder ? !numbers.contains(*holder) : !why_gone(book, to).empty()) || !given.insert(lot_key(to)).second)
      return fail("lot_number_repeated"_code,
                  "the number " + to + " is taken. Choose another, or renumber that lot too");
  }
  return numbers;
}

/// The records of moves and imports name lots by their numbers.
void renumber_moves(SaleBook& book, const NewNumbers& numbers) {
  const auto change_of = [&](const std::string& number) {
    const auto index = book.find(number);
    return index ? numbers.find(*index) : numbers.end();
  };
  const auto follow = [&](std::string& number) {
    if (const auto change = change_of(number); change != numbers.end()) number = change->second;
  };
  Moves& moves = book.record().moves;
  for (Arrival& arrival : moves.arrivals) follow(arrival.lot);
  for (ImportedLot& imported : moves.imported) follow(imported.lot);
  for (Departure& departure : moves.departures)
    if (change_of(departure.move.lot) != numbers.end()) departure.detached = true;
}

/// Hands out the existing closing times again, in the order of the numbers.
void close_in_number_order(SaleBook& book) {
  std::map<WallTime, std::vector<LotIndex>> by_start;
  for (const auto& [number, index] : book.by_number())
    if (const LotRecord& lot = book.lot(index).record();
        lot.state <= State::open && lot.end != WallTime{} && lot.offers == 0)
      by_start[lot.start].push_back(index);
  for (const auto& [start, lots] : by_start) {
    std::multiset<WallTime> ends;
    for (const LotIndex index : lots) ends.insert(book.lot(index).record().end);
    auto end = ends.begin();
    for (const LotIndex index : lots) book.change(index, [&end](Lot& lot) { lot.set_end(*end++); });
  }
}

void apply_new_numbers(SaleBook& book, const NewNumbers& numbers) {
  renumber_moves(book, numbers);
  book.renumber(numbers);
  book.record().moves.renumbered = true;
  ++book.record().edition;
  book.billing().link().touch();
}

std::string identity_in_key(const Lot& lot) { return '#' + std::to_string(lasting_identity(lot)) + '#'; }
std::string fingerprint_in_key(const Lot& lot) { return std::to_string(fingerprint_of(lot.terms()).value); }

std::optional<LotIndex> find_moved_lot(const SaleBook& book, const std::string& key) {
  for (LotIndex index = 0; index < book.size(); ++index)
    if (key.find(identity_in_key(book.lot(index))) != std::string::npos) return index;
  // Staff may have deleted the lot and entered it again.
  for (LotIndex index = 0; index < book.size(); ++index)
    if (const Lot& lot = book.lot(index);
        key.ends_with('#' + fingerprint_in_key(lot)) && why_gone(book, lot.terms().number).empty())
      return index;
  return {};
}

bool can_start_afresh(const Lot& lot) {
  return lot.record().offers == 0 && lot.state() != State::sold && lot.state() != State::paused;
}

}  // namespace

std::uint64_t lasting_identity(const Lot& lot) {
  return lot.record().identity != 0 ? lot.record().identity : digest_of(lot_key(lot.terms().number)).value;
}

Result<void> check_identity(const SaleBook& book, const std::string& number, const std::string& id) {
  if (id.empty()) return {};
  if (const auto index = book.find(number); index && std::to_string(lasting_identity(book.lot(*index))) == id)
    return {};
  return fail("edit_conflict"_code, "another user renumbered or deleted lot " + gavel::quoted(number) +
                                        " at the same time; check the lots and try again");
}

void identify_new_lot(SaleBook& book, LotIndex index, WallTime now) {
  if (!book.record().moves.renumbered) return;
  const std::string origin =
      std::to_string(now.micros) + '/' + std::to_string(book.record().edition) + '/' + std::to_string(index);
  book.change(index, [&origin](Lot& lot) { lot.set_identity(digest_of(origin).value); });
}

std::string move_key_suffix(const Lot& lot) { return identity_in_key(lot) + fingerprint_in_key(lot); }

std::optional<LotIndex> restore_number_for(SaleBook& book, const handover::LotMove& move) {
  const auto holder = book.find(move.lot);
  if (move.key.find('#') == std::string::npos) return holder;
  const auto moved = find_moved_lot(book, move.key);
  if (!moved || moved == holder || book.notices().last() != 0 || book.record().live ||
      !can_start_afresh(book.lot(*moved)) || (holder && !can_start_afresh(book.lot(*holder))))
    return moved;
  NewNumbers numbers{{*moved, move.lot}};
  // A withdrawn lot cannot be renumbered, so staff must have deleted it.
  if (holder) numbers[*holder] = book.lot(*holder).state() == State::withdrawn ? "" : book.lot(*moved).terms().number;
  apply_new_numbers(book, numbers);
  return book.find(move.lot);
}

void SaleBook::renumber(const std::map<LotIndex, std::string>& numbers) {
  auto before = std::exchange(lots_, {});
  const Galleries photos = std::exchange(galleries_, {});
  by_number_.clear();
  by_key_.clear();
  due_.clear();
  std::ranges::fill(committed_, 0);
  for (auto& lots : lots_of_) lots.clear();
  for (LotIndex old = 0; old < before.size(); ++old) {
    std::unique_ptr<Lot> one = std::move(before[old]);
    if (const auto change = numbers.find(old); change != numbers.end()) {
      if (change->second.empty()) continue;
      // The keys of a lot's proof depend on its number, so the lot starts afresh.
      LotRecord former = one->record();
      former.identity = lasting_identity(*one);
      former.terms.number = change->second;
      one = std::make_unique<Lot>(std::move(former.terms), record_.terms);
      one->schedule(former.start, former.end);
      if (former.state == State::open) one->open(former.start, former.end);
      if (former.state == State::passed) one->pass(former.closed);
      if (former.state == State::withdrawn) one->withdraw(former.closed);
      one->set_identity(former.identity);
    }
    const auto index = static_cast<LotIndex>(lots_.size());
    by_number_.emplace(one->terms().number, index);
    by_key_.emplace(lot_key(one->terms().number), index);
    for (const Paddle paddle : one->paddles()) lots_of_[paddle].push_back(index);
    lots_.push_back(std::move(one));
    note(index);
    galleries_.set(index, photos.of(old));
  }
  record_.lots = lots_.size();
  record_.galleries = galleries_.lots();
  record_.steps.clear();
  mail().forget_announced();
}

Reply SaleService::on(const Context& context, const EditLots& edit, Events& events) {
  if (edit.edition && edit.edition != book_->record().edition)
    return refused("edit_conflict"_code,
                   "another user changed the catalogue at the same time; reload it and try again");
  if (const auto editable = check_lots_editable(*book_); !editable) return refused(editable.error());
  const auto numbers = new_numbers(*book_, edit);
  if (!numbers) return refused(numbers.error());
  if (numbers->empty()) return Done{};
  prefetched_ = {};
  apply_new_numbers(*book_, *numbers);
  if (!edit.renumber.empty()) close_in_number_order(*book_);
  events.push_back({wire::encode_as<Event>(SaleNews{{context.slot, context.time, "catalogue changed", {}}})});
  return Done{};
}

}  // namespace gavel::sale
