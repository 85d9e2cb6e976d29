// Feature levels: how programs of different releases run in one cluster. A level names what all members of a group can
// do; it is a part of the group's replicated state, rises by an entry when every node can do more, and never falls.
// Until then the group takes, keeps and sends only what the older release knows. What came with which level stands
// beside the messages that it brought (fields.hpp).
#pragma once

#include <cstdint>

namespace gavel {

using Level = std::uint32_t;

/// Of the first release; also of whoever does not say.
inline constexpr Level kFirstLevel = 1;
/// Of this program. 2: identities of sessions and clusters, seats that change hands, outages, rest, sales and the shop.
/// 3: more lot fields and currencies, disclosure, frozen invoices and their series, reasons for declined payments.
/// 4 to 11: see features.hpp.
inline constexpr Level kLevel = 11;
/// Older data still replays, and its level rises once all nodes run this release. Until then, gateways make commands
/// wait and leaders run no jobs, so only state machines and reads can meet a lower level.
inline constexpr Level kOldestServedLevel = 9;

}  // namespace gavel
