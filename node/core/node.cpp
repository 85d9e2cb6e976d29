#include "node/core/node.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/hosting/records.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/core/node_parts.hpp"
#include "node/core/services.hpp"
#include "node/host/node_names.hpp"
#include "node/host/public_name.hpp"

namespace gavel::host {

// ---- life -------------------------------------------------------------------------------------------------------

Result<std::unique_ptr<Node>> Node::start(NodeSetup setup, const store::Image& kept, Now now, NodeEffects& effects) {
  // The directory is written last: without it, nothing was founded yet, and nothing of the rest ever counted.
  const bool cut_short = !kept.empty() && !kept.contains(kDirectoryGroup);
  if (cut_short && !(setup.bootstrap && setup.restore))
    return fail("the data directory contains " + std::to_string(kept.size()) +
                " groups from an interrupted restore; run the node with --bootstrap --restore and the backup again, or "
                "use another directory");
  if (setup.bootstrap && !kept.empty() && !cut_short)
    return fail("cannot bootstrap: the data directory already contains " + std::to_string(kept.size()) +
                " groups; start without --bootstrap to use this data, or bootstrap in an empty directory");
  RestoredCluster restored;
  if (setup.bootstrap && setup.restore) {
    auto planned =
        restored_cluster(setup.services, *setup.restore, setup.self.uid, drawn_cluster(setup), now.wall, setup.level);
    if (!planned) return fail("the backup " + planned.error().message);
    restored = *std::move(planned);
    setup.restore.reset();
  }
  auto parts = std::make_unique<Parts>(std::move(setup), now);
  parts->restored = std::move(restored);
  std::map<GroupId, order::Recovered> all;
  WallTime latest;
  parts->knows_no_cluster = !kept.empty() && !parts->setup.belongs_to;
  // A copy that was made before the node had any data is one too.
  const bool returns = kept.empty() ? !parts->setup.bootstrap && !parts->setup.lives.empty() : !cut_short;
  if (returns) parts->restart_check.expect_kept();
  for (const auto& [group, records] : kept) {
    if (cut_short) {
      parts->leftovers.push_back(group);
      continue;
    }
    auto recovered = hosting::recovered_from(records);
    if (!recovered) return fail("group " + print(group) + ": " + recovered.error().message);
    if (recovered->snapshot) latest = std::max(latest, recovered->snapshot->stamp);
    if (!recovered->entries.empty()) latest = std::max(latest, recovered->entries.back().entry.stamp);
    all.emplace(group, *std::move(recovered));
  }
  const WallTime served = parts->setup.served == WallTime{} ? latest : parts->setup.served;
  for (auto& [group, recovered] : all) {
    const auto& services = parts->setup.services;
    const auto machine_setup = parts->setup.machine_of(group);
    auto machine = group == kDirectoryGroup ? services.blank(ServiceKind::directory, machine_setup)
                   : recovered.snapshot     ? services.blank(recovered.snapshot->service, machine_setup)
                                            : services.unknown(machine_setup);
    if (!machine)
      return fail("group " + print(group) + " runs service " + std::to_string(recovered.snapshot->service) +
                  ", which this version does not support; use the version that wrote the data, or a newer one");
    // What it knows of time is when it last served.
    parts->replicas.start_member({now.at, served}, group, std::move(recovered), std::move(machine), effects);
  }
  if (const auto* directory = parts->replicas.find(kDirectoryGroup))
    parts->clock.begin_after(directory->replica->time({now.at, {}}));
  if (parts->setup.bootstrap)
    parts->found_at = now.at + parts->setup.found_wait;
  else if (!parts->replicas.find(kDirectoryGroup))
    parts->replicas.start_member(now, kDirectoryGroup, {}, directory_machine({}), effects);
  parts->restart_check.begin(now, effects);
  parts->mesh.set_returning(!parts->restart_check.takes_part());
  parts->mesh.announce(now, parts->member(), 0, effects);
  parts->settle(parts->clock.tell(now), effects);
  return std::unique_ptr<Node>(new Node(std::move(parts)));
}

Node::Node(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Node::~Node() = default;

// ---- events -----------------------------------------------------------------------------------------------------

void Node::on_peer_frame(Now machine, BytesView frame, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  auto& parts = *parts_;
  parts.counters.count_in(frame);
  const auto opened = wire::open(frame, parts.setup.cluster);
  if (!opened) {
    parts.on_refused(opened.error(), effects);
    return;
  }
  if (!parts.faults.hears(now, opened->envelope.from, frame, false)) return;
  parts.on_opened(now, *opened, effects);
  parts.settle(now, effects);
}

void Node::on_datagram(Now machine, BytesView datagram, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  auto& parts = *parts_;
  const auto opened = wire::open(datagram, parts.setup.cluster);
  if (!opened) {
    parts.on_refused(opened.error(), effects);
    return;
  }
  if (!parts.faults.hears(now, opened->envelope.from, datagram, true)) return;
  parts.on_datagram(now, *opened, effects);
  parts.settle(now, effects);
}

void Node::on_client_frame(Now machine, BytesView routing_id, BytesView frame, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->counters.count_in(frame);
  parts_->gateway.on_frame(now, routing_id, frame, effects);
  parts_->settle(now, effects);
}

void Node::on_client_unreachable(Now machine, BytesView routing_id, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->gateway.on_unreachable(routing_id);
  parts_->settle(now, effects);
}

void Node::on_durable(Now machine, DiskTicket upto, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->replicas.on_durable(now, upto, effects);
  parts_->settle(now, effects);
}

void Node::on_storage_failed(Now machine, const std::string& why, NodeEffects& effects) {
  on_storage_lost(
      machine,
      {wire::finding::kDiskFailed,
       "the disk failed: " + why +
           ". This node no longer acknowledges writes or leads groups, and its replicas move to other "
           "nodes. Repair the disk, or free at least 64 MiB. The node resumes when a test write succeeds. If it "
           "does not, restart the node"},
      effects);
}

void Node::on_storage_lost(Now machine, wire::Alarm alarm, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  effects.alarms.push_back(std::move(alarm));
  parts_->replicas.on_storage_failed(now, effects);
  parts_->settle(now, effects);
}

void Node::on_storage_note(Now machine, const std::string& note, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  effects.alarms.push_back({wire::finding::kLogWarning, note});
  parts_->settle(now, effects);
}

void Node::on_sync_time(Now machine, Duration sync_time, NodeEffects& effects) {
  parts_->mesh.report_sync_time(machine, sync_time, effects);
}

TimePoint Node::measure_delays(TimePoint now, NodeEffects& effects) { return parts_->delay_meter.run(now, effects); }

void Node::on_hashed(Now machine, Hashed hashed, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->gateway.on_hashed(now, std::move(hashed), effects);
  parts_->settle(now, effects);
}

void Node::on_file_result(Now machine, FileResult result, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->gateway.on_file_result(now, std::move(result), effects);
  parts_->settle(now, effects);
}

void Node::on_peer_lost(Now machine, Uid peer, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  ++parts_->counters.peers_lost;
  parts_->node_deaths.on_peer_lost(now, peer, effects);
  parts_->mesh.on_lost(now, peer);
  parts_->gateway.on_peer_lost(peer);
  parts_->replicas.step_all(now, order::PeerLost{peer}, effects);
  parts_->settle(now, effects);
}

void Node::on_tick(Now machine, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  if (parts_->found_at <= now.at) parts_->found_cluster(now, effects);
  parts_->hear_late(now, effects);
  parts_->gateway.push(now, effects);  // first: what the tick brings is fresh, and pushed as such
  if (parts_->restart_check.next_deadline() <= now.at) parts_->restart_check.run(now, effects);
  if (parts_->proposals.next_deadline() <= now.at) parts_->proposals.submit_gathered(now, effects);
  parts_->replicas.tick(now, effects);
  parts_->settle(now, effects);
}

void Node::on_drain(Now machine, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  if (parts_->drain_until != kNever) return;
  parts_->drain_until = now.at + parts_->setup.drain_limit;
  effects.notes.push_back({{}, {}, "draining: transferring leadership to other nodes"});
  parts_->replicas.set_draining(now, true, effects);
  parts_->gateway.leave(now, effects);
  parts_->settle(now, effects);
}

void Node::end_turn(Now machine, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->replicas.beat_along(now, effects);
  if (!parts_->gateway.anything_gathered() && !parts_->proposals.anything_due(now.at)) return;
  do {
    parts_->proposals.submit_gathered(now, effects);
    parts_->gateway.submit_gathered(now, effects);
    parts_->settle(now, effects);
  } while (parts_->proposals.anything_due(now.at) || parts_->gateway.has_reads_to_forward());
  parts_->gateway.send_gathered(effects);
}

void Node::on_payment(Now machine, const payment::Outcome& outcome, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->outboxes.on_payment(now, outcome, effects);
  parts_->settle(now, effects);
}

void Node::on_log_level(Now machine, LogLevel level, NodeEffects& effects) {
  const Now now = parts_->clock.tell(machine);
  parts_->replicas.set_log_level(now, level, effects);
  parts_->settle(now, effects);
}

void Node::add_seed(const std::string& seed) { parts_->mesh.add_seed(seed); }

TimePoint Node::next_deadline() const {
  const auto& parts = *parts_;
  TimePoint next = std::min(parts.replicas.next_deadline(), parts.upkeep_wakes_at);
  next = std::min({next, parts.found_at, parts.faults.next_deadline(), parts.gateway.next_push(),
                   parts.restart_check.next_deadline(), parts.proposals.next_deadline()});
  return parts.exiting ? next : std::min(next, parts.drain_until);
}

// ---- what can be seen -------------------------------------------------------------------------------------------

const NodeSetup& Node::setup() const { return parts_->setup; }

std::vector<GroupId> Node::groups() const {
  std::vector<GroupId> out;
  for (const auto& [group, hosted] : parts_->replicas.all()) out.push_back(group);
  return out;
}

const order::Replica* Node::replica(GroupId group) const {
  const auto* hosted = parts_->replicas.find(group);
  return hosted ? hosted->replica.get() : nullptr;
}

bool Node::observes(GroupId group) const {
  const auto* hosted = parts_->replicas.find(group);
  return hosted && hosted->observer;
}

const DirectoryService* Node::directory() const { return parts_->placement.directory(); }

const AuctionService* Node::auction(GroupId group) const {
  const auto* hosted = parts_->replicas.find(group);
  return hosted ? auction_in(hosted->replica->machine()) : nullptr;
}

const std::vector<wire::Alarm>& Node::alarms() const { return parts_->alarms; }
std::string Node::subject_of_payment(const std::string& key) const { return parts_->outboxes.subject_of_payment(key); }

wire::StatusReport Node::status(Now now) const { return parts_->report(parts_->clock.at(now.at)); }
wire::StatusReport Node::overview(Now now) const { return parts_->overview(parts_->clock.at(now.at)); }
std::optional<WallTime> Node::time(TimePoint at) const {
  const Now now = parts_->clock.at(at);
  return now.sure ? std::optional(now.wall) : std::nullopt;
}
Company Node::company(Now now) const { return parts_->company(now); }
ClusterId Node::cluster_id() const { return parts_->mesh.cluster(); }
std::optional<WallTime> Node::served(TimePoint at) const {
  auto until = time(at);
  if (!until) return {};
  for (const auto& [group, hosted] : parts_->replicas.all())
    if (has_closing(hosted)) until = std::min(*until, hosted.replica->served());
  return until;
}
void Node::on_sleep(Duration time) { parts_->clock.skip(time); }
void Node::skip(Duration time) {
  parts_->clock.skip(time);
  for (const auto& [group, hosted] : parts_->replicas.all()) hosted.replica->skip(time);
}
std::vector<std::string> Node::neighbours() const {
  std::vector<std::string> out;
  const auto* directory = replica(kDirectoryGroup);
  for (const auto& [uid, peer] : parts_->mesh.peers())
    if (directory && directory->config().is_voter(uid)) out.push_back(peer.endpoints.peer);
  return out;
}
LogLevel Node::log_level() const { return parts_->replicas.log_level(); }
const Counters& Node::counters() const { return parts_->counters; }

Node::Queues Node::queues() const {
  return {parts_->gateway.calls_under_way(), parts_->gateway.watches(), parts_->replicas.disk_tickets()};
}

std::string Node::name_of(GroupId group) const { return parts_->name_of(group); }

std::string Node::with_names(std::string_view note) const {
  return with_node_names(note, [this](Uid uid) {
    const std::string name = parts_->mesh.name_of(uid);
    const auto is_namesake = [&](const auto& peer) { return peer.first != uid && peer.second.name == name; };
    const bool shared =
        (uid != setup().self.uid && name == setup().name) || std::ranges::any_of(parts_->mesh.peers(), is_namesake);
    return shared && !name.empty() ? name + "(" + hex(uid.value) + ")" : name;
  });
}

std::map<Uid, std::string> Node::peer_names() const {
  std::map<Uid, std::string> names;
  if (const auto* metadata = parts_->placement.current() ? directory() : nullptr)
    for (const auto& [uid, node] : metadata->nodes())
      if (uid != setup().self.uid) names[uid] = node.name;
  return names;
}

std::string Node::ailment(Now now) const {
  if (parts_->replicas.storage_failed()) return "the disk failed";
  if (parts_->drain_until != kNever || parts_->gateway.leaving()) return "draining";
  for (const auto& [group, hosted] : parts_->replicas.all())
    if (hosted.replica->retakes_state())
      return public_name(directory(), group, name_of(group)) +
             " is unavailable on this node until its replica has been repaired";
  return leaderless(now);
}

std::string Node::unready_reason(Now now) const {
  if (parts_->replicas.storage_failed()) return "the disk failed";
  if (parts_->drain_until != kNever || parts_->gateway.leaving()) return "draining";
  if (!parts_->member() || !parts_->restart_check.takes_part()) return leaderless(now);
  if (!parts_->placement.settled(now.at))
    return parts_->date_check.trouble().empty() ? "directory has no leader" : parts_->date_check.trouble();
  return parts_->startup.obstacle();
}

std::string Node::leaderless(Now now) const {
  if (!parts_->member()) return "not a member of the cluster yet";
  if (!parts_->restart_check.takes_part()) return "waiting for other nodes to confirm that its data is current";
  for (const auto& [group, hosted] : parts_->replicas.all())
    if (!hosted.observer && hosted.replica->config().is_voter(setup().self.uid) && !hosted.replica->leader(now.at))
      return public_name(directory(), group, name_of(group)) + " has no leader";
  return {};
}

wire::ClientList Node::clients(Now now) const { return parts_->gateway.list(now); }

gateway::Guard& Node::guard() { return parts_->gateway.guard(); }
std::string_view Node::client_label(BytesView routing_id) const { return parts_->gateway.label_of(routing_id); }

std::string Node::overfull() const {
  for (const auto& [group, hosted] : parts_->replicas.all())
    if (const char* queue = hosted.replica->overfull(); queue && *queue) return "group " + print(group) + ": " + queue;
  return {};
}

}  // namespace gavel::host
