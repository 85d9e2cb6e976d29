// The bids of one lot. A new bid is stored once, in the encoding that snapshots and the hash chain use. Bids are
// decoded only when something reads them.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/rope.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

class BidHistory {
 public:
  /// Returns the encoded bid, which is valid until the next call.
  BytesView add(const Offer& offer);
  /// Decodes the bids that were added since the last call.
  const std::vector<Offer>& decoded() const;
  /// Decodes `count` bids, which must exist, from the zero-based position `first`. It keeps none of them in memory.
  std::vector<Offer> read(std::uint64_t first, std::uint64_t count) const;
  /// Frees the memory of decoded().
  void forget_decoded();
  std::uint64_t size() const { return size_; }
  /// Where add() writes next.
  const char* end() const { return tail_.data() + tail_.size(); }

  void append_to(RopeBuilder& snapshot) const;

 private:
  std::uint64_t size_ = 0;
  Bytes tail_;                       ///< The last snapshot record. Its length is not filled in yet.
  std::vector<SharedBytes> chunks_;  ///< The full records, which all snapshots share.
  mutable std::vector<Offer> decoded_;
  mutable std::size_t decoded_bytes_ = 0;  ///< Where the next bid to decode begins in its record.
};

}  // namespace gavel::sale
