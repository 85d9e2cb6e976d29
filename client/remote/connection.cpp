#include "client/remote/connection.hpp"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <format>
#include <iostream>
#include <utility>

#include "client/library/socket_effects.hpp"
#include "client/print/full_screen.hpp"
#include "client/print/output.hpp"
#include "client/print/paint.hpp"
#include "client/remote/beacon_search.hpp"
#include "client/remote/pass.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/watchdog.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::cli {
namespace {

/// Commands that list the books send this one, and must still fail if they cannot write their output.
bool only_reads(BytesView command) {
  return wire::claimed_kind(command) == payouts::CheckRestore::kKind &&
         command == wire::encode_as<payouts::Command>(payouts::CheckRestore{});
}

std::atomic<Duration> last_round_trip{};
/// When a gateway last reported that a request of this process was waiting for slow disks.
std::atomic<TimePoint> last_slow_disk_report{kLongAgo};

/// On slow disks, a request that goes through the log needs more than the default timeout, so every retry would fail
/// too. A timeout that the user or a command has chosen stays as it is.
Duration timeout_through_log(const Settings& settings) {
  constexpr Duration kOnSlowDisks = 30s;
  const bool slow = bus::steady_now() < last_slow_disk_report.load() + kOnSlowDisks;
  return slow && !settings.for_visitors && settings.timeout == Settings().timeout ? kOnSlowDisks : settings.timeout;
}

/// Repeats a request that was certainly not executed, if slow disks were first reported while it waited.
template <class Request>
client::Outcome allowing_for_slow_disks(const Settings& settings, Request request) {
  const Duration timeout = timeout_through_log(settings);
  auto outcome = request(timeout);
  const bool cut_short = outcome.kind == client::OutcomeKind::cancelled && !interrupted();
  // A repeated command gets a new number, so the cluster could not recognize it as a duplicate.
  const bool timed_out_harmlessly = outcome.kind == client::OutcomeKind::no_answer && !outcome.number;
  if (cut_short && outcome.number) {  // Its session opened just after the report.
    outcome.kind = client::OutcomeKind::unknown;
    outcome.message = "the disks are slow, so the request may or may not have been executed";
  } else if (cut_short || (timed_out_harmlessly && timeout_through_log(settings) > timeout)) {
    outcome = request(timeout_through_log(settings));
  }
  return outcome;
}

client::Options options_without_gateways(const Settings& settings) {
  client::Options options;
  options.cluster = settings.cluster;
  options.only_cluster = settings.chosen_id.value_or(ClusterId{});
  options.only_given = settings.discovery == DiscoveryScope::none;
  options.id = ClientId{bus::random_seed() | 1U};
  options.secret = bus::random_bytes(wire::kLeastSecret);
  options.name = settings.as;
  options.label = settings.label.empty()
                      ? std::format("{:.27}-{:04x}", program_invocation_short_name, options.id.value >> 48U)
                      : settings.label;
  options.stays = settings.stays;
  options.round_trip = measured_round_trip();
  options.for_visitors = settings.for_visitors;
  if (settings.for_visitors) options.max_calls *= 4;
  return options;
}

/// Most commands have finished by then, and need no thread that follows host names.
constexpr Duration kFollowNamesAfter = 1s;

client::Options options_for(const Settings& settings, const std::string& only_endpoint) {
  client::Options options = options_without_gateways(settings);
  options.gateways = {only_endpoint};
  options.only_given = true;
  options.stays = false;
  return options;
}

client::Options options_for_transfers(const Settings& settings, const std::string& only_endpoint) {
  client::Options options = options_for(settings, only_endpoint);
  // TCP gives up after the same time. A web server is close to its nodes, and its visitors need a quick failover.
  if (!settings.for_visitors) options.transfer_patience = 3s;
  return options;
}

client::Outcome given_up() {
  client::Outcome outcome;
  outcome.kind = client::OutcomeKind::cancelled;
  outcome.message = "interrupted; a request that was already sent may still be executed";
  return outcome;
}

bool is_certainly_undone(client::OutcomeKind kind) {
  using client::OutcomeKind;
  return kind == OutcomeKind::no_answer || kind == OutcomeKind::busy || kind == OutcomeKind::unreachable ||
         kind == OutcomeKind::refused;
}

}  // namespace

