#include "tools/mail/documents.hpp"

#include <utility>

#include "client/remote/house/remote_sale.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/proof.hpp"
#include "common/requests/ledger.hpp"
#include "common/wire/people/notices.hpp"

namespace gavel::mail {
namespace {

cli::ClusterResult<void> add_payment_link(const Gathering& from, Fields& fields) {
  const auto card = from.cluster.call(cards::AskCardProvider{});
  if (!card) return cli::fail(card.error());
  if (card->provider.name == "none") return {};
  const std::string token = new_token();
  const auto added = from.cluster.call(filing::AddPaymentLink{from.job.document, from.job.id, sale::hash_of(token)});
  if (!added) return cli::fail(added.error());
  fields["pay_url"] = from.site + "/pay?token=" + token;
  return {};
}

/// Empty for the shop, and for a sale that is archived or deleted.
cli::ClusterResult<std::string> collection_details(const Gathering& from, const std::string& sale_id) {
  if (sale_id.empty()) return std::string();
  auto remote = cli::RemoteSale::open(from.cluster, sale_id);
  if (remote ? remote->listed().archived.has_value() : remote.error().kind == cli::ErrorKind::not_found)
    return std::string();
  if (!remote) return cli::fail(remote.error());
  const auto view = remote->view();
  if (!view) return cli::fail(view.error());
  return view->presentation.collection;
}

cli::ClusterResult<void> add_invoice_details(const Gathering& from, const ledger::Statement& invoice, Fields& fields) {
  const ledger::Document& document = invoice.document;
  const ledger::Amount balance = ledger::balance_of(invoice);
  fields["total"] = money_text({ledger::total_of(document), document.currency}, from.language);
  fields["bank"] = document.issuer.bank;
  fields["note"] = document.issuer.note;
  // A sale that stays unavailable must not hold back its invoices.
  constexpr std::uint32_t kAttemptsToReadSale = 4;
  const auto collection = collection_details(from, document.sale);
  if (!collection && from.job.attempts < kAttemptsToReadSale) return cli::fail(collection.error());
  fields["collection"] = collection.value_or("");
  if (balance <= 0) return {};
  fields["amount_due"] = money_text({balance, document.currency}, from.language);
  if (document.due != WallTime{})
    fields["due_date"] = day_text(document.due, document.zone, from.language, document.currency);
  if (document.sale.empty()) return {};
  return add_payment_link(from, fields);
}

/// A PDF that would lack characters is left out, because the message must not wait for a font that may not exist.
/// Returns whether the file is attached.
cli::ClusterResult<bool> attach(Content& content, std::string name, cli::ClusterResult<Bytes> pdf) {
  if (documents::lacks_font(pdf)) {
    content.missing_font = pdf.error().message;
    return false;
  }
  if (!pdf) return cli::fail(pdf.error());
  content.attachments.push_back({std::move(name), *std::move(pdf)});
  return true;
}

/// Attaches the file that the message's text announces.
cli::ClusterResult<void> attach_main(Content& content, std::string name, cli::ClusterResult<Bytes> pdf) {
  const auto is_attached = attach(content, std::move(name), std::move(pdf));
  if (!is_attached) return cli::fail(is_attached.error());
  if (!*is_attached) content.values.fields["no_attachment"] = "yes";
  return {};
}

cli::ClusterResult<void> add_payment_receipt(const Gathering& from, Content& content) {
  const std::string number = from.job.document.substr(kReceiptFor.size());
  const auto view = from.files.find(number);
  if (!view) return cli::fail(view.error());
  auto attached = attach_main(content, "receipt-" + documents::file_name_of(number),
                              from.files.receipt_for(view->statement, from.job.queued));
  if (!attached) return attached;
  content.values.fields["document"] = number;
  if (const ledger::Amount balance = ledger::balance_of(view->statement); balance > 0)
    content.values.fields["amount_due"] = money_text({balance, view->statement.document.currency}, from.language);
  return {};
}

bool is_paid_sale_invoice(const ledger::Statement& statement) {
  return statement.document.kind == ledger::DocumentKind::invoice && !statement.document.sale.empty() &&
         ledger::balance_of(statement) <= 0 && ledger::paid_of(statement) > 0;
}

}  // namespace

cli::ClusterResult<void> add_document(const Gathering& from, Content& content) {
  if (is_payment_receipt(from.job)) return add_payment_receipt(from, content);
  content.values.fields["document"] = from.job.document;
  if (!from.recipient.account.empty()) content.values.fields["documents_url"] = from.site + "/account#invoices";
  const auto view = from.files.find(from.job.document);
  if (!view) return cli::fail(view.error());
  const std::string name = documents::file_name_of(from.job.document);
  if (from.job.kind == Kind::reminder) {
    content.obsolete = ledger::balance_of(view->statement) <= 0;
    if (content.obsolete) return {};
    const auto reminder =
        attach(content, "reminder-" + name, from.files.reminder_for(view->statement, from.job.queued));
    if (!reminder) return cli::fail(reminder.error());
  }
  // The issued file never changes, so it still shows an amount due. The receipt shows that the buyer has paid it.
  if (is_paid_sale_invoice(view->statement)) {
    const auto receipt = attach(content, "receipt-" + name, from.files.receipt_for(view->statement, from.job.queued));
    if (!receipt) return cli::fail(receipt.error());
  }
  if (auto issued = attach_main(content, name, from.files.complete_pdf_of(*view)); !issued) return issued;
  if (view->statement.document.kind == ledger::DocumentKind::settlement_correction)
    content.values.fields["corrects"] = view->statement.document.corrects_number;
  if (view->statement.document.kind != ledger::DocumentKind::invoice) return {};
  return add_invoice_details(from, view->statement, content.values.fields);
}

}  // namespace gavel::mail
