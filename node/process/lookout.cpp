#include "node/process/lookout.hpp"

#include <sys/statvfs.h>

#include <algorithm>
#include <format>
#include <system_error>
#include <thread>
#include <utility>

#include "common/base/print.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {
namespace {

constexpr Duration kLookAgain = 1s;
constexpr int kLooksADisk = 5;  // one look at the disk for so many others
/// A node that starts, or a network that heals, needs a moment.
constexpr Duration kPatience = 5s;
constexpr std::size_t kMostObjections = 16;
/// Nodes send a beacon a second.
constexpr Duration kObjectionGone = 5s;
/// Longer than it takes to say that it is over.
constexpr Duration kOverAgain = 15s;
constexpr Duration kOneWayGone = 3s;
constexpr std::size_t kScheme = 6;  // "tcp://"

Lookout::Space space_of(const std::string& path) {
  struct statvfs found {};
  if (::statvfs(path.c_str(), &found) != 0) return {};
  return {std::uint64_t{found.f_bavail} * found.f_frsize, std::uint64_t{found.f_blocks} * found.f_frsize};
}

std::string megabytes(std::uint64_t bytes) { return std::to_string(bytes >> 20U) + " MiB"; }

}  // namespace

void Conditions::update(TimePoint now, const char* code, const std::string& what, std::string text) {
  const auto said = said_.find(what);
  if (!text.empty()) {
    if (said == said_.end()) log_.warn(wire::with_code(text, code));
    said_[what] = {{code, std::move(text)}, now};
  } else if (said != said_.end()) {
    said->second.alarm.text.clear();
    if (now < said->second.held + kOver) return;
    log_.info("resolved: " + what);
    said_.erase(said);
  }
}

void Conditions::add_to(std::vector<wire::Alarm>& alarms) const {
  for (const auto& [what, condition] : said_)
    if (!condition.alarm.text.empty()) alarms.push_back(condition.alarm);
}

bool is_little(const Lookout::Space& space) {
  constexpr std::uint64_t kLeast = 64U << 20U;
  constexpr std::uint64_t kMost = 1U << 30U;
  return space.size > 0 && space.free < std::clamp(space.size / 20, kLeast, kMost);
}

Lookout::Lookout(const Settings& settings, const Sightings& sightings, Log& log)
    : settings_(settings),
      sightings_(sightings),
      seeds_(settings.seeds),
      door_(settings.keys.empty() ? 0 : keys::lock_of(settings.keys.front()).door),
      log_(log),
      conditions_(log),
      space_(space_of(settings.data_directory)) {}

void Lookout::look(Now now, const host::Node& node, const bus::Bus& bus) {
  next_ = now.at + kLookAgain;
  conditions_.update(now.at, wire::finding::kAddressUnreachable, "this node has lost its address", lost_address_);
  look_for_company(now, node, bus);
  look_at_disk(now);
  machine_findings_.refresh();
  look_at_objections(now.at);
  look_at_outsiders(now.at, node.cluster_id());
  const auto doors = bus.doors();
  conditions_.update(now.at, wire::finding::kConnectionLimit, "connection limit reached",
                     !doors.clients_wait
                         ? ""
                         : "new clients must wait for a connection: " + std::to_string(doors.client_connections) +
                               " are open, " + std::to_string(node.overview(now).clients) +
                               " of them by clients, and the open-file limit allows no more; raise it (ulimit -n, or "
                               "LimitNOFILE= in systemd)");
}

bool Lookout::is_alone(TimePoint now) const { return alone_since_ != kNever && now >= alone_since_ + kPatience; }

void Lookout::on_objection(TimePoint now, const std::string& node, std::string why) {
  if (objections_.size() < kMostObjections || objections_.contains(node)) objections_[node] = {std::move(why), now};
}

void Lookout::add_seed(const std::string& seed) {
  if (std::find(seeds_.begin(), seeds_.end(), seed) == seeds_.end()) seeds_.push_back(seed);
}

void Lookout::look_at_objections(TimePoint now) {
  std::erase_if(objections_, [&](auto& entry) {
    auto& [node, objection] = entry;
    const bool gone = now > objection.heard + kObjectionGone;
    conditions_.update(now, wire::finding::kKeyMismatch, "the keys of " + node + " and this node differ",
                       gone ? std::string() : objection.why);
    return now > objection.heard + 2 * kObjectionGone + kOverAgain;
  });
}

