// A deletion asks every group that could still need the person: first auctions and sales, then the shop and the
// ledger. Obligations move only in that direction, and they move in the background. A person is therefore deleted only
// after two checks in a row, some seconds apart, have found nothing.
#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/people/jobs.hpp"
#include "node/house/people/mistakes.hpp"

namespace gavel::people {
namespace {

/// Longer than a gateway caches a login, so that no gateway accepts the account's bids during the second check.
constexpr Duration kSecondCheckAfter = std::chrono::seconds(3);
constexpr Duration kLongestPause = std::chrono::minutes(5);

/// What the deletion waits for, or an empty text if this group does not need the person. Nothing means that the
/// response was not understood.
using Obstacle = std::optional<std::string>;

struct Check {
  outbox::Command request;
  std::function<Obstacle(const outbox::View& view, BytesView response)> read;
  /// If `read` found nothing: the check of the next page of a list, if there is one.
  std::function<std::optional<Check>(BytesView response)> next_page = {};
  /// If `read` found an obstacle: adds the jobs that remove it.
  std::function<void(BytesView response, outbox::Jobs& jobs)> remove_obstacle = {};
};
using Checks = std::vector<Check>;

template <class T, class Family>
std::optional<T> response_as(BytesView bytes) {
  auto message = wire::decode_any<Family>(bytes);
  auto* one = message ? std::get_if<T>(&*message) : nullptr;
  return one ? std::optional(std::move(*one)) : std::nullopt;
}

outbox::Command question_to(ServiceKind service, GroupId group, Bytes body) {
  outbox::Command request{service, std::move(body)};
  request.group = group;
  request.question = true;
  return request;
}

std::vector<PersonId> ids_of(const Person& person) {
  std::vector<PersonId> ids = broken(Mistake::forgets_merged_ids) ? std::vector<PersonId>() : person.merged_ids;
  ids.push_back(person.id);
  return ids;
}

Check check_sale(const Person& person, const directory::Sale& listed) {
  const sale::Question ask = sale::AskObligations{ids_of(person), person.account};
  return {question_to(ServiceKind::sale, listed.group, wire::encode_any(ask)),
          [id = listed.id](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            const auto found = response_as<sale::Obligations, sale::Answer>(bytes);
            if (!found) return {};
            return found->what.empty() ? "" : found->what + " in sale " + id;
          }};
}

/// A bid in a single auction is placed under the account's name or under one of its aliases.
Check check_auction(const Person& person, const directory::Auction& listed) {
  return {question_to(ServiceKind::auction, listed.group, wire::encode_any(auction::Question(auction::AskShow{}))),
          [id = listed.id, account = person.account](const outbox::View& view, BytesView bytes) -> Obstacle {
            const auto summary = response_as<auction::Summary, auction::Answer>(bytes);
            if (!summary) return {};
            if (summary->terms.seller == account) return "the end of auction " + id;
            if (!summary->leading) return "";
            const customers::Question ask = customers::AskHolder{summary->leading->bidder};
            const auto holder = response_as<customers::Holder, customers::Answer>(
                view.query(ServiceKind::customers, wire::encode_any(ask)));
            if (!holder) return {};
            return holder->account == account ? "an open bid in auction " + id : "";
          }};
}

/// `Ask` lists what the account bought or what it sold. An order from an auction stays unpaid for days, so all pages
/// count.
template <class Ask>
Check check_purchases(const std::string& account, std::uint64_t before = 0) {
  return {question_to(ServiceKind::products, {}, wire::encode_any(products::Question(Ask{{account, {}}, before}))),
          [](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            const auto page = response_as<products::Purchases, products::Answer>(bytes);
            if (!page) return {};
            for (const shop::Purchase& purchase : page->purchases)
              if (purchase.state < shop::PurchaseState::done)
                return "the payment of purchase " + std::to_string(purchase.number);
            return "";
          },
          [account](BytesView bytes) -> std::optional<Check> {
            const auto page = response_as<products::Purchases, products::Answer>(bytes);
            if (!page || !page->next) return {};
            return check_purchases<Ask>(account, *page->next);
          }};
}

/// Sets the stock of the account's items to 0. The account cannot do so itself, because it has the role guest.
Check check_stock(const std::string& account, std::uint64_t from = 0) {
  const auto items_in = response_as<products::Items, products::Answer>;
  // The items that an admin listed for the house stay.
  const products::Question ask = products::AskManagedItems{{account, {}}, from};
  return {question_to(ServiceKind::products, {}, wire::encode_any(ask)),
          [items_in](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            const auto page = items_in(bytes);
            if (!page) return {};
            const bool in_stock = std::ranges::any_of(page->items, [](const auto& item) { return item.units != 0; });
            return in_stock ? "the removal of items from the shop" : "";
          },
          [items_in, account](BytesView bytes) -> std::optional<Check> {
            const auto page = items_in(bytes);
            if (!page || !page->next) return {};
            return check_stock(account, *page->next);
          },
          [items_in, account](BytesView bytes, outbox::Jobs& jobs) {
            const products::Items page = items_in(bytes).value_or(products::Items{});
            for (const auto& item : page.items) {
              if (item.units == 0) continue;
              const products::Command change =
                  products::ChangeUnits{{account, {}}, item.id, -static_cast<std::int64_t>(item.units)};
              jobs.push_back({"remove item " + std::to_string(item.id),
                              outbox::Command{ServiceKind::products, wire::encode_any(change)}});
            }
          }};
}

/// Erases the account's delivery addresses, unless a seller still needs one.
Check check_deliveries(const std::string& account) {
  return {{ServiceKind::products, wire::encode_as<products::Command>(products::ForgetRecipients{account})},
          [](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            if (response_as<products::Done, products::Reply>(bytes)) return "";
            const auto refused = response_as<products::Refused, products::Reply>(bytes);
            return refused && refused->refusal == shop::Refusal::conflict ? Obstacle(refused->message) : std::nullopt;
          }};
}

Check check_consignments(const Person& person) {
  return {question_to(
              ServiceKind::products, {},
              wire::encode_any(consigned::ShopQuestion(consigned::AskConsignedItem{ids_of(person), person.account}))),
          [](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            const auto found = response_as<products::Items, products::Answer>(bytes);
            if (!found) return {};
            return found->items.empty()
                       ? ""
                       : "the sale or recall of consigned shop item " + std::to_string(found->items.front().id);
          }};
}

Check check_ledger(const Person& person) {
  const ledger::Command ask = ledger::CheckUnpaid{ids_of(person), person.account};
  return {{ServiceKind::ledger, wire::encode_any(ask)}, [](const outbox::View& /*view*/, BytesView bytes) -> Obstacle {
            const auto unpaid = response_as<ledger::Unpaid, ledger::Reply>(bytes);
            return unpaid ? Obstacle(unpaid->what) : std::nullopt;
          }};
}

Checks checks_for(const Person& person, const DirectoryState& directory) {
  Checks checks;
  for (const auto& [id, listed] : directory.sales)
    if (!listed.archived && !broken(Mistake::ignores_open_bids)) checks.push_back(check_sale(person, listed));
  if (!person.account.empty())
    for (const std::string& id : directory.running) checks.push_back(check_auction(person, directory.auctions.at(id)));
  const bool in_shop = !person.account.empty() && directory.standing.contains("shop/products");
  if (in_shop) {
    checks.push_back(check_purchases<products::AskPurchases>(person.account));
    checks.push_back(check_purchases<products::AskSales>(person.account));
  }
  if (directory.standing.contains("shop/products")) checks.push_back(check_consignments(person));
  if (directory.standing.contains("house/ledger")) checks.push_back(check_ledger(person));
  // These come last, because cancelling the deletion brings back neither the addresses nor the stock.
  if (in_shop) checks.push_back(check_deliveries(person.account));
  if (in_shop) checks.push_back(check_stock(person.account));
  return checks;
}

/// The group of the sale or running auction that was restored last.
GroupId latest_restored_group(const DirectoryState& directory) {
  GroupId latest;
  for (const auto& [id, listed] : directory.sales)
    if (listed.restored) latest = std::max(latest, listed.group);
  for (const std::string& id : directory.running)
    if (const auto& listed = directory.auctions.at(id); listed.restored) latest = std::max(latest, listed.group);
  return latest;
}

class DeletionJobs final : public outbox::Source {
 public:
  DeletionJobs() : Source({.interval = std::chrono::seconds(1)}) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    std::map<PersonId, Schedule> schedules;
    const std::vector<Person> deletions = due_work(view).value_or(DueWork{}).deletions;
    for (const Person& person : deletions) {
      const auto known = schedules_.find(person.id);
      schedules[person.id] = known != schedules_.end() ? known->second : Schedule{view.time};
    }
    schedules_ = std::move(schedules);
    if (!deletions.empty()) restored_ = latest_restored_group(*view.directory);
    for (const Person& person : deletions)
      if (view.time >= schedules_[person.id].next)
        step(view, person, std::make_shared<const Checks>(checks_for(person, *view.directory)), 0, due);
    return true;
  }

