#include "client/house/staff/consignments.hpp"

#include <map>
#include <set>

#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/seller_links.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/unicode/country.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;
using cli::fail;

/// The people behind the lots' sellers, by the ID in the catalogue. A merged ID leads to the remaining record.
using SellerRecords = std::map<people::PersonId, people::Person>;

ClusterResult<SellerRecords> seller_records(cli::Cluster* cluster, const std::vector<sale::LotEntry>& lots) {
  SellerRecords records;
  std::vector<people::PersonRef> refs;
  for (const sale::LotEntry& lot : lots)
    if (const people::PersonId id = people::id_in(lot.terms.seller); records.try_emplace(id).second && id != 0)
      refs.push_back({id});
  if (cluster == nullptr) return records;
  auto found = cli::find_people(*cluster, refs);
  if (!found) return fail(found.error());
  for (std::size_t i = 0; i < refs.size(); ++i) records[refs[i].id] = std::move((*found)[i]);
  return records;
}

bool is_seller(const std::string& typed, const std::string& seller, const SellerRecords& records) {
  const people::PersonId id = records.at(people::id_in(seller)).id;
  return typed.empty() || office::seller_key(typed) == office::seller_key(seller) ||
         (id != 0 && (typed == std::to_string(id) || typed == people::name_for(id)));
}

/// Returns null if the lot can be on the receipt.
const char* obstacle_to_receipt(const sale::LotEntry& lot, bool is_return, bool has_moved) {
  if (lot.terms.seller.empty() || lot.terms.billing.ownership != sale::Ownership::consigned)
    return "it has no consignor. Set its seller and ownership first";
  if (!is_return) return nullptr;
  if (has_moved) return "it has moved to another sale or to the shop. Recall it first";
  const sale::State state = lot.view.state;
  const bool is_free = state == sale::State::withdrawn || (state == sale::State::passed && lot.view.offered_to == 0) ||
                       (state == sale::State::planned && !lot.has_bids);
  return is_free ? nullptr : "it is sold or on offer. Withdraw it or cancel its sale first";
}

}  // namespace

ClusterResult<std::vector<sale::LotEntry>> consigned_lots(cli::Cluster* cluster, cli::RemoteSale& sale,
                                                          const ConsignmentFilter& filter) {
  auto all = cluster != nullptr ? catalogue_with_linked_sellers(sale) : sale.catalogue();
  if (!all) return all;
  const auto records = seller_records(cluster, *all);
  if (!records) return fail(records.error());
  std::erase_if(*all, [&](const sale::LotEntry& lot) { return !is_seller(filter.seller, lot.terms.seller, *records); });
  if (all->empty() && !filter.seller.empty())
    return fail(ErrorKind::not_found, "no lot has the seller " + cli::harmless(filter.seller));

  std::set<std::string> moved;
  if (filter.is_return) {
    const auto moves =
        cli::read_pages(sale, handover::AskMoves{}, &handover::AskMoves::from, &handover::LotMoves::moves);
    if (!moves) return fail(moves.error());
    for (const handover::LotMove& one : *moves)
      if (is_away(one.state)) moved.insert(one.lot);
  }
  std::map<std::string, std::string> named;
  for (const std::string& number : sheet::split_at(filter.lots, ", "))
    if (!number.empty()) named[sale::lot_key(number)] = number;
  const bool has_names = !named.empty();
  std::vector<sale::LotEntry> chosen;
  for (sale::LotEntry& lot : *all) {
    if (has_names ? named.erase(sale::lot_key(lot.terms.number)) == 0
                  : filter.is_return && lot.view.state == sale::State::planned)
      continue;
    const char* obstacle = obstacle_to_receipt(lot, filter.is_return, moved.contains(lot.terms.number));
    if (obstacle == nullptr)
      chosen.push_back(std::move(lot));
    else if (has_names)
      return fail(ErrorKind::misused, "lot " + lot.terms.number + " cannot be on this receipt, because " + obstacle);
  }
  if (named.empty()) return chosen;
  return fail(ErrorKind::not_found, (filter.seller.empty() ? "the sale has no lot " : "this consignor has no lot ") +
                                        cli::harmless(named.begin()->second));
}

ClusterResult<std::vector<office::Consignment>> by_consignor(cli::Cluster* cluster,
                                                             const std::vector<sale::LotEntry>& lots,
                                                             const ledger::Party& house) {
  const auto records = seller_records(cluster, lots);
  if (!records) return fail(records.error());
  const std::string home = unicode::country_of_house(house.address, house.language);
  std::vector<office::Consignment> all;
  std::map<std::wstring, std::size_t> positions;
  for (const sale::LotEntry& lot : lots) {
    const people::Person& person = records->at(people::id_in(lot.terms.seller));
    const std::string name = person.id != 0 ? people::name_for(person.id) : lot.terms.seller;
    const auto [position, is_new] = positions.try_emplace(office::seller_key(name), all.size());
    const people::Details& details = person.details;
    const people::Address& at = details.billing;
    if (is_new)
      all.push_back({{.person = person.id,
                      .account = name,
                      .name = details.name,
                      .company = details.company,
                      .address = unicode::postal_address(at.street, at.postcode, at.city, at.region, at.country, home),
                      .email = details.email,
                      .phone = details.phone,
                      .language = details.language}});
    all[position->second].lots.push_back(lot.terms);
  }
  return all;
}

}  // namespace gavel::staff
