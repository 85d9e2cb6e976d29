#include "node/house/sale/bid_history.hpp"

#include <utility>

#include "common/base/check.hpp"
#include "common/wire/sale/bid_codec.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {
namespace {

constexpr std::size_t kOffersPerChunk = 256;
/// A record begins with its length (node/services/records.hpp).
constexpr std::size_t kChunkHeader = sizeof(std::uint32_t);

}  // namespace

BytesView BidHistory::add(const Offer& offer) {
  if (size_ % kOffersPerChunk == 0) {
    if (size_ != 0) {
      const std::size_t length = tail_.size() - kChunkHeader;
      tail_.replace(0, kChunkHeader, record_header(length));
      chunks_.push_back(share(std::exchange(tail_, {})));
      tail_.reserve(length + length / 8);  // Numbers get longer as they grow.
    }
    tail_.resize(kChunkHeader);
  }
  ++size_;
  const std::size_t before = tail_.size();
  append_offer(tail_, offer);
  return BytesView(tail_).substr(before);
}

const std::vector<Offer>& BidHistory::decoded() const {
  while (decoded_.size() < size_) {
    const std::size_t chunk = decoded_.size() / kOffersPerChunk;
    const BytesView record = chunk < chunks_.size() ? *chunks_[chunk] : tail_;
    if (decoded_.size() % kOffersPerChunk == 0) decoded_bytes_ = kChunkHeader;
    wire::Cursor cursor(record.substr(decoded_bytes_));
    const bool taken = wire::take(cursor, decoded_.emplace_back());
    GAVEL_CHECK(taken, "a lot can decode the bids that it encoded");
    decoded_bytes_ = record.size() - cursor.left();
  }
  return decoded_;
}

std::vector<Offer> BidHistory::read(std::uint64_t first, std::uint64_t count) const {
  std::vector<Offer> offers;
  offers.reserve(count);
  for (std::size_t chunk = first / kOffersPerChunk; offers.size() < count; ++chunk) {
    const BytesView record = chunk < chunks_.size() ? *chunks_[chunk] : tail_;
    wire::Cursor cursor(record.substr(kChunkHeader));
    for (std::uint64_t position = chunk * kOffersPerChunk; cursor.left() > 0 && offers.size() < count; ++position) {
      Offer offer;
      const bool taken = wire::take(cursor, offer);
      GAVEL_CHECK(taken, "a lot can decode the bids that it encoded");
      if (position >= first) offers.push_back(offer);
    }
  }
  return offers;
}

void BidHistory::forget_decoded() { decoded_ = std::vector<Offer>(); }

void BidHistory::append_to(RopeBuilder& snapshot) const {
  for (const auto& chunk : chunks_) snapshot.add(chunk);
  if (size_ != 0) append_record(snapshot.text(), BytesView(tail_).substr(kChunkHeader));
}

}  // namespace gavel::sale
