// Reads the payments of a period, and who recorded them.
#pragma once

#include <map>

#include "client/house/office/books/ledger_books.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::staff {

cli::ClusterResult<office::Book> read_takings(cli::Cluster& cluster, const office::Period& period,
                                              const std::string& cashier);

/// Who recorded each payment of these documents, by its ID.
cli::ClusterResult<std::map<std::uint64_t, std::string>> read_cashiers(cli::Cluster& cluster,
                                                                       const office::Statements& statements);

}  // namespace gavel::staff
