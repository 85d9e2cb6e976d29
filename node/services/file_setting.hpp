// The rule by which the metadata group changes the location of the file store.
#pragma once

#include "common/wire/services/directory.hpp"

namespace gavel::files {

directory::Reply change(Setting& setting, const directory::SetFileStore& command);
/// Whether a setting from a snapshot is one that change() could have produced.
bool is_valid(const Setting& setting);
directory::FileStoreNow without_secret(Setting setting);

}  // namespace gavel::files
