#include "client/house/staff/paddle_raise.hpp"

#include "client/house/staff/buyers.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<RaisedPaddle>> record_paddle_raise(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                                  const PaddleRaise& pledged) {
  if (pledged.amount <= 0 || pledged.paddles.empty())
    return cli::fail(cli::ErrorKind::misused, "a paddle raise needs an amount above 0 and at least one paddle");
  const auto view = remote.view();
  if (!view) return cli::fail(view.error());
  if (view->archived != WallTime{})
    return cli::fail("sale_archived"_code, cli::ErrorKind::rejected, "cannot record pledges: the sale is archived");
  const auto buyers = find_buyers(cluster, remote, pledged.paddles);
  if (!buyers) return cli::fail(buyers.error());
  for (const Buyer& buyer : *buyers)
    if (buyer.entry.blocked)
      return cli::fail("bidder_blocked"_code, cli::ErrorKind::rejected,
                       "paddle " + std::to_string(buyer.entry.paddle) + " is blocked; check the number");
  std::vector<RaisedPaddle> raised;
  for (const Buyer& buyer : *buyers) {
    const sale::BidderEntry& entry = buyer.entry;
    const ledger::Party party{.person = entry.person, .account = entry.name, .key = entry.party};
    const auto done = cluster.call(ledger::AddPledge{remote.id(), entry.paddle, party, pledged.amount});
    if (!done) return cli::fail(done.error());
    raised.push_back({entry.paddle, buyer.name(), done->extra == 0});
  }
  return raised;
}

}  // namespace gavel::staff
