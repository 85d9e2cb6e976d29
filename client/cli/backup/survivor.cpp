#include "client/cli/backup/survivor.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <thread>
#include <utility>

#include "client/cli/backup/unpacked_group.hpp"
#include "client/print/failure.hpp"
#include "client/print/names.hpp"
#include "client/print/rows.hpp"
#include "client/remote/auction_ids.hpp"
#include "common/bus/clock.hpp"
#include "common/store/stopped_node.hpp"
#include "node/survivor/held_group.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::cli {
namespace {

Exit code_for(store::Unreadable::Why why) {
  switch (why) {
    case store::Unreadable::Why::absent:
      return Exit::not_found;
    case store::Unreadable::Why::in_use:
      return Exit::usage;
    case store::Unreadable::Why::failed:
    case store::Unreadable::Why::damaged:
      return Exit::internal;
  }
  return Exit::internal;
}

/// Of the group's databases the newest, which goes by the highest number: "group-5.12.db".
std::string database_in(const std::string& directory, GroupId group) {
  const std::string begin = "group-" + std::to_string(group.value) + ".";
  std::string newest;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(directory, ignored)) {
    const auto name = entry.path().filename().string();
    if (!name.starts_with(begin) || !name.ends_with(".db")) continue;
    if (std::pair(name.size(), name) > std::pair(newest.size(), newest)) newest = name;
  }
  return newest.empty() ? "" : (std::filesystem::path(directory) / newest).string();
}

void add(Survivor& out, GroupId group, const store::Recovered& kept) {
  const auto unreadable = [&](const Error& why) {
    out.unread[group] = "cannot be read: " + harmless(why.message);
    out.corrupt.insert(group);
  };
  const bool is_database = survivor::is_database(kept);
  if (is_database && !out.scratch) return;
  const std::string databases = is_database ? out.scratch->path() : std::string();
  if (is_database)
    if (auto copied = survivor::copy_database(group, out.directory, databases); !copied) {
      out.copy_failure = harmless(copied.error().message);
      out.unread[group] = "not checked: " + out.copy_failure;
      return;
    }
  auto held = survivor::held_group(group, kept, {databases, [] { std::this_thread::sleep_for(10ms); }});
  if (!held) return unreadable(held.error());
  if (!*held) {
    out.unread[group] = "this node had not finished receiving its snapshot";
    return;
  }
  auto parts = take_apart((*held)->state);
  if (!parts) return unreadable(parts.error());
  out.groups.push_back(*std::move(parts));
  out.committed[group] = (*held)->committed;
  if ((*held)->database) out.databases[group] = std::move((*held)->database);
  out.archive.groups.push_back(std::move((*held)->state));
}

}  // namespace

Survivor read_survivor(const std::string& directory, const std::string& scratch) {
  const auto node = store::read_stopped_node(directory);
  if (!node) fail_with(code_for(node.error().why), node.error().message);
  if (const auto known = survivor::require_known_level(survivor::stored_level(node->image), directory); !known)
    fail_with(Exit::internal, known.error().message);
  Survivor out;
  out.directory = directory;
  if (!scratch.empty()) out.scratch = std::make_unique<Scratch>(scratch);
  out.archive.cluster = node->cluster;
  out.archive.made = bus::now().wall;
  for (const auto& [group, kept] : node->image) add(out, group, kept);
  return out;
}

const UnpackedGroup* Survivor::directory_group() const {
  const auto at = std::find_if(groups.begin(), groups.end(), [](const auto& one) { return one.directory.has_value(); });
  return at == groups.end() ? nullptr : &*at;
}

std::string Survivor::why_missing(GroupId group) const {
  const auto why = unread.find(group);
  return why == unread.end() ? "this node had no replica of it" : why->second;
}

std::map<std::string, std::string> Survivor::missing_auctions() const {
  std::map<std::string, std::string> missing;
  const auto* known = directory_group();
  if (known == nullptr) return missing;
  const Names names(known->directory->nodes);
  const auto look_for = [&](const std::string& id, GroupId group, const std::vector<Uid>& members) {
    if (archive.find(group) != nullptr) return;
    missing[id] = why_missing(group) + "; it ran on " + harmless(joined(names.of(members)));
  };
  for (const auto& auction : known->directory->auctions)
    if (!auction.outcome) look_for(auction.id, auction.group, auction.members);
  for (const auto& one : known->directory->sales)
    if (!one.archived) look_for(one.id, one.group, one.members);
  return missing;
}

