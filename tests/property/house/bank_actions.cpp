// Imports of overlapping bank statements, through the real reader and matcher. A transfer counts once in the facts, so
// the rule about people notices a line that is booked twice or lost.
#include "client/house/office/bank/matcher.hpp"
#include "client/house/office/bank/values.hpp"
#include "tests/property/house/actions.hpp"

namespace gavel::house {
namespace {

std::vector<bank::Proposal> preview_statement(World& world, const std::string& csv,
                                              const bank::Assignments& assignments = {}) {
  const bank::StatementFile file = bank::read_statement_file(csv, {"EUR"});
  if (!file.problem.empty()) throw std::runtime_error(file.problem);
  return bank::match_lines(file.lines, read_bank_view(world), assignments).value();
}

/// Staff know that the last line pays this invoice, and assign it unless it matches.
std::vector<bank::Batch> plan_import(World& world, const std::string& csv, const Paper& invoice) {
  auto proposals = preview_statement(world, csv);
  const bool is_match = proposals.back().status == bank::Status::match;
  world.saw("a bank line matches", is_match);
  if (!is_match) proposals = preview_statement(world, csv, {{proposals.size(), {invoice.number}}});
  return bank::batches_for(proposals, {.accept = {proposals.size()}}).value();
}

void confirm_import(World& world, const std::string& who, const std::vector<bank::Batch>& batches) {
  for (const bank::Batch& batch : batches) {
    const auto reply = world.client.send<ledger::BankCommand>(ServiceKind::ledger, batch.command)
                           .as<ledger::BankLinesBooked, ledger::BankReply>();
    world.did(who + " confirms an import", {{}, reply.refused.empty() ? "" : reply.refused.front().message});
  }
}

std::string statement_so_far(const World& world) { return "Date,Amount,Text\n" + world.bank_rows; }

/// Between the preview and its confirmation, a colleague may type the same transfer or import it from another format.
bool import_statement(World& world) {
  if (!has(world.options.level, Feature::bank_imports)) throw NoCandidate();
  const Papers papers = read_papers(world);
  const Paper& invoice = world.pick(papers, [](const Paper& one) { return one.is_invoice() && one.balance > 1; });
  const Amount amount = world.random.chance(0.5) || invoice.sale.empty()
                            ? invoice.balance
                            : invoice.balance * world.random.between(1, 3) / 2;
  const auto yesterday = static_cast<bank::Day>(invoice.issued.micros / 86'400'000'000 - 1);
  const std::string row = bank::print_day(yesterday) + ',' + format_amount({amount, {}}) + ',' + invoice.number;
  const std::string csv = statement_so_far(world) + row + '\n';
  world.narrate("the bank credits " + euros(amount) + " for " + invoice.number);
  const auto planned = plan_import(world, csv, invoice);

  const auto colleague = world.random.between(0, 4);
  if (colleague != 0 || !transfer(world, invoice, amount)) {
    invoice.human().paid[invoice.sale] += amount;
    world.bank_moves(amount, {});
  }
  if (colleague == 1) confirm_import(world, "a colleague", planned);
  if (colleague == 2)
    confirm_import(
        world, "a colleague with another format",
        plan_import(world, "Date,Amount,Text,Memo\n" + row + ",ID " + std::to_string(++world.serial), invoice));
  confirm_import(world, "an admin", planned);

  if (world.options.draws_doubts && colleague > 0 && !planned.empty() && !planned[0].command.lines.back().parts.empty())
    type_imported_payment(world, invoice, amount);

  const auto again = preview_statement(world, csv);
  const bool is_recorded = again.back().status == bank::Status::recorded;
  world.saw("a bank line is already recorded", is_recorded);
  bank::Choices choices;
  if (is_recorded) choices.accept = {again.size()};
  confirm_import(world, "the admin", bank::batches_for(again, choices).value());
  if (is_recorded || again.back().status == bank::Status::imported) world.bank_rows += row + '\n';
  return true;
}

/// A faulty client overlooks that a line is imported, and sends it with an invoice's current balance.
bool resend_bank_line(World& world) {
  if (world.bank_rows.empty()) throw NoCandidate();
  const Papers papers = read_papers(world);
  const Paper& invoice = world.pick(papers, [](const Paper& one) { return one.is_invoice(); });
  const auto proposals = preview_statement(world, statement_so_far(world));
  const bank::Line& line = world.pick(proposals).line;
  bank::Batch batch;
  batch.command.lines.push_back({.key = line.key, .parts = {{invoice.number, line.amount.minor, invoice.balance}}});
  confirm_import(world, "a faulty client", {batch});
  return true;
}

}  // namespace

bank::LedgerView read_bank_view(World& world) {
  Client& client = world.client;
  return {client.documents(ledger::AskDocuments{}),
          client.ask<ledger::TransferQuestion>(ServiceKind::ledger, ledger::AskTransfers{})
              .as<ledger::TransferredPayments, ledger::TransferAnswer>()
              .payments,
          client.ask<ledger::BankQuestion>(ServiceKind::ledger, ledger::AskBankLines{})
              .as<ledger::KnownBankLines, ledger::BankAnswer>()
              .lines};
}

Actions bank_actions() {
  return {{"import a statement", 4, import_statement}, {"resend a bank line", 2, resend_bank_line}};
}

}  // namespace gavel::house
