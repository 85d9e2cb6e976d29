// Notifications for bidders. They are numbered, so that a reader can resume where it stopped. They are derived by
// comparing a lot before and after a change, so no command has to post its own.
#pragma once

#include <cstdint>
#include <deque>
#include <span>

#include "node/house/sale/lot.hpp"
#include "node/house/sale/mail_backlog.hpp"

namespace gavel::sale {

class NoticeBoard {
 public:
  /// Beyond this limit, the oldest notice is discarded.
  static constexpr std::size_t kMost = 32'768;

  struct Entry {
    WallTime time;
    Occasion occasion = Occasion::outbid;
    LotIndex lot = 0;
    Paddle to = 0;  ///< 0 addresses everyone who has bid on the lot.
    Amount price = 0;
    WallTime end;
    GAVEL_FIELDS(time, occasion, lot, to, price, end);
  };

  struct Change {
    LotIndex index;
    const Lot& lot;
    const LotView& before;
    const LotView& after;
    const Offer* bid = nullptr;                    ///< The bid that caused the change, if any.
    std::span<const Paddle> leaders_paddles = {};  ///< The high bidder is not outbid on any of them.
  };
  void post(WallTime now, const Change& change);

  /// The board holds the numbers from gone() + 1 to last().
  std::uint64_t last() const { return last_; }
  std::uint64_t gone() const { return last_ - entries_.size(); }
  const Entry& at(std::uint64_t number) const { return entries_[number - gone() - 1]; }

  const MailBacklog& mail() const { return mail_; }
  MailBacklog& mail() { return mail_; }
  /// Whether the mail queue has yet to accept some of the notices.
  bool owes_mail() const { return mail_.is_active() && mail_.position().first < last_; }
  MailBacklog::Item mail_item(std::uint64_t number) const;

  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader, std::size_t lots);

 private:
  std::deque<Entry> entries_;
  std::uint64_t last_ = 0;
  MailBacklog mail_;
};

}  // namespace gavel::sale
