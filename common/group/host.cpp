#include "common/group/host.hpp"

#include <algorithm>
#include <atomic>
#include <cstdlib>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "common/base/check.hpp"
#include "common/bus/plaintext.hpp"
#include "common/group/attendance.hpp"
#include "common/group/client_server.hpp"
#include "common/group/life.hpp"
#include "common/group/member_clock.hpp"
#include "common/group/member_tap.hpp"
#include "common/group/names.hpp"
#include "common/group/replica_options.hpp"
#include "common/group/restored_directory.hpp"
#include "common/group/upgrade.hpp"
#include "common/hosting/deadlines.hpp"
#include "common/hosting/note_level.hpp"
#include "common/hosting/records.hpp"
#include "common/hosting/topics.hpp"
#include "common/order/applier.hpp"
#include "common/order/transfer.hpp"
#include "common/store/durable_store.hpp"
#include "common/store/identity.hpp"
#include "common/store/storage.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::group {
namespace {

/// For another member to take the lead over, and to take this one off.
constexpr Duration kHandOver = 1s;
/// A name can move before the machine has the address.
constexpr Duration kBindRetry = 2s;
constexpr Duration kDigestPeriod = 1s;
constexpr Duration kRestorePause = 1s;
/// No call has this ID, so the response is dropped.
constexpr order::SubmitId kUpgradeId{hosting::DeadlineProposer::kId.value + 1};
constexpr const char* kStopped = "this member has stopped";

Error not_serving(const std::string& why) { return fail("unavailable"_code, why + ": nothing was done").value(); }

TimePoint deadline_after(Duration timeout) {
  return bus::steady_now() + std::clamp<Duration>(timeout, Duration{}, std::chrono::years(100));
}

Result<void> check_keys(const std::vector<bus::Lock>& keys) {
  constexpr std::size_t kKeyBytes = 32;
  std::set<std::uint16_t> doors;
  for (const bus::Lock& key : keys) {
    if (key.nodes.open.size() != kKeyBytes || key.nodes.secret.size() != kKeyBytes || key.door < 3)
      return fail(
          "a key is not valid: it needs two parts of 32 bytes, and a port offset of at least 3; read it with "
          "keys::read_lock");
    if (!doors.insert(key.door).second)
      return fail("two keys use the same ports; generate the new key with `gavel cluster keygen --after OLD-KEY`");
  }
  return {};
}

/// The environment only lets a member start without keys. It never opens a member that has one.
Result<void> check_encryption(const Settings& settings, const std::string& listen) {
  const auto address = bus::parse_address(listen);
  if (!settings.keys.empty() || !address) return {};  // The bus reports an invalid address.
  const char* variable = std::getenv(bus::kAllowPlaintextVariable);
  const std::string_view choice = variable == nullptr ? "" : variable;
  return bus::check_plaintext(address->host, settings.allow_plaintext || choice == "1" || choice == "true",
                              "Give every member the same key in Settings::keys",
                              "Settings::allow_plaintext or GAVEL_ALLOW_PLAINTEXT=1");
}

template <class Item>
Item pop_first(std::deque<Item>& queue) {
  Item first = std::move(queue.front());
  queue.pop_front();
  return first;
}

}  // namespace

class Host::Impl final : private bus::Sink {
 public:
  Impl(Settings settings, Seats seats, store::NodeIdentity identity, Life life,
       std::unique_ptr<order::StateMachine> machine)
      : settings_(std::move(settings)),
        identity_(std::move(identity)),
        life_(std::move(life)),
        self_{identity_.uid(), identity_.incarnation()},
        attendance_(std::move(seats), self_, life_.former(), settings_.name,
                    [this](const std::string& note, LogLevel level) { say(note, level); }),
        clock_(settings_.name, self_, attendance_,
               [this](const std::string& note, LogLevel level) { say(note, level); }),
        machine_(std::move(machine)),
        state_(machine_.get()),
        implemented_(machine_->service_versions()),
        calls_(Calls::for_host(settings_.options)),
        clients_(settings_, attendance_, self_,
                 {.is_in_group = [this] { return is_in_group(); }, .trouble = [this] { return trouble(); }}) {}

  Result<void> start();
  void turn(TimePoint until);
  void hand_over();
  void wind_up();
  bool deliver();
  Result<void> set_members(const std::vector<std::string>& members);
  void back_up(const BackupThen& then);
  std::string trouble() const;

