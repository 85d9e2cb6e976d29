// Shopping carts. Each session has its own, which starts as a copy of the account's saved cart.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

struct CartRow {
  static constexpr std::string_view kTable = "cart_lines";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  SessionKey session;
  std::uint64_t item = 0;
  std::uint32_t units = 0;
  GAVEL_FIELDS(session, item, units);
};
struct SavedRow {
  static constexpr std::string_view kTable = "saved_cart_lines";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::string account;
  std::uint64_t item = 0;
  std::uint32_t units = 0;
  GAVEL_FIELDS(account, item, units);
};

class Carts {
 public:
  Carts(SQLite::Database& database, RowSum& sum);

  /// Sorted by item ID.
  std::vector<customers::CartLine> of(const SessionKey& session) const;
  Objection add(const SessionKey& session, const customers::CartLine& line);
  Objection remove(const SessionKey& session, const customers::CartLine& line);
  void clear(const SessionKey& session);
  void save(const SessionKey& session, const std::string& account);
  void forget_saved(const std::string& account);
  /// Copies the account's saved cart to a new session.
  void begin(const SessionKey& session, const std::string& account);

  std::uint64_t count() const { return carts_.count() + saved_.count(); }

 private:
  Table<CartRow> carts_;
  Table<SavedRow> saved_;
  Selection<CartRow> cart_;
  Selection<SavedRow> saved_cart_;
};

}  // namespace gavel::shop
