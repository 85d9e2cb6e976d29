#include "common/wire/sale/bid_codec.hpp"

namespace gavel::sale {
namespace {

static_assert(!wire::Grown<Bid>, "take_bid() must reset the fields that an older client leaves out");

bool take_kind_of_bid(wire::Cursor& cursor) {
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  return cursor.array(elements) && elements == 2 && cursor.number(kind) && kind == Bid::kKind;
}

template <class WriteBody>
Bytes encode_with_kind(std::uint64_t kind, const WriteBody& write_body) {
  Bytes out;
  wire::Writer::append(out, [&](wire::Writer& writer) {
    writer.array(2);
    writer.number(kind);
    write_body(writer);
  });
  return out;
}

}  // namespace

[[gnu::flatten]] bool take_bid(BytesView command, Level level, Bid& bid) {
  wire::Cursor cursor(command, {}, level);
  // The codec accepts the currency that a field already has, so the result would depend on the previous bid.
  bid.amount = bid.cover = {};
  return level >= Bid::kSince && take_kind_of_bid(cursor) && wire::take(cursor, bid) && cursor.done();
}

[[gnu::flatten]] BytesView lot_of_bid(BytesView command) {
  wire::Cursor cursor(command);
  std::size_t fields = 0;
  BytesView lot;
  return take_kind_of_bid(cursor) && cursor.array(fields) && cursor.bin(lot) ? lot : BytesView();
}

[[gnu::flatten]] Bytes encode_bid_reply(const BidReply& reply) {
  return encode_with_kind(BidReply::kKind, [&reply](wire::Writer& writer) { wire::put(writer, reply); });
}

[[gnu::flatten]] Bytes encode_lot_news(const LotView& lot) {
  static_assert(wire::fields_at<LotNews>(kLevel) == 2);
  return encode_with_kind(LotNews::kKind, [&lot](wire::Writer& writer) {
    writer.array(2);
    wire::put(writer, lot);
    writer.nil();
  });
}

[[gnu::flatten]] void append_offer(Bytes& out, const Offer& offer) { wire::encode_to(out, offer); }

}  // namespace gavel::sale