  bool leads() const { return !failure_ && replica_ && replica_->leads(); }
  HostStatus status() const { return attendance_.status(failure_ ? nullptr : replica_.get()); }
  Result<void> health() const { return failure_ ? tl::unexpected<Error>(*failure_) : Result<void>(); }

  const Settings settings_;
  const store::NodeIdentity identity_;
  Life life_;
  const wire::Member self_;
  Attendance attendance_;
  MemberClock clock_;
  MemberTap tap_{{settings_.name, {}, self_.uid, self_.incarnation}};
  std::unique_ptr<order::StateMachine> machine_;  ///< until there is a replica
  const order::StateMachine* state_;
  const order::ServiceVersions implemented_;
  Calls calls_;
  ClientServer clients_;
  HostCounters counters_;
  TaskInbox inbox_;
  std::map<int, std::function<void()>> watched_;
  std::unique_ptr<bus::Bus> bus_;
  std::optional<Error> failure_;
  std::atomic<bool> stopped_ = false;

 private:
  Result<void> open_bus(const Seat& own);
  void restart_resolver();
  void on_addresses();
  std::string obstacle() const;
  template <class Function>
  void guarded(Function function);
  void wait(TimePoint until);
  bool advance();
  bool run_tasks(const Result<void>& serving);
  void begin(order::Recovered recovered, bool held);
  void begin_again();
  void found();

  void on_published(BytesView /*topic*/, BytesView payload) override { on_frame(payload); }
  void on_peer(BytesView payload) override { on_frame(payload); }
  void on_peer_lost(Uid peer) override { lost_.push_back(peer); }
  void on_client(BytesView routing_id, BytesView frame) override { clients_.on_frame(routing_id, frame); }
  void on_client_left(BytesView routing_id) override { clients_.on_left(routing_id); }
  void on_subscribed(BytesView prefix, bool wanted) override { tap_.on_subscribed(prefix, wanted); }
  void on_fd(int fd) override;
  void on_reset(const std::string& report) override { say(report); }
  void on_frame(BytesView frame);
  void on_storage();

  void step(order::Event event) {
    if (replica_) replica_->step(clock_.now(), std::move(event), effects_);
  }
  bool is_in_group();
  bool may_submit() { return is_in_group() && replica_->accepts_requests(); }
  void submit_calls();
  void propose_deadline();
  void propose_upgrade();
  void submit_client_requests();
  void take_part();
  void carry_out();
  void write();
  void collect();
  void check_state();
  void check_snapshot_size(std::uint64_t bytes);
  void say(const std::string& note, LogLevel level = LogLevel::warn) {
    if (settings_.on_log) notices_.emplace_back([this, level, note] { settings_.on_log(level, note); });
    if (settings_.log) notices_.emplace_back([this, note] { settings_.log(note); });
  }
  wire::Envelope envelope() const { return {settings_.name, attendance_.group(), self_.uid, self_.incarnation}; }

  std::unique_ptr<store::Storage> storage_;
  std::unique_ptr<order::Replica> replica_;
  std::optional<hosting::DeadlineProposer> deadlines_;  ///< Set if the replica's state machine has timers.
  std::vector<Uid> lost_;
  order::Effects effects_;
  std::vector<store::Operation> unwritten_;
  store::Ticket last_ticket_ = 0;
  std::unique_ptr<bus::Resolver> resolver_;
  TimePoint resolve_again_at_ = kNever;
  std::string bind_error_;  ///< Why this member could not follow its name, as last logged.
  std::string oversize_;    ///< Set while the last snapshot is too large to transfer.
  std::string refusal_;     ///< Set while the state machine refuses the group's snapshot.
  order::ServiceVersion logged_version_ = 1;
  wire::Term announced_;  ///< The leader's term that on_leader last reported.

  // Callbacks never run inside the protocol's code, so their exceptions cannot interrupt it. A turn empties these
  // queues before it receives anything more.
  std::deque<std::function<void()>> notices_;
  std::deque<PostedTask> tasks_;
  std::set<int> readable_;
};

// ---- life -------------------------------------------------------------------------------------------------------

