#include "client/web/api/documents.hpp"

#include <sodium.h>

#include <array>

#include "client/house/office/invoice.hpp"
#include "client/web/api/json.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/customer/routes.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::web {
namespace {

/// The document may apply its own style sheet, and load or run nothing else.
std::string document_policy() {
  const std::string_view style = office::html_page_style();
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(style.data()), style.size());
  std::array<char, 2 * crypto_hash_sha256_BYTES> digits{};
  return std::string("default-src 'none'; style-src 'sha256-") +
         sodium_bin2base64(digits.data(), digits.size(), hash.data(), hash.size(), sodium_base64_VARIANT_ORIGINAL) +
         "'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
}

/// The state of one request, which reads the cluster's time zone, the sale and the invoice in turn.
struct InvoiceRequest {
  Link& link;
  Visit visit;
  LogIn log_in;
  sale::AskInvoices question;
  std::string language = "en";
  GroupId group = {};
  std::string cluster_zone = {};
  sale::SaleView view = {};
};
using PendingInvoice = std::shared_ptr<InvoiceRequest>;

void send_page(const Visit& visit, const ledger::Statement& statement, const std::string& language) {
  const office::Document document = office::ledger_document(statement, {.language = language});
  visit->headers["Content-Security-Policy"] = document_policy();
  visit->answer({200, {"text/html; charset=utf-8", share(office::html_page(document.title(), {&document, 1}))}});
}

void send_invoice(const InvoiceRequest& request, const client::Outcome& outcome) {
  const auto page = answer_in<sale::Invoices, sale::Answer>(outcome);
  if (!page) return request.visit->answer(refusal_for(outcome));
  if (page->invoices.empty() || page->invoices.front().number != request.question.from)
    return request.visit->answer(refusal(404, "not_found", "invoice not found; use a number from the list of invoices",
                                         "unknown_document"_code));
  const sale::Invoice& invoice = page->invoices.front();
  if (invoice.name.empty())
    return send_page(request.visit, office::statement_of(request.view, invoice, request.cluster_zone),
                     request.language);
  // Only the ledger's own document has the addresses and the tax treatments.
  find_document(request.link, request.visit, invoice.name,
                [visit = request.visit, language = request.language](const ledger::DocumentView& view) {
                  send_page(visit, view.statement, language);
                });
}

void read_sale_and_invoice(const PendingInvoice& request) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskSale{});
  request->link.look(request->group, question, 250ms, [request](const client::Outcome& outcome) {
    auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
    if (!view) return request->visit->answer(refusal_for(outcome));
    request->view = *std::move(view);
    request->link.connection().begin_for(
        {request->log_in.visitor(request->visit->request),
         {0, request->group, wire::CallKind::query, {}, {}, wire::encode_as<sale::Question>(request->question)}},
        Link::kTimeout, [request](const client::Outcome& invoices) { send_invoice(*request, invoices); });
  });
}

void read_cluster_zone(const PendingInvoice& request) {
  const Bytes question = wire::encode_as<directory::Question>(directory::AskHouseRules{});
  request->link.look(kDirectoryGroup, question, 1s, [request](const client::Outcome& outcome) {
    const auto now = answer_in<directory::HouseRulesNow, directory::Answer>(outcome);
    if (!now) return request->visit->answer(refusal_for(outcome));
    request->cluster_zone = now->rules.zone;
    read_sale_and_invoice(request);
  });
}

}  // namespace

void serve_invoice(Link& link, const Fields& named, const Visit& visit) {
  const auto log_in = LogIn::of(visit->request);
  if (!log_in) return visit->answer(refusal(401, "no_session", "login required: log in to see this invoice"));
  const auto number = number_in<std::uint32_t>(named.at("invoice"));
  if (!number) return visit->answer(refusal(400, "malformed", "invalid invoice: expected its number, such as 1"));
  const auto request =
      std::make_shared<InvoiceRequest>(InvoiceRequest{link, visit, *log_in, {log_in->account, *number}});
  for (const auto& [name, value] : visit->request.query) {
    if (name == "bidder")
      request->question.bidder = value;
    else if (name == "language" && (value == "en" || value == "de"))
      request->language = value;
    else
      return visit->answer(
          refusal(400, "malformed", "invalid query: expected bidder=NAME, language=en or language=de"));
  }
  link.find_sale(named.at("sale"), [request](const tl::expected<GroupId, Response>& group) {
    if (!group) return request->visit->answer(group.error());
    request->group = *group;
    read_cluster_zone(request);
  });
}

}  // namespace gavel::web
