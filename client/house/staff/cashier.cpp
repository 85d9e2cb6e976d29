#include "client/house/staff/cashier.hpp"

#include <algorithm>

#include "client/house/documents/renderer.hpp"
#include "common/house/ledger/received_money.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/transfers.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/wire/family.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<Bytes> render_for_cashier(const std::vector<office::Document>& pages) {
  thread_local documents::Renderer renderer;
  auto pdf = renderer.render(pages.front().title(), pages);
  if (!pdf) return cli::fail(cli::ErrorKind::internal, pdf.error().message);
  return *std::move(pdf);
}

std::vector<CashierLine> cashier_lines_of(const ledger::BuyerSale& books) {
  std::vector<CashierLine> all;
  const auto add = [&](const ledger::Line& line, sale::Paddle paddle) -> CashierLine& {
    return all.emplace_back(CashierLine{.kind = line.kind,
                                        .lot = line.lot,
                                        .description = line.description,
                                        .amount = line.amount,
                                        .total = line.total(),
                                        .extra = line.extra,
                                        .sale = books.sale,
                                        .paddle = paddle});
  };
  for (const auto& [item, standing] : ledger::standing_lines(books.documents, ledger::DocumentKind::invoice)) {
    const ledger::Document& invoice = standing.statement->document;
    CashierLine& line = add(*standing.line, invoice.paddle);
    line.invoice = invoice.number;
    line.paid = ledger::received_money(*standing.statement).is_paid();
    line.outdated = std::ranges::contains(books.drafts, invoice.id, &ledger::Document::corrects);
    for (const ledger::Delivery& delivery : books.deliveries)
      if (line.kind == ledger::LineKind::lot && delivery.lot == line.lot && delivery.paddle == invoice.paddle)
        line.handover = delivery.state;
  }
  std::stable_sort(all.begin(), all.end(), [](const CashierLine& one, const CashierLine& other) {
    return !one.lot.empty() && (other.lot.empty() || sale::LotNumberLess()(one.lot, other.lot));
  });
  for (const ledger::Document& draft : books.drafts)
    for (const ledger::Line& line : draft.lines) add(line, draft.paddle);
  return all;
}

CashierSale cashier_summary_of(const ledger::BuyerSale& books) {
  CashierSale summary{books.sale, books.title, {0, books.currency}, {0, books.currency}, false, books.problem};
  for (const ledger::Document& draft : books.drafts) summary.uninvoiced.minor += ledger::total_of(draft);
  for (const ledger::Statement& one : books.documents) summary.balance.minor += ledger::balance_of(one);
  return summary;
}

/// Prefers the gateway's own copy, so that an upcoming sale without a quorum does not hold up the desk.
bool has_no_buyers_yet(cli::Cluster& cluster, const directory::Sale& listed) {
  const auto near = cluster.connection().local(listed.group, wire::encode_as<sale::Question>(sale::AskSale{}));
  const wire::Decoded<sale::Answer> answer(near.body);
  const auto is_upcoming = [](const sale::SaleView& view) {
    return view.bidders == 0 || (view.hammer == 0 && view.start == WallTime{});
  };
  if (const auto* copy = answer.get_if<sale::SaleView>()) return is_upcoming(*copy);
  const auto view = cli::RemoteSale(cluster, listed).view();
  return view && is_upcoming(*view);
}

/// The ledger learns of a sale only with its first billing command. Returns whether it has learned of one now.
cli::ClusterResult<bool> introduce_sales_to_ledger(cli::Cluster& cluster, const std::vector<std::string>& known,
                                                   std::vector<CashierSale>& unreadable) {
  const auto current = cluster.current_sales(true);
  if (!current) return cli::fail(current.error());
  bool has_learned = false;
  for (const directory::Sale& listed : *current) {
    if (listed.archived || std::ranges::count(known, listed.id) > 0 || has_no_buyers_yet(cluster, listed)) continue;
    cli::RemoteSale other(cluster, listed);
    const auto passed = other.call(sale::PassResults{});
    if (passed) has_learned = true;
    if (!passed && passed.error().kind != cli::ErrorKind::not_found && passed.error().code != "sale_archived"_code)
      unreadable.push_back({.sale = listed.id, .title = listed.id, .problem = passed.error().message});
  }
  return has_learned;
}

cli::ClusterResult<ledger::BuyerSales> ask_for_buyer_sales(cli::Cluster& cluster, const std::string& sale,
                                                           const CashierAccount& account) {
  const std::string exemption = people::effective_tax_exemption(account.buyer.person.details.tax_exemption);
  return cluster.call(ledger::AskBuyerSales{sale, account.buyer.entry.paddle, exemption, account.today});
}

