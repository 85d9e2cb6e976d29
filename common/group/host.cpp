#include "common/group/host.hpp"

#include <algorithm>
#include <atomic>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "common/base/check.hpp"
#include "common/group/attendance.hpp"
#include "common/group/life.hpp"
#include "common/hosting/records.hpp"
#include "common/hosting/topics.hpp"
#include "common/store/durable_store.hpp"
#include "common/store/identity.hpp"
#include "common/store/storage.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::group {
namespace {

/// For another member to take the lead over, and to take this one off.
constexpr Duration kHandOver = 1s;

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
                    [this](const std::string& note) { say(note); }),
        machine_(std::move(machine)),
        state_(machine_.get()),
        calls_(settings_.options.reply_window) {}

  Result<void> start();
  void turn(TimePoint until);
  void hand_over();
  std::string trouble() const;

  bool leads() const { return replica_ && replica_->leads(); }

  const Settings settings_;
  const store::NodeIdentity identity_;
  Life life_;
  const wire::Member self_;
  Attendance attendance_;
  std::unique_ptr<order::StateMachine> machine_;  ///< until there is a replica
  const order::StateMachine* state_;
  Calls calls_;
  std::map<int, std::function<void()>> watched_;
  std::unique_ptr<bus::Bus> bus_;
  std::optional<Error> failure_;
  std::atomic<bool> stopped_ = false;

 private:
  Result<void> open_bus();
  void begin(order::Recovered recovered, bool held);
  void begin_again();
  void found();

  void on_published(BytesView /*topic*/, BytesView payload) override { on_frame(payload); }
  void on_peer(BytesView payload) override { on_frame(payload); }
  void on_peer_lost(Uid peer) override { lost_.push_back(peer); }
  void on_fd(int fd) override;
  void on_frame(BytesView frame);
  void on_storage();

  void step(order::Event event) {
    if (replica_) replica_->step(bus::now(), std::move(event), effects_);
  }
  void submit_calls();
  void take_part();
  void carry_out();
  void write();
  void say(const std::string& note) const {
    if (settings_.log) settings_.log(note);
  }
  wire::Envelope envelope() const { return {settings_.name, attendance_.group(), self_.uid, self_.incarnation}; }

  std::unique_ptr<store::Storage> storage_;
  std::unique_ptr<order::Replica> replica_;
  std::vector<Uid> lost_;
  order::Effects effects_;
  std::vector<store::Operation> unwritten_;
  store::Ticket last_ticket_ = 0;
};

// ---- life -------------------------------------------------------------------------------------------------------

Result<void> Host::Impl::open_bus() {
  bus::BusOptions options;
  options.self = self_.uid;
  options.incarnation = self_.incarnation;
  const std::string& client = attendance_.seats().own().at.client;
  const std::string own = client.substr(client.rfind('/') + 1);
  options.listen = settings_.listen.empty() ? own : settings_.listen;
  if (!settings_.listen.empty()) options.advertise = own;
  options.beacon.enabled = false;
  auto opened = bus::Bus::open(options);
  if (!opened) return tl::unexpected<Error>(opened.error());
  bus_ = *std::move(opened);
  attendance_.use(*bus_);
  return {};
}

Result<void> Host::Impl::start() {
  store::DurableOptions options;
  options.must_exist = identity_.starts() > 1;
  auto store = std::make_unique<store::DurableStore>(identity_.log_directory(), options);
  auto image = store->recover();
  if (!image && store->condition() == store::Condition::damaged)
    return fail(image.error().message +
                "\nThis member may have lost votes or acknowledged entries. Start it with an empty directory.");
  if (!image) return tl::unexpected<Error>(image.error());
  for (const auto& note : store->take_notes()) say(note);
  if (auto opened = open_bus(); !opened) return opened;
  storage_ = std::make_unique<store::Storage>(std::move(store));
  bus_->watch_fd(storage_->readable_fd());

  if (!image->empty()) {
    const auto& [group, kept] = *image->begin();  // there is one
    auto recovered = hosting::recovered_from(kept);
    if (!recovered) return tl::unexpected<Error>(recovered.error());
    if (recovered->snapshot && !machine_->become(recovered->snapshot->service))
      return fail(settings_.data + " contains a state machine of kind " + std::to_string(recovered->snapshot->service) +
                  ", but this program's is of kind " + std::to_string(machine_->kind()) + "; use a separate directory");
    attendance_.join(group);
    begin(*std::move(recovered), true);
    attendance_.ask_whether_current(*replica_, settings_.options.suspicion);
  } else if (&attendance_.seats().own() == &attendance_.seats().all().front()) {
    attendance_.ask_whether_it_lives();
  } else {
    if (identity_.starts() > 1)
      begin_again();
    else if (auto kept = life_.take_part(); !kept)
      return kept;
    else
      begin({}, false);
  }
  return {};
}

