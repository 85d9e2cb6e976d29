#include <set>
#include <type_traits>
#include <variant>

#include "tests/unit/sale_driver.hpp"

namespace gavel::sale {
namespace {

template <class... T>
void note_kinds(std::type_identity<std::variant<T...>> /*family*/, std::multiset<std::uint64_t>& kinds) {
  (kinds.insert(T::kKind), ...);
}

}  // namespace

TEST_CASE("each message of a sale has a number of its own, of those that are for sales") {
  std::multiset<std::uint64_t> kinds;
  note_kinds(std::type_identity<Command>{}, kinds);
  note_kinds(std::type_identity<Reply>{}, kinds);
  note_kinds(std::type_identity<Event>{}, kinds);
  note_kinds(std::type_identity<Question>{}, kinds);
  note_kinds(std::type_identity<Answer>{}, kinds);
  kinds.erase(kinds.find(Refused::kKind));  // a reply and an answer
  CHECK(std::set<std::uint64_t>(kinds.begin(), kinds.end()).size() == kinds.size());
  CHECK(*kinds.begin() >= 500);
  CHECK(*kinds.rbegin() < 560);
}

}  // namespace gavel::sale
