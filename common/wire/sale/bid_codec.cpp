#include "common/wire/sale/bid_codec.hpp"

namespace gavel::sale {
namespace {

static_assert(wire::fields_at<Bid>(kLevel) == 13, "take_bid() must reset the fields that an older client leaves out");

bool take_kind_of_bid(wire::Cursor& cursor) {
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  return cursor.array(elements) && elements == 2 && cursor.number(kind) && kind == Bid::kKind;
}

/// The bytes of a LotNews without a note, before and after its lot.
std::pair<Bytes, Bytes> bytes_around_lot() {
  static_assert(wire::fields_at<LotNews>(kLevel) == 2);
  std::pair<Bytes, Bytes> bytes;
  wire::Writer before(bytes.first);
  before.array(2);
  before.number(LotNews::kKind);
  before.array(2);
  wire::Writer(bytes.second).nil();
  return bytes;
}

[[gnu::noinline]] void write_lot_news(Bytes& news, BytesView encoded_lot) {
  static const auto kAround = bytes_around_lot();
  news.reserve(kAround.first.size() + encoded_lot.size() + kAround.second.size());
  news.append(kAround.first).append(encoded_lot).append(kAround.second);
}

}  // namespace

[[gnu::flatten]] bool take_bid(BytesView command, Level level, Bid& bid) {
  wire::Cursor cursor(command, {}, level);
  // The codec accepts the currency that a field already has, so the result would depend on the previous bid.
  bid.amount = bid.cover = {};
  bid.by_clerk = bid.cover_known = bid.from_web = false;
  bid.trust = Trust::full;
  bid.lot_id.clear();
  return level >= Bid::kSince && take_kind_of_bid(cursor) && wire::take(cursor, bid) && cursor.done();
}

[[gnu::flatten]] BytesView lot_of_bid(BytesView command) {
  wire::Cursor cursor(command);
  std::size_t fields = 0;
  BytesView lot;
  return take_kind_of_bid(cursor) && cursor.array(fields) && cursor.bin(lot) ? lot : BytesView();
}

[[gnu::flatten]] Bytes encode_bid_reply(const BidReply& reply, Bytes* lot_news) {
  Bytes out;
  std::size_t lot_begin = 0;
  std::size_t lot_end = 0;
  wire::Writer::append(out, [&](wire::Writer& writer) {
    const auto& [verdict, slot, ordinal, lot, message, chain, code] = reply;
    writer.array(2);
    writer.number(BidReply::kKind);
    writer.array(wire::fields_at<BidReply>(code.empty() ? BidReply::kSince : kLevel));
    wire::put(writer, verdict);
    wire::put(writer, slot);
    wire::put(writer, ordinal);
    lot_begin = writer.size();
    wire::put(writer, lot);
    lot_end = writer.size();
    wire::put(writer, message);
    wire::put(writer, chain);
    if (!code.empty()) wire::put(writer, code);
  });
  if (lot_news != nullptr) write_lot_news(*lot_news, BytesView(out).substr(lot_begin, lot_end - lot_begin));
  return out;
}

[[gnu::flatten]] void append_offer(Bytes& out, const Offer& offer) { wire::encode_to(out, offer); }

}  // namespace gavel::sale