Duration measured_round_trip() { return last_round_trip.load(); }

ClusterResult<std::unique_ptr<Connection>> Connection::to_any(const Settings& settings) {
  auto addresses = NodeAddresses::resolve(settings);
  if (!addresses) return fail(addresses.error());
  client::Options options = options_without_gateways(settings);
  options.gateways = addresses->endpoints();
  return std::unique_ptr<Connection>(new Connection(settings, std::move(options), std::move(*addresses)));
}

Connection::Connection(const Settings& settings, const std::string& only_endpoint)
    : Connection(settings, options_for(settings, only_endpoint), {}) {}

Connection::Connection(const Settings& settings, const std::string& only_endpoint, ForTransfers /*tag*/)
    : Connection(settings, options_for_transfers(settings, only_endpoint), {}) {
  transfers_ = true;
}

Connection::Connection(const Settings& settings, client::Options options, NodeAddresses addresses)
    : settings_(settings),
      id_(options.id),
      to_one_node_(options.only_given),
      client_(std::move(options), Random(bus::random_seed())),
      addresses_(std::move(addresses)),
      follow_names_at_(bus::steady_now() + kFollowNamesAfter) {
  auto pass = pass_for(settings);
  has_key_ = pass.has_value();
  socket_.set_pass(std::move(pass));
  client_.set_log_in(settings.account, settings.log_in);
}

void Connection::set_log_in(const std::string& account, const Bytes& id) {
  client_.set_log_in(account, id);
  flush();
}

Connection::~Connection() {
  client_.close(bus::steady_now());
  carry_out();
}

