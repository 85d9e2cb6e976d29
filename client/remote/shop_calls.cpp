#include "client/remote/shop_calls.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kProducts = "shop/products";
constexpr const char* kCustomers = "shop/customers";

ErrorKind error_of(shop::Refusal refusal) {
  switch (refusal) {
    case shop::Refusal::malformed:
      return ErrorKind::internal;
    case shop::Refusal::bad_field:
    case shop::Refusal::password_too_short:
    case shop::Refusal::password_too_common:
      return ErrorKind::misused;
    case shop::Refusal::no_session:
    case shop::Refusal::wrong_password:
    case shop::Refusal::wait:
    case shop::Refusal::code_needed:
    case shop::Refusal::wrong_code:
    case shop::Refusal::not_yours:
    case shop::Refusal::forbidden:
      return ErrorKind::not_allowed;
    case shop::Refusal::unknown_account:
    case shop::Refusal::unknown_item:
    case shop::Refusal::unknown_purchase:
      return ErrorKind::not_found;
    default:
      return ErrorKind::rejected;
  }
}

Help help_for(shop::Refusal refusal) {
  if (refusal == shop::Refusal::no_session) return {Remedy::log_in};
  if (refusal == shop::Refusal::wrong_password) return {Remedy::create_account};
  return {};
}

/// A node of release 1.0.0, and a group below feature level 3, refuse a newer request as malformed.
template <class T>
ClusterResult<T> or_not_upgraded(ClusterResult<T> result) {
  if (result || result.error().kind != ErrorKind::internal) return result;
  return fail(ErrorKind::rejected,
              "the cluster cannot do this yet: not every node has been upgraded. Finish the upgrade (gavel cluster "
              "nodes shows the versions)");
}

}  // namespace

ClusterError refusal_of(shop::Refusal refusal, const std::string& message) {
  return {error_of(refusal), harmless(message), help_for(refusal)};
}

ClusterResult<void> check_password(const desk::Password& password) {
  const auto length = password.bytes.size();
  if (length >= desk::kLeastPassword && length <= desk::kMostPassword) return {};
  return fail(ErrorKind::misused, "the password must be " + std::to_string(desk::kLeastPassword) + " to " +
                                      std::to_string(desk::kMostPassword) + " bytes long, not " +
                                      std::to_string(length));
}

bool is_under_way(shop::PurchaseState state) {
  return state == shop::PurchaseState::reserved || state == shop::PurchaseState::cancelling ||
         state == shop::PurchaseState::paid;
}

// The key starts with the time, so that new keys share a few pages in the indexes of both groups and of the payment
// service. With fully random keys, each purchase rewrites one page of each index. The random bytes keep it secret.
std::string draw_purchase_key() {
  constexpr std::size_t kBytes = 16;
  constexpr std::uint64_t kEightDigits = std::uint64_t{1} << 32U;
  const auto milliseconds = static_cast<std::uint64_t>(bus::wall_now().micros / 1000);
  std::string key = hex(kEightDigits + milliseconds % kEightDigits).substr(1);
  for (const char byte : bus::random_bytes(kBytes)) {
    const std::uint64_t value = static_cast<unsigned char>(byte);
    key += hex(value >> 4U) + hex(value & 0xFU);
  }
  return key;
}

ClusterResult<customers::SessionNow> own_session(Cluster& cluster) {
  const auto open = cluster.open_standing(kCustomers);
  if (!open) return fail(open.error());
  const customers::AskSession question{{cluster.settings().account, {cluster.settings().log_in}}};
  return expect<customers::SessionNow, customers::Answer>(
      cluster.connection().local(open->group, wire::encode_as<customers::Question>(question)));
}

ClusterResult<OwnNames> own_names(Cluster& cluster) {
  const Settings& settings = cluster.settings();
  const auto rules = settings.account.empty() ? directory::HouseRules{} : cluster.house_rules_near();
  if (!rules) return fail(rules.error());
  if (!rules->accounts_required) return OwnNames{settings.as, settings.as};
  const auto session = own_session(cluster);
  // Whoever needs the log-in is told by the gateway that it has ended.
  if (!session && session.error().kind != ErrorKind::not_allowed) return fail(session.error());
  const shop::Profile profile = session ? session->profile : shop::Profile{};
  return OwnNames{settings.account, profile.alias.empty() ? settings.account : profile.alias,
                  profile.role == shop::AccountRole::house};
}

// ---- how the groups are asked ---------------------------------------------------------------------------------------

