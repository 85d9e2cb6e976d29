// Matches a sale's sellers to people, and records staff's decisions about who a bidder or a seller is.
#pragma once

#include <vector>

#include "client/house/office/people/party_review.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

class PeopleCache;

/// Reads the people and the accounts. They can serve for several sales.
cli::ClusterResult<office::SalePeople> read_people(cli::Cluster& cluster);
/// Replaces the parties and lots. For an archived sale, the parties are the recipients of its documents.
cli::ClusterResult<void> read_parties(cli::Cluster& cluster, cli::RemoteSale& sale, office::SalePeople& known);
/// Reads one sale's parties and lots, and only the people and accounts that its review needs.
cli::ClusterResult<office::SalePeople> read_for_review(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                       PeopleCache& cache);
/// If the house approves its bidders, these accounts may wait for that.
cli::ClusterResult<std::vector<std::string>> accounts_without_role(cli::Cluster& cluster);
/// The person's paddles. For an archived sale, this follows the confirmations and unlinks since the archiving.
cli::ClusterResult<std::vector<sale::BidderEntry>> registrations_of(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                                    const people::Person& person);

/// In an archived sale, the paddle or the seller must have a document.
cli::ClusterResult<void> confirm_party(cli::Cluster& cluster, cli::RemoteSale& sale, const sale::ConfirmParty& confirm);
/// Adds a person for each typed name that resembles no record, and makes that person the match.
cli::ClusterResult<void> add_missing_sellers(cli::Cluster& cluster, std::vector<office::SellerMatch>& matches);
/// Makes each matched person the seller. Their agreements, extra lines and settlements follow.
cli::ClusterResult<void> link_sellers(cli::Cluster& cluster, cli::RemoteSale& sale,
                                      const std::vector<office::SellerMatch>& matches,
                                      const cli::RemoteSale::Progress& progress = {});

}  // namespace gavel::staff
