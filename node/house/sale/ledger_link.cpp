#include "node/house/sale/ledger_link.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/base/digest.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/sale/invoice_pages.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// A sale that was restored may have invoices in the ledger that its backup knew nothing of.
bool uses_ledger(const SaleBook& book) {
  return book.billing().link().started || !book.record().restores.empty() || !book.billing().invoices().empty();
}

Done unknown_outcome(const std::string& why) {
  return refused("outcome_unknown"_code, "the outcome of this command is unknown, because " + why +
                                             "; check the sale's invoices before you repeat it");
}

/// Empty if every lot has ended.
std::string why_not_ended(const SaleBook& book) {
  for (const auto& [number, index] : book.by_number())
    if (!has_ended(book.lot(index).state()) || book.lot(index).record().offered_to != 0)
      return "cannot archive the sale: lot " + number + " has not ended, or an offer for it is pending";
  return why_still_moving(book);
}

Reply enqueue(SaleBook& book, const Command& command, Paddle paddle) {
  LedgerLink& link = book.billing().link();
  const std::size_t reserved = std::holds_alternative<Pay>(command) ? LedgerLink::kPlacesForStaff : 0;
  if (link.requests.size() + reserved >= LedgerLink::kMostRequests)
    return refused("too many billing commands are waiting for the ledger; check it with gavel health, then try again",
                   Verdict::busy);
  if (!std::exchange(link.started, true)) link.touch();
  link.requests.push_back({++link.tickets, wire::encode_any(command), paddle});
  return Deferred{link.tickets};
}

constexpr const char* kSaleCancelled = "sale cancelled";

/// The back office sends the paddle of the invoice, which can be another paddle of the lot's buyer.
bool is_paddle_of_buyer(const SaleBook& book, Paddle paddle, Paddle buyer, Level level) {
  if (Participant(book, buyer, level).holds(paddle)) return true;
  if (!has(level, Feature::forgiving_guests) || !book.has_paddle(paddle) || !book.has_paddle(buyer)) return false;
  const auto person = holder_of(book, paddle).key.person;
  return person != 0 && person == holder_of(book, buyer).key.person;
}

/// Succeeds if the lot's sale can be cancelled, or has been.
Result<void> check_cancellable(const SaleBook& book, const LotRecord& lot, const CancelSale& cancel, Level level) {
  if (!is_reason(cancel.reason)) return fail("reason_required"_code, reason_required());
  const std::string subject = "cannot cancel the sale of lot " + lot.terms.number;
  if (lot.state != State::sold) {
    if (std::ranges::count(lot.notes, kSaleCancelled, &Note::what) > 0) return {};
    return fail("lot_not_sold"_code, subject + ": it is not sold");
  }
  if (cancel.paddle != 0 && !is_paddle_of_buyer(book, cancel.paddle, lot.buyer, level))
    return fail("wrong_paddle"_code,
                subject + ": it is sold to paddle " + std::to_string(lot.buyer) + "; check the lot number");
  if (lot.notes.size() >= kMaxNotes) return fail("audit_trail_full"_code, subject + ": its audit trail is full");
  return {};
}

/// Paddle 0 stands for all buyers. A clerk can change only live and entered results, so the others need no mark.
void mark_billed_results(SaleBook& book, Paddle paddle) {
  const PartyKey buyer = book.has_paddle(paddle) ? holder_of(book, paddle).key : PartyKey();
  for (LotIndex index = 0; index < book.size(); ++index) {
    const LotRecord& lot = book.lot(index).record();
    const bool needs_mark = !lot.billed && (lot.live || lot.entered);
    if ((!needs_mark && !lot.awaits_invoice) || !book.has_paddle(lot.buyer)) continue;
    if (paddle != 0 && holder_of(book, lot.buyer).key != buyer) continue;
    book.change(index, [needs_mark](Lot& one) {
      if (needs_mark) one.mark_billed();
      one.set_awaits_invoice(false);
    });
  }
}

void keep_piece(LedgerLink& link, const KeepDocuments& keep) {
  if (link.requests.empty() || link.requests.front().ticket != keep.ticket || keep.offset > link.documents.size())
    return;
  // A piece that arrives twice must not cut off those after it.
  if (link.documents.compare(keep.offset, keep.piece.size(), keep.piece) == 0) return;
  link.documents.resize(keep.offset);
  link.documents += keep.piece;
}

template <class Visit>
void for_each_document(const SaleBook& book, Visit visit) {
  if (book.record().archived == WallTime{}) return;
  for (RecordReader reader(book.billing().link().documents); !reader.done();) {
    auto view = reader.next_as<ledger::DocumentView>();
    if (!view || !visit(*view)) return;
  }
}

}  // namespace

void LedgerLink::finish(Level level, const Done& done) {
  if (outcomes.size() >= kMostOutcomes) outcomes.erase(outcomes.begin());
  outcomes.push_back({requests.front().ticket, wire::encode_as<Reply>(done)});
  wire::fit_refusal_to_level(outcomes.back().reply, level);
  requests.erase(requests.begin());
}

