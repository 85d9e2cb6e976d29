// The layout of a type is a table that tells one shared codec (layout.cpp) how to encode and decode it. A table
// compiles faster than the templates of codec.hpp and take.hpp, and gives the same bytes.
//
// Two kinds of message still use those templates. The busiest ones, such as bids, declare `kHot` for speed. Messages
// outside namespace gavel belong to users of the library, who may have overloads of their own for them.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "common/wire/cursor.hpp"
#include "common/wire/fault.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/msgpack.hpp"

namespace gavel::wire {

struct Layout;

/// A value of any type. Encoding does not change it.
struct Erased {
  void* value;
  const Layout* layout;
};

/// The most fields that a record's table can list.
inline constexpr std::size_t kMostFields = 64;

struct Layout {
  void (*put)(Writer& out, Erased self) = nullptr;
  bool (*take)(Cursor& from, Erased self) = nullptr;
  bool (*get)(Value from, Erased self, Fault& fault) = nullptr;

  // For a record.
  std::string_view names = {};
  /// Writes the fields to `out`, and returns their number.
  std::size_t (*fields)(void* record, Erased* out) = nullptr;
  /// Null unless the record has gained fields since the first release.
  std::size_t (*fields_at)(Level level) = nullptr;
  std::size_t (*fields_that_speak)(const void* record) = nullptr;

  // For a list or an optional, which is a list of at most one element.
  const Layout* element = nullptr;
  std::size_t element_size = 0;
  /// Returns the first element, and sets `count`.
  void* (*elements)(void* list, std::size_t& count) = nullptr;
  /// Empties it, and makes room for `room` elements.
  void (*clear)(void* list, std::size_t room) = nullptr;
  /// Returns the new last element.
  void* (*append)(void* list) = nullptr;
};

namespace layouts {

void put_record(Writer& out, Erased self);
bool take_record(Cursor& from, Erased self);
bool get_record(Value from, Erased self, Fault& fault);
void put_list(Writer& out, Erased self);
bool take_list(Cursor& from, Erased self);
bool get_list(Value from, Erased self, Fault& fault);
void put_optional(Writer& out, Erased self);
bool take_optional(Cursor& from, Erased self);
bool get_optional(Value from, Erased self, Fault& fault);

/// A type that has its own overloads of put(), take() and get().
template <class T>
struct Of {
  static void put_one(Writer& out, Erased self) { put(out, *static_cast<const T*>(self.value)); }
  static bool take_one(Cursor& from, Erased self) { return take(from, *static_cast<T*>(self.value)); }
  static bool get_one(Value from, Erased self, Fault& fault) { return get(from, *static_cast<T*>(self.value), fault); }
  static constexpr Layout kLayout{.put = put_one, .take = take_one, .get = get_one};
};

struct ListFields {
  Erased* out;
  template <class... Field>
  std::size_t operator()(Field&... field) {
    static_assert(sizeof...(field) <= kMostFields);
    ((*out++ = Erased{&field, &Of<Field>::kLayout}), ...);
    return sizeof...(field);
  }
};

template <class T>
constexpr bool is_in_gavel() {
  return std::string_view(__PRETTY_FUNCTION__).find("T = gavel::") != std::string_view::npos;
}

template <Fielded T>
requires(is_in_gavel<T>()) struct Of<T> {
  static std::size_t fields(void* record, Erased* out) {
    return static_cast<T*>(record)->visit_fields(ListFields{out});
  }
  static constexpr Layout kLayout = [] {
    Layout layout{.put = put_record, .take = take_record, .get = get_record, .names = T::kFieldNames, .fields = fields};
    if constexpr (Grown<T>) {
      layout.fields_at = [](Level level) -> std::size_t { return T::fields_at(level); };
      layout.fields_that_speak = [](const void* record) { return fields_that_speak(*static_cast<const T*>(record)); };
    }
    if constexpr (requires { T::kHot; }) {
      layout.put = [](Writer& out, Erased self) { put(out, *static_cast<const T*>(self.value)); };
      layout.take = [](Cursor& from, Erased self) { return take(from, *static_cast<T*>(self.value)); };
    }
    return layout;
  }();
};

template <class T>
struct Of<std::vector<T>> {
  static void* elements(void* list, std::size_t& count) {
    count = static_cast<std::vector<T>*>(list)->size();
    return static_cast<std::vector<T>*>(list)->data();
  }
  static void clear(void* list, std::size_t room) {
    static_cast<std::vector<T>*>(list)->clear();
    static_cast<std::vector<T>*>(list)->reserve(room);
  }
  static void* append(void* list) { return &static_cast<std::vector<T>*>(list)->emplace_back(); }
  static constexpr Layout kLayout{.put = put_list,
                                  .take = take_list,
                                  .get = get_list,
                                  .element = &Of<T>::kLayout,
                                  .element_size = sizeof(T),
                                  .elements = elements,
                                  .clear = clear,
                                  .append = append};
};

template <class T>
struct Of<std::optional<T>> {
  static void* elements(void* list, std::size_t& count) {
    auto& optional = *static_cast<std::optional<T>*>(list);
    count = optional ? 1 : 0;
    return optional ? &*optional : nullptr;
  }
  static void clear(void* list, std::size_t /*room*/) { static_cast<std::optional<T>*>(list)->reset(); }
  static void* append(void* list) { return &static_cast<std::optional<T>*>(list)->emplace(); }
  static constexpr Layout kLayout{.put = put_optional,
                                  .take = take_optional,
                                  .get = get_optional,
                                  .element = &Of<T>::kLayout,
                                  .elements = elements,
                                  .clear = clear,
                                  .append = append};
};

}  // namespace layouts

template <class T>
Erased erased(const T& value) {
  return {const_cast<T*>(&value), &layouts::Of<T>::kLayout};  // NOLINT(cppcoreguidelines-pro-type-const-cast)
}
inline void put(Writer& out, Erased value) { value.layout->put(out, value); }
inline bool take(Cursor& from, Erased out) { return out.layout->take(from, out); }
inline bool get(Value from, Erased out, Fault& fault) { return out.layout->get(from, out, fault); }

}  // namespace gavel::wire