template <class Wanted>
ClusterResult<Told<Wanted>> ShopCalls::tell(wire::MessageRef<products::Command> command, const Help& shows_in) {
  const auto open = cluster_.open_standing(kProducts);
  if (!open) return fail(open.error());
  auto outcome = cluster_.connection().command(open->group, wire::encode_as(command));
  auto reply = expect<Wanted, products::Reply>(outcome, shows_in);
  if (!reply) return fail(reply.error());
  return Told<Wanted>{*std::move(reply), std::move(outcome)};
}

template <class Wanted>
ClusterResult<Wanted> ShopCalls::tell(wire::MessageRef<customers::Command> command, const Help& shows_in) {
  const auto open = cluster_.open_standing(kCustomers);
  if (!open) return fail(open.error());
  return expect<Wanted, customers::Reply>(cluster_.connection().command(open->group, wire::encode_as(command)),
                                          shows_in);
}

template <class Wanted>
ClusterResult<Wanted> ShopCalls::at_desk(const desk::Request& request, const Help& shows_in) {
  const auto open = cluster_.open_standing(kCustomers);
  if (!open) return fail(open.error());
  return expect<Wanted, customers::Reply>(cluster_.connection().command(open->group, wire::encode_any(request)),
                                          shows_in);
}

template <class Wanted>
ClusterResult<Wanted> ShopCalls::ask(wire::MessageRef<products::Question> question) {
  const auto open = cluster_.open_standing(kProducts);
  if (!open) return fail(open.error());
  return expect<Wanted, products::Answer>(cluster_.connection().query(open->group, wire::encode_as(question)));
}

template <class Wanted>
ClusterResult<Wanted> ShopCalls::ask(wire::MessageRef<customers::Question> question) {
  const auto open = cluster_.open_standing(kCustomers);
  if (!open) return fail(open.error());
  return expect<Wanted, customers::Answer>(cluster_.connection().query(open->group, wire::encode_as(question)));
}

template <class Ask>
ClusterResult<std::vector<shop::Purchase>> ShopCalls::all_purchases(Ask question) {
  std::vector<shop::Purchase> all;
  for (;;) {
    auto page = ask<products::Purchases>(question);
    if (!page) return fail(page.error());
    std::move(page->purchases.begin(), page->purchases.end(), std::back_inserter(all));
    if (!page->next) return all;
    question.before = *page->next;
  }
}

// ---- accounts -------------------------------------------------------------------------------------------------------

ClusterResult<void> ShopCalls::create(const std::string& name, const desk::Password& password) {
  if (auto checked = check_password(password); !checked) return checked;
  return at_desk<customers::Done>(desk::Enrol{name, password}, {Remedy::see_login, harmless(name)})
      .map([](const auto& /*done*/) {});
}

ClusterResult<std::uint32_t> ShopCalls::log_out(const shop::Caller& by, bool everywhere) {
  return tell<customers::LoggedOut>(customers::LogOut{by, everywhere}, {Remedy::see_cart}).map([](const auto& out) {
    return out.sessions;
  });
}

ClusterResult<customers::SessionNow> ShopCalls::stay(const shop::Caller& by) {
  return tell<customers::SessionNow>(customers::Stay{by}, {Remedy::see_cart});
}

ClusterResult<customers::Rating> ShopCalls::rating(const std::string& seller) {
  return ask<customers::Rating>(customers::AskRating{seller});
}

ClusterResult<customers::SessionNow> ShopCalls::take_alias(const shop::Caller& by, const std::string& alias) {
  return tell<customers::SessionNow>(customers::TakeAlias{by, alias}, {Remedy::see_account});
}

// ---- the house ------------------------------------------------------------------------------------------------------

ClusterResult<void> ShopCalls::add(const desk::AddAccount& account) {
  if (auto checked = check_password(account.password); !checked) return checked;
  return at_desk<customers::Done>(account, {Remedy::see_accounts}).map([](const auto& /*done*/) {});
}

ClusterResult<std::uint32_t> ShopCalls::reset(const desk::ResetPassword& password) {
  if (auto checked = check_password(password.password); !checked) return fail(checked.error());
  return at_desk<customers::LoggedOut>(password, {Remedy::see_login, harmless(password.name)}).map([](const auto& out) {
    return out.sessions;
  });
}

ClusterResult<customers::Account> ShopCalls::set(const customers::SetRights& rights) {
  return tell<customers::AccountNow>(rights, {Remedy::see_accounts}).map([](auto now) {
    return std::move(now.account);
  });
}

