// What a node tells sniffers on its `tap` lane: a copy of what it sends to single nodes, and of the client lane as much
// as tells one request from another. Of the client lane no body is in it: not what a client said, nor what it was told,
// but for the verdict on a command that was refused.
// Frames between nodes are copied whole, up to kMostTapped; those that bring what was ordered (Repair, Entries,
// SnapshotChunk) hold clients' requests and what came of them, which the batch lane carries in the clear anyway. The
// sessions named here are those of the protocol, under which commands are numbered; nobody logs in by them. Topic:
// group 0 and the lane's letter. A node sends these only while somebody subscribes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::wire {

/// 8 bytes of group id and the lane's letter, like all topics.
inline constexpr std::string_view kTapTopic{"\0\0\0\0\0\0\0\0t", 9};

/// A frame that the sender of this sent to one other node.
struct Tapped {
  static constexpr std::uint64_t kKind = 90;
  std::uint64_t published = 0;  ///< frames that this node's PUB sent in this life before this one
  Uid to;                       ///< 0: to an address that the node was given, whose uid it does not know
  GroupId group;
  std::uint64_t kind = 0;
  std::uint64_t size = 0;  ///< of the frame, in bytes
  Bytes frame;             ///< empty if it has more than kMostTapped bytes
  GAVEL_FIELDS(published, to, group, kind, size, frame);
};
inline constexpr std::size_t kMostTapped = 64 * 1024;
/// The caller sets `published`.
Tapped copy_for_tap(const std::string& cluster, Uid to, BytesView frame);

/// A frame between the sender of this and one of its clients, without its body.
struct TappedClient {
  static constexpr std::uint64_t kKind = 91;
  std::uint64_t published = 0;
  bool incoming = false;  ///< from the client
  ClientId client;        ///< 0: not known
  std::uint64_t kind = 0;
  std::uint64_t size = 0;
  GroupId group;         ///< that the message is about; 0: none
  std::uint64_t id = 0;  ///< of the call or question, in it and in its answer; 0: has none
  SessionId session;     ///< of commands (CallKind::command) only, whatever other calls name; 0: none
  RequestNumber number;
  std::optional<AnswerStatus> status;  ///< of answers
  Slot slot;                           ///< of answers and events
  Bytes refusal{};            ///< Why a request was refused, or what is wrong with a client's frame. Never a value.
  std::uint64_t request = 0;  ///< The kind of the request in a call or of an event, or 0.
  GAVEL_FIELDS(published, incoming, client, kind, size, group, id, session, number, status, slot, refusal, request);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::named_calls) ? 13 : level < 2 ? 11 : 12;
  }
};

/// The `request` of a query without a body, with which `gavel health` tests a group.
inline constexpr std::uint64_t kHealthCheck = Ping::kKind;

/// Goes out every 100 ms, whatever else was sent: lets a sniffer count what it missed of all lanes, also when nothing
/// is copied.
struct TapMark {
  static constexpr std::uint64_t kKind = 92;
  std::uint64_t published = 0;
  GAVEL_FIELDS(published);
};
inline constexpr Duration kTapMarkInterval = 100ms;

/// The messages below are published only while a sniffer subscribes to this topic too, because older sniffers do not
/// understand them.
inline constexpr std::string_view kExtendedTapTopic{"\0\0\0\0\0\0\0\0x", 9};

/// The Label of one of the sender's clients. It is repeated every second while the client sends frames.
struct TappedLabel {
  static constexpr std::uint64_t kKind = 93;
  static constexpr Level kSince = Label::kSince;
  std::uint64_t published = 0;
  ClientId client = {};
  std::string label = {};
  GAVEL_FIELDS(published, client, label);
};

struct ListedMember {
  Uid uid = {};           ///< 0 if the sender does not know it.
  std::string name = {};  ///< "host:port", as on the list of members.
  GAVEL_FIELDS(uid, name);
};
/// What a member of a library's group publishes instead of a TapMark, because no metadata group lists its peers.
struct TappedMembers {
  static constexpr std::uint64_t kKind = 94;
  static constexpr Level kSince = Label::kSince;
  std::uint64_t published = 0;
  GroupId group = {};
  bool leads = false;
  std::vector<Uid> voters = {};
  std::vector<ListedMember> members = {};
  GAVEL_FIELDS(published, group, leads, voters, members);
};

using TapMessage = std::variant<Tapped, TappedClient, TapMark, TappedLabel, TappedMembers>;

}  // namespace gavel::wire