/// Another team may use the same cluster name on this network. That does no harm, so it is a notice and not an alarm.
void Lookout::look_at_outsiders(TimePoint now, ClusterId own) {
  constexpr std::size_t kMostNamed = 4;
  constexpr std::size_t kMostLogged = 64;
  std::string nodes;
  std::size_t count = 0;
  bool is_news = false;
  for (const auto& other : sightings_.recent(now)) {
    if (!other.is_outsider(own)) continue;
    if (logged_outsiders_.size() < kMostLogged && logged_outsiders_.insert(other.uid).second) is_news = true;
    if (++count <= kMostNamed)
      nodes += std::format("{}node {} at {}", count == 1 ? "" : ", ", other.name,
                           other.endpoint.substr(other.endpoint.rfind('/') + 1));
  }
  outsiders_notice_ = {.code = wire::finding::kKeyMismatch, .text = {}, .group = {}, .notice = true};
  if (count == 0) return;
  outsiders_notice_.text = std::format(
      "ignores nodes that use the cluster name '{}' with another key, and are not members: {}{}. Another team's "
      "cluster does no harm. If they are yours, all nodes need the same join code (in .node/join-code) or the same "
      "--key FILE",
      settings_.cluster, nodes, count > kMostNamed ? std::format(" and {} more", count - kMostNamed) : "");
  if (is_news) log_.info(wire::with_code(outsiders_notice_.text, wire::finding::kKeyMismatch));
}

void Lookout::look_for_company(Now now, const host::Node& node, const bus::Bus& bus) {
  const Reach reach{settings_.cluster,
                    bus.endpoints().client.substr(kScheme),
                    bus.beacon_address(),
                    seeds_,
                    door_,
                    sightings_.other_clusters(now.at, settings_.cluster, node.cluster_id())};
  const auto company = node.company(now);
  look_at_callers(now.at, company, reach);
  std::string why = isolation(company, reach);
  if (!why.empty() && !lost_address_.empty()) why = "cannot reach the other nodes, because it has lost its address";
  const bool uninvited = company.member && company.known == 0 && !invited_;
  if (why.empty() && !uninvited) {
    alone_since_ = kNever;
  } else if (alone_since_ == kNever) {
    alone_since_ = now.at;
  }
  const bool long_enough = is_alone(now.at);
  const std::string condition = "this node is isolated";
  if (!conditions_.is_logged(condition)) {
    warned_without_beacons_ = reach.other_clusters.empty();
  } else if (long_enough && !why.empty() && !reach.other_clusters.empty() &&
             std::exchange(warned_without_beacons_, false)) {
    log_.warn(wire::with_code(why, wire::finding::kIsolated));
  }
  conditions_.update(now.at, wire::finding::kIsolated, condition, long_enough ? std::move(why) : std::string());
  if (!long_enough || !uninvited) return;
  invited_ = true;
  log_.info(invitation(reach));
}

/// A node that advertises this node's own address counts too: messages to it are sent, but arrive here.
void Lookout::look_at_callers(TimePoint now, const host::Company& company, const Reach& reach) {
  const auto unsent = std::exchange(unsent_, {});
  for (const auto& caller : company.callers) {
    if (!unsent.contains(caller.uid) && caller.address != reach.clients) continue;
    if (one_way_.size() >= kMostObjections && !one_way_.contains(caller.uid)) continue;
    auto& entry = one_way_.try_emplace(caller.uid, OneWay{caller, now, now}).first->second;
    if (now > entry.seen + kOneWayGone) entry.since = now;
    if (!caller.address.empty()) entry.caller = caller;
    entry.seen = now;
  }
  std::erase_if(one_way_, [&](const auto& item) {
    const OneWay& entry = item.second;
    const bool applies = now <= entry.seen + kOneWayGone && entry.seen >= entry.since + kPatience;
    conditions_.update(now, wire::finding::kAddressUnreachable,
                       "cannot reach " + entry.caller.name + " (" + hex(entry.caller.uid.value) + ")",
                       applies ? unreachable_caller(entry.caller, reach) : std::string());
    return now > entry.seen + kOneWayGone + kOverAgain;
  });
}

void Lookout::look_at_disk(Now now) {
  if (answer_.valid() && answer_.wait_for(0s) == std::future_status::ready) space_ = answer_.get();
  if (!answer_.valid() && looks_++ % kLooksADisk == 0) {
    std::promise<Space> promise;
    auto answer = promise.get_future();
    try {
      std::thread([promise = std::move(promise), path = settings_.data_directory]() mutable {
        promise.set_value(space_of(path));
      }).detach();
      answer_ = std::move(answer);
    } catch (const std::system_error&) {  // no more threads: the next time, perhaps
    }
  }
  conditions_.update(now.at, wire::finding::kDiskSpaceLow, "low disk space",
                     !is_little(space_) || !settings_.durable
                         ? ""
                         : settings_.data_directory + " has " + megabytes(space_.free) + " of " +
                               megabytes(space_.size) +
                               " left; free some space, because a node with a full disk stops acknowledging writes");
}

}  // namespace gavel::node
