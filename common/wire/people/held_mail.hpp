// How the mail queue marks a message that waits for staff after a restore.
#pragma once

#include <string_view>

namespace gavel::mail {

/// The `reason` of its ListedJob.
inline constexpr std::string_view kHeldReason = "held after a restore";

}  // namespace gavel::mail
