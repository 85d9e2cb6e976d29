// GAVEL_REQUEST declares one row of the table of requests. Every column is required:
//
//   request   the message
//   reply     the reply on success, NoReply or AnyReply
//   group     a Group
//   role      needs(Role, "deed")
//   subject   kSubject<&Message::field>, kNoSubject or kAnonymous. A single auction has kAccountSubject and
//             kAliasSubject in place of kSubject.
//   log       log_as(action, subject, sale) or kNotLogged. The expression can read `request`.
//   secrets   secret_except("field field") or kAllSecret
//   route     get, post, public_get or public_post(path, summary), or kNoRoute
//
// Only table.cpp compiles whole rows (see define.hpp). Other files get just the types.
#pragma once

#include <concepts>

#include "common/requests/row.hpp"

namespace gavel::requests {

struct NoReply {
  static constexpr std::uint64_t kKind = 0;
};
/// The request wraps another one, and gets that one's reply.
struct AnyReply : NoReply {};

struct NoRoute : Route {};
inline constexpr NoRoute kNoRoute{};
constexpr Route get(std::string_view path, std::string_view summary) { return {Manner::ask, path, summary}; }
constexpr Route post(std::string_view path, std::string_view summary) { return {Manner::command, path, summary}; }
constexpr Route public_get(std::string_view path, std::string_view summary) { return {Manner::look, path, summary}; }
constexpr Route public_post(std::string_view path, std::string_view summary) {
  return {Manner::password, path, summary};
}

/// Has `Reply`, `kGroup` and `kHasRoute`. If the compiler calls it incomplete, include the file that has the row.
template <class Message>
struct Declared;

template <class Message>
using ReplyTo = typename Declared<Message>::Reply;

template <class Message>
concept Request = requires {
  typename Declared<Message>::Reply;
};

}  // namespace gavel::requests

#define GAVEL_DEFINE_ROW(...)

#define GAVEL_REQUEST(Message, Success, group, permission, subject, log, secrets, route) \
  GAVEL_DEFINE_ROW(Message, Success, group, permission, subject, log, secrets, route)    \
  template <>                                                                            \
  struct Declared<Message> {                                                             \
    using Reply = Success;                                                               \
    static constexpr Group kGroup = group;                                               \
    static constexpr bool kHasRoute = std::same_as<decltype(route), Route>;              \
  }
