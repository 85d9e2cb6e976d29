// A person pays for a lot once, gets back no more than they paid, and sees exactly their own documents.
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

void check_recipient(World& world, const Paper& paper) {
  const Human& human = paper.human();
  for (const Identity* other : paper.concerns)
    if (other->human != &human)
      world.violated(Rule::person, paper.number + " has lines of both " + human.name + " and " + other->human->name);
  if (!paper.party.name.empty() && !paper.party.name.starts_with(human.name))
    world.violated(Rule::person,
                   paper.number + " concerns " + human.name + ", but is addressed to " + paper.party.name);
  for (const ledger::Line& line : paper.lines)
    if (line.kind == ledger::LineKind::discount && !line.description.ends_with(human.name))
      world.violated(Rule::person, paper.number + " gives " + human.name + " the " + line.description);
}

void check_own_documents(World& world, const Papers& papers, const Human& human) {
  const auto login = world.client.log_in(human.account != nullptr ? human.account->name : "");
  if (!login) return;
  const std::set<std::string> seen = documents_seen_by(world, papers, human, *login);
  const auto needs_new_match = [&world](const ledger::Line& line) {
    const auto object = world.objects.find(line.description);
    return object != world.objects.end() && object->second.needs_new_match;
  };
  for (const Paper& paper : papers) {
    if (seen.contains(paper.number) || !paper.is_known_as(*human.account)) continue;
    if (!is_for_consignor(paper.kind) || std::ranges::none_of(paper.lines, needs_new_match))
      world.violated(Rule::person, human.account->text() + " cannot see their " + paper.number);
  }
}

/// Each winning bid and each fee is billed once, and nothing else is.
void check_charges(World& world, const Papers& papers) {
  std::map<Amount, int> surplus;
  std::map<std::string, int> fees;
  for (const Paper& paper : papers) {
    const int sign = paper.corrects == 0 ? 1 : -1;
    for (const ledger::Line& line : paper.lines) {
      if (line.kind == ledger::LineKind::fee) fees[line.description] += sign;
      if (line.kind == ledger::LineKind::lot && !is_for_consignor(paper.kind)) surplus[sign * line.amount] += sign;
    }
  }
  for (const ListedLot& listed : world.lots())
    if (const Amount price = listed.lot->record().price;
        listed.is(sale::State::sold) && !listed.in->facts.cancelled_bids.contains(price))
      --surplus[price];
  for (const auto& [price, count] : surplus)
    if (const PlacedBid& bid = world.bids.at(price); count != 0)
      world.violated(Rule::person, bid.bidder->text() + (count > 0 ? " is wrongly billed " : " is not billed ") +
                                       euros(price) + " for " + bid.object->title);
  for (const auto& [title, fee] : world.fees)
    if (const int count = fees[title]; count != 1 && (count != 0 || !fee.may_lapse))
      world.violated(Rule::person, title + " is billed " + std::to_string(count) + " times");
}

/// The house does not ask for money while it holds an excess of the same party in the same sale.
void check_demands(World& world, const Papers& papers) {
  for (const Paper& overpaid : papers) {
    if (!overpaid.is_invoice() || overpaid.balance >= 0 || overpaid.sale.empty()) continue;
    Identity& buyer = *overpaid.concerns.front();
    if (world.sale_named(overpaid.sale).is_archived() || !overpaid.is_known_as(buyer)) continue;
    for (const Paper& open : papers)
      if (open.is_invoice() && open.balance > 0 && open.sale == overpaid.sale && open.is_known_as(buyer))
        world.violated(Rule::person,
                       buyer.text() + " has paid " + overpaid.number + ", and must pay again for " + open.number);
  }
}

/// A purchase that expires while its card is charged gets a refund instead of an invoice, unless a dispute
/// withholds the money.
bool is_of_expired_purchase(const World& world, const Papers& papers, const payment::Entry& card) {
  const auto is_cancellation = [&card](const auto& refund) {
    return refund.status.key == payment::whole_refund_key(card.key);
  };
  const auto books_it = [&card](const Paper& one) {
    return std::ranges::count(one.payments, card.key, &ledger::Payment::reference) > 0;
  };
  const bool is_blocked = card.state == payment::State::undone && !card.details.disputes.empty();
  return world.orders.contains(card.key) &&
         (is_blocked || std::ranges::any_of(card.details.refunds, is_cancellation)) &&
         std::ranges::none_of(papers, books_it);
}