Result<void> Host::Impl::open_bus(const Seat& own) {
  bus::BusOptions options;
  options.self = self_.uid;
  options.incarnation = self_.incarnation;
  const std::string address = own.at.client.substr(own.at.client.rfind('/') + 1);
  options.listen = settings_.listen.empty() ? address : settings_.listen;
  if (!settings_.listen.empty()) options.advertise = address;
  if (auto allowed = check_encryption(settings_, options.listen); !allowed) return allowed;
  options.locks = settings_.keys;
  options.plain = settings_.keys.empty() || settings_.allow_plaintext;
  options.beacon.enabled = false;
  auto opened = bus::Bus::open(options);
  if (!opened) return tl::unexpected<Error>(opened.error());
  bus_ = *std::move(opened);
  attendance_.use(*bus_);
  clients_.use(*bus_);
  bus_->watch_fd(storage_->readable_fd());
  bus_->watch_fd(inbox_.fd());
  if (resolver_) bus_->watch_fd(resolver_->fd());
  for (const auto& [fd, callback] : watched_) bus_->watch_fd(fd);
  return {};
}

Result<void> Host::Impl::start() {
  if (inbox_.fd() < 0) return fail("cannot open a file descriptor; raise the limit with ulimit -n");
  store::DurableOptions options;
  options.must_exist = identity_.starts() > 1;
  auto store = std::make_unique<store::DurableStore>(identity_.log_directory(), options);
  auto image = store->recover();
  if (!image && store->condition() == store::Condition::damaged)
    return fail(image.error().message +
                "\nThis member may have lost votes or acknowledged entries. Start it with an empty directory.");
  if (!image) return tl::unexpected<Error>(image.error());
  for (const auto& note : store->take_notes()) say(note);
  storage_ = std::make_unique<store::Storage>(std::move(store));
  attendance_.announce(settings_.options, implemented_);
  if (auto opened = open_bus(attendance_.seats().own()); !opened) return opened;
  if (auto kept = remember_names(attendance_.seats(), settings_.data); !kept) return kept;
  restart_resolver();

  if (!image->empty()) {
    const auto& [group, kept] = *image->begin();  // there is one
    auto recovered = hosting::recovered_from(kept);
    if (!recovered) return tl::unexpected<Error>(recovered.error());
    if (recovered->snapshot && !machine_->become(recovered->snapshot->service))
      return fail(settings_.data + " contains a state machine of kind " + std::to_string(recovered->snapshot->service) +
                  ", but this program's is of kind " + std::to_string(machine_->kind()) + "; use a separate directory");
    attendance_.join(group);
    begin(*std::move(recovered), true);
    if (const auto known = order::check_version(implemented_, replica_->service_version());
        !known && !replica_->blank())
      return fail(settings_.data + ": " + known.error().message);
    // A member fetches a lost order::StateFile from the others.
    if (const auto& error = replica_->restore_error(); error && replica_->file() == nullptr)
      return fail(settings_.data + " has a snapshot that this program cannot restore: " + error->message +
                  "; start the release that wrote it, or use an empty directory");
    attendance_.ask_whether_current(*replica_, settings_.options.suspicion);
  } else {
    attendance_.ask_whether_it_lives();
  }
  return {};
}

void Host::Impl::begin(order::Recovered recovered, bool held) {
  order::Setup setup;
  setup.options = replica_options(settings_.options);
  setup.group = attendance_.group();
  setup.self = self_;
  setup.seed = bus::random_seed();
  setup.held = held;
  if (setup.options.digest_period == Duration{}) setup.options.digest_period = kDigestPeriod;
  setup.stopwatch = bus::steady_now;
  setup.restore_pause = kRestorePause;
  replica_ = std::make_unique<order::Replica>(setup, std::move(recovered), std::move(machine_), clock_.now());
  clock_.begin(*replica_, *bus_);
  clients_.use(*replica_);
  if (const auto* timed = dynamic_cast<const order::TimedStateMachine*>(state_)) deadlines_.emplace(*replica_, *timed);
}

/// It kept nothing, and may have had data once: a copy that was made before there were any is an old one, too. That one
/// member knows of none is not enough.
void Host::Impl::begin_again() {
  begin({}, true);
  attendance_.ask_whether_current(*replica_, settings_.options.suspicion);
}

/// Alone; the others become voters as soon as they have caught up.
void Host::Impl::found() {
  attendance_.join({bus::random_seed() | 1U}, true);  // 0 would be none
  order::Recovered recovered;
  const auto version = std::max(common_version(status()), implemented_.oldest);
  machine_->on_service_version(version);
  // The genesis has no time, because this member's clock may be wrong, and the log's time never goes back.
  recovered.snapshot =
      order::genesis({{self_.uid}, {}}, *machine_, attendance_.common_level(), WallTime{}, settings_.order, version);
  unwritten_.push_back(hosting::operation_for_genesis(attendance_.group(), *recovered.snapshot));
  begin(std::move(recovered), false);
  say("bootstrapping the group", LogLevel::info);
}

