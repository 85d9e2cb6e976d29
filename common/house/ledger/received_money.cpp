#include "common/house/ledger/received_money.hpp"

#include <algorithm>

#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"

namespace gavel::ledger {

ReceivedMoney received_money(const Statement& invoice, const Disputes& disputes, Level level) {
  const Amount due = total_of(invoice.document) - invoice.credited;
  const Amount paid = paid_of(invoice);
  const Amount lost = written_off_of(invoice);
  const Amount tolerated = has(level, Feature::received_money) ? std::max(kSmallBalance, due / 20) : kSmallBalance;
  const auto dispute = disputes.find(invoice.document.id);
  const Amount disputed = dispute == disputes.end() ? 0 : dispute->second;
  return {.amount = paid - std::clamp<Amount>(paid, 0, disputed),
          .open = due - paid - lost,
          .is_bad_debt = lost > tolerated || (lost > 0 && lost >= due),
          .is_disputed = disputed > 0};
}

}  // namespace gavel::ledger
