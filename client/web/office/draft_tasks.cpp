// Creates, copies, changes and publishes a draft sale.

#include "client/house/staff/drafts.hpp"
#include "client/house/staff/lot_moves.hpp"
#include "client/house/staff/lot_order.hpp"
#include "client/house/staff/new_sale.hpp"
#include "client/web/office/tasks.hpp"
#include "common/requests/directory.hpp"

namespace gavel::web {
namespace {

struct NewSale {
  std::string sale = {};
  std::string title = {};
  std::string currency = {};
  std::string copy_of = {};  ///< Takes the terms and the currency of this sale.
  bool with_unsold = false;  ///< Also moves its unsold lots to the new sale.
  /// The soft close, in place of the default terms'. A copy ignores it.
  std::optional<Duration> window = {};
  GAVEL_FIELDS(sale, title, currency, copy_of, with_unsold, window);
};
struct SaleChanged {
  std::string sale = {};
  GAVEL_FIELDS(sale);
};

struct InCurrency {
  std::string currency = {};  ///< Empty: the currency of the default terms.
  GAVEL_FIELDS(currency);
};

sale::Terms terms_for_new_sale(TaskCall& call, const InCurrency& wanted) {
  return must(staff::default_terms(
      call.cluster, wanted.currency.empty() ? std::nullopt : std::optional(must(Currency::parse(wanted.currency)))));
}

SaleChanged add_draft(TaskCall& call, const NewSale& wanted) {
  if (!wanted.copy_of.empty()) {
    const staff::SaleCopy copy{wanted.copy_of, wanted.sale, wanted.title, wanted.with_unsold};
    return {must(staff::copy_sale(call.cluster, call.files, copy)).id()};
  }
  sale::Terms terms = terms_for_new_sale(call, {wanted.currency});
  terms.sale = wanted.sale;
  terms.title = wanted.title;
  terms.window = wanted.window.value_or(terms.window);
  return {must(staff::add_sale(call.cluster, std::move(terms), true)).id()};
}

struct LotOrder {
  std::vector<std::string> lots = {};
  std::string before = {};  ///< Empty: the lots go to the end.
  std::optional<std::uint64_t> edition = {};
  GAVEL_FIELDS(lots, before, edition);
};
struct NewLotNumbers {
  std::vector<sale::NewLotNumber> numbers = {};
  GAVEL_FIELDS(numbers);
};

NewLotNumbers reorder_draft(TaskCall& call, const LotOrder& order) {
  cli::RemoteSale draft = call.open_sale();
  return {must(staff::reorder_lots(draft, order.lots, order.before, order.edition))};
}

SaleChanged change_currency_of_draft(TaskCall& call, const InCurrency& wanted) {
  cli::RemoteSale draft = call.open_sale();
  must(staff::set_draft_currency(call.cluster, draft, must(Currency::parse(wanted.currency))));
  return {draft.id()};
}

struct DraftDeletion {
  std::optional<std::uint64_t> edition = {};
  GAVEL_FIELDS(edition);
};

SaleChanged delete_whole_draft(TaskCall& call, const DraftDeletion& seen) {
  cli::RemoteSale draft = call.open_sale();
  must(staff::delete_draft(call.cluster, draft, seen.edition));
  return {draft.id()};
}

SaleChanged publish_draft(TaskCall& call, const NoFields& /*none*/) {
  cli::RemoteSale draft = call.open_sale();
  must(staff::publish_without_moved_lots(call.cluster, draft));
  return {draft.id()};
}

}  // namespace

void add_draft_tasks(Routes& routes) {
  routes.push_back(task<add_draft>("POST", "/api/sales", Access::admin, "Create a draft sale, or copy a sale"));
  routes.push_back(task<terms_for_new_sale>("GET", "/api/ledger/default-terms", Access::admin,
                                            "Get the terms that a new sale starts with"));
  routes.push_back(task<reorder_draft>("POST", "/api/sales/{sale}/catalogue/order", Access::admin,
                                       "Rearrange the lots of a draft, and number them from 1"));
  routes.push_back(task<change_currency_of_draft>("POST", "/api/sales/{sale}/currency", Access::admin,
                                                  "Change a draft's currency; amounts keep their figures"));
  routes.push_back(
      task<delete_whole_draft>("POST", "/api/sales/{sale}/delete", Access::admin, "Delete a draft and its lots"));
  routes.push_back(task<publish_draft>("POST", "/api/sales/{sale}/publish", Access::admin, "Make a draft public"));
}

}  // namespace gavel::web
