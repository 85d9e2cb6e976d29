#include "node/shop/carts.hpp"

#include <limits>

namespace gavel::shop {

Carts::Carts(SQLite::Database& database, RowSum& sum)
    : carts_(database, sum),
      saved_(database, sum),
      cart_(database, "WHERE session = ? ORDER BY item"),
      saved_cart_(database, "WHERE account = ? ORDER BY item") {}

std::vector<customers::CartLine> Carts::of(const SessionKey& session) const {
  std::vector<customers::CartLine> lines;
  cart_.each([&lines](const CartRow& row) { lines.push_back({row.item, row.units}); }, session);
  return lines;
}

Objection Carts::add(const SessionKey& session, const customers::CartLine& line) {
  if (auto wrong = check_number("item", line.item, 1, std::numeric_limits<std::int64_t>::max())) return wrong;
  if (auto wrong = check_number("units", line.units, 1, kMaxUnits)) return wrong;
  const auto before = carts_.find(session, line.item);
  if (!before) {
    if (auto wrong = check_number("different items in the cart", cart_.all(session).size() + 1, 1, kMaxLines))
      return wrong;
    carts_.insert({session, line.item, line.units});
    return {};
  }
  // Both terms are at most kMaxUnits, so the sum cannot overflow.
  const std::uint32_t units = before->units + line.units;
  if (auto wrong = check_number("units in the cart", units, 1, kMaxUnits)) return wrong;
  carts_.update(*before, {session, line.item, units});
  return {};
}

Objection Carts::remove(const SessionKey& session, const customers::CartLine& line) {
  if (auto wrong = check_number("units", line.units, 1, kMaxUnits)) return wrong;
  const auto before = carts_.find(session, line.item);
  if (!before) return Reason{Refusal::unknown_item, "there is no item " + std::to_string(line.item) + " in the cart"};
  if (line.units >= before->units)
    carts_.remove(*before);
  else
    carts_.update(*before, {session, line.item, before->units - line.units});
  return {};
}

void Carts::clear(const SessionKey& session) {
  for (const auto& row : cart_.all(session)) carts_.remove(row);
}

void Carts::forget_saved(const std::string& account) {
  for (const auto& row : saved_cart_.all(account)) saved_.remove(row);
}

void Carts::save(const SessionKey& session, const std::string& account) {
  forget_saved(account);
  for (const auto& line : of(session)) saved_.insert({account, line.item, line.units});
}

void Carts::begin(const SessionKey& session, const std::string& account) {
  if (broken(Mistake::forgets_saved_cart)) return;
  for (const auto& row : saved_cart_.all(account)) carts_.insert({session, row.item, row.units});
}

}  // namespace gavel::shop
