// Checks what staff enter, before the ledger stores it.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// A tax status without rules. It overrides the exemption certificate in a buyer's record.
inline constexpr std::string_view kDomestic = "domestic";

Result<void> check_party(const Party& party);
Result<void> check_settings(const Settings& settings);
Result<void> check_extra(const Extra& extra, const TaxTable& table);
Result<void> check_agreement(const Agreement& agreement, const TaxTable& table);
Result<void> check_delivery(const Delivery& delivery);

}  // namespace gavel::ledger
