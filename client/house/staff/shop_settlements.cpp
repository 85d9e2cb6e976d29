#include "client/house/staff/shop_settlements.hpp"

#include <algorithm>
#include <set>

#include "client/house/staff/lot_moves.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/shop_documents.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/sale/parties.hpp"
#include "common/text/house/tax_ids.hpp"

namespace gavel::staff {
namespace {

using consigned::ProceedsState;

constexpr std::size_t kProceedsPerRequest = 500;

bool is_owner(const std::string& typed, const ledger::Party& owner) {
  if (owner.person != 0 && (typed == std::to_string(owner.person) || people::id_in(typed) == owner.person)) return true;
  return sale::folded_seller(typed) == sale::folded_seller(owner.account);
}

cli::ClusterResult<ShopProceeds> read_proceeds(cli::Cluster& cluster, const consigned::AskShopProceeds& ask) {
  return cli::read_pages(cluster, ask, &consigned::AskShopProceeds::after, &consigned::ProceedsPage::proceeds);
}

/// The proceeds of each owner follow each other, so that they end up on one settlement.
cli::ClusterResult<ShopProceeds> proceeds_to_settle(cli::Cluster& cluster, const ProceedsFilter& filter) {
  auto due = shop_proceeds(cluster, filter);
  if (!due) return due;
  std::erase_if(*due, [](const auto& one) { return one.state > ProceedsState::settling; });
  std::ranges::stable_sort(*due, {}, [](const auto& one) { return one.goods.lot.consignor.key.text(); });
  return due;
}

/// Adds the numbers of the new settlements to `numbers`.
cli::ClusterResult<void> settle_batch(cli::Cluster& cluster, const std::set<std::uint64_t>& ids,
                                      std::set<std::string>& numbers) {
  if (const auto done = cluster.call(consigned::SettleShop{{ids.begin(), ids.end()}}); !done)
    return cli::fail(done.error());
  for (const TimePoint until = bus::now().at + cluster.settings().timeout; bus::now().at < until;
       pause_polling(cluster)) {
    auto now = read_proceeds(cluster, {false, *ids.begin() - 1});
    if (!now) break;
    std::erase_if(*now, [&ids](const auto& one) { return !ids.contains(one.id); });
    if (std::ranges::count(*now, ProceedsState::settling, &consigned::ShopProceeds::state) > 0) continue;
    for (const consigned::ShopProceeds& one : *now) {
      if (one.state == ProceedsState::due)
        return cli::fail(cli::ErrorKind::rejected, "the ledger did not settle shop purchase " +
                                                       std::to_string(one.purchase) +
                                                       ". Check gavel health, then try again");
      if (!one.settlement.empty()) numbers.insert(one.settlement);
    }
    return {};
  }
  return cli::fail(cli::ErrorKind::unknown,
                   "the ledger is still issuing the shop's settlements. Check with gavel ledger shop");
}

}  // namespace

cli::ClusterResult<ShopProceeds> shop_proceeds(cli::Cluster& cluster, const ProceedsFilter& filter) {
  auto all = read_proceeds(cluster, {filter.unsettled});
  if (!all) return all;
  std::erase_if(*all, [&filter](const consigned::ShopProceeds& one) {
    return (!filter.sale.empty() && one.goods.terms.sale != filter.sale) ||
           (!filter.owner.empty() && !is_owner(filter.owner, one.goods.lot.consignor));
  });
  return all;
}

cli::ClusterResult<void> name_owners(cli::Cluster& cluster, ShopProceeds& proceeds) {
  std::vector<ledger::Party*> owners;
  std::vector<people::PersonRef> refs;
  for (consigned::ShopProceeds& one : proceeds)
    if (one.goods.lot.consignor.person != 0) refs.push_back({owners.emplace_back(&one.goods.lot.consignor)->person});
  if (refs.empty()) return {};
  const auto found = cli::find_people(cluster, refs);
  if (!found) return cli::fail(found.error());
  for (std::size_t i = 0; i < std::min(found->size(), owners.size()); ++i) {
    const people::Details& details = (*found)[i].details;
    owners[i]->name = details.name;
    owners[i]->company = details.company;
    owners[i]->vat_id = people::effective_vat_number(details.vat_number);
  }
  return {};
}

cli::ClusterResult<std::vector<ledger::Statement>> preview_shop(cli::Cluster& cluster, const ProceedsFilter& filter) {
  auto due = proceeds_to_settle(cluster, filter);
  if (!due) return cli::fail(due.error());
  if (const auto named = name_owners(cluster, *due); !named) return cli::fail(named.error());
  const auto settings = cluster.call(ledger::AskSettings{});
  if (!settings) return cli::fail(settings.error());
  const auto level = cluster.level();
  if (!level) return cli::fail(level.error());
  const auto standing = cluster.call(ledger::AskStandingTerms{});
  if (!standing) return cli::fail(standing.error());
  const auto drafts =
      ledger::shop_settlements(*due, settings->settings, ledger::vat_choices_in(*standing), bus::now().wall, *level);
  if (!drafts)
    return cli::fail(drafts.error().refusal, cli::ErrorKind::rejected, cli::harmless(drafts.error().message));
  std::vector<ledger::Statement> statements;
  for (const ledger::Document& draft : *drafts) statements.push_back({draft});
  return statements;
}

cli::ClusterResult<std::vector<ledger::Statement>> issue_shop_settlements(cli::Cluster& cluster,
                                                                          const ProceedsFilter& filter,
                                                                          const cli::RemoteSale::Progress& progress) {
  const auto due = proceeds_to_settle(cluster, filter);
  if (!due) return cli::fail(due.error());
  std::set<std::string> numbers;
  for (std::size_t next = 0; next < due->size();) {
    std::set<std::uint64_t> ids;
    while (next < due->size() && ids.size() < kProceedsPerRequest) ids.insert((*due)[next++].id);
    if (const auto settled = settle_batch(cluster, ids, numbers); !settled) return cli::fail(settled.error());
    if (progress) progress(next, due->size());
  }
  auto found = cli::find_statements(cluster, numbers);
  if (!found) return cli::fail(found.error());
  std::vector<ledger::Statement> issued;
  for (auto& [number, statement] : *found) issued.push_back(std::move(statement));
  return issued;
}

}  // namespace gavel::staff
