// The open checkouts of purchases, and the payment provider that is in use. Both tables stay empty below level 3, so
// the digest of such a database does not change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/wire/payment.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct CheckoutRow {
  static constexpr std::string_view kTable = "checkouts";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t purchase = 0;
  std::string url;
  WallTime expires;
  GAVEL_FIELDS(purchase, url, expires);
};
struct ProviderRow {
  static constexpr std::string_view kTable = "payment_provider";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 1;
  std::string name;
  bool test = false;
  bool checkout = false;
  GAVEL_FIELDS(id, name, test, checkout);
};

class CheckoutBook {
 public:
  CheckoutBook(SQLite::Database& database, RowSum& sum) : checkouts_(database, sum), provider_(database, sum) {}

  std::optional<CheckoutRow> find(std::uint64_t purchase) const { return checkouts_.find(purchase); }
  void open(const CheckoutRow& row) { checkouts_.insert(row); }
  /// Returns false if the purchase had no checkout.
  bool close(std::uint64_t purchase) {
    const auto row = find(purchase);
    if (row) checkouts_.remove(*row);
    return row.has_value();
  }

  payment::ProviderInfo provider() const {
    const auto row = provider_.find(1);
    return row ? payment::ProviderInfo{row->name, row->test, row->checkout} : payment::ProviderInfo{};
  }
  /// Returns false if nothing changed.
  bool set_provider(const payment::ProviderInfo& info) {
    if (info == provider()) return false;
    if (const auto row = provider_.find(1)) provider_.remove(*row);
    provider_.insert({1, info.name, info.test, info.checkout});
    return true;
  }

  std::uint64_t count() const { return checkouts_.count() + provider_.count(); }

 private:
  Table<CheckoutRow> checkouts_;
  Table<ProviderRow> provider_;
};

}  // namespace gavel::shop
