// The board of one sale: its terms, lots, prices, talk and likes. It is read once and then follows the sale's events,
// so the cluster has one watcher of it however many visitors there are. A draft sends no events, so its board is read
// again every second.
#pragma once

#include <set>

#include "client/web/feed/feed.hpp"
#include "client/web/feed/followers.hpp"
#include "client/web/reader.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::web {

class SaleFeed final : public Feed {
 public:
  SaleFeed(Loop& loop, Reader reader);
  ~SaleFeed() override;

  /// As serve(), once the sale has been read. Some changes have no event, and a lost connection has none either. So an
  /// HTTP request also waits for a check, unless the last one is recent or the board says that it is unavailable.
  void serve_when_read(const Visit& visit);
  /// Once a second: asks for what no event tells.
  void refresh();
  GroupId group() const { return reader_.group; }
  /// The sale was read after it was archived, so it cannot change.
  bool is_final() const { return archived_ && place_ && !stale_ && !reading_ && !is_draft(); }
  bool is_draft() const { return reader_.visitor.has_value(); }
  bool is_wanted() const;

 private:
  static constexpr std::uint32_t kLines = 50;

  /// What has happened to a lot since its view was last put on the board.
  struct Change {
    Board::Reach reach = Board::Reach::followers;
    bool is_at_rostrum = false;
  };

  Slot settle() override;
  /// As serve(), but a WebSocket may ask for the selective feed.
  void respond(const Visit& visit);
  void add_follower(const std::shared_ptr<Channel>& channel, Slot from);
  void read_open_history(const std::string& lot, const Followers::HistoryRead& done);
  std::size_t visitors() const { return watchers() + followers_.size(); }
  /// Calls nobody once the feed is gone.
  Link::Done while_here(Link::Done done);
  void ask(const Bytes& question, Link::Done done);
  void watch(Slot after, const Bytes& topic);

  /// Asks the sale whether the board is current, and reads it again if not.
  void check();
  /// Ends a check or a reading that began at `begun`, and responds to the requests that waited for it.
  void confirm(TimePoint begun, const client::Outcome* failure);
  void put_view(const sale::SaleView& view);
  void read();
  void read_lots(Slot begun, std::vector<std::string> order);
  void put_lot(const sale::LotEntry& lot, Slot begun, Slot read_at);
  void read_room();
  void end_reading(const client::Outcome* failure);
  void read_likes(GroupId group, const std::string& from);

  void on_event(const client::Event& event);
  void take(const sale::LotView& view, Slot slot, bool may_be_bid = false);
  void take(const chat::Line& line);

  Link& link_;
  const Reader reader_;
  std::map<Bytes, cli::Subscription> watches_;
  std::vector<std::pair<TimePoint, Visit>> waiting_;  ///< with their times of arrival
  TimePoint wanted_at_;
  TimePoint reading_since_;
  TimePoint current_until_ = kLongAgo;  ///< Requests that arrive before this need no check.
  bool stale_ = true;
  bool reading_ = false;
  bool asking_ = false;
  bool archived_ = false;
  bool denied_ = false;  ///< The login with which a draft is read has ended, or has lost its role.
  std::uint64_t edition_ = 0;
  Bytes sale_without_bids_;
  Slot heard_;                             ///< all events before it have come
  Slot place_;                             ///< the same, but it waits while the lots are read anew
  std::map<std::string, Slot> slots_;      ///< in which each lot changed last
  std::map<std::string, Digest> as_read_;  ///< Of each lot that no event has changed since it was read.
  std::map<std::string, sale::LotView> views_;
  std::map<std::string, Change> unsettled_;
  std::set<std::uint64_t> lines_;
  Timer followers_timer_;
  Followers followers_;
};

}  // namespace gavel::web
