// The cashier's desk, reversals, and offsets across sales.
#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"
#include "node/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/closing.hpp"

namespace gavel::house {
namespace {

Response run_in_sale(World& world, Sale& in, wire::MessageRef<sale::Command> command) {
  return world.client.await(in.group, world.client.to_sale(in.group, command));
}

struct DeskPaddle {
  Sale* in = nullptr;
  sale::Paddle paddle = 0;
  std::string fee = {};  ///< The description of a fee that is not invoiced yet.
};

DeskPaddle charge_for_ticket(World& world, Sale& in, Identity& guest) {
  sale::Register registration{.bidder = guest.name, .person = guest.record};
  if (guest.kind == PartyKind::name) registration.without_account = true;
  const Response response = world.client.to_sale(in.group, registration);
  if (!world.did(guest.text() + " registers for " + in.id() + " to buy a ticket", response)) throw NoCandidate();
  const sale::Paddle paddle = response.as<sale::Done, sale::Reply>().paddle;
  Identity* holder = in.facts.register_paddle(paddle, guest, world.options.level);
  const ledger::Party party{.person = in.book().bidder(paddle).person,
                            .account = in.book().bidder(paddle).name,
                            .key = holder_of(in.book(), paddle).key};
  const std::string fee = "ticket " + std::to_string(++world.serial);
  const ledger::AddExtra add{{0, in.id(), paddle, party, ledger::LineKind::fee, fee, 2'500}};
  if (!world.did("staff charge " + fee, world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, add)))
    throw NoCandidate();
  world.fees[fee] = {holder, in.id()};
  return {&in, paddle, fee};
}

/// Bids alone rarely give a customer open documents in two sales. The guests are one person, or have one typed name.
std::vector<DeskPaddle> sell_tickets_for_two_sales(World& world, bool to_namesakes) {
  world.come_to_rest();
  Sale& first = world.pick_sale();
  Sale& second = world.pick(world.sales, [&first](const Sale& one) { return &one != &first && !one.is_archived(); });
  Identity* guest = &world.pick(world.identities, [](const Identity& one) { return one.kind == PartyKind::person; });
  const std::string name = "guest" + std::to_string(++world.serial);
  std::vector<DeskPaddle> paddles;
  for (Sale* in : {&first, &second}) {
    if (to_namesakes) {
      guest = &world.identities.emplace_back(Identity{&world.pick(world.humans), PartyKind::name, name});
      in->typed_names[name] = guest->human;
    }
    paddles.push_back(charge_for_ticket(world, *in, *guest));
  }
  return paddles;
}

std::vector<ledger::BuyerSale> look_at_desk(World& world, const DeskPaddle& at) {
  return world.client.ask<ledger::TransferQuestion>(ServiceKind::ledger, ledger::AskBuyerSales{at.in->id(), at.paddle})
      .as<ledger::BuyerSales, ledger::TransferAnswer>()
      .sales;
}

/// The desk shows every lot that the house knows to be this buyer's, and nothing of anyone else.
void check_desk(World& world, Identity& buyer, const std::vector<ledger::BuyerSale>& shown, std::string missing_fee) {
  const Papers papers = read_papers(world);
  std::set<std::pair<std::string, std::string>> lots;
  for (const ledger::BuyerSale& one : shown) {
    for (const ledger::Statement& statement : one.documents) {
      const Paper& paper = papers.at(statement.document.id - 1);
      if (&paper.human() != buyer.human || is_for_consignor(paper.kind))
        world.violated(Rule::person, "the cashier shows " + paper.number + " to " + buyer.text());
      for (const ledger::Line& line : paper.lines) lots.emplace(one.sale, line.lot);
    }
    for (const ledger::Document& draft : one.drafts)
      for (const ledger::Line& line : draft.lines) {
        lots.emplace(one.sale, line.lot);
        if (line.description == missing_fee) missing_fee.clear();
      }
  }
  if (!missing_fee.empty()) world.violated(Rule::person, "the cashier misses " + missing_fee + " of " + buyer.text());
  for (const ListedLot& listed : world.lots()) {
    if (!listed.is(sale::State::sold) || listed.in->is_archived()) continue;
    Identity& winner = *listed.in->facts.paddles.at(listed.lot->record().buyer);
    if (winner.root() == buyer.root() && !lots.contains({listed.in->id(), listed.number()}))
      world.violated(Rule::person, "the cashier misses " + listed.text() + " of " + buyer.text());
  }
}

bool check_out(World& world, const DeskPaddle& at, const std::string& expected_fee = {}) {
  Identity& buyer = *at.in->facts.paddles.at(at.paddle);
  for (Sale& in : world.sales)
    if (!in.is_archived()) run_in_sale(world, in, sale::PassResults{});
  const auto shown = look_at_desk(world, at);
  check_desk(world, buyer, shown, expected_fee);
  for (const ledger::BuyerSale& one : shown)
    for (const SaleParty& bidder : one.bidders)
      world.did(
          "the cashier bills " + bidder.name + " in " + one.sale,
          run_in_sale(world, world.sale_named(one.sale), sale::IssueInvoices{.bidder = bidder.name, .at_desk = true}));

  ledger::RecordTransfer cheque{.method = ledger::Method::cheque,
                                .reference = "desk " + std::to_string(++world.serial)};
  std::map<std::string, Amount> by_sale;
  for (const ledger::BuyerSale& one : look_at_desk(world, at)) {
    if (!one.drafts.empty()) world.violated(Rule::billing, "the cashier cannot bill all of " + buyer.text());
    for (const ledger::Statement& invoice : one.documents) {
      if (ledger::balance_of(invoice) <= 0) continue;
      cheque.parts.push_back({invoice.document.number, ledger::balance_of(invoice)});
      by_sale[one.sale] += cheque.parts.back().amount;
    }
  }
  if (!world.did(buyer.text() + " pays " + euros(sum_of(cheque.parts)) + " at " + cheque.reference,
                 send_dated<ledger::TransferCommand>(world, cheque)))
    return false;
  for (const auto& [id, amount] : by_sale) buyer.human->paid[id] += amount;
  world.bank_moves(sum_of(cheque.parts), "Cheque deposit");
  world.saw("one cheque pays in two sales", by_sale.size() > 1);
  return true;
}

bool check_out_buyer(World& world) {
  if (world.random.chance(0.4)) {
    const auto paddles = sell_tickets_for_two_sales(world, false);
    return check_out(world, paddles.front(), paddles.back().fee);
  }
  world.come_to_rest();
  const ListedLot won = world.pick_lot([](const ListedLot& one) { return one.is(sale::State::sold); });
  return check_out(world, {won.in, won.lot->record().buyer});
}

/// Bank statements and payout runs keep their own facts, so their payments are left out.
bool was_typed_by_staff(const ledger::Payment& one) {
  return is_recorded_by_staff(one.method) && one.amount > 0 &&
         (one.reference.empty() || one.reference.starts_with("desk "));
}

bool bounce_payment(World& world) {
  const Papers papers = read_papers(world);
  const Paper& paper =
      world.pick(papers, [](const Paper& one) { return std::ranges::any_of(one.payments, was_typed_by_staff); });
  const ledger::Payment& bounced = world.pick(paper.payments, was_typed_by_staff);
  Amount whole = 0;
  for (const Paper& other : papers)
    for (const ledger::Payment& one : other.payments)
      if (one.id == bounced.id || (!one.reference.empty() && one.reference == bounced.reference && one.amount > 0))
        whole += one.amount;
  if (!world.did("staff reverse " + euros(whole) + " of " + paper.number,
                 send_dated<ledger::TransferCommand>(world, ledger::ReverseTransfer{paper.number, {}, bounced.id})))
    return false;
  world.bank_moves(paper.is_invoice() ? -whole : whole, "Returned " + paper.number);
  // Like a chargeback, a bounced payment is not a refund that the house could have refused.
  paper.human().paid_out += paper.is_invoice() ? whole : -whole;
  if (paper.is_invoice()) paper.human().bounced += whole;
  const bool only_passed_it_on = std::ranges::all_of(paper.payments, [&bounced](const ledger::Payment& one) {
    return one.id == bounced.id || (one.method == ledger::Method::offset && one.reference.starts_with("to "));
  });
  if (only_passed_it_on && read_papers(world).at(paper.id - 1).balance > paper.total)
    world.violated(Rule::balance, "after the reversal, " + paper.number + " asks for more than its total");
  return true;
}

bool offset_pair(World& world, const Paper& credit, const Paper& debt) {
  const Amount amount = std::min(std::abs(debt.balance), std::abs(credit.balance));
  const auto [from, to] = world.random.chance(0.5) ? std::pair(&credit, &debt) : std::pair(&debt, &credit);
  if (!world.did(
          "staff offset " + euros(amount) + " of " + from->number + " against " + to->number,
          send_dated<ledger::TransferCommand>(world, ledger::OffsetBalances{from->number, {{to->number, amount}}})))
    return false;
  if (&debt.human() != &credit.human())
    world.violated(Rule::person, credit.human().name + " pays the debt of " + debt.human().name);
  debt.human().pools_sales = debt.human().pools_sales || debt.sale != credit.sale;
  world.saw("money crosses sales", debt.sale != credit.sale);
  return true;
}

/// Staff also try the documents of namesakes and strangers.
bool offset_documents(World& world) {
  world.come_to_rest();
  const Papers papers = read_papers(world);
  const auto owed = [](const Paper& one) { return one.is_invoice() ? one.balance : -one.balance; };
  const Paper& credit = world.pick(papers, [&](const Paper& one) { return owed(one) < 0; });
  const bool tries_anyone = world.random.chance(0.1);
  const Paper& debt = world.pick(papers, [&](const Paper& one) {
    return owed(one) > 0 &&
           (tries_anyone || &one.human() == &credit.human() || one.party.account == credit.party.account);
  });
  return offset_pair(world, credit, debt);
}

/// One transfer is meant for two sales. Staff record it in the first, and move the excess.
bool overpay_and_offset(World& world) {
  Papers invoices;
  for (const DeskPaddle& at : sell_tickets_for_two_sales(world, world.random.chance(0.3))) {
    world.did("staff bill " + at.fee,
              run_in_sale(world, *at.in, sale::IssueInvoices{at.in->book().bidder(at.paddle).name}));
    const Papers papers = read_papers(world);
    invoices.push_back(world.pick(papers, [&at](const Paper& one) {
      return one.balance > 0 && std::ranges::count(one.lines, at.fee, &ledger::Line::description) > 0;
    }));
  }
  return transfer(world, invoices[0], invoices[0].balance + invoices[1].balance) &&
         offset_pair(world, read_papers(world).at(invoices[0].id - 1), invoices[1]);
}

bool offset_balances(World& world) {
  return world.random.chance(0.5) ? overpay_and_offset(world) : offset_documents(world);
}

}  // namespace

Actions balance_actions() {
  return {{"check out at the desk", 3, check_out_buyer},
          {"reverse a payment", 3, bounce_payment},
          {"offset", 4, offset_balances}};
}

}  // namespace gavel::house