/// Who is on the others' new list no more stays until it is taken off: of two members, the other cannot do that alone.
void Host::Impl::hand_over() {
  if (failure_ || !replica_ || replica_->config().voters.size() < 2) return;
  guarded([this] { step(order::SetDraining{true}); });
  const auto is_wanted = [this] {
    return leads() || (attendance_.is_parting() && replica_->config().is_member(self_.uid));
  };
  const TimePoint end = bus::steady_now() + kHandOver;
  while (!failure_ && is_wanted() && bus::steady_now() < end) turn(end);
}

/// Releases every thread that waits for this host, after a stop or a failure.
void Host::Impl::wind_up() {
  const std::string why = failure_ ? "this member has failed (" + failure_->message + ")" : kStopped;
  inbox_.close(not_serving(why));
  while (run_tasks(tl::unexpected<Error>(not_serving(why)))) {
  }
  // A callback can make another call. The limit ends a callback that always retries.
  constexpr int kRounds = 16;
  for (int round = 0; round < kRounds; ++round) {
    if (!calls_.abandon(why)) return;
  }
}

/// A resolver reports only changes, but a new one first reports all addresses.
void Host::Impl::restart_resolver() {
  resolve_again_at_ = kNever;
  if (resolver_) bus_->unwatch_fd(resolver_->fd());
  resolver_ = follow_names(attendance_.seats());
  if (resolver_) bus_->watch_fd(resolver_->fd());
}

void Host::Impl::on_addresses() {
  for (const auto& news : resolver_->take()) {
    if (!news.trouble.empty()) say(news.trouble + "; retrying");
    Seats seats = attendance_.seats();
    if (!seats.move(news.host, news.addresses)) continue;
    if (seats.own().at != attendance_.seats().own().at && settings_.listen.empty()) {
      if (const auto opened = open_bus(seats.own()); !opened) {
        const std::string& why = opened.error().message;
        if (std::exchange(bind_error_, why) != why)
          say("cannot follow this member's name to its new address: " + why + "; retrying");
        resolve_again_at_ = bus::steady_now() + kBindRetry;
        continue;
      }
      bind_error_.clear();
    }
    if (const auto kept = remember_names(seats, settings_.data); !kept) say(kept.error().message);
    attendance_.set_seats(std::move(seats));
  }
}

Result<void> Host::Impl::set_members(const std::vector<std::string>& members) {
  if (failure_) return health();
  if (members.size() > settings_.options.most_voters)
    return fail("the list has " + std::to_string(members.size()) + " members, but options.most_voters is " +
                std::to_string(settings_.options.most_voters) + "; shorten the list, or raise the option");
  auto seats = attendance_.seats().with_members(members);
  if (!seats) return tl::unexpected<Error>(seats.error());
  attendance_.set_seats(*std::move(seats));
  restart_resolver();
  return {};
}

/// Runs once the backup's own log entry is applied. The state then has every command that was committed before it.
void Host::Impl::back_up(const BackupThen& then) {
  if (failure_) return then(tl::unexpected<Error>(not_serving("this member has failed (" + failure_->message + ")")));
  Result<Backup> backup = fail("cannot take a backup, because the state machine's snapshot() has thrown an exception");
  try {
    backup = backup_of(*replica_, settings_.name, attendance_.group());
  } catch (...) {
    then(std::move(backup));  // Another thread may be waiting for it.
    throw;
  }
  then(std::move(backup));
}

std::string Host::Impl::trouble() const {
  if (failure_) return failure_->message;
  if (!refusal_.empty()) return refusal_;
  if (!oversize_.empty()) return oversize_;
  if (deadlines_ && !deadlines_->trouble().empty()) return deadlines_->trouble();
  const std::string what = obstacle();
  const std::string cause = what.empty() ? "" : attendance_.absence();
  return cause.empty() ? what : what + "; " + cause;
}

