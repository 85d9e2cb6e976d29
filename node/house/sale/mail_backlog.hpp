// Records which of a sale's notices have reached the mail queue. The notice board keeps only recent notices, so it
// passes each one that it drops to this class. A bid costs nothing here unless the mail queue is that far behind.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "common/wire/people/mail.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// A lot's place in the order in which lots were added.
using LotIndex = std::uint32_t;

/// Returns nothing for a notice that is not sent by e-mail.
std::optional<mail::Kind> mail_kind_of(Occasion occasion);

class MailBacklog {
 public:
  struct Item {
    std::uint64_t number = 0;
    WallTime time = {};
    Occasion occasion = Occasion::outbid;
    LotIndex lot = 0;
    Paddle to = 0;  ///< 0: all who have bid for the lot.
    GAVEL_FIELDS(number, time, occasion, lot, to);
    bool operator==(const Item&) const = default;
  };
  struct Announced {
    LotIndex lot = 0;
    std::uint32_t round = 0;
    GAVEL_FIELDS(lot, round);
    bool operator==(const Announced&) const = default;
  };
  /// The form in snapshots.
  struct Record {
    std::uint64_t notices = 0;
    Paddle paddle = 0;
    std::vector<Item> dropped = {};
    std::vector<Announced> announced = {};
    GAVEL_FIELDS(notices, paddle, dropped, announced);
    bool operator==(const Record&) const = default;
  };

  /// False until the leader has found the people group open. A sale in a cluster without e-mail keeps nothing here.
  bool is_active() const { return active_; }
  /// All notices up to this number are queued, and of the next one the recipients up to this paddle.
  std::pair<std::uint64_t, Paddle> position() const { return position_; }
  /// The dropped notices that are not queued yet, by number.
  const std::map<std::uint64_t, Item>& dropped() const { return dropped_; }
  /// Whether the watchers have been notified since the lot last opened.
  bool is_announced(LotIndex lot, std::uint32_t round) const;

  /// Keeps a notice that the board drops. It replaces an earlier outbid notice for the same lot and bidder.
  void keep(const Item& item);
  void advance(std::uint64_t notices, Paddle paddle);
  void forget_announced() { announced_.clear(); }
  void set_announced(LotIndex lot, std::uint32_t round) { announced_[lot] = round; }

  std::optional<Record> record() const;
  /// Returns false if the record does not fit a sale with that many notices and lots.
  bool restore(const Record& record, std::uint64_t notices, std::size_t lots);

 private:
  bool active_ = false;
  std::pair<std::uint64_t, Paddle> position_;
  std::map<std::uint64_t, Item> dropped_;
  std::map<std::pair<LotIndex, Paddle>, std::uint64_t> dropped_outbid_;  ///< Values are keys of `dropped_`.
  std::map<LotIndex, std::uint32_t> announced_;
};

}  // namespace gavel::sale
