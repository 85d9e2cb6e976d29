#include "common/house/ledger/pickup.hpp"

#include <algorithm>
#include <format>
#include <map>

#include "common/house/ledger/standing_lines.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::ledger {

std::vector<PickupRow> pickup_list(const std::vector<Statement>& statements, const std::vector<Delivery>& deliveries,
                                   const Disputes& disputes, Level level) {
  std::map<std::pair<std::string, Paddle>, Delivery> delivered;
  for (const Delivery& delivery : deliveries) delivered[{delivery.lot, delivery.paddle}] = delivery;
  std::vector<PickupRow> rows;
  for (const auto& [item, standing] : standing_lines(statements, DocumentKind::invoice)) {
    const Line& line = *standing.line;
    const Document& invoice = standing.statement->document;
    if (line.kind != LineKind::lot) continue;
    const ReceivedMoney received = received_money(*standing.statement, disputes, level);
    rows.push_back({invoice.paddle, invoice.party, line.lot, line.description, line.quantity, invoice.number,
                    std::max<Amount>(received.open, 0), delivered[{line.lot, invoice.paddle}], received.is_paid()});
  }
  std::map<std::string, const Delivery*> by_lot;
  for (const Delivery& delivery : deliveries) by_lot[delivery.lot] = &delivery;
  for (PickupRow& row : rows)
    if (const auto earlier = by_lot.find(row.lot); earlier != by_lot.end() && row.delivery.state == Handover::waiting) {
      row.earlier_recipient = earlier->second->paddle;
      row.delivery.note =
          std::format("already {} under paddle {}", words_for(earlier->second->state), row.earlier_recipient);
    }
  std::ranges::sort(rows, [](const PickupRow& one, const PickupRow& other) {
    return one.paddle != other.paddle ? one.paddle < other.paddle : sale::LotNumberLess()(one.lot, other.lot);
  });
  return rows;
}

Result<std::vector<PickupRow>> lots_to_mark(const std::vector<PickupRow>& rows, const std::vector<std::string>& lots,
                                            Paddle paddle, Handover state, bool allow_unpaid) {
  const bool leaves = state != Handover::waiting;
  const auto can_change = [leaves](const PickupRow& row) {
    return leaves == (row.delivery.state == Handover::waiting);
  };
  std::vector<PickupRow> selected;
  for (const std::string& lot : lots) {
    if (!sale::is_lot_number(lot)) return fail("lot_number_invalid"_code, "invalid lot number");
    const auto row = std::ranges::find_if(
        rows, [&lot](const PickupRow& one) { return sale::compare_lot_numbers(one.lot, lot) == 0; });
    if (row == rows.end())
      return fail("lot_not_invoiced"_code, "lot " + lot + " is not on an invoice", ErrorCode::not_found);
    if (paddle != 0 && row->paddle != paddle)
      return fail("lot_of_other_buyer"_code, "lot " + lot + " belongs to paddle " + std::to_string(row->paddle));
    if (!can_change(*row))
      return fail("lot_already_marked"_code,
                  "lot " + lot + " is already marked as " + std::string(words_for(row->delivery.state)));
    selected.push_back(*row);
  }
  for (const PickupRow& row : rows)
    if (lots.empty() && row.paddle == paddle && can_change(row)) selected.push_back(row);
  if (selected.empty())
    return fail(
        "no_lots_to_mark"_code,
        "paddle " + std::to_string(paddle) + " has no invoiced lots that " + (leaves ? "are waiting" : "have left"),
        ErrorCode::not_found);
  for (const PickupRow& row : selected)
    if (leaves && row.balance > 0 && !allow_unpaid)
      return fail("not_paid"_code,
                  "lot " + row.lot + " is on invoice " + row.invoice +
                      ", which is not paid in full. Record the payment first, or release the lot with --unpaid");
  return selected;
}

}  // namespace gavel::ledger
