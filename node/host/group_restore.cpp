#include "node/host/group_restore.hpp"

#include <algorithm>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "node/directory/archives.hpp"
#include "node/directory/directory_checks.hpp"
#include "node/host/cut_off.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {

// ---- pieces -----------------------------------------------------------------------------------------------------

wire::Operated GroupRestore::take(Now now, BytesView client, const wire::RestorePiece& piece) {
  const auto answer = [&](bool done, std::string word) { return wire::Operated{piece.id, done, std::move(word)}; };
  const auto is_of = [&](const Restoration& one) {
    return one.whole.group == piece.group && one.whole.size == piece.size && one.whole.digest == piece.digest &&
           one.whole.force == piece.force;
  };
  if (!setup_.allow_restore)
    return answer(false, "this node does not accept restores. Restart it with --allow-restore (GAVEL_ALLOW_RESTORE)");
  auto at = all_.find(Bytes(client));
  // (A first piece that was lost on the way, or its answer, comes again.)
  const bool anew = at == all_.end() || !is_of(at->second) || at->second.stage == Stage::failed;
  if (piece.offset == 0 && anew) {
    if (auto objection = begin(now, client, piece); !objection.empty()) return answer(false, std::move(objection));
    at = all_.find(Bytes(client));
  }
  if (at == all_.end() || !is_of(at->second)) return answer(false, "the upload is out of order. Run the restore again");
  auto& one = at->second;
  if (one.stage != Stage::receiving) return answer(one.stage != Stage::failed, one.word);
  one.heard = now.at;
  if (piece.offset < one.state.size()) return answer(true, {});
  const bool fits = piece.offset == one.state.size() && piece.bytes && !piece.bytes->empty() &&
                    piece.bytes->size() <= one.whole.size - one.state.size();
  if (!fits) return answer(false, "the upload is out of order. Run the restore again");
  one.state += *piece.bytes;
  if (one.state.size() == one.whole.size) complete(now, one);
  return answer(one.stage != Stage::failed, one.word);
}

std::string GroupRestore::begin(Now now, BytesView client, const wire::RestorePiece& piece) {
  if (const auto former = all_.find(Bytes(client)); former != all_.end()) {
    if (former->second.under_way())
      return "this client is still restoring auction " + former->second.title + ": " + former->second.word;
    all_.erase(former);
  }
  std::erase_if(all_, [&](const auto& each) { return each.second.may_be_forgotten(now); });
  if (piece.size == 0 || piece.size > kMostBytes)
    return "cannot restore a state of " + std::to_string(piece.size) + " bytes: expected 1 to " +
           std::to_string(kMostBytes);
  if (all_.size() >= kMost || promised_bytes() + piece.size > kMostBytes)
    return "this node is busy with other restores. Try again later";
  Restoration one;
  one.whole = piece;
  one.whole.bytes = nullptr;
  one.heard = now.at;
  all_.emplace(Bytes(client), std::move(one));
  return {};
}

std::uint64_t GroupRestore::promised_bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& [client, one] : all_)
    if (one.stage == Stage::receiving || one.under_way()) bytes += one.whole.size;
  return bytes;
}

/// What came must be what was sent, an auction's, and of the auction that is to be restored.
void GroupRestore::complete(Now now, Restoration& one) {
  const Bytes state = std::exchange(one.state, {});
  if (digest_of(state) != one.whole.digest) return fail(one, "the upload is corrupt. Run the restore again");
  const auto* directory = placement_.current() ? placement_.directory() : nullptr;
  if (!directory)
    return fail(one, why_not_joined(now, setup_, replicas_, mesh_) + ". Run the restore again when the node is ready");
  const auto listed = listed_group(*directory, one.whole.group);
  if (!listed || listed->standing)
    return fail(one, "this cluster has no auction or sale in group " + print(one.whole.group));
  std::optional<std::uint64_t> identity;
  const Level level = replicas_.find(kDirectoryGroup)->replica->level();
  if (level >= kMarksRestores)
    identity = digest_of(std::to_string(setup_.seed) + " " + std::to_string(now.wall.micros)).value;
  auto restored = restored_group(setup_.services, listed->service, state, setup_.self.uid, now.wall, identity, level);
  if (!restored) return fail(one, "the state " + restored.error().message);
  const bool reopens = listed->ended && listed->service == ServiceKind::sale && placement_.keeps_archives();
  if (reopens ? restored->title != listed->title : restored->terms != listed->terms)
    return fail(one, "the backup of " + restored->title + " does not match the terms of " + listed->title + " (group " +
                         print(one.whole.group) + "). Check that you chose the right backup");
  if (reopens) {
    const auto* latest = summary_of(directory->state(), listed->group);
    if (!one.whole.force && (latest == nullptr || latest->card.archived != restored->archived))
      return fail(one,
                  "cannot restore sale " + listed->title + ": " +
                      (latest == nullptr ? "its archive is not in the file store yet, so the file cannot be checked"
                                         : "the file does not have its latest archive") +
                      ". Download that with gavel cluster backup " + listed->title +
                      ", or add --force to discard all changes since the file was made");
    one.terms = restored->terms;
  }
  for (const auto& [client, other] : all_)
    if (other.under_way() && other.title == listed->title)
      return fail(one, "auction " + listed->title + " is already being restored on this node: " + other.word);
  one.title = listed->title;
  one.opened = std::move(restored->group);
  one.voters = std::move(restored->voters);
  one.stage = one.whole.force || reopens ? Stage::asking : Stage::looking;
  one.heard = now.at;
  one.word = "checking that its group has lost its quorum";
}

