// Rooms as a program sees them: in which group a room is, what is wrong with a name before anybody is asked, and calls
// that wait.
#pragma once

#include <optional>
#include <string>

#include "client/remote/cluster.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::cli {

/// Where a room is.
struct RoomPlace {
  /// "lobby", "@friends", or the auction's id.
  std::string room;
  GroupId group;
  /// Whose room it is.
  std::optional<directory::Auction> auction;
};

/// Errors: no room can be called so; it is not "@" and a name; nobody can be called so.
ClusterResult<void> check_room_name(const std::string& room);
ClusterResult<void> check_private_room_name(const std::string& room);
ClusterResult<void> check_member_name(const std::string& name);

/// `opens`: the lobby's group is opened if it is not open yet; otherwise there is then no such room.
ClusterResult<RoomPlace> find_room(Cluster& cluster, const std::string& room, bool opens);

/// Of a verdict that is not `done`.
ErrorKind kind_of(chat::Verdict verdict);
ClusterError refusal_of(chat::Verdict verdict, const std::string& message);

/// The user of this program. Error: nobody in a room can be called so, or who they are cannot be read.
ClusterResult<chat::Speaker> own_speaker(Cluster& cluster);

/// Which room a command is to.
chat::Command to_room(chat::Command command, const std::string& room);

/// Waits for the reply, whatever it says.
ClusterResult<Told<chat::RoomReply>> do_in_room(Cluster& cluster, const RoomPlace& place, const chat::Command& command);
/// The same of one who is not there and does not stay: enters the room for that if need be, and leaves it again.
ClusterResult<Told<chat::RoomReply>> do_within_room(Cluster& cluster, const RoomPlace& place, const chat::Speaker& who,
                                                    const chat::Command& command);
/// As do_in_room(); an error unless it was done.
ClusterResult<chat::RoomReply> require_in_room(Cluster& cluster, const RoomPlace& place, const chat::Command& command);
ClusterResult<Told<chat::RoomState>> look_into_room(Cluster& cluster, const RoomPlace& place, const chat::Speaker& who,
                                                    std::uint32_t lines);
/// All that this person may know of in the group, and as of which slot.
ClusterResult<Told<std::vector<chat::RoomBrief>>> rooms_in(Cluster& cluster, GroupId group, const chat::Speaker& who);

}  // namespace gavel::cli
