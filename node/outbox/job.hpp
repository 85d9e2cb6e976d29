// What a service implements to have an effect outside its group: it lists the jobs that its state makes due, and turns
// each response into the command that records it. A job stays due until that command is applied, so a new leader needs
// nothing from the old one. Every step may be delivered more than once, and must be idempotent.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/level.hpp"
#include "common/base/time.hpp"
#include "common/wire/alarm.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/services/directory_records.hpp"
#include "common/wire/services/kinds.hpp"

namespace gavel {
struct DirectoryState;
}

namespace gavel::outbox {

/// The replicated state, as the leader's node has applied it.
struct View {
  Level level;    ///< The feature level of the source's group.
  WallTime time;  ///< The time of the source's group.
  const std::map<std::string, directory::Auction>& auctions;
  /// Queries the source's group, or a built-in group. The result is empty if this node has no replica of the group.
  std::function<Bytes(ServiceKind, BytesView question)> query;
  const DirectoryState* directory = nullptr;  ///< Null only in tests that run a source without a node.
  /// The payment service's latest description of itself. Null until it has responded to this node.
  const payment::Provider* provider = nullptr;

  /// Whether the built-in group exists. A command would create it.
  bool is_open(ServiceKind service) const;
};

struct Job;
using Jobs = std::vector<Job>;

/// Receives the response to a step, and appends the jobs that follow from it. One with the same key is the job's next
/// step. Without such a step the job ends, and starts again if its source still lists it.
template <class Response>
using Then = std::function<void(const View&, const Response&, Jobs& next)>;

/// A request to the payment service. Only a final response reaches `then`, and Pending if the request is a charge
/// with a description. If `then` appends nothing for Pending, the job keeps its step and repeats the charge.
struct Payment {
  payment::Call call;
  Then<payment::Outcome> then;
  /// Tells an operator what the payment is for, such as "invoice winter-0001". It must not name the payer.
  std::function<std::string()> subject = {};
};

/// A command to the source's group, or to another group. A built-in group is created if it does not exist yet.
struct Command {
  ServiceKind to{};
  Bytes body;
  Then<BytesView> then = {};
  GroupId group = {};     ///< If set, the sale or auction that receives the command.
  bool question = false;  ///< The body is a linearizable read, and `then` receives its answer.
  bool paced = false;     ///< The command is not urgent, and may wait up to 10 ms to share a sync with others.
};

struct Job {
  /// Unique within the source. Work that starts with a different request needs a different key.
  std::string key;
  std::variant<Payment, Command> step;
};

/// Lists one kind of job. It exists only on the leader, and may be destroyed at any moment.
class Source {
 public:
  struct Traits {
    Duration interval{};     ///< The minimum time between two calls of `list`.
    bool lists_new = false;  ///< Whether `list_new` is called after each change of the group's state.
    /// For a source of payments: how the alarm begins if the node has no payment service.
    std::string_view unpaid_alarm = {};
  };

  explicit Source(const Traits& traits) : traits_(traits) {}
  virtual ~Source() = default;

  /// Appends jobs that are due. A long list may take several calls, of which the last one returns true. The outbox then
  /// drops every job that was not listed.
  virtual bool list(const View& view, Jobs& due) = 0;
  /// Appends only the jobs that became due since the last call, so that they need not wait for `list`.
  virtual void list_new(const View& /*view*/, Jobs& /*due*/) {}

  /// Adds what the last `list` found that needs a person's attention to the leader's status.
  virtual void add_alarms(std::vector<wire::Alarm>& /*alarms*/) const {}

  const Traits& traits() const { return traits_; }

 private:
  Traits traits_;
};

using Sources = std::vector<std::unique_ptr<Source>>;

}  // namespace gavel::outbox
