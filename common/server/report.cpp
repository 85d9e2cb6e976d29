#include "common/server/report.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <utility>

#include "common/hosting/exposition.hpp"

namespace gavel::server {

Json status_of(const group::Host& host, const group::Settings& settings) {
  constexpr std::array kRoles{"leader", "follower", "learner", "outside"};
  const auto status = host.status();
  Json members = Json::array();
  for (const auto& member : status.members)
    members.push_back({{"address", member.address},
                       {"role", kRoles.at(std::to_underlying(member.role))},
                       {"up", member.alive},
                       {"lag", member.is_lag_known ? Json(member.lag) : Json()},
                       {"diverged", member.diverged},
                       {"newest_version", member.newest_version}});
  return {{"group", settings.name},
          {"address", settings.self},
          {"leader", status.leader},
          {"term", status.term},
          {"log_index", status.applied.value},
          {"version", status.version},
          {"version_held_back_by", status.version_held_back_by},
          {"ready", host.unready_reason().empty()},
          {"trouble", host.trouble()},
          {"members", std::move(members)}};
}

std::string status_text(const Json& status) {
  const auto text = [](const Json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); };
  std::string out = std::format("{} in group '{}' is {}: term {}, log index {}, version {}", text(status.at("address")),
                                text(status.at("group")), status.at("ready") == true ? "ready" : "not ready",
                                text(status.at("term")), text(status.at("log_index")), text(status.at("version")));
  const char* separator = ", held back by ";
  for (const Json& address : status.at("version_held_back_by")) out += std::exchange(separator, ", ") + text(address);
  out += '\n';
  std::size_t width = 7;
  for (const Json& member : status.at("members")) width = std::max(width, text(member.at("address")).size());
  const auto row = [&](auto... cells) { out += std::format("{1:{0}}  {2:8}  {3:8}  {4:8}  {5}\n", width, cells...); };
  row("ADDRESS", "ROLE", "STATE", "LAG", "NEWEST VERSION");
  for (const Json& member : status.at("members")) {
    const char* state = member.at("diverged") == true ? "diverged" : "up";
    row(member.at("address") == "" ? "unknown" : text(member.at("address")), text(member.at("role")),
        member.at("up") == true ? state : "down", member.at("lag").is_null() ? "unknown" : text(member.at("lag")),
        member.at("newest_version") == 0 ? "unknown" : text(member.at("newest_version")));
  }
  if (status.at("trouble") != "") out += "Trouble: " + text(status.at("trouble")) + "\n";
  return out;
}

std::string metrics_of(const group::Host& host, const Logger& log) {
  const auto status = host.status();
  const auto counters = host.counters();
  host::Exposition out;
  const auto gauge = [&out](const std::string& name, std::string_view help, std::uint64_t value) {
    out.gauge("gavel_member_" + name, help);
    out.sample(value);
  };
  const auto counter = [&out](const std::string& name, std::string_view help, std::uint64_t value) {
    out.counter("gavel_member_" + name + "_total", help);
    out.sample(value);
  };
  const auto for_each_member = [&](const std::string& name, std::string_view help, auto field) {
    out.gauge("gavel_member_peer_" + name, help);
    for (const auto& member : status.members)
      if (!member.address.empty()) out.sample(std::uint64_t{member.*field}, {{"member", member.address}});
  };
  gauge("ready", "1 if this member can serve clients.", host.unready_reason().empty() ? 1 : 0);
  gauge("trouble", "1 if the status command reports trouble.", host.trouble().empty() ? 0 : 1);
  gauge("is_leader", "1 if this member is the leader.", status.leads ? 1 : 0);
  gauge("term", "The current term. It rises with each election.", status.term);
  gauge("applied_index", "The last log index that this member has applied.", status.applied.value);
  gauge("version", "The version of the service that is in force.", status.version);
  gauge("clients", "Network clients that this member serves.", counters.clients);
  counter("commands", "Commands received from clients, including retries.", counters.commands);
  counter("queries", "Queries received from clients, including retries.", counters.queries);
  counter("refused", "Requests of clients that were refused before they reached the log.", counters.refused);
  counter("written_bytes", "Bytes written to the disk.", counters.bytes_written);
  counter("snapshots_taken", "Snapshots that this member has taken.", counters.snapshots_taken);
  counter("snapshots_installed", "Snapshots received from another member.", counters.snapshots_installed);
  counter("log_lines_dropped", "Log lines dropped because stderr was not read in time.", log.dropped_lines());
  out.histogram("gavel_member_sync_seconds", "Duration of the disk's syncs.");
  out.sample(counters.syncs);
  using Member = group::HostStatus::Member;
  for_each_member("up", "1 if the member responds.", &Member::alive);
  out.gauge("gavel_member_peer_lag", "Log entries that the member is behind the most advanced one, if that is known.");
  for (const auto& member : status.members)
    if (!member.address.empty() && member.is_lag_known) out.sample(member.lag, {{"member", member.address}});
  for_each_member("diverged", "1 if the member's state is disputed or being replaced.", &Member::diverged);
  return out.take();
}

void ChangeLog::update(const group::Host& host, Logger& log) {
  const auto status = host.status();
  if (std::exchange(leader_, status.leader) != status.leader)
    leader_.empty() ? log.warn("this member has no leader") : log.info("the leader is " + leader_);
  std::map<std::string, bool> alive;
  // A replaced member has two rows for a while, so an address is up if either is.
  for (const auto& member : status.members)
    if (!member.address.empty() && (member.alive || alive_.contains(member.address)))
      alive[member.address] = alive[member.address] || member.alive;
  for (const auto& [address, is_up] : alive)
    if (const auto before = alive_.find(address); before != alive_.end() && before->second != is_up)
      is_up ? log.info("member " + address + " is up again") : log.warn("member " + address + " is down");
  alive_ = std::move(alive);
  if (const auto trouble = host.trouble(); std::exchange(trouble_, trouble) != trouble)
    trouble_.empty() ? log.info("the trouble is over") : log.warn("trouble: " + trouble_);
}

}  // namespace gavel::server
