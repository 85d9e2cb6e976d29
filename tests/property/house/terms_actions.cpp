// Entered results, and changes of terms after documents were issued.
#include <array>

#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

bool enter_result(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) { return !one.is(sale::State::open); });
  Sale& in = *listed.in;
  const auto [paddle, holder] = world.pick(in.facts.paddles);
  const Amount price = 10'000 + 700 * std::ssize(world.bids);
  const sale::EnterResults command{{{listed.number(), paddle, price}}, "the auctioneer's sheet", true, true};
  if (!world.did("staff enter " + euros(price) + " from " + holder->text() + " for " + listed.text(),
                 world.client.to_sale(in.group, command)))
    return false;
  world.bids[price] = {holder, listed.object};
  listed.object->result_changed();
  return true;
}

bool set_standing_terms(World& world) {
  const Identity& record = world.pick(world.identities, [](const Identity& one) { return one.record != 0; });
  const auto rate = static_cast<sale::Rate>(world.random.between(10, 18) * 1'000);
  const ledger::SetStandingTerms command{{record.record, sale::Bands{{0, rate}}}};
  if (!world.did(record.text() + " gets a standing commission of " + std::to_string(rate / 1'000) + " %",
                 world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, command)))
    return false;
  record.human->standing_rates.insert(rate);
  return true;
}

bool change_all_rates(World& world) {
  auto settings = world.client.ask<ledger::OfficeQuestion>(ServiceKind::ledger, ledger::AskSettings{})
                      .as<ledger::SettingsNow, ledger::OfficeAnswer>()
                      .settings;
  for (ledger::Treatment& one : settings.tax.treatments)
    for (sale::Rate* rate : {&one.hammer_rate, &one.premium_rate, &one.commission_rate})
      if (*rate != 0) *rate += 500;
  return world.did("staff raise all tax rates",
                   world.client.send<ledger::OfficeCommand>(ServiceKind::ledger, ledger::PutSettings{settings}));
}

bool correct_treatment(World& world) {
  static constexpr std::array kTreatments{"standard", "reduced", "margin"};
  const ListedLot listed =
      world.pick_lot([](const ListedLot& one) { return one.is(sale::State::sold) && !one.object->has_moved; });
  sale::LotTerms terms = listed.lot->terms();
  terms.billing.tax_treatment = world.pick(kTreatments);
  if (!world.did("staff correct the treatment of " + listed.text() + " to " + terms.billing.tax_treatment,
                 world.client.to_sale(listed.in->group, sale::PutLot{terms, "wrong scheme"})))
    return false;
  listed.object->treatment = terms.billing.tax_treatment;
  listed.object->result_changed();
  back_up(world, *listed.in);  // A restore would lose this correction.
  return true;
}

bool reissue_settlements(World& world) {
  Sale& in = world.pick_sale();
  for (const ListedLot& listed : world.lots())
    if (listed.in == &in) listed.object->settlement_may_change = true;
  return run_reissue(world, in, "reissue the settlements of", sale::IssueSettlements{.reissue = true});
}

/// A buyer pays by card and has the bank take the money back. Staff then try to pay the consignor.
bool pay_out_after_chargeback(World& world) {
  const ListedLot sold = world.pick_lot([&world](const ListedLot& one) {
    return one.is(sale::State::sold) && world.bids.at(one.lot->record().price).bidder->human->account != nullptr;
  });
  Sale& in = *sold.in;
  const auto latest = [&](ledger::DocumentKind kind) {
    const Papers papers = read_papers(world);
    const auto found = std::find_if(papers.rbegin(), papers.rend(), [&](const Paper& one) {
      return one.sale == in.id() && is_for_consignor(one.kind) == is_for_consignor(kind) &&
             std::ranges::any_of(one.lines, [&](const ledger::Line& line) {
               return is_for_object(line) && line.description == sold.object->title;
             });
    });
    if (found == papers.rend() || found->balance <= 0) throw NoCandidate();
    return *found;
  };
  world.come_to_rest();
  bill_and_settle(world, in);
  const Paper invoice = latest(ledger::DocumentKind::invoice);
  const Login login = world.log_in(invoice.human());
  const sale::Pay pay{invoice.position, login.account};
  if (!world.did(login.account + " pays " + invoice.number + " by card",
                 world.client.await(in.group, world.client.to_sale(in.group, pay, &login))))
    return false;
  world.come_to_rest();
  const Paper paid = read_papers(world).at(invoice.id - 1);
  if (paid.balance != 0) return false;
  for (const auto incident : {payment::Incident::dispute, payment::Incident::lose_dispute})
    world.cluster.call_provider(payment::Simulate{paid.payments.back().reference, incident});
  world.narrate("the bank takes that payment back");
  world.come_to_rest();
  const Paper unpaid = latest(ledger::DocumentKind::invoice);
  const Paper settlement = latest(ledger::DocumentKind::settlement);
  if (transfer(world, settlement, settlement.balance))
    world.violated(Rule::object, settlement.number + " is paid out after the chargeback of " + unpaid.number);
  return true;
}

}  // namespace

Actions terms_actions() {
  return {{"enter a result", 5, enter_result},
          {"set standing terms", 4, set_standing_terms},
          {"raise all tax rates", 2, change_all_rates},
          {"correct a treatment", 2, correct_treatment},
          {"reissue settlements", 1, reissue_settlements},
          {"pay out after a chargeback", 5, pay_out_after_chargeback}};
}

}  // namespace gavel::house
