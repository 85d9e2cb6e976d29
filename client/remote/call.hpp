// The parts of Cluster::call() and RemoteSale::call() that do not depend on the type of the request.
#pragma once

#include <concepts>
#include <cstdint>

#include "client/core/effects.hpp"
#include "client/print/cluster_error.hpp"
#include "common/requests/declare.hpp"

namespace gavel::cli {

/// Refers to a request of any type, as a string_view refers to a string.
struct AnyRequest {
  const void* value = nullptr;
  std::uint64_t kind = 0;
};

/// A parameter that accepts every request with this reply.
template <class Reply>
struct RequestFor : AnyRequest {
  template <class Request>
  requires std::same_as<requests::ReplyTo<Request>, Reply> RequestFor(const Request& request)
      : AnyRequest{&request, Request::kKind} {}
};

/// Whether a cluster has exactly one such group.
constexpr bool is_built_in(requests::Group group) {
  using requests::Group;
  return group != Group::gateway && group != Group::auction && group != Group::room && group != Group::sale &&
         group != Group::any;
}

Bytes encode_request(AnyRequest request);
std::string new_idempotency_key();
/// The lowest feature level that can decode the request with all the fields that it uses.
Level level_needed_by(BytesView request);
/// Whether the request is a refund, a credit or a write-off. Only the ledger checks those, so a client sends none
/// before Feature::doubts. The same applies to a payout, which only its document tells from a payment.
bool gives_money_back(BytesView request);
/// Decodes into `reply`, which has the row's reply type. A refusal is an error that has the refusal's code.
ClusterResult<void> read_reply(const requests::Row& row, const client::Outcome& outcome, const Help& shows_in,
                               void* reply);
/// Whether a group or a node that does not know a request could have responded like this.
bool may_be_unknown_request(const client::Outcome& outcome);

/// The error for a request that the cluster supports only after an upgrade.
Failed upgrade_required(Level needed);

}  // namespace gavel::cli
