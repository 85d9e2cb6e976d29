// `gavel cluster backup` uses these words in certain lines, so that `gavel serve` can recognize them.
#pragma once

#include <string_view>

namespace gavel::serve {

/// The file store still lacks something that the house needs.
inline constexpr std::string_view kMissingNote = "gavel: missing: ";
inline constexpr std::string_view kRepairedNote = "gavel: repaired: ";
/// Part of the error with which `--leave-room` stops a backup.
inline constexpr std::string_view kTooFullNote = " is too full for the backup";
/// Among a backup's files, this one records when they were last compared with the store.
inline constexpr const char* kFileCheckRecord = ".checked";

}  // namespace gavel::serve
