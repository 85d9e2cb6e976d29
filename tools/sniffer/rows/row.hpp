// One row of the list of requests. It has only what the bus has shown so far, and changes as more messages arrive.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

/// A row stops waiting after this long without a retry.
inline constexpr Duration kRowPatience = 10s;

/// The part of a command that rows show and filters match. Its size is bounded.
struct CommandSummary {
  std::string who = {};
  std::string text = {};
  std::string bidder = {};
  std::vector<std::string> lots = {};
};

struct MemberChange {
  std::string_view verb = {};
  std::vector<Uid> nodes = {};
};

struct RequestRow {
  enum class Kind : std::uint8_t {
    command,
    read,
    session,
    election,
    members,
    close,
    frame,
    connection,
    watch,
    event,
    gap
  };
  enum class State : std::uint8_t { waiting, settled, timed_out };
  /// The number of the row's first message, and a number that separates the rows of one message.
  using Place = std::pair<std::uint64_t, std::uint64_t>;

  Kind kind = Kind::command;
  State state = State::waiting;
  Place place = {};
  WallTime at = {};
  WallTime last_at = {};  ///< The time of its latest call, response or commit.
  std::optional<Duration> took = {};
  GroupId group = {};
  Slot index = {};
  // Only the consumer uses these two.
  bool is_consumed = false;  ///< It has stored or printed the row.
  bool is_queued = false;    ///< It has yet to examine a change.

  // A client's request.
  ClientId client = {};
  Uid via = {};
  SessionId session = {};
  RequestNumber number = {};
  std::uint64_t type = 0;  ///< The kind of the request's message, or 0 if it is unknown.
  std::uint64_t attempts = 0;
  std::vector<std::uint64_t> call_ids = {};       ///< The latest attempts that can still get a response.
  std::optional<wire::AnswerStatus> status = {};  ///< Nothing while the latest attempt has no response.
  std::string refusal = {};
  bool has_verdict = false;  ///< The tap would report a refusal by this service.
  bool is_in_doubt = false;  ///< An earlier attempt may have taken effect.
  bool follows_log = false;  ///< No tap reports its response, so its commit settles it.
  bool is_slow = false;      ///< It has waited for a second.
  /// Under load, most rows are never displayed. A short command is therefore summarized on first use.
  Bytes command = {};
  mutable std::unique_ptr<const CommandSummary> summary = {};

  std::string_view outcome = {};  ///< The result of a connection, a watch, an event or a gap.

  // An election or a change of members.
  std::vector<ClientId> affected = {};  ///< The clients that were using the group at an election.
  wire::Term term = {};
  Uid previous_leader = {};
  std::vector<MemberChange> changes = {};

  bool is_malformed() const { return status == wire::AnswerStatus::malformed || refusal.starts_with("malformed"); }
  bool is_group_event() const { return kind == Kind::election || kind == Kind::members || kind == Kind::close; }
};

using SharedRow = std::shared_ptr<RequestRow>;
/// Receives a row when it begins, and after each change.
using RowConsumer = std::function<void(const SharedRow&)>;

/// Whether the row appears only on request: a connection, a watch or an event, or else a read, a new session or room
/// presence that has not waited for a second.
bool is_routine(const RequestRow& row);
/// Below feature level 4 the tap names no request, so a command counts until its batch shows otherwise.
bool is_bid(const RequestRow& row);
/// The nodes that the row names.
std::vector<Uid> nodes_in(const RequestRow& row);

}  // namespace gavel::sniffer
