// A replicated state machine in one thread: the host loop around an order::Replica (PROTOCOL.md, "How a host drives a
// replica"), with a data directory, sockets and a clock. Each member of the group runs one Host, with a state machine
// of the same class and the same list of members: one on one machine, or three or five on as many.
//
//   auto host = *group::Host::open({.data = "data-1", .members = {"10.0.0.1:7500", "10.0.0.2:7500", "10.0.0.3:7500"},
//                                  .self = "10.0.0.1:7500", .keys = {key}}, std::make_unique<MyMachine>());
//   host->command("set a 1", [](Result<Bytes> reply) { ... });
//   host->run();
//
// The group begins when all members have been up together once. From then on it serves while a majority is up; a member
// that comes back catches up, and one that comes back with an empty data directory takes the place of who it was.
// Members whose data come from groups that began apart do not mix: who has the smaller claim to the list ends with an
// error.
//
// To add or remove members, start the new ones with the new list, call set_members() on all that stay, and then stop()
// those that leave, one at a time. The change needs a quorum of the old list, so kill none that leaves.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/bus/lock.hpp"
#include "common/group/backup.hpp"
#include "common/group/calls.hpp"
#include "common/group/client_policy.hpp"
#include "common/group/counters.hpp"
#include "common/group/inbox.hpp"
#include "common/group/status.hpp"
#include "common/order/options.hpp"
#include "common/order/timed_state_machine.hpp"
#include "common/wire/log_levels.hpp"

namespace gavel::group {

struct Settings {
  /// Where this member keeps what it must still know after it died. No two members share one, and it is not to be
  /// copied.
  std::string data;
  /// "host:port" of each member, this one included, as the others reach it. Each takes three ports in a row.
  std::vector<std::string> members;
  /// Which of them this is.
  std::string self;
  /// Where it listens, if that is not `self`: "0.0.0.0:7500".
  std::string listen = {};
  /// Members of another name do not listen to each other: 1 to 64 of a-z A-Z 0-9 . _ -
  std::string name = "group";
  order::Options options = {};
  /// How a group orders that is founded now (PROTOCOL.md §5); one that exists goes on as it began.
  wire::Policy order = wire::Policy::sequencer;
  /// Is told what happens in the group and to this member, a line each.
  std::function<void(const std::string& note)> log = {};
  /// Is told the state machine's events, in the same order at each member. After a long absence some are left out. A
  /// member that starts again applies its log again, and tells events again: (slot, index) says which one it is.
  std::function<void(const order::Happened& event)> on_event = {};
  /// Those up to this slot are not told: the last one whose events the program has dealt with.
  Slot events_seen = {};
  /// Encrypts and authenticates all traffic. keys::read_lock() reads one from a file. Each key needs three more ports.
  /// A second key is for a rotation, and the member prefers the first.
  std::vector<bus::Lock> keys = {};
  /// Without keys, lets the member listen on an address other than loopback, as GAVEL_ALLOW_PLAINTEXT=1 does. With
  /// keys, it also talks to members that have none, while a running group moves to a key.
  bool allow_plaintext = false;
  /// If this is positive, the member starts although other members' names do not resolve yet, and open() waits this
  /// long for its own name.
  Duration wait_for_names = {};
  /// Is called when this member gets a new leader, or loses it. Leadership is not a lock: for a moment, two members can
  /// both believe that they lead.
  std::function<void(const HostStatus& status)> on_leader = {};
  /// If this is set, the member serves network clients at its own address (client/library/client.hpp). They can then
  /// reach apply() and query() with any bytes. A member with `keys` serves only the client key.
  std::optional<ClientPolicy> clients = {};
  /// Gets the same lines as `log`, each with its severity.
  std::function<void(LogLevel level, const std::string& note)> on_log = {};
};

/// One thread uses a host, and all callbacks run on it. Other threads may call only post() and stop(). A callback may
/// call any function but poll() and run().
class Host {
 public:
  /// Error, for the operator: the data are damaged or in use, a port is taken, a name is not known. If the machine
  /// is an order::TimedStateMachine, the host runs its timers.
  static Result<std::unique_ptr<Host>> open(Settings settings, std::unique_ptr<order::StateMachine> machine);
  /// What was asked of the disk gets there.
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  /// Changes the state at all members, once. `then` is called by poll(), when a majority keeps it; without a majority
  /// that waits. An error says "busy" if 65,536 calls or 64 MiB of them wait already. A command has 64 KiB at most.
  void command(Bytes command, Then then = {});
  /// A linearizable read. It usually needs no disk, unless it is empty or the group was created below level 7.
  void query(Bytes question, Then then);
  /// The same two with a timeout. failure_of() tells whether a command that failed may have run.
  void command_within(Duration timeout, Bytes command, Then then);
  void query_within(Duration timeout, Bytes question, Then then);
  /// Gives a backup with every command that any member acknowledged before this call. It needs a quorum, and adds a log
  /// entry that reaches neither apply() nor query(). Pass the result to write_backup() on another thread.
  void backup_within(Duration timeout, BackupThen then);
  /// Queues a task for the host's thread, from any thread. The task runs exactly once, unless this returns an error
  /// because 4,096 tasks are queued or the host has stopped.
  Result<void> post(PostedTask task);
  /// Replaces the list of members, which must include this one. The leader's list decides, so call this on every
  /// member, and restart them with the same list. The change happens in the background, and status() shows its
  /// progress.
  Result<void> set_members(const std::vector<std::string>& members);
  /// This member's own state. It may be behind.
  const order::StateMachine& machine() const;

  /// Another descriptor to wait for: `readable` is called as long as there is something to read.
  void watch_fd(int fd, std::function<void()> readable);
  void unwatch_fd(int fd);

  /// Waits until something happens, `at_most` that long, and does what follows. Error: this member can go on no more
  /// (its disk failed, or its data are an old copy or of another group); the others can.
  /// A callback's exception leaves poll(), and the next poll() continues with the other callbacks. The state machine's
  /// exception leaves it too, but then the member has failed.
  Result<void> poll(Duration at_most);
  /// Polls until stop(). Before it returns, it lets another member lead, and take this one off if it is on the new list
  /// no more; a second at most.
  Result<void> run();
  /// Is safe in a signal handler, and runs no callback. Afterwards, run(), poll() or the destructor gives an error to
  /// each posted task, to the calls that such tasks have made, and to calls with a timeout. Other calls get no error.
  void stop();
  /// Commands and questions that wait for their replies.
  std::size_t unanswered() const;

  bool leads() const;
  HostStatus status() const;
  /// Why nothing goes on, as far as it knows: "waits for tcp://10.0.0.3:7501"; empty: it does.
  std::string trouble() const;
  /// Why clients should use another member, for a readiness probe. Empty if this one can serve them.
  std::string unready_reason() const;
  HostCounters counters() const;

 private:
  class Impl;
  explicit Host(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace gavel::group
