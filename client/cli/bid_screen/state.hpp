// The state of the bidding screen, and what each key does to it. It needs neither a terminal nor a cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/screen/input.hpp"
#include "common/base/money.hpp"
#include "common/base/time.hpp"

namespace gavel::cli::bid_screen {

/// An auction ("lot-7") or a lot of a sale ("winter/12A").
struct Listing {
  std::string id = {};
  std::string title = {};
  WallTime end = {};
  std::string status = {};          ///< If not empty, it replaces the countdown.
  std::optional<Money> price = {};  ///< Absent until it has been read.
  bool below_reserve = false;
  std::string bids = {};
  std::string standing = {};  ///< See OwnLots::standing().
  std::string rule = {};      ///< What a bid does, if it does more than raise the price.
  bool ended = false;
};
using Listings = std::vector<Listing>;

struct BidLine {
  WallTime time = {};
  std::string bidder = {};
  std::string amount = {};
  bool own = false;
};

/// What the screen shows of the selected auction or lot.
struct Details {
  Listing listing = {};
  std::string price = {};
  std::string minimum = {};  ///< Empty if it accepts no bids.
  screen::Span standing = {};
  std::uint64_t bid_count = 0;
  std::uint64_t likes = 0;
  std::string own_bid = {};            ///< "Your maximum is 400.00 EUR."
  std::vector<BidLine> bids = {};      ///< Oldest first.
  std::vector<std::string> chat = {};  ///< Oldest first.
};

/// What is known about the cluster.
struct Snapshot {
  std::shared_ptr<const Listings> listings = {};  ///< Null until they have been read.
  Details details = {};
  std::string gateway = {};
  screen::Span connection = {};  ///< Reports an outage or a recent failover.
  Duration clock_offset = {};    ///< The cluster's time minus this machine's.
  std::string user = {};         ///< Empty while the user cannot bid.
  std::string login_problem = {};
};

struct Request {
  enum class Kind { bid, maximum_bid, say, like };
  Kind kind = Kind::bid;
  std::string target = {};
  std::string text = {};

  bool is_bid() const { return kind == Kind::bid || kind == Kind::maximum_bid; }
  bool operator==(const Request&) const = default;
};

/// The progress of the user's latest request.
struct Progress {
  bool pending = false;
  bool overdue = false;
  std::string question = {};  ///< The request waits for a yes or a no.
  screen::Span result = {};
};

/// What the program must do after a key.
struct Effect {
  bool quit = false;
  std::optional<Request> request = {};
  std::optional<bool> answer = {};
};

enum class Mode { bid, chat, search };

/// What the line held when Enter could not send it. Typing replaces an amount, and continues a message.
enum class Unsent { none, blank, amount, message };

struct State {
  std::string selected = {};  ///< An ID and not a position, so that a change of the list cannot move it.
  Snapshot snapshot = {};
  Progress progress = {};
  screen::Input input = {};
  std::string hint = {};  ///< Why the last key had no effect.
  Mode mode = Mode::bid;
  bool shows_help = false;
  bool hidden = false;     ///< The window is too small to show what a key would do, so keys can only quit.
  std::size_t scroll = 0;  ///< The first visible line of a long question.
  std::string search = {};
  bool only_own = false;
  std::vector<std::size_t> visible = {};  ///< The listings that pass both filters.
  std::size_t match = 0;                  ///< During a search, the place in `visible` that Enter selects.
  Listings outbid = {};                   ///< The latest is first.
  std::string sent_bid = {};              ///< "a bid of 25.00 EUR on lot-7", for the questions about it.
  Unsent unsent = Unsent::none;           ///< Lasts until the line is edited or sent.
  screen::Input chat_draft = {};          ///< The message that a question has displaced.
  std::string cluster = {};
  bool is_sample_cluster = false;  ///< No other machine can take part in its auctions.

  void update(Snapshot latest);
  /// A new question clears the line, so that text that was typed ahead cannot answer it.
  void set_progress(Progress latest);
  Effect press(const screen::Key& key);
  /// The position of the selection in `visible`.
  std::optional<std::size_t> position() const;
  /// Null if the selection is not listed.
  const Listing* selection() const;
};

}  // namespace gavel::cli::bid_screen
