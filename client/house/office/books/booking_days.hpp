// The days that limit the date of a payment. They depend on time zones, which only clients know.
#pragma once

#include <set>
#include <string>

#include "common/base/result.hpp"
#include "common/wire/ledger/closing.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::office {

/// The journal dates each row in its document's time zone, so the period lasts until the day has ended in all `zones`.
Result<ledger::ClosedPeriod> period_through(const std::string& last_day, const std::set<std::string>& zones);

/// The document's date of supply, or else of its issue. An earlier payment probably has a wrong date.
std::string sale_day_of(const ledger::Document& document);

}  // namespace gavel::office
