#include "node/house/ledger/sale_requests.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "common/house/ledger/released.hpp"
#include "common/house/ledger/sellerless_lots.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/invoice_pages.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/person.hpp"
#include "node/house/ledger/advances.hpp"
#include "node/house/ledger/disputes.hpp"
#include "node/house/ledger/holds.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/services/records.hpp"

namespace gavel::ledger {
namespace {

/// One command issues at most this many documents, so that it does not hold up the other groups of its node.
constexpr std::size_t kDocumentsPerCommand = 100;

Finished finished_with(const Result<void>& result) {
  return result ? Finished{} : with_code(result.error().refusal, Finished{result.error().message});
}

/// Archive only checks, and a sale sends it again if its results have changed since the last check.
bool is_repeatable(const RunSaleRequest& run) {
  return wire::claimed_kind(run.command) == sale::Archive::kKind || sale::broken(sale::Mistake::repeats_requests);
}

bool is_billed_at_desk(const RunSaleRequest& run) {
  const wire::Decoded<sale::Command> command(run.command);
  const auto* bill = command.get_if<sale::IssueInvoices>();
  return bill != nullptr && bill->at_desk;
}

/// Frequent requests must not read all documents of a sale without need.
bool may_rebook(const Store& store, const RunSaleRequest& run) {
  const auto kind = wire::claimed_kind(run.command);
  if (kind == sale::PassResults::kKind) return store.index_of(run.stamp.sale)->has_house_lots();
  return kind != sale::Pay::kKind && kind != sale::EnterPayment::kKind;
}

/// Whether the invoice belongs to the bidder whom the request names.
bool is_payers_invoice(const Store& store, const Document& invoice, const sale::Pay& pay, const RunSaleRequest& run) {
  const Party& party = invoice.party;
  const sale::Roster roster = store.results().roster_of(invoice.sale);
  const SaleParty* holder = roster.holder(run.paddle);
  if (party.key.is_set() && (holder != nullptr || pay.vouched))
    return party.key == store.parties().resolve(holder != nullptr ? holder->key : PartyKey::of_account(pay.bidder));
  return party.account == pay.bidder || (run.person != 0 && party.person == run.person);
}

}  // namespace

Books SaleRequests::books_of(const std::string& id, Level level, Paddle only) const {
  Books books = store_.books_of(id, level, only).value_or(Books{});
  office_.complete(books);
  return books;
}

Reply SaleRequests::on(const Context& context, const RunSaleRequest& run) {
  auto state = store_.results().sale(run.stamp.sale);
  if (!state || state->epoch != run.stamp.epoch || run.ticket < state->ticket) return Stale{};
  if (run.ticket == state->ticket && state->finished && !is_repeatable(run)) return state->outcome;
  if (!state->complete || state->version < run.stamp.version) return Stale{};
  if (std::exchange(state->ticket, run.ticket) != run.ticket) {
    state->issued = 0;
    state->outcome = {};
    if (has(context.level, Feature::fixed_terms)) state->closed = false;  // An archived sale sends no new request.
  }
  Reply reply = execute(context, run, *state);
  const auto* outcome = std::get_if<Finished>(&reply);
  if (outcome != nullptr && may_rebook(store_, run)) office_.rebook_lots(context, run.stamp.sale);
  state->finished = outcome != nullptr;
  if (outcome != nullptr) state->outcome = *outcome;
  if (!has(context.level, Feature::refusal_codes)) state->outcome.code.clear();
  store_.results().put(*state);
  return reply;
}

Reply SaleRequests::execute(const Context& context, const RunSaleRequest& run, SaleState& state) {
  const wire::Decoded<sale::Command> command(run.command, context.level);
  if (const auto* invoices = command.get_if<sale::IssueInvoices>()) return bill(context, run, *invoices, state);
  if (const auto* cancel = command.get_if<sale::CancelSale>()) {
    if (has(context.level, Feature::fixed_terms)) office_.mark_returned(run.stamp.sale, cancel->lot);
    return issue(
        context, run, {.part = [](SaleIndex& /*index*/) { return SalePart{.is_whole = true}; }},
        [&](const Books& books) { return corrections_for_lot(books, cancel->lot, cancel->reason, context.time); },
        state);
  }
  if (const auto* settlements = command.get_if<sale::IssueSettlements>())
    return settle(context, run, *settlements, state);
  if (const auto* payment = command.get_if<sale::EnterPayment>()) return finished_with(enter(context, state, *payment));
  if (const auto* card = command.get_if<sale::Pay>()) return finished_with(pay(context, state, *card, run));
  if (const auto* archive = command.get_if<sale::Archive>()) {
    const auto checked = check_archive(context, state, *archive);
    // A late duplicate can fail after the sale has been archived. It must not reopen the books.
    state.closed = checked.has_value() || (state.closed && has(context.level, Feature::fixed_terms));
    return finished_with(checked);
  }
  if (command.get_if<sale::PassResults>() != nullptr) return Finished{};
  return with_code("malformed"_code, Finished{"the ledger does not know this command"});
}

// Documents.

Reply SaleRequests::issue(const Context& context, const RunSaleRequest& run, const Scope& scope, const Due& due,
                          SaleState& state) {
  const std::string& id = state.terms.sale;
  const KnownParties known(store_.parties(), run.parties);
  const SalePart detailed = known.part_on(scope.side);
  const auto index = store_.index_of(id);
  const std::size_t allowed = scope.limit == 0 ? SIZE_MAX : scope.limit - std::min(scope.limit, state.issued);
  const SaleIndexes& indexes = store_.indexes();
  const std::string request = std::to_string(context.level) + ' ' + std::to_string(indexes.terms_changes()) + ' ' +
                              std::to_string(scope.depends_on_money ? indexes.money_changes() : 0) + ' ' + run.command;
  // The reply can name the parties of as many further drafts as the command issues.
  const SalePart part = scope.part ? scope.part(*index).add(detailed)
                                   : index->next_batch(request, detailed, std::min(allowed, 2 * kDocumentsPerCommand));
  Books books = office_.books_of(*index, part, context.level);
  known.fill_in(books);
  if (has(context.level, Feature::received_money) && scope.side == SaleSide::consignors)
    books.disputes = open_disputes(store_, books.statements, context.level);
  auto documents = due(books);
  if (!documents) return with_code(documents.error().refusal, Finished{documents.error().message});

  const std::size_t total =
      documents->size() + (scope.part ? 0 : index->record_batch(request, detailed, part, *documents));
  const std::size_t wanted = std::min(total, allowed);
  std::size_t next = 0;
  for (; next < std::min(wanted, kDocumentsPerCommand) && known.suffice_for((*documents)[next]); ++next) {
    const bool is_namesake = index->is_without_account((*documents)[next].paddle);
    const auto issued = store_.issue(context, std::move((*documents)[next]), is_namesake);
    if (!issued) {
      store_.offset(context, id);
      return with_code(issued.error().refusal, Finished{issued.error().message});
    }
    if (is_billed_at_desk(run)) store_.files().defer_mail(context, issued->number);
    if (state.issued++ == 0)
      state.outcome.first = is_for_consignor(issued->kind) ? static_cast<std::uint32_t>(issued->id) : issued->position;
  }
  if (next < wanted) {
    PartiesNeeded needed;
    for (std::size_t i = next; i < std::min(wanted, next + kDocumentsPerCommand); ++i)
      if (const Document& one = (*documents)[i]; one.corrects == 0)
        needed.parties.push_back({.person = one.party.person, .account = one.party.account, .key = one.party.key});
    return needed;
  }
  finish_issuing(context, id);
  return Finished{{}, state.outcome.first, static_cast<std::uint32_t>(total - next)};
}

void SaleRequests::finish_issuing(const Context& context, const std::string& id) {
  // A document that gets a new owner here discards the index, so the next command checks all documents again.
  const auto index = store_.index_of(id);
  follow_roster(store_, id, index->roster(), std::exchange(index->last_followed(), index->last_document()));
  store_.offset(context, id);
}

Reply SaleRequests::bill(const Context& context, const RunSaleRequest& run, const sale::IssueInvoices& command,
                         SaleState& state) {
  Scope scope{.limit = command.limit};
  if (run.paddle != 0)
    scope.part = [&](SaleIndex& index) {
      // A reissue uses other tax tables, with which any buyer's line may have no price.
      if (command.reissue) return SalePart{.is_whole = true};
      return office_.unpriced_buyers(index, context.level).add_paddle(run.paddle);
    };
  Reply reply = issue(
      context, run, scope,
      [&](const Books& books) { return invoices_due(books, run.paddle, context.time, command.reissue); }, state);
  // Check the prices now, so that the first checkout does not have to read the whole sale.
  const auto* outcome = std::get_if<Finished>(&reply);
  if (outcome != nullptr && outcome->refusal.empty() && outcome->remaining == 0)
    office_.unpriced_buyers(*store_.index_of(run.stamp.sale), context.level);
  return reply;
}

Reply SaleRequests::settle(const Context& context, const RunSaleRequest& run, const sale::IssueSettlements& command,
                           SaleState& state) {
  SettleOptions options{.paid_only = command.paid_only, .reissue = command.reissue};
  if (!command.consignor.empty()) options.only = Party{people::id_in(command.consignor), command.consignor};
  Scope scope{.side = SaleSide::consignors, .limit = command.limit, .depends_on_money = command.paid_only};
  if (options.only)
    scope.part = [&](SaleIndex& index) {
      Paddle no_paddle = 0;
      if (!index.roster().empty()) identify(*options.only, no_paddle, index.roster(), store_.parties().resolver());
      return SalePart{.side = SaleSide::consignors}.add_consignor(*options.only);
    };
  Reply reply = issue(
      context, run, scope, [&](const Books& books) { return settlements_due(books, options, context.time); }, state);
  const auto* outcome = std::get_if<Finished>(&reply);
  if (!command.net || outcome == nullptr || !outcome->refusal.empty()) return reply;
  advances_.deduct(context);  // Money that the consignor already has cannot pay their invoices.
  const auto index = store_.index_of(run.stamp.sale);
  std::vector<Statement> statements = store_.statements_of(*index, index->buying_consignors());
  if (has(context.level, Feature::ledger_corrections))
    statements = without_held_settlements(statements, store_, context.level);
  std::erase_if(statements,
                [this](const Statement& one) { return !store_.reservations().check_unreserved(one.document); });
  for (const Payment& payment : nettings_due(statements, options.only, context.time)) store_.add_payment(payment);
  return reply;
}

Result<void> SaleRequests::check_archive(const Context& context, const SaleState& state,
                                         const sale::Archive& archive) const {
  const Books books = books_of(state.terms.sale, context.level);
  if (std::ranges::any_of(books.statements, is_being_paid))
    return fail("payment_pending"_code,
                "cannot archive the sale: a payment is pending; try again after the payment service responds");
  if (archive.unsettled) return {};
  // The client of 1.0.0 suggests --unsettled if the message ends with "billed" or "settled".
  if (const auto due = invoices_due(books, 0, context.time); !due || !due->empty())
    return fail("sale_not_billed"_code, "cannot archive the sale: some sold lots or corrections are not billed");
  bool has_settlements = false;
  for (const Statement& one : books.statements) {
    has_settlements = has_settlements || is_for_consignor(one.document.kind);
    if (balance_of(one) != 0)
      return fail("sale_not_settled"_code, "cannot archive the sale: " + std::string(words_for(one.document.kind)) +
                                               " " + one.document.number + " is not settled");
  }
  const bool may_lack_sellers =
      has(context.level, Feature::cluster_rules) && !archive.is_automatic && has_no_consignors(books);
  if (const auto lot = std::ranges::find_if(books.results, needs_seller);
      lot != books.results.end() && has(context.level, Feature::fixed_terms) && !may_lack_sellers)
    return fail("seller_missing"_code,
                "cannot archive the sale: sold lots without a seller, such as lot " + lot->lot +
                    ", are not settled. Name their seller, or mark them as own or donated. Use gavel ledger owner");
  // No settlement can be issued after the sale is archived.
  if (!has_settlements && !has(context.level, Feature::lot_handover)) return {};
  if (const auto due = settlements_due(books, {}, context.time); !due || !due->empty())
    return fail("sale_not_settled"_code, "cannot archive the sale: some consignors are not settled");
  return {};
}

// Payments.

Result<Statement> SaleRequests::payable(const std::string& id, std::uint32_t position) const {
  const auto rows = store_.documents().invoices(id, {}, 0, position);
  if (rows.empty() || rows.front().position != position)
    return fail("unknown_document"_code, "there is no invoice " + std::to_string(position));
  Statement statement = store_.documents().statement(rows.front());
  if (const Document& document = statement.document; document.corrects != 0)
    return fail("document_is_correction"_code,
                document.number + " is a credit note and cannot be paid; use the invoice that it corrects, " +
                    document.corrects_number);
  return statement;
}

Result<void> SaleRequests::enter(const Context& context, const SaleState& state, const sale::EnterPayment& payment) {
  const auto invoice = payable(state.terms.sale, payment.invoice);
  if (!invoice) return fail(invoice.error().refusal, invoice.error().message);
  if (payment.method >= sale::Method::service)
    return fail("payment_method_invalid"_code, "you can record only payments by bank transfer or in cash");
  const auto checked = store_.check_payment(
      context, *invoice, {payment.amount, payment.refund, static_cast<Method>(payment.method), payment.reference},
      context.time);
  if (!checked) return fail(checked.error().refusal, checked.error().message);
  if (const auto sure = store_.check_doubts(); !sure)
    return fail(sure.error().refusal, sure.error().message + ". Send it as RecordPayment, which has that field");
  store_.add_payment(*checked);
  store_.reverse_write_off(context, invoice->document.number);
  return {};
}

Result<void> SaleRequests::pay(const Context& context, const SaleState& state, const sale::Pay& command,
                               const RunSaleRequest& run) {
  const auto invoice = payable(state.terms.sale, command.invoice);
  if (!invoice) return fail(invoice.error().refusal, invoice.error().message);
  const Document& document = invoice->document;
  if (!is_payers_invoice(store_, document, command, run))
    return fail("not_yours"_code,
                "the invoice does not belong to " + gavel::quoted(command.bidder) + "; check the invoice number");
  return pay_by_card(context, *invoice, command.bidder);
}

Result<void> SaleRequests::pay_by_card(const Context& context, const Statement& invoice, const std::string& payer) {
  const Document& document = invoice.document;
  if (is_being_paid(invoice) && !sale::broken(sale::Mistake::charges_twice)) return {};
  if (balance_of(invoice) <= 0)
    return fail("nothing_due"_code, "the invoice has no balance due, so there is nothing to pay");
  const auto state = store_.results().sale(document.sale);
  if (!state || !state->complete)
    return fail("results_pending"_code, "the sale's results are being updated; try again in a moment");
  if (is_outdated(books_of(document.sale, context.level, document.paddle), document.id))
    return fail(
        "invoice_outdated"_code,
        "the invoice is out of date because a result or the terms changed; pay after the auction house has corrected "
        "it");
  if (invoice.payments.size() >= kMaxPayments / 2)
    return fail("too_many_payments"_code, "the invoice has too many payment attempts; pay by bank transfer or in cash");
  store_.begin_card_payment(context, invoice, payment_key(state->identity, invoice), payer);
  return {};
}

// Invoices in their released form.

Reply SaleRequests::on(const Context& context, const MoveInvoices& move) {
  auto state = store_.results().sale(move.stamp.sale);
  if (!state || !state->accepts(move.stamp)) return Stale{};
  if (state->moved == move.whole) return Done{};
  if (!store_.results().keep(move)) return Stale{};
  if (!move.last) return Done{};
  const Bytes whole = store_.results().take_pieces(move.stamp.sale);
  if (digest_of(whole) != move.whole) return Stale{};
  for (RecordReader reader(whole); !reader.done();) {
    const auto moved = reader.next_as<MovedInvoice>();
    if (!moved)
      return with_code("invoices_not_moved"_code,
                       Refused{"cannot move the sale's invoices to the ledger: " + moved.error().message});
    // A sale that was restored from an older backup has invoices that moved before, and may have changed since.
    if (const auto known = store_.documents().row(moved->invoice.name); known && known->sale == move.stamp.sale)
      continue;
    Statement statement = from_released(moved->invoice, state->terms);
    Document& document = statement.document;
    document.number = moved->invoice.name;
    document.party.person = moved->person;
    if (document.zone.empty()) document.zone = state->terms.zone;
    document.corrects_number = moved->corrects;
    if (const auto corrected = store_.documents().row(moved->corrects)) document.corrects = corrected->id;
    store_.adopt(context, std::move(statement), moved->without_account);
  }
  state->moved = move.whole;
  store_.results().put(*state);
  return Done{};
}

Bytes SaleRequests::on(const AskSaleInvoices& ask) const {
  const DocumentTable& documents = store_.documents();
  const auto rows = ask.party.key.is_set() ? documents.invoices(ask.sale, ask.party, ask.from)
                    : ask.own_only         ? documents.own_invoices(ask.sale, ask.bidder, ask.person, ask.from)
                                           : documents.invoices(ask.sale, ask.bidder, ask.person, ask.from);
  sale::Invoices page;
  std::size_t lines = 0;
  for (const DocumentRow& row : rows) {
    if (lines >= sale::kMaxList) break;
    const Statement statement = documents.statement(row);
    sale::Invoice& invoice = page.invoices.emplace_back(to_released(statement));
    invoice.name = row.number;
    invoice.corrects = documents.row(statement.document.corrects).value_or(DocumentRow{}).position;
    invoice.corrects_name = statement.document.corrects_number;
    lines += invoice.lines.size() + invoice.payments.size();
  }
  if (page.invoices.size() < rows.size() || rows.size() == DocumentTable::kPage)
    page.next = page.invoices.back().number + 1;
  return wire::encode_any_at(sale::for_client(std::move(page), ask.sale, ask.level), ask.level);
}

}  // namespace gavel::ledger