/// No document shows the money of such a purchase, so staff must be alerted until it is refunded.
void check_expired_purchase(World& world, const payment::Entry& card) {
  const auto& refunds = card.details.refunds;
  if (!refunds.empty() && refunds.back().status.state != payment::RefundState::failed) return;
  const auto listed = world.client.ask<cards::Question>(ServiceKind::ledger, cards::AskCardPayments{card.key, true});
  if (listed.as<cards::CardPayments, cards::Answer>().payments.empty())
    world.violated(Rule::person, "the missing refund of " + card.key + " is not flagged");
}

/// Compares the money that really moved with the payments on the human's documents.
void check_money(World& world, const Papers& papers, const std::vector<payment::Entry>& cards, const Human& human) {
  std::map<std::string, Amount> paid = human.paid;
  Amount real = -human.paid_out;
  for (const payment::Entry& card : cards) {
    if (human.account == nullptr || card.payer != human.account->name) continue;
    if (is_of_expired_purchase(world, papers, card)) {
      check_expired_purchase(world, card);
      continue;
    }
    const auto invoice = std::ranges::find_if(
        papers, [&card](const Paper& one) { return card.details.description.ends_with(one.number); });
    Amount& here = paid[invoice != papers.end() ? invoice->sale : ""];
    here += received_for(card).value_or(Money{}).minor;
    for (const auto& refund : card.details.refunds)
      if (refund.status.state != payment::RefundState::failed) here -= refund.status.amount;
    // The house cannot prevent a chargeback, so it does not count as a refund.
    for (const auto& dispute : card.details.disputes)
      if (dispute.state == payment::DisputeState::lost) real -= dispute.amount;
  }
  for (const auto& [place, amount] : paid) real += amount;

  Amount booked = 0;
  for (const Paper& paper : papers) {
    for (const ledger::Payment& one : paper.payments) {
      if (&paper.human() != &human || one.is_write_off()) continue;
      booked += paper.is_invoice() ? one.amount : -one.amount;
      if (paper.is_invoice() && one.method == ledger::Method::netting) paid[paper.sale] += one.amount;
    }
  }
  if (booked != real)
    world.violated(Rule::person, "the house has " + euros(real) + " from " + human.name +
                                     ", but their documents show " + euros(booked));
  if (human.pools_sales)
    for (const auto& [place, amount] : std::exchange(paid, {})) paid[""] += amount;
  for (const auto& [place, amount] : paid)
    if (amount < 0) world.violated(Rule::person, human.name + " got back " + euros(-amount) + " more than they paid");
}

}  // namespace

std::set<std::string> documents_seen_by(World& world, const Papers& papers, const Human& human, const Login& login) {
  std::set<std::string> in_account;
  for (const auto& one : world.client.documents(ledger::AskOwnDocuments{login.account, login.eligibility.person}))
    in_account.insert(one.document.number);
  std::set<std::string> anywhere = in_account;
  for (Sale& in : world.sales)
    for (const sale::Invoice& invoice : world.client.own_invoices(in.group, login)) anywhere.insert(invoice.name);
  for (const Paper& paper : papers)
    if (anywhere.contains(paper.number) && &paper.human() != &human)
      world.violated(Rule::person,
                     human.account->text() + " sees " + paper.number + " of " + paper.concerns.front()->text());
  return in_account;
}

void check_people(World& world, const Papers& papers) {
  for (const Paper& paper : papers) check_recipient(world, paper);
  check_charges(world, papers);
  check_demands(world, papers);
  const auto cards = world.cluster.card_payments();
  for (const Human& human : world.humans) {
    check_own_documents(world, papers, human);
    check_money(world, papers, cards, human);
  }
}

}  // namespace gavel::house
