// No lot is paid out twice or without its buyer's money, unless staff were warned of just that, and every paid lot can
// be paid out. Staff may pay any settlement at any time, so this checks what they would be shown for each. It uses no
// function of the ledger: a buyer's money comes from the facts and the card provider, and the rest is added up here.
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

using payouts::LotRisk;

Amount money_on(const Paper& paper) {
  Amount sum = 0;
  for (const ledger::Payment& one : paper.payments) sum += one.reference == "write-off" ? 0 : one.amount;
  return sum;
}

bool counts_as_paid(const Paper& invoice) {
  Amount forgiven = 0;
  for (const ledger::Payment& one : invoice.payments) forgiven += one.reference == "write-off" ? one.amount : 0;
  if (money_on(invoice) + forgiven < invoice.total) return false;
  return forgiven <= 0 || (forgiven < invoice.total && (forgiven <= 1'000 || 100 * forgiven <= 5 * invoice.total));
}

struct BuyerMoney {
  Amount kept = 0;
  Amount disputed = 0;
  Amount offered = 0;  ///< To the consignors of their lots, without a warning.
};

BuyerMoney money_from(World& world, const Papers& papers, const Human& buyer) {
  BuyerMoney money{-buyer.bounced};
  std::map<std::string, Amount> open_disputes;
  for (const auto& [place, amount] : buyer.paid) money.kept += amount;
  for (const payment::Entry& card : world.cluster.card_payments()) {
    if (buyer.account == nullptr || card.payer != buyer.account->name) continue;
    money.kept += received_for(card).value_or(Money{}).minor;
    for (const auto& refund : card.details.refunds)
      if (refund.status.state != payment::RefundState::failed) money.kept -= refund.status.amount;
    for (const auto& dispute : card.details.disputes) {
      if (dispute.state == payment::DisputeState::lost) money.kept -= dispute.amount;
      if (dispute.state != payment::DisputeState::open) continue;
      money.disputed += dispute.amount;
      open_disputes[card.key] += dispute.amount;
    }
  }
  for (const Paper& paper : papers) {
    if (!paper.is_invoice() || &paper.human() != &buyer) continue;
    Amount disputed = 0;
    Amount moved_away = 0;
    for (const ledger::Payment& one : paper.payments) {
      money.kept += one.method == ledger::Method::netting ? one.amount : 0;
      if (one.amount > 0) disputed += open_disputes[one.reference];
      if (one.method == ledger::Method::offset && one.reference != "write-off") moved_away -= one.amount;
    }
    // A payment that bounces after its refund is a new debt. It takes nothing from the buyer's other lots.
    money.kept -= std::min<Amount>(money_on(paper), 0);
    // The same holds for disputed money that was refunded, but not for money that moved to another invoice.
    money.kept += disputed - std::clamp<Amount>(money_on(paper) + std::max<Amount>(moved_away, 0), 0, disputed);
  }
  return money;
}

struct LotPapers {
  const Paper* invoice = nullptr;
  const Paper* settlement = nullptr;
  Amount proceeds = 0;
  std::string title = {};
  std::vector<const Paper*> cancelled = {};  ///< Its earlier settlements.

  bool was_paid_out() const {
    return std::ranges::any_of(cancelled,
                               [](const Paper* one) { return money_on(*one) > std::max<Amount>(one->total, 0); });
  }
  /// What its invoice has received, without an excess.
  Amount kept() const { return invoice == nullptr ? 0 : money_on(*invoice) + std::min<Amount>(invoice->balance, 0); }
};

/// By sale and lot number.
std::map<std::pair<std::string, std::string>, LotPapers> papers_by_lot(const Papers& papers) {
  std::map<std::pair<std::string, std::string>, LotPapers> lots;
  for (const Paper& paper : papers)
    for (const ledger::Line& line : paper.lines) {
      if (line.kind != ledger::LineKind::lot || paper.sale.empty()) continue;
      LotPapers& lot = lots[{paper.sale, line.lot}];
      (is_for_consignor(paper.kind) ? lot.settlement : lot.invoice) = paper.corrects == 0 ? &paper : nullptr;
      if (paper.is_settlement()) lot.title = line.description;
      if (paper.is_settlement()) lot.proceeds = line.total();
      if (paper.kind == ledger::DocumentKind::settlement_correction)
        lot.cancelled.push_back(&papers.at(paper.corrects - 1));
    }
  std::erase_if(lots, [](const auto& one) { return one.second.settlement == nullptr; });
  return lots;
}

bool warns_of(const payouts::PayoutCheck& shown, const std::string& lot, bool earlier_payout) {
  return std::ranges::any_of(shown.warnings, [&](const payouts::LotWarning& one) {
    return (one.risk == LotRisk::paid_before) == earlier_payout && std::ranges::count(one.lots, lot) > 0;
  });
}

/// Whether the object was paid out in another sale or under another number, and that money has not returned.
bool was_paid_out_elsewhere(const Papers& papers, const LotPapers& lot, const std::string& number) {
  return std::ranges::any_of(papers, [&](const Paper& one) {
    return one.is_settlement() && money_on(one) > std::max<Amount>(one.total, 0) &&
           std::ranges::any_of(one.lines, [&](const ledger::Line& line) {
             return is_for_object(line) && line.description == lot.title &&
                    (one.sale != lot.settlement->sale || line.lot != number);
           });
  });
}

/// The most that this buyer's invoices can have received from settlements that lack their own buyers' money.
Amount netted_in_advance(World& world, const Papers& papers, const Human& buyer) {
  Amount netted = 0;
  Amount advanced = 0;
  for (const Paper& paper : papers) {
    if (!paper.is_settlement() || &paper.human() != &buyer) continue;
    for (const ledger::Payment& one : paper.payments)
      if (one.method == ledger::Method::netting && one.amount > 0) netted += one.amount;
    const payouts::PayoutCheck shown = shown_before_payout(world, paper.number);
    Amount funded = paper.sale.empty() && !shown.settlement.hold.empty() ? 0 : paper.total;
    for (const ledger::Line& line : paper.lines)
      if (line.kind == ledger::LineKind::lot && warns_of(shown, line.lot, false)) funded -= line.total();
    advanced += std::max<Amount>(money_on(paper) - std::max<Amount>(funded, 0), 0);
  }
  return advanced > 0 ? netted : 0;
}

}  // namespace

payouts::PayoutCheck shown_before_payout(World& world, const std::string& settlement, std::uint64_t run) {
  return world.client.ask<payouts::Question>(ServiceKind::ledger, payouts::AskPayoutChecks{{settlement}, run})
      .as<payouts::PayoutChecks, payouts::Reply>()
      .checks.at(0);
}

std::set<std::string> payout_doubts(const Papers& papers, const Paper& settlement) {
  std::set<std::string> codes;
  for (const auto& [key, lot] : papers_by_lot(papers)) {
    if (lot.settlement != &settlement) continue;
    if (lot.was_paid_out()) codes.insert("paid_before");
    if (lot.invoice == nullptr || !counts_as_paid(*lot.invoice) || lot.kept() < lot.proceeds)
      codes.insert("unpaid_lots");
  }
  return codes;
}

void check_payouts(World& world, const Papers& papers, bool is_billed) {
  const auto lots = papers_by_lot(papers);
  std::map<const Human*, BuyerMoney> buyers;
  for (const Human& human : world.humans) buyers[&human] = money_from(world, papers, human);
  std::map<const Paper*, Amount> proceeds;
  std::map<const Paper*, payouts::PayoutCheck> shown;
  for (const auto& [key, lot] : lots) {
    proceeds[lot.invoice] += lot.proceeds;
    if (!shown.contains(lot.settlement)) shown[lot.settlement] = shown_before_payout(world, lot.settlement->number);
  }
  const bool has_open_run = std::ranges::any_of(world.payout_files, &PayoutFile::is_open);

  for (const auto& [key, lot] : lots) {
    const std::string name = "lot " + key.second + " of " + lot.settlement->number;
    const bool was_paid_out = lot.was_paid_out();
    const bool warns_of_payout = warns_of(shown[lot.settlement], key.second, true);
    if (was_paid_out && !warns_of_payout) world.violated(Rule::payout, name + " is paid out a second time");
    if (!was_paid_out && warns_of_payout && !has_open_run && !was_paid_out_elsewhere(papers, lot, key.second))
      world.violated(Rule::payout, name + " waits for a payout that has returned");

    const Amount kept = lot.kept();
    const bool is_funded = lot.invoice != nullptr && counts_as_paid(*lot.invoice) && kept >= proceeds[lot.invoice];
    if (warns_of(shown[lot.settlement], key.second, false)) {
      if (is_funded && buyers[&lot.invoice->human()].disputed == 0 &&
          kept - netted_in_advance(world, papers, lot.invoice->human()) >= proceeds[lot.invoice])
        world.violated(Rule::payout, name + " is paid, but has a warning");
      continue;
    }
    if (lot.invoice != nullptr) {
      BuyerMoney& buyer = buyers[&lot.invoice->human()];
      buyer.offered += lot.proceeds;
      if (buyer.offered > buyer.kept - buyer.disputed)
        world.violated(Rule::payout, "the lots of " + lot.invoice->human().name + " pay out " + euros(buyer.offered) +
                                         ", but the house has only " + euros(buyer.kept - buyer.disputed));
    }
    if (!is_funded) world.violated(Rule::payout, name + " is paid out without its buyer's money");
  }
  for (const auto& [settlement, check] : shown)
    if (is_billed && settlement->balance > 0 && check.warnings.empty() && !check.settlement.hold.empty())
      world.violated(Rule::payout, "a paid lot is on hold: " + check.settlement.hold);
}

}  // namespace gavel::house
