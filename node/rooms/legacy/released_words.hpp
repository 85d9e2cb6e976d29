// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kReservedName = "{0} is no name here: the auctioneer is nobody in a room";
constexpr auto kInvalidMemberName =
    "{0} is no name here: a name has 1 to {1} bytes of UTF-8, no control or unseen characters, no space at either end";
constexpr auto kMemberNameTaken =
    "{0} is somebody else in {1}; take another name, or this one when they have gone, in {2} if they stay silent";
constexpr auto kNotInRoom = "{0} is not in {1}; enter it first";
constexpr auto kUnknownMember = "nobody in {0} is called {1}";
constexpr auto kNotModerator = "{0} does not moderate {1}";
constexpr auto kRoomListFull = "{0} has {1} {2} already, more it does not take";
constexpr auto kMutedUsers = "muted ones";
constexpr auto kMessageTooLong = "a text of {0} bytes, at most {1} are allowed in {2}";
constexpr auto kInvalidMessage = "a text is UTF-8, without control characters, and has something besides spaces";
constexpr auto kNotInvited = "{0} is not invited to {1}; whoever moderates it can do so";
constexpr auto kRoomFull = "{0} is full: {1} are in it";
constexpr auto kMuted = "{0} is muted in {1} for another {2}";
constexpr auto kTooFast = "too fast: in {0} one may say {1} texts in a row and then one in {2}; wait {3}";
constexpr auto kPublicRoomInvitation = "everybody may enter {0}, nobody needs an invitation";
constexpr auto kInvalidMuteLength = "one is muted for at most {0}; 0 lets them speak again";
constexpr auto kInvalidRoomRules =
    "a room keeps 0 to {0} lines, of 1 to {1} bytes each; one may say 1 to 1000 texts in a row, then one in 0 s to 1 "
    "h, and has left after a silence of 1 s to 24 h";
constexpr auto kInvalidUserSecret = "a person's secret has {0} bytes, this one has {1}";
constexpr auto kDismisses = "takes moderating from {0}";
constexpr auto kUnknownRoom = "there is no room {0} here; there is {1}, and private rooms begin with {2}";
constexpr auto kInvalidRoomName =
    "{0} is no name for a private room: '@', then lower-case letters, digits and single dashes, like @friends";
constexpr auto kInvalidRoomKey = "a room's key has {0} bytes, this one has {1}";
constexpr auto kRoomExists = "there is a room {0} already; take another name";
constexpr auto kRoomKeyTaken = "another room has this key; draw one at random";
constexpr auto kTooManyRooms = "there are {0} private rooms with people in them, more there cannot be";
constexpr auto kMalformedChatCommand = "not a command of the chat: {0}";

}  // namespace gavel::released
