#include "node/house/ledger/linked_funds.hpp"

#include <algorithm>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/lot_number.hpp"
#include "node/house/ledger/disputes.hpp"

namespace gavel::ledger {
namespace {

std::pair<std::string, std::string> place_of_lot(const std::string& id, const std::string& lot) {
  return {id, id.empty() ? lot : sale::lot_key(lot)};
}

}  // namespace

LinkedFunds::SaleFunds::SaleFunds(const Store& store, const std::string& sale, Level level)
    : statements(store.documents().of_sale(sale)), funds(statements, open_disputes(store, statements, level), level) {}

std::vector<LotWarning> LinkedFunds::warnings_for(const Statement& settlement) {
  std::vector<LotWarning> warnings = funds_.warnings_for(settlement, runs_);
  for (const StandingLine& settled : funds_.lots_on(settlement)) {
    const std::string& lot = settled.line->lot;
    for (const LotWarning& earlier : payouts_elsewhere(settlement.document.sale, lot))
      warnings.emplace_back(earlier).lots = {lot};
    if (settlement.document.sale.empty() || funds_.missing_money(lot)) continue;
    const Advance advance = advance_behind(*funds_.invoiced().at({LineKind::lot, lot, 0}).statement);
    if (const auto missing = funds_.missing_money(lot, advance.amount))
      warnings.emplace_back(*missing).since_run = advance.since_run || funds_.was_taken_back(lot, runs_);
  }
  return grouped_warnings(std::move(warnings));
}

void LinkedFunds::read_moves_and_payouts(const std::string& sale) {
  if (!read_.insert(sale).second) return;
  const std::vector<handover::LotMove> moves = proceeds_.moves().of_sale(sale);
  if (moves.empty()) return;
  for (const handover::LotMove& move : moves) {
    if (move.state == handover::MoveState::refused) continue;
    const std::string& number = move.to.number.empty() ? move.lot : move.to.number;
    const Place from = place_of_lot(move.sale, move.lot);
    const Place to = place_of_lot(move.to.sale, move.to.sale.empty() ? move.sale + '/' + move.lot : number);
    neighbours_[from].insert(to);
    neighbours_[to].insert(from);
  }
  const DocumentTable& documents = store_.documents();
  for (const DocumentRow& row : sale.empty() ? documents.shop_settlements() : documents.rows_of(sale)) {
    ++rows_read_;
    if (row.credited == 0) continue;
    const Statement corrected = documents.statement(row);
    if (const auto warning = excess_payout(corrected, runs_))
      for (const Line& line : corrected.document.lines)
        if (line.kind == LineKind::lot) paid_out_[place_of_lot(sale, line.lot)].push_back(*warning);
  }
}

/// Follows moves in both directions, because a lot can be recalled.
std::vector<LotWarning> LinkedFunds::payouts_elsewhere(const std::string& sale, const std::string& lot) {
  std::vector<LotWarning> warnings;
  std::vector<Place> places{place_of_lot(sale, lot)};
  for (std::size_t i = 0; i < places.size(); ++i) {
    const Place place = places[i];
    read_moves_and_payouts(place.first);
    if (i > 0) std::ranges::copy(paid_out_[place], std::back_inserter(warnings));
    for (const Place& next : neighbours_[place])
      if (std::ranges::count(places, next) == 0) places.push_back(next);
  }
  return warnings;
}

LinkedFunds::Advance LinkedFunds::own_advance(const Statement& settlement) {
  const Document& document = settlement.document;
  Amount funded = total_of(document) - settlement.credited;
  bool since_run = false;
  if (!document.sale.empty()) {
    const auto [read, is_new] = sales_.try_emplace(document.sale, store_, document.sale, level_);
    if (is_new) rows_read_ += read->second.statements.size();
    const LotFunds& funds = read->second.funds;
    for (const Line& line : document.lines) {
      if (line.kind != LineKind::lot) continue;
      if (!funds.missing_money(line.lot)) {
        // The lot's own invoice may have been netted too.
        const Advance behind = advance_behind(*funds.invoiced().at({LineKind::lot, line.lot, 0}).statement);
        if (!funds.missing_money(line.lot, behind.amount)) continue;
        since_run = since_run || behind.since_run;
      }
      since_run = since_run || funds.was_taken_back(line.lot, runs_);
      const auto settled = funds.settled().find(item_of(line));
      if (settled != funds.settled().end() && settled->second.statement->document.id == document.id)
        funded -= line.total();
    }
  } else if (!proceeds_.hold_on_payout(document, level_).empty()) {
    funded = 0;
  }
  const Amount amount = paid_of(settlement) - std::max<Amount>(funded, 0);
  return amount > 0 ? Advance{amount, since_run} : Advance{};
}

/// Follows an invoice's money back to its sources, and a settlement's payout forward to the settlements that took it
/// over after a correction.
LinkedFunds::Advance LinkedFunds::advance_behind(const Statement& statement) {
  constexpr int kLongestChain = 200;  // It bounds the stack. Money from further away counts as missing.
  if (depth_ == kLongestChain) return {std::max<Amount>(paid_of(statement), 0)};
  // The empty entry ends a cycle of offsets.
  const auto [known, is_new] = advances_.try_emplace(statement.document.id);
  if (!is_new) return known->second;
  ++depth_;
  const bool is_settlement = statement.document.kind == DocumentKind::settlement;
  Advance sum = is_settlement ? own_advance(statement) : Advance{};
  for (const TransferPart& part : offsets_by_counterpart(statement)) {
    const Amount moved = is_settlement ? -part.amount : part.amount;
    if (moved <= 0) continue;
    const auto other = store_.find(part.document);
    if (!other) continue;
    const Advance advance = advance_behind(*other);
    sum.amount += std::min(moved, advance.amount);
    sum.since_run = sum.since_run || advance.since_run;
  }
  --depth_;
  known->second = sum;
  return sum;
}

}  // namespace gavel::ledger
