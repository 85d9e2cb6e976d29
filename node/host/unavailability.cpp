#include "node/host/unavailability.hpp"

#include <algorithm>

#include "common/base/print.hpp"
#include "node/host/cut_off.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {
namespace {

constexpr const char* kCheckNetwork = "check the network";

/// The names of the nodes, sorted. A node that has restarted without a quorum may not know some of them.
std::vector<std::string> known_names(const std::vector<Uid>& uids, const DirectoryService* directory,
                                     const Mesh& mesh) {
  std::vector<std::string> names;
  for (const Uid uid : uids) {
    if (directory != nullptr && directory->nodes().contains(uid))
      names.push_back(directory->nodes().at(uid).name);
    else if (auto name = mesh.name_of(uid); !name.empty())
      names.push_back(std::move(name));
  }
  std::ranges::sort(names);
  return names;
}

/// "n1, n2 or n3"
std::string enumerate_names(const std::vector<std::string>& names, const std::string& conjunction) {
  std::string text;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i > 0) text += i + 1 == names.size() ? " " + conjunction + " " : ", ";
    text += names[i];
  }
  return text;
}

}  // namespace

std::string no_quorum_message(TimePoint now, const std::string& group, std::size_t voters, const std::vector<Uid>& down,
                              const DirectoryService* directory, const Mesh& mesh) {
  const std::size_t up = voters - down.size();
  const std::size_t needed = voters / 2 + 1 - up;
  const std::string state = group + " has no quorum: " + std::to_string(up) + " of " + std::to_string(voters) +
                            (up == 1 ? " replicas is up; " : " replicas are up; ");
  const auto names = known_names(down, directory, mesh);
  // A node that has lost its data runs under a new uid. Telling the operator to start it would not help.
  std::vector<std::string> empty;
  for (const auto* peer : mesh.joining(now))
    if (names.size() < down.size() || std::ranges::binary_search(names, peer->name)) empty.push_back(peer->name);
  std::ranges::sort(empty);
  if (!empty.empty())
    return state + enumerate_names(empty, "and") + " started without data and cannot vote; run `gavel health`";
  // A node that is cut off cannot tell whether the others run. An exit would have closed their connections.
  const auto is_silent = [&mesh](Uid uid) {
    const auto peer = mesh.peers().find(uid);
    return peer != mesh.peers().end() && peer->second.spoke && peer->second.lost < peer->second.heard;
  };
  if (names.size() == down.size() && std::ranges::all_of(down, is_silent))
    return group + " has no quorum: this node cannot reach " + enumerate_names(names, "or") +
           ", which may still be running; " + kCheckNetwork;
  const std::string text = state + "start ";
  if (names.size() < down.size()) return text + "at least " + std::to_string(needed) + " of the nodes that are down";
  if (needed == 1) return text + enumerate_names(names, "or");
  return text + (needed < names.size() ? "any " + std::to_string(needed) + " of " : "") + enumerate_names(names, "and");
}

std::string Unavailability::cause(Now now, GroupId group) const {
  const auto* hosted = replicas_.find(group);
  if (hosted != nullptr) {
    const auto& replica = *hosted->replica;
    if (replica.retakes_state() || (!replica.blank() && !hosted->machine().has_state()))
      return "the replica of " + label_of(group) + " on node " + setup_.name +
             " has failed because of a disk error or corrupt data; check that node's log";
    if (replica.leader(now.at)) return {};
  }
  auto words = no_quorum(now, group, hosted);
  if (words.empty()) return words;
  // Starting other nodes does not help a node that a restored cluster has left behind.
  auto cut_off = why_cut_off(now, setup_, replicas_, mesh_);
  return cut_off.kept_out ? std::move(cut_off.words) : std::move(words);
}

std::string Unavailability::slow_disks(Now now, GroupId group) const {
  if (!mesh_.any_disk_is_slow(now.at)) return {};
  std::vector<Uid> nodes;
  const auto* directory = placement_.directory();
  if (const auto* hosted = replicas_.find(group); hosted != nullptr && !hosted->replica->blank())
    nodes = hosted->replica->config().voters;
  else if (const auto listed = directory != nullptr ? listed_group(*directory, group) : std::nullopt)
    nodes = listed->members;
  if (std::ranges::find(nodes, setup_.self.uid) == nodes.end()) nodes.push_back(setup_.self.uid);
  std::vector<std::string> slow;
  for (const Uid uid : nodes)
    if (const Duration sync_time = mesh_.slow_sync_time(now.at, uid); sync_time > Duration{})
      slow.push_back(mesh_.name_of(uid) + " (" + std::to_string(sync_time / 1ms) + " ms per sync)");
  if (slow.empty()) return {};
  std::ranges::sort(slow);
  return (slow.size() == 1 ? "the disk is slow on " : "the disks are slow on ") + enumerate_names(slow, "and");
}

