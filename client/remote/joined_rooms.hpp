// The rooms that the user of this program is in, and the invitations that come for them.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "client/remote/chat_room.hpp"

namespace gavel::cli {

class JoinedRooms {
 public:
  /// `how_to_enter`: what one types before a room's name.
  JoinedRooms(Cluster& cluster, ChatRoom::Hooks hooks, std::string how_to_enter, bool names_rooms);
  JoinedRooms(const JoinedRooms&) = delete;
  JoinedRooms& operator=(const JoinedRooms&) = delete;

  /// Waits until one is in. The room, also if one was in it before; never null.
  ClusterResult<ChatRoom*> enter(const std::string& room, std::uint32_t history);
  /// Null if one is not in it.
  ChatRoom* find(const std::string& room) const;
  /// False if one was not in it. Waits for the room's word at most so long.
  ClusterResult<bool> leave(const std::string& room, Duration patience);
  std::vector<std::string> names() const;

  /// Who the user is to the chat.
  ClusterResult<chat::Speaker> who();
  /// The user is about to be somebody else: leaves all rooms.
  void become_another();

  /// Tells the invitations that there are and those that come, once the lobby is open.
  ClusterResult<void> listen_for_invitations();

  /// As ChatRoom's. A room that one is in no longer is forgotten, and `over` hears why.
  void tick();
  /// Why that was, the last time.
  const std::optional<ClusterError>& last_over() const { return last_over_; }
  TimePoint next_deadline() const;

 private:
  void tell(const chat::Invited& invited);

  Cluster& cluster_;
  ChatRoom::Hooks hooks_;
  std::string how_to_enter_;
  bool names_rooms_;
  std::optional<chat::Speaker> who_;
  std::map<std::string, std::unique_ptr<ChatRoom>> rooms_;
  std::optional<ClusterError> last_over_;
  Subscription invitations_;
  bool invitations_missed_ = false;
  std::set<std::string> invited_to_;
};

}  // namespace gavel::cli
