#include "node/house/ledger/buyer_sales.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/house/ledger/pickup.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/buyer_account.hpp"
#include "node/house/ledger/customers.hpp"

namespace gavel::ledger {
namespace {

class BuyerSalesReader {
 public:
  BuyerSalesReader(const Store& store, const Office& office, const AskBuyerSales& ask, PartyKey buyer)
      : store_(store), office_(office), ask_(ask), buyer_(std::move(buyer)) {}

  Result<BuyerSales> read() const {
    const DocumentTable& documents = store_.documents();
    const bool is_typed_name = buyer_.kind == PartyKind::name;
    std::map<std::string, std::vector<DocumentRow>> invoices{{ask_.sale, {}}};
    for (const DocumentRow& row : is_typed_name ? rows_in_asked_sale() : documents_of_customer(documents, buyer_))
      if (row.position != 0 && customer_of(documents, row) == buyer_) invoices[row.sale].push_back(row);
    BuyerSales all;
    for (const SaleState& state : store_.results().open_sales()) {
      all.known.push_back(state.terms.sale);
      if (!is_typed_name) invoices.try_emplace(state.terms.sale);
    }
    for (const auto& [id, rows] : invoices) {
      const SaleState state = store_.results().sale(id).value_or(SaleState());
      const bool is_asked = id == ask_.sale;
      BuyerSale one{id, state.terms.title, state.terms.currency};
      add_invoices(one, rows);
      if (const auto added = state.closed ? Result<void>() : add_drafts(one); !added) {
        if (is_asked) return tl::unexpected(added.error());
        one.problem = added.error().message;
      }
      add_deliveries(one);
      if (is_asked || concerns_desk(one, state))
        all.sales.insert(is_asked ? all.sales.begin() : all.sales.end(), std::move(one));
    }
    return all;
  }

 private:
  SalePart buyers_part() const { return SalePart().add_party(buyer_.text()); }

  std::vector<DocumentRow> rows_in_asked_sale() const {
    std::vector<DocumentRow> rows;
    for (const DocumentId id : store_.index_of(ask_.sale)->documents_of(buyers_part()))
      rows.push_back(store_.documents().row(id).value_or(DocumentRow{}));
    return rows;
  }

  void add_invoices(BuyerSale& one, const std::vector<DocumentRow>& rows) const {
    for (const DocumentRow& row : rows) {
      Statement& statement = one.documents.emplace_back(store_.documents().statement(row));
      statement.document = for_recipient(std::move(statement.document));
    }
  }

  /// Includes handovers to other buyers, so that the desk knows of a lot that has left before its result changed.
  void add_deliveries(BuyerSale& one) const {
    std::vector<Statement> all = one.documents;
    for (const Document& draft : one.drafts) all.push_back({draft});
    one.deliveries = office_.deliveries(one.sale, all);
  }

  Result<void> add_drafts(BuyerSale& one) const {
    const auto index = store_.index_of(one.sale);
    one.bidders = paddles_of_buyer(store_, index->holders_of(buyers_part()), buyer_);
    if (one.bidders.empty() || (one.sale != ask_.sale && sale::broken(sale::Mistake::cashier_misses_sales))) return {};
    Books books = office_.books_of(*index, office_.unpriced_buyers(*index, kLevel).add(buyers_part()), kLevel);
    for (LotResult& lot : books.results)
      if (lot.buyer.key == buyer_) lot.buyer.tax_exemption = ask_.tax_exemption;
    for (Extra& extra : books.extras)
      if (extra.party.key == buyer_) extra.party.tax_exemption = ask_.tax_exemption;
    auto due = invoices_due(books, one.bidders.size() == 1 ? one.bidders.front().paddle : 0, {});
    if (!due) return tl::unexpected(due.error());
    if (one.bidders.size() > 1) keep_billable(*due, books, one.bidders);
    for (Document& draft : *due)
      if (draft.party.key == buyer_) one.drafts.push_back(for_recipient(std::move(draft)));
    return {};
  }

  /// The desk bills the buyer's current paddles, and must not wait for a draft that this never issues. After a restore,
  /// the whole sale's drafts can include some for a paddle that the buyer has lost.
  void keep_billable(std::vector<Document>& drafts, const Books& books, const std::vector<SaleParty>& bidders) const {
    const auto is_for_lost_paddle = [&](const Document& draft) {
      return draft.party.key == buyer_ && std::ranges::count(bidders, draft.paddle, &SaleParty::paddle) == 0;
    };
    if (std::erase_if(drafts, is_for_lost_paddle) == 0) return;
    for (const SaleParty& bidder : bidders)
      for (Document& draft : invoices_due(books, bidder.paddle, {}).value_or(std::vector<Document>()))
        if (is_for_lost_paddle(draft) && std::ranges::count(drafts, draft) == 0)
          drafts.insert(drafts.begin(), std::move(draft));
  }

  bool concerns_desk(const BuyerSale& one, const SaleState& state) const {
    const auto is_recent = [this](const Payment& payment) { return payment.time >= ask_.paid_since; };
    for (const Statement& invoice : one.documents)
      if (balance_of(invoice) != 0 || std::ranges::any_of(invoice.payments, is_recent)) return true;
    const auto waits = [](const PickupRow& row) { return row.delivery.state == Handover::waiting; };
    return !one.drafts.empty() || !one.problem.empty() ||
           (!state.closed && std::ranges::any_of(pickup_list(one.documents, one.deliveries), waits));
  }

  const Store& store_;
  const Office& office_;
  const AskBuyerSales& ask_;
  PartyKey buyer_;
};

}  // namespace

Result<BuyerSales> buyer_sales(const Store& store, const Office& office, const AskBuyerSales& ask) {
  if (!store.results().sale(ask.sale))
    return fail("results_pending"_code, "the ledger does not have this sale's results yet; try again");
  const auto index = store.index_of(ask.sale);
  const SaleParty* holder = ask.paddle == 0 ? nullptr : index->roster().holder(ask.paddle);
  if (holder == nullptr)
    return fail("unknown_paddle"_code, "paddle " + std::to_string(ask.paddle) + " is not registered; check the number",
                ErrorCode::not_found);
  return BuyerSalesReader(store, office, ask, store.parties().resolve(holder->key)).read();
}

}  // namespace gavel::ledger
