// One field list per message. GAVEL_FIELDS names the members of an aggregate once; packing, arity checks, comparison of
// layouts and printing all follow from that list. Field order is the wire order and never changes within a version.
//
// A message grows at its end, by fields whose default means what their absence meant. It says how many it has at each
// feature level, and since which one there is a message at all:
//
//   static constexpr std::size_t fields_at(Level level) { return level < 2 ? 3 : 4; }
//   static constexpr Level kSince = 2;
#pragma once

#include <cstddef>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include "common/base/level.hpp"

// Templates, so that a file which only passes a message on does not pay for taking it apart.
#define GAVEL_FIELDS(...)                                          \
  template <class Visitor>                                         \
  constexpr decltype(auto) visit_fields(Visitor&& visitor) {       \
    return visitor(__VA_ARGS__);                                   \
  }                                                                \
  template <class Visitor>                                         \
  constexpr decltype(auto) visit_fields(Visitor&& visitor) const { \
    return visitor(__VA_ARGS__);                                   \
  }                                                                \
  template <class Tie = ::gavel::wire::TieFields>                  \
  auto fields() {                                                  \
    return Tie()(__VA_ARGS__);                                     \
  }                                                                \
  template <class Tie = ::gavel::wire::TieFields>                  \
  auto fields() const {                                            \
    return Tie()(__VA_ARGS__);                                     \
  }                                                                \
  static constexpr std::string_view kFieldNames = #__VA_ARGS__

namespace gavel::wire {

/// Calls std::tie. As a template parameter of fields(), it keeps clang from instantiating a tuple for every message.
struct TieFields {
  template <class... Field>
  std::tuple<Field&...> operator()(Field&... field) const {
    return std::tie(field...);
  }
};

/// Any aggregate that has a field list.
template <class T>
concept Fielded = requires {
  T::kFieldNames;
};

/// A fielded aggregate that can stand by itself on the wire, under its kind number (WIRE.md lists them; never reused).
template <class T>
concept Kinded = Fielded<T> && requires {
  T::kKind;
};

/// One that has got fields since the first release.
template <class T>
concept Grown = Fielded<T> && requires(Level level) {
  {T::fields_at(level)};
};

/// How many a field list such as "term, slot, commit" has.
constexpr std::size_t names_in(std::string_view names) {
  std::size_t count = names.empty() ? 0 : 1;
  for (const char letter : names) count += letter == ',' ? 1 : 0;
  return count;
}

template <Fielded T>
constexpr std::size_t fields_at(Level level) {
  if constexpr (Grown<T>)
    return T::fields_at(level);
  else
    return std::integral_constant<std::size_t, names_in(T::kFieldNames)>::value;
}

/// How many fields of a message say something: all of the first release, and the later ones up to the last that is not
/// as it would be if it were absent.
template <Grown T>
std::size_t fields_that_speak(const T& value) {
  constexpr std::size_t kAlways = T::fields_at(kFirstLevel);
  const T initial{};
  const auto given = value.fields();
  const auto absent = initial.fields();
  std::size_t count = kAlways;
  [&]<std::size_t... I>(std::index_sequence<I...>) {
    ((count = std::get<kAlways + I>(given) == std::get<kAlways + I>(absent) ? count : kAlways + I + 1), ...);
  }
  (std::make_index_sequence<std::tuple_size_v<decltype(given)> - kAlways>{});
  return count;
}
/// Whether programs of that level know such a message.
template <Kinded T>
constexpr bool exists_at(Level level) {
  if constexpr (requires { T::kSince; })
    return level >= T::kSince;
  else
    return true;
}

/// A type's own name, without its namespaces.
template <class T>
constexpr std::string_view type_name() {
  std::string_view name = __PRETTY_FUNCTION__;  // "... type_name() [with T = gavel::wire::Beat; ...]"
  name.remove_prefix(name.find("T = ") + 4);
  name = name.substr(0, name.find_first_of(";]"));
  const auto scope = name.rfind("::");
  return scope == std::string_view::npos ? name : name.substr(scope + 2);
}

/// The i-th name in a field list such as "term, slot, commit".
constexpr std::string_view field_name(std::string_view names, std::size_t index) {
  for (; index > 0; --index) {
    const auto comma = names.find(',');
    if (comma == std::string_view::npos) return {};
    names.remove_prefix(comma + 1);
  }
  names = names.substr(0, names.find(','));
  while (!names.empty() && names.front() == ' ') names.remove_prefix(1);
  while (!names.empty() && names.back() == ' ') names.remove_suffix(1);
  return names;
}

}  // namespace gavel::wire
