// A request whose reply is read later. Requests that start together share a round trip, a log entry and a sync.
#pragma once

#include <memory>
#include <optional>

#include "client/remote/cluster.hpp"
#include "client/remote/interrupts.hpp"

namespace gavel::mail {

template <class Request>
class Pending {
 public:
  /// The request is sent when the connection next waits for any reply.
  Pending(cli::Cluster& cluster, GroupId group, const Request& request) : connection_(&cluster.connection()) {
    connection_->begin_with_next(row().mode == requests::Mode::query ? wire::CallKind::query : wire::CallKind::command,
                                 group, cli::encode_request({&request, Request::kKind}),
                                 [kept = outcome_](const client::Outcome& outcome) { *kept = outcome; });
  }

  cli::ClusterResult<requests::ReplyTo<Request>> wait() const {
    std::optional<client::Outcome>& outcome = *outcome_;
    while (!outcome && !cli::interrupted()) connection_->turn(kNever);
    if (!outcome) return cli::fail(cli::ErrorKind::interrupted, "interrupted");
    requests::ReplyTo<Request> reply;
    if (const auto read = cli::read_reply(row(), *outcome, {}, &reply); !read) return cli::fail(read.error());
    return reply;
  }

 private:
  static const requests::Row& row() { return requests::row_of(Request::kKind); }

  cli::Connection* connection_;
  std::shared_ptr<std::optional<client::Outcome>> outcome_ = std::make_shared<std::optional<client::Outcome>>();
};

}  // namespace gavel::mail
