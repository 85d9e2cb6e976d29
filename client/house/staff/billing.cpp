#include "client/house/staff/billing.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>

#include "client/house/staff/cashier.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lot_doubts.hpp"
#include "common/house/ledger/lot_funds.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/replacements.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;
using cli::fail;

/// Small enough that the ledger's other work does not wait long.
constexpr std::uint32_t kDocumentsPerBatch = 100;

/// Returns the position of the first new invoice or the ID of the first new settlement, or 0 if nothing was due.
template <class Request>
ClusterResult<std::uint32_t> issue_in_batches(cli::RemoteSale& sale, Request request, const Progress& progress) {
  request.limit = kDocumentsPerBatch;
  std::uint32_t first = 0;
  for (std::size_t issued = kDocumentsPerBatch;; issued += kDocumentsPerBatch) {
    const auto done = sale.call(request, cli::Remedy::see_invoices);
    if (!done) return fail(done.error());
    if (first == 0) first = done->invoice;
    if (done->remaining == 0) return first;
    progress(issued, issued + done->remaining);
  }
}

ClusterResult<Statements> as_statements(const Result<std::vector<ledger::Document>>& drafts) {
  if (!drafts) return fail(drafts.error().refusal, ErrorKind::rejected, cli::harmless(drafts.error().message));
  Statements statements;
  for (const ledger::Document& draft : *drafts) statements.push_back({draft});
  return statements;
}

/// 0 if the request is for all buyers.
ClusterResult<sale::Paddle> paddle_to_bill(cli::RemoteSale& sale, const BillRequest& request) {
  if (request.buyer.empty()) return 0;
  const auto mine = sale.mine(request.buyer);
  if (!mine) return fail(mine.error());
  if (mine->paddle == 0)
    return fail(ErrorKind::not_found, cli::harmless(request.buyer) + " is not registered in " + sale.id());
  return mine->paddle;
}

std::vector<std::string> buyers_lost_in_restore(ledger::Books books) {
  for (ledger::Document& draft : ledger::invoices_due(books, 0, {}).value_or(std::vector<ledger::Document>()))
    books.statements.push_back({std::move(draft)});
  const auto billed = ledger::standing_lines(books.statements, ledger::DocumentKind::invoice);
  std::set<std::string> names;
  for (const ledger::Extra& extra : books.extras)
    if (extra.paddle != 0 && extra.kind != ledger::LineKind::discount && !billed.contains({extra.kind, "", extra.id}))
      names.insert(ledger::display_name(extra.party));
  return {names.begin(), names.end()};
}

std::vector<std::string> lots_with_other_buyers(const ledger::Books& books, const std::vector<ledger::Document>& drafts,
                                                const std::vector<ledger::Delivery>& deliveries) {
  std::map<std::string, sale::Paddle> holders;
  for (const ledger::Delivery& one : deliveries)
    if (one.state != ledger::Handover::waiting) holders[one.lot] = one.paddle;
  std::vector<std::string> lots;
  for (const ledger::Document& draft : drafts)
    for (const ledger::Line& line : draft.lines)
      if (draft.kind == ledger::DocumentKind::invoice && line.kind == ledger::LineKind::lot &&
          holders.contains(line.lot) && !ledger::share_invoices(books, holders.at(line.lot), draft.paddle))
        lots.push_back(line.lot);
  return lots;
}

/// Reads the books only if a doubt can arise: with a tax table, after a restore, or after a handover.
ClusterResult<BillingCheck> check_before_billing(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                 const sale::SaleView& view, const BillRequest& request) {
  const auto has_table = has_tax_table(cluster);
  if (!has_table) return fail(has_table.error());
  const auto entries = cluster.call(ledger::AskSaleEntries{sale.id()});
  const bool is_cashier = !entries && entries.error().kind == ErrorKind::not_allowed && !request.buyer.empty();
  if (!entries && !is_cashier) return fail(entries.error());
  if (!*has_table && view.restores.empty() && (is_cashier || entries->deliveries.empty())) return {};
  if (!is_cashier) return check_billing(cluster, sale, request);
  return paddle_to_bill(sale, request)
      .and_then([&](sale::Paddle paddle) { return read_cashier_account(cluster, sale, paddle, false); })
      .and_then([&](const CashierAccount& account) { return check_billing(cluster, account); });
}

