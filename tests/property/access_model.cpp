// Eight whole nodes beside the house rules on paper. From a seed, rules, roles, limits, aliases and log-ins change and
// nodes die, while people bid through any node under any name: a bid counts exactly when the paper says so, and under
// the name that it says.
#include "node/gateway/log_ins.hpp"
#include "node/services/mistakes.hpp"
#include "tests/property/access_house.hpp"
#include "tests/random_cases.hpp"

namespace gavel::access {
namespace {

class AccessPlay {
 public:
  explicit AccessPlay(std::uint64_t seed) : random_(seed) {
    house_.require_accounts();
    for (const char* name : {"ann", "ben"}) people_.push_back({house_.account(name)});
    for (Person& person : people_) arrive(person);
  }

  /// The first bid that went otherwise than on paper; empty: none did.
  std::string run(int steps) {
    for (int step = 0; step < steps; ++step) {
      change(people_[random_.next() % people_.size()]);
      house_.world.run(gateway::LogIns::kBelieved);
      for (Person& person : people_) {
        const auto answer = house_.bid(person.visitor, "mallory");
        const std::string got =
            answer.status == wire::AnswerStatus::forbidden ? "nobody" : host::verdict_of(answer).leader.value();
        if (got != on_paper(person))
          return "step " + std::to_string(step) + ": a bid of " + on_paper(person) + " counted for " + got;
      }
    }
    return {};
  }

 private:
  static constexpr std::uint64_t kNodes = 8;
  struct Person {
    shop::Caller caller;
    bool logged_in = true;
    shop::Profile profile = {};
    Visitor visitor = {};
  };

  std::string on_paper(const Person& person) const {
    const auto& [role, own_limit, alias, clerk, cashier] = person.profile;
    if (!rules_.accounts_required) return "mallory";
    if (!person.logged_in || role == shop::AccountRole::guest) return "nobody";
    if (role == shop::AccountRole::usual && rules_.bidders_approved) return "nobody";
    const auto limit = own_limit.minor > 0 ? own_limit.minor : rules_.limit.minor;
    if (limit > 0 && house_.price > limit) return "nobody";
    return alias.empty() ? person.caller.account : alias;
  }

  std::uint64_t some_node() { return random_.chance(0.4) ? kNodes : 2 + random_.next() % (kNodes - 1); }
  Money some_limit() { return {random_.chance(0.6) ? 0 : house_.price + 100 * random_.between(1, 6), {}}; }
  void arrive(Person& person) { person.visitor = house_.visit(some_node(), 'v', person.caller); }

  void change(Person& person) {
    const std::string name = person.caller.account;
    if (!person.logged_in) {
      person.caller = house_.log_in(name);
      person.logged_in = true;
      return arrive(person);
    }
    switch (random_.between(0, 6)) {
      case 0:
        rules_ = {random_.chance(0.8), random_.chance(0.5), some_limit()};
        house_.tell(house_.ops, kDirectoryGroup,
                    directory::SetHouseRules{rules_.accounts_required, rules_.bidders_approved, rules_.limit});
        return;
      case 1:
        person.profile.alias = random_.chance(0.3) ? "" : "not " + name;
        house_.tell(person.visitor, house_.people, customers::TakeAlias{person.caller, person.profile.alias});
        return;
      case 2:
        person.logged_in = false;
        house_.tell(person.visitor, house_.people, customers::LogOut{person.caller});
        return;
      case 3:
        person.logged_in = false;
        house_.tell(house_.ops, house_.people, desk::ResetPassword{name, {kRightPassword}});
        return;
      case 4:
        return restart(some_node());
      default:
        person.profile.role = static_cast<shop::AccountRole>(random_.between(0, 3));
        person.profile.limit = some_limit();
        house_.tell(house_.ops, house_.people, customers::SetRights{name, person.profile.role, person.profile.limit});
    }
  }

  void restart(std::uint64_t node) {
    house_.world.kill(node);
    house_.world.run(500ms);
    house_.start(node);
    for (Person& person : people_)
      if (person.visitor.node == node) arrive(person);
  }

  Random random_;
  GuardedHouse house_{kNodes};
  directory::HouseRules rules_{true, false, {}};
  std::vector<Person> people_;
};

constexpr std::uint64_t kPlaySeeds = 6;

std::string first_wrong_bid(std::uint64_t seeds = kPlaySeeds) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed)
    if (const auto wrong = AccessPlay(seed).run(30); !wrong.empty())
      return "seed " + std::to_string(seed) + ", " + wrong;
  return {};
}

}  // namespace

TEST_CASE("a bid counts exactly for who may make it, through any node, whatever changes or dies") {
  CHECK(first_wrong_bid(random_cases(kPlaySeeds)) == "");
}

#define X(name, text)                                   \
  TEST_CASE("it is noticed if " text) {                 \
    const InjectedBug injected(cluster::Mistake::name); \
    CHECK(first_wrong_bid() != "");                     \
  }
GAVEL_ACCESS_MISTAKES(X)
#undef X

}  // namespace gavel::access