void Connection::act_for(wire::Visitor visitor) {
  visitor_ = std::move(visitor);
  visitor_sessions_.clear();
}
std::optional<client::Outcome> Connection::number_for_visitor(const wire::Visitor& visitor, wire::Call& call) {
  auto& [session, number] = visitor_sessions_[call.group];
  if (!session) {
    auto opened = wait_for_visitor(visitor, {0, call.group, wire::CallKind::open, {}, {}, {}});
    if (!opened.session) return opened;
    session = opened.session;
  }
  ++number.value;
  call.session = session;
  call.number = number;
  return {};
}
client::Outcome Connection::wait_for_visitor(const wire::Visitor& visitor, wire::Call call) {
  if (call.kind == wire::CallKind::command)
    if (auto failure = number_for_visitor(visitor, call)) return *std::move(failure);
  return wait(client_.call_for(bus::steady_now(), {visitor, std::move(call)}, settings_.timeout));
}
client::Outcome Connection::command(GroupId group, Bytes body, const std::string& undone) {
  if (visitor_) return wait_for_visitor(*visitor_, {0, group, wire::CallKind::command, {}, {}, std::move(body)});
  auto outcome = allowing_for_slow_disks(
      settings_, [&](Duration timeout) { return wait(client_.command(bus::steady_now(), group, body, timeout)); });
  if (outcome.kind == client::OutcomeKind::ok) {
    if (!only_reads(body)) note_command_answered();
  } else if (is_certainly_undone(outcome.kind)) {
    outcome.message = undone + ": " + outcome.message;
  }
  return outcome;
}
void Connection::note_command_answered() {
  has_commanded_ = true;
  // A closed pipe must not hide that the command succeeded. A long-running command still stops when its pipe closes.
  if (!settings_.stays) std::signal(SIGPIPE, SIG_IGN);
}
std::vector<client::Outcome> Connection::commands(GroupId group, std::span<const Bytes> bodies) {
  std::vector<client::Outcome> outcomes(bodies.size(), given_up());
  std::vector<client::CallId> calls;
  for (const Bytes& body : bodies) {
    wire::Call call{0, group, wire::CallKind::command, {}, {}, body};
    if (const auto failure = visitor_ ? number_for_visitor(*visitor_, call) : std::nullopt)
      return std::vector(bodies.size(), *failure);  // Only the first command opens a session.
    calls.push_back(visitor_ ? client_.call_for(bus::steady_now(), {*visitor_, std::move(call)}, settings_.timeout)
                             : client_.command(bus::steady_now(), group, body, timeout_through_log(settings_)));
    begun_.emplace(calls.back(), [&own = outcomes[calls.size() - 1]](const client::Outcome& one) { own = one; });
  }
  for (const client::CallId call : calls) {
    while (begun_.contains(call) && !interrupted()) turn(kNever);
    forget(call);
  }
  if (!visitor_ && std::ranges::contains(outcomes, client::OutcomeKind::ok, &client::Outcome::kind))
    note_command_answered();
  return outcomes;
}
client::Outcome Connection::query(GroupId group, Bytes body) {
  if (visitor_) return wait_for_visitor(*visitor_, {0, group, wire::CallKind::query, {}, {}, std::move(body)});
  return allowing_for_slow_disks(
      settings_, [&](Duration timeout) { return wait(client_.query(bus::steady_now(), group, body, timeout)); });
}
client::Outcome Connection::local(GroupId group, Bytes body) {
  if (visitor_) return wait_for_visitor(*visitor_, {0, group, wire::CallKind::local, {}, {}, std::move(body)});
  auto outcome = wait(client_.local(bus::steady_now(), group, std::move(body), settings_.timeout));
  const bool doubts = outcome.kind == client::OutcomeKind::ok && !outcome.message.empty();
  if (doubts && !doubted_)
    std::cerr << "gavel: " << harmless(outcome.gateway_name) << ": " << harmless(outcome.message) << '\n';
  doubted_ = doubts;
  return outcome;
}
client::Outcome Connection::mark(GroupId group) {
  return allowing_for_slow_disks(
      settings_, [&](Duration timeout) { return wait(client_.mark(bus::steady_now(), group, timeout)); });
}
client::Outcome Connection::status() { return wait(client_.status(bus::steady_now(), settings_.timeout)); }
client::Outcome Connection::clients() { return wait(client_.clients(bus::steady_now(), settings_.timeout)); }
client::Outcome Connection::transfer(GroupId group, Uid to) {
  return wait(client_.transfer(bus::steady_now(), group, to, settings_.timeout));
}
client::Outcome Connection::set_faults(const wire::SetFaults& faults) {
  return wait(client_.set_faults(bus::steady_now(), faults, settings_.timeout));
}
client::Outcome Connection::backup(const wire::BackupQuery& query) {
  return wait(client_.backup(bus::steady_now(), query, settings_.timeout));
}
client::Outcome Connection::recover(const wire::RecoverGroup& request) {
  return wait(client_.recover(bus::steady_now(), request, settings_.timeout));
}
client::Outcome Connection::sync_time() { return wait(client_.sync_time(bus::steady_now(), settings_.timeout)); }
client::Outcome Connection::report_site_down(Uid node) {
  return wait(client_.report_site_down(bus::steady_now(), node, settings_.timeout));
}
client::Outcome Connection::report_missing_font(const wire::ReportMissingFont& report) {
  return wait(client_.report_missing_font(bus::steady_now(), report, settings_.timeout));
}
client::Outcome Connection::set_log_level(const std::string& level) {
  return wait(client_.set_log_level(bus::steady_now(), level, settings_.timeout));
}
client::Outcome Connection::restore(const wire::RestorePiece& piece) {
  return wait(client_.restore(bus::steady_now(), piece, settings_.timeout));
}

client::CallId Connection::begin_command(GroupId group, Bytes body, Duration timeout, Done done) {
  return begin(client_.command(bus::steady_now(), group, std::move(body), timeout), std::move(done));
}

client::CallId Connection::begin_query(GroupId group, Bytes body, Duration timeout, Done done) {
  return begin(client_.query(bus::steady_now(), group, std::move(body), timeout), std::move(done));
}

client::CallId Connection::begin_local(GroupId group, Bytes body, Duration timeout, Done done) {
  return begin(client_.local(bus::steady_now(), group, std::move(body), timeout), std::move(done));
}

