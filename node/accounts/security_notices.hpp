// Changes of passwords and second factors that have yet to reach the mail queue. A person has at most one row for each
// kind of change, which bounds the table.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/wire/shop/logins.hpp"
#include "node/outbox/job.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

class DueNotices {
 public:
  DueNotices(SQLite::Database& database, RowSum& sum);

  void add(const customers::SecurityNotice& notice);
  customers::SecurityNotices oldest() const;
  /// A notice stays due if the same change has happened again since it was read.
  bool finish(const customers::SecurityNoticesQueued& queued);

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "security_notices";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::uint64_t person = 0;
    mail::Notice notice = mail::Notice::password_changed;
    WallTime time = {};
    GAVEL_FIELDS(person, notice, time);
  };

  Table<Row> rows_;
  Selection<Row> oldest_;
};

/// The jobs of the accounts group.
outbox::Sources account_job_sources();

}  // namespace gavel::shop
