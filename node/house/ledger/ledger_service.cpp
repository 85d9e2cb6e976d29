#include "node/house/ledger/ledger_service.hpp"

#include <utility>

#include "common/house/ledger/repeated_payments.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/visit.hpp"
#include "node/house/ledger/buyer_sales.hpp"
#include "node/house/ledger/card_jobs.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/doubts.hpp"
#include "node/house/ledger/holds.hpp"
#include "node/house/ledger/obligations.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/house/ledger/shop_jobs.hpp"
#include "node/services/sql/read_transaction.hpp"

namespace gavel::ledger {
namespace {

constexpr wire::KindRange kOfficeKinds{7350, 7450};
constexpr wire::KindRange kPledgeKinds{7480, 7490};

template <class... Request>
constexpr bool reach_the_office(std::type_identity<std::variant<Request...>> /*family*/) {
  return ((kOfficeKinds.contains(Request::kKind) || kPledgeKinds.contains(Request::kKind)) && ...);
}
static_assert(reach_the_office(std::type_identity<OfficeCommand>()) &&
                  reach_the_office(std::type_identity<OfficeQuestion>()),
              "give the office's new request a number in kOfficeKinds");

template <class Family, class Message>
Bytes encode_or_refuse(const Result<Message>& result) {
  if (result) return wire::encode_as<Family>(*result);
  auto refused = refusal_from<Refused>(result.error());
  refused.not_found = result.error().code == ErrorCode::not_found;
  return wire::encode_as<Reply>(refused);
}

Refused too_many_people_for_ledger() {
  return with_code("batch_too_large"_code,
                   Refused{"a request may name at most " + std::to_string(people::kPage) + " people"});
}

bool has_settlement(const DocumentTable& documents, std::uint64_t person) {
  for (AskDocuments ask{.person = person};;) {
    const std::vector<DocumentRow> page = documents.select(ask);
    // A document with a position is a sale's invoice or credit note, so it need not be decoded.
    for (const DocumentRow& row : page)
      if (row.position == 0 && is_for_consignor(documents.statement(row).document.kind)) return true;
    if (page.size() < DocumentTable::kPage) return false;
    ask.after = page.back().id;
  }
}

Answer settled_people(const DocumentTable& documents, const AskSettledPeople& ask) {
  if (ask.people.size() > people::kPage) return too_many_people_for_ledger();
  SettledPeople settled;
  for (const std::uint64_t person : ask.people)
    if (person != 0 && has_settlement(documents, person)) settled.people.push_back(person);
  return settled;
}

}  // namespace

LedgerService::LedgerService(SQLite::Database& database)
    : database_(database),
      sum_(database),
      booked_(database, sum_),
      store_(database, sum_),
      office_(database, sum_, store_),
      sales_(store_, office_, advances_),
      links_(database, sum_, store_, sales_),
      moves_(database, sum_),
      proceeds_(database, sum_, store_, moves_, [this](Books& books) { office_.complete(books); }),
      shop_(database, sum_, store_, proceeds_),
      credits_(database, sum_, store_, proceeds_),
      transfers_(database, sum_, store_,
                 [this](const Context& context, const Document& settlement) { return hold_on(context, settlement); }),
      advances_(database, sum_, store_, transfers_, proceeds_),
      payments_by_time_(database),
      bank_lines_(database, sum_, store_, transfers_),
      payouts_(database, sum_, store_, transfers_, office_, proceeds_),
      reconciliation_(store_, transfers_, bank_lines_, payouts_, proceeds_, credits_) {
  store_.complete_books_with([this](Books& books) { office_.complete(books); });
  store_.listen_to_refunds([this](const Context& context, const std::string& document, Amount amount) {
    credits_.on_refund(context, document, amount);
  });
}

Bytes LedgerService::apply(const Context& context, BytesView command, Events& events) {
  sum_.load();
  store_.numbering().observe(context);
  const std::uint64_t last_payment = store_.documents().last_payment();
  store_.parties().take_new_owners();  // A command that was rolled back may have left some.
  Bytes reply = booked_.apply_once(context, command, [&] {
    return run_with_doubts({store_, office_, transfers_, proceeds_, payouts_, bank_lines_, booked_, advances_}, context,
                           command, [&] { return dispatch(context, command, events); });
  });
  advances_.deduct(context);
  reconciliation_.follow(context, command, last_payment);
  wire::fit_refusal_to_level(reply, context.level);
  sum_.store();
  return reply;
}

std::optional<WallTime> LedgerService::next_deadline() const {
  const auto expiry = links_.next_expiry();
  const auto deferred = store_.files().next_deferred_mail();
  return deferred && (!expiry || *deferred < *expiry) ? deferred : expiry;
}

Bytes LedgerService::deadline_command() const {
  if (next_deadline() != links_.next_expiry()) return wire::encode_as<TransferCommand>(SendDeferredMail{});
  return wire::encode_as<filing::Command>(filing::ExpirePaymentLinks{});
}

Bytes LedgerService::dispatch(const Context& context, BytesView command, Events& events) {
  const std::uint64_t kind = wire::claimed_kind(command).value_or(0);
  if (cards::is_card_kind(kind)) return store_.cards().apply(context, command, events);
  if (auto reply = payouts_.apply(context, command)) return *std::move(reply);
  if (auto reply = links_.apply(context, command)) return *std::move(reply);
  if (filing::is_filing_kind(kind)) return store_.files().apply(context, command);
  if (has(context.level, Feature::lot_handover) && wire::claims_to_be<consigned::Command>(command))
    return execute_consigned(context, command);
  const bool is_advance = kind == RecordAdvance::kKind || kind == RemoveAdvance::kKind;
  if (has(context.level, is_advance ? Feature::recorded_advances : Feature::customer_balances) &&
      wire::claims_to_be<TransferCommand>(command))
    return execute_transfer(context, command);
  if (auto reply = bank_lines_.apply(context, command)) return *std::move(reply);
  if (auto reply = reconciliation_.apply(context, command)) return *std::move(reply);
  if (auto credited = credits_.apply(context, command)) return *std::move(credited);
  if (kPledgeKinds.contains(kind) && has(context.level, Feature::charity_sales)) return office_.apply(context, command);
  if (!kOfficeKinds.contains(kind)) return wire::encode_any(execute(context, command));
  Bytes reply = office_.apply(context, command);
  shop_.on_settings(context, office_.settings());
  return reply;
}

Bytes LedgerService::execute_consigned(const Context& context, BytesView bytes) {
  const wire::Decoded<consigned::Command> command(bytes, context.level);
  if (!command)
    return wire::encode_as<Reply>(
        with_code("request_unknown"_code, Refused{"invalid ledger command: " + command.error().message}));
  if (context.session && !command.get_if<consigned::SettleShop>())
    return wire::encode_as<Reply>(
        with_code("nodes_only"_code, Refused{"only a node can send this command to the ledger"}));
  return wire::visit<Bytes>(
      *command,
      [&](const consigned::SettleShop& settle) {
        return wire::encode_any(proceeds_.on(context, settle, office_.settings()));
      },
      [&](const consigned::RecordMoves& record) {
        Bytes reply = moves_.on(record);
        for (const handover::LotMove& move : record.moves) {
          proceeds_.on_corrected(context, move.key);
          shop_.on_corrected(context, move.key);
        }
        return reply;
      },
      [&](const consigned::ReadMoves& read) { return moves_.on(read); },
      [&](const consigned::RecordShopSales& sold) {
        return wire::encode_any(shop_.on(context, sold.record, office_.settings(), sold.owners));
      },
      [&](const consigned::IssueShopSettlements& issue) {
        return wire::encode_any(
            proceeds_.on(context, issue, office_.settings(), vat_choices_in(office_.standing_terms())));
      },
      [&](const consigned::ReturnReported& reported) {
        proceeds_.on(reported);
        return wire::encode_as<Reply>(Done{});
      });
}

Bytes LedgerService::execute_transfer(const Context& context, BytesView bytes) {
  const wire::Decoded<TransferCommand> command(bytes, context.level);
  if (!command)
    return wire::encode_as<Reply>(
        with_code("malformed"_code, Refused{"invalid ledger command: " + command.error().message}));
  return wire::visit<Bytes>(
      *command,
      [&](const RecordTransfer& record) { return encode_or_refuse<TransferReply>(transfers_.record(context, record)); },
      [&](const ReverseTransfer& reverse) {
        return encode_or_refuse<TransferReply>(transfers_.reverse(context, reverse));
      },
      [&](const OffsetBalances& offset) { return encode_or_refuse<TransferReply>(transfers_.offset(context, offset)); },
      [&](const PayOwnInvoice& pay) { return wire::encode_any(pay_own_invoice(context, pay)); },
      [&](const RecordAdvance& advance) { return encode_or_refuse<Reply>(advances_.record(context, advance)); },
      [&](const RemoveAdvance& advance) { return encode_or_refuse<Reply>(advances_.remove(advance)); },
      [&](const SendDeferredMail&) {
        store_.files().send_deferred_mail(context);
        return wire::encode_as<Reply>(Done{});
      });
}

Reply LedgerService::pay_own_invoice(const Context& context, const PayOwnInvoice& pay) {
  const auto row = store_.documents().row(pay.document);
  if (!row || row->position == 0 ||
      !(pay.vouched ? store_.parties().belongs_to(*row, pay.account, 0) : row->account == pay.account))
    return with_code("unknown_document"_code,
                     Refused{"you have no invoice " + gavel::quoted(pay.document) + "; check the number", true});
  const auto begun = sales_.pay_by_card(context, store_.documents().statement(*row), pay.account);
  if (!begun) return refusal_from<Refused>(begun.error());
  return Done{};
}

Reply LedgerService::execute(const Context& context, BytesView bytes) {
  const wire::Decoded<Command> command(bytes, context.level);
  if (!command) return with_code("request_unknown"_code, Refused{"invalid ledger command: " + command.error().message});
  const bool clients_may_send = command.get_if<RecordPayment>() || command.get_if<WriteOff>() ||
                                command.get_if<ConfirmRecipient>() || command.get_if<ImportStandingTerms>();
  if (context.session && !clients_may_send)
    return with_code("nodes_only"_code, Refused{"only a node can send this command to the ledger"});
  return wire::visit<Reply>(
      *command, [&](const RecordPayment& payment) { return record_payment(context, payment); },
      [&](const WriteOff& write) { return write_off(context, write); },
      [&](const ImportStandingTerms& batch) { return import_standing_terms(context, batch); },
      [&](const ConfirmRecipient& confirm) {
        return confirm_recipient(store_, confirm, context.session != SessionId{});
      },
      [&](const FollowLinks& links) {
        payouts_.erase_deleted(links.changes);
        return follow_link_changes(store_, links.changes);
      },
      [&](const OfferResults& offer) -> Reply {
        if (moves_.has_ended(offer.stamp.sale, offer.stamp.epoch)) return Stale{};
        if (offer.restored_cluster) store_.numbering().on_restored_cluster(context);
        return accept_results(store_, offer);
      },
      [&](const PutResults& put) { return store_.results().on(put); },
      [&](const wire::OneOf<MoveInvoices, RunSaleRequest> auto& request) { return sales_.on(context, request); },
      [&](const RecordPurchases& record) { return shop_.on(context, record, office_.settings()); },
      [&](const CheckUnpaid& check) {
        std::string what = first_obligation(store_, check, context.level);
        if (what.empty()) what = office_.first_obligation(check);
        if (what.empty()) what = payouts_.first_obligation(check);
        if (what.empty()) what = advances_.first_obligation(check);
        return Unpaid{what.empty() ? proceeds_.first_obligation(check) : std::move(what)};
      },
      [&](const ExportDocuments& exported) {
        return store_.page_of(store_.documents().select({.sale = exported.sale, .after = exported.after}));
      });
}

Reply LedgerService::record_payment(const Context& context, const RecordPayment& payment) {
  const auto statement = store_.find(payment.document);
  if (!statement)
    return with_code("unknown_document"_code,
                     Refused{"there is no invoice or settlement " + gavel::quoted(payment.document), true});
  const Document& document = statement->document;
  if (payment.by_clerk && (is_for_consignor(document.kind) || document.sale.empty()))
    return with_code("admin_required"_code,
                     Refused{"a cashier can only take payments for a sale's invoices. Ask an admin"});
  if (const auto open = store_.closing().check_open(payment.date); !open) return refusal_from<Refused>(open.error());
  const auto time = booking_time(document, payment.date, context.time);
  if (!time) return refusal_from<Refused>(time.error());
  const auto checked = store_.check_payment(
      context, *statement, {payment.amount, payment.refund, payment.method, payment.reference, payment.allow_excess},
      *time);
  if (!checked) return refusal_from<Refused>(checked.error());
  if (payment.amount != 0 && payment.idempotency_key.empty() && !has(context.level, Feature::doubts))
    if (const auto is_new = check_not_repeated(*statement, *checked, payment.date, context.level); !is_new)
      return refusal_from<Refused>(is_new.error());
  const bool is_current = has(context.level, Feature::ledger_corrections);
  if (is_current && document.kind == DocumentKind::settlement && !payment.refund && !payment.force)
    if (auto why = hold_on(context, document); !why.empty())
      return with_code("payout_held"_code, Refused{std::move(why)});
  if (const auto sure = store_.check_doubts(); !sure) return refusal_from<Refused>(sure.error());
  if (has(context.level, Feature::customer_balances))
    transfers_.add(context, {*checked}, payment.recorded_by);
  else
    store_.add_payment(*checked);
  if (payment.refund) credits_.on_refund(context, document.number, -checked->amount);
  store_.reverse_write_off(context, document.number);
  if (is_current && payment.allow_excess && !payment.refund && !document.sale.empty())
    store_.offset(context, document.sale, {{document.id, *time}});
  return Done{};
}

Reply LedgerService::import_standing_terms(const Context& context, const ImportStandingTerms& batch) {
  if (batch.rows.size() > people::kPage) return too_many_people_for_ledger();
  Finished finished{.remaining = static_cast<std::uint32_t>(batch.rows.size())};
  for (const SetStandingTerms& row : batch.rows) {
    const wire::Decoded<OfficeReply> reply(office_.apply(context, wire::encode_as<OfficeCommand>(row)));
    if (const auto* refused = reply.get_if<OfficeRefused>()) {
      if (&row == batch.rows.data()) return Refused{refused->message, refused->not_found, refused->code};
      break;
    }
    --finished.remaining;
  }
  return finished;
}

std::string LedgerService::hold_on(const Context& context, const Document& settlement) const {
  if (settlement.sale.empty()) return proceeds_.hold_on_payout(settlement, context.level);
  auto books = store_.books_of(settlement.sale, context.level);
  if (!books) return {};
  office_.complete(*books);
  const auto own =
      std::ranges::find(books->statements, settlement.id, [](const Statement& one) { return one.document.id; });
  return PayoutHolds(*books, store_, settlement.party).hold_on(*own);
}

Reply LedgerService::write_off(const Context& context, const WriteOff& command) {
  const auto statement = store_.find(command.document);
  if (!statement)
    return with_code("unknown_document"_code,
                     Refused{"there is no invoice or settlement " + gavel::quoted(command.document), true});
  if (const auto unreserved = store_.reservations().check_unreserved(statement->document); !unreserved)
    return refusal_from<Refused>(unreserved.error());
  if (const auto open = store_.closing().check_open(command.date); !open) return refusal_from<Refused>(open.error());
  const auto entry = write_off_for(*statement, command, context.time);
  if (!entry) return refusal_from<Refused>(entry.error());
  if (const auto sure = store_.check_doubts(); !sure) return refusal_from<Refused>(sure.error());
  store_.add_payment(*entry);
  return Done{};
}

Bytes LedgerService::query(BytesView question) const {
  return shop::in_read_transaction(database_, [&] { return dispatch_query(question); });
}

Bytes LedgerService::dispatch_query(BytesView question) const {
  const std::uint64_t kind = wire::claimed_kind(question).value_or(0);
  if (cards::is_card_kind(kind)) return store_.cards().query(question);
  if (auto answer = bank_lines_.query(question)) return *std::move(answer);
  if (auto answer = reconciliation_.query(question)) return *std::move(answer);
  if (auto answer = payouts_.query(question)) return *std::move(answer);
  if (auto answer = links_.query(question)) return *std::move(answer);
  if (auto answer = payments_by_time_.query(question)) return *std::move(answer);
  if (filing::is_filing_kind(kind)) return store_.files().query(question);
  if (wire::claims_to_be<consigned::Question>(question)) return query_consigned(question);
  if (wire::claims_to_be<TransferQuestion>(question)) return query_transfers(question);
  if (kOfficeKinds.contains(kind) || kPledgeKinds.contains(kind)) return office_.query(question);
  const wire::Decoded<Question> asked(question);
  if (!asked)
    return wire::encode_as<Answer>(
        with_code("malformed"_code, Refused{"invalid ledger query: " + asked.error().message}));
  const auto answer = wire::encode_as<Answer>;
  return wire::visit<Bytes>(
      *asked, [&](const AskSaleInvoices& ask) { return sales_.on(ask); },
      [&](const AskLastBooked& ask) { return answer(LastBooked{booked_.last_booked(ask.command)}); },
      [&](const AskUnbalanced&) { return answer(store_.balance_guard().refusals()); },
      [&](const AskReassignedPaddles& ask) { return answer(reassigned_paddles(store_, ask)); },
      [&](const AskRecipients& ask) { return answer(recipients_of(store_, ask.sale)); },
      [&](const AskChangedSales& ask) { return answer(store_.documents().changed_since(ask.since)); },
      [&](const AskSettledPeople& ask) { return answer(settled_people(store_.documents(), ask)); },
      [&](const AskOwnDocuments& ask) { return answer(own_documents(ask)); },
      [&](const AskDocuments& ask) { return answer(store_.page_of(store_.documents().select(ask))); });
}

Bytes LedgerService::query_consigned(BytesView bytes) const {
  const wire::Decoded<consigned::Question> asked(bytes);
  if (!asked)
    return wire::encode_as<Answer>(
        with_code("malformed"_code, Refused{"invalid ledger query: " + asked.error().message}));
  const auto answer = wire::encode_as<consigned::Answer>;
  return wire::visit<Bytes>(
      *asked, [&](const consigned::AskUninvoiced& ask) { return answer(shop_.on(ask)); },
      [&](const wire::OneOf<consigned::AskShopProceeds, consigned::AskProceedsWork> auto& ask) {
        return answer(proceeds_.on(ask));
      });
}

Bytes LedgerService::query_transfers(BytesView bytes) const {
  const wire::Decoded<TransferQuestion> asked(bytes);
  if (!asked)
    return wire::encode_as<Answer>(
        with_code("malformed"_code, Refused{"invalid ledger query: " + asked.error().message}));
  return wire::visit<Bytes>(
      *asked,
      [&](const AskBalance& ask) {
        return encode_or_refuse<TransferAnswer>(customer_balance(store_.documents(), ask));
      },
      [&](const AskBuyerSales& ask) { return encode_or_refuse<TransferAnswer>(buyer_sales(store_, office_, ask)); },
      [&](const AskAdvances& ask) { return wire::encode_as<TransferAnswer>(advances_.list(ask)); },
      [&](const AskTransfers& ask) { return wire::encode_as<TransferAnswer>(transfers_.list(ask)); });
}

Documents LedgerService::own_documents(const AskOwnDocuments& ask) const {
  std::vector<DocumentRow> rows;
  if (ask.number.empty()) {
    rows = store_.documents().of_recipient(ask.account, ask.person, ask.after);
  } else if (const auto row = store_.documents().row(ask.number)) {
    if (store_.parties().belongs_to(*row, ask.account, ask.person)) rows.push_back(*row);
  }
  Documents page = store_.page_of(rows);
  for (DocumentView& view : page.documents) {
    view.statement.document = for_recipient(std::move(view.statement.document));
    std::erase_if(view.statement.payments, [](const Payment& one) { return one.is_rebooking(); });
  }
  return page;
}

outbox::Sources job_sources() {
  outbox::Sources sources;
  sources.push_back(cards::job_source());
  sources.push_back(document_mail_jobs());
  sources.push_back(balance_alarms());
  add_shop_jobs(sources);
  sources.push_back(recipient_jobs());
  return sources;
}

}  // namespace gavel::ledger
