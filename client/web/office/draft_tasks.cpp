// Creates, copies and publishes a draft sale.

#include "client/office/new_sale.hpp"
#include "client/staff/new_sale.hpp"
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
  GAVEL_FIELDS(sale, title, currency, copy_of, with_unsold);
};
struct SaleChanged {
  std::string sale = {};
  GAVEL_FIELDS(sale);
};

SaleChanged add_draft(TaskCall& call, const NewSale& wanted) {
  if (!wanted.copy_of.empty()) {
    const staff::SaleCopy copy{wanted.copy_of, wanted.sale, wanted.title, wanted.with_unsold};
    return {must(staff::copy_sale(call.cluster, call.files, copy)).id()};
  }
  sale::Terms terms =
      office::usual_terms(wanted.currency.empty() ? Currency() : must(Currency::parse(wanted.currency)));
  terms.sale = wanted.sale;
  terms.title = wanted.title;
  return {must(staff::add_sale(call.cluster, std::move(terms), true)).id()};
}

SaleChanged publish_draft(TaskCall& call, const NoFields& /*none*/) {
  const std::string id = call.open_sale().id();
  must(call.cluster.call(directory::PublishSale{id}));
  return {id};
}

}  // namespace

void add_draft_tasks(Routes& routes) {
  routes.push_back(task<add_draft>("POST", "/api/sales", Access::admin, "Create a draft sale, or copy a sale"));
  routes.push_back(task<publish_draft>("POST", "/api/sales/{sale}/publish", Access::admin, "Make a draft public"));
}

}  // namespace gavel::web