std::string Host::Impl::obstacle() const {
  if (auto trouble = attendance_.trouble(); !trouble.empty()) return trouble;
  const Uid leader = replica_->leader(bus::steady_now());
  if (!leader) return "no leader: the group needs a quorum of its members, and all of them for the first start";
  if (replica_->retakes_state()) return "this member's state differs from the majority's, so it is fetching theirs";
  if (replica_->disputed())
    return "this member's state differs from another member's, and too few agree to tell which is right; start any "
           "member that is down, and check that the state machine is deterministic";
  for (const Seat& seat : attendance_.seats().all())
    if (attendance_.is_too_old(seat.member.uid, replica_.get()))
      return seat.name + " cannot take part, because its program lacks version " +
             std::to_string(replica_->service_version()) + " of the service; upgrade it";
  const auto everybody = attendance_.seats().everybody();
  if (!everybody) return "no response yet from " + attendance_.seats().silent();
  if (replica_->config() != *everybody) {
    if (const std::string other = attendance_.seats().missing(); !other.empty())
      return other + " has another list of members; give all members the same list";
    if (!attendance_.seats().find(leader))
      return "the leader is not on the new list, and cannot remove itself; stop " + status().leader +
             " to complete the change, and do not kill it";
    return "a member is catching up and cannot vote yet";
  }
  if (leader == self_.uid || replica_->is_connected_to(leader)) return {};
  return "the leader does not receive this member's messages; check this member's address and firewall";
}

// ---- events -----------------------------------------------------------------------------------------------------

/// Runs code that can reach the state machine. An exception leaves the replica in the middle of a step.
template <class Function>
void Host::Impl::guarded(Function function) {
  if (failure_) return;
  const auto fail_on = [this](const std::string& exception) {
    failure_ = Error{"the state machine was interrupted by " + exception +
                     ", so its state may be inconsistent; fix the cause, and restart this member"};
    std::erase_if(effects_.events, [this](const order::Happened& event) { return event.slot > replica_->commit(); });
    collect();
  };
  try {
    function();
  } catch (const std::exception& exception) {
    fail_on(std::string("the exception '") + exception.what() + "'");
    throw;
  } catch (...) {
    fail_on("an exception");
    throw;
  }
  collect();
}

void Host::Impl::turn(TimePoint until) {
  if (advance()) until = kLongAgo;  // The program may be waiting for just that callback.
  guarded([&] { wait(until); });
  for (const int fd : std::exchange(readable_, {}))
    if (const auto it = watched_.find(fd); it != watched_.end())
      std::function<void()>(it->second)();  // It may unwatch.
  advance();
}

/// Does everything that needs no waiting. Returns whether a callback has run.
bool Host::Impl::advance() {
  const bool ran = !failure_ && !stopped_ && run_tasks({});
  guarded([this] {
    calls_.on_time(bus::steady_now());
    submit_calls();
    propose_deadline();
    submit_client_requests();  // They go last, so that a crowd of clients cannot fill the queue first.
    carry_out();
  });
  clients_.send();
  return deliver() || ran;
}

bool Host::Impl::run_tasks(const Result<void>& serving) {
  if (tasks_.empty()) tasks_ = inbox_.take();
  const bool any = !tasks_.empty();
  while (!tasks_.empty()) calls_.run_awaited([&] { pop_first(tasks_)(serving); });
  return any;
}

bool Host::Impl::deliver() {
  const bool any = !notices_.empty() || calls_.has_due();
  while (!notices_.empty()) pop_first(notices_)();
  calls_.deliver();
  return any;
}

void Host::Impl::wait(TimePoint until) {
  until = std::min({until, attendance_.next_deadline(), calls_.next_deadline(), clients_.next_deadline()});
  until = std::min(until, tap_.next_deadline());
  if (replica_) until = std::min({until, replica_->next_deadline(), clock_.next_deadline()});
  if (deadlines_ && may_submit()) until = std::min(until, deadlines_->next_deadline(clock_.now()));
  bus_->poll(until, *this);
  if (!lost_.empty()) bus_->poll(kLongAgo, *this);  // what a dead member said last would count as a sign of life
  for (const Uid peer : std::exchange(lost_, {})) step(order::PeerLost{peer});
  if (resolver_ && readable_.erase(resolver_->fd()) > 0) on_addresses();
  if (resolve_again_at_ <= bus::steady_now()) restart_resolver();
  take_part();
  tap_.tick(*bus_, attendance_.group(), attendance_.seats(), replica_.get());
  if (replica_) clock_.run(*replica_, *bus_);
  if (replica_ && replica_->next_deadline() <= bus::steady_now()) step(order::Tick{});
}

void Host::Impl::on_fd(int fd) {
  if (fd == storage_->readable_fd()) return on_storage();
  if (fd != inbox_.fd()) return void(readable_.insert(fd));
  if (stopped_) bus_->unwatch_fd(fd);  // Its tasks wait for wind_up().
}

