// The services as the ordering protocol sees them (common/order/state_machine.hpp), and what the host asks of them
// besides. A machine may be without a state: what is nothing without its terms (an auction) learns them from the
// group's first snapshot. Which services there are is in a Catalogue (catalogue.hpp).
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/order/timed_state_machine.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/stored_file.hpp"
#include "node/services/service.hpp"

namespace gavel::host {

/// How a sale waits for staff after a restore or a recovery.
enum class Hold : std::uint8_t {
  none,
  pending,  ///< Its lots will pause instead of closing.
  paused
};

class ServiceMachine : public order::TimedStateMachine {
 public:
  /// False until the first snapshot arrived: there is nothing to ask yet.
  virtual bool has_state() const = 0;
  /// What a gateway leaves between two batches (order::Options::batch_gap).
  virtual Duration batch_gap() const { return {}; }
  /// People were told how long it lasts (order::Options::keeps_pace).
  virtual bool keeps_pace() const { return false; }

  // Of a service whose groups come and go.
  /// What it calls itself; empty: it has no name of its own, or no state.
  virtual std::string title() const { return {}; }
  /// What it was founded with, as the directory has it; empty: with nothing.
  virtual Bytes terms() const { return {}; }
  /// Once it is over for good: what tells the directory so.
  virtual std::optional<directory::Command> ending(GroupId /*group*/) const { return {}; }
  /// How this reply judges a command, as a number of the service's own, for the metrics; nothing: it judges none.
  virtual std::optional<std::uint8_t> verdict_of(BytesView /*reply*/) const { return {}; }

  /// Tells a state from a backup that it is being restored. Returns true if the state changed; it then needs level 3.
  virtual bool mark_restored(std::uint64_t /*identity*/, Slot /*slot*/, WallTime /*now*/) { return false; }
  /// Follows mark_restored() for a backup, but not for a recovery. Stops what has become due since the backup.
  virtual void hold_overdue(Slot /*slot*/, WallTime /*now*/) {}
  /// Follows those two, or a recovery that may have lost requests. Nothing closes until staff release it.
  virtual void await_release(Slot /*slot*/, WallTime /*now*/) {}
  /// Precedes hold_overdue(). Records the time of the backup's last entry.
  virtual void note_backup(Slot /*slot*/, WallTime /*time*/) {}
  /// Moves a closing time that has passed since a backup, whose last entry has the time `backup`. Returns true if the
  /// state changed.
  virtual bool reopen_overdue(Slot /*slot*/, WallTime /*backup*/, WallTime /*now*/) { return false; }
  /// Lets an archived state that is being restored accept commands again.
  virtual void reopen(Slot /*slot*/, WallTime /*now*/) {}
  /// Returns nothing unless this is an archived sale.
  virtual std::optional<directory::ArchiveSummary> archive_summary(GroupId /*group*/) const { return {}; }
  /// As directory::StoredArchive::revision.
  virtual std::uint64_t archive_revision() const { return 0; }
  /// An upper estimate of the bytes that a sale uses in memory, beyond the size of its snapshot.
  virtual std::size_t memory_overhead() const { return 0; }
  /// Whether a lot's move still needs this group's jobs.
  virtual bool has_unfinished_moves() const { return false; }
  virtual Hold hold() const { return Hold::none; }
  /// Whether a bidder has used it through a web server.
  virtual bool needs_web_server() const { return false; }

  /// Its snapshots name a state of a file (StateMachine::file()) and do not hold it.
  virtual bool keeps_file() const { return false; }
  /// Lets others who read that file see what was applied. The host says so some twenty times a second.
  virtual void write_out() const {}

  /// Whether the part of the state that `key` names refers to that file of the file store, and shows it to the caller.
  virtual bool shows_file(const std::string& /*key*/, const files::Hash& /*hash*/, bool /*staff*/) const {
    return false;
  }
  /// Visits every file that the state refers to. A clean-up removes all others.
  virtual void for_each_file(const files::HashVisitor& /*visit*/) const {}
  /// Names what uses the file, such as "lot winter/7". May be empty.
  virtual std::string user_of_file(const files::Hash& /*hash*/) const { return {}; }

