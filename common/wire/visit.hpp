// Passes a message to the handler for its type. The build fails if a message of the family has no handler.
#pragma once

#include <concepts>
#include <variant>

namespace gavel::wire {

/// For a handler that serves several messages: `[](const OneOf<Join, Leave> auto& message) { ... }`.
template <class T, class... Message>
concept OneOf = (std::same_as<T, Message> || ...);

template <class... Handler>
struct Handlers : Handler... {
  using Handler::operator()...;
};

template <class Result, class... Message, class... Handler>
Result visit(const std::variant<Message...>& message, const Handler&... handlers) {
  return std::visit([&](const auto& one) -> Result { return Handlers<Handler...>{handlers...}(one); }, message);
}

}  // namespace gavel::wire
