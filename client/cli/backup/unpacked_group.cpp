#include "client/cli/backup/unpacked_group.hpp"

#include <iomanip>
#include <map>
#include <set>
#include <sstream>

#include "client/cli/backup/house/stored_files.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/print/rows.hpp"
#include "client/remote/auction_ids.hpp"
#include "common/base/print.hpp"
#include "common/store/file.hpp"
#include "common/wire/services/auction_chain.hpp"
#include "node/survivor/held_group.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::cli {
namespace {

std::string counted_things(std::uint64_t n, const std::string& one, const std::string& many = "") {
  return std::to_string(n) + " " + (n == 1 ? one : many.empty() ? one + "s" : many);
}

/// Verifies the databases of an archive as they are read. Only one of them is on the disk at a time.
class DatabaseChecks {
 public:
  void take(const wire::ArchivedGroup& group, std::uint64_t offset, BytesView piece) {
    if (offset == 0) {
      scratch_ = std::make_unique<Scratch>(scratch_place_for(std::string(kStandardStream)));
      auto file = store::File::open(survivor::database_path(group.group, scratch_->path()), true, nullptr);
      if (!file) give_up(file.error());
      file_ = *std::move(file);
    }
    if (const auto written = file_.write(offset, piece); !written) give_up(written.error());
    if (offset + piece.size() < group.database) return;
    const std::string path = std::exchange(file_, {}).path();
    if (const auto checked = survivor::check_copy(group, path); !checked) {
      if (checked.error().code == ErrorCode::io) give_up(checked.error());
      faults_[group.group] = harmless(checked.error().message);
    }
    scratch_.reset();
  }

  /// Empty if the group's database is intact, or if it has none.
  std::string fault_of(GroupId group) const {
    const auto fault = faults_.find(group);
    return fault == faults_.end() ? std::string() : fault->second;
  }

 private:
  [[noreturn]] static void give_up(const Error& error) {
    fail_with(Exit::internal, "cannot verify a database: " + error.message +
                                  ". If the temporary directory is full, set TMPDIR to another one");
  }

  std::unique_ptr<Scratch> scratch_;
  store::File file_;
  std::map<GroupId, std::string> faults_;
};

}  // namespace

std::string in_megabytes(std::uint64_t bytes) {
  std::ostringstream out;
  out << std::fixed << std::setprecision(1) << static_cast<double>(bytes) / 1e6 << " MB";
  return out.str();
}

Row row(const UnpackedGroup& one) {
  Row all{{"group", one.title()},
          {"id", one.group.value},
          {"slot", one.slot.value},
          {"time", iso(one.stamp)},
          {"digest", gavel::print(one.digest)},
          {"chain", Row()},
          {"bids", Row()},
          {"what", ""}};
  if (one.directory) {
    all["what"] = counted_things(one.directory->nodes.size(), "node") + ", " +
                  counted_things(one.directory->items.size(), "item") + ", " +
                  counted_things(one.directory->auctions.size(), "auction");
  } else if (one.rooms) {
    all["what"] = counted_things(one.rooms->rooms, "room") + ", " +
                  counted_things(one.rooms->present, "person", "people") + ", " +
                  counted_things(one.rooms->lines, "line");
  } else if (one.likes) {
    all["what"] = counted_things(one.likes->things, "thing") + ", " + counted_things(one.likes->total, "like");
  } else if (one.database) {
    all["bytes"] = one.database->size;
    all["what"] = one.database->size > 0 ? "a database of " + in_megabytes(one.database->size)
                                         : "a database (not included; it is in each replica's data directory)";
  } else if (one.sale) {
    const auto& book = one.sale->book();
    all["bids"] = book.offers();
    all["what"] =
        "a sale: " + counted_things(book.size(), "lot") + ", " + counted_things(book.registered(), "bidder") +
        (has_invoices_in_ledger(book) ? "" : ", " + counted_things(book.billing().invoices().size(), "invoice"));
  } else if (one.auction) {
    const auto& a = *one.auction;
    all["bids"] = a.bids.size();
    all["chain"] = gavel::print(a.bids.empty() ? auction::chain_start(a.terms) : a.bids.back().chain);
    all["what"] = a.outcome ? describe(a.terms.auction, *a.outcome)
                  : a.bids.empty()
                      ? std::string("runs, no bid yet")
                      : "runs, " + harmless(a.bids.back().bidder) + " leads with " + format(a.bids.back().amount) +
                            " (bid " + std::to_string(a.bids.back().ordinal) + ")";
  }
  return all;
}

Section unpacked_section() {
  return {"groups",
          {{"group", "GROUP"},
           {"slot", "SLOT"},
           {"time", "TIME", moment_in},
           {"digest", "DIGEST", all_digits_in},
           {"chain", "CHAIN", all_digits_in},
           {"bids", "BIDS"},
           {"what", "WHAT"}},
          {},
          "no groups"};
}