void Host::Impl::on_storage() {
  const auto report = storage_->collect();
  counters_.syncs += report.syncs;
  counters_.bytes_written += report.bytes;
  for (const auto& note : report.notes) say(note);
  if (!report.durable.empty() && report.durable.back() > 0) step(order::Persisted{{report.durable.back()}});
  if (!report.failure || failure_) return;
  step(order::StorageFailed{});
  failure_ = report.failure;
}

void Host::Impl::on_frame(BytesView frame) {
  const auto opened = wire::open(frame, settings_.name);
  if (!opened) return;
  const wire::Member from{opened->envelope.from, opened->envelope.incarnation};
  if (!opened->envelope.group) {
    const auto word = opened->body<wire::Discovery>();
    if (word) clock_.hear(from, *word, *bus_);
    const auto heard = word ? attendance_.hear(from, *word, replica_.get()) : Result<void>();
    if (heard) return;
    failure_ = Error{settings_.data + ": " + heard.error().message};
    if (!attendance_.is_overtaken()) return;
    if (const auto kept = life_.give_up(heard.error().message); !kept) say(kept.error().message);
    return;
  }
  if (opened->envelope.group != attendance_.group() || !attendance_.knows(from)) return;
  if (attendance_.is_too_old(from.uid, replica_.get())) return;
  auto message = opened->body<wire::OrderMessage>();
  if (!message) return;
  if (const auto* chunk = std::get_if<wire::SnapshotChunk>(&*message)) check_snapshot_size(chunk->size - chunk->file);
  step(order::Received{from, *std::move(message)});
  if (failure_ || !replica_ || !replica_->outlived()) return;
  const std::string why =
      "this member's data is stale: the group's log has entries that the member wrote after this data; start it with "
      "an empty "
      "directory";
  failure_ = Error{settings_.data + ": " + why};
  if (const auto kept = life_.give_up(why); !kept) say(kept.error().message);
}

// ---- what is due ------------------------------------------------------------------------------------------------

/// Not before a majority of all members keeps what is answered. A group that is new is to survive a death from its
/// first answer on, so there it waits for all.
bool Host::Impl::is_in_group() {
  if (!replica_ || replica_->held()) return false;
  const std::size_t voters = replica_->config().voters.size();
  const auto& seats = attendance_.seats();
  if (voters >= seats.all().size()) attendance_.has_formed();
  return !attendance_.forms() && voters >= seats.majority();
}

void Host::Impl::submit_calls() {
  if (!may_submit()) return;
  if (auto calls = calls_.take(); !calls.empty()) step(order::Submit{std::move(calls)});
}

void Host::Impl::propose_deadline() {
  if (!deadlines_ || !may_submit()) return;
  const bool had_trouble = !deadlines_->trouble().empty();
  if (auto due = deadlines_->take(clock_.now())) step(order::Submit{{*std::move(due)}});
  if (!had_trouble && !deadlines_->trouble().empty()) say(deadlines_->trouble());
}

void Host::Impl::propose_upgrade() {
  if (!leads() || replica_->service_version() >= implemented_.newest || !may_submit()) return;
  const HostStatus now = status();
  if (!now.version_held_back_by.empty()) return;
  step(order::Submit{{{kUpgradeId, {wire::RequestKind::upgrade, {}, RequestNumber{common_version(now)}, {}}}}});
}

void Host::Impl::submit_client_requests() {
  if (!is_in_group()) return;
  if (auto requests = clients_.take_requests(); !requests.empty()) step(order::Submit{std::move(requests)});
}

void Host::Impl::take_part() {
  if (attendance_.next_look() <= bus::steady_now()) {
    attendance_.look_around(replica_.get());
    // A former leader must not keep a goal, because the list can change before it leads again.
    step(order::SetGoal{leads() ? attendance_.seats().goal(replica_->config()) : wire::Config{}});
    propose_upgrade();
  }
  if (failure_) return;
  const auto verdict = attendance_.verdict();
  if (verdict == Attendance::Verdict::none) return;
  if (verdict == Attendance::Verdict::join && identity_.starts() > 1) return begin_again();
  if (const auto kept = life_.take_part(); !kept) {
    failure_ = kept.error();
    return;
  }
  if (verdict == Attendance::Verdict::found) return found();
  if (verdict == Attendance::Verdict::join) return begin({}, false);
  step(order::LetIn{});
}

// ---- effects ----------------------------------------------------------------------------------------------------

