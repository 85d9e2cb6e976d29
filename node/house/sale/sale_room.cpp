#include "node/house/sale/sale_room.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "common/text/wording.hpp"
#include "common/wire/visit.hpp"
#include "node/house/sale/legacy/released_words.hpp"

namespace gavel::sale {
namespace {

/// A page enters to speak, and does not say that it stays; only who is still in the room can be muted.
RoomBook room_of_sale(const std::string& sale) {
  RoomBook room = public_room(sale, {});
  room.rules.lease = 1h;
  return room;
}

}  // namespace

SaleRoom::SaleRoom(const std::string& sale) : room_(room_of_sale(sale)) {}

chat::Reply SaleRoom::execute(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<chat::Command>(bytes, context.level);
  if (!command)
    return chat::Refused{
        worded(released::kMalformedSaleChatCommand, "invalid chat command: {0}", {command.error().message})};
  return std::visit(
      [&](const auto& one) -> chat::Reply {
        if constexpr (requires { room_.on(context, one, events); })
          if (is_here(one.room)) return room_.on(context, one, events);
        chat::RoomReply reply;
        reply.verdict = chat::Verdict::unknown_room;
        reply.message = only_room();
        return reply;
      },
      *command);
}

void SaleRoom::on_view(const Context& context, const GroupView& view, Events& events) {
  if (serving_.change(context, view) && room_.next_lapse()) room_.tell_serving(context, serving_, events);
}

chat::Answer SaleRoom::answer(BytesView question) const {
  const auto asked = wire::decode_any<chat::Question>(question);
  if (!asked) return chat::Refused{"invalid chat query: " + asked.error().message};
  const auto no_room = [this] { return chat::Answer(chat::NoRoom{chat::Verdict::unknown_room, only_room()}); };
  return wire::visit<chat::Answer>(
      *asked,
      [&](const chat::AskRoom& ask) {
        return is_here(ask.room) ? chat::Answer(room_.state(ask, serving_)) : no_room();
      },
      [&](const chat::AskRooms&) { return no_room(); });
}

std::optional<WallTime> SaleRoom::next_lapse() const {
  const auto lapse = room_.next_lapse();
  return lapse ? std::optional(std::max(*lapse, serving_.patience)) : std::nullopt;
}

void SaleRoom::sweep(const Context& context, Events& events) {
  if (context.time >= serving_.patience) room_.sweep(context, kMostLapsesAtOnce, events);
}

void SaleRoom::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(serving_));
  room_.book().append_to(snapshot);
}

Result<void> SaleRoom::restore(RecordReader& reader) {
  auto serving = reader.next_as<Serving>();
  if (!serving) return tl::unexpected<Error>(serving.error());
  auto book = RoomBook::read_from(reader);
  if (!book) return tl::unexpected<Error>(book.error());
  if (!serving->is_sound() || book->name != room_.book().name || book->by_invitation)
    return fail("the snapshot's chat room is invalid or belongs to another sale");
  room_ = Room(*std::move(book));
  serving_ = *std::move(serving);
  return {};
}

}  // namespace gavel::sale