void Host::Impl::begin(order::Recovered recovered, bool held) {
  order::Setup setup;
  setup.options = settings_.options;
  setup.group = attendance_.group();
  setup.self = self_;
  setup.seed = bus::random_seed();
  setup.held = held;
  replica_ = std::make_unique<order::Replica>(setup, std::move(recovered), std::move(machine_), bus::now());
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
  recovered.snapshot = order::genesis({{self_.uid}, {}}, *machine_, kLevel, bus::wall_now(), settings_.order);
  unwritten_.push_back(hosting::operation_for_genesis(attendance_.group(), *recovered.snapshot));
  begin(std::move(recovered), false);
  say("bootstrapping the group");
}

/// Who is on the others' new list no more stays until it is taken off: of two members, the other cannot do that alone.
void Host::Impl::hand_over() {
  if (!replica_ || replica_->config().voters.size() < 2) return;
  step(order::SetDraining{true});
  const auto is_wanted = [this] {
    return leads() || (attendance_.is_parting() && replica_->config().is_member(self_.uid));
  };
  const TimePoint end = bus::steady_now() + kHandOver;
  while (!failure_ && is_wanted() && bus::steady_now() < end) turn(end);
}

std::string Host::Impl::trouble() const {
  if (auto trouble = attendance_.trouble(); !trouble.empty()) return trouble;
  if (!replica_->leader(bus::steady_now()))
    return "no leader: the group needs a quorum of its members, and all of them for the first start";
  const auto everybody = attendance_.seats().everybody();
  if (!everybody) return "no response yet from " + attendance_.seats().silent();
  return replica_->config() == *everybody ? "" : "a member is catching up and cannot vote yet";
}

// ---- events -----------------------------------------------------------------------------------------------------

void Host::Impl::turn(TimePoint until) {
  calls_.tell_refused();
  submit_calls();
  if (!effects_.answers.empty()) until = kLongAgo;  // A sole voter serves a read without waiting for any event.
  carry_out();
  until = std::min(until, attendance_.next_deadline());
  if (replica_) until = std::min(until, replica_->next_deadline());
  if (calls_.has_refused()) until = kLongAgo;  // they asked again
  bus_->poll(until, *this);
  if (!lost_.empty()) bus_->poll(kLongAgo, *this);  // what a dead member said last would count as a sign of life
  for (const Uid peer : std::exchange(lost_, {})) step(order::PeerLost{peer});
  take_part();
  if (replica_ && replica_->next_deadline() <= bus::steady_now()) step(order::Tick{});
  submit_calls();
  carry_out();
}

void Host::Impl::on_fd(int fd) {
  if (fd == storage_->readable_fd()) return on_storage();
  if (const auto it = watched_.find(fd); it != watched_.end()) std::function<void()>(it->second)();  // it may unwatch
}

void Host::Impl::on_storage() {
  const auto report = storage_->collect();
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
    const auto heard = word ? attendance_.hear(from, *word, replica_.get()) : Result<void>();
    if (heard) return;
    failure_ = Error{settings_.data + ": " + heard.error().message};
    if (!attendance_.is_overtaken()) return;
    if (const auto kept = life_.give_up(heard.error().message); !kept) say(kept.error().message);
    return;
  }
  if (opened->envelope.group != attendance_.group() || !attendance_.knows(from)) return;
  if (auto message = opened->body<wire::OrderMessage>()) step(order::Received{from, *std::move(message)});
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
void Host::Impl::submit_calls() {
  if (!replica_ || replica_->held() || !replica_->accepts_requests()) return;
  const std::size_t voters = replica_->config().voters.size();
  const auto& seats = attendance_.seats();
  if (voters >= seats.all().size()) attendance_.has_formed();
  if (attendance_.forms() || voters < seats.majority()) return;
  if (auto calls = calls_.take(); !calls.empty()) step(order::Submit{std::move(calls)});
}

