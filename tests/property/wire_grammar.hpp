// The layout of messages in the words of WIRE.md's tables, from their field lists.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/money.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/describe.hpp"

namespace gavel::wire {

/// What "Term" or "Role" stands for, for all types that are met on the way; services may give the same name to types of
/// their own.
using Types = std::set<std::pair<std::string, std::string>>;

template <class T>
struct TagOf;
template <class Tag>
struct TagOf<Id<Tag>> {
  using type = Tag;
};
template <class Tag>
struct TagOf<Position<Tag>> {
  using type = Tag;
};
template <class T>
struct ElementOf;
template <class T>
struct ElementOf<std::optional<T>> {
  using type = T;
  static constexpr char kMark = '?';
};
template <class T>
struct ElementOf<std::vector<T>> {
  using type = T;
  static constexpr char kMark = '*';
};

template <class T>
std::string layout_of(Types& types);

/// How a field of type T is written down.
template <class T>
std::string word_for(Types& types) {
  if constexpr (std::same_as<T, bool>) {
    return "bool";
  } else if constexpr (std::is_enum_v<T>) {
    std::string words;
    for (std::uint8_t i = 0; i < 32; ++i)
      if (is_known(static_cast<T>(i)))
        words += (words.empty() ? "" : ", ") + std::to_string(i) + " " + shown(static_cast<T>(i));
    types.emplace(type_name<T>(), words);
    return std::string(type_name<T>());
  } else if constexpr (std::integral<T>) {
    return (std::unsigned_integral<T> ? "u" : "i") + std::to_string(8 * sizeof(T));
  } else if constexpr (requires { typename TagOf<T>::type; }) {
    std::string word(type_name<typename TagOf<T>::type>());
    word.resize(word.size() - 3);
    word.front() = static_cast<char>(word.front() - 'A' + 'a');
    return word;
  } else if constexpr (requires { typename ElementOf<T>::type; }) {
    return word_for<typename ElementOf<T>::type>(types) + ElementOf<T>::kMark;
  } else if constexpr (std::same_as<T, Duration>) {
    return "micros";
  } else if constexpr (std::same_as<T, WallTime>) {
    return "time";
  } else if constexpr (std::same_as<T, Currency>) {
    return "currency";
  } else if constexpr (std::same_as<T, Money>) {
    return "money";
  } else if constexpr (Fielded<T>) {
    if constexpr (!Kinded<T>) types.emplace(type_name<T>(), layout_of<T>(types));
    return std::string(type_name<T>());
  } else {
    return "bin";
  }
}

/// Of fields with these names and words; " since 2" marks one that came with feature level 2.
inline std::string layout(std::string_view names, std::initializer_list<std::string (*)(Types&)> words,
                          std::size_t (*count_at)(Level), Types& types) {
  std::string out = "[";
  std::size_t index = 0;
  for (const auto& word : words) {
    Level level = kFirstLevel;
    while (count_at != nullptr && index >= count_at(level)) ++level;
    out += (index > 0 ? ", " : "") + std::string(field_name(names, index)) + ": " + word(types);
    if (level != kFirstLevel) out += " since " + std::to_string(level);
    ++index;
  }
  return out + "]";
}

/// "[term: Term, entries: Entry*]"
template <class T>
std::string layout_of(Types& types) {
  std::size_t (*count_at)(Level) = nullptr;
  if constexpr (Grown<T>) count_at = &fields_at<T>;
  return T{}.visit_fields([&]<class... Field>(const Field&... /*field*/) {
    return layout(T::kFieldNames, {&word_for<Field>...}, count_at, types);
  });
}

}  // namespace gavel::wire
