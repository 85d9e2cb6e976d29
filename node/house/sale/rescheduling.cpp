// Changes the times of a sale that already has a schedule, and gives times to lots that are added late.
#include <algorithm>
#include <utility>

#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// The least time that bidders get when an admin brings postponed lots forward.
constexpr Duration kLeastNotice = 15min;

struct Timetable {
  WallTime start = {};
  std::vector<std::pair<LotIndex, WallTime>> ends = {};  ///< A lot that a clerk sells has the end 0.
};

bool can_reschedule(const SaleBook& book, const Lot& lot) {
  if (!has_ended(lot.state())) return true;
  return book.offers() == 0 && lot.state() == State::passed && !lot.record().unsold &&
         lot.record().notes.size() < kMaxNotes && why_gone(book, lot.terms().number).empty();
}

/// Before Feature::charity_sales, a second schedule added live lots to a timed sale, and nothing marked them.
bool has_unmarked_live_lots(const SaleBook& book) {
  bool is_timed = false;
  for (LotIndex index = 0; index < book.size(); ++index) {
    const LotRecord& lot = book.lot(index).record();
    is_timed = is_timed || (lot.end != WallTime{} && !has_ended(lot.state));
  }
  return is_timed && std::ranges::count(book.record().notes, "scheduled", &Note::what) > 1;
}

Result<Timetable> timetable_for(const SaleBook& book, const Reschedule& change, WallTime now, Level level) {
  Timetable table{change.start == WallTime{} ? now : change.start};
  if (table.start < now || table.start > now + kMaxSpan)
    return fail("schedule_invalid"_code, "the start time must be in the future, and within a year");
  WallTime end =
      change.length == Duration{} ? change.end : table.start + std::clamp(change.length, Duration{}, 2 * kMaxSpan);
  const bool timed = end != WallTime{};
  if (timed && (end <= table.start || end > table.start + kMaxSpan || change.every < Duration{} ||
                change.every > std::chrono::hours(24)))
    return fail("schedule_invalid"_code,
                "invalid schedule: the first lot must close within a year after the start, and lots must close at most "
                "24 hours apart");
  const bool keeps_untimed = has(level, Feature::charity_sales) && has_unmarked_live_lots(book);
  for (const auto& [number, index] : book.by_number()) {
    if (!can_reschedule(book, book.lot(index))) continue;
    const LotRecord& lot = book.lot(index).record();
    const bool stays_live = lot.terms.is_live() || (keeps_untimed && lot.end == WallTime{});
    // Staff can reopen a live lot with a closing time, which it then keeps.
    const bool is_live = stays_live && (lot.end == WallTime{} || has_ended(lot.state));
    table.ends.emplace_back(index, is_live ? WallTime{} : end);
    if (timed && !is_live) end = end + change.every;
  }
  if (table.ends.empty())
    return fail("no_lots_left"_code,
                "cannot reschedule the sale: it has no lots left to sell. Add or reopen a lot first");
  return table;
}

bool is_postponed(const LotRecord& lot) { return lot.delay.postponed_from != WallTime{}; }

/// Bidders rely on the time that they have left. A live lot can be sold as soon as its sale starts.
Result<void> check_no_earlier(const SaleBook& book, const Timetable& table, WallTime now) {
  for (const auto& [index, end] : table.ends) {
    const LotRecord& lot = book.lot(index).record();
    if (end == WallTime{} && lot.end != WallTime{})
      return fail("sale_has_bids"_code, "cannot turn a timed sale with bids into a live one. Give a closing time");
    if (is_postponed(lot) && end < std::min(lot.end, now + kLeastNotice))
      return fail("sale_has_bids"_code,
                  "bidders need 15 minutes' notice before a postponed lot closes. Choose a later time");
    if (is_postponed(lot) ? end < lot.delay.postponed_from
                          : end < lot.end || std::max(end, table.start) < book.record().start)
      return fail("sale_has_bids"_code, "the sale has bids, so lot " + lot.terms.number +
                                            " cannot close earlier than announced. Choose a later time");
  }
  return {};
}

}  // namespace

