#include "client/house/staff/archiving.hpp"

#include "client/remote/house/ledger_queries.hpp"
#include "common/house/ledger/journal.hpp"

namespace gavel::staff {
namespace {

std::string unsettled_hammer_warning(cli::Cluster& cluster, const std::string& id) {
  const auto statements = cli::read_statements(cluster, {.sale = id});
  if (!statements) return "cannot check for hammer prices that are not settled: " + statements.error().message;
  for (const ledger::Summary& one : ledger::summaries_of(*statements))
    if (one.unsettled != 0)
      return format({one.unsettled, one.currency}) +
             " of hammer prices stays unsettled in the books, because no settlement pays it to a seller";
  return {};
}

}  // namespace

cli::ClusterResult<sale::Done> archive_sale(cli::Cluster& cluster, cli::RemoteSale& remote, bool unsettled) {
  if (unsettled) return remote.call(sale::Archive{true});
  auto done = remote.call(sale::Archive{});
  if (done) done->message = unsettled_hammer_warning(cluster, remote.id());
  return done;
}

}  // namespace gavel::staff
