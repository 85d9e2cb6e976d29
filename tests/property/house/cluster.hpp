// Connects the groups and the payment simulator through their real outboxes. Each step of a job can be delayed, lost,
// repeated or overtaken, and so can its response.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/base/random.hpp"
#include "node/directory/directory_state.hpp"
#include "node/outbox/outbox.hpp"
#include "tests/property/house/machines.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tools/payment/cashier.hpp"

namespace gavel::house {

struct Group {
  std::string name = {};
  ServiceKind kind = {};
  GroupId id = {};
  std::unique_ptr<Machine> machine = {};
  Slot slot = {};
  std::deque<outbox::Outbox> outboxes = {};
  std::int64_t stalled_for = 0;  ///< The number of turns in which its leader starts no job.

  const sale::SaleBook& book() const { return machine->as_sale()->book(); }
};

class Cluster {
 public:
  using Narrator = std::function<void(const std::string&)>;

  Cluster(Random random, Level level, Narrator narrate);

  Level level() const { return level_; }
  WallTime time() const { return time_; }
  std::deque<Group>& groups() { return groups_; }
  Group& group(ServiceKind kind);
  Group& add_sale(const sale::Terms& terms);

  /// Applies a client's command.
  Bytes submit(Group& to, BytesView command);
  /// The new leader knows nothing of the old one's jobs, whose steps may still arrive.
  static void change_leader(Group& of);
  void restore(Group& lost, const Bytes& backup);

  /// Moves only the calendar, so that no job times out.
  void pass_days(std::int64_t days) { time_ = time_ + std::chrono::days(days); }
  /// Applies the command for the group's deadline, if that has passed.
  void run_timer(Group& of);
  /// Runs some of the jobs, with faults.
  void turn();
  /// Runs only one group's jobs, without faults. Returns false if `done` never becomes true.
  bool run_until(Group& only, const std::function<bool()>& done);
  /// Runs all jobs without faults. Returns false if they never end.
  bool come_to_rest();

  payment::Answer call_provider(const payment::Request& request);
  /// What the provider knows about each charge under which money has arrived.
  std::vector<payment::Entry> card_payments();

 private:
  /// A step or a response on its way.
  struct Message {
    Group* owner = nullptr;    ///< The group whose job it belongs to.
    std::uint64_t ticket = 0;  ///< 0 for a payment or a response.
    std::function<void()> arrive = {};
  };
  using Work = std::function<void(outbox::Outbox&, outbox::Turn&)>;

  Bytes apply(Group& to, BytesView command, SessionId session);
  void pass(Duration elapsed);
  void list_jobs(Group& of);
  void with_outboxes(Group& of, const Work& work);
  void send(Group& from, const outbox::Turn::Proposal& step);
  void send(Group& from, const payment::Call& call);
  bool deliver_all(const Group* only);

  Random random_;
  Level level_;
  Narrator narrate_;
  WallTime time_{1'700'000'000'000'000};
  TimePoint now_{};
  DirectoryState directory_;
  std::deque<Group> groups_;
  std::uint64_t last_ticket_ = 0;
  std::deque<Message> in_flight_;
  std::vector<Message> delivered_;
  store::Directory journal_folder_;
  std::unique_ptr<payment::Journal> journal_;
  payment::Cashier cashier_;
  payment::Provider provider_;
  std::set<std::string> charges_;
};

}  // namespace gavel::house
