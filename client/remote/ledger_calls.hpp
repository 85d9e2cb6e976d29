// The ledger as a client sees it: typed commands and queries, with all pages. Reading never opens the ledger's group.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/sale_calls.hpp"
#include "common/ledger/books.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::cli {

class LedgerCalls {
 public:
  explicit LedgerCalls(Cluster& cluster) : cluster_(cluster) {}

  /// Public.
  ClusterResult<ledger::TaxTable> tax_table();
  /// What a bidder pays for each lot won, by its number: the invoiced amount, or else the price for a buyer without a
  /// tax status. The invoices' other lines add up under the empty number.
  ClusterResult<std::map<std::string, sale::Amount>> totals_won(SaleCalls& sale, const sale::Terms& terms,
                                                                const sale::Mine& mine,
                                                                const std::vector<sale::Invoice>& invoices);

  ClusterResult<std::vector<ledger::Statement>> own_statements();

  // For staff.
  ClusterResult<ledger::Settings> settings();
  /// Empty below feature level 4.
  ClusterResult<std::vector<ledger::AccountNumber>> account_numbers();
  ClusterResult<ledger::SaleEntries> entries(const std::string& sale);
  ClusterResult<std::vector<ledger::Statement>> statements(ledger::AskDocuments filter);
  /// Fails with ErrorKind::not_found if there is no such document.
  ClusterResult<ledger::Statement> statement(const std::string& number);
  /// The parties to whom a sale has issued documents.
  ClusterResult<std::vector<SaleParty>> recipients(const std::string& sale);
  /// What the ledger would compute the sale's next documents from. It changes nothing.
  ClusterResult<ledger::Books> books_of(SaleCalls& sale);

  ClusterResult<ledger::OfficeDone> tell(wire::MessageRef<ledger::OfficeCommand> command);
  ClusterResult<void> record(const ledger::RecordPayment& payment);
  ClusterResult<void> record(const ledger::WriteOff& write_off);
  ClusterResult<void> record(const ledger::ConfirmRecipient& confirm);
  /// When the ledger last booked this encoded command. 0 if it has not, or if the cluster is too old to know.
  ClusterResult<WallTime> last_booked(const Bytes& encoded);

 private:
  /// Returns an empty response if the ledger is not open.
  template <class Wanted, class Answer>
  ClusterResult<Wanted> ask(const Bytes& question);
  ClusterResult<client::Outcome> command(const Bytes& command);
  ClusterResult<void> record_on(const std::string& document, const Bytes& encoded);
  ClusterResult<void> add_details(std::vector<ledger::Party*> parties);

  Cluster& cluster_;
};

/// The copy of its documents that an archived sale keeps.
ClusterResult<std::vector<ledger::Statement>> archived_statements(SaleCalls& sale);

}  // namespace gavel::cli