ClusterResult<std::vector<customers::Account>> ShopCalls::accounts() {
  std::vector<customers::Account> all;
  customers::AskAccounts question;
  for (;;) {
    auto page = ask<customers::Accounts>(question);
    if (!page) return fail(page.error());
    std::move(page->accounts.begin(), page->accounts.end(), std::back_inserter(all));
    if (!page->next) return all;
    question.after = *page->next;
  }
}

ClusterResult<std::vector<customers::Change>> ShopCalls::changes(const std::string& sale, std::size_t most) {
  std::vector<customers::Change> all;
  for (customers::AskChanges question{sale}; all.size() < most;) {
    auto page = or_not_upgraded(ask<customers::Changes>(question));
    if (!page) return fail(page.error());
    std::ranges::move(page->changes, std::back_inserter(all));
    if (!page->next) break;
    question.before = *page->next;
  }
  all.resize(std::min(all.size(), most));
  return all;
}

// ---- sellers --------------------------------------------------------------------------------------------------------

namespace {

products::ShopItem item_in(Told<products::ItemNow> told) { return std::move(told.value.item); }
Told<shop::Purchase> purchase_in(Told<products::PurchaseNow> told) {
  return {std::move(told.value.purchase), std::move(told.outcome)};
}

}  // namespace

ClusterResult<products::ShopItem> ShopCalls::add(const products::RegisterItem& item) {
  auto told = tell<products::ItemNow>(item, {Remedy::see_own_items});
  if (!item.description.empty()) told = or_not_upgraded(std::move(told));
  return std::move(told).map(item_in);
}
ClusterResult<products::ShopItem> ShopCalls::change(const products::ChangePrice& change) {
  return tell<products::ItemNow>(change, {Remedy::see_own_items}).map(item_in);
}
ClusterResult<products::ShopItem> ShopCalls::change(const products::ChangeUnits& change) {
  return tell<products::ItemNow>(change, {Remedy::see_own_items}).map(item_in);
}

ClusterResult<products::ShopItem> ShopCalls::change(const products::EditItem& edit) {
  return or_not_upgraded(tell<products::ItemNow>(edit, {Remedy::see_own_items})).map(item_in);
}
ClusterResult<products::ShopItem> ShopCalls::list_lot(const products::ListLot& list) {
  return or_not_upgraded(tell<products::ItemNow>(list, {Remedy::see_own_items})).map(item_in);
}
ClusterResult<void> ShopCalls::set_photos(const products::SetItemPhotos& set) {
  return or_not_upgraded(tell<products::Done>(set, {Remedy::see_own_items})).map([](const auto& /*done*/) {});
}
ClusterResult<void> ShopCalls::mark_shipped(const products::MarkShipped& mark) {
  return or_not_upgraded(tell<products::Done>(mark, {})).map([](const auto& /*done*/) {});
}

template <class Ask>
ClusterResult<std::vector<products::ShopItem>> ShopCalls::all_items(Ask question) {
  std::vector<products::ShopItem> all;
  for (;;) {
    auto page = ask<products::Items>(question);
    if (!page) return fail(page.error());
    std::move(page->items.begin(), page->items.end(), std::back_inserter(all));
    if (!page->next) return all;
    question.from = *page->next;
  }
}

ClusterResult<std::vector<products::ShopItem>> ShopCalls::managed_items(const shop::Caller& by) {
  auto items = all_items(products::AskManagedItems{by});
  // An older node does not know that query. The public list also works with an expired login.
  if (items || (items.error().kind != ErrorKind::internal && items.error().kind != ErrorKind::not_allowed))
    return items;
  return items_of(by.account);
}

ClusterResult<std::vector<products::ShopItem>> ShopCalls::items_of(const std::string& seller) {
  return all_items(products::AskItemsOf{seller, 0});
}

ClusterResult<std::vector<shop::Purchase>> ShopCalls::sales_for_others() {
  return or_not_upgraded(all_purchases(products::AskSalesForOthers{}));
}

ClusterResult<std::vector<shop::Purchase>> ShopCalls::sales(const shop::Caller& by) {
  return all_purchases(products::AskSales{by, 0});
}

// ---- buyers ---------------------------------------------------------------------------------------------------------

ClusterResult<ShopCalls::Hits> ShopCalls::search(products::Search search, std::size_t most) {
  Hits all;
  for (;;) {
    auto page = ask<products::Found>(search);
    if (!page) return fail(page.error());
    for (std::size_t i = 0; i < page->items.size(); ++i) {
      if (all.hits.size() == most) {
        all.more = true;
        return all;
      }
      all.hits.push_back({std::move(page->items[i]), i < page->matches.size() ? page->matches[i] : 0});
    }
    all.more = page->next.has_value();
    if (!all.more || all.hits.size() == most) return all;
    search.after = page->next;
  }
}