client::CallId Connection::begin_for(wire::VisitorCall visit, Duration timeout, Done done) {
  // The next turn sends these calls together, so that they share a packet, a log entry and a sync.
  const client::CallId call = client_.call_for(bus::steady_now(), std::move(visit), timeout);
  begun_.emplace_hint(begun_.end(), call, std::move(done));
  return call;
}

void Connection::begin_with_next(wire::CallKind kind, GroupId group, Bytes body, Done done) {
  const auto start = kind == wire::CallKind::query ? &client::Client::query : &client::Client::command;
  begun_.emplace((client_.*start)(bus::steady_now(), group, std::move(body), settings_.timeout), std::move(done));
}

client::CallId Connection::begin_status(Duration timeout, Done done) {
  return begin(client_.status(bus::steady_now(), timeout), std::move(done));
}

client::CallId Connection::begin(client::CallId call, Done done) {
  begun_.emplace(call, std::move(done));
  flush();
  return call;
}

void Connection::forget(client::CallId call) {
  if (begun_.erase(call) == 0) return;
  client_.cancel(bus::steady_now(), call);
  flush();
}

Subscription Connection::watch(GroupId group, Slot slot, std::uint32_t index, Bytes topic, Listener listener) {
  auto subscription =
      subscriptions_.add(bus::steady_now(), {group, std::move(topic)}, {slot, index}, std::move(listener));
  flush();
  return subscription;
}

client::Outcome Connection::wait(client::CallId call) {
  awaited_ = call;
  outcome_.reset();
  dispatch();
  while (!outcome_) {
    if (interrupted()) {
      client_.cancel(bus::steady_now(), call);
      flush();
      return given_up();
    }
    turn(kNever);
  }
  return std::move(*outcome_);
}

void Connection::turn(TimePoint until) {
  // A signal that comes just before the wait would be slept through: never sleep for long.
  constexpr Duration kLongestSleep = 250ms;
  subscriptions_.sweep();
  if (!client_.effects().empty() || !ready_.empty()) {
    dispatch();
    until = kLongAgo;  // That may have completed a call.
  }
  const TimePoint now = bus::steady_now();
  follow_names(now);
  socket_.poll(std::min({until, client_.next_deadline(), now + kLongestSleep}), *this);
  if (transfers_) check_progress();
  client_.tick(bus::steady_now());
  dispatch();
  check_outage(now);
  bus::Watchdog::feed();  // A program that waits for the cluster is not hung.
}

void Connection::check_progress() {
  // This is more than a turn's pings, which the kernel of a hung node still acknowledges, and less than a full packet.
  constexpr std::uint64_t kLeastProgress = 1000;
  const std::uint64_t before = std::exchange(traffic_, socket_.traffic());
  if (traffic_ >= before + kLeastProgress) client_.on_progress(bus::steady_now(), settings_.timeout);
}

void Connection::follow_names(TimePoint now) {
  if (now < follow_names_at_) return;
  follow_names_at_ = kNever;
  if (addresses_.follow()) socket_.watch_fd(addresses_.fd());
}

void Connection::check_outage(TimePoint now) {
  if (now < check_outage_at_) return;
  check_outage_at_ = now + 100ms;
  const bool had_outage = !outage_.empty();
  outage_ = harmless(client_.outage(now));
  if (!outage_.empty() && !client_.welcomed() && settings_.chosen_id)
    outage_ += "; to stop using this cluster, run: gavel cluster use --forget";
  else if (!outage_.empty() && !client_.welcomed())
    outage_ += has_key_ ? "; if the cluster's key was rotated, restart with the new key"
                        : "; if the cluster now requires a key, restart with --key FILE";
  if (full_screen_is_open || Repainter::is_active() || had_outage == !outage_.empty()) return;
  if (!had_outage)
    std::cerr << "gavel: lost the connection, so what you see may be out of date (retrying): " + outage_ + '\n';
  else if (watched() > 0)
    std::cerr << "gavel: the connection is restored\n";
}

bool Connection::turn(TimePoint until, int fd) {
  if (watched_fd_ != fd) {
    if (watched_fd_ >= 0) socket_.unwatch_fd(watched_fd_);
    socket_.watch_fd(fd);
    watched_fd_ = fd;
  }
  fd_ready_ = false;
  turn(until);
  socket_.unwatch_fd(fd);
  watched_fd_ = -1;
  return fd_ready_;
}

