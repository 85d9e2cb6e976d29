// The message numbers (kinds) that belong to each service. A service keeps the range that it had in 1.0.0, and takes
// further numbers from a block of its own. A number that was released never moves and is never reused.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace gavel::wire {

struct KindRange {
  std::uint64_t first = 0;
  std::uint64_t end = 0;  ///< One past the last number.

  constexpr bool contains(std::uint64_t kind) const { return kind >= first && kind < end; }
};

struct ServiceKinds {
  std::string_view service;
  KindRange released;
  KindRange further;

  constexpr bool contains(std::uint64_t kind) const { return released.contains(kind) || further.contains(kind); }
};

/// "bus" stands for the frames between nodes, and between a client and its gateway. Add a new service at the end, with
/// an empty first range and the next block of 500 numbers.
inline constexpr std::array kServiceKinds{ServiceKinds{"bus", {1, 100}, {1000, 1500}},
                                          ServiceKinds{"directory", {100, 150}, {1500, 2000}},
                                          ServiceKinds{"auction", {150, 200}, {2000, 2500}},
                                          ServiceKinds{"chat", {200, 260}, {2500, 3000}},
                                          ServiceKinds{"likes", {260, 290}, {3000, 3500}},
                                          ServiceKinds{"products", {300, 360}, {3500, 4000}},
                                          ServiceKinds{"customers", {360, 400}, {4000, 4500}},
                                          ServiceKinds{"payment", {400, 420}, {4500, 5000}},
                                          ServiceKinds{"desk", {420, 440}, {5000, 5500}},
                                          ServiceKinds{"rows", {440, 450}, {5500, 6000}},
                                          ServiceKinds{"sale", {500, 580}, {6000, 6500}},
                                          ServiceKinds{"people", {}, {6500, 7000}},
                                          ServiceKinds{"ledger", {}, {7000, 7500}}};

/// Every message has a number below this.
inline constexpr std::uint64_t kKindLimit = kServiceKinds.back().further.end;

/// The service that owns a message number; empty if none does.
constexpr std::string_view service_of_kind(std::uint64_t kind) {
  for (const ServiceKinds& one : kServiceKinds)
    if (one.contains(kind)) return one.service;
  return {};
}

}  // namespace gavel::wire
