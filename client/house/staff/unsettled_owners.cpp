#include "client/house/staff/unsettled_owners.hpp"

#include <set>

#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/ledger/person_ref.hpp"

namespace gavel::staff {
namespace {

office::LotOwner owner_of_result(const ledger::LotResult& lot, const std::string& id) {
  if (lot.billing.ownership != sale::Ownership::consigned || lot.consignor.account.empty()) return {};
  return {ledger::display_name(lot.consignor), ledger::recipient_of({.sale = id, .party = lot.consignor}).text()};
}

}  // namespace

UnsettledOwners::Key UnsettledOwners::key_of(const ledger::JournalRow& row) {
  if (!row.sale.empty()) return {row.sale, row.lot, 0};
  return {"", row.is_consignors ? "" : row.original, row.extra};
}

void UnsettledOwners::add(const office::Statements& page, const office::Journal& journal) {
  for (const auto& [document, credited, payments] : page)
    for (const ledger::Line& line : document.lines) {
      if (document.sale.empty() && line.ownership == sale::Ownership::consigned)
        consigned_lines_[document.number].push_back({.description = line.description, .number = line.extra});
      if (line.kind != ledger::LineKind::lot || document.sale.empty()) continue;
      const Key lot{document.sale, line.lot, 0};
      if (document.kind == ledger::DocumentKind::settlement_correction) owners_.erase(lot);
      if (document.kind == ledger::DocumentKind::settlement)
        owners_[lot] = {ledger::display_name(document.party), ledger::recipient_of(document).text()};
    }
  for (const ledger::JournalRow& row : journal) {
    if (row.account != ledger::Account::unsettled) continue;
    const auto sum = open_.try_emplace({row.sale, row.lot}, 0).first;
    sum->second += row.amount;
    if (sum->second == 0) open_.erase(sum);
  }
}

cli::ClusterResult<void> UnsettledOwners::read_missing(cli::Cluster& cluster) {
  std::set<std::string> sales;
  for (const auto& [lot, amount] : open_)
    if (!owners_.contains({lot.first, lot.second, 0})) sales.insert(lot.first);
  for (const std::string& id : sales)
    if (auto done = id.empty() ? read_shop(cluster) : read_sale(cluster, id); !done) return done;
  return {};
}

office::LotOwner UnsettledOwners::of(const Key& key) const {
  const auto found = owners_.find(key);
  return found == owners_.end() ? office::LotOwner() : found->second;
}

cli::ClusterResult<void> UnsettledOwners::read_sale(cli::Cluster& cluster, const std::string& id) {
  auto remote = cli::RemoteSale::open(cluster, id);
  if (!remote && remote.error().kind == cli::ErrorKind::not_found) return {};
  if (!remote) return cli::fail(remote.error());
  const auto books = cli::read_books(cluster, *remote);
  if (!books) return cli::fail(books.error());
  for (const ledger::LotResult& lot : books->results) owners_.try_emplace({id, lot.lot, 0}, owner_of_result(lot, id));
  return {};
}

cli::ClusterResult<void> UnsettledOwners::read_shop(cli::Cluster& cluster) {
  auto proceeds = cli::read_pages(cluster, consigned::AskShopProceeds{}, &consigned::AskShopProceeds::after,
                                  &consigned::ProceedsPage::proceeds);
  if (!proceeds) return cli::fail(proceeds.error());
  std::vector<people::PersonRef> refs;
  for (const consigned::ShopProceeds& sold : *proceeds) refs.push_back(ledger::person_ref(sold.goods.lot.consignor));
  const auto found = cli::find_people(cluster, refs);
  for (std::size_t i = 0; i < proceeds->size(); ++i) {
    consigned::ShopProceeds& sold = (*proceeds)[i];
    ledger::LotResult& lot = sold.goods.lot;
    if (found && i < found->size()) {
      lot.consignor.name = (*found)[i].details.name;
      lot.consignor.company = (*found)[i].details.company;
    }
    const office::LotOwner& owner = owners_[{"", "", sold.id}] = owner_of_result(lot, {});
    // The proceeds of one invoice are in the order of its lines.
    for (const ShopLine& line : consigned_lines_[sold.invoice])
      if (line.description == lot.title && owners_.try_emplace({"", sold.invoice, line.number}, owner).second) break;
  }
  return {};
}

}  // namespace gavel::staff
