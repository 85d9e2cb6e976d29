#include "node/gateway/house/archive_cache.hpp"

#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/file_messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/directory/archives.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {

const directory::Sale* ArchiveCache::archived_sale(GroupId group) const {
  const auto* sale = placement_.keeps_archives() ? sale_of(placement_.directory()->state(), group) : nullptr;
  return sale != nullptr && sale->archived ? sale : nullptr;
}

const Photo* ArchiveCache::cover_of(GroupId group) const {
  const auto* summary = archived_sale(group) != nullptr ? summary_of(placement_.directory()->state(), group) : nullptr;
  if (summary == nullptr) return nullptr;
  const auto& cover = summary->card.cover;
  return cover ? &*cover : nullptr;
}

ArchiveCache::Found ArchiveCache::find(TimePoint at, GroupId group, host::NodeEffects& effects) {
  const auto* sale = archived_sale(group);
  if (sale == nullptr) return {.failed = true};
  const DirectoryState& metadata = placement_.directory()->state();
  if (const auto known = entries_.find(group); known != entries_.end()) {
    Entry& entry = known->second;
    if (!entry.archive) return {.failed = entry.expires != kNever};
    const auto stored = metadata.archives.find(group);
    if (stored == metadata.archives.end() || entry.archive->record.revision >= stored->second.revision) {
      entry.expires = at + kKeepUnused;
      return {entry.archive.get()};
    }
  }
  if (loads_ >= kMaxLoads) return {};
  ++loads_;
  entries_[group] = {};
  effects.file_tasks.push_back({.id = kTaskBit + group.value,
                                .kind = host::FileTask::Kind::load_archive,
                                .store = metadata.file_store.current.value_or(files::Location()),
                                .former = metadata.file_store.former,
                                .archive = host::archive_task_for(setup_.services, metadata, *sale)});
  return {};
}

Bytes ArchiveCache::answer_from_card(const wire::Call& call) const {
  const Photo* cover = cover_of(call.group);
  if (cover == nullptr) return {};
  const wire::Decoded<sale::Question> outer(call.body);
  const auto* query = outer.get_if<sale::Query>();
  if (query == nullptr) return {};
  const wire::Decoded<sale::Question> inner(query->question);
  const auto* ask = inner.get_if<sale::AskPhoto>();
  if (ask == nullptr || (ask->hash != cover->hash && !cover->has_file(ask->hash))) return {};
  return wire::encode_as<sale::Answer>(sale::PhotoFound{*cover});
}

std::optional<ArchiveCache::Finished> ArchiveCache::try_read(TimePoint at, Read& read, host::NodeEffects& effects) {
  const auto [archive, failed] = find(at, read.call.group, effects);
  if (archive == nullptr) {
    if (!failed && at < read.since + kMaxWait) return {};
    return Finished{std::move(read)};
  }
  order::Answered answer{read.id, wire::AnswerStatus::ok, archive->slot, {}, {}};
  answer.body = archive->machine->query(read.call.body);
  return Finished{std::move(read), std::move(answer)};
}

std::optional<ArchiveCache::Finished> ArchiveCache::take(Read read, host::NodeEffects& effects) {
  order::Answered answer{read.id, wire::AnswerStatus::ok, {}, {}, {}};
  answer.body = answer_from_card(read.call);
  if (!answer.body.empty()) return Finished{std::move(read), std::move(answer)};
  auto finished = try_read(read.since, read, effects);
  if (!finished) waiting_.push_back(std::move(read));
  return finished;
}

bool ArchiveCache::on_result(TimePoint at, const host::FileResult& result, host::NodeEffects& effects) {
  if (result.id / kTaskBit != 1) return false;
  const GroupId group{result.id - kTaskBit};
  --loads_;
  if (result.archive) make_room(result.archive->bytes);
  entries_[group] = {result.archive, at + (result.archive ? kKeepUnused : kKeepFailure)};
  const wire::Decoded<files::Response> response(result.response);
  const auto* refused = response.get_if<files::FileRefused>();
  if (const auto* sale = archived_sale(group); sale && refused && refused->problem == files::Problem::failed)
    effects.notes.push_back(
        {{},
         {},
         "cannot read the archived sale " + sale->id + ": " + refused->message + ". Run: gavel files verify",
         {},
         true});
  return true;
}

void ArchiveCache::make_room(std::size_t bytes) {
  std::multimap<TimePoint, GroupId, std::greater<>> latest_first;
  for (const auto& [group, entry] : entries_)
    if (entry.archive) latest_first.emplace(entry.expires, group);
  std::size_t sales = 1;
  for (const auto& [expires, group] : latest_first) {
    bytes += entries_.at(group).archive->bytes;
    // The sale that was used last always stays, so that two large sales do not keep evicting each other.
    if (++sales > 2 && bytes > kMaxBytes) entries_.erase(group);
  }
}

std::vector<ArchiveCache::Finished> ArchiveCache::run(TimePoint at, host::NodeEffects& effects) {
  std::vector<Finished> all;
  for (Read& read : std::exchange(waiting_, {})) {
    if (auto finished = try_read(at, read, effects))
      all.push_back(*std::move(finished));
    else
      waiting_.push_back(std::move(read));
  }
  std::erase_if(entries_, [at](const auto& entry) { return entry.second.expires <= at; });
  return all;
}

}  // namespace gavel::gateway
