#include "client/house/staff/paddle_raise.hpp"

#include <algorithm>

#include "client/house/staff/batches.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/remote/pages.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {

wire::Doubts pledge_doubts(Money amount, const std::vector<sale::LotEntry>& lots,
                           const std::vector<ledger::Pledge>& earlier) {
  constexpr sale::Amount kUnusualFactor = 10;
  sale::Amount highest = 0;
  for (const sale::LotEntry& lot : lots) highest = std::max({highest, lot.view.price.minor, lot.terms.fair_value});
  for (const ledger::Pledge& pledge : earlier) highest = std::max(highest, pledge.amount);
  // The ledger refuses an amount above its limit.
  if (highest == 0 || amount.minor / kUnusualFactor < highest || amount.minor > sale::kMaxAmount) return {};
  // The message omits the highest amount, because each bid would outdate the answer.
  return {wire::make_doubt("unusual_amount"_code,
                           phrase("a pledge of {0} is far above every other amount in this sale", format(amount)))};
}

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
  const auto lots = remote.lots();
  if (!lots) return cli::fail(lots.error());
  const auto earlier =
      cli::read_pages(cluster, ledger::AskPledges{remote.id()}, &ledger::AskPledges::from, &ledger::Pledges::pledges);
  if (!earlier) return cli::fail(earlier.error());
  const auto answers = cluster.resolve(pledge_doubts({pledged.amount, view->terms.limit.currency}, *lots, *earlier));
  if (!answers) return cli::fail(answers.error());
  const auto books = cluster.open_standing(std::string(ledger::kGroupName));
  if (!books) return cli::fail(books.error());
  std::vector<ledger::AddPledge> pledges;
  std::vector<RaisedPaddle> raised;
  for (const Buyer& buyer : *buyers) {
    const sale::BidderEntry& entry = buyer.entry;
    const ledger::Party party{.person = entry.person, .account = entry.name, .key = entry.party};
    pledges.push_back({remote.id(), entry.paddle, party, pledged.amount});
    raised.push_back({entry.paddle, buyer.name()});
  }
  const auto sent = send_each(cluster, books->group, pledges, [&raised](std::size_t i, const ledger::OfficeDone& done) {
    raised[i].repeated = done.extra == 0;
  });
  if (!sent) return cli::fail(sent.error());
  return raised;
}

}  // namespace gavel::staff
