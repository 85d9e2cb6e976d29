#include "client/remote/house/archive_cards.hpp"

#include "client/remote/pages.hpp"
#include "common/requests/directory.hpp"

namespace gavel::cli {

ClusterResult<ArchiveCards> archive_cards(Cluster& cluster, bool own) {
  ArchiveCards all;
  for (directory::AskArchives ask{.own = own};; ask.offset += ask.limit) {
    const auto page = cluster.call(ask);
    if (!page) return fail(page.error());
    for (const directory::ArchiveCard& card : page->cards) all[card.sale] = card;
    if (page->cards.size() < ask.limit) return all;
  }
}

}  // namespace gavel::cli