bool Connection::turn_without_waiting() {
  busy_ = false;
  turn(kLongAgo);
  return busy_;
}

void Connection::on_reached() { client_.on_gateway_reached(bus::steady_now()); }

void Connection::on_message(BytesView payload) {
  busy_ = true;
  client_.on_frame(bus::steady_now(), payload);
}

void Connection::on_lost() { client_.on_gateway_lost(bus::steady_now()); }

void Connection::on_fd(int fd) {
  if (fd == watched_fd_) fd_ready_ = true;
  if (fd == addresses_.fd()) {
    addresses_.update();
    client_.set_gateways(bus::steady_now(), addresses_.endpoints());
  }
  if (!beacon_ || fd != beacon_->fd()) return;
  beacon_->receive(
      [this](BytesView datagram, const std::string& /*from*/) { client_.on_datagram(bus::steady_now(), datagram); });
}

void Connection::carry_out() {
  while (!client_.effects().empty()) {
    busy_ = true;
    client::Effects effects;
    effects.swap(client_.effects());
    for (client::Effect& effect : effects) carry_out(effect);
  }
}

void Connection::carry_out(client::Effect& effect) {
  if (client::carry_out_on(socket_, client_, effect)) return;
  if (const auto* datagram = std::get_if<client::Probe>(&effect)) {
    probe(datagram->datagram);
  } else if (auto* event = std::get_if<client::Event>(&effect)) {
    subscriptions_.route(std::move(*event));
  } else if (auto* resync = std::get_if<client::Resync>(&effect)) {
    subscriptions_.route(std::move(*resync));
  } else {
    ready_.push_back({std::move(effect)});
  }
}

void Connection::flush() {
  if (!dispatching_) carry_out();
}

void Connection::dispatch() {
  if (dispatching_) return;
  dispatching_ = true;
  const auto done = std::shared_ptr<void>(nullptr, [this](void*) { dispatching_ = false; });
  for (carry_out(); !ready_.empty(); carry_out()) {
    busy_ = true;
    while (!ready_.empty()) {
      Ready next = std::move(ready_.front());
      ready_.pop_front();
      if (auto* completed = std::get_if<client::Completed>(&next.effect))
        complete(*completed);
      else if (const auto* note = std::get_if<client::Note>(&next.effect))
        on_note(*note);
      else
        Subscriptions::deliver(next.effect, next.recipients);
    }
  }
}

void Connection::on_note(const client::Note& note) {
  const bool is_repeatable = note.kind == client::NoteKind::repeatable_waiting_for_disks;
  if (is_repeatable || note.kind == client::NoteKind::waiting_for_disks) {
    const Duration timeout = timeout_through_log(settings_);
    last_slow_disk_report = bus::steady_now();
    // If nothing else is pending, the note is about the awaited request, which allowing_for_slow_disks() repeats.
    if (timeout_through_log(settings_) > timeout && begun_.empty() && !visitor_ && is_repeatable)
      client_.cancel(bus::steady_now(), awaited_);
  }
  if (settings_.verbose) std::cerr << "gavel: " << client::print(note.kind) << ' ' << note.text << '\n';
}

void Connection::complete(client::Completed& completed) {
  if (!to_one_node_) last_round_trip = client_.round_trip();
  if (auto begun = begun_.extract(completed.call))
    begun.mapped()(completed.outcome);
  else if (completed.call == awaited_)
    outcome_ = std::move(completed.outcome);
}

void Connection::probe(const Bytes& datagram) {
  if (!beacon_) {
    beacon_ = std::make_unique<BeaconSearch>(settings_);
    if (beacon_->fd() >= 0) socket_.watch_fd(beacon_->fd());
    if (const std::string problem = beacon_->problem(); !problem.empty())
      std::cerr << "gavel: cannot listen for beacons: " << problem << "; specify a node with --node HOST:PORT\n";
  }
  beacon_->probe(datagram);
}

}  // namespace gavel::cli
