#include "node/directory/sale_index.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "common/base/digest.hpp"
#include "node/directory/archives.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {

SaleIndex index_sales(const DirectoryState& state) {
  SaleIndex index;
  std::vector<std::pair<WallTime, GroupId>> by_close;
  for (const auto& [group, archive] : state.archives) {
    const bool is_current =
        state.sale_by_group.contains(group) || cluster::broken(cluster::Mistake::keeps_outdated_card);
    const auto& summary = archive.summary;
    if (!summary || !is_current || state.drafts.contains(archive.sale)) continue;
    index.version = digest_of(index.version, std::to_string(group.value));
    by_close.emplace_back(summary->card.closed, group);
  }
  std::ranges::sort(by_close, std::greater());
  for (const auto& [closed, group] : by_close) index.cards.push_back(group);
  for (const auto& [id, sale] : state.sales)
    if (state.drafts.contains(id) || summary_of(state, sale.group) == nullptr) index.without_card.push_back(id);
  return index;
}

}  // namespace gavel