void GroupRestore::fail(Restoration& one, std::string why) {
  one.stage = Stage::failed;
  one.state = {};
  one.opened = {};
  one.word = std::move(why);
}

// ---- what follows -----------------------------------------------------------------------------------------------

void GroupRestore::run(Now now, NodeEffects& effects) {
  for (auto& [client, one] : all_)
    if (one.under_way()) go_on(now, one, effects);
  std::erase_if(all_, [&](const auto& each) { return each.second.may_be_forgotten(now); });
}

void GroupRestore::go_on(Now now, Restoration& one, NodeEffects& effects) {
  const auto* directory = placement_.directory();
  const auto listed = listed_group(*directory, one.title);
  if (!listed) return fail(one, "auction " + one.title + " no longer exists");
  if (listed->group != one.whole.group) return found(now, one, *listed, effects);
  const directory::RestoreAuction command{one.title, setup_.self.uid, one.whole.group, one.terms};
  // (What was proposed may be taken all the same: this node's state is not the one that it will be decided by.)
  const bool proposed = proposals_.under_way(kDirectoryGroup, Proposals::About::restoration, one.whole.group.value);
  const auto objection = check_restoration(directory->state(), command);
  if (objection && ((listed->ended && one.terms.empty()) || !proposed)) return fail(one, objection->message);
  if (one.stage == Stage::looking) look(now, one, *listed, effects);
  if (one.stage != Stage::asking) return;
  one.word = "the metadata group has not accepted the restore yet. Check its leader with gavel status";
  proposals_.tell_directory(now, Proposals::About::restoration, one.whole.group.value, command, effects);
}

/// This node need not have served the former group: then it observes it meanwhile.
void GroupRestore::look(Now now, Restoration& one, const ListedGroup& listed, NodeEffects& effects) {
  placement_.reach(now, listed.group, effects);
  const auto* former = replicas_.find(listed.group);
  if (const Uid leader = former ? former->replica->leader(now.at) : Uid{})
    return fail(one, "auction " + listed.title + " is not lost: " + name_of(leader) + " is the leader of its group");
  const Duration least = kListened * setup_.options.suspicion;
  const std::string up = enough_that_are_up(one, listed);
  if (now.at - one.heard >= least && up.empty()) {
    one.stage = Stage::asking;
  } else if (now.at - one.heard > std::max(kPatience, 2 * least)) {
    fail(one, "auction " + listed.title + " has no leader, but may not be lost: " + up +
                  " are up. If they cannot recover it, repeat the restore with --force");
  }
}

std::string GroupRestore::enough_that_are_up(const Restoration& one, const ListedGroup& listed) const {
  const auto* former = replicas_.find(listed.group);
  std::vector<Uid> voters;
  if (former && !former->replica->blank())
    voters = former->replica->config().voters;
  else if (!listed.restored)  // else the backup may be of a group before that one
    voters = one.voters;
  std::string names;
  std::size_t up = 0;
  for (const Uid voter : voters) {
    const auto node = placement_.directory()->nodes().find(voter);
    if (node == placement_.directory()->nodes().end() || node->second.life != directory::Life::up) continue;
    ++up;
    names += (names.empty() ? "" : ", ") + node->second.name;
  }
  return 2 * up > voters.size() ? names : std::string();
}

std::string GroupRestore::name_of(Uid uid) const {
  const auto node = placement_.directory()->nodes().find(uid);
  return node == placement_.directory()->nodes().end() ? "node " + hex(uid.value) : node->second.name;
}

void GroupRestore::found(Now now, Restoration& one, const ListedGroup& listed, NodeEffects& effects) {
  const bool ours = listed.restored && listed.founders == std::vector<Uid>{setup_.self.uid} && !listed.ended;
  const auto* present = replicas_.find(listed.group);
  if (!ours || (present && !present->observer))
    return fail(
        one, "auction " + listed.title + " was moved to a new group by another restore, so this restore was cancelled");
  effects.notes.push_back({listed.group,
                           {},
                           "auction " + listed.title + " is restored on this node from a backup, up to log index " +
                               print(one.opened.filed) + "; group " + print(one.whole.group) + " is abandoned"});
  replicas_.found_from(now, listed.group, std::move(one.opened.recovered), effects);
  one.opened = {};
  one.stage = Stage::founded;
  one.heard = now.at;
  one.word = "resumed in group " + print(listed.group);
}

}  // namespace gavel::host