/// Consignors can enter a VAT number themselves, and an issued settlement never changes. Only a tax table pays VAT out.
ClusterResult<void> resolve_settling_doubts(cli::Cluster& cluster, bool nets,
                                            const std::function<ClusterResult<Settled>()>& preview) {
  const auto has_table = has_tax_table(cluster);
  if (!has_table) return fail(has_table.error());
  if (!*has_table && !nets) return {};
  auto drafts = preview();
  if (!drafts) return fail(drafts.error());
  wire::Doubts& doubts = drafts->netting_doubts;
  std::vector<std::string> paid;
  for (const UnconfirmedVat& one : unconfirmed_vat_in(drafts->settlements))
    if (!one.omitted) paid.push_back(one.name + " (" + format(one.tax) + ")");
  if (!paid.empty())
    doubts.push_back(wire::make_doubt(
        "unconfirmed_vat"_code,
        phrase("these consignors get VAT only because they have a VAT number: {0}", wire::listed_facts(paid))));
  return cluster.resolve(doubts).map([](const wire::Despite& /*answers*/) {});
}

ledger::SettleOptions settle_options(const ledger::Books& books, const SettleRequest& request) {
  ledger::SettleOptions options{.paid_only = request.paid_only, .reissue = request.reissue};
  if (request.consignor.empty()) return options;
  ledger::Party only{.person = people::id_in(request.consignor), .account = request.consignor};
  for (const ledger::LotResult& lot : books.results)
    if (lot.consignor.account == only.account) only.key = lot.consignor.key;
  options.only = std::move(only);
  return options;
}

/// The books have the new settlements, but not their nettings, so they show why each other lot was left out.
void list_left_out_lots(const ledger::Books& books, const SettleRequest& request, Settled& settled) {
  const ledger::LotFunds funds(books.statements, books.disputes, books.level);
  const auto only = settle_options(books, request).only;
  for (const ledger::LotResult& lot : books.results) {
    if (lot.state != sale::State::sold || lot.billing.ownership != sale::Ownership::consigned ||
        lot.consignor.account.empty() || (only && !ledger::is_same_consignor(*only, lot.consignor)))
      continue;
    const auto is_on = [&lot](const ledger::StandingLines& lines) {
      const auto found = lines.find({ledger::LineKind::lot, lot.lot, 0});
      return found != lines.end() &&
             ledger::matches_result(lot, found->second.statement->document, *found->second.line);
    };
    if (is_on(funds.settled())) continue;
    if (!is_on(funds.invoiced()))
      settled.left_out.push_back({ledger::LotRisk::not_invoiced, {}, {lot.lot}});
    else if (auto missing = funds.missing_money(lot.lot))
      settled.left_out.push_back(*std::move(missing));
  }
  settled.left_out = ledger::grouped_warnings(std::move(settled.left_out));
}

/// Adds the warnings of the settlements with these IDs. A draft has the ID 0.
void list_settlement_warnings(const ledger::Books& books, const std::set<ledger::DocumentId>& ids, Settled& settled) {
  const ledger::LotFunds funds(books.statements, books.disputes, books.level);
  for (const ledger::Statement& one : books.statements)
    if (ids.contains(one.document.id))
      for (ledger::LotWarning& warning : funds.warnings_for(one)) settled.warnings.push_back(std::move(warning));
  settled.warnings = ledger::grouped_warnings(std::move(settled.warnings));
}

/// Netting pays out a settlement, so it has the doubts of a payout. `netted` has the IDs of the invoices that it pays.
wire::Doubts netting_doubts(const ledger::Books& books, const std::set<ledger::DocumentId>& netted) {
  const ledger::LotFunds funds(books.statements, books.disputes, books.level);
  std::vector<ledger::LotWarning> warnings;
  for (const ledger::Statement& invoice : books.statements) {
    if (invoice.document.kind != ledger::DocumentKind::invoice || !netted.contains(invoice.document.id)) continue;
    for (const ledger::Statement& one : books.statements)
      if (ledger::is_same_party(one.document.party, invoice.document.party) && ledger::balance_of(one) > 0)
        warnings.append_range(funds.warnings_for(one));
  }
  return ledger::grouped_warnings(std::move(warnings)) | std::views::transform(ledger::doubt_about_lots) |
         std::ranges::to<std::vector>();
}

