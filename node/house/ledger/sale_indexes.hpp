// The indexes of the sales that the ledger has read since it opened its database. The tables report each change that an
// index cannot follow, and that index is discarded. A restore or a snapshot creates a new service, which has none.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

class SaleIndex;

class SaleIndexes {
 public:
  /// Null if the sale has none. The index may lack the latest documents, so read through Store::index_of().
  std::shared_ptr<SaleIndex> find(const std::string& sale) const;
  /// Also discards the index of any archived sale.
  void keep(const std::string& sale, std::shared_ptr<SaleIndex> index);

  void discard(const std::string& sale) { by_sale_.erase(sale); }
  void discard_restored_sales();
  void discard_all() { by_sale_.clear(); }
  /// A merge or a link changes whom this key stands for.
  void on_party_changed(const PartyKey& key);
  void on_owner_changed(DocumentId document);
  /// A payment, a credit or a card payment of the document has changed.
  void on_money_changed(DocumentId document);
  /// The ledger's settings or a consignor's standing terms have changed.
  void on_terms_changed() { ++terms_changes_; }

  /// The guests who have pledged one amount in one sale, so that a paddle raise reads the earlier pledges only once.
  struct Pledgers {
    std::string sale = {};
    Amount amount = 0;
    std::set<std::pair<Paddle, std::string>> paddles = {};  ///< Each has its holder's name.
    std::set<Bytes> keys = {};                              ///< Resolved and encoded.
  };
  /// Those of the latest pledge. Empty after a merge, a link, or the removal of a pledge.
  std::optional<Pledgers>& pledgers() { return pledgers_; }

  std::uint64_t money_changes() const { return money_changes_; }
  std::uint64_t terms_changes() const { return terms_changes_; }

  /// Makes every request read the whole sale again. Tests compare the decisions of such a ledger with the usual ones.
  void disable() { is_enabled_ = false; }
  bool is_enabled() const { return is_enabled_; }

 private:
  std::map<std::string, std::shared_ptr<SaleIndex>> by_sale_;
  std::optional<Pledgers> pledgers_;
  std::uint64_t money_changes_ = 0;
  std::uint64_t terms_changes_ = 0;
  bool is_enabled_ = true;
};

}  // namespace gavel::ledger
