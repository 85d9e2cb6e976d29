#include "client/house/files/file_link.hpp"

#include <algorithm>
#include <utility>

#include "client/remote/call.hpp"
#include "client/remote/expected_answer.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/row.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::cli {
namespace {

using files::Problem;

/// How long a node may work on one request. It is a little longer than the node's own limit for an S3 upload.
constexpr Duration kWorkLimit = 330s;
/// No further node is tried this long after the first failure.
constexpr Duration kSearchLimit = 20s;
/// How long a node may be out of contact before the next one is tried.
constexpr Duration kContactLimit = 1500ms;

FileReply reply_from(client::Outcome& outcome) {
  if (auto error = error_in(outcome)) {
    const bool is_of_node = error->kind == ErrorKind::unavailable || error->kind == ErrorKind::unknown;
    return {{}, *std::move(error), is_of_node ? Problem::unreachable : Problem::invalid};
  }
  if (wire::claimed_kind(outcome.body) != files::FileRefused::kKind) return {std::move(outcome.body)};
  const wire::Decoded<files::Response> response(outcome.body);
  const auto* refused = response.get_if<files::FileRefused>();
  if (!refused)
    return {{}, ClusterError{ErrorKind::internal, undecodable_response(outcome.gateway_name, response.error())}};
  ClusterError error{ErrorKind::unavailable, harmless(refused->message)};
  error.code = wire::refusal_code_in(outcome.body);
  if (refused->problem == Problem::invalid)
    error.kind = ErrorKind::rejected;
  else if (refused->problem == Problem::not_found)
    error.kind = ErrorKind::not_found;
  else
    error.message = "node " + harmless(outcome.gateway_name) + ": " + error.message;
  return {{}, std::move(error), refused->problem};
}

bool needs_other_node(const FileReply& reply) { return reply.is(Problem::unreachable) || reply.is(Problem::failed); }

}  // namespace

FileLink::FileLink(Settings settings) : settings_(std::move(settings)) { settings_.stays = false; }

FileLink::FileLink(Settings settings, const std::string& endpoint) : FileLink(std::move(settings)) { only_ = endpoint; }

ClusterResult<std::vector<std::string>> FileLink::find_nodes() {
  if (!only_.empty()) return std::vector{only_};
  auto any = Connection::to_any(settings_);
  if (!any) return fail(any.error());
  Connection& connection = **any;
  const auto outcome = connection.local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskNodes{}));
  const auto listed = expect<directory::Nodes, directory::Answer>(outcome);
  if (!listed) return fail(listed.error());
  // The gateway's address comes first and as the user gave it, because it may be the only one that a tunnel forwards.
  std::vector<std::string> endpoints{connection.client().gateway_endpoint()};
  for (const auto& node : listed->nodes)
    if (node.life == directory::Life::up && node.uid != outcome.gateway) endpoints.push_back(node.endpoints.client);
  return endpoints;
}

FileReply FileLink::at_any_node(const std::function<FileReply()>& attempt) {
  TimePoint give_up = kNever;
  std::optional<FileReply> failure;
  std::string tried;
  if (connection_) {
    is_last_node_ = false;
    auto reply = attempt();
    if (!needs_other_node(reply)) return reply;
    failure = std::move(reply);
    give_up = bus::steady_now() + kSearchLimit;
    tried = endpoint_;
    connection_.reset();
  }
  auto endpoints = find_nodes();
  if (!endpoints) return {{}, endpoints.error()};
  // The node that just failed comes last. It may have been a moment behind the others.
  std::stable_partition(endpoints->begin(), endpoints->end(), [&](const auto& one) { return one != tried; });
  for (const std::string& endpoint : *endpoints) {
    if (bus::steady_now() > give_up) break;
    endpoint_ = endpoint;
    is_last_node_ = endpoint == endpoints->back();
    connection_ = std::make_unique<Connection>(settings_, endpoint, Connection::ForTransfers{});
    auto reply = attempt();
    if (!needs_other_node(reply)) return reply;
    give_up = std::min(give_up, bus::steady_now() + kSearchLimit);
    // A node that reaches the store knows best what is wrong with it.
    if (!failure || (reply.is(Problem::failed) && !failure->is(Problem::failed))) failure = std::move(reply);
    connection_.reset();
  }
  FileReply reply = std::move(failure).value_or(FileReply{});
  if (only_.empty() && reply.error) reply.error->message = "no node can use the file store: " + reply.error->message;
  return reply;
}

