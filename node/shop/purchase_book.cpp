#include "node/shop/purchase_book.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace gavel::shop {
namespace {

constexpr const char* kPurchaseIndexes =
    "CREATE UNIQUE INDEX IF NOT EXISTS purchases_by_key ON purchases (key);"
    "CREATE INDEX IF NOT EXISTS purchases_by_buyer ON purchases (buyer, number);"
    // With "state IN (1, 2, 3)", SQLite would build a temporary table for each written row.
    "DROP INDEX IF EXISTS purchases_waiting;"
    "CREATE INDEX IF NOT EXISTS purchases_under_way ON purchases (number) WHERE state BETWEEN 1 AND 3;"
    "CREATE INDEX IF NOT EXISTS purchases_late ON purchases (until, number) WHERE until > 0;";
constexpr const char* kLineIndexes = "CREATE INDEX IF NOT EXISTS lines_by_seller ON purchase_lines (seller, purchase);";
static_assert(PurchaseState::reserved == PurchaseState{1} && PurchaseState::cancelling == PurchaseState{2} &&
              PurchaseState::paid == PurchaseState{3});

PurchaseRow row_of(const Purchase& purchase) {
  return {
      purchase.number, purchase.key, purchase.buyer, purchase.total.minor, std::string(purchase.total.currency.code()),
      purchase.made,   purchase.due, purchase.state, purchase.until,       purchase.attempt};
}

LineRow line_row(const Purchase& purchase, std::uint32_t index) {
  const Line& line = purchase.lines[index];
  return {purchase.number, index + 1,  line.item,        line.name,
          line.seller,     line.units, line.price.minor, std::string(line.price.currency.code())};
}

bool is_pending(PurchaseState state) { return state >= PurchaseState::reserved && state <= PurchaseState::paid; }

/// Converts a cursor to SQLite's signed range. 0 means no upper bound.
std::int64_t bound(std::uint64_t before) {
  constexpr auto kMost = std::numeric_limits<std::int64_t>::max();
  return before == 0 || before > static_cast<std::uint64_t>(kMost) ? kMost : static_cast<std::int64_t>(before);
}

}  // namespace

Money money(std::int64_t minor, std::string_view currency) {
  return {minor, Currency::parse(currency).value_or(Currency())};
}

PurchaseBook::PurchaseBook(SQLite::Database& database, RowSum& sum, SellerIndex seller_index)
    : sum_(sum),
      purchases_(database, sum, kPurchaseIndexes),
      lines_(database, sum, seller_index == SellerIndex::yes ? kLineIndexes : ""),
      by_key_(database, "WHERE key = ?"),
      by_buyer_(database, "WHERE buyer = ? AND number < ? ORDER BY number DESC LIMIT ?"),
      waiting_(database, "WHERE state BETWEEN 1 AND 3 AND number > ? ORDER BY number LIMIT ?"),
      late_(database, "WHERE until > 0 AND until <= ? ORDER BY until, number LIMIT ?"),
      lines_of_(database, "WHERE purchase = ? ORDER BY position"),
      sales_(database,
             "SELECT DISTINCT purchase FROM purchase_lines WHERE seller = ? AND purchase < ? "
             "ORDER BY purchase DESC LIMIT ?"),
      last_(database, "SELECT max(number) FROM purchases"),
      next_late_(database, "SELECT until, number FROM purchases WHERE until > 0 ORDER BY until LIMIT ?") {}

void PurchaseBook::defer_writes() {
  highest_ = next_number() - 1;
  for (const Purchase& purchase : waiting(0, std::numeric_limits<std::int64_t>::max())) hold(purchase, Write::none);
  deferred_ = true;
}

void PurchaseBook::flush() const {
  for (const std::uint64_t number : std::exchange(changed_, {}))
    if (const auto found = pending_.find(number); found != pending_.end())
      write(found->second.purchase, std::exchange(found->second.due, Write::none));
}

void PurchaseBook::write(const Purchase& purchase, Write how) const {
  if (how == Write::none) return;
  if (how == Write::update) return purchases_.update_unsummed(row_of(purchase));
  purchases_.insert_unsummed(row_of(purchase));
  for (std::uint32_t i = 0; i < purchase.lines.size(); ++i) lines_.insert_unsummed(line_row(purchase, i));
}

void PurchaseBook::hold(const Purchase& purchase, Write due) {
  const Purchase& held = pending_.try_emplace(pending_.end(), purchase.number, Pending{purchase, due})->second.purchase;
  pending_keys_.emplace(held.key, &held);
  if (due != Write::none) changed_.push_back(held.number);
}

Purchase PurchaseBook::whole(const PurchaseRow& row) const {
  Purchase purchase{row.number, row.key,  row.buyer, {},        money(row.total, row.currency),
                    row.state,  row.made, row.due,   row.until, row.attempt};
  lines_of_.each(
      [&purchase](const LineRow& line) {
        purchase.lines.push_back({line.item, line.name, line.seller, line.units, money(line.price, line.currency)});
      },
      row.number);
  return purchase;
}

