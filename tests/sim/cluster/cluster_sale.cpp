#include "tests/sim/cluster/cluster_sale.hpp"

#include <algorithm>

#include "node/house/sale/sale_service.hpp"
#include "tests/sim/cluster/ledger_checks.hpp"
#include "tests/sim/cluster/market_machine.hpp"

namespace gavel::sim {
namespace {

constexpr int kLotsOfSale = 10;
constexpr int kBiddersOfSale = 4;

std::string sale_bidder(std::int64_t number) { return "bidder " + std::to_string(number); }

sale::Terms terms_of_winter() {
  sale::Terms terms;
  terms.sale = "winter";
  terms.steps = {{0, 100}};
  terms.window = 150ms;
  terms.premium = {{0, 25'000}};
  terms.commission = {{0, 15'000}};
  terms.tax = 19'000;
  terms.secret = Bytes(sale::kHashBytes, 's');
  return terms;
}

sale::LotTerms drawn_lot(int number, Random& random) {
  sale::LotTerms lot;
  lot.number = std::to_string(number);
  lot.seller = "seller " + std::to_string(number % 3);
  lot.kind = static_cast<sale::Kind>(random.chance(0.5) ? 0 : random.between(1, 3));
  lot.start_price.minor = 1'000;
  if (lot.kind == sale::Kind::dutch) {
    lot.floor = 350;
    lot.fall = 100;
    lot.every = 100ms;
  } else if (random.chance(0.4)) {
    lot.reserve = 100 * random.between(10, 25);
  }
  return lot;
}

}  // namespace

ClusterSale::ClusterSale(ClusterWorld& world, ClusterCalls& calls)
    : world_(world), calls_(calls), random_(world.random.fork()), payments_(world, world.random.fork()) {
  for (const bool last : {false, true}) {
    sale::Import part{1, last ? 1U : 0U, {}, last, 0, {}};
    for (int number = last ? 2 : 1; number <= kLotsOfSale; number += 2) part.lots.push_back(drawn_lot(number, random_));
    for (const sale::LotTerms& lot : part.lots) kinds_[lot.number] = lot.kind;
    steps_.emplace_back(part);
  }
  for (int i = 1; i <= kBiddersOfSale; ++i) steps_.emplace_back(sale::Enrol{sale_bidder(i)});
  steps_.emplace_back(sale::Schedule{{}, {}, 200ms, 600ms});
}

void ClusterSale::tick() {
  if (closes_ && steps_.empty()) return;
  world_.timeline.after(random_.between(Duration(2ms), Duration(30ms)), [this] { tick(); });
  for (auto* database : ledgers()) check_pending_charges(*database);
  if (!steps_.empty()) {
    if (under_way_ == 0) group_ ? take_next_step() : add();
  } else if (left_ > 0 && under_way_ < 8) {
    left_ = std::min(left_ - 1, world_.healed() ? 20 : left_);
    auto& client = world_.clients[static_cast<std::size_t>(random_.between(0, kBiddersOfSale))];
    random_.chance(0.6) ? bid(client) : do_office_work(client);
    if (!world_.healed() && random_.chance(0.01)) payments_.fail(400ms);
  } else if (left_ == 0 && under_way_ == 0 && world_.healed()) {
    closes_ = true;
    sale::Terms renamed = terms_of_winter();
    renamed.letterhead = kLaterLetterhead;
    steps_ = {sale::Intervene{{}, sale::Action::end, {}, "it is late"}, sale::IssueInvoices{}, sale::IssueSettlements{},
              sale::SetTerms{renamed, 0, "a new owner"}, sale::IssueInvoices{}};
    // Nothing is uploaded here, so the sale must refuse the photograph.
    const PhotoFile file{Bytes(files::kHashBytes, 'f'), 1000, 400, 300};
    steps_.emplace_back(sale::SetPhotos{"1", {{file.hash, "front.jpg", "image/jpeg", file, file, file}}});
  }
}

void ClusterSale::add() {
  const sale::Terms terms = terms_of_winter();
  ++under_way_;
  calls_.command(world_.clients[0], kDirectoryGroup,
                 wire::encode_any(directory::Command{directory::AddSale{wire::encode(terms)}}),
                 [this](const client::Outcome& /*outcome*/) {
                   --under_way_;
                   for (const auto& [id, listed] : world_.checks.directory.newest().sales) group_ = listed.group;
                 });
}

void ClusterSale::take_next_step() {
  send(world_.clients[0], steps_.front(), [this](const client::Outcome& /*outcome*/) { steps_.pop_front(); });
}

void ClusterSale::send(ClusterClient& client, const sale::Command& command, const ClusterCalls::Then& then) {
  ++under_way_;
  const auto* payment = std::get_if<sale::EnterPayment>(&command);
  const sale::Amount cash = payment == nullptr ? 0 : payment->refund ? -payment->amount : payment->amount;
  calls_.command(client, group_, wire::encode_any(command), [this, then, cash](const client::Outcome& outcome) {
    --under_way_;
    if (cash != 0 && outcome.kind != client::OutcomeKind::ok) cash_.reset();
    if (cash != 0 && cash_ && std::get<sale::Done>(reply_in<sale::Reply>(outcome)).verdict == sale::Verdict::accepted)
      *cash_ += cash;
    if (then && outcome.kind == client::OutcomeKind::ok) then(outcome);
  });
}

void ClusterSale::bid(ClusterClient& client) {
  const std::string lot = std::to_string(random_.between(1, kLotsOfSale));
  const sale::Amount enough = enough_.try_emplace(lot, 1'000).first->second;
  const sale::Bid bid{lot,
                      sale_bidder(random_.between(1, kBiddersOfSale)),
                      {enough + 100 * random_.between(-1, 4), {}},
                      random_.chance(0.4) && kinds_.at(lot) != sale::Kind::sealed};
  send(client, bid, [this, bid](const client::Outcome& outcome) {
    const auto reply = std::get<sale::BidReply>(reply_in<sale::Reply>(outcome));
    if (!reply.lot) throw Violation(Invariant::durability, "lot " + bid.lot + " was imported, and is not there");
    if (reply.lot->enough != 0) enough_[bid.lot] = reply.lot->enough;
    answered_.push_back({outcome.session, outcome.number, bid, reply});
  });
}

void ClusterSale::do_office_work(ClusterClient& client) {
  const sale::Command command = office_work();
  send(client, command, {});
  // A buyer who clicks twice sends a second request while the first payment is pending.
  if (std::holds_alternative<sale::Pay>(command)) send(client, command, {});
}

sale::Command ClusterSale::office_work() {
  const std::string lot = std::to_string(random_.between(1, kLotsOfSale));
  if (random_.chance(0.45))
    return sale::Pay{static_cast<std::uint32_t>(random_.between(1, 3)),
                     sale_bidder(random_.between(1, kBiddersOfSale))};
  if (random_.chance(0.55))
    return sale::EnterPayment{
        static_cast<std::uint32_t>(random_.between(1, 3)), ++last_cash_, random_.chance(0.2), sale::Method::cash, {}};
  if (random_.chance(0.45)) return sale::IssueInvoices{};
  if (random_.chance(0.15)) return sale::IssueSettlements{};
  if (random_.chance(0.7)) return sale::VoidBid{lot, static_cast<std::uint64_t>(random_.between(1, 4)), "a slip"};
  return sale::Intervene{lot, static_cast<sale::Action>(random_.between(0, 3)), {}, "a doubt"};
}

std::vector<const sale::SaleBook*> ClusterSale::books() const {
  std::vector<const sale::SaleBook*> all;
  for (const auto i : world_.running())
    if (const auto* replica = world_.nodes[i].node->replica(group_))
      if (const auto* service = host::service_in<sale::SaleService>(replica->machine()))
        all.push_back(&service->book());
  return all;
}

GroupId ClusterSale::ledger_group() const {
  const auto& standing = world_.checks.directory.newest().standing;
  const auto found = standing.find(std::string(ledger::kGroupName));
  return found == standing.end() ? GroupId{} : found->second.group;
}

std::vector<SQLite::Database*> ClusterSale::ledgers() const {
  std::vector<SQLite::Database*> all;
  for (const auto i : world_.running())
    if (const auto* replica = world_.nodes[i].node->replica(ledger_group()))
      if (auto* database = market_in(replica->machine())) all.push_back(database);
  return all;
}

std::string ClusterSale::missing() const {
  if (world_.is_orphan(group_) || world_.has_lost_ledger(group_)) return {};
  if (!closes_ || !steps_.empty()) return "the sale is not over";
  for (auto* database : ledgers())
    if (shop::Statement(*database, "SELECT count(*) FROM payments WHERE state IN (?, ?)")
            .value_or(0, sale::PaymentState::pending, sale::PaymentState::cancelling) > 0)
      return "an invoice is still being paid";
  return {};
}

void ClusterSale::end() const {
  if (world_.is_orphan(group_)) {
    ++world_.statistics.orphans;
    return;
  }
  const auto all = books();
  for (const auto* book : all) check_sale_book(*book, answered_);
  if (all.empty() || world_.has_lost_ledger(group_)) return;
  if (ledgers().empty()) throw Violation(Invariant::durability, "the sale was billed, but there is no ledger");
  for (auto* database : ledgers())
    check_ledger(ledger::LedgerService(*database), *all.front(), payments_.journal(), cash_);
}

}  // namespace gavel::sim