void set_buyer_sales(std::vector<ledger::BuyerSale> found, bool all_sales, CashierAccount& account) {
  account.sales.clear();
  account.others = account.unreadable;
  for (ledger::BuyerSale& one : found) {
    if (!account.sales.empty()) {
      CashierSale& other = account.others.emplace_back(cashier_summary_of(one));
      // A credit must not lower what is due here, because only an admin moves money between sales.
      other.can_include = one.currency == account.sales.front().currency && one.problem.empty() &&
                          other.balance.minor + other.uninvoiced.minor >= 0;
      if (!all_sales || !other.can_include) continue;
    }
    account.sales.push_back(std::move(one));
  }
}

}  // namespace

std::vector<ledger::Statement> CashierAccount::documents() const {
  const auto is_todays = [this](const ledger::Payment& payment) { return payment.time >= today; };
  std::vector<ledger::Statement> all;
  for (const ledger::BuyerSale& books : sales)
    for (const ledger::Statement& one : books.documents)
      if (&books == &sales.front() || ledger::balance_of(one) != 0 || std::ranges::any_of(one.payments, is_todays))
        all.push_back(one);
  std::ranges::sort(all, {}, [](const ledger::Statement& one) { return one.document.id; });
  return all;
}

std::vector<ledger::Statement> CashierAccount::paid_invoices() const {
  std::vector<ledger::Statement> paid = documents();
  std::erase_if(paid, [](const ledger::Statement& one) { return ledger::paid_of(one) <= 0; });
  return paid;
}

std::vector<CashierLine> CashierAccount::lines() const {
  std::vector<CashierLine> all;
  for (const ledger::BuyerSale& books : sales)
    for (CashierLine& line : cashier_lines_of(books)) all.push_back(std::move(line));
  return all;
}

std::vector<CashierLine> CashierAccount::earlier_handovers() const {
  std::vector<CashierLine> all;
  for (const ledger::BuyerSale& books : sales) {
    const std::vector<CashierLine> bought = cashier_lines_of(books);
    for (const ledger::Delivery& one : books.deliveries) {
      const auto line = std::ranges::find(bought, one.lot, &CashierLine::lot);
      const auto is_recipients = [&one](const ledger::Statement& own) { return own.document.paddle == one.paddle; };
      // The record of a returned lot is named "N (returned)", which is not a lot number.
      if (sale::is_lot_number(one.lot) &&
          (line == bought.end() ? std::ranges::any_of(books.documents, is_recipients) : line->paddle != one.paddle))
        all.push_back({.lot = one.lot, .handover = one.state, .sale = books.sale, .paddle = one.paddle});
    }
  }
  return all;
}

bool CashierAccount::needs_billing() const {
  return std::ranges::any_of(sales, [](const ledger::BuyerSale& books) { return !books.drafts.empty(); });
}

bool CashierAccount::lacks_tax_treatment() const {
  return std::ranges::any_of(sales, [](const ledger::BuyerSale& books) {
    return std::ranges::any_of(books.drafts, staff::lacks_tax_treatment);
  });
}

sale::Amount CashierAccount::balance() const {
  sale::Amount due = 0;
  sale::Amount overpaid = 0;
  for (const ledger::BuyerSale& books : sales) {
    const sale::Amount open = cashier_summary_of(books).balance.minor;
    (open > 0 ? due : overpaid) += open;
  }
  return due > 0 ? due : overpaid;
}

sale::Amount CashierAccount::uninvoiced() const {
  sale::Amount sum = 0;
  for (const ledger::BuyerSale& books : sales) sum += cashier_summary_of(books).uninvoiced.minor;
  return sum;
}

cli::ClusterResult<CashierAccount> read_cashier_account(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                        sale::Paddle paddle, bool all_sales) {
  if (const auto passed = sale.call(sale::PassResults{}); !passed && passed.error().code != "sale_archived"_code)
    return cli::fail(passed.error());
  auto buyer = find_buyer(cluster, sale, paddle);
  if (!buyer) return cli::fail(buyer.error());
  const auto now = cluster.now();
  if (!now) return cli::fail(now.error());
  CashierAccount account{.buyer = *std::move(buyer), .today = *now + -std::chrono::hours(12)};
  auto found = ask_for_buyer_sales(cluster, sale.id(), account);
  if (!found) return cli::fail(found.error());
  const auto has_learned = introduce_sales_to_ledger(cluster, found->known, account.unreadable);
  if (!has_learned) return cli::fail(has_learned.error());
  if (*has_learned) found = ask_for_buyer_sales(cluster, sale.id(), account);
  if (!found) return cli::fail(found.error());
  set_buyer_sales(std::move(found->sales), all_sales, account);
  return account;
}

cli::ClusterResult<void> update_cashier_account(cli::Cluster& cluster, const std::string& sale, bool all_sales,
                                                CashierAccount& account) {
  auto found = ask_for_buyer_sales(cluster, sale, account);
  if (!found) return cli::fail(found.error());
  set_buyer_sales(std::move(found->sales), all_sales, account);
  return {};
}

