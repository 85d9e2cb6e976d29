// The text with which every service refuses an edit that was made from an outdated record.
#pragma once

namespace gavel {

inline constexpr const char* kEditConflict = "another user changed this at the same time; check it and try again";

}  // namespace gavel