std::string Unavailability::no_quorum(Now now, GroupId group, const Hosted* hosted) const {
  if (hosted != nullptr && !hosted->replica->blank())
    return no_quorum_among(now, group, hosted->replica->config().voters);
  const auto* directory = placement_.directory();
  const auto listed = directory != nullptr ? listed_group(*directory, group) : std::nullopt;
  return listed && !listed->ended ? no_quorum_by_metadata(now, *listed, hosted) : std::string();
}

// The metadata group reassigns the replicas of dead nodes even when their group has no quorum. The replacements then
// stay empty and never vote, so `members` can look healthy while the group is not.
std::string Unavailability::no_quorum_by_metadata(Now now, const ListedGroup& listed, const Hosted* hosted) const {
  const bool waited = hosted != nullptr && now.at >= hosted->since + kSureAfter;
  // Without a metadata leader, a quiet learner knows nothing about other learners until it has observed their group.
  if (!waited && !listed.standing && replicas_.quiet() && !replicas_.find(kDirectoryGroup)->replica->leader(now.at))
    return {};
  if (waited && founders_still_vote(now, listed, *hosted)) return no_quorum_among(now, listed.group, listed.founders);
  if (auto words = no_quorum_among(now, listed.group, listed.members); !words.empty() || !waited) return words;
  std::vector<Uid> down;
  for (const auto& [uid, node] : placement_.directory()->nodes())
    if (is_down(now, uid)) down.push_back(uid);
  if (down.empty()) return {};
  return label_of(listed.group) + " has no quorum: its replicas have no leader; start the nodes that are down: " +
         enumerate_names(known_names(down, placement_.directory(), mesh_), "and");
}

/// True if every member that came after the founders is up and has acknowledged nothing, and so cannot be a voter.
bool Unavailability::founders_still_vote(Now now, const ListedGroup& listed, const Hosted& hosted) const {
  return std::ranges::all_of(listed.members, [&](Uid uid) {
    return listed.is_founded_by(uid) || (!is_down(now, uid) && !hosted.replica->acquaintance(uid).durable);
  });
}

std::string Unavailability::no_quorum_among(Now now, GroupId group, const std::vector<Uid>& voters) const {
  std::vector<Uid> down;
  std::ranges::copy_if(voters, std::back_inserter(down), [&](Uid uid) { return is_down(now, uid); });
  if (down.empty() || 2 * down.size() < voters.size()) return {};
  if (std::ranges::find(down, setup_.self.uid) != down.end())
    return label_of(group) + " has no quorum: the disk of " + setup_.name +
           " has failed; run `gavel health` for the cause and the fix";
  const auto words = no_quorum_message(now.at, label_of(group), voters.size(), down, placement_.directory(), mesh_);
  const bool all_exited = std::ranges::all_of(down, [this](Uid uid) { return has_exited(uid); });
  return all_exited || words.ends_with(kCheckNetwork) ? words : words + ", or " + kCheckNetwork;
}

bool Unavailability::is_down(Now now, Uid uid) const {
  if (uid == setup_.self.uid) return replicas_.storage_failed();
  if (has_exited(uid)) return true;
  const auto* metadata = replicas_.find(kDirectoryGroup);
  if (metadata == nullptr) return false;
  const Duration silence = std::max(kSureAfter, 2 * setup_.options.suspicion);
  return now.at > std::max(mesh_.heard(uid), metadata->since) + silence;
}

bool Unavailability::has_exited(Uid uid) const {
  const auto peer = mesh_.peers().find(uid);
  return peer != mesh_.peers().end() && peer->second.lost >= peer->second.heard;
}

std::string Unavailability::label_of(GroupId group) const {
  if (group == kDirectoryGroup) return kMetadataGroupLabel;
  const auto* directory = placement_.directory();
  const auto listed = directory != nullptr ? listed_group(*directory, group) : std::nullopt;
  if (!listed) return "group " + print(group);
  if (listed->standing) return "group " + listed->title;
  return (listed->service == ServiceKind::sale ? "sale " : "auction ") + listed->title;
}

}  // namespace gavel::host
