#include "node/core/node_parts.hpp"

#include <algorithm>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/remembered_names.hpp"
#include "common/wire/standstill.hpp"
#include "node/core/mail_watch.hpp"
#include "node/core/sale_alarms.hpp"

namespace gavel::host {

/// No cluster of that name was seen: this node becomes the first.
void Node::Parts::found_cluster(Now now, NodeEffects& effects) {
  found_at = kNever;
  effects.notes.push_back({kDirectoryGroup, {}, "bootstrapping cluster " + setup.cluster});
  for (auto& note : restored.notes) effects.notes.push_back({{}, {}, std::move(note)});
  for (const GroupId group : leftovers) replicas.clear_away(group, effects);
  for (auto& each : restored.groups) replicas.found_from(now, each.group, std::move(each.recovered), effects);
  if (const auto* directory = replicas.find(kDirectoryGroup))
    clock.begin_after(directory->replica->time({now.at, {}}));  // the backup may be of a cluster that was ahead
  const bool from_backup = !restored.groups.empty();
  ClusterId identity = std::exchange(restored, {}).cluster;
  if (!from_backup) {
    if (setup.level >= directory::IdentifyCluster::kSince) identity = drawn_cluster(setup);
    const wire::Config alone{{setup.self.uid}, {}};
    replicas.found(now, kDirectoryGroup, alone, setup.level,
                   directory_machine(identity, setup.setup_token, setup.require_accounts), effects);
  }
  if (identity) belong_to(now, identity, effects);
}

void Node::Parts::belong_to(Now now, ClusterId cluster, NodeEffects& effects) {
  kept_cluster = cluster;
  mesh.belong_to(cluster);
  effects.belongs_to = cluster;
  gateway.greet_again(now, effects);
}

void Node::Parts::leave_former_life(GroupId group, NodeEffects& effects) {
  if (std::exchange(exiting, true)) return;
  effects.exit =
      Exit{0,
           "cluster " + setup.cluster +
               " was restored from a backup while this node was offline, so this node's replica of " + name_of(group) +
               " is obsolete. The node archives its data and rejoins as a new node; no action is needed",
           true};
}

/// Another cluster on the same network is nothing to speak of; another version is, once.
void Node::Parts::on_refused(const wire::Refusal& refusal, NodeEffects& effects) {
  static constexpr std::size_t kMost = 16;
  counters.count(refusal.kind);
  if (refusal.kind != wire::RefusalKind::version || refused_versions.size() >= kMost) return;
  if (refused_versions.insert(refusal.message).second)
    effects.notes.push_back({{}, {}, "rejected a message from an incompatible node: " + refusal.message});
}

bool Node::Parts::refuses_program_of(Uid uid, NodeEffects& effects) {
  static constexpr std::size_t kMost = 16;
  if (!upgrades.is_behind(uid)) return false;
  ++counters.refused_behind;
  if (refused_behind.size() < kMost && refused_behind.insert(uid).second)
    effects.notes.push_back({{}, {}, words_for_program_of(uid), {}, true});
  return true;
}

std::string Node::Parts::words_for_program_of(Uid uid) const {
  return "node " + mesh.peers().at(uid).name + " (" + print(uid) +
         ") is ignored because it runs an older version than this cluster requires; upgrade it to the version that the "
         "other nodes run";
}

void Node::Parts::on_opened(Now now, const wire::Opened& opened, NodeEffects& effects) {
  const auto& envelope = opened.envelope;
  if (envelope.from == setup.self.uid || !envelope.from) {
    ++counters.refused_own_uid;
    return;
  }
  if (wire::is_passed(opened.kind)) return on_passed(now, opened, effects);
  if (!envelope.group) {
    const auto message = opened.body<wire::Discovery>();
    if (!message)
      ++counters.refused_malformed;
    else if (!on_return(now, {envelope.from, envelope.incarnation}, *message, effects))
      on_discovery(now, *message, envelope.from, effects);
    return;
  }
  auto message = opened.body<wire::OrderMessage>();
  if (!message) {
    ++counters.refused_malformed;
    return;
  }
  if (refuses_program_of(envelope.from, effects)) return;
  if (!mesh.believes(envelope.from)) {
    ++counters.refused_strangers;
    return;
  }
  const auto* hosted = knows_no_cluster ? replicas.find(envelope.group) : nullptr;
  if (hosted && is_of_former_life(*hosted->replica, *message)) return leave_former_life(envelope.group, effects);
  mesh.on_heard(now, envelope.from, envelope.incarnation);
  if (const auto* beat = std::get_if<wire::Beat>(&*message)) {
    rest_watch.on_beat(now.at, envelope.group, envelope.from, *beat, effects);
    // A report shows a joining node that there is a pool. Otherwise many joining nodes would flood each other.
    if (envelope.group == kDirectoryGroup && beat->rest > Duration{} && replicas.find(kDirectoryGroup) && !member())
      replicas.set_pooled(now, true, effects);
    if (replicas.quiet() && envelope.group == kDirectoryGroup && beat->role == wire::Role::leader)
      mesh.on_leader_beat(now.at);
  }
  if (!group_recovery.admits(now, envelope.group, envelope.from, *message, effects)) return;
  const wire::Member from{envelope.from, envelope.incarnation};
  if (!replicas.step(now, envelope.group, order::Received{from, *std::move(message)}, effects))
    ++counters.for_unhosted_group;
}

void Node::Parts::on_passed(Now now, const wire::Opened& opened, NodeEffects& effects) {
  const wire::Member from{opened.envelope.from, opened.envelope.incarnation};
  auto message = opened.body<wire::Passed>();
  if (!message) {
    ++counters.refused_malformed;
  } else if (!mesh.believes(from.uid)) {
    ++counters.refused_strangers;
  } else {
    mesh.on_heard(now, from.uid, from.incarnation);
    if (auto* job = std::get_if<wire::ForwardedJob>(&*message))
      job_forwarding.on_job(now, from, std::move(*job));
    else if (const auto* reply = std::get_if<wire::ForwardedJobReply>(&*message))
      outboxes.on_forwarded_reply(now, *reply, effects);
    else
      gateway.on_passed(now, from, *message, effects);
  }
}

void Node::Parts::on_datagram(Now now, const wire::Opened& opened, NodeEffects& effects) {
  if (opened.envelope.from == setup.self.uid && opened.envelope.incarnation == setup.self.incarnation) return;
  if (const auto message = opened.body<wire::Discovery>())
    on_discovery(now, *message, {}, effects);
  else
    ++counters.refused_malformed;
}

void Node::Parts::hear_late(Now now, NodeEffects& effects) {
  while (const auto held = faults.take_due(now)) {
    const auto opened = wire::open(held->frame, setup.cluster);
    GAVEL_CHECK(opened, "a frame that was held back was opened before");
    held->datagram ? on_datagram(now, *opened, effects) : on_opened(now, *opened, effects);
    settle(now, effects);
  }
}

bool Node::Parts::on_return(Now now, const wire::Member& from, const wire::Discovery& message, NodeEffects& effects) {
  const auto* question = std::get_if<wire::Returning>(&message);
  const auto* answer = std::get_if<wire::Remembered>(&message);
  if (!question && !answer) return false;
  if (!mesh.believes(from.uid)) {
    ++counters.refused_strangers;
    return true;
  }
  if (question) {
    restart_check.on_question(now, from, *question, effects);
    return true;
  }
  if (const auto why = restart_check.on_answer(now, from, *answer, effects); !why.empty())
    leave_as_copy("this node's data is stale: " + why, effects);
  else
    group_recovery.on_remembered(now, from.uid, *answer, effects);
  return true;
}

void Node::Parts::on_discovery(Now now, const wire::Discovery& message, Uid unicast_from, NodeEffects& effects) {
  const auto* beacon = std::get_if<wire::Beacon>(&message);
  if (!beacon && !unicast_from) {
    if (!std::holds_alternative<wire::Probe>(message)) return;
    effects.beacon_now = true;
    if (replicas.quiet()) {
      mesh.on_search();
      mesh.announce(now, member(), gateway.clients(), effects);
    }
    return;
  }
  if (std::holds_alternative<wire::Probe>(message)) return mesh.on_probe(now, unicast_from, effects);
  if (!beacon && !mesh.believes(unicast_from)) return;
  if (const auto* pong = std::get_if<wire::TellTime>(&message))
    if (delay_meter.on_response(now.at, unicast_from, *pong)) return;
  if (const auto* ask = std::get_if<wire::AskTime>(&message)) return clock.on(now.at, unicast_from, *ask, effects);
  if (const auto* told = std::get_if<wire::TellTime>(&message)) return clock.on(now.at, unicast_from, *told);
  const bool newcomer = !mesh.has_heard_of(beacon->uid) && beacon->uid != setup.self.uid;
  const auto contact = mesh.contact_with(beacon->uid);
  mesh.on_beacon(now, *beacon, unicast_from, effects);
  if (!restart_check.takes_part()) restart_check.on_beacon(now, mesh.contact_with(beacon->uid) > contact);
  if (newcomer && !replicas.quiet())
    effects.beacon_now = true;  // The peer then need not wait for this node's next beacon.
  if (found_at != kNever && beacon->member && beacon->uid != setup.self.uid) {
    found_at = kNever;
    exiting = true;
    effects.exit =
        Exit{2, "cluster '" + setup.cluster + "' already exists (node " + beacon->name + " at " + beacon->client +
                    "): start without --bootstrap to join it, or choose another name with --cluster"};
  }
}

// ---- what follows from an event -----------------------------------------------------------------------------------

void Node::Parts::settle(Now now, NodeEffects& effects) {
  static constexpr int kMostPasses = 4;  // what upkeep changes may ask for upkeep again
  deliver(now, effects);
  const bool let_in = mesh.returning() && restart_check.takes_part();  // the others are to know at once
  directory_changed = directory_changed || let_in;
  if (upkeep_slowed && (!has_no_work() || !effects.links.empty())) kept_up_until = now.at;
  for (int round = 0; round < kMostPasses && (directory_changed || kept_up_until <= now.at); ++round) {
    keep_up(now, effects);
    deliver(now, effects);
  }
  if (drain_until != kNever && !exiting) check_drained(now, effects);
  keep_alarms(effects);
}

/// Hands answers to those who submitted, and what changed to those who care.
void Node::Parts::deliver(Now now, NodeEffects& effects) {
  auto restarted = group_recovery.take_restarted();
  for (const GroupId group : integrity_watch.take_restarted()) restarted.push_back(group);
  for (const GroupId group : restarted) {
    proposals.forget(group);
    gateway.on_group_gone(now, group);
    restart_check.on_restarted(group);
    if (group == kDirectoryGroup) registration.begin_again();
  }
  for (auto& [group, answer] : replicas.take_answers()) {
    if ((answer.id.value & kProposalBit) == 0)
      gateway.on_answer(now, std::move(answer));
    else if (const auto key = proposals.on_answer(answer))
      outboxes.on_answer(now, *key, answer, effects);
  }
  for (const GroupId group : replicas.take_changed()) {
    directory_changed = directory_changed || group == kDirectoryGroup;
    gateway.on_group_changed(now, group, effects);
    outboxes.on_changed(now, group, effects);
  }
}

/// What is due now and then, and whenever the directory changed. It mostly goes with what wakes the node anyway: the
/// node wakes up for it alone a little later.
void Node::Parts::keep_up(Now now, NodeEffects& effects) {
  static constexpr Duration kUpkeep = 50ms;
  const bool changed = std::exchange(directory_changed, false);
  replicas.begin_upkeep(now, changed && placement.concerns_all_groups());
  const auto uses = [this](GroupId group) { return gateway.uses(group); };
  for (const GroupId group : placement.run(now, uses, effects)) {
    proposals.forget(group);
    gateway.on_group_gone(now, group);
  }
  bool is_registered = false;
  if (const auto* directory = placement.directory()) {
    if (directory->cluster() && directory->cluster() != kept_cluster) belong_to(now, directory->cluster(), effects);
    mesh.on_listed(now, directory->nodes(), replicas.find(kDirectoryGroup)->replica->held(), effects);
    mesh.set_unused(directory->auctions().empty() && directory->state().sales.empty());
    if (changed) rest_watch.on_directory(now, *directory, effects);
    keep_pool(now, effects);
    node_deaths.run(now, directory->nodes(), effects);
    if (!exiting) leave_if_unwanted(*directory, effects);
  }
  rest_watch.run(now, effects);
  keep_time(now, effects);
  if (const auto* directory = placement.current() ? placement.directory() : nullptr) {
    registration.run(now, *directory, effects);
    leader_tasks.run(now, *directory, effects);
    outboxes.run(now, *directory, effects);
    upgrades.run(now, *directory, effects);
    group_restore.run(now, effects);
    is_registered = registration.registered(*directory);
    replicas.set_draining(now, drain_until != kNever || registration.draining(*directory), effects);
  }
  restart_check.run(now, effects);
  mesh.set_returning(!restart_check.takes_part());
  mesh.announce(now, member(), gateway.clients(), effects);
  const bool is_settled = is_registered && placement.settled(now.at);
  mesh.run(now, is_settled, effects);
  startup.run(now.at, is_settled && member() && restart_check.takes_part() ? placement.directory() : nullptr);
  gateway.run(now, effects);
  backup_export.run(now);
  group_recovery.run(now, effects);
  if (group_standstills.due(now)) group_standstills.look(now, gateway.waited_for(), effects);
  if (load_told != gateway.clients()) {
    load_told = gateway.clients();
    replicas.step_all(now, order::SetLoad{load_told}, effects);
  }
  replicas.share_memory(now, effects);
  integrity_watch.run(now, effects);
  erasure.run(now, effects);
  for (const auto& [group, hosted] : replicas.in_upkeep()) {
    hosted.machine().write_out();
    if (hosted.replica->outlived())
      leave_as_copy("this node's data is stale: the log of " + name_of(group) +
                        " has entries from this node that its data directory lacks",
                    effects);
  }
  upkeep_slowed = has_no_work() && is_registered && now.sure && placement.settled(now.at) && !mesh.introducing(now.at);
  const Duration interval = upkeep_slowed ? std::clamp<Duration>(3 * replicas.pool_pace(), kUpkeep, 1s) : kUpkeep;
  kept_up_until = leader_tasks.next_deadline(now, interval);
  upkeep_wakes_at = leader_tasks.next_deadline(now, interval + interval / 2);
}

bool Node::Parts::has_no_work() const {
  return replicas.quiet() && replicas.all().size() == 1 && gateway.clients() == 0 && !replicas.storage_failed();
}

/// A cluster has a pool if it has more nodes than can vote. A restarted node knows that from its log before it has a
/// leader.
void Node::Parts::keep_pool(Now now, NodeEffects& effects) {
  const auto& replica = *replicas.find(kDirectoryGroup)->replica;
  const auto& config = replica.config();
  const bool large = config.voters.size() + config.learners.size() > directory::kMaxVoters;
  const bool joins_pool = replicas.quiet() && !member();
  replicas.set_pooled(now, joins_pool || large, effects);
  mesh.set_quiet(replicas.quiet() && member() ? &replica.config() : nullptr, effects);
}

void Node::Parts::keep_time(Now now, NodeEffects& effects) {
  ClusterClock::Keepers keepers;
  const auto* hosted = replicas.find(kDirectoryGroup);
  const auto* directory = placement.directory();
  if (hosted) {
    keepers.keeper = hosted->replica->leader(now.at);
    keepers.voters = hosted->replica->config().voters;
    // Who has just won the lead may not have applied yet what runs.
    const bool is_sure = keepers.keeper != setup.self.uid || leads_surely(*hosted->replica);
    keepers.open = !directory || !is_sure || anything_ends(*directory);
  }
  if (!clock.known())
    for (const auto& [group, other] : replicas.all())
      if (!other.observer && other.replica->config().is_voter(setup.self.uid))
        keepers.other_voters.push_back(other.replica->config().voters);
  clock.run(now.at, keepers, effects);
  date_check.run(now.at, clock.known(), effects);
  if (const Duration step = clock.take_false_downtime(now.at); step > Duration{})
    replicas.step_all(now, order::RetractDowntime{step}, effects);
}

void Node::Parts::leave_as_copy(std::string why, NodeEffects& effects) {
  if (exiting) return;
  exiting = true;
  effects.overtaken = why;
  why +=
      ". The data directory lacks votes or entries that this node has acknowledged, so the node cannot safely continue "
      "under its uid. If you have its latest data directory, start the node on that. Otherwise restart the node "
      "unchanged: with --if-damaged rejoin (the default) it moves the stale log aside and joins as a new node";
  if (restart_check.takes_part())
    why +=
        ". The node has already served requests from the stale data, so bids may be lost and replicas may differ: run "
        "`gavel cluster verify`";
  effects.alarms.push_back({wire::finding::kStaleData, why});
  effects.exit = Exit{1, std::move(why)};
}

/// The cluster knows it no longer, or knows a later life of it than this one.
void Node::Parts::leave_if_unwanted(const DirectoryService& directory, NodeEffects& effects) {
  if (registration.outdated(directory))
    return leave_as_copy("this node's data is stale, or another process is running on a copy of it: cluster " +
                             setup.cluster + " has seen this node start more often than its data directory records",
                         effects);
  std::string why;
  const bool removed = registration.removed(directory);
  if (removed)
    why = "this node was removed from cluster " + setup.cluster +
          " by an operator while it was offline; restart it to rejoin the cluster, or delete its data directory";
  else
    why = upgrades.objection();
  if (why.empty()) return;
  exiting = true;
  effects.alarms.push_back({removed ? wire::finding::kNodeRemoved : wire::finding::kVersionTooOld, why});
  effects.exit = Exit{1, std::move(why)};
}

void Node::Parts::check_drained(Now now, NodeEffects& effects) {
  const bool done = others_lead(now.at) && gateway.calls_under_way() == 0;
  if (!done && now.at < drain_until) return;
  exiting = true;
  effects.exit =
      Exit{0, done ? "drained" : "the drain timed out before all leadership transfers and requests had completed"};
}

/// Every group that this node is a voter of, and not the only one, is led by another, or cannot be led by anybody,
/// because too many are gone: nobody will miss this node.
bool Node::Parts::others_lead(TimePoint at) const {
  const auto& all = replicas.all();
  return std::all_of(all.begin(), all.end(), [&](const auto& entry) {
    const auto& replica = *entry.second.replica;
    const auto& voters = replica.config().voters;
    const bool votes = !entry.second.observer && !replica.held() && replica.config().is_voter(setup.self.uid);
    if (!votes || voters.size() == 1) return true;
    const Uid leader = replica.leader(at);
    if (leader && leader != setup.self.uid) return true;
    const auto there = std::count_if(voters.begin(), voters.end(), [&](Uid uid) {
      return uid == setup.self.uid || mesh.heard(uid) + setup.options.suspicion > at;
    });
    return 2 * static_cast<std::size_t>(there) <= voters.size();
  });
}

/// Alarms stay in the status; each is kept once.
void Node::Parts::keep_alarms(const NodeEffects& effects) {
  static constexpr std::size_t kMost = 64;
  for (const auto& alarm : effects.alarms)
    if (alarms.size() < kMost && std::ranges::find(alarms, alarm.text, &wire::Alarm::text) == alarms.end())
      alarms.push_back(alarm);
}

bool Node::Parts::member() const {
  const auto* directory = replicas.find(kDirectoryGroup);
  return directory && directory->replica->config().is_member(setup.self.uid);
}

std::string Node::Parts::name_of(GroupId group) const {
  if (group == kDirectoryGroup) return "directory";
  const auto* hosted = replicas.find(group);
  if (auto title = hosted ? hosted->machine().title() : std::string(); !title.empty()) return title;
  const auto* directory = placement.directory();
  const auto listed = directory ? listed_group(*directory, group) : std::nullopt;
  return listed ? listed->title : std::string();
}

wire::StatusReport Node::Parts::report(Now now) const {
  auto out = overview(now);
  for (const auto& [group, hosted] : replicas.all()) out.groups.push_back(hosted.replica->status(now.at));
  delay_meter.add_counters(now.at, out.counters);
  if (!placement.settled(now.at))
    for (const auto& [uid, name] : setup.remembered_names)
      out.counters.push_back({std::string(wire::kPeerUidCounter) + name, uid.value});
  return out;
}

std::vector<wire::Alarm> Node::Parts::current_alarms(Now now) const {
  namespace finding = wire::finding;
  auto out = alarms;
  const auto add = [&](const char* code, std::string text) {
    if (!text.empty()) out.push_back({code, std::move(text)});
  };
  for (const Uid uid : refused_behind)
    if (upgrades.is_behind(uid)) add(finding::kVersionTooOld, words_for_program_of(uid));
  if (const auto* metadata = replicas.find(kDirectoryGroup);
      metadata && metadata->serves() && metadata->replica->level() < kOldestServedLevel)
    add(finding::kAlarm, "accepts no changes until the data is upgraded; start every node with the new release");
  for (const GroupId group : group_standstills.groups()) add(finding::kStalled, wire::standstill_alarm(name_of(group)));
  mesh.add_alarms(now.at, out);
  restart_check.add_alarms(now.at, out);
  integrity_watch.add_alarms(out);
  if (setup.more_alarms) setup.more_alarms(out);
  outboxes.add_alarms(out);
  if (auto text = gateway.missing_font(now.at); !text.empty())
    out.push_back({.code = finding::kFontMissing, .text = std::move(text), .notice = true});
  for (const auto& [group, hosted] : replicas.all()) {
    add_mail_alarms(*hosted.replica, now, out);
    add_sale_alarms(hosted, now, std::max(started, gateway.web_server_heard()), out);
  }
  add(finding::kClockUnconfirmed, date_check.trouble());
  add(finding::kClockOffset, clock.trouble());
  add(finding::kFaultsInjected, faults.summary());
  return out;
}

wire::StatusReport Node::Parts::overview(Now now) const {
  wire::StatusReport out;
  out.node = setup.self.uid;
  out.incarnation = setup.self.incarnation;
  out.name = setup.name;
  out.version = setup.version;
  out.uptime = now.at - started;
  out.clients = gateway.clients();
  out.room = setup.room;
  out.slots = setup.slots;
  out.draining = gateway.leaving();
  out.coded_alarms = current_alarms(now);
  for (const auto& alarm : out.coded_alarms)
    if (!alarm.notice) out.alarms.push_back(alarm.text);
  out.clock_offset = clock.error_of_machine().value_or(Duration{});
  out.former_uids = setup.retired;
  for (const auto* peer : mesh.joining(now.at)) out.joining.push_back(peer->endpoints.client);
  out.counters = counters.list();
  out.level = setup.level;
  if (clock.known()) out.time = now.wall;
  if (setup.more_counters) setup.more_counters(out.counters);
  return out;
}

/// Beacons come every second, and those who are members beat more often.
Company Node::Parts::company(Now now) const {
  static constexpr Duration kRecent = 5s;
  static constexpr std::size_t kScheme = 6;  // "tcp://"
  Company out;
  out.member = member();
  for (const auto& [uid, peer] : mesh.peers()) {
    ++out.known;
    const TimePoint heard = mesh.heard(uid);
    if (now.at > heard + kRecent) continue;
    ++out.heard;
    if (peer.introduced && now.at < heard + 2s)
      out.callers.push_back({uid, peer.name, peer.endpoints.client.substr(peer.endpoints.client.rfind('/') + 1)});
    if (peer.introduced)
      ++out.spoken;
    else if (peer.endpoints.client.size() > kScheme)
      out.unreached = peer.name + " at " + peer.endpoints.client.substr(kScheme);
  }
  if (const auto* directory = replicas.find(kDirectoryGroup); directory && out.member) {
    const auto& config =
        directory->replica->config();  // known before a leader lets a node that restarted apply anything
    out.known = std::max(out.known, config.voters.size() + config.learners.size() - 1);
  }
  return out;
}

}  // namespace gavel::host