ClusterResult<Settled> preview_settlements(cli::Cluster& cluster, cli::RemoteSale& sale, const SettleRequest& request) {
  auto books = cli::read_books(cluster, sale);
  if (!books) return fail(books.error());
  const ledger::SettleOptions options = settle_options(*books, request);
  const auto now = cluster.now();
  if (!now) return fail(now.error());
  auto drafts = as_statements(ledger::settlements_due(*books, options, *now));
  if (!drafts) return fail(drafts.error());
  Settled settled{*std::move(drafts)};
  for (const ledger::Statement& draft : settled.settlements) {
    // A payout moves to the consignor's own replacement, so only that of another seller counts as an earlier one.
    const auto is_replacement = [&draft](const ledger::Statement& one) {
      return one.document.corrects == 0 && ledger::is_same_party(one.document.party, draft.document.party);
    };
    if (draft.document.corrects != 0 && std::ranges::none_of(settled.settlements, is_replacement))
      for (ledger::Statement& one : books->statements)
        if (one.document.id == draft.document.corrects) one.credited -= ledger::total_of(draft.document);
    books->statements.push_back(draft);
  }
  std::set<ledger::DocumentId> concerned{0};
  if (request.net)
    for (const ledger::Payment& row : ledger::nettings_due(books->statements, options.only, *now))
      concerned.insert(row.document);
  if (request.net) settled.netting_doubts = netting_doubts(*books, concerned);
  list_left_out_lots(*books, request, settled);
  list_settlement_warnings(*books, concerned, settled);
  return settled;
}

ClusterResult<Settled> issue_settlements(cli::Cluster& cluster, cli::RemoteSale& sale, const SettleRequest& request,
                                         const Progress& progress) {
  std::uint64_t last_payment = 0;
  if (request.net) {
    const auto before = cli::read_statements(cluster, {.sale = sale.id()});
    if (!before) return fail(before.error());
    for (const ledger::Statement& one : *before)
      for (const ledger::Payment& row : one.payments) last_payment = std::max(last_payment, row.id);
  }
  const auto first = issue_in_batches(
      sale, sale::IssueSettlements{request.consignor, request.paid_only, request.net, 0, request.reissue}, progress);
  if (!first) return fail(first.error());
  auto books = cli::read_books(cluster, sale);
  if (!books) return fail(books.error());
  const auto is_new_netting = [&](const ledger::Payment& row) {
    return request.net && row.method == ledger::Method::netting && row.id > last_payment;
  };
  Settled settled;
  std::set<ledger::DocumentId> concerned;
  for (const ledger::Statement& one : books->statements) {
    const ledger::Document& document = one.document;
    sale::Amount netted = 0;
    for (const ledger::Payment& row : one.payments) netted += is_new_netting(row) ? row.amount : 0;
    const bool is_new = is_for_consignor(document.kind) && *first != 0 && document.id >= *first;
    if (is_new) settled.settlements.push_back(one);
    if (is_new || netted > 0) concerned.insert(document.id);
    if (netted > 0 && !is_for_consignor(document.kind))
      settled.netted[document.number + " (" + ledger::display_name(document.party) + ")"] = netted;
  }
  list_settlement_warnings(*books, concerned, settled);
  for (ledger::Statement& one : books->statements) std::erase_if(one.payments, is_new_netting);
  list_left_out_lots(*books, request, settled);
  return settled;
}

}  // namespace

wire::Doubts BillingCheck::doubts() const {
  std::vector<std::string> untaxed;
  std::vector<std::string> without_vat_id;
  for (const ledger::Statement& one : drafts) {
    if (has_tax_table && lacks_tax_treatment(one.document)) untaxed.push_back(ledger::display_name(one.document.party));
    if (lacks_vat_id(one.document)) without_vat_id.push_back(ledger::display_name(one.document.party));
  }
  wire::Doubts all;
  const auto add = [&all](RefusalCode code, const Phrase& words) {
    if (!words.values().front().empty()) all.push_back(wire::make_doubt(code, words));
  };
  using wire::listed_facts;
  add("credited_before_restore"_code, phrase("this bills lots that were credited before the sale was restored: {0}. If "
                                             "the restore undid a correction, repeat it first",
                                             listed_facts(credited_before_restore)));
  add("buyers_lost"_code, phrase("these buyers lost their paddles in a restore: {0}. Billing credits or omits their "
                                 "extra lines, unless you register them again",
                                 listed_facts(buyers_lost)));
  add("already_handed_over"_code,
      phrase("this bills lots that were already handed over to another buyer: {0}", listed_facts(handed_over)));
  add("missing_tax"_code,
      phrase("lots with no tax treatment and no tax rate are invoiced without tax to {0}", listed_facts(untaxed)));
  add("missing_vat_id"_code,
      phrase("an exempt intra-EU supply requires the VAT ID of {0}", listed_facts(without_vat_id)));
  return all;
}

