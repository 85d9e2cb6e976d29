#include "node/shop/rejoined.hpp"

#include <vector>

#include "node/shop/purchase_book.hpp"

namespace gavel::shop {

std::uint64_t record_again(const std::string& products, const std::string& customers) {
  SQLite::Database database(products, SQLite::OPEN_READWRITE);
  database.exec("PRAGMA journal_mode=DELETE");  // The result must be one file, without a write-ahead log.
  RowSum sum(database);
  PurchaseBook book(database, sum, PurchaseBook::SellerIndex::yes);
  Statement(database, "ATTACH ? AS customers").run(customers);
  std::vector<std::uint64_t> numbers;
  {
    // The customers group records only paid purchases, so its record proves the payment.
    const Statement differing(database,
                              "SELECT number FROM purchases WHERE state != ? AND (state = ?) != EXISTS "
                              "(SELECT 1 FROM customers.purchases AS known WHERE known.key = purchases.key)");
    differing.each([&numbers](const SQLite::Statement& row) { read(row.getColumn(0), numbers.emplace_back()); },
                   PurchaseState::paid, PurchaseState::done);
  }
  SQLite::Transaction transaction(database);
  sum.load();
  for (const auto number : numbers) {
    const auto before = book.find(number);
    Purchase now = *before;
    now.state = PurchaseState::paid;
    now.until = {};
    book.update(*before, now);
  }
  sum.store();
  transaction.commit();
  return numbers.size();
}

}  // namespace gavel::shop