std::vector<Purchase> PurchaseBook::whole(const std::vector<PurchaseRow>& rows) const {
  std::vector<Purchase> purchases;
  purchases.reserve(rows.size());
  for (const auto& row : rows) purchases.push_back(whole(row));
  return purchases;
}

std::optional<Purchase> PurchaseBook::find(std::uint64_t number) const {
  if (const auto pending = pending_.find(number); pending != pending_.end()) return pending->second.purchase;
  const auto row = purchases_.find(number);
  if (!row) return {};
  return whole(*row);
}

std::optional<Purchase> PurchaseBook::find_key(const std::string& key) const {
  if (const auto pending = pending_keys_.find(key); pending != pending_keys_.end()) return *pending->second;
  const auto row = by_key_.first(key);
  if (!row) return {};
  return whole(*row);
}

void PurchaseBook::add(const Purchase& purchase) {
  sum_.add(hash_of(row_of(purchase)));
  for (std::uint32_t i = 0; i < purchase.lines.size(); ++i) sum_.add(hash_of(line_row(purchase, i)));
  highest_ = std::max(highest_, purchase.number);
  if (deferred_ && is_pending(purchase.state)) return hold(purchase, Write::insert);
  write(purchase, Write::insert);
}

void PurchaseBook::update(const Purchase& before, const Purchase& now) {
  sum_.subtract(hash_of(row_of(before)));
  sum_.add(hash_of(row_of(now)));
  const auto found = pending_.find(now.number);
  if (found == pending_.end())
    return deferred_ && is_pending(now.state) ? hold(now, Write::update) : write(now, Write::update);
  auto& [held, due] = found->second;
  held.state = now.state;
  held.until = now.until;
  held.attempt = now.attempt;
  if (due == Write::none) {
    due = Write::update;
    changed_.push_back(held.number);
  }
  if (is_pending(held.state)) return;
  write(held, due);
  pending_keys_.erase(held.key);
  pending_.erase(found);
}

std::vector<Purchase> PurchaseBook::of_buyer(const std::string& buyer, std::uint64_t before, std::size_t limit) const {
  flush();
  return whole(by_buyer_.all(buyer, bound(before), limit));
}

std::vector<Purchase> PurchaseBook::of_seller(const std::string& seller, std::uint64_t before,
                                              std::size_t limit) const {
  flush();
  std::vector<std::uint64_t> numbers;
  sales_.each([&numbers](const SQLite::Statement& row) { read(row.getColumn(0), numbers.emplace_back()); }, seller,
              bound(before), limit);
  std::vector<Purchase> sales;
  for (const auto number : numbers) {
    auto sale = find(number);
    if (!sale) continue;
    std::erase_if(sale->lines, [&seller](const Line& line) { return line.seller != seller; });
    sale->total.minor = 0;
    for (const auto& line : sale->lines) sale->total.minor += line.price.minor * line.units;
    sales.push_back(*std::move(sale));
  }
  return sales;
}

std::vector<Purchase> PurchaseBook::waiting(std::uint64_t after, std::size_t limit) const {
  if (!deferred_) return whole(waiting_.all(after, limit));
  std::vector<Purchase> page;
  for (auto next = pending_.upper_bound(after); next != pending_.end() && page.size() < limit; ++next)
    page.push_back(next->second.purchase);
  return page;
}

std::vector<Purchase> PurchaseBook::late(WallTime now, std::size_t limit) const {
  flush();
  return whole(late_.all(now, limit));
}

// The leader calls this several times in each transaction, so it skips the stale rows instead of writing them.
std::optional<WallTime> PurchaseBook::next_late() const {
  std::optional<WallTime> next;
  const auto consider = [&next](WallTime until) {
    if (until > WallTime{} && (!next || until < *next)) next = until;
  };
  const auto unwritten = [this](std::uint64_t number) -> const Pending* {
    const auto found = pending_.find(number);
    return found == pending_.end() || found->second.due == Write::none ? nullptr : &found->second;
  };
  std::erase_if(changed_, [&](std::uint64_t number) { return unwritten(number) == nullptr; });
  std::size_t stale = 0;
  for (const std::uint64_t number : changed_) {
    const auto& [purchase, due] = pending_.at(number);
    consider(purchase.until);
    if (due == Write::update) ++stale;
  }
  next_late_.each(
      [&](const SQLite::Statement& row) {
        if (!unwritten(static_cast<std::uint64_t>(row.getColumn(1).getInt64())))
          consider(WallTime{row.getColumn(0).getInt64()});
      },
      stale + 1);
  return next;
}

std::uint64_t PurchaseBook::count() const {
  flush();
  return purchases_.count() + lines_.count();
}

}  // namespace gavel::shop
