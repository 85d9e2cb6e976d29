// account details, export, delete.
#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/sign_in.hpp"
#include "common/text/house/person_details.hpp"

namespace gavel::cli {
namespace {

/// Without a login, this fails with the advice to log in.
Cluster& logged_in(Context& context) {
  Shopping(context).by();
  return context.cluster();
}

void own_details(Context& context, const TypedWords& typed) {
  Cluster& cluster = logged_in(context);
  people::Person person = need(own_person(cluster));
  people::Put put{.details = person.details};
  if (read_details(typed, false, put)) {
    people::PutOwnDetails change{{}, put.details};
    change.seen = person.details;
    need(cluster.call(change));
    if (!put.details.email.empty() && people::email_key(put.details.email) != people::email_key(person.details.email))
      std::cerr << "gavel: to verify the address, follow the link that is being sent to it\n";
    person = need(own_person(cluster));
  }
  show_person(context, person, need(context.cluster().call(people::AskAddressChange{})).email);
}

void export_own(Context& context, const TypedWords& typed) {
  export_person(context, need(own_person(logged_in(context), true)), true, typed["FILE"]);
}

void delete_own(Context& context, const TypedWords& typed) {
  Cluster& cluster = logged_in(context);
  const bool cancels = typed.has("--cancel");
  const std::string account = need(own_person(cluster)).account;
  if (!cancels) confirm(context, "delete the account " + harmless(account) + " and your personal details permanently?");
  need(cluster.call(people::DeleteOwnAccount{{}, cancels}));
  context.output().record({{"account", account}, {"state", cancels ? "active" : "deleting"}},
                          cancels ? "your account will not be deleted"
                                  : "your account will be deleted as soon as you have no open bids and no unpaid "
                                    "invoices. Until then, gavel account details shows what the deletion waits for");
}

}  // namespace

void add_own_person_commands(args::Command& account, Context& context) {
  takes_details({account, context, own_details, "details",
                 "Show or change your personal details; the value 'none' clears a field",
                 "account details\naccount details --name \"Ann Lee\" --email ann@example.org"},
                false);
  SaleCommand(account, context, export_own, "export", "Download all data about you as JSON",
              "account export my-data.json")
      .takes("FILE", "The file to write (default: standard output)");
  SaleCommand(account, context, delete_own, "delete", "Delete your account and your personal details",
              "account delete\naccount delete --cancel")
      .flag("--cancel", "Cancel a deletion that is still waiting");
}

}  // namespace gavel::cli
