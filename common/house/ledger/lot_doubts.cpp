#include "common/house/ledger/lot_doubts.hpp"

namespace gavel::ledger {

wire::Doubt doubt_about_lots(const payouts::LotWarning& warning) {
  using payouts::LotRisk;
  using wire::make_doubt;
  const std::string lots = wire::listed_facts(warning.lots);
  const std::string& number = warning.document;
  switch (warning.risk) {
    case LotRisk::not_invoiced:
      return make_doubt("unpaid_lots"_code, phrase("these lots have no current invoice: {0}", lots));
    case LotRisk::unpaid:
    case LotRisk::written_off:
      return make_doubt("unpaid_lots"_code, phrase("invoice {0} is unpaid, and has these lots: {1}", number, lots));
    case LotRisk::disputed:
      return make_doubt("unpaid_lots"_code,
                        phrase("the payment of invoice {0} is disputed, and covers these lots: {1}", number, lots));
    case LotRisk::uncovered:
      return make_doubt(
          "unpaid_lots"_code,
          phrase("the money received for invoice {0} does not cover the payout of these lots: {1}", number, lots));
    case LotRisk::paid_before:
      break;
  }
  return make_doubt("paid_before"_code,
                    phrase("settlement {0} has paid out these lots, or is in an open payout run: {1}", number, lots));
}

}  // namespace gavel::ledger
