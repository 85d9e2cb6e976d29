#include "tools/bench/load/lot_bidding.hpp"

#include <algorithm>
#include <utility>

#include "client/print/advice.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::bench {
namespace {

constexpr Money kLotsStartAt{100, {}};

std::string name_of_bidder(std::size_t client, const BiddingOptions& options) {
  return bid_of_size(options.size, "bidder-" + std::to_string(client + 1), kLotsStartAt).bidder;
}

}  // namespace

directory::Sale make_sale(cli::Cluster& cluster, std::size_t lots, std::size_t bidders, const BiddingOptions& options,
                          Duration length) {
  sale::Terms terms;
  terms.sale = "bench-" + hex(bus::random_seed());
  terms.title = "measured by gavel-bench";
  terms.steps = {{0, 1}};
  auto remote = cli::need(cli::RemoteSale::add(cluster, terms));
  sale::Import catalogue;
  for (std::size_t i = 1; i <= lots; ++i) {
    auto& lot = catalogue.lots.emplace_back();
    lot.number = std::to_string(i);
    lot.title = "A pair of brass candlesticks, about 1880";
    lot.description.assign(300, 'x');
    lot.start_price = kLotsStartAt;
  }
  cli::need(remote.import(catalogue));
  for (std::size_t i = 0; i < bidders; ++i) cli::need(remote.call(sale::Register{name_of_bidder(i, options)}));
  cli::need(remote.call(sale::Schedule{{}, {}, {}, length}));
  return remote.listed();
}

LotBidding::LotBidding(const BiddingOptions& options, std::vector<GroupId> sales, std::size_t lots, std::size_t clients)
    : amounts_(options.amounts),
      sales_(std::move(sales)),
      lots_(lots),
      maxima_(options.with_maxima > 0),
      enough_(sales_.size() * lots, kLotsStartAt.minor),
      last_lot_(clients, lots),
      verdicts_(sale::kVerdicts) {
  for (std::size_t i = 0; i < std::max(clients, options.with_maxima); ++i)
    bids_.emplace_back(sale::Bid{"1", name_of_bidder(i, options), kLotsStartAt, maxima_, true});
  body_size_ = wire::encode_any(bids_.front()).size();
}

std::size_t LotBidding::next_lot(std::size_t client) {
  if (amounts_ == Amounts::race) return turn_++ % lots_;
  const std::size_t clients_of_sale = (last_lot_.size() + sales_.size() - 1) / sales_.size();
  std::size_t& lot = last_lot_[client % last_lot_.size()];
  lot += clients_of_sale;
  if (lot >= lots_) lot = client / sales_.size() % lots_;
  return lot;
}

Work::Request LotBidding::next(std::size_t client) {
  const std::size_t lot = next_lot(client);
  const std::size_t sale = client % sales_.size();
  sale::Amount& enough = enough_[sale * lots_ + lot];
  const std::size_t bidder = amounts_ == Amounts::rising ? lot + static_cast<std::size_t>(enough) : client;
  sale::Command& command = bids_[(maxima_ ? random_.next() : bidder) % bids_.size()];
  auto& bid = std::get<sale::Bid>(command);
  bid.lot = std::to_string(lot + 1);
  bid.amount.minor = amounts_ == Amounts::rising ? enough++ : enough + random_.between(0, 2);
  return {sales_[sale], wire::encode_any(command)};
}

Judged LotBidding::judge(std::size_t client, const client::Outcome& outcome) {
  if (outcome.kind != client::OutcomeKind::ok) return Judged::failed;
  wire::Cursor cursor(outcome.body);
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  if (!cursor.array(elements) || !cursor.number(kind) || kind != sale::BidReply::kKind || !wire::take(cursor, reply_) ||
      !reply_.lot)
    return Judged::failed;
  ++verdicts_[static_cast<std::size_t>(reply_.verdict)];
  if (amounts_ == Amounts::race) {
    sale::Amount& enough = enough_.at(client % sales_.size() * lots_ + std::stoul(reply_.lot->number) - 1);
    enough = std::max(enough, reply_.lot->enough);
  }
  if (!is_recorded(reply_.verdict)) return Judged::refused;
  if (client % sales_.size() == 0) ++recorded_;
  return Judged::accepted;
}

bool LotBidding::is_nearly_full() const { return recorded_ >= 800'000 * std::min<std::size_t>(lots_, 3); }

void LotBidding::go_on_in(GroupId sale) {
  sales_.front() = sale;
  recorded_ = 0;
}

std::vector<std::uint64_t> LotBidding::take_verdicts() {
  return std::exchange(verdicts_, std::vector<std::uint64_t>(sale::kVerdicts));
}

}  // namespace gavel::bench
