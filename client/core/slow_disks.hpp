// How the client tells its host that a request is waiting for slow disks.
#pragma once

#include <string_view>

namespace gavel::client {

/// The text of that Note begins with these words. Its kind is NoteKind::gateway_slow.
inline constexpr std::string_view kWaitsForDisks = "waiting for the log";
/// The longer beginning for a read or for the opening of a session, which the host can safely cancel and repeat.
inline constexpr std::string_view kRepeatableWaitsForDisks = "waiting for the log, with nothing changed yet";
static_assert(kRepeatableWaitsForDisks.starts_with(kWaitsForDisks));

}  // namespace gavel::client
