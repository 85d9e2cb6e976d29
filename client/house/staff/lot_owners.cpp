#include "client/house/staff/lot_owners.hpp"

#include <set>

#include "client/house/staff/batches.hpp"
#include "client/print/output.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<std::vector<sale::LotEntry>> lots_to_assign(cli::RemoteSale& sale,
                                                               const std::vector<std::string>& numbers) {
  auto lots = sale.catalogue();
  if (!lots) return lots;
  std::erase_if(*lots, [](const sale::LotEntry& lot) { return !needs_seller(lot); });
  if (numbers.empty()) return lots;
  std::set<std::string> eligible;
  for (const sale::LotEntry& lot : *lots) eligible.insert(sale::lot_key(lot.terms.number));
  std::set<std::string> chosen;
  for (const std::string& number : numbers) {
    if (!sale::is_lot_number(number) || !eligible.contains(sale::lot_key(number)))
      return cli::fail(cli::ErrorKind::rejected,
                       "nothing was changed, because lot " + gavel::quoted(number) +
                           " is not sold or already has an owner. Check its number, or correct that lot");
    chosen.insert(sale::lot_key(number));
  }
  std::erase_if(*lots, [&](const sale::LotEntry& lot) { return !chosen.contains(sale::lot_key(lot.terms.number)); });
  return lots;
}

}  // namespace

bool needs_seller(const sale::LotEntry& lot) {
  return lot.view.state == sale::State::sold && lot.terms.seller.empty() &&
         lot.terms.billing.ownership == sale::Ownership::consigned;
}

cli::ClusterResult<AssignedLots> assign_owner(cli::Cluster& cluster, cli::RemoteSale& sale,
                                              const OwnerAssignment& request,
                                              const cli::RemoteSale::Progress& progress) {
  if (request.seller.empty() == (request.ownership == sale::Ownership::consigned))
    return cli::fail(cli::ErrorKind::misused, "specify either a seller, or the ownership 'own' or 'donated'");
  const auto lots = lots_to_assign(sale, request.lots);
  if (!lots) return cli::fail(lots.error());
  std::vector<sale::RecordOwner> owners;
  for (const sale::LotEntry& lot : *lots)
    owners.push_back({.lot = lot.terms.number, .seller = request.seller, .ownership = request.ownership});
  AssignedLots assigned;
  auto sent = send_each(cluster, sale.listed().group, owners, [&](std::size_t i, const sale::Done& /*done*/) {
    assigned.lots.push_back(owners[i].lot);
    if (progress) progress(i + 1, owners.size());
  });
  if (!sent) {
    if (!assigned.lots.empty()) sent.error().message += ". These lots got the owner: " + cli::joined(assigned.lots);
    return cli::fail(sent.error());
  }
  // The ledger rebooks invoiced lots when it gets the results.
  if (const auto passed = sale.call(sale::PassResults{}); !passed) return cli::fail(passed.error());
  return assigned;
}

}  // namespace gavel::staff
