// The ledger's copy of each sale's results. A sale offers the digests of its pages, and sends those that differ. So the
// copy becomes current again after either side was restored, and neither has to remember what was sent.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/house/sale/parties.hpp"
#include "common/wire/ledger/messages.hpp"
#include "node/house/ledger/confirmed_names.hpp"
#include "node/house/ledger/sale_indexes.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

/// What the ledger knows of a sale besides its results.
struct SaleState {
  SaleTerms terms = {};
  std::string identity = {};
  /// If the sale was restored before the ledger first saw it, it may have issued numbers that the ledger never saw.
  std::string series = {};
  std::string epoch = {};
  std::vector<std::string> former_epochs = {};
  std::uint64_t version = 0;
  bool complete = false;     ///< The pages are those of `version`, and the sale's own invoices have moved.
  Digest moved = {};         ///< Of the invoices that moved last.
  std::uint64_t ticket = 0;  ///< The latest request of this epoch.
  bool finished = false;     ///< Whether that request is finished.
  std::uint32_t issued = 0;  ///< How many documents it has issued.
  Finished outcome = {};
  bool closed = false;  ///< This version was approved for the archive, so nothing more will be issued.
  GAVEL_FIELDS(terms, identity, series, epoch, former_epochs, version, complete, moved, ticket, finished, issued,
               outcome, closed);

  /// Whether a command comes from this state of the sale or from a later one.
  bool accepts(const Stamp& stamp) const { return stamp.epoch == epoch && stamp.version >= version; }
};

class Results {
 public:
  Results(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes);

  std::optional<SaleState> sale(const std::string& id) const;
  std::vector<SaleState> open_sales() const;
  std::vector<std::string> closed_sales() const;
  void put(const SaleState& state);
  std::vector<PassedLot> lots_of(const std::string& id) const;
  /// Empty until the sale has passed its results at feature level 4.
  sale::Roster roster_of(const std::string& id) const;
  /// Reads only the last pages, which have the parties. The sale's results must be complete.
  std::vector<PartyKey> sellers_of(const std::string& id) const;
  const ConfirmedNames& confirmed_names() const { return confirmed_; }
  ConfirmedNames& confirmed_names() { return confirmed_; }

  Reply on(const OfferResults& offer);
  Reply on(const PutResults& put);
  /// Keeps a piece of a sale's own invoices. Returns false if it does not follow the pieces that are kept.
  bool keep(const MoveInvoices& move);
  /// Joins and removes the pieces.
  Bytes take_pieces(const std::string& id);

  std::uint64_t count() const { return sales_.count() + pages_.count() + pieces_.count() + confirmed_.count(); }

 private:
  struct SaleRow {
    static constexpr std::string_view kTable = "sales";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string sale = {};
    shop::Blob state = {};
    GAVEL_FIELDS(sale, state);
  };
  struct PageRow {
    static constexpr std::string_view kTable = "results";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::string sale = {};
    std::uint32_t page = 0;
    shop::Blob lots = {};
    GAVEL_FIELDS(sale, page, lots);
  };
  struct PieceRow {
    static constexpr std::string_view kTable = "moving_invoices";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::string sale = {};
    std::uint64_t start = 0;
    std::uint64_t whole = 0;
    shop::Blob piece = {};
    GAVEL_FIELDS(sale, start, whole, piece);
  };

  SaleIndexes& indexes_;
  shop::Table<SaleRow> sales_;
  shop::Table<PageRow> pages_;
  shop::Table<PieceRow> pieces_;
  ConfirmedNames confirmed_;
  shop::Selection<SaleRow> all_sales_;
  shop::Selection<PageRow> pages_of_;
  shop::Selection<PageRow> page_before_;
  shop::Selection<PieceRow> pieces_of_;
  shop::Selection<PieceRow> last_piece_;
};

}  // namespace gavel::ledger
