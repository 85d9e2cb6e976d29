// Writes the data download of one person.
#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/house/staff/person_data.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"
#include "client/remote/sign_in.hpp"

namespace gavel::cli {
namespace {

/// Only the account itself can read these.
void add_account(Context& context, const people::Person& person, Row& data) {
  Cluster& cluster = context.cluster();
  Shopping shopping(context);
  const shop::Caller& by = shopping.by();
  data["account"] = profile_row(need(own_session(cluster)).profile);
  for (const char* list : {"logins", "watchlist", "purchases"}) data[list] = Row::array();
  for (const customers::Login& login : need(cluster.call(customers::AskLogins{by})).logins)
    data["logins"].push_back(SaleRow()
                                 .text("device", login.device)
                                 .text("address", login.address)
                                 .time("began", login.began)
                                 .time("last_used", login.last_used)
                                 .row);
  const auto watched = need(cluster.call(customers::AskWatchlist{by}));
  for (const customers::WatchedLot& lot : watched.lots)
    data["watchlist"].push_back(SaleRow().text("sale", lot.sale).text("lot", lot.lot).time("added", lot.added).row);
  if (need(cluster.standing("shop/products"))) {
    const auto purchases = need(read_purchases(shopping.cluster(), products::AskPurchases{by, 0}));
    auto deliveries = need(deliveries_of(shopping.cluster(), by, purchases));
    for (const shop::Purchase& purchase : purchases) {
      data["purchases"].push_back(row(purchase));
      data["purchases"].back().update(row(deliveries[purchase.number]));
    }
  }
  data["notifications"] = Row::object();
  if (person.id == 0) return;  // An account without details has nothing in the people group.
  if (const std::string email = need(cluster.call(people::AskAddressChange{})).email; !email.empty())
    data["person"]["new_email"] = email;
  const auto choices = need(cluster.call(mail::AskMailPreferences{}));
  for (const mail::Kind kind : choices.on) data["notifications"][std::string(words_for(kind))] = true;
  for (const mail::Kind kind : choices.off) data["notifications"][std::string(words_for(kind))] = false;
}

}  // namespace

void export_person(Context& context, const people::Person& person, bool own, const std::string& file) {
  Row data = need(staff::person_data(context.cluster(), person, own));
  if (own) add_account(context, person, data);
  const std::string json = data.dump(2, ' ', false, Row::error_handler_t::replace) + '\n';
  if (file.empty()) {
    std::cout << json;
    return;
  }
  save_file(file, json);
  context.output().record({{"file", file}}, "written to " + harmless(file));
}

}  // namespace gavel::cli
