#include "node/house/sale/reopening.hpp"

#include <algorithm>

#include "common/house/sale/mistakes.hpp"
#include "common/wire/family.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/privacy.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// In the order of their closings, and then of their numbers.
std::vector<LotIndex> closed_by_clock(const SaleBook& book, WallTime since) {
  std::vector<LotIndex> lots;
  for (const auto& [number, index] : book.by_number()) {
    const LotRecord& lot = book.lot(index).record();
    if (has_ended(lot.state) && lot.state != State::withdrawn && lot.closed == lot.end && lot.closed >= since)
      lots.push_back(index);
  }
  std::ranges::stable_sort(lots, {}, [&book](LotIndex index) { return book.lot(index).record().closed; });
  return lots;
}

bool may_have_invoice(const SaleBook& book, const LotRecord& lot) {
  if (lot.state != State::sold || broken(Mistake::reopens_billed_lots)) return false;
  // The ledger may have invoices that were issued after the sale's backup.
  const auto& restores = book.record().restores;
  return !lot.awaits_invoice || (!restores.empty() && lot.closed < restores.back().time);
}

/// Staff must reopen a lot individually if they have changed or used its result.
bool reopens_with_others(const SaleBook& book, LotIndex index) {
  const LotRecord& lot = book.lot(index).record();
  return lot.terms.kind == Kind::english && !may_have_invoice(book, lot) && !lot.unsold && !lot.entered &&
         !lot.offered_on && !book.lot(index).standing().ended && lot.notes.size() < kMaxNotes &&
         why_gone(book, lot.terms.number).empty();
}

Result<void> check_reopening(const SaleBook& book, const ReopenLots& request, WallTime now) {
  if (!is_reason(request.reason)) return fail("reason_required"_code, reason_required());
  if (book.is_paused()) return fail("sale_paused"_code, "the sale is paused: resume it first");
  if (!knows_its_moves(book))
    return fail("sale_recovering"_code,
                "the sale was restored, and is asking the ledger which lots have moved; try again");
  if (request.since == WallTime{})
    return fail("schedule_invalid"_code, "cannot reopen the lots: give the time at which the outage began");
  if (request.end <= now || request.end > now + kMaxSpan)
    return fail("schedule_invalid"_code, "the new closing time must be in the future, and within a year");
  const auto bills = [](const LedgerRequest& one) { return wire::claimed_kind(one.command) == IssueInvoices::kKind; };
  if (std::ranges::any_of(book.billing().link().requests, bills))
    return fail("edit_conflict"_code, "cannot reopen the lots: invoices are being issued; try again in a moment");
  return {};
}

}  // namespace

Reopenable preview_reopening(const SaleBook& book, const AskReopenable& ask) {
  Reopenable preview{.disclosed = book.terms().full_disclosure};
  for (const LotIndex index : closed_by_clock(book, ask.since)) {
    if (reopens_with_others(book, index))
      preview.lots.push_back(public_view(book.lot(index), book.now()));
    else
      preview.skipped.push_back(book.lot(index).terms().number);
  }
  return preview;
}

Reply SaleService::on(const Context& context, const ReopenLots& request, Events& events) {
  if (const auto checked = check_reopening(*book_, request, context.time); !checked) return refused(checked.error());
  std::vector<LotIndex> lots = closed_by_clock(*book_, request.since);
  std::erase_if(lots, [&](LotIndex index) {
    return !reopens_with_others(*book_, index) ||
           (request.through != WallTime{} && book_->lot(index).record().closed > request.through);
  });
  if (lots.empty())
    return refused("no_lots_left"_code,
                   "no unbilled English lot has closed by the clock since that time; check the time and its zone");
  if (request.count && *request.count != lots.size())
    return refused("edit_conflict"_code, "the lots have changed since the preview, so none was reopened; try again");
  const Duration later = request.end - book_->lot(lots.front()).record().closed;
  for (const LotIndex index : lots) {
    book_->change(index, [&](Lot& lot) { lot.open(context.time, lot.record().closed + later); });
    tell(context, index, events, Note{context.slot, context.time, "opened again", request.reason});
  }
  book_->record().reopening_mail = {context.time, 1};
  push_note(context, "some lots opened again", request.reason, events);
  return Done{};
}

Reopened reopened_lots(const SaleBook& book, const AskReopened& ask) {
  Paddle own = book.paddle_of_person(ask.person);
  if (own == 0 && !book.has_no_account(ask.account)) own = book.paddle_of(ask.account);
  const Participant recipient(book, own, kLevel);
  const auto is_own = [&](Paddle paddle) { return own != 0 && recipient.holds(paddle); };
  Reopened reopened;
  for (const auto& [number, index] : book.by_number()) {
    const Lot& lot = book.lot(index);
    const LotRecord& record = lot.record();
    if (record.round == 0 || record.end == WallTime{}) continue;
    const bool is_open = !has_ended(record.state);
    if (is_open && (reopened.first_end == WallTime{} || record.end < reopened.first_end))
      reopened.first_end = record.end;
    // A message that is sent after the new closing must still withdraw the earlier win.
    const bool is_lost = record.closed >= book.record().reopening_mail.changed && !is_own(record.buyer);
    if ((is_open || is_lost) && reopened.lots.size() < kMaxPage && std::ranges::any_of(lot.paddles(), is_own))
      reopened.lots.push_back({lot.terms().title, lot.terms().taxed, public_view(lot, book.now())});
  }
  return reopened;
}

}  // namespace gavel::sale
