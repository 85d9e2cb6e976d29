// Reads from the ledger that take several requests. None of them creates the ledger.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"
#include "common/house/ledger/books.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::cli {

/// What a bidder pays for each lot won, by its number: the invoiced amount, or else the price for a buyer without a
/// tax status. The invoices' other lines add up under the empty number.
ClusterResult<std::map<std::string, sale::Amount>> totals_won(Cluster& cluster, RemoteSale& sale,
                                                              const sale::Terms& terms, const sale::Mine& mine,
                                                              const std::vector<sale::Invoice>& invoices);
/// The documents of the account that is logged in.
ClusterResult<std::vector<ledger::Statement>> own_statements(Cluster& cluster);

// For staff.
ClusterResult<ledger::SaleEntries> read_entries(Cluster& cluster, const std::string& sale);
ClusterResult<std::vector<ledger::Statement>> read_statements(Cluster& cluster, const ledger::AskDocuments& filter);
/// Fails with ErrorKind::not_found if there is no such document.
ClusterResult<ledger::Statement> find_statement(Cluster& cluster, const std::string& number);
/// Has an entry for each number. It fails as find_statement() does. Documents that were issued together take
/// few requests.
ClusterResult<std::map<std::string, ledger::Statement>> find_statements(Cluster& cluster,
                                                                        const std::set<std::string>& numbers);
/// All settlements of these people, and their corrections.
ClusterResult<std::vector<ledger::Statement>> read_consignor_statements(Cluster& cluster,
                                                                        const std::set<std::uint64_t>& people);
/// The open card disputes of a sale.
ClusterResult<ledger::Disputes> read_disputes(Cluster& cluster, const std::string& sale);
/// What the ledger would compute the sale's next documents from.
ClusterResult<ledger::Books> read_books(Cluster& cluster, RemoteSale& sale);
/// The copy of its documents that an archived sale keeps.
ClusterResult<std::vector<ledger::Statement>> archived_statements(RemoteSale& sale);

}  // namespace gavel::cli
