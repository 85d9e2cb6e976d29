// The calls that this gateway has submitted and not yet answered, and who waits for each. A command that a client
// repeats while it is under way (it lost patience, or came back over another connection) is attached to the first, not
// submitted again. Bounded (invariant 10); whoever is over a bound is told to wait, never left waiting.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "common/base/time.hpp"
#include "common/order/events.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::gateway {

/// Nothing was done.
inline wire::Answer declined(const wire::Call& call, wire::AnswerStatus status, std::string why,
                             Duration retry_after = {}) {
  wire::Answer answer;
  answer.id = call.id;
  answer.status = status;
  answer.retry_after = retry_after;
  answer.message = std::move(why);
  return answer;
}

inline bool is_read(const wire::Call& call) {
  return call.kind == wire::CallKind::query || call.kind == wire::CallKind::local;
}

/// The part of a host that gets a call's response first. The host defines the values, and 0 is the client.
enum class Consumer : std::uint8_t;

struct Waiter {
  Bytes routing_id;
  std::uint64_t call = 0;
  std::uint64_t visit = 0;   ///< Client::visit
  Level level = kLevel;      ///< Client::reply_level when the call arrived.
  bool is_answered = false;  ///< It got `lost` while the call stayed pending, and gets no second response.
  bool operator==(const Waiter&) const = default;
};

class Calls {
 public:
  static constexpr std::size_t kMost = 16384;       ///< under way, of all clients
  static constexpr std::size_t kMostOfOne = 512;    ///< of one client
  static constexpr std::size_t kMostPassed = 4096;  ///< of a node or web server that passes on what its clients ask
  static constexpr std::size_t kMostWaiters = 8;    ///< for one command

  /// `seed`: drawn for this process, so that no client can choose numbers that collide.
  explicit Calls(std::uint64_t seed) : seed_(seed) {}

  enum class Attached { no, yes, already, refused };
  /// If the same command is under way, waits for it too; refused if too many do already. `own`: only if it is the same
  /// client's, for nobody has looked yet whose session it is.
  Attached attach(const Waiter& waiter, const wire::Call& call, bool own);
  /// Not while full(). The IDs count up from zero, and a host keeps its other IDs above 2^60.
  order::SubmitId begin(TimePoint at, Waiter waiter, const wire::Call& call, Consumer consumer = {});
  struct UnderWay {
    order::SubmitId id;
    TimePoint since;
    GroupId group;
    SessionId session;  ///< commands only, as the number
    RequestNumber number;
    wire::CallKind kind = wire::CallKind::query;
    Consumer consumer = {};
    Waiter waiter;
    std::vector<Waiter> others;  ///< that repeated the command
    bool is_command() const { return kind == wire::CallKind::command; }
    bool waited_for(const std::function<bool(const Bytes&)>& is_here) const;
  };
  /// Null if it is not under way (any more).
  UnderWay* find(order::SubmitId id);
  /// This submission is over; nothing if there is no such one.
  std::optional<UnderWay> finish(order::SubmitId id);
  /// All submissions to a group, because it will not answer any more.
  std::vector<order::SubmitId> of_group(GroupId group) const;

  bool full() const { return size() >= kMost; }
  /// The last quarter is reserved for commands.
  bool full_for(const wire::Call& call) const { return size() >= (is_read(call) ? kMost / 4 * 3 : kMost); }
  std::size_t size() const { return places_.size() - free_.size(); }
  /// Of a client that has gone nobody waits for its calls.
  using IsHere = std::function<bool(const Bytes& routing_id)>;
  bool any_to(GroupId group, const IsHere& is_here) const;
  /// The groups that have not answered yet, each with when the call was made that waits longest.
  std::map<GroupId, TimePoint> waited_for(const IsHere& is_here) const;
  /// For each client and group, the ID of the client's latest call whose submission began before `before`.
  std::map<std::pair<Bytes, GroupId>, std::uint64_t> delayed(TimePoint before) const;
  /// For each group, the unanswered waiters of the calls that began before `before` and need a quorum. The pointers are
  /// valid until a call is begun, attached or finished.
  std::map<GroupId, std::vector<Waiter*>> waiting_for_quorum(TimePoint before);

 private:
  /// Of a call in `places_`, from 1 on; 0: none.
  using Link = std::uint16_t;
  /// The first of the commands under way whose names have the same hash as this one's.
  template <class Command>
  Link& chain_of(const Command& command);

  // A submission's id ends in its place, so that finding it costs nothing; the rest tells it from those before it.
  std::uint64_t begun_ = 0;
  std::vector<UnderWay> places_;
  std::vector<std::size_t> free_;
  std::uint64_t seed_;
  std::vector<Link> chains_ = std::vector<Link>(kMost / 4);
  std::vector<Link> next_;  ///< in its chain, for each place
};

}  // namespace gavel::gateway
