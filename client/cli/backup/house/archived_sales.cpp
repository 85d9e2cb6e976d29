#include "client/cli/backup/house/archived_sales.hpp"

#include <algorithm>
#include <iostream>
#include <utility>

#include "client/cli/backup/group_copy.hpp"
#include "client/cli/backup/survey.hpp"
#include "client/house/files/file_link.hpp"
#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "common/requests/directory.hpp"

namespace gavel::cli {
namespace {

/// Throws Failure unless this is the intact state of that sale after it was archived.
CheckedSaleArchive check_sale_archive(BytesView bytes, const std::string& id, GroupId group) {
  const std::string subject = "the archive of sale " + id + ' ';
  const auto archive = wire::unpack_archive(bytes);
  if (!archive) fail_with(Exit::internal, subject + archive.error().message);
  const wire::ArchivedGroup* state = archive->find(group);
  if (state == nullptr) fail_with(Exit::internal, subject + "belongs to another group");
  auto parts = take_apart(*state);
  if (!parts) fail_with(Exit::internal, subject + parts.error().message);
  if (!parts->sale || parts->title() != id || parts->sale->book().record().archived == WallTime{})
    fail_with(Exit::internal, subject + "does not have the sale's final state");
  return {*state, *std::move(parts)};
}

/// Returns why `attempt` failed, or an empty text. It passes on a failure that another attempt cannot avoid.
template <class Attempt>
std::string failure_of(const Attempt& attempt) {
  try {
    attempt();
    return {};
  } catch (const Failure& failure) {
    if (failure.code == Exit::interrupted || failure.code == Exit::not_authorised) throw;
    return failure.message;
  }
}

std::optional<Bytes> archive_on_node(const Settings& settings, const NodeAnswer& node, const std::string& id) {
  if (!node.report) fail_with(Exit::no_quorum, "it does not respond");
  FileLink link(settings, node.node.endpoints.client);
  for (Bytes whole;;) {
    const FileReply reply = link.ask_any_node(files::ExportArchive{id, whole.size()});
    if (reply.is(files::Problem::not_found)) return {};
    const files::FilePiece piece = need(reply.as<files::FilePiece>());
    whole += piece.bytes;
    if (piece.bytes.empty() || whole.size() >= piece.size) return whole;
  }
}

std::uint64_t revision_of_archive(const UnpackedGroup& parts) { return parts.sale->book().record().moves.revision(); }

}  // namespace

std::string advice_on_lost_archive(const std::string& id) {
  return "no node has the archived sale " + id + ". If you have a copy of " + id +
         ".gavel, put it into the folder archive/ of a node's data directory, and back up again. Otherwise, run: gavel "
         "files give-up " +
         id;
}

ArchivedSales::ArchivedSales(Cluster& cluster, std::vector<NodeAnswer> nodes, StoreReader& reader)
    : cluster_(cluster), nodes_(std::move(nodes)), reader_(reader), files_(cluster.settings()) {
  const auto replicas = live_replicas(nodes_, kDirectoryGroup);
  if (replicas.empty() || !has(replicas.front().status->level, Feature::stored_archives)) return;
  sales_ = need(cluster.sales());
  if (sales_.empty()) return;
  // A reopened sale is not archived, but the files of its former archive are still needed.
  std::erase_if(sales_, [](const directory::Sale& sale) { return !sale.archived; });
  auto metadata = newest_metadata(cluster.settings(), nodes_);
  stored_ = std::move(metadata.archives);
  is_in_bucket_ = metadata.file_store.current && metadata.file_store.current->is_s3();
}

std::optional<Bytes> ArchivedSales::copy_from_nodes(const directory::Sale& sale, std::uint64_t revision) const {
  const Settings& settings = cluster_.settings();
  std::optional<Bytes> copy;
  std::vector<std::string> failures;
  const auto provides = [&](const NodeAnswer& node, const auto& fetch) {
    const std::string why = failure_of([&] {
      copy = fetch();
      if (copy && revision_of_archive(check_sale_archive(*copy, sale.id, sale.group).parts) < revision) copy.reset();
    });
    if (!why.empty()) failures.push_back(harmless(node.node.name) + ": " + why);
    return why.empty() && copy;
  };
  // A replica writes its file when it retires, so this order misses neither.
  for (const LiveReplica& replica : live_replicas(nodes_, sale.group)) {
    const auto snapshot = [&] {
      return wire::pack({settings.cluster,
                         sale.archived.value_or(WallTime{}),
                         {copy_whole_log(settings, *replica.node, {sale.group, sale.id}).state}});
    };
    if (provides(*replica.node, snapshot)) return copy;
  }
  for (const NodeAnswer& node : nodes_)
    if (provides(node, [&] { return archive_on_node(settings, node, sale.id); })) return copy;
  if (!failures.empty()) fail_with(Exit::no_quorum, "no node provided the archive; " + joined(failures, "; "));
  return {};
}

files::Hash ArchivedSales::upload(BytesView contents) {
  need(files_.restore(contents));
  files::Hash hash = hash_of_file(contents);
  // This verifies the stored copy.
  need(files_.get_any(hash, [](BytesView /*piece*/, std::uint64_t /*size*/) { return true; }));
  return hash;
}

void ArchivedSales::store(const directory::Sale& sale, BytesView bytes) {
  directory::StoredArchive record{sale.id, sale.group};
  const auto parts = check_sale_archive(bytes, sale.id, sale.group).parts;
  record.revision = revision_of_archive(parts);
  for (std::size_t at = 0; at < bytes.size(); at += directory::kArchivePieceBytes)
    record.pieces.push_back(upload(bytes.substr(at, directory::kArchivePieceBytes)));
  // A node writes the same sorted list, so it does not matter whose record counts.
  std::string list;
  for (const files::Hash& hash : std::set<files::Hash>(parts.files.begin(), parts.files.end())) list += hash;
  if (!list.empty()) record.file_list = upload(list);
  need(cluster_.call(directory::RecordArchive{record}));
  stored_[sale.group] = std::move(record);
  std::cerr << "gavel: copied the archived sale " << sale.id << " to the file store\n";
}

void ArchivedSales::store_if_missing(const directory::Sale& sale) {
  const bool has_record = stored_.contains(sale.group);
  const auto known = has_record ? stored_.at(sale.group) : directory::StoredArchive{sale.id, sale.group};
  Bytes whole;
  std::vector<files::Hash> bad;
  for (const files::Hash& hash : known.pieces) {
    if (const auto piece = reader_.read(hash))
      whole += *piece;
    else
      bad.push_back(hash);
  }
  const bool has_list = known.file_list.empty() || reader_.read(known.file_list);
  if (const auto& outage = reader_.outage()) fail_with(*outage);
  const bool is_readable = !whole.empty() && bad.empty();
  if (is_readable && (!known.is_outdated() || live_replicas(nodes_, sale.group).empty())) {
    if (!has_list) store(sale, whole);
    return;
  }
  const bool is_waived =
      !bad.empty() && std::ranges::all_of(bad, [this](const auto& hash) { return is_given_up(reader_, hash); });
  // An older copy never replaces the record, because a clean-up would then delete the newer pieces and files.
  if (const auto copy = copy_from_nodes(sale, known.revision)) return store(sale, *copy);
  if (!is_readable && !is_waived) unreadable_.push_back(sale.id);
  // A restore from a backup of version 1.1.0 loses archived sales. That must not make every later backup partial.
  if (!has_record) need(cluster_.call(directory::RecordArchive{known}));
}

std::map<GroupId, std::string> ArchivedSales::store_missing() {
  if (is_in_bucket_) reader_.list();
  std::map<GroupId, std::string> failures;
  for (const directory::Sale& sale : sales_)
    if (auto why = failure_of([&] { store_if_missing(sale); }); !why.empty()) failures[sale.group] = std::move(why);
  return failures;
}

wire::ArchivedGroup ArchivedSales::read(const directory::Sale& sale) {
  Bytes whole;
  const std::string why = failure_of([&] {
    if (const auto known = stored_.find(sale.group); known != stored_.end())
      for (const files::Hash& piece : known->second.pieces) whole += need(reader_.read(piece));
  });
  if (!why.empty() || whole.empty()) whole = copy_from_nodes(sale).value_or(Bytes());
  if (whole.empty()) fail_with(Exit::not_found, (why.empty() ? "" : why + ", and ") + advice_on_lost_archive(sale.id));
  return check_sale_archive(whole, sale.id, sale.group).state;
}

NeededFiles ArchivedSales::needed_with(const std::vector<files::Hash>& used) {
  return needed_files(used, stored_, [this](const files::Hash& hash) { return reader_.read(hash); });
}

std::vector<directory::Sale> ArchivedSales::lost() const {
  std::vector<directory::Sale> sales;
  for (const directory::Sale& sale : sales_) {
    const auto known = stored_.find(sale.group);
    if (known != stored_.end() && !known->second.pieces.empty()) continue;
    // If a node does not respond, only an earlier record shows that the sale is lost.
    bool is_lost = known != stored_.end();
    failure_of([&] { is_lost = !copy_from_nodes(sale); });
    if (is_lost) sales.push_back(sale);
  }
  return sales;
}

std::vector<directory::Sale> unstored_sales(const UnpackedDirectory& metadata) {
  std::vector<directory::Sale> sales;
  for (const directory::Sale& sale : metadata.sales)
    if (sale.archived && !metadata.archives.contains(sale.group)) sales.push_back(sale);
  return sales;
}

CheckedSaleArchive archived_sale_in(const std::string& backup, const directory::StoredArchive& stored) {
  if (backup == kStandardStream)
    fail_with(Exit::usage, "cannot read an archived sale from the standard input; save the backup to a file first");
  std::map<files::Hash, Bytes> pieces;
  read_archive(backup, {}, [&](BytesView hash, BytesView contents) -> Result<void> {
    if (!contents.empty() && std::ranges::count(stored.pieces, hash) > 0) pieces.emplace(hash, contents);
    return {};
  });
  Bytes whole;
  for (const files::Hash& hash : stored.pieces) {
    if (!pieces.contains(hash))
      fail_with(Exit::not_found,
                backup + " lacks the files of the archived sale " + stored.sale + "; use a complete backup");
    whole += pieces.at(hash);
  }
  return check_sale_archive(whole, stored.sale, stored.group);
}

}  // namespace gavel::cli
