#include "tests/property/shop_world.hpp"

#include <iterator>
#include <set>
#include <utility>

#include "common/wire/describe.hpp"
#include "tests/property/seeded_runs.hpp"

namespace gavel::shop {
namespace {

/// Why, and not in which words.
template <class Refused, class Reply>
Reply without_words(Reply reply) {
  if (auto* refused = std::get_if<Refused>(&reply)) *refused = Refused{refused->refusal, {}};
  return reply;
}

template <class T>
void must_be(const T& found, const T& expected, const std::string& what) {
  if (!(found == expected)) throw seeded::Violation(what);
}

const std::vector<std::string>& words() {
  static const std::vector<std::string> kWords{"red", "old", "brass", "tall", "blue", "oak"};
  return kWords;
}

}  // namespace

template <class Play, class Paper>
typename Play::Reply Compared<Play, Paper>::apply(WallTime now, const typename Play::Command& command, bool repeat) {
  const Bytes bytes = wire::encode_any(command);
  service.now = now;
  if (repeat) {  // the host died before it committed, and applies the entry again
    const SQLite::Transaction taken_back(service.database);
    Events events;
    service.machine.apply({service.slot.next(), now, SessionId{7}, {}}, bytes, events);
  }
  const Bytes reply = service.bytes(bytes);
  applied_.push_back({now, bytes, reply});
  const auto found = wire::decode_any<typename Play::Reply>(reply).value();
  const auto expected = paper.apply(now, command);
  if (wire::encode_any(without_words<typename Play::Refused>(found)) != wire::encode_any(expected))
    throw seeded::Violation(wire::describe(command) + "\n  was answered " + wire::describe(found) + "\n  and not " +
                            wire::describe(expected));
  return found;
}

template <class Play, class Paper>
void Compared<Play, Paper>::check() const {
  must_be(service.machine.digest(), service.machine.count_digest(), "the sum is not that of the rows");
  Driver<Play> other;
  for (const auto& [time, command, reply] : applied_) {
    other.now = time;
    must_be(other.bytes(command), reply, "another replica gives another reply");
  }
  must_be(other.machine.digest(), service.machine.digest(), "another replica has another digest");
}

World::World(std::uint64_t seed) : random_(seed) {
  for (const char* name : {"ada", "bob", "selma"}) apply(customers::Command{customers::CreateAccount{name, {name}}});
}

std::string World::person() { return std::vector<std::string>{"ada", "bob", "selma"}[below(3)]; }

Caller World::caller() {
  const auto& sessions = customers_.paper.sessions;
  if (!sessions.empty() && below(4) != 0) {
    const auto at = std::next(sessions.begin(), static_cast<std::ptrdiff_t>(below(std::ssize(sessions))));
    return {at->second.account, at->first};
  }
  return newcomer();
}

Caller World::newcomer() {
  const std::string name = person();
  return {name, {Bytes(kSessionKeyBytes - 1, name[0]) + std::to_string(below(5))}};
}

std::uint64_t World::item_of(const std::string& buyer) {
  std::uint64_t chosen = item();
  for (const auto& [who, what] : customers_.paper.bought)
    if (who.first == buyer && below(2) == 0) chosen = who.second;
  return chosen;
}

void World::play() {
  for (int i = 0; i < 160; ++i) {
    step();
    if (i % 8 == 0) compare();
  }
  finish();
  compare();
  products_.check();
  customers_.check();
  nothing_is_created_or_lost();
}

void World::step() {
  switch (below(14)) {
    case 0:
    case 1:
      return trade();
    case 2:
    case 3:
      return buy();
    case 4:
      return auction();
    case 5:
    case 6:
    case 7:
    case 8:
      return visit();
    case 9:
    case 10:
    case 11:
      return drive(true);
    case 12:
      return carry_feedback(true);
    default:
      return pass(std::chrono::seconds(std::vector<int>{1, 20, 130, 301}[below(4)]));
  }
}

void World::trade() {
  const std::string seller = person();
  const std::uint64_t one = item();
  if (below(2) == 0) {
    std::set<std::string> keywords;
    for (std::uint64_t i = below(5); i > 0; --i) keywords.insert(words()[below(6)]);
    const products::RegisterItem add{{seller, {}},
                                     "A thing",
                                     below(2) == 0 ? "lamps" : "chairs",
                                     {keywords.begin(), keywords.end()},
                                     products::Condition::used,
                                     eur(100),
                                     static_cast<std::uint32_t>(below(3) + 1)};
    const auto reply = apply(products::Command{add});
    given_[std::get<products::ItemNow>(reply).item.id] = add.units;
  } else if (below(4) == 0) {
    apply(products::Command{products::ChangePrice{{seller, {}}, one, eur(below(3) == 0 ? 200 : 100)}});
  } else {
    const std::int64_t difference = random_.between(-2, 3);
    const auto reply = apply(products::Command{products::ChangeUnits{{seller, {}}, one, difference}});
    if (std::holds_alternative<products::ItemNow>(reply)) given_[one] += difference;
  }
}

void World::buy() {
  if (!bought_.empty() && below(4) == 0) {  // the client did not hear the answer
    apply(products::Command{bought_[below(static_cast<std::int64_t>(bought_.size()))]});
    return;
  }
  products::Buy buy{{person(), {}}, "key-" + std::to_string(1000 + below(200)), {}};
  std::set<std::uint64_t> wanted{item()};
  if (below(3) == 0) wanted.insert(item());
  for (const auto one : wanted) {
    const auto at = products_.paper.items.find(one);
    const Money price = at == products_.paper.items.end() || below(20) == 0 ? eur(100) : at->second.price;
    buy.wanted.push_back({one, static_cast<std::uint32_t>(below(3) + 1), price});
  }
  apply(products::Command{buy});
  bought_.push_back(buy);
}

void World::auction() {
  const std::string lot = "lot-" + std::to_string(below(6));
  if (below(2) == 0)
    apply(products::Command{
        products::SettleAuction{lot, "A lot", "selma", person(), eur(5000), std::chrono::minutes(5)}});
  else
    apply(products::Command{products::Pay{{person(), {}}, "auction:" + lot}});
}

void World::visit() {
  const Caller by = caller();
  const customers::CartLine line{item(), static_cast<std::uint32_t>(below(3) + 1)};
  const auto command = [&]() -> customers::Command {
    switch (below(13)) {
      case 0:
      case 1:
      case 2: {
        const Caller who = newcomer();
        return customers::LogIn{who.account, who.session, below(3) != 0, below(2) == 0 ? "here" : "there"};
      }
      case 3:
        return customers::LogOut{by, below(2) == 0};
      case 4:
      case 5:
        return customers::AddToCart{by, line};
      case 6:
        return customers::RemoveFromCart{by, line};
      case 7:
        return customers::SaveCart{by};
      case 8:
        return customers::ClearCart{by};
      case 9:
        return customers::Stay{by};
      default:
        return customers::GiveFeedback{by, item_of(by.account), below(3) != 0};
    }
  };
  apply(command());
}

void World::drive(bool may_die) {
  if (!late_.empty() && below(2) == 0) {
    apply(products::Command{late_.back()});
    late_.pop_back();
    return;
  }
  const auto due = products_.service.ask<products::Purchases>(products::AskDue{}).purchases;
  if (due.empty()) return;
  const Purchase& purchase = due[below(static_cast<std::int64_t>(due.size()))];
  if (purchase.state != PurchaseState::paid) return charge(purchase, may_die);
  apply(customers::Command{customers::RecordPurchase{purchase}});
  if (may_die && below(3) == 0) return;
  apply(products::Command{products::Recorded{purchase.number}});
}

void World::charge(const Purchase& purchase, bool may_die) {
  const std::string key = charge_key(purchase);
  const auto decided = purchase.state == PurchaseState::cancelling
                           ? payments_.refund(key)
                           : payments_.charge(key, purchase.total, random_.chance(0.7));
  const products::Charged charged{purchase.number, purchase.attempt, decided};
  if (may_die && below(3) == 0) return;
  if (may_die && below(3) == 0)
    late_.push_back(charged);
  else
    apply(products::Command{charged});
}

void World::carry_feedback(bool may_die) {
  for (const auto& feedback : customers_.service.ask<customers::Uncounted>(customers::AskUncounted{}).feedback) {
    apply(products::Command{products::CountFeedback{feedback.buyer, feedback.item, feedback.up}});
    if (may_die && below(2) == 0) return;
    apply(customers::Command{customers::FeedbackCounted{feedback.buyer, feedback.item}});
  }
}

void World::pass(Duration time) {
  now_ = now_ + time;
  if (below(4) != 0) meet_deadlines();
}

void World::meet_deadlines() {
  if (products_.service.machine.next_deadline().value_or(now_ + 1s) <= now_)
    apply(products::Command{products::Expire{}});
  if (customers_.service.machine.next_deadline().value_or(now_ + 1s) <= now_)
    apply(customers::Command{customers::Sweep{}});
}

void World::compare() {
  must_be(products_.service.machine.next_deadline(), products_.paper.next_deadline(), "when a purchase's time is over");
  must_be(customers_.service.machine.next_deadline(), customers_.paper.next_deadline(), "when a session is over");
  for (const auto& [id, item] : products_.paper.items)
    must_be(wire::encode(products_.service.ask<products::ItemNow>(products::AskItem{id}).item), wire::encode(item),
            "item " + std::to_string(id) + " should be " + wire::describe(item));
  std::set<std::string> keywords;
  for (std::uint64_t i = below(4); i > 0; --i) keywords.insert(words()[below(6)]);
  const products::Search search{below(2) == 0 ? "lamps" : "chairs", {keywords.begin(), keywords.end()}, {}};
  const auto found = products_.service.ask<products::Found>(search);
  std::vector<std::pair<std::uint32_t, std::uint64_t>> ranks;
  for (std::size_t i = 0; i < found.items.size(); ++i) ranks.emplace_back(found.matches[i], found.items[i].id);
  auto expected = products_.paper.search(search.category, keywords);
  expected.resize(std::min(expected.size(), products::kPage));
  must_be(ranks, expected, wire::describe(search) + " found something else: " + wire::describe(found));
  for (const char* seller : {"ada", "bob", "selma"})
    must_be(wire::encode(customers_.service.ask<customers::Rating>(customers::AskRating{seller})),
            wire::encode(customers_.paper.rating(seller)), std::string("the rating of ") + seller);
}

void World::finish() {
  for (auto& charged : std::exchange(late_, {})) apply(products::Command{charged});
  pass(std::chrono::hours(1));
  meet_deadlines();
  while (!products_.service.ask<products::Purchases>(products::AskDue{}).purchases.empty()) drive(false);
  carry_feedback(false);
  meet_deadlines();
}

void World::nothing_is_created_or_lost() {
  auto left = given_;
  std::size_t done = 0;
  for (const auto& purchase : products_.paper.purchases) {
    const auto shown =
        products_.service.ask<products::PurchaseNow>(products::AskPurchase{{purchase.buyer, {}}, purchase.key});
    must_be(wire::encode(shown.purchase), wire::encode(purchase), "purchase " + purchase.key);
    Money charged;
    for (std::uint32_t attempt = 1; attempt <= purchase.attempt; ++attempt) {
      const auto at = payments_.decisions.find(purchase.key + "#" + std::to_string(attempt));
      if (at != payments_.decisions.end() && at->second.charge == products::Charge::approved)
        charged.minor += at->second.amount.minor;
    }
    const bool is_done = purchase.state == PurchaseState::done;
    must_be(charged, is_done ? purchase.total : Money{}, "what was charged for " + purchase.key);
    must_be(customers_.paper.purchases.contains(purchase.key), is_done, "who has a record of " + purchase.key);
    if (!is_done) continue;
    ++done;
    for (const auto& line : purchase.lines)
      if (line.item != 0) left[line.item] -= line.units;
  }
  must_be(customers_.paper.purchases.size(), done, "records of purchases that nobody made");
  for (const auto& [id, units] : left)
    must_be(static_cast<std::int64_t>(products_.service.ask<products::ItemNow>(products::AskItem{id}).item.units),
            units, "the stock of item " + std::to_string(id));
}

}  // namespace gavel::shop
