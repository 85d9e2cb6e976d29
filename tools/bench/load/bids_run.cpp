#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {
namespace {

/// Longer than any measurement on one set of auctions; in a cluster that goes on afterwards, they end some day.
Duration auction_length(Target& target) { return std::chrono::hours(target.own() != nullptr ? 48 : 2); }

}  // namespace

BidsRun::BidsRun(Target& target, const BidsOptions& options)
    : target_(target),
      options_(options),
      auctions_(make_auctions(target.cluster(), options.lots == 0 ? options.auctions : 0, auction_length(target),
                              target.policy())) {
  if (options.lots == 0) return;
  if (target.policy() != wire::Policy::sequencer)
    cli::fail_with(cli::Exit::usage, "--policy applies only to auctions; a sale always uses the sequencer");
  std::vector<GroupId> groups;
  while (groups.size() < options.sales) groups.push_back(sales_.emplace_back(begin_sale().get()).group);
  lot_bidding_.emplace(options.bidding, groups, options.lots, options.clients);
}

CrowdOptions BidsRun::crowd(const LoadOptions& load, std::size_t clients) {
  CrowdOptions crowd = target_.crowd("bidder", clients);
  if (options_.through == Through::one) crowd.gateways.resize(1);
  if (options_.through == Through::leader) crowd.gateways = {target_.client_endpoint(leader())};
  crowd.window = load.share;
  return crowd;
}

Measured BidsRun::measure(const LoadOptions& load, std::size_t clients) {
  const std::size_t bidders = clients == 0 ? options_.clients : clients;
  Bidding bidding(options_.bidding, auctions_, lot_bidding_ ? 0 : bidders);
  bidding.on_nearly_full = [this](std::size_t auction) { make_another(auction); };
  MeasureHooks hooks;
  hooks.on_beat = [&](TimePoint now) {
    lot_bidding_ ? renew_sale() : take_new_ones(bidding);
    if (on_beat) on_beat(now);
  };
  hooks.say = say;
  hooks.on_answer = on_answer;
  Work& work = lot_bidding_ ? static_cast<Work&>(*lot_bidding_) : bidding;
  const auto measured = bench::measure(crowd(load, bidders), load, work, target_.pids(), hooks);
  verdicts_ = lot_bidding_ ? lot_bidding_->take_verdicts() : bidding.verdicts();
  body_size_ = lot_bidding_ ? lot_bidding_->body_size() : bidding.body_size();
  return measured;
}

void BidsRun::make_another(std::size_t auction) {
  // In another thread, with a connection of its own: the load goes on meanwhile.
  making_[auction] = std::async(
      std::launch::async, [settings = target_.settings(), length = auction_length(target_), policy = target_.policy()] {
        auto cluster = cli::need(cli::Cluster::at(settings));
        return make_auction(cluster, length, policy);
      });
}

void BidsRun::take_new_ones(Bidding& bidding) {
  for (auto at = making_.begin(); at != making_.end();) {
    if (at->second.wait_for(0s) != std::future_status::ready) {
      ++at;
      continue;
    }
    auctions_[at->first] = at->second.get();
    bidding.replace(at->first, auctions_[at->first]);
    at = making_.erase(at);
  }
}

std::future<directory::Sale> BidsRun::begin_sale() {
  return std::async(std::launch::async,
                    [settings = target_.settings(), length = auction_length(target_), options = options_] {
                      auto cluster = cli::need(cli::Cluster::at(settings));
                      return make_sale(cluster, options.lots, std::max(options.clients, options.bidding.with_maxima),
                                       options.bidding, length);
                    });
}

void BidsRun::renew_sale() {
  if (!lot_bidding_->is_nearly_full()) return;
  if (!next_sale_.valid()) next_sale_ = begin_sale();
  if (next_sale_.wait_for(0s) == std::future_status::ready)
    lot_bidding_->go_on_in(sales_.emplace_back(next_sale_.get()).group);
}

/// A sale's verdicts begin with those of an auction.
cli::Row BidsRun::verdicts() const {
  cli::Row all = cli::Row::object();
  for (std::size_t i = 0; i < verdicts_.size(); ++i)
    if (verdicts_[i] > 0) all[std::string(words_for(static_cast<sale::Verdict>(i)))] = verdicts_[i];
  return all;
}

}  // namespace gavel::bench