void LedgerLink::abandon() {
  if (!requests.empty()) documents.clear();
  // The level of the restored group is not known here, so the outcome must be readable at every level.
  while (!requests.empty()) finish(kFirstLevel, unknown_outcome("the sale was restored"));
}

// Commands.

Reply SaleService::on_billing(const Context& context, const Command& command, Events& events) {
  // Below level 3 the sale does its own billing. Later, only a sale with invoices or charges needs the ledger to be
  // archived.
  const bool is_own = context.level < 3 || !uses_ledger(*book_);
  if (const auto* payment = std::get_if<EnterPayment>(&command))
    return is_own ? on(context, *payment, events) : enqueue(*book_, command, 0);
  if (const auto* pay = std::get_if<Pay>(&command))
    return is_own ? on(context, *pay, events) : enqueue(*book_, command, book_->paddle_of(pay->bidder));
  if (const auto* archive = std::get_if<Archive>(&command)) {
    if (auto why = why_still_moving(*book_); !why.empty()) return refused("move_pending"_code, std::move(why));
    if (is_own && !archive->has_charges) return on(context, *archive, events);
    if (auto why = why_not_ended(*book_); !why.empty()) return refused("lot_not_ended"_code, std::move(why));
    return enqueue(*book_, Archive{.unsettled = archive->unsettled, .is_automatic = archive->is_automatic}, 0);
  }
  if (const auto* issue = std::get_if<IssueInvoices>(&command)) {
    const Paddle only = book_->paddle_of(issue->bidder);
    if (context.level < 3 || (only == 0 && !issue->bidder.empty())) return on(context, *issue, events);
    return enqueue(*book_, command, only);
  }
  if (const auto* cancel = std::get_if<CancelSale>(&command)) {
    const auto index = book_->find(cancel->lot);
    if (!index) return refused("there is no lot " + gavel::quoted(cancel->lot), Verdict::unknown_lot);
    const Lot& lot = book_->lot(*index);
    if (const auto checked = check_cancellable(*book_, lot.record(), *cancel, context.level); !checked)
      return refused(checked.error());
    Reply reply = is_own ? Reply(Done{}) : enqueue(*book_, CancelSale{lot.terms().number, cancel->reason}, 0);
    if (lot.state() == State::sold && (is_own || std::holds_alternative<Deferred>(reply))) {
      const Participant buyer(*book_, lot.record().buyer, context.level);
      if (!broken(Mistake::bills_cancelled_lot))
        book_->change(*index, [&](Lot& one) { one.cancel_sale(buyer.paddles()); });
      tell(context, *index, events, Note{context.slot, context.time, kSaleCancelled, cancel->reason});
    }
    return reply;
  }
  if (const auto* settle = std::get_if<IssueSettlements>(&command);
      settle && settle->consignor.size() > ledger::kMaxText)
    return refused("unknown_seller"_code, "no lot has the seller " + gavel::quoted(settle->consignor));
  if (std::holds_alternative<IssueSettlements>(command) || std::holds_alternative<PassResults>(command))
    return enqueue(*book_, command, 0);

  // The ledger asks the payment service again about a charge that was in flight when the level rose.
  if (const auto* charged = std::get_if<Charged>(&command); charged && (is_own || context.session))
    return on(context, *charged, events);
  if (context.session) return refused("nodes_only"_code, "only a node can record the ledger's response");
  LedgerLink& link = book_->billing().link();
  if (const auto* keep = std::get_if<KeepDocuments>(&command)) keep_piece(link, *keep);
  if (const auto* finished = std::get_if<RequestFinished>(&command)) finish_request(context, *finished, events);
  if (std::holds_alternative<InvoicesMoved>(command) && !std::exchange(link.moved, true)) {
    link.started = true;
    link.touch();
  }
  return Done{};
}

void SaleService::finish_request(const Context& context, const RequestFinished& finished, Events& events) {
  LedgerLink& link = book_->billing().link();
  if (link.requests.empty() || link.requests.front().ticket != finished.ticket) return;
  const bool archives = wire::claimed_kind(link.requests.front().command) == Archive::kKind;
  const bool bills = wire::claimed_kind(link.requests.front().command) == IssueInvoices::kKind;
  // A refused request may have issued some of its invoices.
  if (bills && has(context.level, Feature::sale_day)) mark_billed_results(*book_, link.requests.front().paddle);
  Done refusal = refused(RefusalCode{finished.code.c_str()}, finished.refusal);
  if (archives && refusal.message.empty()) {
    // If the results or the copy have changed meanwhile, the request stays queued and the leader runs it again.
    if (finished.version != link.version) return;
    if (finished.documents != digest_of(link.documents)) return link.documents.clear();
    refusal = refused("lot_not_ended"_code, why_not_ended(*book_));
  }
  if (!refusal.message.empty()) {
    link.documents.clear();
    return link.finish(context.level, refusal);
  }
  link.finish(
      context.level,
      {Verdict::accepted, {}, {}, bills ? link.requests.front().paddle : 0, finished.first, finished.remaining});
  if (!archives) return;
  while (!link.requests.empty())
    link.finish(context.level, refused("sale_archived"_code, "the sale is archived", Verdict::closed));
  book_->record().archived = context.time;
  push_note(context, "archived", {}, events);
}

