// Finds or creates the message in a variant, so that code which does not know the variant's type can code it.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <variant>

#include "common/wire/layout.hpp"

namespace gavel::wire {

/// A message in a variant. Without a value, there is no such message.
struct Alternative {
  Erased message{};
  std::uint64_t kind = 0;
  std::string_view name = {};
};
template <Kinded T>
inline constexpr std::string_view kNameOf = type_name<T>();

/// Makes `out` hold a new message of this kind, if that feature level has one. Decoders fill a variant in place,
/// because each constructor of a variant is costly to compile.
template <class... T>
Alternative emplace_kind(std::uint64_t kind, Level level, std::variant<T...>& out) {
  Alternative made;
  [&]<std::size_t... kIndex>(std::index_sequence<kIndex...> /*indices*/) {
    static_cast<void>(
        ((T::kKind == kind && exists_at<T>(level) &&
          (made = {{&out.template emplace<kIndex>(), &layouts::Of<T>::kLayout}, kind, kNameOf<T>}, true)) ||
         ...));
  }
  (std::index_sequence_for<T...>{});
  return made;
}

/// Null if the variant has no message of this kind.
template <class... T>
const Layout* layout_of_kind(std::uint64_t kind, std::in_place_type_t<std::variant<T...>> /*variant*/) {
  const Layout* found = nullptr;
  static_cast<void>(((T::kKind == kind && (found = &layouts::Of<T>::kLayout, true)) || ...));
  return found;
}

/// The message that a variant holds.
template <class... T>
Alternative alternative_in(const std::variant<T...>& any) {
  Alternative held;
  auto* const plain = const_cast<std::variant<T...>*>(&any);  // shares the accessors of emplace_kind()
  [&]<std::size_t... kIndex>(std::index_sequence<kIndex...> /*indices*/) {
    static_cast<void>(((any.index() == kIndex &&
                        (held = {{&std::get<kIndex>(*plain), &layouts::Of<T>::kLayout}, T::kKind, kNameOf<T>}, true)) ||
                       ...));
  }
  (std::index_sequence_for<T...>{});
  return held;
}

}  // namespace gavel::wire