std::string Survivor::auction_called(const std::string& typed) const {
  std::set<std::string> known;
  for (const UnpackedGroup& one : groups)
    if (one.auction) known.insert(one.title());
  if (const auto* records = directory_group())
    for (const auto& auction : records->directory->auctions) known.insert(auction.id);
  return auction_meant(typed, known).value_or(without_first_run(typed));
}

std::size_t Survivor::unsure_bids(const UnpackedGroup& group) const {
  const auto unsure_among = [&](const auto& bids) {
    return static_cast<std::size_t>(
        std::ranges::count_if(bids, [&](const auto& bid) { return bid.slot > committed.at(group.group); }));
  };
  if (group.auction) return unsure_among(group.auction->bids);
  std::size_t unsure = 0;
  for (sale::LotIndex lot = 0; group.sale && lot < group.sale->book().size(); ++lot)
    unsure += unsure_among(group.sale->book().lot(lot).offers());
  return unsure;
}

Section section_of(const Survivor& survivor) {
  Section section = unpacked_section();
  section.columns.insert(section.columns.end() - 1, {{"committed", "COMMITTED"}, {"unsure", "UNSURE"}});
  for (const UnpackedGroup& one : survivor.groups) {
    Row all = row(one);
    if (const auto file = one.database ? database_in(survivor.directory, one.group) : std::string(); !file.empty())
      all["what"] = "a database, which sqlite3 reads: " + file;
    all["committed"] = survivor.committed.at(one.group).value;
    all["unsure"] = one.auction || one.sale ? Row(survivor.unsure_bids(one)) : Row();
    section.rows.push_back(std::move(all));
  }
  return section;
}

std::string doubt_about(const Survivor& survivor, const UnpackedGroup& auction) {
  const auto unsure = survivor.unsure_bids(auction);
  const std::string committed = std::to_string(survivor.committed.at(auction.group).value);
  return "this is one node's copy of " + harmless(auction.title()) + " as of " + exact_moment(auction.stamp) +
         " (log index " + std::to_string(auction.slot.value) + "). " +
         (unsure == 0 ? "All listed bids were committed, up to log index " + committed
                      : "Bids up to log index " + committed + " were committed. The list includes " +
                            plural(unsure, "later bid") + " that may never have been acknowledged") +
         ". If the cluster acknowledged bids that this node never received, they are missing";
}

std::string doubt() {
  return "This is one node's copy of the data. Entries up to the log index under COMMITTED were committed.\n"
         "UNSURE counts later bids, which are included but may never have been acknowledged.\n"
         "If the cluster acknowledged bids that this node never received, they are missing.";
}

void verify_survivor(Output output, const std::string& directory) {
  const auto survivor = read_survivor(directory, std::filesystem::temp_directory_path().string());
  Section section = section_of(survivor);
  section.columns.push_back({"verdict", "VERDICT"});
  for (Row& one : section.rows) one["verdict"] = "holds";
  for (const auto& [group, why] : survivor.unread)
    section.rows.push_back({{"group", "group " + std::to_string(group.value)}, {"id", group.value}, {"verdict", why}});
  output.list(section);
  if (!survivor.corrupt.empty())
    fail_with(Exit::internal,
              directory + " failed verification: a group's state cannot be read; use another node's data or a backup");
  if (!survivor.copy_failure.empty())
    fail_with(Exit::internal, "cannot finish verifying " + directory + ": " + survivor.copy_failure +
                                  ". If the temporary directory is full, set TMPDIR to another one");
  output.text(directory + " is intact" +
              (survivor.archive.cluster.empty()
                   ? std::string()
                   : ": it belongs to a node of cluster " + harmless(survivor.archive.cluster)) +
              "\n" + doubt());
  for (const auto& [id, why] : survivor.missing_auctions()) output.text(harmless(id) + " is missing: " + why);
}

}  // namespace gavel::cli
