#include "node/gateway/house/archiver.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/file_messages.hpp"
#include "node/directory/archives.hpp"
#include "node/host/archive_task.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

constexpr Duration kArchiveSearchPause = 250ms;
constexpr Duration kLeadersHeadStart = 3s;
/// The pause between attempts doubles from 1 s to about four minutes.
constexpr unsigned kMaxPauseDoublings = 8;
/// After this many attempts, the sale's replicas evidently cannot reach the store, so other nodes fetch its state.
constexpr unsigned kAttemptsBeforeObserving = 3;

const directory::Sale* unstored_sale(const DirectoryState& metadata, GroupId group) {
  const auto* sale = has_current_copy(metadata, group) ? nullptr : sale_of(metadata, group);
  return sale != nullptr && sale->archived ? sale : nullptr;
}

}  // namespace

void Archiver::run(Now now, host::NodeEffects& effects) {
  if (!working_on_.empty() || !placement_.keeps_archives() || !placement_.caught_up(now.at)) return;
  const DirectoryState& metadata = placement_.directory()->state();
  if (now.at >= next_search_) {
    next_search_ = now.at + kArchiveSearchPause;
    report_revisions(metadata);
    find_unstored(now.at, metadata);
  }
  for (auto& [group, attempts] : unstored_)
    if (const auto* sale = attempts.next <= now.at ? unstored_sale(metadata, group) : nullptr)
      return attempt(now, *sale, attempts, effects);
}

void Archiver::propose(directory::StoredArchive record) {
  Bytes command = wire::encode_as<directory::Command>(directory::RecordArchive{std::move(record)});
  gathered_.add(kDirectoryGroup, {kUnansweredProposal, {wire::RequestKind::proposal, {}, {}, std::move(command)}});
}

void Archiver::report_revisions(const DirectoryState& metadata) {
  for (const auto& [group, hosted] : replicas_.all()) {
    if (summary_of(metadata, group) == nullptr || sale_of(metadata, group) == nullptr || hosted.observer) continue;
    const directory::StoredArchive& stored = metadata.archives.at(group);
    if (const auto revision = hosted.machine().archive_revision(); revision > stored.latest)
      propose({.sale = stored.sale, .group = group, .latest = revision});
  }
}

void Archiver::find_unstored(TimePoint at, const DirectoryState& metadata) {
  const Slot commit = replicas_.find(kDirectoryGroup)->replica->commit();
  if (std::exchange(searched_, commit) == commit) return;
  std::erase_if(unstored_, [&](const auto& entry) { return unstored_sale(metadata, entry.first) == nullptr; });
  for (const auto& [id, sale] : metadata.sales) {
    if (!sale.archived || has_current_copy(metadata, sale.group)) continue;
    const auto* hosted = replicas_.find(sale.group);
    const bool goes_first = hosted != nullptr ? hosted->replica->leads() : default_store_.is_first_node();
    unstored_.try_emplace(sale.group,
                          Attempts{goes_first || !metadata.file_store.current ? at : at + kLeadersHeadStart});
  }
}

void Archiver::attempt(Now now, const directory::Sale& sale, Attempts& attempts, host::NodeEffects& effects) {
  attempts.next = now.at + std::chrono::seconds(1U << std::min(attempts.made++, kMaxPauseDoublings));
  const DirectoryState& metadata = placement_.directory()->state();
  const auto& store = metadata.file_store.current;
  if (!store) {
    if (!default_store_.is_first_node()) return;
    const wire::Decoded<files::Response> failure(default_store_.take_failure());
    if (const auto* refused = failure.get_if<files::FileRefused>())
      effects.notes.push_back({{}, {}, refused->message, {}, true});
    return default_store_.create(effects);
  }
  if (attempts.made > kAttemptsBeforeObserving) placement_.reach(now, sale.group, effects);
  auto task = host::archive_task_for(setup_.services, metadata, sale);
  const auto* hosted = replicas_.find(sale.group);
  if (hosted != nullptr && hosted->serves() && hosted->machine().ending(sale.group)) {
    task->pack = [snapshot = hosted->replica->snapshot(), name = setup_.cluster, group = sale.group, now] {
      return wire::pack({name, now.wall, {{group, snapshot.slot, share(wire::encode(snapshot))}}});
    };
  } else if (hosted != nullptr) {
    attempts.next = std::min(attempts.next, now.at + setup_.observer_idle / 2);
  }
  if (task->known.is_outdated()) task->known.pieces.clear();
  working_on_ = sale.id;
  effects.file_tasks.push_back({.id = kTask,
                                .kind = host::FileTask::Kind::store_archive,
                                .store = *store,
                                .former = metadata.file_store.former,
                                .archive = std::move(task)});
}

void Archiver::on_result(Now now, const host::FileResult& result, host::NodeEffects& effects) {
  const std::string id = std::exchange(working_on_, {});
  if (result.archive) {
    // If this proposal is lost, the next attempt stores the sale again.
    propose(result.archive->record);
    TimePoint& next = unstored_.at(result.archive->record.group).next;
    next = std::max(next, now.at + kLeadersHeadStart);
    effects.notes.push_back({{}, {}, "copied the archived sale " + id + " to the file store"});
    return;
  }
  // It is normal that a node lacks the sale, or does not find a directory that is on another machine.
  const wire::Decoded<files::Response> response(result.response);
  if (const auto* refused = response.get_if<files::FileRefused>();
      refused && refused->problem == files::Problem::failed)
    effects.notes.push_back({{},
                             {},
                             "cannot copy the archived sale " + id + " to the file store: " + refused->message +
                                 ". This node keeps its copy and tries again",
                             {},
                             true});
}

}  // namespace gavel::gateway
