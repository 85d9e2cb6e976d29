#include "node/directory/archives.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "common/base/digest.hpp"

namespace gavel {
namespace {

// Stored filters depend on the number of probes and on probes_for(), so neither can change.
using FilterProbes = std::array<std::uint64_t, 8>;
constexpr std::size_t kFilterBytesPerKey = 2;
constexpr std::size_t kMinFilterBytes = 16;
constexpr std::size_t kMaxFilterBytes = wire::kMaxRequestBytes / 2;

FilterProbes probes_for(const PartyKey& key) {
  FilterProbes probes{};
  for (std::size_t i = 0; i < probes.size(); ++i) probes[i] = digest_of(std::to_string(i) + key.text()).value;
  return probes;
}

bool filter_contains(BytesView filter, const FilterProbes& probes) {
  return !filter.empty() && std::ranges::all_of(probes, [filter](std::uint64_t probe) {
    return (static_cast<unsigned char>(filter[probe / 8 % filter.size()]) & (1U << (probe % 8))) != 0;
  });
}

}  // namespace

Bytes bidder_filter(const std::vector<PartyKey>& holders) {
  Bytes filter(std::clamp(kFilterBytesPerKey * holders.size(), kMinFilterBytes, kMaxFilterBytes), '\0');
  for (const PartyKey& key : holders) {
    for (const std::uint64_t probe : probes_for(key)) {
      char& byte = filter[probe / 8 % filter.size()];
      byte = static_cast<char>(static_cast<unsigned char>(byte) | (1U << (probe % 8)));
    }
  }
  return filter;
}

const directory::ArchiveSummary* summary_of(const DirectoryState& state, GroupId group) {
  const auto found = state.archives.find(group);
  if (found == state.archives.end()) return nullptr;
  const auto& summary = found->second.summary;
  return summary ? &*summary : nullptr;
}

bool has_current_copy(const DirectoryState& state, GroupId group) {
  return summary_of(state, group) != nullptr && !state.archives.at(group).is_outdated();
}

directory::Reply record_archive(DirectoryState& state, directory::StoredArchive archive, bool from_node) {
  const auto conflict = [](const std::string& why) {
    return directory::Refused{directory::Refusal::conflict, "cannot record the archive: " + why};
  };
  const GroupId group = archive.group;
  const auto* sale = sale_of(state, group);
  if (sale == nullptr || !sale->archived || sale->id != archive.sale)
    return conflict("its group is not that of an archived sale");
  const auto is_hash = [](const files::Hash& hash) { return hash.size() == files::kHashBytes; };
  if (archive.pieces.size() > directory::kMaxArchivePieces || !std::ranges::all_of(archive.pieces, is_hash) ||
      (!archive.file_list.empty() && !is_hash(archive.file_list)))
    return conflict("its list of files is invalid");

  if (!from_node) archive.summary.reset();
  archive.latest = from_node ? std::max(archive.latest, archive.revision) : 0;
  if (const auto found = state.archives.find(group); found != state.archives.end()) {
    directory::StoredArchive& known = found->second;
    archive.latest = known.latest = std::max(known.latest, archive.latest);
    if (archive.pieces.empty() || (from_node && known.summary && archive.revision <= known.revision))
      return directory::Done{false};
    if (known.summary) archive.summary = known.summary;
  }
  if (!archive.pieces.empty())
    std::erase_if(state.archives, [sale](const auto& entry) { return entry.second.sale == sale->id; });
  if (state.archives.size() >= directory::kMaxStoredArchives)
    return conflict("the cluster has reached its limit of archives");
  state.archives[group] = std::move(archive);
  return directory::Done{true};
}

directory::Archives list_archives(const DirectoryState& state, const SaleIndex& index,
                                  const directory::AskArchives& ask) {
  std::vector<FilterProbes> own;
  if (!ask.account.account.empty()) own.push_back(probes_for(PartyKey::of_account(ask.account.account)));
  for (const std::uint64_t person : ask.account.people) own.push_back(probes_for(PartyKey::of_person(person)));

  const auto is_wanted = [&](GroupId group) {
    const directory::ArchiveSummary& summary = *summary_of(state, group);
    const auto has_paddle = [&summary](const FilterProbes& probes) { return filter_contains(summary.bidders, probes); };
    return (ask.sale.empty() || ask.sale == state.archives.at(group).sale) &&
           (!ask.own || std::ranges::any_of(own, has_paddle) ||
            std::ranges::count(ask.account.sales, summary.card.sale) > 0);
  };
  const bool filters = ask.own || !ask.sale.empty();
  std::vector<GroupId> wanted;
  if (filters) std::ranges::copy_if(index.cards, std::back_inserter(wanted), is_wanted);
  const std::vector<GroupId>& cards = filters ? wanted : index.cards;

  directory::Archives page{{}, static_cast<std::uint32_t>(cards.size()), index.version.value};
  const auto end = std::min(cards.size(), std::size_t{ask.offset} + std::min(ask.limit, directory::kMaxCardsInPage));
  for (std::size_t i = ask.offset; i < end; ++i) page.cards.push_back(summary_of(state, cards[i])->card);
  return page;
}

}  // namespace gavel