void verify_file(Context& context, const std::string& file) {
  DatabaseChecks databases;
  const auto take_piece = [&](const wire::ArchivedGroup& group, std::uint64_t offset, BytesView piece) {
    databases.take(group, offset, piece);
    return Result<void>();
  };
  BackupFileCheck stored;
  const auto archive = read_archive(file, take_piece, std::ref(stored));
  std::vector<UnpackedGroup> groups;
  Section section = unpacked_section();
  section.columns.push_back({"verdict", "VERDICT"});
  std::string wrong;
  bool has_newer_data = false;
  bool must_upgrade = false;
  for (const auto& group : archive.groups) {
    const auto parts = take_apart(group);
    Row all =
        parts ? row(*parts) : Row{{"group", "group " + std::to_string(group.group.value)}, {"slot", group.slot.value}};
    std::string fault = parts ? databases.fault_of(group.group) : parts.error().message;
    if (parts && !fault.empty()) fault.insert(0, "the database of " + parts->title() + " is corrupt: ");
    all["verdict"] = fault.empty() ? "holds" : fault;
    const bool is_newer = survivor::stored_level(group) > kLevel;
    has_newer_data = has_newer_data || is_newer;
    if (!fault.empty() && is_newer) {
      all["verdict"] = "needs a newer gavel";
      must_upgrade = true;
    } else if (!fault.empty()) {
      wrong += (wrong.empty() ? "" : ", ") + fault;
    }
    section.rows.push_back(std::move(all));
    if (parts) groups.push_back(*parts);
  }
  // A partial backup says itself what it lacks, and a node's archive of one sale never contains files.
  if (wrong.empty() && archive.warnings.empty() && archive.find(kDirectoryGroup) != nullptr)
    if (const std::size_t missing = stored.count_missing(groups); missing > 0)
      wrong = "it lacks " + counted_things(missing, "file") + " that the house needs";
  context.output().list(section);
  if (!wrong.empty()) fail_with(Exit::internal, file + " failed verification: " + wrong + "; use another backup");
  if (must_upgrade)
    fail_with(Exit::internal, "cannot verify " + file + ": it has data of a newer version; upgrade gavel, then retry");
  if (has_newer_data)
    std::cerr << "gavel: a newer version wrote this data. To check the tables that it added too, upgrade gavel\n";
  if (archive.files > 0) context.output().text(files_in(archive) + " from the file store, all intact");
  context.output().text((file == kStandardStream ? "the backup" : file) + " is intact: cluster " +
                        harmless(archive.cluster) + ", created " + moment(archive.made));
  warn_if_partial(file, archive);
}

void warn_if_partial(const std::string& file, const wire::Archive& archive) {
  if (archive.warnings.empty()) return;
  std::cerr << "gavel: " << (file == kStandardStream ? "this" : file) << " is a partial backup:\n";
  for (const std::string& warning : archive.warnings) std::cerr << "  " << harmless(warning) << '\n';
}

UnpackedAuction auction_in(const std::string& file, const std::string& typed) {
  const auto archive = read_archive(file);
  std::vector<UnpackedGroup> groups;
  std::set<std::string> ids;
  for (const auto& group : archive.groups) {
    if (group.group == kDirectoryGroup) continue;
    auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, file + ": " + parts.error().message);
    if (parts->auction) ids.insert(parts->title());
    groups.push_back(*std::move(parts));
  }
  return *auction_among(groups, file, auction_meant(typed, ids).value_or(typed)).auction;
}

const UnpackedGroup& auction_among(const std::vector<UnpackedGroup>& groups, const std::string& place,
                                   const std::string& wanted) {
  std::map<std::string, const UnpackedGroup*> auctions;  // of several groups of one, the last: it was restored
  for (const UnpackedGroup& one : groups)
    if (one.auction) auctions[one.title()] = &one;
  if (wanted.empty() && auctions.size() == 1) return *auctions.begin()->second;
  if (const auto found = auctions.find(wanted); found != auctions.end()) return *found->second;
  if (std::ranges::any_of(groups, [&](const UnpackedGroup& one) { return one.sale && one.title() == wanted; }))
    fail_with(Exit::not_found,
              harmless(wanted) + " is a sale; specify one of its lots, e.g. " + harmless(wanted) + "/1");
  std::string ids;
  for (const auto& [id, one] : auctions) ids += (ids.empty() ? "" : ", ") + harmless(id);
  if (wanted.empty() && !auctions.empty())
    fail_with(Exit::usage, place + " contains several auctions; specify one of: " + ids);
  fail_with(Exit::not_found,
            place + " contains " +
                (wanted.empty() ? "no auction" : "no auction '" + harmless(wanted.substr(0, 64)) + "'") +
                (ids.empty() ? "" : "; it contains " + ids));
}

}  // namespace gavel::cli
