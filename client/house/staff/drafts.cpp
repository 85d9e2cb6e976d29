#include "client/house/staff/drafts.hpp"

#include <algorithm>

#include "client/remote/house/ledger_queries.hpp"
#include "common/requests/directory.hpp"

namespace gavel::staff {
namespace {

/// The sale does not know what the ledger has recorded for it.
cli::ClusterResult<void> check_unused_draft(cli::Cluster& cluster, const std::string& id, const std::string& failure) {
  const auto hidden = is_draft_sale(cluster, id);
  if (!hidden) return cli::fail(hidden.error());
  if (!*hidden)
    return cli::fail("sale_published"_code, cli::ErrorKind::rejected,
                     failure + ": it is published. End and archive it instead");
  const auto entries = cli::read_entries(cluster, id);
  if (!entries) return cli::fail(entries.error());
  const auto statements = cli::read_statements(cluster, {.sale = id});
  if (!statements) return cli::fail(statements.error());
  if (entries->extras.empty() && statements->empty()) return {};
  return cli::fail("sale_has_charges"_code, cli::ErrorKind::rejected,
                   failure + ": it has charges, pledges or invoices. Remove the charges, or archive the sale");
}

}  // namespace

cli::ClusterResult<bool> is_draft_sale(cli::Cluster& cluster, const std::string& id) {
  const auto listed = cluster.call(directory::AskSales{id});
  if (!listed) return cli::fail(listed.error());
  return std::ranges::count(listed->drafts, id) > 0;
}

cli::ClusterResult<void> set_draft_currency(cli::Cluster& cluster, cli::RemoteSale& draft, Currency currency) {
  if (auto unused = check_unused_draft(cluster, draft.id(), "cannot change the sale's currency"); !unused)
    return unused;
  const auto done = draft.call(sale::SetCurrency{std::string(currency.code())});
  if (!done) return cli::fail(done.error());
  return {};
}

cli::ClusterResult<void> delete_draft(cli::Cluster& cluster, cli::RemoteSale& draft,
                                      std::optional<std::uint64_t> edition) {
  if (auto unused = check_unused_draft(cluster, draft.id(), "cannot delete the sale"); !unused) return unused;
  const auto lots = draft.catalogue();
  if (!lots) return cli::fail(lots.error());
  sale::EditLots edit{.edition = edition};
  for (const sale::LotEntry& lot : *lots) edit.remove.push_back(lot.terms.number);
  auto done = draft.call(edit);
  if (done) done = draft.call(sale::Archive{});
  if (!done) return cli::fail(done.error());
  return {};
}

}  // namespace gavel::staff
