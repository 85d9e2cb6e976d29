#include "client/remote/joined_rooms.hpp"

#include <algorithm>
#include <utility>

namespace gavel::cli {

JoinedRooms::JoinedRooms(Cluster& cluster, ChatRoom::Hooks hooks, std::string how_to_enter, bool names_rooms)
    : cluster_(cluster), hooks_(std::move(hooks)), how_to_enter_(std::move(how_to_enter)), names_rooms_(names_rooms) {}

ClusterResult<chat::Speaker> JoinedRooms::who() {
  if (who_) return *who_;
  auto speaker = own_speaker(cluster_);
  if (speaker) who_ = *speaker;
  return speaker;
}

void JoinedRooms::become_another() {
  for (const auto& [name, room] : std::exchange(rooms_, {})) static_cast<void>(room->leave(1s));  // or its lease ends
  invitations_missed_ = static_cast<bool>(invitations_);
  invitations_.reset();
  invited_to_.clear();
  who_.reset();
}

ClusterResult<ChatRoom*> JoinedRooms::enter(const std::string& room, std::uint32_t history) {
  if (auto named = check_room_name(room); !named) return fail(named.error());
  const auto speaker = who();
  if (!speaker) return fail(speaker.error());
  const auto place = find_room(cluster_, room, true);
  if (!place) return fail(place.error());
  if (auto* joined = find(place->room)) return joined;
  auto entered = std::make_unique<ChatRoom>(cluster_, *place, *speaker, hooks_, names_rooms_);
  if (auto is_in = entered->enter(history); !is_in) return fail(is_in.error());
  invited_to_.erase(place->room);
  return (rooms_[place->room] = std::move(entered)).get();
}

ChatRoom* JoinedRooms::find(const std::string& room) const {
  const auto at = rooms_.find(room);
  return at == rooms_.end() ? nullptr : at->second.get();
}

ClusterResult<bool> JoinedRooms::leave(const std::string& room, Duration patience) {
  auto* joined = find(room);
  if (joined == nullptr) return false;
  if (auto left = joined->leave(patience); !left) return fail(left.error());
  rooms_.erase(room);
  return true;
}

std::vector<std::string> JoinedRooms::names() const {
  std::vector<std::string> all;
  for (const auto& [name, room] : rooms_) all.push_back(name);
  return all;
}

ClusterResult<void> JoinedRooms::listen_for_invitations() {
  const auto open = cluster_.standing(std::string(chat::kLobby));
  if (!open) return fail(open.error());
  const auto& lobby = *open;
  if (!lobby) return {};
  const auto speaker = who();
  if (!speaker) return fail(speaker.error());
  const bool was_missed = std::exchange(invitations_missed_, false);  // Another gap can open during the read.
  const auto told = rooms_in(cluster_, lobby->group, *speaker);
  invitations_missed_ = invitations_missed_ || (!told && was_missed);
  if (!told) return fail(told.error());
  for (const auto& room : told->value)
    if (room.invited) tell({room.room, {}, speaker->name});
  if (invitations_) return {};
  invitations_ =
      cluster_.connection().watch(lobby->group, told->outcome.slot, 0, chat::topic_of_invitations(speaker->name),
                                  {[this, read_at = told->outcome.slot](const client::Event& event) {
                                     const wire::Decoded<chat::Event> decoded(event.body);
                                     const auto* invited = decoded.get_if<chat::Invited>();
                                     if (invited == nullptr) return;
                                     if (event.slot != read_at)
                                       invited_to_.erase(invited->room);  // Otherwise the read may have shown it.
                                     tell(*invited);
                                   },
                                   [this](const client::Resync& /*resync*/) { invitations_missed_ = true; }});
  return {};
}

void JoinedRooms::tell(const chat::Invited& invited) {
  if (invited_to_.insert(invited.room).second) hooks_.tell(describe(invited, how_to_enter_));
}

void JoinedRooms::tick() {
  for (auto at = rooms_.begin(); at != rooms_.end();) {
    at->second->tick();
    if (const auto& over = at->second->over()) {
      last_over_ = over;
      if (hooks_.over) hooks_.over(*over);
      at = rooms_.erase(at);
    } else {
      ++at;
    }
  }
  if (invitations_missed_) static_cast<void>(listen_for_invitations());  // tried again
}

TimePoint JoinedRooms::next_deadline() const {
  TimePoint at = kNever;
  for (const auto& [name, room] : rooms_) at = std::min(at, room->next_deadline());
  return at;
}

}  // namespace gavel::cli
