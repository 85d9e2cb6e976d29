// The cashier's desk. The router admits every clerk, and the cluster refuses those who are not cashiers.
#include <set>

#include "client/house/office/bank/matcher.hpp"
#include "client/house/staff/cashier.hpp"
#include "client/web/office/tasks.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::web {
namespace {

struct CashierInvoice {
  std::string number = {};
  sale::Amount total = 0;
  sale::Amount paid = 0;
  sale::Amount balance = 0;
  std::string sale = {};
  std::vector<sale::Amount> imported = {};
  GAVEL_FIELDS(number, total, paid, balance, sale, imported);
  static constexpr FieldNote kNotes[]{{"total", "Less its credit notes"},
                                      {"imported", "The payments that bank imports have booked"}};
};
struct CashierView {
  sale::BidderEntry bidder = {};
  std::string name = {};
  std::uint64_t person = 0;
  bool has_address = false;
  std::string email = {};
  std::vector<staff::CashierLine> lines = {};
  std::vector<CashierInvoice> invoices = {};
  sale::Amount uninvoiced = 0;
  sale::Amount balance = 0;
  std::vector<std::string> leading = {};
  std::vector<staff::CashierSale> other_sales = {};
  bool has_transfers = false;
  std::vector<std::string> credited_before_restore = {};  ///< Lots whose correction a restore may have undone.
  bool lacks_tax_treatment = false;
  std::vector<staff::CashierLine> earlier_handovers = {};
  GAVEL_FIELDS(bidder, name, person, has_address, email, lines, invoices, uninvoiced, balance, leading, other_sales,
               has_transfers, credited_before_restore, lacks_tax_treatment, earlier_handovers);
  static constexpr FieldNote kNotes[]{
      {"leading", "The open lots on which the buyer has the highest bid"},
      {"has_transfers", "Always true"},
      {"earlier_handovers", "Lots that left with `paddle` before their result changed"}};
};
struct CashierScope {
  bool all_sales = false;
  GAVEL_FIELDS(all_sales);
  static constexpr FieldNote kNotes[]{{"all_sales", "Include the buyer's other sales that have can_include"}};
};
struct BuyerBilling {
  std::optional<sale::Amount> uninvoiced = {};
  bool all_sales = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(uninvoiced, all_sales, despite);
  static constexpr FieldNote kNotes[]{{"uninvoiced", "If set, nothing is issued unless this amount is still current"}};
};

staff::CashierAccount account_at_desk(TaskCall& call, cli::RemoteSale& sale, bool all_sales) {
  const std::uint64_t paddle = number_in(call.named.at("paddle")).value_or(0);
  if (paddle == 0 || paddle > sale::kMaxPaddle)
    throw TaskFailure(cli::ErrorKind::misused,
                      "invalid paddle: expected a number from 1 to " + std::to_string(sale::kMaxPaddle));
  return must(staff::read_cashier_account(call.cluster, sale, static_cast<sale::Paddle>(paddle), all_sales));
}

CashierView show_buyer(TaskCall& call, const CashierScope& scope) {
  cli::RemoteSale sale = call.open_sale();
  const staff::CashierAccount account = account_at_desk(call, sale, scope.all_sales);
  const people::Person& person = account.buyer.person;
  CashierView view{account.buyer.entry,
                   account.buyer.name(),
                   person.id,
                   !person.details.billing.street.empty(),
                   person.details.email,
                   account.lines(),
                   {},
                   account.uninvoiced(),
                   account.balance(),
                   {},
                   account.others,
                   true,
                   staff::lots_credited_before_restore(call.cluster, account),
                   account.lacks_tax_treatment(),
                   account.earlier_handovers()};
  for (const ledger::Statement& one : account.documents())
    if (one.document.kind == ledger::DocumentKind::invoice) {
      view.invoices.push_back({one.document.number, ledger::total_of(one.document) - one.credited, ledger::paid_of(one),
                               ledger::balance_of(one), one.document.sale});
      for (const ledger::Payment& payment : bank::imported_payments(one))
        view.invoices.back().imported.push_back(payment.amount);
    }
  std::set<std::string> names{view.bidder.name};
  if (!account.sales.empty())
    for (const SaleParty& bidder : account.sales.front().bidders) names.insert(bidder.name);
  for (const std::string& name : names)
    for (const sale::MyLot& lot : must(sale.mine(name)).lots)
      if (lot.fate == sale::Fate::leads && std::ranges::count(view.leading, lot.view.number) == 0)
        view.leading.push_back(lot.view.number);
  return view;
}

CashierView invoice_buyer(TaskCall& call, const BuyerBilling& request) {
  cli::RemoteSale sale = call.open_sale();
  const staff::CashierAccount account = account_at_desk(call, sale, request.all_sales);
  if (request.uninvoiced && request.uninvoiced != account.uninvoiced())
    throw TaskFailure(cli::ErrorKind::rejected,
                      "nothing was issued, because this buyer's lots have changed; check them and try again",
                      ("edit_conflict"_code).name);
  must(staff::bill_buyer(call.cluster, account));
  return show_buyer(call, {request.all_sales});
}

template <auto kPrint>
Response print_for_buyer(TaskCall& call, const CashierScope& scope) {
  cli::RemoteSale sale = call.open_sale();
  staff::DocumentSource source(call.cluster, call.files);
  return {200, {"application/pdf", share(must(kPrint(source, account_at_desk(call, sale, scope.all_sales))))}};
}

}  // namespace

void add_cashier_tasks(Routes& routes) {
  routes.push_back(task<show_buyer>("GET", "/api/sales/{sale}/cashier/{paddle}", Access::clerk,
                                    "As a cashier, get a buyer's lots, invoices and balance"));
  routes.push_back(task<invoice_buyer>("POST", "/api/sales/{sale}/cashier/{paddle}/bill", Access::clerk,
                                       "As a cashier, invoice one buyer"));
  routes.push_back(file_task<print_for_buyer<staff::print_invoices>>("/api/sales/{sale}/cashier/{paddle}/invoices",
                                                                     "application/pdf", Access::clerk,
                                                                     "As a cashier, get a buyer's invoices as a PDF"));
  routes.push_back(file_task<print_for_buyer<staff::print_receipt>>(
      "/api/sales/{sale}/cashier/{paddle}/receipt", "application/pdf", Access::clerk,
      "As a cashier, get a buyer's payment receipt as a PDF"));
}

}  // namespace gavel::web
