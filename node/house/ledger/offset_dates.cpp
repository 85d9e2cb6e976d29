#include "node/house/ledger/offset_dates.hpp"

#include <algorithm>

#include "common/house/ledger/payment_kinds.hpp"

namespace gavel::ledger {
namespace {

WallTime last_money_on(const DocumentTable& documents, DocumentId id) {
  WallTime latest = {};
  for (const Payment& one : documents.payments_of(id)) {
    const PaymentKind kind = classify(one).kind;
    if (one.state == PaymentState::made && one.amount > 0 && kind != PaymentKind::write_off &&
        kind != PaymentKind::rebooking)
      latest = std::max(latest, one.time);
  }
  return latest;
}

}  // namespace

WallTime after_issue_of(const DocumentTable& documents, DocumentId id) {
  const DocumentRow row = documents.row(id).value();
  WallTime latest = documents.statement(row).document.issued;
  if (row.credited != 0)
    for (const DocumentRow& other : documents.rows_of(row.sale, row.paddle)) {
      if (other.id <= id || other.account != row.account) continue;
      if (const Document later = documents.statement(other).document; later.corrects == id) latest = later.issued;
    }
  return latest + std::chrono::microseconds(1);
}

std::vector<Payment> dated_by_cause(std::vector<Payment> rows, const PaymentTimes& causes,
                                    const DocumentTable& documents) {
  for (std::size_t i = 0; i + 1 < rows.size(); i += 2) {
    if (!causes.contains(rows[i].document) && !causes.contains(rows[i + 1].document)) continue;
    WallTime time = {};
    for (const Payment* row : {&rows[i], &rows[i + 1]}) {
      time = std::max(time, after_issue_of(documents, row->document));
      if (causes.contains(row->document)) time = std::max(time, causes.at(row->document));
      if (row->amount < 0) time = std::max(time, last_money_on(documents, row->document));
    }
    rows[i].time = rows[i + 1].time = std::min(time, rows[i].time);
  }
  return rows;
}

}  // namespace gavel::ledger
