// Stores the user's logins, and the purchases whose result they have not seen yet, in files that only they can read. A
// login token gives access to the account until logout, so it must never be printed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/base/time.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::cli {

/// A purchase with its idempotency key, so that a later run can retry it without buying twice.
struct BegunPurchase {
  std::string key;
  std::vector<products::Wanted> wanted;
  /// A digest of the cluster and the account. It is 0 in records that predate this field.
  std::uint64_t whose = 0;
  GAVEL_FIELDS(key, wanted, whose);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 2 : 3; }
};

class ShopMemory {
 public:
  /// Stores one cluster's records in the directory `place`. If that is empty, reads find nothing and writes fail. `key`
  /// is the cluster's fingerprint, if any, which keeps a login from being sent to another cluster of that name.
  ShopMemory(std::string cluster, std::string place, std::string key = {})
      : cluster_(std::move(cluster)), place_(std::move(place)), key_(std::move(key)) {}
  /// Uses the user's state directory.
  static ShopMemory of_user(const Settings& settings);

  /// The latest login. A non-empty `account` selects that account, ignoring case.
  ClusterResult<std::optional<shop::Caller>> logged_in(const std::string& account = {}) const;
  ClusterResult<void> keep(const shop::Caller& session, WallTime now) const;
  void forget(const shop::Caller& session) const;

  /// The items on the command line, in any order, or none for the whole cart. Each such list has its own record.
  using Typed = std::vector<std::uint64_t>;
  /// Fails if the record is corrupt. It then renames the file, so that the error occurs only once.
  ClusterResult<std::optional<BegunPurchase>> begun(const std::string& account, const Typed& items) const;
  /// A pending purchase that may have been started with a different list of items.
  struct Other {
    std::string record;  ///< The record's path.
    BegunPurchase purchase;
  };
  /// All pending purchases that include any of these items. Handles a corrupt record as begun() does.
  ClusterResult<std::vector<Other>> begun_with(const std::string& account, const Typed& items) const;
  ClusterResult<void> keep(const std::string& account, const Typed& items, const BegunPurchase& purchase) const;
  void forget_purchase(const std::string& account, const Typed& items) const;
  void forget_purchase(const Other& other) const;

 private:
  std::string purchase_file(const std::string& account, Typed items) const;
  std::uint64_t whose(const std::string& account) const;
  /// The file name uses a digest, so it does not show the account, and is valid for any account name.
  std::string file(const std::string& kind, const std::string& account) const;

  std::string cluster_;
  std::string place_;
  std::string key_;
};

}  // namespace gavel::cli
