#include "client/house/staff/person_lots.hpp"

#include <algorithm>
#include <set>

#include "client/house/staff/parties.hpp"
#include "client/house/staff/seller_links.hpp"
#include "common/requests/directory.hpp"
#include "common/unicode/search.hpp"

namespace gavel::staff {
namespace {

/// The gateway loads each of them from the file store.
constexpr std::uint32_t kArchivesPerPage = 8;

bool is_seller_name_of(const people::Person& person, const std::string& seller) {
  const people::PersonId id = people::id_in(seller);
  if (id == 0) return !seller.empty() && seller == person.account;
  return id == person.id || std::ranges::count(person.merged_ids, id) > 0;
}

cli::ClusterResult<void> add_lots_in(cli::Cluster& cluster, cli::RemoteSale remote, const people::Person& person,
                                     PersonLots& found) {
  remote.read_in_bulk();
  const auto view = remote.view();
  if (!view) return cli::fail(view.error());
  const std::string& title = view->terms.title.empty() ? remote.id() : view->terms.title;
  const auto bidders = registrations_of(cluster, remote, person);
  if (!bidders) return cli::fail(bidders.error());
  std::set<sale::Paddle> listed;
  for (const sale::BidderEntry& bidder : *bidders) {
    if (view->archived == WallTime{}) found.registrations.push_back({remote.id(), bidder});
    const auto mine = remote.mine(bidder.name);
    if (!mine) return cli::fail(mine.error());
    if (!listed.insert(mine->paddle).second) continue;
    listed.insert(mine->other_paddles.begin(), mine->other_paddles.end());
    for (const sale::MyLot& lot : mine->lots) found.lots.push_back({remote.id(), title, lot.title, lot.view, lot.fate});
  }
  const auto catalogue = catalogue_with_linked_sellers(remote);
  if (!catalogue) return cli::fail(catalogue.error());
  for (const sale::LotEntry& lot : *catalogue)
    if (is_seller_name_of(person, lot.terms.seller))
      found.lots.push_back({remote.id(), title, lot.terms.title, lot.view});
  return {};
}

}  // namespace

cli::ClusterResult<PersonLots> person_lots(cli::Cluster& cluster, const people::Person& person,
                                           const PersonLotsQuery& query) {
  const std::uint32_t end = query.page * kArchivesPerPage;
  const std::uint32_t count = std::min(end, kArchivesPerPage);
  const auto archives = cluster.call(directory::AskArchives{end - count, count});
  if (!archives) return cli::fail(archives.error());
  auto sales = query.page == 0 ? cluster.current_sales() : std::vector<directory::Sale>();
  if (!sales) return cli::fail(sales.error());
  std::ranges::sort(*sales, std::greater(), &directory::Sale::added);
  for (const directory::ArchiveCard& card : archives->cards) {
    directory::Sale& listed = sales->emplace_back();
    listed.id = card.sale;
    listed.group = card.group;
    listed.archived = card.archived;
  }

  PersonLots found{.next = end < archives->total ? query.page + 1U : 0};
  for (const directory::Sale& listed : *sales)
    if (const auto added = add_lots_in(cluster, {cluster, listed}, person, found); !added)
      return cli::fail(added.error());
  std::erase_if(found.lots, [&query](const PersonLot& lot) {
    return !unicode::contains_words(lot.view.number + ' ' + lot.title + ' ' + lot.sale_title, query.q);
  });
  return found;
}

}  // namespace gavel::staff