 private:
  struct Schedule {
    WallTime next;
    Duration pause = std::chrono::seconds(1);  ///< Doubles after each check that finds an obstacle.
    std::uint64_t clear_at_revision = 0;       ///< The person's revision if the last check found nothing, or 0.
  };

  /// A restore starts the checks again under a new key, because one may be waiting for the group that it replaced.
  std::string key_of(const Person& person) const {
    return "delete " + std::to_string(person.id) + " after " + std::to_string(restored_.value);
  }

  void step(const outbox::View& view, const Person& person, const std::shared_ptr<const Checks>& checks,
            std::size_t index, outbox::Jobs& jobs) {
    if (index == checks->size()) {
      Schedule& schedule = schedules_[person.id];
      if (std::exchange(schedule.clear_at_revision, person.revision) == person.revision)
        jobs.push_back(result(person, ""));
      else
        schedule.next = view.time + kSecondCheckAfter;
      return;
    }
    ask(person, checks, index, (*checks)[index], jobs);
  }

  /// `check` is the one at `index`, or a later page of it.
  void ask(const Person& person, const std::shared_ptr<const Checks>& checks, std::size_t index, const Check& check,
           outbox::Jobs& jobs) {
    outbox::Command request = check.request;
    request.then = [this, person, checks, index, check, restored = restored_](const outbox::View& now, BytesView bytes,
                                                                              outbox::Jobs& next) {
      if (restored != restored_) return;
      const Obstacle obstacle = check.read(now, bytes);
      if (obstacle && obstacle->empty()) {
        if (const auto page = check.next_page ? check.next_page(bytes) : std::nullopt)
          ask(person, checks, index, *page, next);
        else
          step(now, person, checks, index + 1, next);
        return;
      }
      if (obstacle && check.remove_obstacle) {
        check.remove_obstacle(bytes, next);
        schedules_[person.id].pause = Schedule{}.pause;
      }
      if (obstacle && *obstacle != person.waits_for)
        next.push_back(result(person, *obstacle));
      else
        postpone(now, person.id);
    };
    jobs.push_back({key_of(person), std::move(request)});
  }

  outbox::Job result(const Person& person, const std::string& waits_for) {
    const Command checked = DeletionChecked{person.id, person.revision, waits_for};
    const auto then = [this, id = person.id](const outbox::View& view, BytesView /*reply*/, outbox::Jobs& /*next*/) {
      postpone(view, id);
    };
    return {key_of(person), outbox::Command{ServiceKind::people, wire::encode_any(checked), then}};
  }

  void postpone(const outbox::View& view, PersonId id) {
    Schedule& schedule = schedules_[id];
    schedule.clear_at_revision = 0;
    schedule.next = view.time + schedule.pause;
    schedule.pause = std::min(2 * schedule.pause, kLongestPause);
  }

  std::map<PersonId, Schedule> schedules_;
  GroupId restored_;
};

}  // namespace

std::unique_ptr<outbox::Source> deletion_jobs() { return std::make_unique<DeletionJobs>(); }

}  // namespace gavel::people
