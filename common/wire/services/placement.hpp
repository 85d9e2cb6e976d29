// Messages of the metadata group about failure domains and the number of replicas. These are separate from NodeRecord
// and Sale, because released clients decode those records and reject further fields.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/ids.hpp"
#include "common/wire/codec.hpp"

namespace gavel::directory {

inline constexpr Level kPlacementSince = 3;
inline constexpr std::size_t kMaxDomainName = 63;

/// Tells whether this can name a failure domain. The characters are those of a Kubernetes label value.
constexpr bool is_domain_name(std::string_view name) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
  return !name.empty() && name.size() <= kMaxDomainName && name.find_first_not_of(kAllowed) == std::string_view::npos;
}

/// Tells whether a user can choose this number of replicas. 0 withdraws a choice.
constexpr bool is_replica_choice(std::uint32_t replicas) {
  return replicas == 0 || replicas == 3 || replicas == 5 || replicas == 7;
}

struct NodeDomain {
  Uid uid;
  std::string domain;
  bool operator==(const NodeDomain&) const = default;
  GAVEL_FIELDS(uid, domain);
};

struct SaleReplicas {
  std::string sale;
  std::uint32_t replicas = 0;
  bool operator==(const SaleReplicas&) const = default;
  GAVEL_FIELDS(sale, replicas);
};

/// What the metadata group knows about placement, in addition to the records of nodes, auctions and sales.
struct Placement {
  /// The number of replicas of each auction and sale. 0 means that none was chosen.
  std::uint32_t replicas = 0;
  /// The nodes that have a label, in ascending order.
  std::vector<NodeDomain> domains = {};
  /// The sales that have their own number of replicas, in ascending order.
  std::vector<SaleReplicas> sales = {};
  /// The nodes assigned to the metadata group and the built-in groups, in ascending order. Empty without labels.
  std::vector<Uid> voters = {};

  /// Returns the node's failure domain, which is empty if the node has no label.
  std::string_view domain_of(Uid uid) const {
    const auto at = std::lower_bound(domains.begin(), domains.end(), uid,
                                     [](const NodeDomain& one, Uid wanted) { return one.uid < wanted; });
    return at != domains.end() && at->uid == uid ? std::string_view(at->domain) : std::string_view();
  }
  /// Returns the number of replicas that was chosen for this sale or auction, or else for the cluster, or else 0.
  std::uint32_t replicas_of(std::string_view id) const {
    for (const SaleReplicas& one : sales)
      if (one.sale == id) return one.replicas;
    return replicas;
  }
  bool operator==(const Placement&) const = default;
  GAVEL_FIELDS(replicas, domains, sales, voters);
};

/// Chooses the number of replicas of all auctions, and of all sales that have no number of their own.
struct SetReplicas {
  static constexpr std::uint64_t kKind = 1500;
  static constexpr Level kSince = kPlacementSince;
  std::uint32_t replicas = 0;
  GAVEL_FIELDS(replicas);
};
/// Chooses the number of replicas of one sale. With 0, the sale follows the cluster's setting.
struct SetSaleReplicas {
  static constexpr std::uint64_t kKind = 1501;
  static constexpr Level kSince = kPlacementSince;
  std::string sale;
  std::uint32_t replicas = 0;
  GAVEL_FIELDS(sale, replicas);
};
struct AskPlacement {
  static constexpr std::uint64_t kKind = 1502;
  static constexpr Level kSince = kPlacementSince;
  GAVEL_FIELDS();
};
struct PlacementNow {
  static constexpr std::uint64_t kKind = 1503;
  static constexpr Level kSince = kPlacementSince;
  Placement placement;
  GAVEL_FIELDS(placement);
};

}  // namespace gavel::directory
