// The TOTP secrets and recovery codes of accounts. Codes are checked against the entry's time, in log order, so that
// each code works only once, whichever gateway it is sent to.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/shop/logins.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

struct SecondFactorRow {
  static constexpr std::string_view kTable = "second_factors";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  std::string account = {};
  Blob secret = {};
  std::int64_t last_step = 0;  ///< The codes of this interval and of earlier ones are used up.
  Blob recovery_codes = {};    ///< The digests of the unused codes, concatenated.
  std::uint32_t failures = 0;
  WallTime wait = {};
  GAVEL_FIELDS(account, secret, last_step, recovery_codes, failures, wait);
};

class SecondFactors {
 public:
  /// After this many wrong codes in a row, each further attempt has to wait. Only someone who knows the password can
  /// cause that.
  static constexpr std::uint32_t kMaxFailures = 10;
  static constexpr Duration kWait = std::chrono::minutes(15);

  SecondFactors(SQLite::Database& database, RowSum& sum) : rows_(database, sum) {}

  bool is_on(const std::string& account) const { return rows_.find(account).has_value(); }
  std::uint32_t recovery_codes_left(const std::string& account) const;

  Objection enable(WallTime now, const std::string& account, const customers::SetTotp& set);
  /// Uses up the code. An account without a second factor accepts any code.
  Objection use(WallTime now, const std::string& account, const customers::Secret& code);
  /// Returns false if the account has no second factor.
  bool remove(const std::string& account);

  std::uint64_t count() const { return rows_.count(); }

 private:
  Table<SecondFactorRow> rows_;
};

}  // namespace gavel::shop