ClusterResult<BillingCheck> check_billing(cli::Cluster& cluster, cli::RemoteSale& sale, const BillRequest& request) {
  const auto paddle = paddle_to_bill(sale, request);
  if (!paddle) return fail(paddle.error());
  auto books = cli::read_books(cluster, sale);
  if (!books) return fail(books.error());
  const auto view = sale.view();
  if (!view) return fail(view.error());
  const auto entries = cli::read_entries(cluster, sale.id());
  if (!entries) return fail(entries.error());
  const auto now = cluster.now();
  if (!now) return fail(now.error());
  const auto due = ledger::invoices_due(*books, *paddle, *now, request.reissue);
  auto drafts = as_statements(due);
  if (!drafts) return fail(drafts.error());
  BillingCheck check{.drafts = *std::move(drafts),
                     .has_tax_table = !books->settings.tax.treatments.empty(),
                     .handed_over = lots_with_other_buyers(*books, *due, entries->deliveries)};
  if (view->restores.empty()) return check;
  check.credited_before_restore = lots_credited_before(view->restores.back().time, books->statements, *due);
  check.buyers_lost = buyers_lost_in_restore(*std::move(books));
  return check;
}

ClusterResult<bool> has_tax_table(cli::Cluster& cluster) {
  return cluster.call(ledger::AskTaxTable{}).map([](const auto& now) { return !now.table.treatments.empty(); });
}

ClusterResult<Statements> bill_sale(cli::Cluster& cluster, cli::RemoteSale& sale, const BillRequest& request,
                                    const StepProgress& progress) {
  const auto view = sale.view();
  if (!view) return fail(view.error());
  // The sale has its own refusals for an archive, for an unknown buyer and for a user who may not bill.
  const auto check =
      view->archived == WallTime{} ? check_before_billing(cluster, sale, *view, request) : BillingCheck();
  if (!check && check.error().kind != ErrorKind::not_found && check.error().kind != ErrorKind::not_allowed)
    return fail(check.error());
  if (check)
    if (const auto answered = cluster.resolve(check->doubts()); !answered) return fail(answered.error());
  const auto first = issue_in_batches(sale, sale::IssueInvoices{request.buyer, 0, request.reissue},
                                      in_step(progress, "issuing the invoices"));
  if (!first) return fail(first.error());
  if (*first == 0) return {};
  const auto invoices = sale.invoices({}, *first);
  if (!invoices) return fail(invoices.error());
  Statements issued = ledger::from_released(*invoices, view->restores, ledger::terms_of(view->terms));
  add_ledger_details(cluster, sale.id(), issued);
  return issued;
}

std::vector<std::string> lots_credited_before(WallTime time, const Statements& issued,
                                              const std::vector<ledger::Document>& drafts) {
  std::map<std::pair<std::string, sale::Amount>, std::vector<const ledger::Document*>> by_lot_and_price;
  for (const ledger::Statement& one : issued)
    for (const ledger::Line& line : one.document.lines)
      if (line.kind == ledger::LineKind::lot && !is_for_consignor(one.document.kind))
        by_lot_and_price[{line.lot, std::abs(line.amount)}].push_back(&one.document);
  std::vector<std::string> lots;
  for (const ledger::Document& draft : drafts)
    for (const ledger::Line& line : draft.lines) {
      if (line.kind != ledger::LineKind::lot || draft.kind != ledger::DocumentKind::invoice) continue;
      const ledger::Document* latest = nullptr;
      for (const ledger::Document* one : by_lot_and_price[{line.lot, line.amount}])
        if (ledger::is_billed_to(*one, draft.paddle, draft.party)) latest = one;
      if (latest != nullptr && latest->corrects != 0 && latest->issued <= time) lots.push_back(line.lot);
    }
  return lots;
}

