// What bidders are to be told, numbered, so that whoever tells them can go on where they stopped. Notices follow from
// how a lot looked before and after a change, whatever brought that about.
#pragma once

#include <cstdint>
#include <deque>

#include "node/sale/lot.hpp"

namespace gavel::sale {

/// A lot's place in the order in which lots were added.
using LotIndex = std::uint32_t;

class NoticeBoard {
 public:
  /// The oldest go.
  static constexpr std::size_t kMost = 32'768;

  struct Entry {
    WallTime time;
    Occasion occasion = Occasion::outbid;
    LotIndex lot = 0;
    Paddle to = 0;  ///< 0: everybody who has bid for the lot
    Amount price = 0;
    WallTime end;
    GAVEL_FIELDS(time, occasion, lot, to, price, end);
  };

  struct Change {
    LotIndex index;
    const Lot& lot;
    const LotView& before;
    const LotView& after;
    const Offer* bid = nullptr;  ///< that brought it about
  };
  void post(WallTime now, const Change& change);

  /// Those after `gone()` are kept, up to `last()`.
  std::uint64_t last() const { return last_; }
  std::uint64_t gone() const { return last_ - entries_.size(); }
  const Entry& at(std::uint64_t number) const { return entries_[number - gone() - 1]; }

  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader, std::size_t lots);

 private:
  std::deque<Entry> entries_;
  std::uint64_t last_ = 0;
};

}  // namespace gavel::sale
