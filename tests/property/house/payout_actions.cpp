// Payout runs. The bank pays what a file said when it was written, whatever has happened to the books since.
#include "common/wire/ledger/payouts.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/closing.hpp"

namespace gavel::house {
namespace {

Response send_to_payouts(World& world, wire::MessageRef<payouts::Command> command) {
  return world.client.send<payouts::Command>(ServiceKind::ledger, command);
}

const Paper& paper_numbered(const Papers& papers, const std::string& number) {
  return *std::ranges::find(papers, number, &Paper::number);
}

std::ptrdiff_t payouts_on(const Paper& settlement) {
  return std::ranges::count_if(settlement.payments, [](const ledger::Payment& one) {
    return one.method == ledger::Method::bank && one.amount > 0 && one.reason.empty();
  });
}

std::vector<payouts::Payout> choose_payouts(World& world) {
  std::vector<payouts::Payout> chosen;
  const bool deducts = world.random.chance(0.5);
  payouts::AskDueSettlements ask{0, true};
  do {
    const auto page =
        world.client.ask<payouts::Question>(ServiceKind::ledger, ask).as<payouts::DueSettlements, payouts::Reply>();
    for (const payouts::DueSettlement& due : page.settlements) {
      if (due.person == 0 || !due.hold.empty() || world.random.chance(0.2)) continue;
      auto payout = std::ranges::find(chosen, due.person, &payouts::Payout::person);
      if (payout == chosen.end()) payout = chosen.insert(payout, payouts::Payout{due.person, {due.name, "12345678"}});
      payout->parts.push_back({due.number, due.balance.minor});
      if (deducts) payout->deducted = std::min(due.debt, payout->amount());
    }
    ask.after = page.next;
  } while (ask.after != 0);
  return chosen;
}

bool create_payout_run(World& world) { return start_payout_run(world, choose_payouts(world)); }

template <bool kIsPaid>
bool close_some_payout_run(World& world) {
  close_payout_run(world, world.pick(world.payout_files, [](const PayoutFile& one) { return one.is_open; }), kIsPaid);
  return true;
}

/// Staff may also pick a transfer that is not booked yet, or that they have already reversed.
bool return_payout(World& world) {
  PayoutFile& file = world.pick(world.payout_files, [](const PayoutFile& one) { return !one.transfers.empty(); });
  if (file.is_open && world.random.chance(0.8)) close_payout_run(world, file, true);
  const auto index = static_cast<std::uint32_t>(world.random.next() % file.transfers.size());
  auto& [human, amount] = file.transfers[index];
  if (!world.did("the bank returns the transfer of run " + std::to_string(file.run) + " to " + human->name,
                 send_dated<payouts::Command>(world, payouts::ReturnPayout{file.run, index + 1})))
    return false;
  world.bank_moves(amount, "Returned " + file.reference + '-' + std::to_string(index + 1));
  human->paid_out -= std::exchange(amount, 0);
  return true;
}

}  // namespace

bool start_payout_run(World& world, std::vector<payouts::Payout> transfers) {
  const payouts::CreatePayoutRun create{.day = world.options.draws_closings ? today_in(world) : "2027-01-31",
                                        .transfers = std::move(transfers)};
  if (create.transfers.empty()) throw NoCandidate();
  const Response response = send_to_payouts(world, create);
  if (!world.did("staff create a payout run", response)) return false;
  const auto created = response.as<payouts::PayoutRun, payouts::Reply>();
  const Papers papers = read_papers(world);
  PayoutFile& file = world.payout_files.emplace_back(PayoutFile{.run = created.run, .reference = created.reference});
  for (const payouts::Payout& payout : created.transfers) {
    // The money reaches the owner of the record, so a wrong person shows when the books are compared with the facts.
    const Identity& payee =
        world.pick(world.identities, [&](const Identity& one) { return one.record == payout.person; });
    file.transfers.emplace_back(payee.human, payout.amount());
    world.narrate("  run " + std::to_string(file.run) + " pays " + euros(payout.amount()) + " to " + payee.text());
    for (const payouts::PayoutPart& part : payout.parts)
      file.earlier_payouts[part.settlement] = payouts_on(paper_numbered(papers, part.settlement));
  }
  return true;
}

void close_payout_run(World& world, PayoutFile& file, bool is_paid) {
  const std::string name = "payout run " + std::to_string(file.run);
  const Papers papers = read_papers(world);
  for (const auto& [number, earlier] : file.earlier_payouts)
    if (payouts_on(paper_numbered(papers, number)) > earlier)
      world.violated(Rule::person, number + " is paid out although it is in a bank file");
  if (!(is_paid ? world.did("staff confirm " + name,
                            send_dated<payouts::Command>(world, payouts::ConfirmPayoutRun{file.run}))
                : world.did("staff cancel " + name, send_to_payouts(world, payouts::CancelPayoutRun{file.run}))))
    world.violated(Rule::balance, "staff cannot close " + name);
  file.is_open = false;
  if (!is_paid) file.cancelled = std::exchange(file.transfers, {});
  for (const auto& [human, amount] : file.transfers) human->paid_out += amount;
  if (is_paid) bank_pays(world, file);
}

void bank_pays(World& world, const PayoutFile& file) {
  Amount sum = 0;
  for (std::size_t i = 0; i < file.transfers.size(); ++i) {
    sum += file.transfers[i].second;
    if (file.run % 2 == 0) world.bank_moves(-file.transfers[i].second, file.reference + '-' + std::to_string(i + 1));
  }
  if (file.run % 2 != 0) world.bank_moves(-sum, "Batch " + file.reference);
}

void confirm_payout_runs(World& world) {
  for (PayoutFile& file : world.payout_files)
    if (file.is_open) close_payout_run(world, file, true);
}

Actions payout_actions() {
  return {{"create a payout run", 8, create_payout_run},
          {"confirm a payout run", 5, close_some_payout_run<true>},
          {"cancel a payout run", 5, close_some_payout_run<false>},
          {"return a payout", 5, return_payout}};
}

}  // namespace gavel::house
