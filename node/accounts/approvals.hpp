// Lists the accounts that have no role. It has no table of its own.
#pragma once

#include <optional>

#include "node/services/sql/statement.hpp"

namespace gavel::shop {

class ApprovalList {
 public:
  /// The tables of Sessions and Profiles must exist.
  explicit ApprovalList(const SQLite::Database& database);

  /// Returns nothing for any other message.
  std::optional<Bytes> query(BytesView question) const;

 private:
  Statement page_;
};

}  // namespace gavel::shop
