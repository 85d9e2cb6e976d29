#include "node/accounts/failure_cap.hpp"

namespace gavel::shop {

FailureCap::FailureCap(SQLite::Database& database, RowSum& sum)
    : failures_(database, sum), known_(database, sum), known_of_(database, "WHERE account = ? ORDER BY used, place") {}

WallTime FailureCap::wait(const std::string& account, const std::string& place) const {
  const auto failures = failures_.find(account);
  if (!failures || failures->in_a_row < kMaxFailures || known_.find(account, place)) return {};
  return failures->last + kWait;
}

void FailureCap::failed(WallTime now, const std::string& account, const std::string& place) {
  if (const auto before = failures_.find(account))
    failures_.update(*before, {account, before->last + kForgotten > now ? before->in_a_row + 1 : 1, now});
  else
    failures_.insert({account, 1, now});
  const auto known = known_.find(account, place);
  if (known && known->failures + 1 >= kMaxFailuresOfKnown)
    known_.remove(*known);
  else if (known)
    known_.update(*known, {account, place, known->failures + 1, known->used});
}

void FailureCap::succeeded(WallTime now, const std::string& account, const std::string& place) {
  clear_failures(account);
  const KnownPlaceRow row{account, place, 0, now};
  if (const auto before = known_.find(account, place)) return known_.update(*before, row);
  if (const auto all = known_of_.all(account); all.size() >= kMaxKnown) known_.remove(all.front());
  known_.insert(row);
}

void FailureCap::clear_failures(const std::string& account) {
  if (const auto failures = failures_.find(account)) failures_.remove(*failures);
}

void FailureCap::forget(const std::string& account) {
  clear_failures(account);
  for (const auto& row : known_of_.all(account)) known_.remove(row);
}

}  // namespace gavel::shop
