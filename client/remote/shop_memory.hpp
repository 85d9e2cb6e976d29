// What the program remembers of its user's dealings with the marketplace, in files that only they can read: as whom
// they are logged in, and the purchases whose end nobody has told them yet. Whoever reads a session's id can speak for
// the account until the log-out, so nothing prints it.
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

/// The same purchase, however often it is asked for: under its key the marketplace buys once.
struct BegunPurchase {
  std::string key;
  std::vector<products::Wanted> wanted;
  /// Stands for the cluster and the account; 0: kept by the first release.
  std::uint64_t whose = 0;
  GAVEL_FIELDS(key, wanted, whose);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 2 : 3; }
};

class ShopMemory {
 public:
  /// Of one cluster; in `place`, a directory. Empty: nothing is kept, and there is nothing.
  /// `key`: its fingerprint, if it has one. A log-in is shown to no other cluster of the same name.
  ShopMemory(std::string cluster, std::string place, std::string key = {})
      : cluster_(std::move(cluster)), place_(std::move(place)), key_(std::move(key)) {}
  /// Where the program keeps what it knows of its user.
  static ShopMemory of_user(const Settings& settings);

  /// The latest log-in; the one as `account`, in upper or lower case, if that is not empty.
  ClusterResult<std::optional<shop::Caller>> logged_in(const std::string& account = {}) const;
  /// Error: it could not be kept.
  ClusterResult<void> keep(const shop::Caller& session, WallTime now) const;
  void forget(const shop::Caller& session) const;

  /// What was typed, in any order; none: the whole cart. Each has a purchase of its own.
  using Typed = std::vector<std::uint64_t>;
  /// Error: there is a record, and it is damaged. It is put aside, so that this is said once.
  ClusterResult<std::optional<BegunPurchase>> begun(const std::string& account, const Typed& items) const;
  /// One that was begun in other words.
  struct Other {
    std::string record;  ///< where it is kept
    BegunPurchase purchase;
  };
  /// All that have any of these items in them, whatever was typed for them. Error: as above.
  ClusterResult<std::vector<Other>> begun_with(const std::string& account, const Typed& items) const;
  ClusterResult<void> keep(const std::string& account, const Typed& items, const BegunPurchase& purchase) const;
  void forget_purchase(const std::string& account, const Typed& items) const;
  void forget_purchase(const Other& other) const;

 private:
  std::string purchase_file(const std::string& account, Typed items) const;
  std::uint64_t whose(const std::string& account) const;
  /// A name says nothing of whose it is, and any account's can be a file's.
  std::string file(const std::string& kind, const std::string& account) const;

  std::string cluster_;
  std::string place_;
  std::string key_;
};

}  // namespace gavel::cli