void Host::Impl::take_part() {
  if (attendance_.next_look() <= bus::steady_now()) {
    attendance_.look_around(replica_.get());
    if (leads()) step(order::SetGoal{attendance_.seats().goal(replica_->config())});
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
  for (const auto& cast : effects_.multicasts) {
    const auto topic = hosting::topic_of(attendance_.group(), cast.lane);
    bus_->publish({topic.data(), topic.size()}, wire::seal(envelope(), cast.message));
  }
  for (const auto& unicast : effects_.unicasts) bus_->send(unicast.to, wire::seal(envelope(), unicast.message));
  auto done = std::exchange(effects_, {});  // whoever is told of it may ask for more
  for (const auto& note : done.notes) {
    if (note.kind == order::NoteKind::snapshot_installed) calls_.covered();
    say(note.text);
  }
  if (settings_.on_event)
    for (const auto& event : done.events)
      if (event.slot > settings_.events_seen) settings_.on_event(event);
  for (auto& answer : done.answers) calls_.answered(std::move(answer));
}

/// One sync for all that waits.
void Host::Impl::write() {
  if (failure_) return;
  GAVEL_CHECK(effects_.persists.empty() || attendance_.group(), "who belongs to no group keeps nothing of it");
  for (const auto& persist : effects_.persists) {
    unwritten_.push_back(hosting::operation_for(attendance_.group(), persist));
    last_ticket_ = persist.ticket.value;
  }
  if (!unwritten_.empty() && storage_->submit(last_ticket_, unwritten_)) unwritten_.clear();
}

// ---- the face ---------------------------------------------------------------------------------------------------

Result<std::unique_ptr<Host>> Host::open(Settings settings, std::unique_ptr<order::StateMachine> machine) {
  GAVEL_CHECK(machine, "a host has a state machine");
  if (settings.members.empty()) settings.members = {settings.self};
  if (auto name = wire::checked_cluster_name(settings.name); !name) return tl::unexpected<Error>(name.error());
  auto seats = Seats::at(settings.members, settings.self);
  if (!seats) return tl::unexpected<Error>(seats.error());
  auto identity = store::NodeIdentity::open(settings.data, settings.name);
  if (!identity) return tl::unexpected<Error>(identity.error());
  auto life = Life::open(settings.data, *identity);
  if (!life) return tl::unexpected<Error>(life.error());
  auto impl = std::make_unique<Impl>(std::move(settings), *std::move(seats), *std::move(identity), *std::move(life),
                                     std::move(machine));
  if (auto started = impl->start(); !started) return tl::unexpected<Error>(started.error());
  return std::unique_ptr<Host>(new Host(std::move(impl)));
}

Host::Host(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Host::~Host() = default;

void Host::command(Bytes command, Then then) { impl_->calls_.command(std::move(command), std::move(then)); }
void Host::query(Bytes question, Then then) { impl_->calls_.query(std::move(question), std::move(then)); }
const order::StateMachine& Host::machine() const { return *impl_->state_; }

void Host::watch_fd(int fd, std::function<void()> readable) {
  if (impl_->watched_.insert_or_assign(fd, std::move(readable)).second) impl_->bus_->watch_fd(fd);
}
void Host::unwatch_fd(int fd) {
  if (impl_->watched_.erase(fd) > 0) impl_->bus_->unwatch_fd(fd);
}

Result<void> Host::poll(Duration at_most) {
  if (!impl_->failure_) impl_->turn(bus::steady_now() + at_most);
  if (impl_->failure_) return tl::unexpected<Error>(*impl_->failure_);
  return {};
}

Result<void> Host::run() {
  while (!impl_->stopped_)
    if (auto polled = poll(1s); !polled) return polled;
  impl_->hand_over();
  return {};
}

void Host::stop() { impl_->stopped_ = true; }
std::size_t Host::unanswered() const { return impl_->calls_.open(); }
bool Host::leads() const { return impl_->leads(); }
std::string Host::trouble() const { return impl_->trouble(); }

}  // namespace gavel::group
