#include "client/house/staff/ledger_pages.hpp"

#include <algorithm>

#include "common/requests/ledger.hpp"

namespace gavel::staff {
namespace {

bool has_entry_in(const ledger::Statement& statement, const office::Period& period) {
  const auto is_inside = [&](WallTime time) {
    const std::string day = office::day_of(time, statement.document.zone);
    return day >= period.from && (period.to.empty() || day <= period.to);
  };
  return is_inside(statement.document.issued) ||
         std::ranges::any_of(statement.payments, is_inside, &ledger::Payment::time);
}

}  // namespace

cli::ClusterResult<void> for_each_ledger_page(cli::Cluster& cluster, ledger::AskDocuments filter,
                                              const LedgerPageVisitor& visit) {
  do {
    auto reply = cluster.call(filter);
    if (!reply) return cli::fail(reply.error());
    office::Statements page;
    page.reserve(reply->documents.size());
    for (ledger::DocumentView& view : reply->documents) page.push_back(std::move(view.statement));
    visit(page);
    filter.after = reply->next;
  } while (filter.after != 0);
  return {};
}

cli::ClusterResult<void> for_each_ledger_page_in(cli::Cluster& cluster, const office::Period& period,
                                                 const LedgerPageVisitor& visit) {
  return for_each_ledger_page(cluster, {}, [&](office::Statements& page) {
    std::erase_if(page, [&period](const ledger::Statement& one) { return !has_entry_in(one, period); });
    visit(page);
  });
}

}  // namespace gavel::staff