std::vector<client::Outcome> FileLink::exchange(GroupId group, wire::CallKind kind, const std::vector<Bytes>& bodies) {
  client::Outcome lost;
  lost.kind = client::OutcomeKind::unreachable;
  lost.message = "the node at " + endpoint_ + " does not respond";
  std::vector<client::Outcome> outcomes(bodies.size(), lost);
  std::vector<client::CallId> calls;
  std::size_t open = bodies.size();
  for (std::size_t i = 0; i < bodies.size(); ++i) {
    const auto done = [&outcomes, &open, i](const client::Outcome& outcome) {
      outcomes[i] = outcome;
      --open;
    };
    if (visitor_)
      calls.push_back(
          connection_->begin_for({*visitor_, {0, group, kind, {}, {}, bodies[i]}}, settings_.timeout, done));
    else if (kind == wire::CallKind::local)
      calls.push_back(connection_->begin_local(group, bodies[i], settings_.timeout, done));
    else
      calls.push_back(connection_->begin_query(group, bodies[i], settings_.timeout, done));
  }
  const Duration patience = (is_last_node_ ? settings_.timeout : kContactLimit) + 8 * measured_round_trip();
  for (TimePoint contact = bus::steady_now(); open > 0 && !interrupted() && bus::steady_now() < contact + patience;) {
    connection_->turn(kNever);
    if (connection_->client().welcomed()) contact = bus::steady_now();
  }
  for (const client::CallId call : calls) connection_->forget(call);
  if (open > 0 && interrupted()) {
    outcomes.front().kind = client::OutcomeKind::cancelled;
    outcomes.front().message = "interrupted";
  }
  return outcomes;
}

FileReply FileLink::ask_all(std::vector<Bytes> requests) {
  const TimePoint give_up = bus::steady_now() + kWorkLimit;
  FileReply last;
  while (!requests.empty()) {
    if (bus::steady_now() > give_up)
      return {{}, ClusterError{ErrorKind::unavailable, "the file store does not respond"}, Problem::failed};
    auto outcomes = exchange(kDirectoryGroup, wire::CallKind::local, requests);
    std::vector<Bytes> unfinished;
    for (std::size_t i = 0; i < requests.size(); ++i) {
      // An older node passes an unknown request to the metadata group, whose response can look like a success.
      if (auto refusal = refusal_if_too_old(requests[i])) return *std::move(refusal);
      last = reply_from(outcomes[i]);
      if (last.error) return last;
      if (wire::claimed_kind(last.body) == files::Working::kKind) unfinished.push_back(std::move(requests[i]));
    }
    requests = std::move(unfinished);
  }
  return last;
}

std::optional<FileReply> FileLink::refusal_if_too_old(BytesView request) const {
  // File requests bypass the log, so they depend on the node's program and not on the cluster's feature level.
  const Level since = requests::row_of(wire::claimed_kind(request).value_or(0)).since;
  if (!connection_->client().welcomed() || connection_->client().level() >= since) return {};
  return FileReply{{}, upgrade_required(since).error, Problem::unreachable};
}

FileReply FileLink::catch_up(GroupId group, Slot& slot) {
  auto outcome = exchange(group, wire::CallKind::query, {Bytes()}).front();
  slot = outcome.slot;
  outcome.body.clear();
  return reply_from(outcome);
}

}  // namespace gavel::cli
