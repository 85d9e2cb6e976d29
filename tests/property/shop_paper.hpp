// The marketplace as one would keep it on paper: plain containers, the simplest rules that are right, no database, no
// index and no limit of a field. What the services answer is compared with it; of a refusal, only why.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::shop {

class PaperProducts {
 public:
  std::map<std::uint64_t, products::ShopItem> items;
  std::vector<Purchase> purchases;  ///< the first has number 1

  products::Reply apply(WallTime now, const products::Command& command) {
    return std::visit(
        [&]<class T>(const T& one) -> products::Reply {
          // The model draws none of these. unit_catalogue, cards_model.cpp and shop_listings_test.cpp cover them.
          if constexpr (T::kKind >= products::SetItemPhotos::kKind)
            return products::Refused{Refusal::malformed, {}};
          else
            return on(now, one);
        },
        command);
  }
  Purchase* find(const std::string& key) {
    const auto it = std::find_if(purchases.begin(), purchases.end(), [&](const Purchase& p) { return p.key == key; });
    return it == purchases.end() ? nullptr : &*it;
  }
  std::optional<WallTime> next_deadline() const {
    std::optional<WallTime> next;
    for (const auto& purchase : purchases)
      if (purchase.until != WallTime{} && (!next || purchase.until < *next)) next = purchase.until;
    return next;
  }
  /// All that a search finds, best first. Categories and keywords are in lower case here.
  std::vector<std::pair<std::uint32_t, std::uint64_t>> search(const std::string& category,
                                                              const std::set<std::string>& words) const {
    std::vector<std::pair<std::uint32_t, std::uint64_t>> found;
    for (const auto& [id, item] : items) {
      const std::set<std::string> has(item.keywords.begin(), item.keywords.end());
      const auto matches =
          std::count_if(words.begin(), words.end(), [&](const auto& word) { return has.contains(word); });
      if (item.category == category && item.units > 0 && (words.empty() || matches > 0))
        found.emplace_back(words.empty() ? 1 : matches, id);
    }
    std::stable_sort(found.begin(), found.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
    return found;
  }

 private:
  static products::Refused no(Refusal refusal) { return {refusal, {}}; }

  products::Reply on(WallTime /*now*/, const products::RegisterItem& add) {
    const std::uint64_t id = items.size() + 1;
    return products::ItemNow{items[id] = {id, add.by.account, add.name, add.category, add.keywords, add.condition,
                                          add.price, add.units, 0, 0}};
  }
  products::Reply on(WallTime /*now*/, const products::ChangePrice& change) {
    if (!items.contains(change.item)) return no(Refusal::unknown_item);
    auto& item = items[change.item];
    if (item.seller != change.by.account) return no(Refusal::not_yours);
    item.price = change.price;
    return products::ItemNow{item};
  }
  products::Reply on(WallTime /*now*/, const products::ChangeUnits& change) {
    if (!items.contains(change.item)) return no(Refusal::unknown_item);
    auto& item = items[change.item];
    if (item.seller != change.by.account) return no(Refusal::not_yours);
    const auto units = static_cast<std::int64_t>(item.units) + change.difference;
    if (units < 0 || units > kMaxUnits) return no(Refusal::bad_field);
    item.units = static_cast<std::uint64_t>(units);
    return products::ItemNow{item};
  }
  products::Reply on(WallTime now, const products::Buy& buy) {
    Purchase purchase;
    for (const auto& wanted : buy.wanted) {
      const auto at = items.find(wanted.item);
      purchase.lines.push_back({wanted.item, at == items.end() ? "" : at->second.name,
                                at == items.end() ? "" : at->second.seller, wanted.units, wanted.price});
      purchase.total.minor += wanted.price.minor * wanted.units;
    }
    if (const auto* known = find(buy.key)) {
      if (known->buyer == buy.by.account && known->lines == purchase.lines) return products::PurchaseNow{*known};
      return no(Refusal::conflict);
    }
    for (const auto& wanted : buy.wanted) {
      if (!items.contains(wanted.item)) return no(Refusal::unknown_item);
      const auto& item = items[wanted.item];
      if (item.seller == buy.by.account) return no(Refusal::own_item);
      if (item.price != wanted.price) return no(Refusal::price_changed);
      if (item.units < wanted.units) return no(Refusal::not_enough);
    }
    for (const auto& wanted : buy.wanted) items[wanted.item].units -= wanted.units;
    purchase.number = purchases.size() + 1;
    purchase.key = buy.key;
    purchase.buyer = buy.by.account;
    purchase.made = now;
    purchase.until = now + products::kReserved;
    purchases.push_back(purchase);
    return products::PurchaseNow{purchase};
  }
  products::Reply on(WallTime now, const products::SettleAuction& settle) {
    const std::string key = "auction:" + settle.auction;
    if (const auto* known = find(key)) return products::PurchaseNow{*known};
    const WallTime due = now + settle.time_to_pay;
    purchases.push_back({purchases.size() + 1,
                         key,
                         settle.winner,
                         {{0, settle.title, settle.seller, 1, settle.price}},
                         settle.price,
                         PurchaseState::due,
                         now,
                         due,
                         due,
                         1});
    return products::PurchaseNow{purchases.back()};
  }
  products::Reply on(WallTime now, const products::Pay& pay) {
    auto* order = find(pay.key);
    if (!order || order->buyer != pay.by.account) return no(Refusal::unknown_purchase);
    if (order->state == PurchaseState::due && now < order->due) {
      order->state = PurchaseState::reserved;
      order->until = now + products::kReserved;
    }
    const bool over = order->state == PurchaseState::due || order->state == PurchaseState::declined ||
                      order->state == PurchaseState::expired;
    if (over) return no(Refusal::not_due);
    return products::PurchaseNow{*order};
  }
  products::Reply on(WallTime now, const products::Charged& charged) {
    auto& purchase = purchases.at(charged.purchase - 1);
    const bool open = purchase.state == PurchaseState::reserved || purchase.state == PurchaseState::cancelling;
    if (!open || purchase.attempt != charged.attempt) return products::Done{false};
    if (purchase.state == PurchaseState::cancelling && charged.charge == products::Charge::approved)
      return products::Done{false};
    purchase.until = {};
    if (charged.charge == products::Charge::approved) {
      purchase.state = PurchaseState::paid;
    } else if (now < purchase.due) {
      purchase.state = PurchaseState::due;
      purchase.until = purchase.due;
      ++purchase.attempt;
    } else {
      purchase.state = charged.charge == products::Charge::declined ? PurchaseState::declined : PurchaseState::expired;
      for (const auto& line : purchase.lines)
        if (line.item != 0) items[line.item].units += line.units;
    }
    return products::Done{true};
  }
  products::Reply on(WallTime /*now*/, const products::Recorded& recorded) {
    auto& purchase = purchases.at(recorded.purchase - 1);
    if (purchase.state != PurchaseState::paid) return products::Done{false};
    purchase.state = PurchaseState::done;
    return products::Done{true};
  }
  products::Reply on(WallTime /*now*/, const products::CountFeedback& count) {
    if (!counted_.insert({count.buyer, count.item}).second) return products::Done{false};
    ++(count.up ? items[count.item].thumbs_up : items[count.item].thumbs_down);
    return products::Done{true};
  }
  products::Reply on(WallTime now, const products::Expire& /*expire*/) {
    bool changed = false;
    for (auto& purchase : purchases) {
      if (purchase.until == WallTime{} || now < purchase.until) continue;
      purchase.state = purchase.state == PurchaseState::due ? PurchaseState::expired : PurchaseState::cancelling;
      purchase.until = {};
      changed = true;
    }
    return products::Done{changed};
  }

  std::set<std::pair<std::string, std::uint64_t>> counted_;
};

/// Names are in lower case here, and nobody has many sessions.
class PaperCustomers {
 public:
  struct Session {
    std::string account;
    WallTime until;
    std::map<std::uint64_t, std::uint32_t> cart;
    WallTime began;
  };
  struct Wrong {
    std::uint32_t in_a_row = 0;
    WallTime wait;
    WallTime until;
  };
  struct Bought {
    std::string seller;
    std::optional<bool> up;
    bool counted = false;
  };
  std::set<std::string> accounts;
  std::map<SessionKey, Session> sessions;
  std::map<std::pair<std::string, std::string>, Wrong> wrong;
  std::map<std::string, Purchase> purchases;  ///< by key
  std::map<std::pair<std::string, std::uint64_t>, Bought> bought;

