// Results that may fail without an exception: bytes from outside and the environment (node/DESIGN.md, "Errors").
#pragma once

// Dropping a Result fails Gavel's own build. Other projects do not get the attribute, so that their -Werror still passes.
#ifdef GAVEL_OWN_BUILD
namespace tl {
template <class T, class E>
class [[nodiscard]] expected;
}
#endif

#include <memory>
#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "common/base/refusal_code.hpp"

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

class Phrase;

struct Error {
  /// For people: what failed, why, and what to do next. The wording may change between releases.
  std::string message;
  ErrorCode code = ErrorCode::unspecified;
  /// Set if the failure is the reason to refuse a request.
  RefusalCode refusal = {};
  /// Set if `message` can be translated (phrase.hpp).
  std::shared_ptr<const Phrase> phrase = {};
};

template <class T>
using Result = tl::expected<T, Error>;

/// Passes on the error of another result, with its codes.
inline tl::unexpected<Error> fail(Error error) { return tl::unexpected<Error>(std::move(error)); }
inline tl::unexpected<Error> fail(std::string message) { return tl::unexpected<Error>(Error{std::move(message)}); }
inline tl::unexpected<Error> fail(ErrorCode code, std::string message) {
  return tl::unexpected<Error>(Error{std::move(message), code});
}

/// A failure that refuses a request.
inline tl::unexpected<Error> fail(RefusalCode refusal, std::string message, ErrorCode code = ErrorCode::unspecified) {
  return tl::unexpected<Error>(Error{std::move(message), code, refusal});
}

/// The reply that refuses a request because of `error`.
template <class Refusal>
Refusal refusal_from(const Error& error) {
  Refusal refusal{};
  refusal.message = error.message;
  return with_code(error.refusal, std::move(refusal));
}

}  // namespace gavel
