// Reads the ledger one page at a time, so that a client never has all documents in memory.
#pragma once

#include <functional>

#include "client/house/office/books/ledger_books.hpp"
#include "client/remote/cluster.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::staff {

using LedgerPageVisitor = std::function<void(office::Statements& page)>;

/// Visits the documents in the order of issue. The visitor may move them out of the page.
cli::ClusterResult<void> for_each_ledger_page(cli::Cluster& cluster, ledger::AskDocuments filter,
                                              const LedgerPageVisitor& visit);
/// The same for the documents that were issued or have a payment in the period.
cli::ClusterResult<void> for_each_ledger_page_in(cli::Cluster& cluster, const office::Period& period,
                                                 const LedgerPageVisitor& visit);

}  // namespace gavel::staff
