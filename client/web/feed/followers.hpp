// The visitors of a sale's selective feed. Each receives all broadcast changes, but only the bids on the lots that it
// has selected. Nothing is queued: a message is built from the newest board when the visitor has room for it.
#pragma once

#include <optional>
#include <set>

#include "client/web/feed/board.hpp"
#include "client/web/http/exchange.hpp"

namespace gavel::web {

class Followers {
 public:
  /// client/js/src/selection.js has the same limit.
  static constexpr std::size_t kMaxLots = 1'000;
  static constexpr Duration kBatchInterval = 500ms;
  static constexpr Duration kSelectionInterval = 200ms;
  /// A visitor is asked to acknowledge after this many bytes.
  static constexpr std::size_t kAckBytes = 4'096;
  /// Sending stops while this many bytes wait for an acknowledgement. They take 0.4 s at 256 kbit/s.
  static constexpr std::size_t kWindowBytes = 3 * kAckBytes;

  /// Receives a history as JSON, or nothing if it could not be read.
  using HistoryRead = std::function<void(std::optional<std::string>)>;
  struct Host {
    std::function<TimePoint()> now;
    /// Must cause a call of send_due() within that time.
    std::function<void(Duration)> wake_within;
    std::function<void(const std::string& lot, const HistoryRead&)> read_history;
  };

  Followers(const Board& board, Host host) : board_(board), host_(std::move(host)) {}
  ~Followers();
  Followers(const Followers&) = delete;
  Followers& operator=(const Followers&) = delete;

  /// Sends `greeting`, which is a message without its closing brace, and then `backlog` if there is one. Together they
  /// must bring the visitor to the version `seen`.
  void join(const std::shared_ptr<Channel>& channel, const std::string& greeting, SharedBytes backlog,
            Board::Version seen);
  /// Call this after the lot's view has changed on the board.
  void on_view_changed(const std::string& number, bool is_at_rostrum);
  /// Causes all open lots' histories to be read again.
  void expire_histories();
  /// Sends messages for about a millisecond. Each begins with `head`.
  void send_due(const std::string& head);
  std::size_t size() const { return schedule_.size(); }

 private:
  struct Follower;
  using Schedule = std::multimap<TimePoint, std::shared_ptr<Follower>>;

  /// Exists while at least one visitor follows the lot.
  struct Lot {
    std::uint64_t revision = 1;
    std::set<Follower*> viewers;  ///< Those who have the lot open.
    SharedBytes history;
    bool is_history_stale = true;
    TimePoint history_due = kLongAgo;  ///< The earliest time for the next read. kNever during a read.
  };
  struct FollowedLot {
    std::shared_ptr<Lot> lot;
    std::uint64_t sent_revision = 0;
  };
  struct Selection {
    std::uint64_t id = 0;
    std::set<std::string> lots;  ///< Includes `open`.
    std::string open;
  };
  struct Follower {
    std::weak_ptr<Channel> channel;
    Schedule::iterator turn;
    SharedBytes backlog;
    Board::Version seen = 0;  ///< Of the broadcast changes.

    std::map<std::string, FollowedLot> lots;
    std::string open;
    SharedBytes sent_history;
    std::optional<Selection> requested;

    TimePoint joined_at;
    TimePoint sent_at;
    TimePoint batch_at;
    TimePoint select_at = kLongAgo;
    TimePoint input_paid_until = kLongAgo;
    bool is_batch_due = false;

    // These count bytes from the start of the connection.
    std::uint64_t sent = 0;
    std::uint64_t ack_requested = 0;
    std::uint64_t acknowledged = 0;

    bool is_blocked() const { return ack_requested - acknowledged >= kWindowBytes; }
  };

  /// Returns why the message is refused, or an empty text.
  std::string_view receive(Follower& follower, std::string_view text);
  void select(Follower& follower, const Selection& selection);
  void reschedule(Follower& follower, TimePoint time);
  void wake(Follower& follower, TimePoint time);
  /// Returns when the follower needs another turn, apart from its next batch.
  TimePoint serve(Follower& follower, Channel& channel, const std::string& head, TimePoint now);
  void send_update(Follower& follower, Channel& channel, const std::string& head, TimePoint now);
  /// Completes and sends a message that has no closing brace yet.
  static void send(Follower& follower, Channel& channel, std::string text);
  SharedBytes shared_update(Board::Version seen, const std::string& head);
  void refresh_history(const std::string& number, TimePoint now);

  const Board& board_;
  Host host_;
  Schedule schedule_;
  std::map<std::string, std::shared_ptr<Lot>> lots_;
  std::int64_t joins_ = 0;
  Board::Version rostrum_version_ = 0;
  /// Large updates to `shared_version_`, by the version from which they start.
  std::map<Board::Version, SharedBytes> shared_updates_;
  Board::Version shared_version_ = 0;
};

}  // namespace gavel::web
