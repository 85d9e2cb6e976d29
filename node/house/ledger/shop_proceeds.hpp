// What the shop has sold for consignors and other sellers, and the settlements that pay them. The table is empty below
// feature level 4.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/consigned.hpp"
#include "node/house/ledger/move_table.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

class ProceedsBook {
 public:
  /// `complete` adds the settings, extras and agreements to a sale's books.
  ProceedsBook(SQLite::Database& database, shop::RowSum& sum, Store& store, const MoveTable& moves,
               std::function<void(Books&)> complete);

  /// The owner and the terms of a line that is being invoiced.
  handover::Consignment goods_of(const shop::Line& line, const consigned::GoodsOwner& owner) const;
  /// Call it for each such line once the invoice is issued.
  void add(const shop::Purchase& purchase, const Document& invoice, std::uint32_t line, handover::Consignment goods);
  /// Staff may have corrected whether the lot of this move is the house's own.
  void on_corrected(const Context& context, const std::string& move);
  /// A credit note has left only `rest` of this line. If the line was settled, that settlement is corrected.
  void on_credited(const Context& context, DocumentId invoice, std::uint32_t line, const Line& rest,
                   const std::string& reason);
  /// Cancels what is left of a settlement, so that its proceeds are due again.
  Result<Document> cancel(const Context& context, const Document& settlement, const std::string& reason);

  Reply on(const Context& context, const consigned::SettleShop& settle, const Settings& settings);
  Reply on(const Context& context, const consigned::IssueShopSettlements& issue, const Settings& settings,
           const VatChoices& vat);
  void on(const consigned::ReturnReported& reported);
  consigned::ProceedsPage on(const consigned::AskShopProceeds& ask) const;
  consigned::ProceedsPage on(const consigned::AskProceedsWork& ask) const;

  /// Why this settlement should not be paid out now. Empty if it can be.
  std::string hold_on_payout(const Document& settlement, Level level) const;
  /// The shop's invoices whose proceeds this settlement pays.
  std::vector<DocumentId> invoices_behind(DocumentId settlement) const;
  void offset_settlements(const Context& context, const PaymentTimes& causes = {});
  /// The first proceeds that still need a settlement with this person. Empty if there are none.
  std::string first_obligation(const CheckUnpaid& check) const;

  const MoveTable& moves() const { return moves_; }
  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "shop_proceeds";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 5;
    std::uint64_t id = 0;
    DocumentId invoice = 0;
    std::uint32_t line = 0;
    std::string move = {};   ///< The key of the move that brought the lot into the shop.
    shop::Blob record = {};  ///< A consigned::ShopProceeds, as it was invoiced.
    Amount amount = 0;       ///< Before tax, less credit notes.
    consigned::ProceedsState state = consigned::ProceedsState::due;
    DocumentId settlement = 0;
    bool unreported = false;  ///< The lot was refunded, and the shop does not know that yet.
    GAVEL_FIELDS(id, invoice, line, move, record, amount, state, settlement, unreported);
  };
  struct SourceSale {
    Books books = {};
    sale::Roster roster{std::vector<SaleParty>()};
  };
  /// The books of the lots' sales, which are read once for each command.
  using SaleBooks = std::map<std::string, SourceSale>;

  void follow_sale(handover::Consignment& goods, bool is_invoiced, SaleBooks& cache) const;
  consigned::ShopProceeds current(const Row& row, SaleBooks& cache) const;
  /// The settlements that have a correction, which fix the commission of their proceeds. None below feature level 5.
  std::vector<Statement> corrected_settlements(Level level) const;
  /// Gives current() proceeds the standing commission, unless they have their own.
  static Result<LineTerms> apply_standing_terms(consigned::ShopProceeds& sold, const SaleBooks& cache,
                                                const std::vector<Statement>& corrected);
  bool is_contested(const std::string& invoice) const;
  void reopen(const Context& context, const Row& row);
  void rebook_own_lots(const Context& context, DocumentId id);
  void set_state(std::uint64_t id, consigned::ProceedsState state, DocumentId settlement = 0);
  Result<Document> cancel_rows(const Context& context, const std::vector<Row>& rows, const std::string& reason);

  Store& store_;
  const MoveTable& moves_;
  std::function<void(Books&)> complete_;
  shop::Table<Row> rows_;
  shop::Selection<Row> page_;
  shop::Selection<Row> unsettled_;
  shop::Selection<Row> settling_;
  shop::Selection<Row> unreported_;
  shop::Selection<Row> of_line_;
  shop::Selection<Row> of_move_;
  shop::Selection<Row> of_settlement_;
  shop::Selection<DocumentRow> settlements_;
  shop::Statement last_id_;
};

}  // namespace gavel::ledger
