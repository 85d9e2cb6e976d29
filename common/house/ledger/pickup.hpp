// The pickup list: which invoiced lots each buyer takes away, and whether they are paid for.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/house/ledger/received_money.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

struct PickupRow {
  Paddle paddle = 0;
  Party buyer = {};
  std::string lot = {};
  std::string title = {};
  std::uint32_t quantity = 1;
  std::string invoice = {};
  Amount balance = 0;  ///< What the buyer still owes on that invoice.
  Delivery delivery = {};
  bool is_paid = false;
  Paddle earlier_recipient = 0;  ///< Another buyer who has received this waiting lot.
};

/// The invoiced lots of one sale, by paddle and lot number. A delivery to an earlier buyer of a lot does not count.
std::vector<PickupRow> pickup_list(const std::vector<Statement>& statements, const std::vector<Delivery>& deliveries,
                                   const Disputes& disputes = {}, Level level = kLevel);
/// The rows that can change to `state`: those of `lots`, or without lots, those of the paddle. Never empty. Fails for a
/// lot that has already left, belongs to another paddle, or is not paid for.
Result<std::vector<PickupRow>> lots_to_mark(const std::vector<PickupRow>& rows, const std::vector<std::string>& lots,
                                            Paddle paddle, Handover state, bool allow_unpaid);

}  // namespace gavel::ledger