// Queries.

Result<void> check_clerk_may_change(const SaleBook& book, const LotRecord& lot) {
  if (lot.state != State::sold) return {};
  if (lot.billed) return fail("admin_required"_code, "a clerk cannot change a result that is invoiced; ask an admin");
  if (const auto& restores = book.record().restores; !restores.empty() && lot.closed < restores.back().time)
    return fail("admin_required"_code, "a clerk cannot change a result from before the sale's restore; ask an admin");
  return {};
}

bool has_invoices_in_ledger(const SaleBook& book) {
  const Billing& billing = book.billing();
  if (book.record().archived != WallTime{}) return billing.link().started;
  return billing.invoices().empty() ? uses_ledger(book) : billing.link().moved;
}

Answer archived_invoices(const SaleBook& book, const ledger::AskSaleInvoices& ask) {
  Invoices page;
  std::size_t lines = 0;
  std::map<ledger::DocumentId, std::uint32_t> positions;
  const Paddle paddle = book.paddle_of(ask.bidder);
  const PartyKey holder = paddle == 0 ? PartyKey() : holder_of(book, paddle).key;
  for_each_document(book, [&](const ledger::DocumentView& view) {
    const ledger::Document& document = view.statement.document;
    positions[document.id] = document.position;
    const bool has_name =
        document.party.account == ask.bidder || (ask.person != 0 && document.party.person == ask.person);
    const bool is_holder = paddle != 0 && (document.party.key == holder || (document.paddle == paddle && has_name));
    const bool is_selected = ask.bidder.empty() || (document.party.key.is_set() ? is_holder : has_name);
    if (document.position < std::max(ask.from, 1U) || !is_selected) return true;
    if (lines >= kMaxList) page.next = document.position;
    if (page.next != 0) return false;
    Invoice& invoice = page.invoices.emplace_back(ledger::to_released(view.statement));
    invoice.corrects = positions[document.corrects];
    invoice.name = document.number;
    invoice.corrects_name = document.corrects_number;
    lines += invoice.lines.size() + invoice.payments.size();
    return true;
  });
  return for_client(std::move(page), ask.sale, ask.level);
}

Answer invoices_in_ledger(const SaleBook& book, const AskInvoices& ask, Level level) {
  const Paddle paddle = book.paddle_of(ask.bidder);
  ledger::AskSaleInvoices question{book.terms().sale, ask.bidder, paddle == 0 ? 0 : book.bidder(paddle).person,
                                   ask.from, level};
  question.own_only = ask.vouched;
  // A backup from before the sale's first key can be restored beside documents that have keys.
  if (book.record().parties.keyed || !book.record().moves.epoch.empty()) {
    // An archived or restored sale may have outdated links, so the ledger decides what belongs to an account.
    if (ask.vouched && (paddle == 0 || book.record().archived != WallTime{} || !book.record().restores.empty()))
      question.party.key = PartyKey::of_account(ask.bidder);
    else if (paddle != 0)
      question.party = holder_of(book, paddle);
  }
  return InLedger{wire::encode_as<ledger::Question>(question)};
}

RequestOutcome outcome_of(const LedgerLink& link, std::uint64_t ticket) {
  if (!link.requests.empty() && ticket >= link.requests.front().ticket) return {};
  const auto found = std::ranges::find(link.outcomes, ticket, &LedgerOutcome::ticket);
  if (found != link.outcomes.end()) return {found->reply};
  return {wire::encode_as<Reply>(unknown_outcome("it finished too long ago"))};
}

void for_each_archived_file(const SaleBook& book, const files::HashVisitor& visit) {
  for_each_document(book, [&](const ledger::DocumentView& view) {
    if (view.file) visit(view.file->hash);
    return true;
  });
}

ArchivedDocuments archived_documents(const SaleBook& book, std::uint64_t after) {
  ledger::Documents page;
  std::size_t lines = 0;
  for_each_document(book, [&](ledger::DocumentView& view) {
    if (view.statement.document.id <= after) return true;
    if (lines >= kMaxList) {
      page.next = page.documents.back().statement.document.id;
      return false;
    }
    lines += 1 + view.statement.document.lines.size() + view.statement.payments.size();
    lines += view.statement.document.waiting.size();
    page.documents.push_back(std::move(view));
    return true;
  });
  return {wire::encode_as<ledger::Answer>(page)};
}

}  // namespace gavel::sale
