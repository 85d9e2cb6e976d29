// Remembers whom staff have confirmed each typed name of a sale to be. A restore of the sale can lose a confirmation.
// Without this table, the next billing would then credit a paid invoice and issue it again, unpaid, to the typed name.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/house/ledger/parties.hpp"
#include "common/wire/party.hpp"
#include "node/house/ledger/sale_indexes.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class ConfirmedNames {
 public:
  ConfirmedNames(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes)
      : indexes_(indexes),
        rows_(database, sum),
        all_(database, "ORDER BY sale, paddle, name"),
        of_paddles_(database, "WHERE sale = ? AND paddle > 0 AND name = ? ORDER BY paddle") {}

  /// Takes the parties as the sale has passed them. There are none below feature level 4.
  void remember(const std::string& sale_id, const std::vector<SaleParty>& parties);
  /// For a confirmation that an archived sale never receives. `party.former` has the keys that it replaces.
  void remember_for_archive(const std::string& sale_id, const SaleParty& party);
  /// The bidders that remember_for_archive() has recorded.
  std::vector<SaleParty> reassigned_paddles(const std::string& sale_id) const;
  bool is_reassigned(const std::string& sale_id, std::uint32_t paddle) const;
  /// Adds the keys that the sale has lost. A newer confirmation takes precedence.
  void recall(const std::string& sale_id, SaleParty& party) const;
  /// Replaces each linked account with its person, so that the name stays with the person after an unlink.
  void follow_links(const ResolveKey& resolve);

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "confirmed_names";
    static constexpr std::size_t kKeys = 3;
    static constexpr std::size_t kFixed = 3;
    std::string sale = {};
    std::uint32_t paddle = 0;  ///< 0 for a seller.
    std::string name = {};
    shop::Blob party = {};
    GAVEL_FIELDS(sale, paddle, name, party);
  };

  void recall_typed_name(const std::string& sale_id, SaleParty& party) const;

  SaleIndexes& indexes_;
  shop::Table<Row> rows_;
  shop::Selection<Row> all_;
  shop::Selection<Row> of_paddles_;
};

}  // namespace gavel::ledger
