#include "node/auction/floor.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/digest.hpp"
#include "common/text/room_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/visit.hpp"
#include "node/auction/auctioneer.hpp"
#include "node/auction/legacy/released_words.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

/// What a floor's snapshot holds besides the auction's book, which it follows, and the room, which follows it.
struct FloorRecord {
  Digest auction;
  std::uint32_t calls = 0;
  Serving serving;
  LatestOutage outage;
  ShortOutages short_outages;
  GAVEL_FIELDS(auction, calls, serving, outage, short_outages);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::stall_outages) ? 5 : 3; }
};

std::string unknown_room(const std::string& wanted, const std::string& room) {
  return worded(released::kNotTheAuctionRoom, "room {0} does not exist in this auction; use the auction's room, {1}",
                {quoted(wanted), room});
}

}  // namespace

FloorService::FloorService(auction::Terms terms) : FloorService{auction::rules_of(terms.kind), std::move(terms)} {}

FloorService::FloorService(const auction::Rules& rules, auction::Terms terms)
    : auction_(rules, std::move(terms)),
      room_(public_room(book().terms().auction, book().terms().seller)),
      digest_(digest_of(auction_.digest(), "floor")) {}

// ---- commands ---------------------------------------------------------------------------------------------------

Bytes FloorService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  if (!wire::claims_to_be<chat::Command>(command)) return to_auction(context, command, events);
  Bytes reply = wire::encode_any(execute_chat(context, command, events));
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

Digest FloorService::digest() const {
  std::array<char, sizeof(std::uint64_t)> auction{};
  for (std::size_t i = 0; i < auction.size(); ++i)
    auction[i] = static_cast<char>((auction_.digest().value >> (8 * i)) & 0xffU);
  return digest_of(digest_, BytesView(auction.data(), auction.size()));
}

Bytes FloorService::to_auction(const Context& context, BytesView command, Events& events) {
  const auto bids = book().bids().size();
  const bool was_closed = book().outcome().has_value();
  const WallTime end = book().end();
  Bytes reply = auction_.apply(context, command, events);
  if (book().bids().size() > bids && book().is_public())
    room_.announce(context, chat::LineKind::bid, words_for_bid(*book().bids().last()), events);
  if (book().end() > end) calls_ = 0;
  if (book().outcome() && !was_closed)
    room_.announce(context, chat::LineKind::closed, words_for_close(*book().outcome()), events);
  return reply;
}

// Defined before the std::visit that calls it, because clang does not instantiate it otherwise.
template <class Command>
chat::RoomReply FloorService::on(const Context& context, const Command& command, Events& events) {
  if (is_here(command.room)) return room_.on(context, command, events);
  return reply(chat::Verdict::unknown_room, unknown_room(command.room, room_.book().name));
}

chat::Reply FloorService::execute_chat(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<chat::Command>(bytes, context.level);
  if (!command)
    return chat::Refused{
        worded(released::kMalformedAuctionChatCommand, "invalid chat command: {0}", {command.error().message})};
  return std::visit([&](const auto& one) -> chat::Reply { return on(context, one, events); }, *command);
}

chat::RoomReply FloorService::on(const Context& /*context*/, const chat::OpenRoom& /*open*/, Events& /*events*/) {
  return reply(chat::Verdict::bad_room,
               worded(released::kPrivateRoomInAuction,
                      "cannot create a private room in auction {0}; send the request to the rooms service",
                      {room_.book().name}));
}

chat::RoomReply FloorService::on(const Context& context, const chat::Sweep& /*sweep*/, Events& events) {
  const auto lapsed = context.time < serving_.patience ? 0 : room_.sweep(context, kMostLapsesAtOnce, events);
  // A crowd that lapses takes many sweeps, and the auction is not to wait for them.
  make_calls(context, events);
  if (!book().outcome() && context.time >= book().end()) to_auction(context, auction_.deadline_command(), events);
  return reply(chat::Verdict::done, std::to_string(lapsed) + " have gone without a word");
}

chat::RoomReply FloorService::on(const Context& context, const chat::Call& /*call*/, Events& events) {
  const auto calls = make_calls(context, events);
  return reply(chat::Verdict::done, calls > 0 ? words_for_call(book(), calls_) : "no call is due");
}

std::uint32_t FloorService::make_calls(const Context& context, Events& events) {
  if (book().outcome()) return 0;
  const auto made = calls_;
  if (cluster::broken(cluster::Mistake::calls_twice) && calls_ > 0)
    room_.announce(context, chat::LineKind::going, words_for_call(book(), 1), events);
  while (calls_ < calls_of(book()) && context.time >= call_due(book(), calls_ + 1))
    room_.announce(context, chat::LineKind::going, words_for_call(book(), ++calls_), events);
  return calls_ - made;
}

void FloorService::on_view(const Context& context, const GroupView& view, Events& events) {
  const WordingScope wording(context.level);
  digest_ = fold(digest_, context, view);
  if (serving_.change(context, view)) room_.tell_serving(context, serving_, events);
  if (view.outage > Duration{}) extend_after(outage_.declare(context, view.outage, true), context, events);
}

void FloorService::on_outage(const Context& context, Duration length, Events& events) {
  const WordingScope wording(context.level);
  digest_ = fold(digest_, context, GroupView{{}, {}, length});
  if (length > Duration{}) return extend_after(outage_.declare(context, length, false), context, events);
  if (book().has_ended(context.time)) return;
  auction_.extend(-length, -length, events);
  calls_ = 0;
  room_.announce(context, chat::LineKind::notice, words_for_clock_step(-length), events);
}