  customers::Reply apply(WallTime now, const customers::Command& command) {
    return std::visit(
        [&]<class T>(const T& one) -> customers::Reply {
          if constexpr (
              !requires(Session session) { on(session, one); } && !requires { on(now, one); }) {
            return no(Refusal::malformed);  // The tests of access, signing in and watch lists cover these.
          } else if constexpr (requires { one.by; }) {
            const auto at = sessions.find(one.by.session);
            if (at == sessions.end() || at->second.account != one.by.account || at->second.until <= now)
              return no(Refusal::no_session);
            at->second.until = now + customers::kIdle;
            return on(at->second, one);
          } else {
            return on(now, one);
          }
        },
        command);
  }
  customers::Rating rating(const std::string& seller) const {
    customers::Rating rating{seller, 0, 0};
    for (const auto& [who, what] : bought)
      if (what.seller == seller && what.up) ++(*what.up ? rating.thumbs_up : rating.thumbs_down);
    return rating;
  }
  std::optional<WallTime> next_deadline() const {
    std::optional<WallTime> next;
    const auto earlier = [&next](WallTime until) { next = next ? std::min(*next, until) : until; };
    for (const auto& [key, session] : sessions) earlier(session.until);
    for (const auto& [who, row] : wrong) earlier(row.until);
    return next;
  }