ClusterResult<ShopCalls::Hits> ShopCalls::find(products::FindItems find, std::size_t most) {
  Hits all;
  do {
    auto page = or_not_upgraded(ask<products::Items>(find));
    if (!page) return fail(page.error());
    for (products::ShopItem& item : page->items) all.hits.push_back({std::move(item)});
    find.before = page->next.value_or(0);
  } while (find.before != 0 && all.hits.size() < most);
  all.more = find.before != 0 || all.hits.size() > most;
  all.hits.resize(std::min(all.hits.size(), most));
  return all;
}

ClusterResult<products::Listing> ShopCalls::listing_of(std::uint64_t item) {
  if (cluster_.connection().client().level() < products::AskListings::kSince) return products::Listing{item};
  return ask<products::Listings>(products::AskListings{{item}}).map([item](auto found) {
    return found.listings.empty() ? products::Listing{item} : std::move(found.listings.front());
  });
}

ClusterResult<Photos> ShopCalls::photos_of(std::uint64_t item) {
  return or_not_upgraded(ask<products::ItemPhotos>(products::AskItemPhotos{{item}})).map([](auto found) {
    return found.items.empty() ? Photos() : std::move(found.items.front().photos);
  });
}

ClusterResult<std::map<std::uint64_t, products::Delivery>> ShopCalls::deliveries(
    const shop::Caller& by, const std::vector<shop::Purchase>& purchases) {
  std::map<std::uint64_t, products::Delivery> all;
  if (cluster_.connection().client().level() < products::AskDeliveries::kSince) return all;
  for (std::size_t next = 0; next < purchases.size();) {
    products::AskDeliveries question{by};
    while (next < purchases.size() && question.purchases.size() < products::kPage)
      question.purchases.push_back(purchases[next++].number);
    const auto page = ask<products::Deliveries>(question);
    if (!page) return fail(page.error());
    for (const products::Delivery& delivery : page->deliveries) all[delivery.purchase] = delivery;
  }
  return all;
}

ClusterResult<std::vector<std::string>> ShopCalls::categories() {
  std::vector<std::string> all;
  products::AskCategories question;
  for (;;) {
    auto page = ask<products::Categories>(question);
    if (!page) return fail(page.error());
    std::move(page->categories.begin(), page->categories.end(), std::back_inserter(all));
    if (!page->next) return all;
    question.after = *page->next;
  }
}

ClusterResult<products::ShopItem> ShopCalls::item(std::uint64_t id) {
  return ask<products::ItemNow>(products::AskItem{id}).map([](auto now) { return std::move(now.item); });
}

ClusterResult<std::vector<products::ShopItem>> ShopCalls::items(std::vector<std::uint64_t> ids) {
  if (ids.empty()) return std::vector<products::ShopItem>();
  return ask<products::Items>(products::AskItems{std::move(ids)}).map([](auto found) {
    return std::move(found.items);
  });
}

ClusterResult<std::vector<customers::CartLine>> ShopCalls::cart(const shop::Caller& by) {
  return ask<customers::CartNow>(customers::AskCart{by}).map([](auto now) { return std::move(now.lines); });
}

ClusterResult<std::vector<customers::CartLine>> ShopCalls::change_cart(wire::MessageRef<customers::Command> command) {
  return tell<customers::CartNow>(command, {Remedy::see_cart}).map([](auto now) { return std::move(now.lines); });
}

ClusterResult<void> ShopCalls::give_feedback(const customers::GiveFeedback& feedback) {
  const std::string again = std::to_string(feedback.item) + (feedback.up ? " up" : " down");
  return tell<customers::Done>(feedback, {Remedy::give_again, again}).map([](const auto& /*done*/) {});
}

ClusterResult<std::vector<shop::Purchase>> ShopCalls::purchases(const shop::Caller& by) {
  return all_purchases(products::AskPurchases{by, 0});
}

ClusterResult<shop::Purchase> ShopCalls::purchase(const shop::Caller& by, const std::string& key) {
  return ask<products::PurchaseNow>(products::AskPurchase{by, key}).map([](auto now) {
    return std::move(now.purchase);
  });
}

