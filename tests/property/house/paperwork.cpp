#include "tests/property/house/paperwork.hpp"

#include <sstream>

#include "common/house/ledger/totals.hpp"

namespace gavel::house {
namespace {

/// Null if the line does not reveal its party.
Identity* party_of(World& world, const Paper& paper, const ledger::Line& line) {
  if (line.kind == ledger::LineKind::fee) return world.fees.at(line.description).payer;
  if (line.kind == ledger::LineKind::goods) return world.orders.at(paper.payments.at(0).reference).buyer;
  if (line.kind != ledger::LineKind::lot && line.kind != ledger::LineKind::unsold) return nullptr;
  if (paper.is_invoice()) return world.bids.at(line.amount).bidder;
  const Object& object = world.objects.at(line.description);
  // A lot that the object only passed through is listed as unsold under the seller that staff entered for it.
  if (line.kind == ledger::LineKind::unsold)
    for (const auto& [listing, entered] : object.uncorrected_sellers)
      if (listing.first.ends_with('(' + paper.sale + '/' + line.lot + ')')) return entered;
  return object.owner_on(paper.id);
}

}  // namespace

bool Paper::is_known_as(Identity& known) const {
  return std::ranges::all_of(concerns,
                             [&known](Identity* one) { return one->root() == known.root() && !one->is_in_doubt(); });
}

bool is_for_object(const ledger::Line& line) {
  return line.kind == ledger::LineKind::lot || line.kind == ledger::LineKind::goods;
}

Papers read_papers(World& world) {
  auto statements = world.client.documents(ledger::AskDocuments{});
  Papers papers;
  papers.reserve(statements.size());
  for (ledger::Statement& statement : statements) {
    const Amount balance = ledger::balance_of(statement);
    std::erase_if(statement.payments, [](const ledger::Payment& one) {
      return one.state != sale::PaymentState::made || one.is_rebooking();
    });
    Paper& paper = papers.emplace_back(Paper{std::move(statement.document), std::move(statement.payments), balance});
    Paper& original = paper.corrects != 0 ? papers.at(paper.corrects - 1) : paper;
    if (paper.corrects != 0) paper.concerns = original.concerns;
    for (const ledger::Line& line : paper.lines) {
      original.total += line.total();
      if (Identity* party = paper.corrects == 0 ? party_of(world, paper, line) : nullptr)
        paper.concerns.push_back(party);
    }
    if (paper.concerns.empty()) throw std::runtime_error(paper.number + " has nothing that a customer bought or owned");
  }
  return papers;
}

std::string print_ledger(World& world) {
  std::ostringstream out;
  for (const ledger::Statement& one : world.client.documents(ledger::AskDocuments{})) {
    const ledger::Document& document = one.document;
    out << words_for(document.kind) << ' ' << document.number << (document.corrects != 0 ? " for " : "")
        << document.corrects_number << " to " << document.party.account << " (" << document.party.key.text() << ", '"
        << document.party.name << "', paddle " << document.paddle << "), balance " << euros(ledger::balance_of(one))
        << '\n';
    for (const ledger::Line& line : document.lines)
      out << "    " << words_for(line.kind) << ' ' << line.lot << ' ' << line.description << ": " << euros(line.amount)
          << ", total " << euros(line.total()) << ", " << line.treatment.name << '\n';
    for (const ledger::Payment& payment : one.payments)
      out << "    " << words_for(payment.method) << ' ' << euros(payment.amount) << ", " << words_for(payment.state)
          << ' ' << payment.reference << '\n';
  }
  return out.str();
}

}  // namespace gavel::house
