// Sends file requests to one node at a time, and moves on when that node cannot serve them.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/connection.hpp"
#include "common/wire/family.hpp"
#include "common/wire/file_messages.hpp"

namespace gavel::cli {

/// What became of a request at one node.
struct FileReply {
  Bytes body;  ///< An encoded files::Response, unless there is an error.
  std::optional<ClusterError> error = {};
  files::Problem problem = files::Problem::invalid;  ///< Only with an error.

  bool is(files::Problem wanted) const { return error && problem == wanted; }

  template <class Wanted>
  ClusterResult<Wanted> as() const {
    if (error) return fail(*error);
    const wire::Decoded<files::Response> response(body);
    if (auto* wanted = response.get_if<Wanted>()) return std::move(*wanted);
    return fail(ErrorKind::internal, "unexpected response to a file request; check that this program is up to date");
  }
};

class FileLink {
 public:
  using Request = wire::MessageRef<files::Request>;

  explicit FileLink(Settings settings);
  /// Uses no other node than this one.
  FileLink(Settings settings, const std::string& endpoint);

  void act_for(std::optional<wire::Visitor> visitor) { visitor_ = std::move(visitor); }

  /// Runs `attempt` at one node after another, until a node neither fails nor lacks access to the store.
  FileReply at_any_node(const std::function<FileReply()>& attempt);
  FileReply ask_any_node(Request request) {
    return at_any_node([&] { return ask(request); });
  }

  // These are for use within an attempt.
  FileReply ask(Request request) { return ask_all({wire::encode_as(request)}); }
  /// Sends the requests together. Returns the first failure, or else the last response.
  FileReply ask_all(std::vector<Bytes> requests);
  /// Waits until the node has applied every command that the group has acknowledged. Sets `slot` to that log index.
  FileReply catch_up(GroupId group, Slot& slot);

 private:
  ClusterResult<std::vector<std::string>> find_nodes();
  std::optional<FileReply> refusal_if_too_old(BytesView request) const;
  std::vector<client::Outcome> exchange(GroupId group, wire::CallKind kind, const std::vector<Bytes>& bodies);

  Settings settings_;
  std::string only_;
  std::optional<wire::Visitor> visitor_;
  std::string endpoint_;
  std::unique_ptr<Connection> connection_;  ///< To the node that served the last request.
  bool is_last_node_ = false;               ///< No other is left to try, so it gets the whole timeout to respond.
};

}  // namespace gavel::cli