void Host::Impl::carry_out() {
  write();
  clients_.send_responses();  // They end a wait, and the protocol's messages seldom do.
  for (const auto& cast : effects_.multicasts) {
    const auto topic = hosting::topic_of(attendance_.group(), cast.lane);
    bus_->publish({topic.data(), topic.size()}, wire::seal(envelope(), cast.message));
  }
  for (const auto& unicast : effects_.unicasts) {
    const Bytes frame = wire::seal(envelope(), unicast.message);
    bus_->send(unicast.to, frame);
    tap_.sent(*bus_, unicast.to, frame);
  }
  effects_.multicasts.clear();
  effects_.unicasts.clear();
}

/// Queues the callbacks for what has happened.
void Host::Impl::collect() {
  clients_.collect(effects_);
  for (const auto& note : std::exchange(effects_.notes, {})) {
    counters_.snapshots_taken += note.kind == order::NoteKind::snapshot_made ? 1 : 0;
    counters_.snapshots_installed += note.kind == order::NoteKind::snapshot_installed ? 1 : 0;
    say(note.text, hosting::note_level(note.kind));
  }
  for (auto& event : effects_.events)
    if (settings_.on_event && event.slot > settings_.events_seen)
      notices_.emplace_back([this, happened = std::move(event)] { settings_.on_event(happened); });
  effects_.events.clear();
  // A member with other options may still have the session, and has then applied the command.
  if (std::ranges::count(effects_.answers, wire::AnswerStatus::expired, &order::Answered::status) > 0 &&
      !attendance_.sessions_agree())
    calls_.covered();
  for (auto& answer : effects_.answers) {
    if (deadlines_ && answer.id == hosting::DeadlineProposer::kId)
      deadlines_->on_answer();
    else
      calls_.record(std::move(answer));
  }
  effects_.answers.clear();
  if (replica_ && !failure_) check_state();

  if (!settings_.on_leader || !replica_) return;
  const auto term = !failure_ && replica_->leader(bus::steady_now()) ? replica_->promised() : wire::Term{};
  if (std::exchange(announced_, term) != term)
    notices_.emplace_back([this, now = status()] { settings_.on_leader(now); });
}

/// Reports a refused snapshot and a new version, and stops a member that lacks that version.
void Host::Impl::check_state() {
  const auto version = replica_->service_version();
  if (version > implemented_.newest) {
    failure_ = Error{settings_.data + ": " + order::check_version(implemented_, version).error().message};
  } else if (const auto& error = replica_->restore_error()) {
    const std::string text = "this member serves nothing, because it cannot restore a snapshot: " + error->message +
                             "; it keeps retrying, so check that it runs the same release as the others";
    if (std::exchange(refusal_, text) != text) say(text, LogLevel::error);
  } else {
    refusal_.clear();
    if (std::exchange(logged_version_, version) != version)
      say("uses version " + std::to_string(version) + " of the service", LogLevel::info);
  }
}

void Host::Impl::check_snapshot_size(std::uint64_t bytes) {
  if (bytes < order::kMaxSnapshotBytes) return oversize_.clear();
  if (!oversize_.empty()) return;
  oversize_ = "a snapshot of " + std::to_string(bytes >> 20U) +
              " MiB exceeds the limit of 4 GiB, so a new or lagging member cannot catch up; shrink the state, or keep "
              "it in an order::StateFile";
  say(oversize_);
}

/// One sync for all that waits.
void Host::Impl::write() {
  if (failure_) return;
  GAVEL_CHECK(effects_.persists.empty() || attendance_.group(), "who belongs to no group keeps nothing of it");
  for (const auto& persist : effects_.persists) {
    last_ticket_ = persist.ticket.value;
    if (persist.kind == order::PersistKind::snapshot) {
      check_snapshot_size(persist.bytes.size());
      // A record of the store cannot hold it. The disk keeps the previous snapshot and all later entries instead.
      if (!oversize_.empty() && persist.keep_tail) continue;
    }
    unwritten_.push_back(hosting::operation_for(attendance_.group(), persist));
  }
  effects_.persists.clear();
  if (!unwritten_.empty() && storage_->submit(last_ticket_, unwritten_)) unwritten_.clear();
}

// ---- the face ---------------------------------------------------------------------------------------------------

