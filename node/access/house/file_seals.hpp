// Seals upload receipts and read permits with the file store's secret, so that any node can verify them without state.
#pragma once

#include "common/wire/file_messages.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::access {

files::Receipt sealed_receipt(BytesView secret, const files::Hash& hash, WallTime expires);
files::Permit sealed_permit(BytesView secret, const files::Hash& hash, WallTime expires);

/// These do not check the expiry.
bool has_valid_seal(const files::Setting& setting, const files::Receipt& receipt);
bool has_valid_seal(const files::Setting& setting, const files::Permit& permit);

}  // namespace gavel::access