void FloorService::extend_after(const BiddingOutage& outage, const Context& context, Events& events) {
  if (!short_outages_.allows(outage)) return;
  const Duration delay = auction_.make_up_for(outage.owed, context, events);
  if (delay == Duration{}) return;
  short_outages_.add(outage, delay);
  outage_.mark_compensated();
  calls_ = 0;
  room_.announce(context, chat::LineKind::notice, words_for_delay(outage.owed, delay), events);
}

bool FloorService::reopen_overdue(Slot slot, WallTime backup, WallTime now) {
  const auto end = book().end_after_restore(backup, now);
  if (!end) return false;
  Events unsent;
  auction_.extend(*end - book().end(), {}, unsent);
  calls_ = 0;
  room_.announce({.slot = slot, .time = now, .session = {}, .number = {}}, chat::LineKind::notice,
                 "the auction was restored from a backup and is open again; if your bid is missing, place it again",
                 unsent);
  return true;
}

bool FloorService::is_here(const std::string& room) const { return room.empty() || room == room_.book().name; }

chat::RoomReply FloorService::reply(chat::Verdict verdict, std::string message) const {
  chat::RoomReply reply;
  reply.verdict = verdict;
  reply.room = room_.book().name;
  reply.present = room_.book().members.size();
  reply.rules = room_.book().rules;
  reply.message = std::move(message);
  return reply;
}

// ---- what is due ------------------------------------------------------------------------------------------------

std::optional<FloorService::Due> FloorService::next_due() const {
  std::optional<Due> first;
  const auto consider = [&first](Due due) { first = first ? std::min(*first, due) : due; };
  if (!book().outcome()) consider({book().end(), Due::What::close});
  if (!book().outcome() && calls_ < calls_of(book())) consider({call_due(book(), calls_ + 1), Due::What::call});
  if (const auto lapse = room_.next_lapse()) consider({std::max(*lapse, serving_.patience), Due::What::sweep});
  return first;
}

std::optional<WallTime> FloorService::next_deadline() const {
  const auto due = next_due();
  return due ? std::optional(due->at) : std::nullopt;
}

Bytes FloorService::deadline_command() const {
  const auto due = next_due();
  if (!due || due->what == Due::What::close) return auction_.deadline_command();
  return wire::encode_any(due->what == Due::What::call ? chat::Command{chat::Call{}} : chat::Command{chat::Sweep{}});
}

// ---- questions --------------------------------------------------------------------------------------------------

Bytes FloorService::query(BytesView question) const {
  return wire::claims_to_be<chat::Question>(question) ? wire::encode_any(answer(question)) : auction_.query(question);
}

chat::Answer FloorService::answer(BytesView question) const {
  const auto asked = wire::decode_any<chat::Question>(question);
  if (!asked) return chat::Refused{"invalid chat query: " + asked.error().message};
  return wire::visit<chat::Answer>(
      *asked,
      [this](const chat::AskRoom& ask) -> chat::Answer {
        if (is_here(ask.room)) return room_.state(ask, serving_);
        return chat::NoRoom{chat::Verdict::unknown_room, unknown_room(ask.room, room_.book().name)};
      },
      [this](const chat::AskRooms& ask) {
        chat::Rooms rooms;
        if (const auto brief = room_.brief(ask.who); brief && brief->room >= ask.from) rooms.rooms.push_back(*brief);
        return rooms;
      });
}

// ---- snapshots --------------------------------------------------------------------------------------------------

Rope FloorService::snapshot() const {
  RopeBuilder snapshot;
  append_record(snapshot.text(), wire::encode(SnapshotHead{digest_}));
  book().append_to(snapshot);
  append_record(snapshot.text(),
                wire::encode(FloorRecord{auction_.digest(), calls_, serving_, outage_, short_outages_}));
  room_.book().append_to(snapshot.text());
  return std::move(snapshot).finish();
}

Result<FloorService> FloorService::read(BytesView snapshot) {
  const auto terms = terms_in(snapshot);
  if (!terms) return tl::unexpected<Error>(terms.error());
  FloorService floor(*terms);
  if (auto restored = floor.restore(snapshot); !restored) return tl::unexpected<Error>(restored.error());
  return floor;
}

Result<void> FloorService::restore(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  auto book = AuctionBook::read_from(reader, auction_.book().rules(), auction_.book().terms());
  if (!book) return tl::unexpected<Error>(book.error());
  auto record = reader.next_as<FloorRecord>();
  if (!record) return tl::unexpected<Error>(record.error());
  if (record->calls > calls_of(*book) || !record->serving.is_sound())
    return fail("the snapshot's auctioneer state is invalid");
  auto room = RoomBook::read_from(reader);
  if (!room) return tl::unexpected<Error>(room.error());
  if (room->name != room_.book().name || room->by_invitation)
    return fail("the snapshot's chat room belongs to another auction");
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  auction_ = AuctionService(*std::move(book), record->auction);
  room_ = Room(*std::move(room));
  serving_ = std::move(record->serving);
  calls_ = record->calls;
  outage_ = record->outage;
  short_outages_ = record->short_outages;
  digest_ = head->digest;
  return {};
}

Result<auction::Terms> FloorService::terms_in(BytesView snapshot) {
  RecordReader reader(snapshot);
  if (const auto head = reader.next_as<SnapshotHead>(); !head) return tl::unexpected<Error>(head.error());
  auto terms = reader.next_as<auction::Terms>();
  if (!terms) return terms;
  const bool sound = terms->start_price.currency == terms->increment.currency && terms->start_price.minor >= 0 &&
                     terms->start_price.minor <= auction::kMaxAmount && terms->increment.minor >= 1 &&
                     terms->increment.minor <= auction::kMaxAmount &&
                     topic_of_public_room(terms->auction).size() <= kMaxTopic;
  if (!sound) return fail("the snapshot contains invalid terms for auction " + quoted(terms->auction));
  return terms;
}

}  // namespace gavel