std::vector<std::string> lots_to_invoice_again(cli::Cluster& cluster, const ledger::Statement& invoice) {
  const ledger::Document& issued = invoice.document;
  if (issued.kind != ledger::DocumentKind::invoice || issued.sale.empty() || invoice.credited == 0) return {};
  auto sale = cli::RemoteSale::open(cluster, issued.sale);
  if (!sale) return {};
  std::vector<std::string> lots;
  for (const ledger::Statement& draft : check_billing(cluster, *sale, {}).value_or(BillingCheck()).drafts)
    if (ledger::replaces(draft.document, issued))
      for (const ledger::Line& line : draft.document.lines)
        if (line.kind == ledger::LineKind::lot) lots.push_back(line.lot);
  return lots;
}

ClusterResult<Settled> settle_sale(cli::Cluster& cluster, cli::RemoteSale& sale, const SettleRequest& request,
                                   const StepProgress& progress) {
  const auto preview = [&] {
    SettleRequest same = request;
    same.preview = true;
    return settle_sale(cluster, sale, same);
  };
  if (!request.preview)
    if (const auto answered = resolve_settling_doubts(cluster, request.net, preview); !answered)
      return fail(answered.error());
  auto settled = request.preview
                     ? preview_settlements(cluster, sale, request)
                     : issue_settlements(cluster, sale, request, in_step(progress, "issuing the settlements"));
  if (!settled) return settled;
  const ProceedsFilter filter{sale.id(), request.consignor};
  auto in_shop = request.preview
                     ? preview_shop(cluster, filter)
                     : issue_shop_settlements(cluster, filter, in_step(progress, "settling the shop's sales"));
  if (!in_shop) return fail(in_shop.error());
  for (ledger::Statement& one : *in_shop) settled->settlements.push_back(std::move(one));
  return settled;
}

ClusterResult<Statements> settle_shop(cli::Cluster& cluster, const ProceedsFilter& filter, const Progress& progress) {
  const auto answered = resolve_settling_doubts(cluster, false, [&] {
    return preview_shop(cluster, filter).map([](Statements drafts) { return Settled{std::move(drafts)}; });
  });
  if (!answered) return fail(answered.error());
  return issue_shop_settlements(cluster, filter, progress);
}

std::vector<UnconfirmedVat> unconfirmed_vat_in(const Statements& statements) {
  std::vector<UnconfirmedVat> found;
  for (const auto& [document, credited, payments] : statements)
    if (const sale::Amount tax = ledger::unconfirmed_vat_of(document); tax != 0)
      found.push_back({.person = document.party.key.is_set() ? document.party.key.person : document.party.person,
                       .name = ledger::display_name(document.party),
                       .tax = {tax, document.currency},
                       .omitted = document.party.vat_id.empty()});
  return found;
}

bool lacks_tax_treatment(const ledger::Document& document) {
  return document.kind == ledger::DocumentKind::invoice &&
         std::ranges::any_of(document.lines, [](const ledger::Line& line) {
           return line.kind == ledger::LineKind::lot && line.treatment.name.empty() &&
                  line.treatment.premium_tax() == sale::TaxRate{};
         });
}

bool lacks_vat_id(const ledger::Document& document) {
  return document.kind == ledger::DocumentKind::invoice && document.party.vat_id.empty() &&
         std::ranges::any_of(document.lines,
                             [](const ledger::Line& line) { return line.treatment.name == "intra-eu"; });
}

ClusterResult<std::vector<sale::Invoice>> visible_invoices(cli::RemoteSale& sale, const std::string& buyer,
                                                           const std::function<std::string()>& own_name) {
  auto all = sale.invoices(buyer);
  if (all && all->empty() && !buyer.empty())
    return fail(ErrorKind::not_found, cli::harmless(buyer) + " has no invoice in " + sale.id());
  if (all || !buyer.empty() || !own_name || all.error().kind != ErrorKind::not_allowed) return all;
  return sale.invoices(own_name());
}

void add_ledger_details(cli::Cluster& cluster, const std::string& sale, Statements& statements) {
  if (statements.empty()) return;
  ledger::AskDocuments filter{.sale = sale};
  const sale::Paddle first = statements.front().document.paddle;
  if (std::ranges::all_of(statements, [first](const ledger::Statement& one) { return one.document.paddle == first; }))
    filter.paddle = first;
  auto stored = cli::read_statements(cluster, filter);
  if (!stored) return;
  std::map<std::string, ledger::Statement*> by_number;
  for (ledger::Statement& one : *stored) by_number[one.document.number] = &one;
  for (ledger::Statement& one : statements)
    if (const auto found = by_number.find(one.document.number); found != by_number.end()) one = *found->second;
}

}  // namespace gavel::staff