ClusterResult<std::map<std::string, std::string>> ShopCalls::decline_reasons(
    const shop::Caller& by, const std::vector<shop::Purchase>& purchases) {
  std::map<std::string, std::string> reasons;
  if (cluster_.connection().client().level() < products::AskDeclines::kSince) return reasons;
  std::vector<products::AskDeclines> questions;
  for (const auto& one : purchases) {
    const bool failed_before = one.state == shop::PurchaseState::due && one.attempt > 1;
    if (one.state != shop::PurchaseState::declined && !failed_before) continue;
    if (questions.empty() || questions.back().keys.size() == products::kPage) questions.push_back({by, {}});
    questions.back().keys.push_back(one.key);
  }
  for (const auto& question : questions) {
    auto page = ask<products::Declines>(question);
    if (!page) return fail(page.error());
    for (auto& [key, reason] : page->declines) reasons[key] = std::move(reason);
  }
  return reasons;
}

ClusterResult<Told<shop::Purchase>> ShopCalls::buy(const products::Buy& buy) {
  return tell<products::PurchaseNow>(buy, {Remedy::see_purchases}).map(purchase_in);
}
ClusterResult<Told<shop::Purchase>> ShopCalls::pay(const products::Pay& pay) {
  return tell<products::PurchaseNow>(pay, {Remedy::see_purchases}).map(purchase_in);
}

ClusterResult<Told<shop::Purchase>> ShopCalls::cancel(const products::CancelCheckout& cancel) {
  return tell<products::PurchaseNow>(cancel, {Remedy::see_purchases}).map(purchase_in);
}

ClusterResult<std::vector<products::Checkout>> ShopCalls::checkouts(const shop::Caller& by,
                                                                    const std::vector<shop::Purchase>& purchases) {
  products::AskCheckouts question{by};
  for (const auto& one : purchases)
    if (one.state == shop::PurchaseState::reserved && question.keys.size() < products::kPage)
      question.keys.push_back(one.key);
  if (question.keys.empty() || cluster_.connection().client().level() < products::AskCheckouts::kSince)
    return std::vector<products::Checkout>();
  return ask<products::Checkouts>(question).map([](auto found) { return std::move(found.checkouts); });
}

ClusterResult<shop::Purchase> ShopCalls::follow(const shop::Caller& by, Told<shop::Purchase> begun, TimePoint until,
                                                const std::function<void()>& waiting,
                                                const std::function<void(const products::Checkout&)>& at_checkout) {
  constexpr Duration kPollEvery = 1s;  // where no event came: it may have been lost with a gateway
  constexpr Duration kSlowAfter = 3s;
  shop::Purchase now = std::move(begun.value);
  if (!is_under_way(now.state)) return now;
  const auto open = cluster_.open_standing(kProducts);
  if (!open) return fail(open.error());
  Connection& connection = cluster_.connection();
  bool changed = false;
  bool has_checkout = false;
  const auto watch = connection.watch(open->group, begun.outcome.slot, client::kWholeSlot, products::topic_of(now.key),
                                      {[&changed](const client::Event& /*event*/) { changed = true; },
                                       [&changed](const client::Resync& /*resync*/) { changed = true; }});
  const std::shared_ptr<void> unwatch(nullptr, [&](void*) { connection.unwatch(watch); });
  TimePoint impatient = bus::steady_now() + kSlowAfter;
  TimePoint look = bus::steady_now() + kPollEvery;
  while (is_under_way(now.state) && bus::steady_now() < until) {
    connection.turn(std::min(until, look));
    if (interrupted())
      return fail(ErrorKind::interrupted, "purchase " + std::to_string(now.number) + " is still in progress");
    if (bus::steady_now() >= impatient) {
      impatient = kNever;
      waiting();
    }
    if (!std::exchange(changed, false) && bus::steady_now() < look) continue;
    look = bus::steady_now() + kPollEvery;
    auto answer = ask<products::PurchaseNow>(products::AskPurchase{by, now.key});
    if (answer)
      now = std::move(answer->purchase);
    else if (answer.error().kind != ErrorKind::unavailable)
      return fail(answer.error());
    if (at_checkout && !has_checkout) {
      const auto found = checkouts(by, {now});
      has_checkout = found && !found->empty();
      if (has_checkout) at_checkout(found->front());
    }
    // The cluster ends the reservation after the checkout, so this wait needs no deadline of its own.
    if (has_checkout && now.state == shop::PurchaseState::reserved) {
      until = bus::steady_now() + products::kReserved;
      impatient = kNever;
    }
  }
  return now;
}

}  // namespace gavel::cli
