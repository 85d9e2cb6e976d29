// The stable code that tells a program why a request was refused. A code is a literal with the suffix _code, written
// where the refusal is decided, so a new code changes no header. The manual lists them all (reference/error-codes.md).
//
// The `code` field of a reply is empty if the verdict already names the reason, and always below feature level 4.
#pragma once

#include <cstddef>
#include <string_view>

namespace gavel {

struct RefusalCode {
  const char* name = "";

  constexpr operator std::string_view() const { return name; }
  constexpr bool operator==(std::string_view other) const { return other == name; }
};

constexpr RefusalCode operator""_code(const char* name, std::size_t /*size*/) { return {name}; }

/// Returns the reply with its `code` field set.
template <class Refusal>
Refusal with_code(RefusalCode code, Refusal refusal) {
  refusal.code = code.name;
  return refusal;
}

}  // namespace gavel
