// Results that may fail without an exception: bytes from outside and the environment (node/DESIGN.md, "Errors").
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <utility>

namespace gavel {

/// The class of a failure. Code that reacts to a failure branches on this, never on the message.
enum class ErrorCode : unsigned char {
  unspecified,   ///< No caller treats this failure differently from others.
  not_found,     ///< The named file or object does not exist.
  too_large,     ///< The input exceeds a stated limit.
  corrupt,       ///< Stored data fails its checks.
  io,            ///< The operating system failed to read or write.
  out_of_memory  ///< The process could not allocate what the operation needs.
};

struct Error {
  /// For people: what failed, why, and what to do next. The wording may change between releases.
  std::string message;
  ErrorCode code = ErrorCode::unspecified;
};

template <class T>
using Result = tl::expected<T, Error>;

inline tl::unexpected<Error> fail(std::string message) { return tl::unexpected<Error>(Error{std::move(message)}); }
inline tl::unexpected<Error> fail(ErrorCode code, std::string message) {
  return tl::unexpected<Error>(Error{std::move(message), code});
}

}  // namespace gavel
