// A room that one is in. It enters, tells every line once and in order (after a gap it reads the room anew), says what
// it is given through an Outbox, and says that it stays before the lease is over. If the room's group goes on
// elsewhere, so does this. What is told goes to functions; who calls decides where that prints.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "client/remote/chat_gap.hpp"
#include "client/remote/chat_rows.hpp"
#include "client/remote/outbox.hpp"

namespace gavel::cli {

class ChatRoom {
 public:
  struct Hooks {
    /// A line of the room.
    std::function<void(const Telling&)> tell;
    /// For the user, beside the lines.
    std::function<void(const std::string&)> warn;
    /// Of what was said or done here; may be empty.
    std::function<void(const Outbox::Answered&)> answered = {};
    /// Of a room that JoinedRooms has forgotten, because one is in it no longer; may be empty.
    std::function<void(const ClusterError&)> over = {};
  };

  /// `names_room`: lines say which room they are from.
  ChatRoom(Cluster& cluster, RoomPlace place, chat::Speaker who, Hooks hooks, bool names_room = false);
  /// Stays in the room until the lease is over, unless leave() came before.
  ~ChatRoom();
  ChatRoom(const ChatRoom&) = delete;
  ChatRoom& operator=(const ChatRoom&) = delete;

  /// Waits until it is in, and tells the last lines and who is there.
  ClusterResult<void> enter(std::uint32_t history);
  /// As it is now.
  ClusterResult<chat::RoomState> look(std::uint32_t lines = 0);
  /// Does not wait.
  void put(chat::Command command) { outbox_.put(std::move(command)); }
  void say(std::string text) { put(chat::Say{place_.room, who_, std::move(text)}); }
  /// Waits for that at most so long. Error: interrupted.
  ClusterResult<void> leave(Duration patience);

  const std::string& room() const { return place_.room; }
  const chat::Speaker& who() const { return who_; }
  const Names& names() const { return names_; }
  /// Everything that was said has been answered.
  bool is_idle() const { return outbox_.empty(); }
  std::size_t waiting() const { return outbox_.size(); }
  /// It was told all lines that came of what it said or did.
  bool has_heard_itself() const { return last_told_ >= last_own_; }
  /// Why one is in the room no longer; nothing while one is.
  const std::optional<ClusterError>& over() const { return over_; }
  /// Who is known to be in it, for completion.
  const std::set<std::string>& people() const { return people_; }

  /// To be called again and again, and at next_deadline() at the latest. Not from within `tell`.
  void tick();
  TimePoint next_deadline() const;

 private:
  void watch(const client::Outcome& read, const Bytes& topic);
  void on_event(const client::Event& event);
  void on_line(const chat::Line& line);
  void on_answered(const Outbox::Answered& answered);
  void on_reentry(const chat::RoomReply& reply);
  void stay();
  void learn_names();
  void renewed(const chat::RoomRules& rules);
  ClusterResult<void> read_anew();
  ClusterResult<void> go_on_restored();

  Cluster& cluster_;
  RoomPlace place_;
  chat::Speaker who_;
  Hooks hooks_;
  bool names_room_;
  Outbox outbox_;
  Names names_;
  std::set<std::string> people_;

  Subscription watch_;
  Uid leader_;
  std::uint64_t last_told_ = 0;
  std::uint64_t last_own_ = 0;
  ChatGap gap_;
  bool group_gone_ = false;
  bool restored_ = false;   ///< the cluster: what is pushed waits until it is told so
  bool recovered_ = false;  ///< Set with restored_ if the group was recovered from a replica.
  Slot seen_;               ///< lines up to there have been told, or were said before one came
  Slot former_;             ///< of those before a restoration
  TimePoint look_again_ = kLongAgo;

  TimePoint stay_at_ = kNever;
  Duration stay_every_ = 30s;
  std::optional<client::CallId> staying_;
  TimePoint learn_at_ = kNever;
  std::optional<client::CallId> learning_;
  std::optional<ClusterError> over_;
};

}  // namespace gavel::cli