 private:
  static customers::Refused no(Refusal refusal) { return {refusal, {}}; }
  static customers::CartNow cart(const Session& session) {
    customers::CartNow now;
    for (const auto& [item, units] : session.cart) now.lines.push_back({item, units});
    return now;
  }

  customers::Reply on(WallTime /*now*/, const customers::CreateAccount& create) {
    if (!accounts.insert(create.name).second) return no(Refusal::name_taken);
    return customers::Done{true};
  }
  customers::Reply on(WallTime now, const customers::LogIn& log_in) {
    if (!accounts.contains(log_in.name)) return no(Refusal::wrong_password);
    auto& sheet = wrong[{log_in.name, log_in.place}];
    if (now < sheet.wait) return no(Refusal::wait);
    if (!log_in.matched) {
      sheet.in_a_row = now < sheet.until ? sheet.in_a_row + 1 : 1;
      sheet.wait = sheet.in_a_row >= customers::kMaxWrong ? now + customers::kWrongWait : WallTime{};
      sheet.until = now + std::chrono::minutes(10);
      return no(Refusal::wrong_password);
    }
    wrong.erase({log_in.name, log_in.place});
    auto [at, is_new] = sessions.try_emplace(log_in.session, Session{log_in.name, now + customers::kIdle, {}, now});
    if (!is_new && (at->second.account != log_in.name || at->second.until <= now)) return no(Refusal::conflict);
    if (is_new) at->second.cart = saved_[log_in.name];
    return customers::SessionNow{.account = at->second.account, .until = at->second.until, .began = at->second.began};
  }
  customers::Reply on(WallTime /*now*/, const customers::RecordPurchase& record) {
    if (!purchases.emplace(record.purchase.key, record.purchase).second) return customers::Done{false};
    for (const auto& line : record.purchase.lines)
      if (line.item != 0) bought.try_emplace({record.purchase.buyer, line.item}, Bought{line.seller, {}, false});
    return customers::Done{true};
  }
  customers::Reply on(WallTime /*now*/, const customers::FeedbackCounted& counted) {
    auto& one = bought.at({counted.buyer, counted.item});
    return customers::Done{one.up && !std::exchange(one.counted, true)};
  }
  customers::Reply on(WallTime now, const customers::Sweep& /*sweep*/) {
    std::erase_if(wrong, [now](const auto& entry) { return entry.second.until <= now; });
    return customers::Done{std::erase_if(sessions, [now](const auto& entry) { return entry.second.until <= now; }) > 0};
  }
  customers::Reply on(const Session& session, const customers::LogOut& log_out) {
    const std::string account = session.account;
    const auto ended = std::erase_if(sessions, [&](const auto& entry) {
      return log_out.everywhere ? entry.second.account == account : entry.first == log_out.by.session;
    });
    return customers::LoggedOut{static_cast<std::uint32_t>(ended)};
  }
  customers::Reply on(const Session& session, const customers::Stay& /*stay*/) {
    return customers::SessionNow{.account = session.account, .until = session.until, .began = session.began};
  }
  customers::Reply on(Session& session, const customers::AddToCart& add) {
    session.cart[add.line.item] += add.line.units;
    return cart(session);
  }
  customers::Reply on(Session& session, const customers::RemoveFromCart& remove) {
    const auto at = session.cart.find(remove.line.item);
    if (at == session.cart.end()) return no(Refusal::unknown_item);
    at->second -= std::min(at->second, remove.line.units);
    if (at->second == 0) session.cart.erase(at);
    return cart(session);
  }
  customers::Reply on(const Session& session, const customers::SaveCart& /*save*/) {
    saved_[session.account] = session.cart;
    return cart(session);
  }
  customers::Reply on(Session& session, const customers::ClearCart& /*clear*/) {
    session.cart.clear();
    return cart(session);
  }
  customers::Reply on(const Session& session, const customers::GiveFeedback& give) {
    const auto at = bought.find({session.account, give.item});
    if (at == bought.end()) return no(Refusal::not_bought);
    if (at->second.up) return no(Refusal::given_already);
    at->second.up = give.up;
    return customers::Done{true};
  }

  std::map<std::string, std::map<std::uint64_t, std::uint32_t>> saved_;
};

}  // namespace gavel::shop
