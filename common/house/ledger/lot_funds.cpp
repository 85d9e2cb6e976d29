#include "common/house/ledger/lot_funds.hpp"

#include <algorithm>
#include <tuple>

#include "common/house/ledger/totals.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {

std::optional<LotWarning> excess_payout(const Statement& earlier, const RunFacts& runs) {
  const Document& document = earlier.document;
  if (document.kind != DocumentKind::settlement || sale::broken(sale::Mistake::forgets_earlier_payouts)) return {};
  const Amount paid = paid_of(earlier) + (runs.in_open_run ? runs.in_open_run(document) : 0);
  if (paid <= std::max<Amount>(total_of(document) - earlier.credited, 0)) return {};
  const auto is_new = [&runs](const Payment& row) {
    return row.amount > 0 && runs.is_since_run && runs.is_since_run(row);
  };
  return LotWarning{LotRisk::paid_before, document.number, {}, std::ranges::any_of(earlier.payments, is_new)};
}

LotFunds::LotFunds(const std::vector<Statement>& statements, const Disputes& disputes, Level level)
    : invoiced_(standing_lines(statements, DocumentKind::invoice)),
      settled_(standing_lines(statements, DocumentKind::settlement)) {
  for (const Statement& one : statements) {
    if (one.document.kind == DocumentKind::invoice)
      received_[&one] = received_money(one, disputes, level);
    else if (one.document.kind != DocumentKind::settlement)
      continue;
    for (const Line& line : one.document.lines)
      if (auto& documents = history_[{line.lot, one.document.sale.empty() ? line.extra : 0}];
          line.kind != LineKind::unsold && (documents.empty() || documents.back() != &one))
        documents.push_back(&one);
  }
  for (const auto& [item, standing] : settled_) {
    if (standing.line->kind != LineKind::lot) continue;
    lots_[standing.statement].push_back(standing);
    if (const auto billed = invoiced_.find(item); billed != invoiced_.end())
      payouts_[billed->second.statement] += standing.line->total();
  }
}

std::span<const StandingLine> LotFunds::lots_on(const Statement& settlement) const {
  const auto found = lots_.find(&settlement);
  if (found == lots_.end()) return {};
  return found->second;
}

std::span<const Statement* const> LotFunds::history_of(const std::string& lot, std::uint64_t extra) const {
  return history_.at({lot, extra});
}

std::optional<LotWarning> LotFunds::missing_money(const std::string& lot, Amount advanced) const {
  const auto billed = invoiced_.find({LineKind::lot, lot, 0});
  if (billed == invoiced_.end()) return LotWarning{LotRisk::not_invoiced, {}, {lot}};
  const Statement& invoice = *billed->second.statement;
  const auto warning = [&](LotRisk risk) { return LotWarning{risk, invoice.document.number, {lot}}; };
  const ReceivedMoney& money = received(invoice);
  if (!money.is_paid())
    return warning(money.is_disputed ? LotRisk::disputed : money.is_bad_debt ? LotRisk::written_off : LotRisk::unpaid);
  const Amount kept = money.amount + std::min<Amount>(money.open, 0);  // The buyer gets any excess back.
  if (const auto owed = payouts_.find(&invoice);
      owed != payouts_.end() && kept - advanced < owed->second && !sale::broken(sale::Mistake::counts_credits_as_money))
    return warning(LotRisk::uncovered);
  return {};
}

/// The offsets between an invoice and its replacement add up to zero.
bool LotFunds::was_taken_back(const std::string& lot, const RunFacts& runs) const {
  if (!runs.is_since_run || sale::broken(sale::Mistake::overlooks_reversals)) return false;
  Amount moved = 0;
  for (const Statement* invoice : history_of(lot)) {
    if (invoice->document.kind != DocumentKind::invoice) continue;
    for (const Payment& row : invoice->payments) {
      if (row.state != PaymentState::made || row.is_write_off() || !runs.is_since_run(row)) continue;
      if (row.method == Method::offset)
        moved += row.amount;
      else if (row.amount < 0)
        return true;
    }
  }
  return moved < 0;
}

std::vector<LotWarning> LotFunds::warnings_for(const Statement& settlement, const RunFacts& runs) const {
  std::vector<LotWarning> warnings;
  for (const StandingLine& standing : lots_on(settlement)) {
    const Line& line = *standing.line;
    if (auto missing = settlement.document.sale.empty() ? std::nullopt : missing_money(line.lot)) {
      missing->since_run = was_taken_back(line.lot, runs);
      warnings.push_back(*std::move(missing));
    }
    for (const Statement* earlier : history_of(line.lot, line.extra))
      if (const auto paid = earlier == &settlement ? std::nullopt : excess_payout(*earlier, runs))
        warnings.emplace_back(*paid).lots = {line.lot};
  }
  return grouped_warnings(std::move(warnings));
}

std::vector<LotWarning> grouped_warnings(std::vector<LotWarning> warnings) {
  std::map<std::tuple<LotRisk, std::string, bool>, std::vector<std::string>> groups;
  for (LotWarning& one : warnings)
    for (std::string& lot : one.lots) groups[{one.risk, one.document, one.since_run}].push_back(std::move(lot));
  warnings.clear();
  for (auto& [key, lots] : groups) {
    std::sort(lots.begin(), lots.end(), sale::LotNumberLess());
    warnings.push_back({std::get<LotRisk>(key), std::get<std::string>(key), std::move(lots), std::get<bool>(key)});
  }
  return warnings;
}

std::string describe_warning(const LotWarning& warning) {
  std::string text = warning.lots.size() == 1 ? "lot " : "lots ";
  for (const std::string& lot : warning.lots) text.append(lot).append(&lot == &warning.lots.back() ? ": " : ", ");
  const std::string invoice = "invoice " + warning.document;
  switch (warning.risk) {
    case LotRisk::not_invoiced:
      return text + "there is no current invoice";
    case LotRisk::unpaid:
      return text + invoice + " is unpaid" + (warning.since_run ? ", because a payment was taken back" : "");
    case LotRisk::written_off:
      return text + invoice + " is unpaid and was written off";
    case LotRisk::disputed:
      return text + "the payment of " + invoice + " is disputed";
    case LotRisk::uncovered:
      return text + "the money received for " + invoice + " does not cover the payouts of its lots";
    case LotRisk::paid_before:
      break;
  }
  return text + "the earlier settlement " + warning.document +
         " was paid out and not repaid, or is in an open payout run";
}

}  // namespace gavel::ledger