Result<std::unique_ptr<Host>> Host::open(Settings settings, std::unique_ptr<order::StateMachine> machine) {
  GAVEL_CHECK(machine, "a host has a state machine");
  if (settings.members.empty()) settings.members = {settings.self};
  if (auto name = wire::checked_cluster_name(settings.name); !name) return tl::unexpected<Error>(name.error());
  if (const auto versions = machine->service_versions(); versions.oldest < 1 || versions.newest < versions.oldest)
    return fail("the state machine's service_versions() is not valid; return 1 <= oldest <= newest");
  if (auto checked = check_keys(settings.keys); !checked) return tl::unexpected<Error>(checked.error());
  if (has_unfinished_restore(settings.data))
    return fail(settings.data + ": a restore into this directory has not finished; wait for it, or run it again");
  auto seats = resolve_members(settings.members, settings.self, settings.data, settings.wait_for_names);
  if (!seats) return tl::unexpected<Error>(seats.error());
  auto identity = store::NodeIdentity::open(settings.data, settings.name);
  if (!identity) return tl::unexpected<Error>(identity.error());
  auto life = Life::open(settings.data, *identity);
  if (!life) return tl::unexpected<Error>(life.error());
  auto impl = std::make_unique<Impl>(std::move(settings), *std::move(seats), *std::move(identity), *std::move(life),
                                     std::move(machine));
  const auto started = impl->start();
  impl->deliver();
  if (!started) return tl::unexpected<Error>(started.error());
  return std::unique_ptr<Host>(new Host(std::move(impl)));
}

Host::Host(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

Host::~Host() {
  for (std::size_t tries = unanswered() + 2 * TaskInbox::kCapacity; tries > 0; --tries) {
    try {
      impl_->wind_up();
      return;
    } catch (...) {  // A destructor cannot pass it on, and other threads still wait for their callbacks.
    }
  }
}

void Host::command(Bytes command, Then then) { impl_->calls_.command(std::move(command), std::move(then)); }
void Host::query(Bytes question, Then then) { impl_->calls_.query(std::move(question), std::move(then)); }
void Host::command_within(Duration timeout, Bytes command, Then then) {
  impl_->calls_.call(wire::RequestKind::command, std::move(command), std::move(then), deadline_after(timeout));
}
void Host::query_within(Duration timeout, Bytes question, Then then) {
  impl_->calls_.call(wire::RequestKind::query, std::move(question), std::move(then), deadline_after(timeout));
}
void Host::backup_within(Duration timeout, BackupThen then) {
  GAVEL_CHECK(then, "a backup has a callback");
  auto on_marked = [impl = impl_.get(), then = std::move(then)](const Result<Bytes>& marked) {
    marked ? impl->back_up(then) : then(tl::unexpected<Error>(marked.error()));
  };
  impl_->calls_.call(wire::RequestKind::mark, {}, std::move(on_marked), deadline_after(timeout));
}
Result<void> Host::post(PostedTask task) {
  GAVEL_CHECK(task, "a posted task is not empty");
  if (impl_->stopped_) return tl::unexpected<Error>(not_serving(kStopped));
  return impl_->inbox_.push(std::move(task));
}
Result<void> Host::set_members(const std::vector<std::string>& members) { return impl_->set_members(members); }
const order::StateMachine& Host::machine() const { return *impl_->state_; }

void Host::watch_fd(int fd, std::function<void()> readable) {
  if (impl_->watched_.insert_or_assign(fd, std::move(readable)).second) impl_->bus_->watch_fd(fd);
}
void Host::unwatch_fd(int fd) {
  if (impl_->watched_.erase(fd) > 0) impl_->bus_->unwatch_fd(fd);
}

Result<void> Host::poll(Duration at_most) {
  impl_->turn(bus::steady_now() + at_most);
  if (impl_->failure_ || impl_->stopped_) impl_->wind_up();
  return impl_->health();
}

Result<void> Host::run() {
  while (!impl_->stopped_ && !impl_->failure_) impl_->turn(bus::steady_now() + 1s);
  const auto ended = impl_->health();
  if (ended)
    impl_->hand_over();
  else
    impl_->deliver();
  impl_->wind_up();
  return ended;
}

void Host::stop() { impl_->stopped_ = true; }
std::size_t Host::unanswered() const { return impl_->calls_.open(); }
bool Host::leads() const { return impl_->leads(); }
HostStatus Host::status() const { return impl_->status(); }
std::string Host::trouble() const { return impl_->trouble(); }
std::string Host::unready_reason() const {
  if (impl_->failure_) return trouble();
  return impl_->stopped_ ? "this member is stopping" : impl_->clients_.unavailability(bus::steady_now());
}
HostCounters Host::counters() const { return impl_->clients_.add_to(impl_->counters_); }

}  // namespace gavel::group
