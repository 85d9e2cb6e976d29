#include "node/process/runtime.hpp"

#include <unistd.h>

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>

#include "common/base/bounded_file.hpp"
#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/base/quick_build.hpp"
#include "common/base/version.hpp"
#include "common/bus/clock_status.hpp"
#include "common/bus/interfaces.hpp"
#include "common/bus/sleep_meter.hpp"
#include "common/bus/watchdog.hpp"
#include "common/process/process_usage.hpp"
#include "common/text/house/link_keys.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/key_messages.hpp"
#include "common/wire/limits.hpp"
#include "node/core/services.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/round_trip.hpp"
#include "node/process/descriptors.hpp"
#include "node/process/disk/backup_file.hpp"
#include "node/process/disk/card.hpp"

namespace gavel::node {
namespace {

constexpr std::uint64_t kRoomOfFullDisk = 1U << 20U;
constexpr std::size_t kLargeResponseBytes = 16U << 10U;
constexpr std::size_t kSetupTokenDigits = 32;

/// With each key that the payment service may have; without one, if it may have none yet.
std::vector<std::optional<bus::Pass>> ways_to_payments(const Settings& settings) {
  std::vector<std::optional<bus::Pass>> ways;
  for (const auto& key : settings.keys) ways.emplace_back(keys::pass_to_payments(key));
  if (!settings.key_required) ways.emplace_back();
  return ways;
}

std::string host_of(const std::string& endpoint) { return bus::parse_endpoint(endpoint).value_or(bus::Address{}).host; }

bool is_of_this_machine(const std::string& address, const std::string& own_endpoint) {
  if (bus::is_loopback(address) || address == host_of(own_endpoint)) return true;
  const auto all = bus::interfaces();
  return all && std::any_of(all->begin(), all->end(), [&](const auto& one) { return one.address == address; });
}

}  // namespace

// ---- life -------------------------------------------------------------------------------------------------------

Result<std::unique_ptr<Runtime>> Runtime::open(const Settings& settings, const Whereabouts& place,
                                               DataDirectory directory, const Signals& signals, Log& log,
                                               DiskRecovery& recovery) {
  std::unique_ptr<Runtime> runtime(new Runtime(settings, std::move(directory), signals, log, recovery));
  if (auto started = runtime->start(place); !started) {
    runtime->storage_.reset();
    runtime->directory_.take_back();
    return tl::unexpected<Error>(started.error());
  }
  return runtime;
}

Runtime::Runtime(const Settings& settings, DataDirectory directory, const Signals& signals, Log& log,
                 DiskRecovery& recovery)
    : settings_(settings),
      directory_(std::move(directory)),
      signals_(signals),
      log_(log),
      recovery_(recovery),
      name_(log.name()),
      proofs_(settings.keys, settings.key_required, settings.cluster),
      neighbours_(directory_.path + "/neighbours"),
      time_note_(directory_.path + "/time"),
      seeds_(settings.seeds, neighbours_.former()),
      lookout_(settings, sightings_, log),
      console_(settings.console, sightings_, [this](const std::string& seed) { return add_seed(seed); }),
      payments_(settings.payment, settings.cluster, ways_to_payments(settings), log) {}

Runtime::~Runtime() = default;

Result<void> Runtime::open_bus(const Whereabouts& place) {
  // A name may have changed its address since the settings were checked.
  if (auto allowed = check_plaintext(settings_, place.listen.host); !allowed) return allowed;
  const std::uint64_t limit = raise_descriptor_limit();
  const DescriptorShares shares = share_out(limit, settings_.room);
  room_ = shares.clients;
  if (room_ < settings_.room)
    log_.warn("the open-file limit of " + std::to_string(limit) + " restricts this node to " + std::to_string(room_) +
              " clients (not " + std::to_string(settings_.room) + ") and " + std::to_string(shares.peers) +
              " other nodes; raise it with ulimit -Hn, or LimitNOFILE= in systemd");
  bus::BusOptions options;
  options.self = directory_.identity.uid();
  options.incarnation = directory_.identity.incarnation();
  options.listen = to_text(place.listen);
  options.advertise = place.advertise;
  options.preferred_port = former_port(directory_.card_file(), options.self);
  // At the same address, the new uid takes over the replicas of the old one instead of being added to them.
  if (directory_.log_was_corrupt)
    options.preferred_port = former_port(directory_.card_file(), directory_.retired.back());
  options.most_client_connections = shares.client_connections;
  options.most_mesh_connections = shares.mesh_connections;
  options.most_peers = shares.peers;
  options.max_message_bytes = static_cast<std::int64_t>(wire::kMaxFrameBytes);
  options.reconnect_interval = 1ms;  // a part of each failover
  options.locks = proofs_.locks();
  options.plain = !proofs_.required();
  options.beacon.enabled = settings_.beacon;
  options.beacon.port = settings_.beacon_port;
  options.beacon.address = settings_.beacon_address;
  options.beacon_from = place.own;
  auto opened = bus::Bus::open(options);
  if (!opened) return tl::unexpected<Error>(opened.error());
  bus_ = *std::move(opened);
  tap_.emplace(wire::Envelope{settings_.cluster, {}, options.self, options.incarnation}, *bus_,
               [this](BytesView routing_id) { return node_->client_label(routing_id); });
  if (!bus_->beacon_trouble().empty())
    log_.warn("cannot send or receive beacons: " + bus_->beacon_trouble() +
              " (--beacon-address), or connect nodes with --join");
  if (settings_.beacon)
    if (const auto repeated = machine_beacon_.open(*bus_, settings_.beacon_port); !repeated)
      log_.warn(repeated.error().message + "; clients on this machine need --node");
  address_watch_ = AddressWatch(settings_, place);
  return {};
}

Result<void> Runtime::start(const Whereabouts& place) {
  if (auto opened = open_bus(place); !opened) return opened;
  for (const auto& note : directory_.notes) log_.warn(note);
  for (const auto& note : directory_.store->take_notes()) log_.warn(note);

  auto node_setup = setup();
  if (!settings_.restore.empty()) {
    auto backup =
        read_backup(settings_.restore, node_setup.data_directory, [this](const auto& note) { log_.info(note); });
    if (!backup) return tl::unexpected<Error>(backup.error());
    log_.info("bootstrapping from a backup of cluster " + backup->cluster + ", " +
              std::to_string(backup->groups.size()) + " groups");
    node_setup.restore = *std::move(backup);
  } else if (!settings_.setup_token_file.empty()) {
    std::string token;
    std::istringstream(read_bounded_file(settings_.setup_token_file).value_or(Bytes())) >> token;
    if (token.size() < kSetupTokenDigits || token.find_first_not_of("0123456789abcdef") != std::string::npos)
      return fail("--setup-token: " + settings_.setup_token_file + " must be a readable file with at least " +
                  std::to_string(kSetupTokenDigits) + " lowercase hexadecimal digits, and at most 1 MiB");
    node_setup.setup_token = people::token_hash(token);
  } else if (settings_.bootstrap) {
    for (const char byte : bus::random_bytes(kSetupTokenDigits))
      setup_token_ += hex(static_cast<unsigned char>(byte) % 16U);
    node_setup.setup_token = people::token_hash(setup_token_);
  }
  auto node = host::Node::start(std::move(node_setup), directory_.kept, bus::now(), effects_);
  if (!node) return fail((settings_.restore.empty() ? "" : settings_.restore + ": ") + node.error().message);
  if (settings_.bootstrap && settings_.durable)
    if (auto noted = time_note_.begin(bus::now().wall); !noted) return noted;
  node_ = *std::move(node);
  directory_.kept.clear();

  store::StorageOptions storage_options;
  storage_options.sync_delay = settings_.sync_delay;
  storage_ = std::make_unique<store::Storage>(std::move(directory_.store), storage_options);
  bus_->watch_fd(storage_->readable_fd());
  bus_->watch_fd(signals_.fd());
  bus_->watch_fd(hashing_.fd());
  bus_->watch_fd(files_.fd());
  if (seeds_.fd() >= 0) bus_->watch_fd(seeds_.fd());
  if (console_.fd() >= 0) bus_->watch_fd(console_.fd());
  payments_.begin(*bus_, directory_.identity.uid());
  if (settings_.metrics.empty()) return {};
  auto metrics = MetricsServer::open(settings_.metrics, process_metrics);
  if (!metrics) return tl::unexpected<Error>(metrics.error());
  metrics_ = *std::move(metrics);
  bus_->watch_fd(metrics_->asked_fd());
  return {};
}

host::NodeSetup Runtime::setup() const {
  host::NodeSetup out;
  out.services = host::all_services();
  if (settings_.durable) out.data_directory = directory_.path;
  out.options.heartbeat = settings_.heartbeat;
  out.options.beat_slack = settings_.heartbeat / 20;
  out.options.suspicion = settings_.suspicion;
  out.options.hold_down = settings_.hold_down;
  const Duration usual_round_trip = settings_.failure_domain.empty() ? Duration{} : host::kRoundTripBetweenDomains;
  out.options = host::allowing_round_trip(out.options, settings_.round_trip.value_or(usual_round_trip));
  out.options.digest_period = 1s;
  out.options.stagger_snapshots = true;
  out.log_was_corrupt = directory_.log_was_corrupt;
  out.options.compact_entries = settings_.snapshot_entries;
  out.scrub_interval = settings_.scrub_interval;
  if (out.scrub_interval > Duration{}) out.log_scrubber = directory_.store->start_scrubbing(out.scrub_interval);
  out.log_level = log_level_of(settings_.log_level).value_or(LogLevel::info);
  out.cluster = settings_.cluster;
  out.name = name_;
  out.remembered_names = peer_names_.saved();
  out.failure_domain = settings_.failure_domain;
  out.version = std::string(kVersion) + (kIsQuickBuild ? kQuickVersionSuffix : "");
  out.self = {directory_.identity.uid(), directory_.identity.incarnation()};
  out.lives = directory_.life.took_part;
  const auto& at = bus_->endpoints();
  out.endpoints = {at.pub, at.peer, at.client};
  out.slots = settings_.slots;
  out.room = room_;
  out.allow_faults = settings_.allow_faults;
  out.keep_isolated = settings_.keep_isolated;
  out.allow_restore = settings_.allow_restore;
  out.clock_is_confirmed = [this] { return settings_.trust_clock || bus::clock_is_synchronized(); };
  out.takes_payments = !settings_.payment.empty();
  out.replace_after = settings_.replace_after;
  out.seeds = seeds_.names();
  out.bootstrap = settings_.bootstrap;
  out.require_accounts = settings_.require_accounts;
  // Names need a moment until it is known where they are.
  out.found_wait = !settings_.seeds.empty() ? Duration(2s) : settings_.beacon ? Duration(300ms) : Duration(0);
  out.retired = directory_.retired;
  // Who kept nothing is new to whichever cluster takes it.
  if (!settings_.bootstrap && !directory_.kept.empty()) {
    out.belongs_to = directory_.cluster;
    out.served = time_note_.former();
  }
  out.left = settings_.leave_cluster;
  out.seed = bus::random_seed();
  out.retain_closed = settings_.retain_closed;
  out.more_counters = [this](std::vector<wire::Counter>& counters) {
    const auto& bus = bus_->counters();
    counters.push_back({"bus_published", bus.published});
    counters.push_back({"bus_received", bus.received});
    counters.push_back({"bus_unsent_peer", bus.unsent_peer});
    counters.push_back({"bus_unsent_client", bus.unsent_client});
    counters.push_back({"bus_malformed", bus.malformed});
    counters.push_back({"disk_syncs", syncs_.count()});
    counters.push_back({"disk_syncs_direct", direct_syncs_});
    counters.push_back({std::string(wire::kOpenCounter), is_open_to_all() ? 1U : 0U});
    counters.push_back({"log_lines_dropped", log_.dropped_lines()});
    lookout_.add_counters(counters);
    files_.add_counters(counters);
    payments_.add_counters(counters);
  };
  out.client_address = [this] { return bus_->client_address(); };
  out.client_is_local = [this] { return is_of_this_machine(bus_->client_address(), bus_->bound().client); };
  if (!settings_.keys.empty()) out.client_key = [this] { return bus_->client_key(); };
  if (settings_.keys.size() > 1)
    out.client_has_former_key = [this, door = keys::lock_of(settings_.keys.back()).door] {
      return bus_->client_door() == door;
    };
  for (const auto& key : settings_.keys) {
    out.operators.push_back(keys::pass_of(key).own.open);
    out.web_servers.push_back(keys::pass_of(keys::share_of(key, keys::Holder::web)).own.open);
  }
  out.runs_file_tasks = true;
  out.draw_secret = [] { return bus::random_bytes(keys::kKeyBytes); };
  if (!settings_.keys.empty()) out.sign = [this](BytesView words) { return keys::sign(settings_.keys.front(), words); };
  out.key_required = settings_.key_required;
  out.client_rate = settings_.client_rate.value_or(settings_.key_required ? kUsualClientRate : 0);
  out.more_alarms = [this](std::vector<wire::Alarm>& alarms) {
    lookout_.add_alarms(alarms);
    if (disk_watch_) disk_watch_->add_alarms(alarms);
    if (!files_.problem().empty()) alarms.push_back({wire::finding::kFileStoreUnreadable, files_.problem()});
    if (!files_.write_problem().empty())
      alarms.push_back({wire::finding::kFileStoreUnwritable, files_.write_problem()});
    if (node_) payments_.add_alarms(alarms, *node_);
  };
  return out;
}

bool Runtime::is_open_to_all() const {
  return !settings_.key_required && !bus::is_loopback(host_of(bus_->bound().client));
}

/// A founder serves from when what it founded is on the disk; everybody else at once.
void Runtime::begin_to_serve() {
  if (settings_.bootstrap && !something_durable_) return;
  serving_ = true;
  if (auto published = publish_card(); !published) exit_after_failed_write(published.error());
  if (!setup_token_.empty())
    log_.info("to create the first admin account, open /office on the web server and enter the setup token " +
              std::exchange(setup_token_, {}));
  if (settings_.durable) disk_watch_ = std::make_unique<DiskWatch>(directory_.path, log_, settings_.sync_delay);
}

Result<void> Runtime::publish_card() const {
  const auto& at = bus_->endpoints();
  const std::string metrics = metrics_ ? metrics_->url() : std::string();
  const Card card{.uid = directory_.identity.uid(),
                  .name = name_,
                  .cluster = settings_.cluster,
                  .durable = settings_.durable,
                  .endpoints = at,
                  .bound = bus_->bound(),
                  .metrics = metrics,
                  .listen = settings_.listen,
                  .key = settings_.keys.empty() ? "" : keys::fingerprint(settings_.keys.front().open)};
  if (auto written = directory_.publish(as_json(card)); !written) return written;
  log_.info("ready: uid " + hex(card.uid.value) + ", clients and --join at " + at.client.substr(6) + ", cluster " +
            settings_.cluster + (settings_.durable ? "" : ", durability memory") +
            (metrics.empty() ? "" : ", metrics at " + metrics) +
            (settings_.keys.empty() ? "" : ", key " + keys::fingerprint(settings_.keys.front().open)));
  if (kIsQuickBuild) log_.info(kQuickBuildNotice);
  if (is_open_to_all()) log_.info("this node runs without a cluster key: " + std::string(wire::kOpenWords));
  return {};
}

host::Exit Runtime::run() {
  carry_out();
  bus::Watchdog::start([&log = log_](char sign) { log.print({sign}); });
  bus::SleepMeter sleep;
  while (!exit_) {
    if (!serving_) begin_to_serve();
    TimePoint deadline = std::min({node_->next_deadline(), tap_->next_deadline(), process_faults_.next_deadline(),
                                   payments_.next(), next_measurement_});
    if (!unsubmitted_.empty()) deadline = std::min(deadline, bus::steady_now() + 1ms);
    bus_->poll(deadline, *this);
    if (const Duration slept = sleep.take(); slept > Duration{}) node_->on_sleep(slept);
    if (!lost_.empty()) tell_of_lost_peers();
    if (const Now now = bus::now(); node_->next_deadline() <= now.at) node_->on_tick(now, effects_);
    if (const Now now = bus::now(); payments_.next() <= now.at) payments_.turn(now, *node_, effects_);
    if (const TimePoint now = bus::steady_now(); next_measurement_ <= now)
      next_measurement_ = node_->measure_delays(now, effects_);
    carry_out();
    if (serving_ && lookout_.is_time(bus::steady_now())) look_around();
    const TimePoint woken = bus::steady_now();
    tap_->tick(woken);
    process_faults_.tick(woken);
  }
  bus::Watchdog::pause();  // The node may now restart itself, and recover a long log.
  return finish();
}

void Runtime::look_around() {
  log_.report_dropped_lines();
  bus::Watchdog::feed();
  const Now now = bus::now();
  machine_beacon_.send();
  look_at_address();
  lookout_.look(now, *node_, *bus_);
  if (disk_watch_ && !storage_failed_) look_at_disk(now);
  if (disk_watch_) node_->on_sync_time(now, disk_watch_->slow_sync_time(), effects_);
  if (disk_watch_ && storage_failed_ && !directory_lost_) look_at_failed_disk(now);
  if (const auto* known = node_->directory()) payments_.follow(known->state().deployment.payment.address);
  if (const auto* known = node_->directory())
    if (const auto news = files_.watch(now.at, known->state().file_store))
      files_.problem().empty() ? log_.info(*news)
                               : log_.warn(wire::with_code(*news, wire::finding::kFileStoreUnreadable));
  if (lookout_.is_alone(now.at))
    if (auto objection = proofs_.ask_seeds(seeds_.gateways(bus_->endpoints().client)); !objection.why.empty())
      lookout_.on_objection(now.at, objection.node, std::move(objection.why));
  if (const auto time = node_->served(now.at); time && settings_.durable && node_->leaderless(now).empty())
    time_note_.keep(*time);
  if (!storage_failed_) peer_names_.save(node_->peer_names());
  if (!node_->ailment(now).empty()) return;
  neighbours_.keep(node_->neighbours());
  seeds_.forget_former(*bus_);
}

/// After a disk error, only look_at_failed_disk() may restart the node.
void Runtime::look_at_address() {
  auto change = address_watch_.check();
  if (!change.restarts) return lookout_.set_lost_address(std::move(change.text));
  if (exit_ || stopping_ || storage_failed_) return;
  moved_within_ = address_watch_.subnet();
  exit_ = host::Exit{.reason = std::move(change.text), .restarts = true};
}

/// Writes to deleted files still succeed, but a restart would lose them. The node must stop acknowledging them.
void Runtime::look_at_disk(Now now) {
  disk_watch_->on_log_progress(now.at, syncs_.count(), storage_->queue().batches > 0);
  auto loss = disk_watch_->loss();
  directory_lost_ = loss.has_value();
  // The log's space is allocated in advance, so a database usually fails first. It needs the same restart.
  const auto has_lost_state = [this](GroupId group) { return node_->replica(group)->retakes_state(); };
  if (!loss && std::ranges::any_of(node_->groups(), has_lost_state) && ::access(directory_.path.c_str(), F_OK) == 0 &&
      !disk_has_room(directory_.path, kRoomOfFullDisk)) {
    recovery_.on_failure(now.at);
    loss = wire::Alarm{
        wire::finding::kDiskFailed,
        "the disk of " + directory_.path +
            " is full, so this node no longer acknowledges writes. Free at least 64 MiB, and the node resumes"};
  }
  if (!loss) return;
  storage_failed_ = true;
  unsubmitted_.clear();
  node_->on_storage_lost(now, *std::move(loss), effects_);
  carry_out();
}

/// Without its data directory, the node's memory may hold the only copy of the data, so it must not restart.
void Runtime::look_at_failed_disk(Now now) {
  if (auto loss = disk_watch_->loss()) {
    directory_lost_ = true;
    node_->on_storage_lost(now, *std::move(loss), effects_);
    carry_out();
  } else if (!exit_ && !stopping_ && recovery_.restart_is_due(now.at)) {
    exit_ = host::Exit{.reason = "a test write has succeeded; restarting to recover the log", .restarts = true};
  }
}

/// A node that has restarted by itself tries again, because no operator is watching that start.
void Runtime::exit_after_failed_write(const Error& error) {
  exit_ = host::Exit{.code = 1, .reason = error.message, .restarts = recovery_.has_restarted() && !stopping_};
}

/// What a dead peer said last may still wait in the sockets; heard after the hint, it would count as a sign of life.
void Runtime::tell_of_lost_peers() {
  bus_->poll(kLongAgo, *this);
  for (const Uid peer : std::exchange(lost_, {})) node_->on_peer_lost(bus::now(), peer, effects_);
}

/// What was asked of the disk gets there before the process ends.
host::Exit Runtime::finish() {
  if (!exit_->reason.empty()) exit_->code == 0 ? log_.info(exit_->reason) : log_.error(exit_->reason);
  submit_writes();
  // The time since a disk error is part of the outage.
  if (const auto time = node_->served(bus::steady_now()); time && !storage_failed_) time_note_.end(*time);
  storage_->stop();
  if (!serving_ && !something_durable_)
    directory_.take_back();
  else if (settings_.durable && !storage_failed_)
    keep_committed();
  return *std::move(exit_);
}

void Runtime::keep_committed() {
  std::map<GroupId, Slot> upto;
  for (const GroupId group : node_->groups())
    if (const Slot slot = node_->replica(group)->commit(); slot && !node_->observes(group)) upto[group] = slot;
  if (auto kept = directory_.keep_committed(std::move(upto)); !kept) log_.warn(kept.error().message);
}

// ---- events -----------------------------------------------------------------------------------------------------

void Runtime::on_published(BytesView /*topic*/, BytesView payload) {
  node_->on_peer_frame(bus::now(), payload, effects_);
}

void Runtime::on_subscribed(BytesView prefix, bool wanted) { tap_->on_subscribed(bus::steady_now(), prefix, wanted); }

void Runtime::on_peer(BytesView payload) { node_->on_peer_frame(bus::now(), payload, effects_); }

void Runtime::on_client(BytesView routing_id, BytesView payload) {
  if (proofs_.required() && bus_->client_key().empty()) {
    bus_->send_client(routing_id, proofs_.refusal(payload));
    return;
  }
  tap_->from_client(routing_id, payload);
  node_->on_client_frame(bus::now(), routing_id, payload, effects_);
  // One poll delivers a thousand requests, and the bus can limit only the responses that it has been given.
  const bool is_large = !effects_.clients.empty() && effects_.clients.back().frame.size() > kLargeResponseBytes;
  if (is_large && !effects_.takes_part) send_to_clients();
}

void Runtime::on_client_left(BytesView routing_id) { node_->on_client_unreachable(bus::now(), routing_id, effects_); }

void Runtime::on_peer_lost(Uid peer) { lost_.push_back(peer); }

void Runtime::on_beacon(BytesView datagram, const std::string& /*from*/) {
  auto objection = proofs_.objection(datagram);
  const auto* sender = sightings_.on_datagram(bus::steady_now(), datagram, !objection.why.empty());
  if (sender != nullptr && sender->is_outsider(node_->cluster_id())) return;  // The lookout has one notice for all.
  if (!objection.why.empty()) return lookout_.on_objection(bus::steady_now(), objection.node, std::move(objection.why));
  node_->on_datagram(bus::now(), datagram, effects_);
}

void Runtime::on_fd(int fd) {
  if (fd == signals_.fd()) return on_signal();
  if (fd == seeds_.fd()) return seeds_.take_news(*bus_, log_);
  if (fd == hashing_.fd()) return on_hashed();
  if (fd == files_.fd()) return on_file_results();
  if (metrics_ && fd == metrics_->asked_fd()) return on_metrics_wanted();
  if (payments_.on_fd(fd) || machine_beacon_.on_fd(fd)) return;
  if (fd != console_.fd()) return on_storage();
  console_.on_readable(*node_, bus::now(), effects_);
  if (console_.fd() < 0) bus_->unwatch_fd(fd);
}

Result<void> Runtime::add_seed(const std::string& seed) {
  auto added = seeds_.add(seed, *bus_);
  if (added) lookout_.add_seed(seed);
  return added;
}

void Runtime::on_storage() {
  const auto report = storage_->collect();
  time_syncs(report);
  syncs_ += report.syncs;
  direct_syncs_ += report.direct;
  bytes_written_ += report.bytes;
  for (const auto& note : report.notes) node_->on_storage_note(bus::now(), note, effects_);
  if (report.purged) log_.info("overwrote the log segments that may have contained deleted data");
  something_durable_ = something_durable_ || !report.durable.empty();
  if (!report.durable.empty()) node_->on_durable(bus::now(), report.durable.back(), effects_);
  if (!report.failure || storage_failed_) return;
  storage_failed_ = true;
  unsubmitted_.clear();
  recovery_.on_failure(bus::steady_now());
  node_->on_storage_failed(bus::now(), report.failure->message, effects_);
}

void Runtime::time_syncs(const store::Storage::Report& report) {
  if (!disk_watch_ || report.syncs.count() == 0) return;
  const TimePoint now = bus::steady_now();
  const Duration took = report.syncs.sum() / static_cast<std::int64_t>(report.syncs.count());
  // A direct write is timed until this thread notices its end. A busy CPU must not look like a slow disk.
  const bool noticed_late = report.direct > 0 && now - storage_checked_ > took / 2;
  if (took < SyncTimes::kRecovered || !noticed_late) disk_watch_->on_sync(now, took);
}

void Runtime::on_hashed() {
  for (auto& one : hashing_.take()) node_->on_hashed(bus::now(), std::move(one), effects_);
}

void Runtime::on_file_results() {
  for (auto& one : files_.take()) node_->on_file_result(bus::now(), std::move(one), effects_);
}

void Runtime::on_metrics_wanted() {
  if (!metrics_->take_question()) return;
  const auto& bus = bus_->counters();
  const auto queue = storage_->queue();
  const auto space = lookout_.space();
  const host::Surroundings around{
      .published = bus.published,
      .unsent_peer = bus.unsent_peer,
      .unsent_client = bus.unsent_client,
      .wrong_frames = bus.malformed,
      .tapped = tap_->wanted(),
      .syncs = syncs_,
      .bytes_written = bytes_written_,
      .unsubmitted = unsubmitted_.size(),
      .storage_batches = queue.batches,
      .storage_bytes = queue.bytes,
      .disk_free = space.free,
      .disk_size = space.size,
      .connections = bus_->doors().client_connections,
      .log_lines_dropped = log_.dropped_lines(),
  };
  const Now now = bus::now();
  metrics_->answer({host::metrics(*node_, now, around), node_->ailment(now), node_->unready_reason(now)});
}

void Runtime::on_signal() {
  while (const int signal = signals_.take(log_)) {
    if (std::exchange(stopping_, true)) ::_exit(128 + signal);
    node_->on_drain(bus::now(), effects_);
  }
}

// ---- effects ----------------------------------------------------------------------------------------------------

void Runtime::carry_out() {
  node_->end_turn(bus::now(), effects_);
  // Starting a write on an idle disk takes as long as several sends, so the messages leave first, and the other voters
  // start their writes meanwhile. A busy disk gets the writes first, or they could miss its next sync.
  const bool disk_is_idle = settings_.durable && storage_->queue().batches == 0;
  disk_is_idle ? keep_life() : submit_writes();
  while (storage_->has_news()) {  // what the store has done already, one in memory always: what follows leaves with it
    on_storage();
    node_->end_turn(bus::now(), effects_);
    submit_writes();
  }
  storage_checked_ = bus::steady_now();
  carry_out_links();
  carry_out_sends();
  if (disk_is_idle) submit_writes();
  if (!effects_.payments.empty()) payments_.ask(bus::steady_now(), std::exchange(effects_.payments, {}));
  tell_people();
  if (effects_.exit) exit_ = std::move(effects_.exit);
  effects_.clear();
  for (const auto& client : unreachable_) node_->on_client_unreachable(bus::now(), client, effects_);
  // While the node forgets one of them, it can queue a later event for another.
  std::erase_if(effects_.clients, [this](const auto& send) { return unreachable_.contains(send.routing_id); });
  unreachable_.clear();
}

void Runtime::carry_out_links() {
  for (const auto& link : effects_.links) {
    if (!link.endpoints) {
      bus_->disconnect(link.peer);
      continue;
    }
    const auto& at = *link.endpoints;
    const auto connected = bus_->connect(link.peer, {.client = at.client, .peer = at.peer, .pub = at.pub});
    if (!connected) log_.warn("cannot connect to node " + hex(link.peer.value) + ": " + connected.error().message);
  }
  for (const auto& subscription : effects_.subscriptions) {
    if (subscription.wanted)
      bus_->subscribe(subscription.prefix);
    else
      bus_->unsubscribe(subscription.prefix);
  }
}

/// Before the node's first word to its groups, or first write for them, it stands on the disk which life said that.
void Runtime::keep_life() {
  if (effects_.overtaken) {
    if (auto kept = directory_.keep_verdict(*effects_.overtaken); !kept) log_.error(kept.error().message);
    effects_.overtaken.reset();
  }
  if (!std::exchange(effects_.takes_part, false)) return;
  if (auto kept = directory_.keep_life(); !kept) {
    exit_after_failed_write(kept.error());
    effects_.clear();
  }
}

void Runtime::submit_writes() {
  keep_life();
  if (storage_failed_) return;
  std::move(effects_.writes.begin(), effects_.writes.end(), std::back_inserter(unsubmitted_));
  effects_.writes.clear();
  if (unsubmitted_.empty()) return;
  std::vector<store::Operation> operations;
  operations.reserve(unsubmitted_.size());
  for (const auto& write : unsubmitted_) operations.push_back(write.operation);
  if (storage_->submit(unsubmitted_.back().ticket, std::move(operations))) unsubmitted_.clear();
}

void Runtime::send_to_clients() {
  for (auto& queued : effects_.clients) {
    const host::SendClient send = std::move(queued);  // The bus makes a copy, so each frame is freed at once.
    // A later event must not follow one that was dropped, or the watcher would not notice the gap.
    if (unreachable_.contains(send.routing_id)) continue;
    if (!bus_->send_client(send.routing_id, send.frame)) unreachable_.insert(send.routing_id);
    tap_->to_client(send.routing_id, send.frame);
  }
  effects_.clients.clear();
}

/// Answers first: they end a wait, and an ack that leaves with them seldom does.
void Runtime::carry_out_sends() {
  send_to_clients();
  for (const auto& publish : effects_.publishes)
    bus_->publish(BytesView(publish.topic.data(), publish.topic.size()), publish.frame);
  for (const auto& send : effects_.peers) {
    if (!bus_->send(send.to, send.frame)) lookout_.on_unsent(send.to);
    tap_->sent(send.to, send.frame);
  }
  for (const auto& endpoint : effects_.unused_seeds) bus_->forget_seed(endpoint);
  for (const auto& seed : effects_.seeds) {
    seeds_.send(*bus_, seed.endpoint, seed.frame);
    tap_->sent({}, seed.frame);
  }
  for (auto& password : effects_.hashing) hashing_.give(std::move(password));
  for (auto& task : effects_.file_tasks) files_.give(std::move(task));
  if (effects_.beacon_stretch) bus_->stretch_beacons(*effects_.beacon_stretch);
  if (effects_.beacon) {
    Bytes beacon = proofs_.sign(*std::move(effects_.beacon));
    machine_beacon_.set(beacon);
    bus_->announce(std::move(beacon));
  }
  if (effects_.beacon_now) bus_->send_beacon_now();
}

void Runtime::tell_people() {
  if (effects_.log_level) log_.set_level(*effects_.log_level);
  if (effects_.belongs_to)
    if (auto kept = directory_.keep_cluster(*effects_.belongs_to); !kept) log_.warn(kept.error().message);
  if (effects_.kill || effects_.freeze > Duration{}) process_faults_.take(bus::steady_now(), effects_);
  if (effects_.sync_delay) storage_->set_sync_delay(*effects_.sync_delay);
  if (effects_.sync_delay && disk_watch_) disk_watch_->set_sync_delay(*effects_.sync_delay);
  for (auto& note : effects_.notes) {
    const auto* replica = note.term ? nullptr : node_->replica(note.group);
    if (replica) note.term = replica->promised();
    if (note.kind) note.text = node_->with_names(note.text);
    log_.note(note, note.group ? node_->name_of(note.group) : std::string());
  }
  for (const auto& alarm : effects_.alarms) {
    std::string line = wire::with_code(alarm.text, alarm.code);
    if (effects_.exit && alarm.text == effects_.exit->reason)
      effects_.exit->reason = std::move(line);  // that is its last line
    else
      log_.error(line);
  }
}

}  // namespace gavel::node
