#include "node/rooms/rooms.hpp"

#include <algorithm>
#include <utility>

#include "common/text/room_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/rooms/legacy/released_words.hpp"

namespace gavel {
namespace {

struct RoomsHeader {
  std::uint64_t rooms = 0;
  Serving serving;
  GAVEL_FIELDS(rooms, serving);
};

RoomObjection unknown_room(const std::string& name) {
  return {
      chat::Verdict::unknown_room,
      worded(released::kUnknownRoom, "room {0} does not exist; use {1}, or a private room whose name begins with {2}",
             {quoted(name), chat::kLobby, std::string(1, chat::kPrivateMark)})};
}

/// Of no room in particular.
chat::RoomReply reply_of(RoomObjection objection) {
  chat::RoomReply reply;
  reply.verdict = objection.verdict;
  reply.message = std::move(objection.message);
  reply.wait = objection.wait;
  return reply;
}

}  // namespace

RoomsService::RoomsService() { rooms_.emplace(chat::kLobby, Room(public_room(std::string(chat::kLobby)))); }

// ---- commands ---------------------------------------------------------------------------------------------------

Bytes RoomsService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  Bytes reply = wire::encode_any(execute(context, command, events));
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

template <class Change>
std::invoke_result_t<Change, Room&> RoomsService::change(Room& room, Change&& change) {
  unfile(room);
  auto result = change(room);
  file(room);
  return result;
}

// Defined before the std::visit that calls it, because clang does not instantiate it otherwise.
template <class Command>
chat::RoomReply RoomsService::on(const Context& context, const Command& command, Events& events) {
  const auto at = rooms_.find(command.room);
  if (at == rooms_.end()) return reply_of(unknown_room(command.room));
  return change(at->second, [&](Room& room) { return room.on(context, command, events); });
}

chat::Reply RoomsService::execute(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<chat::Command>(bytes, context.level);
  if (!command)
    return chat::Refused{
        worded(released::kMalformedChatCommand, "invalid chat command: {0}", {command.error().message})};
  return std::visit([&](const auto& one) { return on(context, one, events); }, *command);
}

chat::RoomReply RoomsService::on(const Context& context, const chat::OpenRoom& open, Events& events) {
  if (auto objection = check_opening(open)) return reply_of(*std::move(objection));
  make_space();
  const auto at = rooms_.emplace(open.room, Room(private_room(open.room, open.key, open.who.person))).first;
  return change(at->second, [&](Room& room) { return room.on(context, chat::Enter{open.room, open.who}, events); });
}

MaybeRefused RoomsService::check_opening(const chat::OpenRoom& open) const {
  if (!is_private_room(open.room))
    return RoomObjection{chat::Verdict::bad_room,
                         worded(released::kInvalidRoomName,
                                "{0} is not a valid name for a private room; use '@' followed by lower-case letters, "
                                "digits and single dashes, such as @friends",
                                {quoted(open.room)})};
  if (auto objection = check_speaker(open.who)) return objection;
  if (!is_secret(open.key))
    return RoomObjection{chat::Verdict::bad_secret,
                         worded(released::kInvalidRoomKey, "the room's key must have {0} bytes, but has {1}",
                                {chat::kSecretBytes, open.key.bytes.size()})};
  if (rooms_.contains(open.room))
    return RoomObjection{chat::Verdict::room_taken,
                         worded(released::kRoomExists, "room {0} already exists; choose another name", {open.room})};
  if (has_topic(topic_of_private_room(open.key)))
    return RoomObjection{
        chat::Verdict::bad_secret,
        worded(released::kRoomKeyTaken, "another room already uses this key; generate a new random key")};
  if (rooms_.size() > chat::kMaxRooms && empty_.empty())
    return RoomObjection{chat::Verdict::limit_exceeded,
                         worded(released::kTooManyRooms,
                                "cannot create the room: all {0} private rooms are in use; try again when one is empty",
                                {chat::kMaxRooms})};
  return {};
}

bool RoomsService::has_topic(BytesView topic) const {
  return std::any_of(rooms_.begin(), rooms_.end(),
                     [topic](const auto& entry) { return entry.second.book().topic == topic; });
}

void RoomsService::make_space() {
  if (rooms_.size() <= chat::kMaxRooms) return;  // the lobby does not count
  const auto longest = rooms_.find(empty_.begin()->second);
  unfile(longest->second);
  rooms_.erase(longest);
}

chat::RoomReply RoomsService::on(const Context& context, const chat::Sweep& /*sweep*/, Events& events) {
  std::size_t lapsed = 0;
  while (lapsed < kMostLapsesAtOnce && next_deadline() && *next_deadline() <= context.time) {
    const auto more = change(rooms_.at(lapses_.begin()->second),
                             [&](Room& room) { return room.sweep(context, kMostLapsesAtOnce - lapsed, events); });
    if (more == 0) break;
    lapsed += more;
  }
  return reply_of({chat::Verdict::done, std::to_string(lapsed) + " have gone without a word"});
}

chat::RoomReply RoomsService::on(const Context& /*context*/, const chat::Call& /*call*/, Events& /*events*/) {
  return reply_of({chat::Verdict::done, "there is no auctioneer here who could call"});
}

void RoomsService::on_view(const Context& context, const GroupView& view, Events& events) {
  digest_ = fold(digest_, context, view);
  if (serving_.change(context, view)) rooms_.at(std::string(chat::kLobby)).tell_serving(context, serving_, events);
}

// ---- who lapses next, and what is empty -------------------------------------------------------------------------

void RoomsService::file(const Room& room) {
  const auto& book = room.book();
  if (const auto lapse = room.next_lapse())
    lapses_.emplace(*lapse, book.name);
  else if (book.by_invitation)
    empty_.emplace(book.lines.last_time(), book.name);
}

void RoomsService::unfile(const Room& room) {
  const auto& book = room.book();
  if (const auto lapse = room.next_lapse())
    lapses_.erase({*lapse, book.name});
  else if (book.by_invitation)
    empty_.erase({book.lines.last_time(), book.name});
}

std::optional<WallTime> RoomsService::next_deadline() const {
  if (lapses_.empty()) return {};
  return std::max(lapses_.begin()->first, serving_.patience);
}

Bytes RoomsService::deadline_command() const { return wire::encode_any(chat::Command{chat::Sweep{}}); }

// ---- questions --------------------------------------------------------------------------------------------------

Bytes RoomsService::query(BytesView question) const {
  const auto asked = wire::decode_any<chat::Question>(question);
  if (!asked) return wire::encode_any(chat::Answer{chat::Refused{"invalid chat query: " + asked.error().message}});
  return wire::encode_any(std::visit([this](const auto& ask) { return answer(ask); }, *asked));
}

chat::Answer RoomsService::answer(const chat::AskRoom& ask) const {
  const auto at = rooms_.find(ask.room);
  if (at != rooms_.end()) return at->second.state(ask, serving_);
  const auto objection = unknown_room(ask.room);
  return chat::NoRoom{objection.verdict, objection.message};
}

chat::Answer RoomsService::answer(const chat::AskRooms& ask) const {
  chat::Rooms page;
  for (auto at = rooms_.lower_bound(ask.from); at != rooms_.end(); ++at) {
    auto brief = at->second.brief(ask.who);
    if (!brief) continue;
    if (page.rooms.size() == chat::kPage) {
      page.next = at->first;
      break;
    }
    page.rooms.push_back(*std::move(brief));
  }
  return page;
}

// ---- snapshots --------------------------------------------------------------------------------------------------

Bytes RoomsService::snapshot() const {
  Bytes snapshot;
  append_record(snapshot, wire::encode(SnapshotHead{digest_}));
  append_record(snapshot, wire::encode(RoomsHeader{rooms_.size(), serving_}));
  for (const auto& [name, room] : rooms_) room.book().append_to(snapshot);
  return snapshot;
}

Result<void> RoomsService::restore(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  auto header = reader.next_as<RoomsHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->rooms > chat::kMaxRooms + 1) return fail("the snapshot contains too many rooms");
  if (!header->serving.is_sound()) return fail("the snapshot's list of replicas is invalid");
  RoomsService restored;
  restored.rooms_.clear();
  restored.serving_ = std::move(header->serving);
  restored.digest_ = head->digest;
  std::set<Bytes> topics;
  for (std::uint64_t i = 0; i < header->rooms; ++i) {
    auto book = RoomBook::read_from(reader);
    if (!book) return tl::unexpected<Error>(book.error());
    const bool in_order = restored.rooms_.empty() || restored.rooms_.rbegin()->first < book->name;
    if (!in_order || !topics.insert(book->topic).second || book->by_invitation == (book->name == chat::kLobby))
      return fail("the snapshot's rooms are invalid or out of order");
    restored.rooms_.emplace(book->name, Room(*book));
  }
  if (!restored.rooms_.contains(std::string(chat::kLobby))) return fail("the snapshot has no lobby");
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  for (const auto& [name, room] : restored.rooms_) restored.file(room);
  *this = std::move(restored);
  return {};
}

}  // namespace gavel
