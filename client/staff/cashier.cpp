#include "client/staff/cashier.hpp"

#include <algorithm>

#include "client/documents/renderer.hpp"
#include "common/ledger/standing_lines.hpp"
#include "common/ledger/totals.hpp"
#include "common/ledger/write_offs.hpp"
#include "common/requests/ledger.hpp"
#include "common/sale/lot_number.hpp"
#include "common/text/tax_ids.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<Bytes> render_for_cashier(const std::vector<office::Document>& pages) {
  thread_local documents::Renderer renderer;
  auto pdf = renderer.render(pages.front().title(), pages);
  if (!pdf) return cli::fail(cli::ErrorKind::internal, pdf.error().message);
  return *std::move(pdf);
}

}  // namespace

std::vector<ledger::Statement> CashierAccount::paid_invoices() const {
  std::vector<ledger::Statement> paid;
  for (const ledger::Statement& one : books.documents)
    if (ledger::paid_of(one) > 0) paid.push_back(one);
  return paid;
}

std::vector<CashierLine> CashierAccount::lines() const {
  std::vector<CashierLine> all;
  const auto add = [&all](const ledger::Line& line) -> CashierLine& {
    return all.emplace_back(CashierLine{.kind = line.kind,
                                        .lot = line.lot,
                                        .description = line.description,
                                        .amount = line.amount,
                                        .total = line.total(),
                                        .extra = line.extra});
  };
  for (const auto& [item, standing] : ledger::standing_lines(books.documents, ledger::DocumentKind::invoice)) {
    const ledger::Document& invoice = standing.statement->document;
    CashierLine& line = add(*standing.line);
    line.invoice = invoice.number;
    line.paid = ledger::balance_of(*standing.statement) <= 0 && !ledger::is_bad_debt(*standing.statement);
    for (const ledger::Delivery& delivery : books.deliveries)
      if (line.kind == ledger::LineKind::lot && delivery.lot == line.lot && delivery.paddle == invoice.paddle)
        line.handover = delivery.state;
  }
  std::stable_sort(all.begin(), all.end(), [](const CashierLine& one, const CashierLine& other) {
    return !one.lot.empty() && (other.lot.empty() || sale::LotNumberLess()(one.lot, other.lot));
  });
  for (const ledger::Document& draft : books.drafts)
    for (const ledger::Line& line : draft.lines) add(line);
  return all;
}

sale::Amount CashierAccount::balance() const {
  sale::Amount sum = 0;
  for (const ledger::Statement& one : books.documents) sum += ledger::balance_of(one);
  return sum;
}

sale::Amount CashierAccount::uninvoiced() const {
  sale::Amount sum = 0;
  for (const ledger::Document& draft : books.drafts) sum += ledger::total_of(draft);
  return sum;
}

cli::ClusterResult<CashierAccount> read_cashier_account(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                        sale::Paddle paddle) {
  if (const auto ready = cluster.require_level(ledger::AskBuyerAccount::kSince); !ready)
    return cli::fail(ready.error());
  if (const auto passed = sale.call(sale::PassResults{}); !passed && passed.error().code != "sale_archived"_code)
    return cli::fail(passed.error());
  auto buyer = find_buyer(cluster, sale, paddle);
  if (!buyer) return cli::fail(buyer.error());
  auto books = cluster.call(
      ledger::AskBuyerAccount{sale.id(), paddle, people::effective_tax_exemption(buyer->person.details.tax_exemption)});
  if (!books) return cli::fail(books.error());
  return CashierAccount{*std::move(buyer), *std::move(books)};
}

cli::ClusterResult<void> bill_buyer(cli::RemoteSale& sale, const CashierAccount& account) {
  const auto done = sale.call(sale::IssueInvoices{account.buyer.entry.name}, cli::Remedy::see_invoices);
  if (!done) return cli::fail(done.error());
  return {};
}

cli::ClusterResult<Bytes> print_invoices(DocumentSource& source, const CashierAccount& account) {
  std::vector<office::Document> pages;
  for (const ledger::Statement& one : account.books.documents) {
    auto page = source.lay_out(one);
    if (!page) return cli::fail(page.error());
    pages.push_back(*std::move(page));
  }
  if (pages.empty()) return cli::fail(cli::ErrorKind::not_found, "this buyer has no invoice; issue one first");
  return render_for_cashier(pages);
}

cli::ClusterResult<Bytes> print_receipt(DocumentSource& source, const CashierAccount& account) {
  const std::vector<ledger::Statement> paid = account.paid_invoices();
  if (paid.empty()) return cli::fail(cli::ErrorKind::not_found, "this buyer has not paid; record the payment first");
  const auto brand = source.brand();
  if (!brand) return cli::fail(brand.error());
  const auto now = source.cluster()->now();
  if (!now) return cli::fail(now.error());
  return render_for_cashier({office::payment_receipt(paid, *now, {*brand})});
}

}  // namespace gavel::staff
