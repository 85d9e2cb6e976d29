// Shows which documents billing or settling would issue.
#include "client/house/office/recipient_name.hpp"
#include "client/house/staff/billing.hpp"
#include "client/house/staff/shop_settlements.hpp"
#include "client/web/office/tasks.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::web {
namespace {

struct DraftSummary {
  ledger::DocumentKind kind = ledger::DocumentKind::invoice;
  std::string corrects = {};
  std::string recipient = {};
  std::uint64_t person = 0;
  sale::Paddle paddle = 0;
  std::vector<std::string> lots = {};
  Money total = {};
  bool lacks_vat_id = false;  ///< It exempts an intra-EU supply, and the buyer has no VAT ID.
  Money tax = {};
  bool lacks_tax_treatment = false;
  GAVEL_FIELDS(kind, corrects, recipient, person, paddle, lots, total, lacks_vat_id, tax, lacks_tax_treatment);
  static constexpr FieldNote kNotes[]{{"tax", "Includes the tax that a margin-scheme document does not show"},
                                      {"lacks_tax_treatment", "A lot has neither a tax treatment nor a tax rate"}};
};
struct DraftSummaries {
  std::vector<DraftSummary> drafts = {};
  std::vector<payouts::LotWarning> warnings = {};  ///< This and `left_out` are set only for the settlements of a sale.
  std::vector<payouts::LotWarning> left_out = {};
  std::vector<std::string> credited_before_restore = {};  ///< Lots whose correction a restore may have undone.
  std::vector<staff::UnconfirmedVat> unconfirmed_vat = {};
  std::vector<std::string> buyers_lost_in_restore = {};
  GAVEL_FIELDS(drafts, warnings, left_out, credited_before_restore, unconfirmed_vat, buyers_lost_in_restore);
};
struct BillingPreview {
  bool reissue = false;
  GAVEL_FIELDS(reissue);
};
struct SettlementPreview {
  std::string consignor = {};
  bool paid_only = false;
  bool reissue = false;
  bool net = false;
  GAVEL_FIELDS(consignor, paid_only, reissue, net);
};

DraftSummaries summarize_drafts(const staff::Statements& statements) {
  DraftSummaries all{.unconfirmed_vat = staff::unconfirmed_vat_in(statements)};
  for (const ledger::Statement& one : statements) {
    const ledger::Document& draft = one.document;
    all.drafts.push_back({draft.kind,
                          draft.corrects_number,
                          office::recipient_name(draft.party),
                          draft.party.person,
                          draft.paddle,
                          {},
                          Money{ledger::total_of(draft), draft.currency},
                          staff::lacks_vat_id(draft),
                          Money{0, draft.currency},
                          staff::lacks_tax_treatment(draft)});
    for (const ledger::Line& line : draft.lines) {
      if (line.kind == ledger::LineKind::lot) all.drafts.back().lots.push_back(line.lot);
      all.drafts.back().tax.minor += line.tax();
    }
  }
  return all;
}

DraftSummaries preview_billing(TaskCall& call, const BillingPreview& request) {
  cli::RemoteSale sale = call.open_sale();
  const staff::BillingCheck check = must(staff::check_billing(call.cluster, sale, {.reissue = request.reissue}));
  DraftSummaries all = summarize_drafts(check.drafts);
  all.credited_before_restore = check.credited_before_restore;
  all.buyers_lost_in_restore = check.buyers_lost;
  return all;
}

DraftSummaries preview_settling(TaskCall& call, const SettlementPreview& request) {
  cli::RemoteSale sale = call.open_sale();
  const staff::SettleRequest settle{.consignor = request.consignor,
                                    .paid_only = request.paid_only,
                                    .net = request.net,
                                    .preview = true,
                                    .reissue = request.reissue};
  const staff::Settled settled = must(staff::settle_sale(call.cluster, sale, settle));
  DraftSummaries all = summarize_drafts(settled.settlements);
  all.warnings = settled.warnings;
  all.left_out = settled.left_out;
  return all;
}

DraftSummaries preview_shop_settling(TaskCall& call, const NoFields& /*none*/) {
  return summarize_drafts(must(staff::preview_shop(call.cluster, {})));
}

}  // namespace

void add_preview_tasks(Routes& routes) {
  routes.push_back(task<preview_billing>("POST", "/api/sales/{sale}/bill/preview", Access::admin,
                                         "Preview the invoices and credit notes that are due"));
  routes.push_back(task<preview_settling>("POST", "/api/sales/{sale}/settle/preview", Access::admin,
                                          "Preview the settlements that are due"));
  routes.push_back(task<preview_shop_settling>("POST", "/api/ledger/shop/settle/preview", Access::admin,
                                               "Preview the shop's settlements"));
}

}  // namespace gavel::web
