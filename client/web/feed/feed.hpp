// Sends a board to its watchers. A change starts a round over all watchers, in slices, so that the thread can do other
// work in between. Each slice gets the newest board, so a price is at most one round late. A slow watcher skips rounds.
#pragma once

#include "client/web/feed/board.hpp"
#include "client/web/http/exchange.hpp"
#include "client/web/http/loop.hpp"

namespace gavel::web {

class Feed : public std::enable_shared_from_this<Feed> {
 public:
  /// The longest interval between messages, which lets a watcher detect a dead connection.
  static constexpr Duration kHeartbeat = 5s;
  /// The promised limit for the age of a board that is fetched over HTTP.
  static constexpr Duration kMostAge = 250ms;

  Feed(Loop& loop, std::function<WallTime()> clock);
  virtual ~Feed();

  /// Responds with the whole board. A WebSocket instead gets all changes, starting at the log index in `?from=`.
  void serve(const Visit& visit);
  void put(const std::string& section, const std::string& key, std::string json, Slot slot = Board::kUnplaced,
           Board::Reach reach = Board::Reach::everyone);
  void touch(const std::string& section, const std::string& key, Slot slot) { board_.touch(section, key, slot); }
  void drop(const std::string& section, const std::string& key) { board_.drop(section, key); }
  std::size_t watchers() const { return watchers_.size(); }

 protected:
  /// A visitor who has missed more pieces than this shares the whole board with others.
  static constexpr std::size_t kMostOwnPieces = 512;

  /// Runs before the board is read. Returns the first log index whose changes may be missing, or 0 if there is no log.
  virtual Slot settle() { return {}; }
  void send_soon();
  /// The next HTTP request does not get a copy that was rendered before now.
  void expire_whole() { whole_fresh_until_ = kLongAgo; }
  /// Use this instead of put() within settle(). It does not schedule another round.
  bool settled(const std::string& section, const std::string& key, std::string json, Slot slot, Board::Reach reach) {
    return board_.put(section, key, std::move(json), slot, reach);
  }
  const Board& board() const { return board_; }
  /// The start of every message, up to its first piece.
  std::string head(Slot place) const;
  /// Rendering is rationed to a twentieth of the time, or to a quarter if the copy must be `fresh`.
  const Content& whole(bool fresh);
  /// The version of the copy that whole() returned last.
  Board::Version whole_version() const { return whole_version_; }

 private:
  struct Watcher {
    std::weak_ptr<Channel> channel;
    Board::Version seen = 0;
  };

  void join(const std::shared_ptr<Channel>& channel, Slot from);
  void send_slice();
  void end_round();
  SharedBytes message(Slot place, const std::string& members) const;

  std::function<WallTime()> clock_;
  Board board_;
  std::vector<Watcher> watchers_;
  Timer slice_;
  // The state of the current round.
  std::size_t next_ = 0;
  TimePoint begun_;
  bool more_ = false;    ///< The board has changed since the round began.
  bool behind_ = false;  ///< A watcher was skipped because it was not ready.

  TimePoint ended_;  ///< When the last round ended.
  Board::Version ended_version_ = 0;
  TimePoint rests_until_ = kLongAgo;
  TimePoint beat_at_ = kLongAgo;
  Content whole_;
  Board::Version whole_version_ = 0;
  TimePoint whole_until_ = kLongAgo;
  TimePoint whole_least_until_ = kLongAgo;
  TimePoint whole_fresh_until_ = kLongAgo;
};

}  // namespace gavel::web
