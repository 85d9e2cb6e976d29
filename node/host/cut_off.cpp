#include "node/host/cut_off.hpp"

#include <algorithm>

#include "common/wire/archive.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/unavailability.hpp"

namespace gavel::host {
namespace {

bool is_heard(Now now, const Mesh& mesh, Uid uid) { return now.at <= mesh.heard(uid) + kSureAfter; }

}  // namespace

CutOff why_cut_off(Now now, const NodeSetup& setup, const Replicas& replicas, const Mesh& mesh) {
  const auto* hosted = replicas.find(kDirectoryGroup);
  if (!hosted || hosted->replica->blank() || hosted->replica->leader(now.at) || now.at < hosted->since + kSureAfter)
    return {};
  const auto& voters = hosted->replica->config().voters;
  std::vector<Uid> down;
  std::ranges::copy_if(voters, std::back_inserter(down),
                       [&](Uid uid) { return uid != setup.self.uid && !is_heard(now, mesh, uid); });
  if (2 * down.size() < voters.size()) return {};
  // Of a cluster that was restored itself, what is left may as well be the later one of the two.
  const bool restored = wire::went_on_from_backup({}, hosted->replica->last());
  if (auto words = restored ? std::string() : mesh.kept_out(now.at); !words.empty()) return {std::move(words), true};
  const auto* directory = service_in<DirectoryService>(hosted->replica->machine());
  return {no_quorum_message(now.at, kMetadataGroupLabel, voters.size(), down, directory, mesh)};
}

std::string why_not_joined(Now now, const NodeSetup& setup, const Replicas& replicas, const Mesh& mesh) {
  if (auto cut_off = why_cut_off(now, setup, replicas, mesh); !cut_off.words.empty()) return std::move(cut_off.words);
  const std::string joining = "this node is still joining its cluster";
  const auto* hosted = replicas.find(kDirectoryGroup);
  if (!hosted || !hosted->replica->blank() || now.at < hosted->since + kSureAfter) return joining;
  std::string heard;
  for (const auto& [uid, peer] : mesh.peers())
    if (peer.member && is_heard(now, mesh, uid)) heard += (heard.empty() ? "" : ", ") + peer.name;
  if (heard.empty()) return joining;
  return joining + ": it receives messages from " + heard +
         ", but no leader has admitted it. Either the cluster has no quorum, or it cannot reach this node; to find "
         "out, "
         "run `gavel health` against one of its members";
}

}  // namespace gavel::host
