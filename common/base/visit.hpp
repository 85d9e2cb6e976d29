// Calls a function with the active alternative of a variant, as std::visit does. std::visit instantiates five functions
// and two classes for each alternative at each call site. This version instantiates one function for the call site.
#pragma once

#include <cstddef>
#include <type_traits>
#include <utility>
#include <variant>

namespace gavel {

/// Returns what `visitor` returns. The variant must hold a value.
template <class Visitor, class Variant>
decltype(auto) visit_one(Visitor&& visitor, Variant&& variant) {
  using Plain = std::remove_cvref_t<Variant>;
  constexpr std::size_t kCount = std::variant_size_v<Plain>;
  static_assert(kCount <= 32, "add cases to the switch below");
  // All kinds of reference share the accessors of a mutable variant, because each accessor is costly to compile.
  auto* const plain = const_cast<Plain*>(&variant);  // NOLINT(cppcoreguidelines-pro-type-const-cast)
#define GAVEL_VISIT_CASE(index)                                                                     \
  case (index):                                                                                     \
    if constexpr ((index) < kCount) {                                                               \
      using Reference = decltype(std::get<(index)>(std::declval<Variant>()));                       \
      return static_cast<Visitor&&>(visitor)(static_cast<Reference>(*std::get_if<(index)>(plain))); \
    }                                                                                               \
    break;
#define GAVEL_VISIT_CASES(first) \
  GAVEL_VISIT_CASE(first) GAVEL_VISIT_CASE((first) + 1) GAVEL_VISIT_CASE((first) + 2) GAVEL_VISIT_CASE((first) + 3)
  // clang-format off
  switch (variant.index()) {
    GAVEL_VISIT_CASES(0) GAVEL_VISIT_CASES(4) GAVEL_VISIT_CASES(8) GAVEL_VISIT_CASES(12)
    GAVEL_VISIT_CASES(16) GAVEL_VISIT_CASES(20) GAVEL_VISIT_CASES(24) GAVEL_VISIT_CASES(28)
    default: break;
  }
  // clang-format on
#undef GAVEL_VISIT_CASES
#undef GAVEL_VISIT_CASE
  throw std::bad_variant_access();
}

}  // namespace gavel