std::vector<std::string> lots_credited_before_restore(cli::Cluster& cluster, const CashierAccount& account) {
  const auto is_credit_note = [](const ledger::Statement& one) { return one.document.corrects != 0; };
  std::vector<std::string> lots;
  for (const ledger::BuyerSale& books : account.sales) {
    if (books.drafts.empty() || std::ranges::none_of(books.documents, is_credit_note)) continue;
    auto remote = cli::RemoteSale::open(cluster, books.sale);
    if (!remote) continue;  // A sale that does not respond cannot bill either.
    const auto view = remote->view();
    if (!view || view->restores.empty()) continue;
    for (const std::string& lot : lots_credited_before(view->restores.back().time, books.documents, books.drafts))
      lots.push_back(&books == &account.sales.front() ? lot : books.sale + "/" + lot);
  }
  return lots;
}

cli::ClusterResult<BillingCheck> check_billing(cli::Cluster& cluster, const CashierAccount& account) {
  const auto has_table = has_tax_table(cluster);
  if (!has_table) return cli::fail(has_table.error());
  BillingCheck check{.has_tax_table = *has_table,
                     .credited_before_restore = lots_credited_before_restore(cluster, account)};
  for (const ledger::BuyerSale& books : account.sales)
    for (const ledger::Document& draft : books.drafts) check.drafts.push_back({draft});
  return check;
}

cli::ClusterResult<void> bill_buyer(cli::Cluster& cluster, const CashierAccount& account) {
  const auto check = check_billing(cluster, account);
  if (!check) return cli::fail(check.error());
  if (const auto answered = cluster.resolve(check->doubts()); !answered) return cli::fail(answered.error());
  for (const ledger::BuyerSale& books : account.sales) {
    if (books.drafts.empty()) continue;
    auto remote = cli::RemoteSale::open(cluster, books.sale);
    if (!remote) return cli::fail(remote.error());
    for (const SaleParty& bidder : books.bidders) {
      const sale::IssueInvoices issue{.bidder = bidder.name, .at_desk = true};
      if (const auto done = remote->call(issue, cli::Remedy::see_invoices); !done) return cli::fail(done.error());
    }
  }
  return {};
}

cli::ClusterResult<void> record_desk_payment(cli::Cluster& cluster, const ledger::RecordTransfer& transfer) {
  if (transfer.parts.size() > 1) return cluster.call(transfer).map([](const ledger::TransferBooked& /*booked*/) {});
  for (const ledger::TransferPart& part : transfer.parts) {
    const auto done = cluster.call(ledger::RecordPayment{.document = part.document,
                                                         .amount = part.amount,
                                                         .method = transfer.method,
                                                         .reference = transfer.reference,
                                                         .idempotency_key = transfer.idempotency_key});
    if (!done) return cli::fail(done.error());
  }
  return {};
}

cli::ClusterResult<Bytes> print_invoices(DocumentSource& source, const CashierAccount& account) {
  std::vector<office::Document> pages;
  for (const ledger::Statement& one : account.documents()) {
    auto page = source.lay_out(one);
    if (!page) return cli::fail(page.error());
    pages.push_back(*std::move(page));
  }
  if (pages.empty()) return cli::fail(cli::ErrorKind::not_found, "this buyer has no invoice; issue one first");
  return render_for_cashier(pages);
}

cli::ClusterResult<Bytes> print_receipt(DocumentSource& source, const CashierAccount& account) {
  if (account.paid_invoices().empty())
    return cli::fail(cli::ErrorKind::not_found, "this buyer has not paid; record the payment first");
  const auto brand = source.brand();
  if (!brand) return cli::fail(brand.error());
  const auto now = source.cluster()->now();
  if (!now) return cli::fail(now.error());
  // The money of a reissued invoice was received on the one that it replaces.
  const auto is_money = [](const ledger::Payment& payment) {
    return payment.state == ledger::PaymentState::made && payment.method != ledger::Method::offset;
  };
  std::vector<ledger::Statement> paid = account.documents();
  std::erase_if(paid, [&](const ledger::Statement& one) {
    const bool was_replaced =
        one.credited == ledger::total_of(one.document) && std::ranges::any_of(one.payments, is_money);
    return ledger::paid_of(one) <= 0 && !was_replaced;
  });
  std::vector<ledger::Statement> corrections;
  for (const ledger::BuyerSale& books : account.sales)
    for (const ledger::Statement& one : books.documents)
      if (one.document.corrects != 0) corrections.push_back(one);
  return render_for_cashier({office::payment_receipt(paid, *now, {*brand}, corrections)});
}

}  // namespace gavel::staff
