// Joins the calls, the batch and the response of each client request into one row. A call has no body, so names and
// amounts come from the batch. A forwarded request's batch can arrive before its call or after its response. A
// library's group reports no calls, so its rows have only a batch and its commit.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <unordered_map>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/rows/commit_tracker.hpp"
#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

class RequestTracker {
 public:
  /// At most this many rows wait. As many others are remembered for a late batch, retry or response.
  static constexpr std::size_t kCapacity = 16384;

  /// `names` outlives this.
  RequestTracker(const Names& names, RowConsumer consumer) : names_(names), consumer_(std::move(consumer)) {}
  RequestTracker(const RequestTracker&) = delete;
  RequestTracker& operator=(const RequestTracker&) = delete;

  void take(const Seen& seen);
  void tick(WallTime now);

 private:
  /// Session IDs repeat across groups, and a web server has one client ID for all its visitors.
  struct CommandKey {
    GroupId group;
    SessionId session;
    RequestNumber number;

    bool operator==(const CommandKey&) const = default;
  };
  struct CommandHash {
    std::size_t operator()(const CommandKey& key) const {
      constexpr std::uint64_t kGoldenRatio = 0x9e3779b97f4a7c15;
      return (key.group.value * kGoldenRatio + key.session.value) * kGoldenRatio + key.number.value;
    }
  };

  void on_call(const Seen& seen, const wire::TappedClient& call);
  void on_response(const Seen& seen, const wire::TappedClient& response);
  void on_malformed_frame(const Seen& seen, const wire::TappedClient& frame);
  void on_refused_frame(const Seen& seen, const wire::TappedClient& refusal);
  bool is_new(const Seen& seen, const wire::BatchRef& batch) const;
  void on_command(const Seen& seen, wire::Request& command, bool may_begin);
  void on_proposal(const Seen& seen, const Bytes& proposal);
  void follow_log(const Seen& seen, const wire::BatchRef& batch, const wire::Request& command);
  void on_commit(const SharedRow& row, Slot index, WallTime at);
  void on_mark(GroupId group);
  SharedRow command_row(const CommandKey& key, WallTime now);
  SharedRow read_row(const Seen& seen, const wire::TappedClient& call) const;
  void start_waiting(const SharedRow& row, const Seen& seen);
  void stop_waiting(const SharedRow& row, RequestRow::State state);
  void remember(const SharedRow& row);
  void forget_calls(RequestRow& row, std::size_t keep = 0);

  const Names& names_;
  RowConsumer consumer_;
  std::map<std::uint64_t, SharedRow> waiting_;  ///< By their serial numbers.
  std::deque<SharedRow> remembered_;
  // These two index only rows that are waiting or remembered.
  std::unordered_map<CommandKey, SharedRow, CommandHash> commands_;
  std::map<std::pair<ClientId, std::uint64_t>, SharedRow> calls_;
  std::set<std::pair<GroupId, Slot>> closes_;
  CommitTracker commits_{[this](const SharedRow& row, Slot index, WallTime at) { on_commit(row, index, at); }};
  std::uint64_t serial_ = 0;
  bool has_tap_ = false;
  bool tap_names_requests_ = false;
  WallTime checked_at_;
};

}  // namespace gavel::sniffer