  /// The machine that does the work, if this one stands for another.
  virtual const ServiceMachine* inner() const { return this; }
};

/// A service that shows files must also list them, or the build fails.
template <class S>
concept RefersToFiles = requires {
  &S::shows_file;
};

/// A service that can be made from nothing, or else from a snapshot by `S::read(snapshot)`, a Result<S>.
template <Service S>
class MachineOf : public ServiceMachine {
 public:
  explicit MachineOf(ServiceKind kind) : kind_(kind) {
    if constexpr (std::default_initializable<S>) service_.emplace();
  }
  /// Constructs the service from `argument`.
  template <class Argument>
  MachineOf(ServiceKind kind, Argument&& argument)
      : kind_(kind), service_(std::in_place, std::forward<Argument>(argument)) {}

  std::uint16_t kind() const override { return static_cast<std::uint16_t>(kind_); }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    GAVEL_CHECK(service_, "a service applies nothing before it has its state");
    return service_->apply(ours(context), command, events);
  }
  void on_view(const order::CommandContext& context, const GroupView& view, Events& events) override {
    if constexpr (ViewedService<S>) service_->on_view(ours(context), view, events);
  }
  bool handles_outages() const override { return TimedService<S>; }
  void on_outage(const order::CommandContext& context, Duration length, Events& events) override {
    if constexpr (TimedService<S>) service_->on_outage(ours(context), length, events);
  }
  Bytes query(BytesView question) const override { return service_ ? service_->query(question) : Bytes(); }
  Rope snapshot() const override { return service_ ? Rope(service_->snapshot()) : Rope(); }
  Result<void> restore(BytesView snapshot) override {
    if (service_) return service_->restore(snapshot);
    if constexpr (!std::default_initializable<S>) {
      auto service = S::read(snapshot);
      if (!service) return tl::unexpected<Error>(service.error());
      service_.emplace(*std::move(service));
    }
    return {};
  }
  Digest digest() const override { return service_ ? service_->digest() : digest_of({}); }

  bool has_state() const override { return service_.has_value(); }
  std::optional<WallTime> next_deadline() const override { return service_ ? service_->next_deadline() : std::nullopt; }
  Bytes deadline_command() const override { return service_ ? service_->deadline_command() : Bytes(); }
  Duration batch_gap() const override {
    if constexpr (PatientService<S>) return S::kBatchGap;
    return {};
  }
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const override {
    if constexpr (RefersToFiles<S>) return service_ && service_->shows_file(key, hash, staff);
    return false;
  }
  std::string user_of_file(const files::Hash& hash) const override {
    if constexpr (requires { service_->user_of_file(hash); })
      if (service_) return service_->user_of_file(hash);
    return {};
  }
  void for_each_file(const files::HashVisitor& visit) const override {
    if constexpr (RefersToFiles<S>)
      if (service_) service_->for_each_file(visit);
  }

  const S* service() const { return service_ ? &*service_ : nullptr; }

 protected:
  S& state() { return service_.value(); }

 private:
  static Context ours(const order::CommandContext& c) { return {c.slot, c.time, c.session, c.number, c.level}; }

  ServiceKind kind_;
  std::optional<S> service_;
};

/// The service in a machine; null if it is another one, or has no state yet.
template <Service S>
const S* service_in(const order::StateMachine& machine) {
  // Each call of a client asks for the directory, and this is quicker than a search through bases.
  if (&typeid(machine) == &typeid(MachineOf<S>)) return static_cast<const MachineOf<S>&>(machine).service();
  const auto* outer = dynamic_cast<const ServiceMachine*>(&machine);
  const auto* found = outer ? dynamic_cast<const MachineOf<S>*>(outer->inner()) : nullptr;
  return found ? found->service() : nullptr;
}

}  // namespace gavel::host
