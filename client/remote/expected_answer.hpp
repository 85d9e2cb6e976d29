// What a service answered, as the one kind of answer that was wanted; everything else is an error.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "client/core/effects.hpp"
#include "client/print/cluster_error.hpp"
#include "client/print/output.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::cli {

/// Nothing if the outcome is ok. `shows_in`: where it shows whether a command was executed whose outcome is unknown.
std::optional<ClusterError> error_in(const client::Outcome& outcome, const Help& shows_in = {});
/// The outcome if it is ok.
ClusterResult<client::Outcome> checked(client::Outcome outcome);

/// Messages for a response that this program cannot decode, and for one of the wrong type.
std::string undecodable_response(const std::string& node, const Error& why);
std::string unexpected_response(const std::string& node);

ClusterError refusal_of(const directory::Refused& refused);
/// Of the marketplace's groups.
ClusterError refusal_of(shop::Refusal refusal, const std::string& message);
template <class Refused>
ClusterError refusal_of(const Refused& refused) {
  if constexpr (requires { refusal_of(refused.refusal, refused.message); })
    return refusal_of(refused.refusal, refused.message);
  else
    return {ErrorKind::internal, harmless(refused.message)};
}

/// An error if the request failed, or if the service answered with its Refused, which is the first alternative.
template <class Answer>
ClusterResult<void> check_answer(const client::Outcome& outcome, const wire::Decoded<Answer>& answer,
                                 const Help& shows_in = {}) {
  if (auto error = error_in(outcome, shows_in)) return fail(*error);
  if (!answer) return fail(ErrorKind::internal, undecodable_response(outcome.gateway_name, answer.error()));
  if (const auto* refused = answer.template get_if<std::variant_alternative_t<0, Answer>>()) {
    // No metadata query names a node. A gateway refuses this way if it lacks the metadata, as without a quorum.
    if constexpr (std::is_same_v<Answer, directory::Answer>)
      if (refused->refusal == directory::Refusal::unknown_node)
        return fail(ErrorKind::unavailable, harmless(refused->message));
    ClusterError error = refusal_of(*refused);
    error.code = wire::refusal_code_in(outcome.body);
    return fail(error);
  }
  return {};
}

/// The expected alternative of what a service answered.
template <class Wanted, class Answer>
ClusterResult<Wanted> expect(const client::Outcome& outcome, const Help& shows_in = {}) {
  const wire::Decoded<Answer> answer(outcome.body);
  if (const auto checked = check_answer(outcome, answer, shows_in); !checked) return fail(checked.error());
  if (auto* wanted = answer.template get_if<Wanted>()) return std::move(*wanted);
  return fail(ErrorKind::internal, unexpected_response(outcome.gateway_name));
}

}  // namespace gavel::cli
