// Fetches what a sale's books are made from.
#pragma once

#include <string>
#include <unordered_map>

#include "client/house/files/file_client.hpp"
#include "client/house/office/books/books.hpp"
#include "client/house/office/parts.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// Reads the lots, bids and bidders if `needs` lists them. The caller reads invoices and the ledger.
cli::ClusterResult<void> fetch_records(cli::RemoteSale& sale, unsigned needs, office::SaleRecords& records,
                                       const cli::RemoteSale::Progress& progress = {});

/// Reads one picture of each lot. A catalogue gets larger copies and the sale's cover. Without `files`, photographs are
/// left out.
cli::ClusterResult<void> fetch_pictures(cli::RemoteSale& sale, cli::FileClient* files, office::SaleRecords& records,
                                        bool for_catalogue, const cli::RemoteSale::Progress& progress = {});

/// A sale knows a person without an account as "person:17". This puts their real names into a book's rows, except into
/// a catalogue, which must import again unchanged. The IDs stay if the caller may not read people's records.
/// A book `for_print` also gets the real names behind the account names that a sign-up generates.
void name_people(cli::Cluster& cluster, office::Book& book, bool for_print);
/// The same for the bidders from which a book is going to be made. For print, every bidder gets their real name.
void name_bidders(cli::Cluster& cluster, std::vector<sale::BidderEntry>& bidders, bool for_print);

/// The names in the records of a sale's bidders. A book's column `bidder` or `buyer` has the name of the account
/// instead.
class BidderNames {
 public:
  BidderNames() = default;
  /// Has no names if the caller cannot read people's records, so that a list does not depend on that group.
  BidderNames(cli::Cluster& cluster, const std::vector<sale::BidderEntry>& bidders);

  /// Appends the column `real_name` to a book that lists bidders or buyers. Where no name is known, the cell repeats
  /// the name in the sale.
  void add_column(office::Book& book) const;
  office::Parts<office::Book> with_column(const office::Parts<office::Book>& book) const;

 private:
  std::unordered_map<std::string, std::string> by_paddle_;
  std::unordered_map<std::string, std::string> by_name_in_sale_;
};

/// Sets each bidder's `person` to the ID of their current record, if the caller may read it.
cli::ClusterResult<void> identify_bidders(cli::Cluster& cluster, std::vector<sale::BidderEntry>& bidders);

}  // namespace gavel::staff
