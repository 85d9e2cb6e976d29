#include "node/ledger/ledger_service.hpp"

#include <utility>

#include "common/ledger/totals.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "node/ledger/card_jobs.hpp"
#include "node/ledger/obligations.hpp"

namespace gavel::ledger {
namespace {

constexpr wire::KindRange kOfficeKinds{7350, 7450};

}  // namespace

LedgerService::LedgerService(SQLite::Database& database)
    : sum_(database),
      store_(database, sum_),
      office_(database, sum_, store_),
      sales_(store_, [this](Books& books) { office_.complete(books); }),
      shop_(database, sum_, store_) {}

Bytes LedgerService::apply(const Context& context, BytesView command, Events& events) {
  sum_.load();
  store_.numbering().observe(context);
  Bytes reply = dispatch(context, command, events);
  sum_.store();
  return reply;
}

Bytes LedgerService::dispatch(const Context& context, BytesView command, Events& events) {
  const std::uint64_t kind = wire::claimed_kind(command).value_or(0);
  if (cards::is_card_kind(kind)) return store_.cards().apply(context, command, events);
  if (filing::is_filing_kind(kind)) return store_.files().apply(context, command);
  if (!kOfficeKinds.contains(kind)) return wire::encode_any(execute(context, command));
  Bytes reply = office_.apply(context, command);
  shop_.on_settings(context, office_.settings());
  return reply;
}

Reply LedgerService::execute(const Context& context, BytesView bytes) {
  const wire::Decoded<Command> command(bytes, context.level);
  if (!command) return Refused{"invalid ledger command: " + command.error().message};
  if (const auto* payment = command.get_if<RecordPayment>()) return record_payment(context, *payment);
  if (context.session) return Refused{"only a node can send this command to the ledger"};
  if (const auto* offer = command.get_if<OfferResults>()) {
    if (offer->restored_cluster) store_.numbering().on_restored_cluster(context);
    return store_.results().on(*offer);
  }
  if (const auto* put = command.get_if<PutResults>()) return store_.results().on(*put);
  if (const auto* move = command.get_if<MoveInvoices>()) return sales_.on(context, *move);
  if (const auto* run = command.get_if<RunSaleRequest>()) return sales_.on(context, *run);
  if (const auto* record = command.get_if<RecordPurchases>()) return shop_.on(context, *record, office_.settings());
  if (const auto* check = command.get_if<CheckUnpaid>()) return Unpaid{first_obligation(store_, *check)};
  const auto& exported = std::get<ExportDocuments>(*command);
  return store_.page_of(store_.documents().select({.sale = exported.sale, .after = exported.after}));
}

Reply LedgerService::record_payment(const Context& context, const RecordPayment& payment) {
  const auto statement = store_.find(payment.document);
  if (!statement) return Refused{"there is no invoice or settlement " + gavel::quoted(payment.document), true};
  const auto checked =
      payment_for(*statement, {payment.amount, payment.refund, payment.method, payment.reference, payment.allow_excess},
                  context.time);
  if (!checked) return Refused{checked.error().message};
  store_.add_payment(*checked);
  return Done{};
}

Bytes LedgerService::query(BytesView question) const {
  const std::uint64_t kind = wire::claimed_kind(question).value_or(0);
  if (cards::is_card_kind(kind)) return store_.cards().query(question);
  if (filing::is_filing_kind(kind)) return store_.files().query(question);
  if (kOfficeKinds.contains(kind)) return office_.query(question);
  const wire::Decoded<Question> asked(question);
  if (!asked) return wire::encode_as<Answer>(Refused{"invalid ledger query: " + asked.error().message});
  if (const auto* invoices = asked.get_if<AskSaleInvoices>()) return sales_.on(*invoices);
  if (const auto* own = asked.get_if<AskOwnDocuments>()) return wire::encode_as<Answer>(own_documents(*own));
  return wire::encode_as<Answer>(store_.page_of(store_.documents().select(std::get<AskDocuments>(*asked))));
}

Documents LedgerService::own_documents(const AskOwnDocuments& ask) const {
  std::vector<DocumentRow> rows;
  if (ask.number.empty()) {
    rows = store_.documents().of_recipient(ask.account, ask.person, ask.after);
  } else if (const auto row = store_.documents().row(ask.number)) {
    if ((row->for_account && row->account == ask.account) || (ask.person != 0 && row->person == ask.person))
      rows.push_back(*row);
  }
  Documents page = store_.page_of(rows);
  for (DocumentView& view : page.documents) view.statement.document = for_recipient(std::move(view.statement.document));
  return page;
}

outbox::Sources job_sources() {
  outbox::Sources sources;
  sources.push_back(cards::job_source());
  sources.push_back(document_mail_jobs());
  return sources;
}

}  // namespace gavel::ledger
