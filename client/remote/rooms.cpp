#include "client/remote/rooms.hpp"

#include "client/remote/account_queries.hpp"
#include "client/remote/chat_secret.hpp"
#include "common/text/room_rules.hpp"
#include "common/text/text.hpp"
#include "common/wire/describe.hpp"

namespace gavel::cli {
namespace {

const char* const kWhatRoomsThereAre =
    "use lobby, an auction or sale ID such as lot-7, or a private room such as @friends";

std::string shown_name(const std::string& text) { return "'" + harmless(text.substr(0, directory::kMaxText)) + "'"; }

}  // namespace

ClusterResult<void> check_room_name(const std::string& room) {
  if (room.starts_with(chat::kPrivateMark)) return check_private_room_name(room);
  if (is_item_id(room.substr(0, room.find('.')))) return {};
  return fail(ErrorKind::misused, shown_name(room) + " is not a valid room name; " + kWhatRoomsThereAre);
}

ClusterResult<void> check_private_room_name(const std::string& room) {
  if (is_private_room(room)) return {};
  return fail(ErrorKind::misused, shown_name(room) + " is not a valid private room name; use '@' followed by up to " +
                                      std::to_string(directory::kMaxItemId) +
                                      " lowercase letters, digits and single dashes, e.g. @friends");
}

ClusterResult<void> check_member_name(const std::string& name) {
  if (is_member_name(name)) return {};
  return fail(ErrorKind::misused, shown_name(name) + " is not a valid chat name; use 1 to " +
                                      std::to_string(chat::kMaxName) +
                                      " bytes of UTF-8 without leading or trailing spaces ('" +
                                      std::string(chat::kAuctioneer) + "' is reserved)");
}

ClusterResult<chat::Speaker> own_speaker(Cluster& cluster) {
  const auto own = own_names(cluster);
  if (!own) return fail(own.error());
  if (const auto named = check_member_name(own->name); !named) return fail(named.error());
  return own_secret().map([&](chat::Secret secret) { return chat::Speaker{own->name, std::move(secret)}; });
}

namespace {

ClusterResult<RoomPlace> room_of_auction(Cluster& cluster, const std::string& room) {
  auto auction = cluster.running(room);
  if (auction) return RoomPlace{auction->id, auction->group, *auction};
  if (auction.error().kind != ErrorKind::not_found) return fail(auction.error());
  const auto sale = cluster.sales(room);
  if (!sale) return fail(sale.error());
  if (!sale->empty()) return RoomPlace{room, sale->front().group, {}};
  return fail(ErrorKind::not_found, auction.error().message + ", so it has no chat room", {Remedy::list_rooms});
}

}  // namespace

ClusterResult<RoomPlace> find_room(Cluster& cluster, const std::string& room, bool opens) {
  if (auto named = check_room_name(room); !named) return fail(named.error());
  const std::string lobby(chat::kLobby);
  if (room != lobby && !room.starts_with(chat::kPrivateMark)) return room_of_auction(cluster, room);
  if (opens) return cluster.open_standing(lobby).map([&](const auto& open) { return RoomPlace{room, open.group, {}}; });
  const auto open = cluster.standing(lobby);
  if (!open) return fail(open.error());
  if (*open) return RoomPlace{room, (*open)->group, {}};
  return fail(ErrorKind::not_found, room + (room == lobby ? " is not open yet" : " does not exist"),
              {Remedy::open_room, room});
}

ErrorKind kind_of(chat::Verdict verdict) {
  switch (verdict) {
    case chat::Verdict::unknown_room:
      return ErrorKind::not_found;
    case chat::Verdict::not_invited:
    case chat::Verdict::not_moderator:
      return ErrorKind::not_allowed;
    default:
      return ErrorKind::rejected;
  }
}

ClusterError refusal_of(chat::Verdict verdict, const std::string& message) {
  const std::string words(chat::words_for(verdict));
  // Some messages begin with the verdict's words as it is.
  ClusterError error{kind_of(verdict),
                     message.starts_with(words) ? harmless(message) : words + ": " + harmless(message)};
  error.code = wire::shown(verdict);
  return error;
}

chat::Command to_room(chat::Command command, const std::string& room) {
  std::visit(
      [&](auto& one) {
        if constexpr (requires { one.room; }) one.room = room;
      },
      command);
  return command;
}

namespace {

/// `ask` gives the outcome of a call to the room's group.
template <class Ask>
ClusterResult<client::Outcome> ask_group_of(Cluster& cluster, const RoomPlace& place, Ask&& ask) {
  if (place.auction) return cluster.ask_group_of(*place.auction, ask);
  return ask();
}

}  // namespace

ClusterResult<Told<chat::RoomReply>> do_in_room(Cluster& cluster, const RoomPlace& place,
                                                const chat::Command& command) {
  auto outcome = ask_group_of(cluster, place, [&] {
    return cluster.connection().command(place.group, wire::encode_any(to_room(command, place.room)));
  });
  if (!outcome) return fail(outcome.error());
  auto reply = expect<chat::RoomReply, chat::Reply>(*outcome, {Remedy::see_room, place.room});
  if (!reply) return fail(reply.error());
  return Told<chat::RoomReply>{*std::move(reply), *std::move(outcome)};
}

ClusterResult<Told<chat::RoomReply>> do_within_room(Cluster& cluster, const RoomPlace& place, const chat::Speaker& who,
                                                    const chat::Command& command) {
  auto told = do_in_room(cluster, place, command);
  if (!told || told->value.verdict != chat::Verdict::not_present) return told;
  auto entered = do_in_room(cluster, place, chat::Enter{place.room, who});
  if (!entered) return entered;
  if (entered->value.verdict != chat::Verdict::done) {
    told->value.verdict = entered->value.verdict;
    told->value.message = entered->value.message;
    return told;
  }
  told = do_in_room(cluster, place, command);
  // Whoever was in it already (then it was somebody else who is not) stays.
  if (!told || entered->value.number == 0) return told;
  if (auto left = do_in_room(cluster, place, chat::Leave{place.room, who}); !left) return left;
  return told;
}

ClusterResult<chat::RoomReply> require_in_room(Cluster& cluster, const RoomPlace& place, const chat::Command& command) {
  auto told = do_in_room(cluster, place, command);
  if (!told) return fail(told.error());
  auto& reply = told->value;
  if (reply.verdict == chat::Verdict::done) return std::move(reply);
  auto refusal = refusal_of(reply.verdict, reply.message);
  if (reply.verdict == chat::Verdict::unknown_room && place.room.starts_with(chat::kPrivateMark))
    refusal.help = {Remedy::open_room, place.room};
  return fail(refusal);
}

ClusterResult<Told<chat::RoomState>> look_into_room(Cluster& cluster, const RoomPlace& place, const chat::Speaker& who,
                                                    std::uint32_t lines) {
  auto outcome = ask_group_of(cluster, place, [&] {
    return cluster.connection().query(place.group,
                                      wire::encode_as<chat::Question>(chat::AskRoom{place.room, who, lines}));
  });
  if (!outcome) return fail(outcome.error());
  const wire::Decoded<chat::Answer> answer(outcome->body);
  if (const auto checked = check_answer(*outcome, answer); !checked) return fail(checked.error());
  if (const auto* none = answer.get_if<chat::NoRoom>())
    return none->verdict == chat::Verdict::not_present ? fail(ErrorKind::not_allowed, harmless(none->message))
                                                       : fail(refusal_of(none->verdict, none->message));
  if (auto* state = answer.get_if<chat::RoomState>())
    return Told<chat::RoomState>{std::move(*state), *std::move(outcome)};
  return fail(ErrorKind::internal, unexpected_response(outcome->gateway_name));
}

ClusterResult<Told<std::vector<chat::RoomBrief>>> rooms_in(Cluster& cluster, GroupId group, const chat::Speaker& who) {
  Told<std::vector<chat::RoomBrief>> all;
  chat::AskRooms ask{who, ""};
  for (;;) {
    all.outcome = cluster.connection().query(group, wire::encode_as<chat::Question>(ask));
    auto page = expect<chat::Rooms, chat::Answer>(all.outcome);
    if (!page) return fail(page.error());
    for (auto& room : page->rooms) all.value.push_back(std::move(room));
    if (!page->next) return all;
    ask.from = *page->next;
  }
}

}  // namespace gavel::cli