Reply SaleService::on(const Context& context, const Reschedule& change, Events& events) {
  SaleRecord& record = book_->record();
  if (book_->is_paused()) return refused("sale_paused"_code, "the sale is paused: resume it first");
  if (record.live)
    return refused("lot_on_desk"_code,
                   "cannot reschedule the sale: a lot is on the clerk's desk. Sell or pass it first");
  const bool has_bids = book_->offers() > 0;
  if (!has_bids && !knows_its_moves(*book_))
    return refused("sale_recovering"_code,
                   "the sale was restored, and is asking the ledger which lots have moved; try again");
  const auto table = timetable_for(*book_, change, context.time, context.level);
  if (!table) return refused(table.error());
  if (has_bids)
    if (const auto later = check_no_earlier(*book_, *table, context.time); !later) return refused(later.error());
  if ((has_bids || !change.reason.empty()) && !is_reason(change.reason))
    return refused("reason_required"_code, reason_required());

  // Even a sale without bids has mailed its postponement, so it must mail the correction.
  const bool was_postponed = std::ranges::any_of(
      table->ends, [this](const auto& entry) { return is_postponed(book_->lot(entry.first).record()); });
  bool stays_open = false;
  for (const auto& [index, end] : table->ends) {
    const State state = book_->lot(index).state();
    const bool keeps_state = has_bids && state != State::planned;
    stays_open = stays_open || keeps_state;
    book_->change(index, [&, closes = end](Lot& lot) {
      // A postponement has also moved the time from which a Dutch price falls.
      if (keeps_state && lot.terms().kind == Kind::dutch && is_postponed(lot.record()))
        lot.shift(closes - lot.record().end);
      if (keeps_state) return lot.set_end(closes);
      if (state != State::planned) {
        lot.open(context.time, {});
        lot.back_to_planned();
      }
      lot.schedule(closes == WallTime{} ? WallTime{} : table->start, closes);
    });
    if (has_ended(state)) tell(context, index, events, Note{context.slot, context.time, "rescheduled", change.reason});
  }
  if (!stays_open) record.start = table->start;
  if (has_bids || was_postponed) record.schedule_mail = {context.time, 1};
  book_->mail().forget_announced();
  book_->billing().link().touch();
  push_note(context, "rescheduled", change.reason, events);
  advance(context, context.time, events);
  return Done{};
}

Reply SaleService::on(const Context& /*context*/, const ScheduleAnnounced& announced, Events& /*events*/) {
  SaleRecord& record = book_->record();
  ScheduleAnnounced& progress = announced.changed == record.reopening_mail.changed && record.reopening_mail.next != 0
                                    ? record.reopening_mail
                                    : record.schedule_mail;
  if (announced.changed == progress.changed && progress.next != 0 &&
      (announced.next == 0 || announced.next > progress.next))
    progress = announced;
  return Done{};
}

void SaleService::leave_to_clerk(LotIndex index) {
  const Lot& found = book_->lot(index);
  if (has_ended(found.state()) || found.record().end == WallTime{} || found.size() > 0) return;
  book_->change(index, [now = book_->now()](Lot& lot) {
    lot.open(now, {});
    lot.back_to_planned();
  });
}

void SaleService::mark_live_beside_timed() {
  const auto is_timed = [this](const auto& entry) { return book_->lot(entry.second).record().end != WallTime{}; };
  if (std::ranges::none_of(book_->by_number(), is_timed)) return;
  for (LotIndex index = 0; index < book_->size(); ++index) {
    LotTerms terms = book_->lot(index).terms();
    if (book_->lot(index).state() != State::planned || terms.kind != Kind::english) continue;
    terms.live = true;
    book_->change(index, [&terms](Lot& lot) { lot.correct(std::move(terms)); });
  }
  ++book_->record().edition;
}

void SaleService::schedule_late_lots(const std::set<LotIndex>& late) {
  if (late.empty() || book_->record().start == WallTime{}) return;
  const WallTime earliest = book_->now() + kLateLotDelay;
  const auto is_model = [&](const auto& entry) {
    const LotRecord& lot = book_->lot(entry.second).record();
    return !late.contains(entry.second) && !lot.terms.is_live() && !has_ended(lot.state) &&
           (lot.end == WallTime{} || lot.end > earliest + kLateLotDelay);
  };
  const auto first = std::ranges::find_if(book_->by_number(), is_model);
  if (first == book_->by_number().end()) return;
  // A late lot closes with the lot before it. If a clerk sells that one, the late lot waits for the clerk too.
  const LotRecord* model = &book_->lot(first->second).record();
  for (const auto& entry : book_->by_number()) {
    if (is_model(entry)) model = &book_->lot(entry.second).record();
    if (!late.contains(entry.second) || book_->lot(entry.second).state() != State::planned || model->end == WallTime{})
      continue;
    book_->change(entry.second, [&](Lot& lot) { lot.schedule(std::max(model->start, earliest), model->end); });
  }
}

}  // namespace gavel::sale
