// Which services there are. Their numbers stand on disks and in snapshots, so one is never reused. What runs under each
// number is in node/core/services.cpp.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "common/base/level.hpp"
#include "common/wire/order_types.hpp"

namespace gavel {

enum class ServiceKind : std::uint16_t {
  directory = 1,
  auction = 2,
  lobby = 3,
  likes = 4,
  products = 5,
  customers = 6,
  sale = 7,
  people = 8,
  ledger = 9
};
constexpr bool is_known(ServiceKind kind) { return kind >= ServiceKind::directory && kind <= ServiceKind::ledger; }

/// Services of which a cluster has one each, for as long as it stands. Its group is opened when it is first wanted.
struct StandingService {
  std::string_view name;  ///< a later one has a slash in it, as no item's id does
  ServiceKind kind;
  wire::Policy order = wire::Policy::sequencer;
  Level since = kFirstLevel;  ///< of the directory's group: until then nobody can open it
};
inline constexpr auto kStandingServices = std::to_array<StandingService>({
    {"lobby", ServiceKind::lobby},
    {"likes", ServiceKind::likes},
    {"shop/products", ServiceKind::products, wire::Policy::raft, 2},
    {"shop/customers", ServiceKind::customers, wire::Policy::rotating, 2},
    {"house/people", ServiceKind::people, wire::Policy::raft, 3},
    {"house/ledger", ServiceKind::ledger, wire::Policy::raft, 3},
});
static_assert(is_known(kStandingServices.back().kind), "is_known() names the highest kind");

/// Null if there is no standing service of that name.
constexpr const StandingService* standing_named(std::string_view name) {
  for (const auto& one : kStandingServices)
    if (one.name == name) return &one;
  return nullptr;
}
constexpr std::optional<ServiceKind> standing_service(std::string_view name) {
  const auto* const found = standing_named(name);
  return found == nullptr ? std::nullopt : std::optional(found->kind);
}

}  // namespace gavel
