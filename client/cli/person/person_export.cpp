// Collects the data download of one person from the groups that hold parts of it.
#include <set>

#include "client/cli/person/person_commands.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/office/books/ledger_rows.hpp"
#include "client/office/people/person_json.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/ledger_queries.hpp"
#include "client/remote/people_queries.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"
#include "client/remote/sign_in.hpp"

namespace gavel::cli {
namespace {

/// The names under which the sale knows the person. Only staff can list its bidders.
std::vector<std::string> names_in_sale(OpenedSale& opened, const people::Person& person, bool own) {
  if (own) return {person.account};
  std::vector<sale::BidderEntry> bidders;
  need(opened.sale.more_bidders(bidders));
  std::vector<std::string> names;
  for (const sale::BidderEntry& entry : bidders)
    if (office::is_registration_of(person, entry)) names.push_back(entry.name);
  return names;
}

void add_sales(Context& context, const people::Person& person, bool own, Row& data) {
  Row& sales = data["sales"] = Row::array();
  for (const directory::Sale& listed : need(context.cluster().sales())) {
    if (listed.archived) continue;
    auto opened = open_sale(context, listed.id);
    std::set<sale::Paddle> paddles{0};
    for (const std::string& name : names_in_sale(opened, person, own)) {
      const sale::Mine mine = need(opened.sale.mine(name));
      if (!paddles.insert(mine.paddle).second) continue;
      Row entry = SaleRow(opened.currency())
                      .text("sale", listed.id)
                      .number("paddle", mine.paddle)
                      .money_if_any("limit", mine.limit)
                      .row;
      entry["lots"] = Row::array();
      for (const sale::MyLot& lot : mine.lots)
        entry["lots"].push_back(SaleRow(opened.currency())
                                    .text("lot", lot.view.number)
                                    .text("title", lot.title)
                                    .text("standing", words_for(lot.fate))
                                    .money_if_any("highest_bid", lot.highest)
                                    .row);
      sales.push_back(std::move(entry));
    }
  }
}

std::vector<ledger::Statement> documents_of(Cluster& cluster, const people::Person& person) {
  std::vector<ledger::AskDocuments> filters{{.person = person.id}};
  for (const people::PersonId id : person.merged_ids) filters.push_back({.person = id});
  if (!person.account.empty()) filters.push_back({.account = person.account});
  std::vector<ledger::Statement> all;
  std::set<std::string> numbers;
  // The search by name also finds the documents of a typed namesake.
  const auto is_own = [&person](const ledger::Document& document) {
    const PartyKey& key = document.party.key;
    if (!key.is_set()) return document.party.person != 0 || !is_for_consignor(document.kind);
    return key == PartyKey::of_account(person.account);
  };
  for (const ledger::AskDocuments& filter : filters)
    for (ledger::Statement& statement : need(read_statements(cluster, filter)))
      if ((filter.account.empty() || is_own(statement.document)) && numbers.insert(statement.document.number).second)
        all.push_back(std::move(statement));
  return all;
}

void add_documents(const std::vector<ledger::Statement>& statements, Row& data) {
  data["documents"] = Row::array();
  for (const ledger::Statement& statement : statements) {
    const ledger::Document& document = statement.document;
    Row entry = office::document_row(statement);
    entry["recipient"] = SaleRow()
                             .text("name", document.party.name)
                             .text("company", document.party.company)
                             .text("address", document.party.address)
                             .text("delivery_address", document.party.delivery_address)
                             .text("email", document.party.email)
                             .text("phone", document.party.phone)
                             .row;
    entry["lines"] = Row::array();
    entry["payments"] = Row::array();
    for (const auto& line : document.lines) entry["lines"].push_back(office::line_row(line, document.currency));
    for (const auto& payment : statement.payments)
      entry["payments"].push_back(office::payment_row(payment, document.currency));
    data["documents"].push_back(std::move(entry));
  }
}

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
  if (const std::string email = need(empty_before_upgrade(cluster.call(people::AskAddressChange{}))).email;
      !email.empty())
    data["person"]["new_email"] = email;
  const auto choices = need(cluster.call(mail::AskMailPreferences{}));
  for (const mail::Kind kind : choices.on) data["notifications"][std::string(words_for(kind))] = true;
  for (const mail::Kind kind : choices.off) data["notifications"][std::string(words_for(kind))] = false;
}

}  // namespace

void export_person(Context& context, const people::Person& person, bool own, const std::string& file) {
  Row data = Row::object();
  data["person"] = office::person_json(person);
  add_sales(context, person, own, data);
  add_documents(own ? need(own_statements(context.cluster())) : documents_of(context.cluster(), person), data);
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
