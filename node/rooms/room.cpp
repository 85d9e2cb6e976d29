#include "node/rooms/room.hpp"

#include <algorithm>
#include <utility>

#include "common/text/room_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/rooms/legacy/released_words.hpp"
#include "node/services/edit_conflict.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {

using chat::LineKind;
using chat::RoomReply;

// ---- what it takes, and in which words it refuses the rest ------------------------------------------------------

namespace {

/// A waiting time for people: rounded up to whole seconds, or to whole minutes if it is longer than two.
std::string rounded_up(Duration wait) {
  return in_words(wait > std::chrono::minutes(2) ? std::chrono::ceil<std::chrono::minutes>(wait)
                                                 : std::chrono::ceil<std::chrono::seconds>(wait));
}

RoomObjection bad_name(const std::string& name) {
  if (is_auctioneer(name))
    return {chat::Verdict::bad_name,
            worded(released::kReservedName, "the name {0} is reserved for the auctioneer; choose another name",
                   {quoted(name)})};
  return {chat::Verdict::bad_name, worded(released::kInvalidMemberName,
                                          "{0} is not a valid name; use 1 to {1} bytes of UTF-8, without control or "
                                          "invisible characters or a space at either end",
                                          {quoted(name), chat::kMaxName})};
}

RoomObjection name_taken(const RoomBook& room, const Context& context, const Member& holder) {
  const Duration left = std::max(holder.lease_end - context.time, Duration::zero());
  return {
      chat::Verdict::name_taken,
      worded(released::kMemberNameTaken,
             "another user in {1} has the name {0}; choose another name, or retry in {3} if that user has disconnected",
             {holder.name, room.name, in_words(left), rounded_up(left)}),
      left};
}

/// That who speaks is in the room, under that name. Who is not learns nothing of a private room's members.
MaybeRefused check_present(const RoomBook& room, const Context& context, const chat::Speaker& who) {
  if (room.members.has(who)) return {};
  const auto* other = room.members.find(who.name);
  if (other && !room.by_invitation) return name_taken(room, context, *other);
  return RoomObjection{
      chat::Verdict::not_present,
      worded(released::kNotInRoom, "{0} is not in {1}; join the room first", {quoted(who.name), room.name})};
}

MaybeRefused check_target(const RoomBook& room, const std::string& name) {
  if (room.members.find(name)) return {};
  return RoomObjection{chat::Verdict::not_present,
                       worded(released::kUnknownMember, "{1} is not in {0}; check the name in the list of members",
                              {room.name, quoted(name)})};
}

MaybeRefused check_moderator(const RoomBook& room, const Context& context, const chat::Speaker& who) {
  if (auto objection = check_present(room, context, who)) return objection;
  if (who.of_house || room.standing.moderates(who.person)) return {};
  return RoomObjection{chat::Verdict::not_moderator,
                       worded(released::kNotModerator, "{0} is not a moderator of {1}; ask a moderator to do this",
                              {who.name, room.name})};
}

/// A public room that nobody moderates is everybody's who is in it.
MaybeRefused check_may_appoint(const RoomBook& room, const Context& context, const chat::Speaker& who) {
  if (!room.by_invitation && room.standing.has_no_moderator()) return check_present(room, context, who);
  return check_moderator(room, context, who);
}

RoomObjection limit_exceeded(const RoomBook& room, const std::string& whom) {
  return {chat::Verdict::limit_exceeded,
          worded(released::kRoomListFull, "{0} has reached its limit of {1} {2}; remove one first",
                 {room.name, chat::kMaxListed, whom})};
}

/// Whether this person could come in again under a free name, or one that is theirs.
bool may_come_in(const RoomBook& room, const chat::Speaker& who) {
  return !room.by_invitation || who.of_house || room.standing.is_invited(who.name) ||
         room.standing.moderates(who.person) || room.members.has(who.person);
}

MaybeRefused check_text(const RoomBook& room, const std::string& text) {
  if (text.size() > room.rules.bytes)
    return RoomObjection{
        chat::Verdict::too_long,
        worded(released::kMessageTooLong, "the message has {0} bytes, but {2} allows at most {1}; shorten it",
               {text.size(), room.rules.bytes, room.name})};
  if (is_sayable(text, room.rules.bytes)) return {};
  return RoomObjection{
      chat::Verdict::bad_text,
      worded(released::kInvalidMessage, "a message must not be blank, and must be UTF-8 without control characters")};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Enter& enter) {
  const auto& who = enter.who;
  if (auto objection = check_speaker(who)) return objection;
  if (!may_come_in(room, who))
    return RoomObjection{chat::Verdict::not_invited,
                         worded(released::kNotInvited, "{0} is not invited to {1}; ask a moderator for an invitation",
                                {who.name, room.name})};
  const auto* holder = room.members.find(who.name);
  if (holder && holder->person == who.person) return {};
  if (holder && !cluster::broken(cluster::Mistake::names_twice)) return name_taken(room, context, *holder);
  if (room.members.size() >= room.most_members())
    return RoomObjection{chat::Verdict::room_full,
                         worded(released::kRoomFull, "{0} has reached its limit of {1} members; try again later",
                                {room.name, room.most_members()})};
  return {};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Leave& leave) {
  return check_present(room, context, leave.who);
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Say& say) {
  if (auto objection = check_present(room, context, say.who)) return objection;
  if (auto objection = check_text(room, say.text)) return objection;
  if (const auto until = room.standing.muted_until(say.who.person, context.time)) {
    const Duration left = *until - context.time;
    return RoomObjection{chat::Verdict::muted,
                         worded(released::kMuted, "{0} is muted in {1}; try again in {3}",
                                {say.who.name, room.name, in_words(left), rounded_up(left)}),
                         left};
  }
  if (const Duration wait = room.pace.wait(say.who.person, room.rules, context.time); wait > Duration::zero())
    return RoomObjection{
        chat::Verdict::too_fast,
        worded(released::kTooFast,
               "too fast: {0} allows {1} messages in a row and then one every {2}; try again in {4}",
               {room.name, room.rules.burst, in_words(room.rules.pace), in_words(wait), rounded_up(wait)}),
        wait};
  return {};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Stay& stay) {
  return check_present(room, context, stay.who);
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Invite& invite) {
  if (!room.by_invitation)
    return RoomObjection{chat::Verdict::bad_room,
                         worded(released::kPublicRoomInvitation,
                                "{0} is a public room, so users can join without an invitation", {room.name})};
  if (auto objection = check_moderator(room, context, invite.who)) return objection;
  if (!is_member_name(invite.name)) return bad_name(invite.name);
  if (invite.invited && !room.standing.is_invited(invite.name) && room.standing.invited() >= chat::kMaxListed)
    return limit_exceeded(room, "invitations");
  return {};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Mute& mute) {
  if (auto objection = check_moderator(room, context, mute.who)) return objection;
  if (auto objection = check_target(room, mute.name)) return objection;
  if (mute.length < Duration::zero() || mute.length > chat::kMaxMute)
    return RoomObjection{chat::Verdict::limit_exceeded,
                         worded(released::kInvalidMuteLength, "a mute can last at most {0}; use 0 to unmute",
                                {in_words(chat::kMaxMute)})};
  const bool is_new = !room.standing.muted_until(room.members.find(mute.name)->person, context.time);
  if (is_new && mute.length > Duration::zero() && room.standing.muted(context.time) >= chat::kMaxListed)
    return limit_exceeded(room, worded(released::kMutedUsers, "muted users"));
  return {};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::Appoint& appoint) {
  if (auto objection = check_may_appoint(room, context, appoint.who)) return objection;
  if (auto objection = check_target(room, appoint.name)) return objection;
  const bool is_new = !room.standing.moderates(room.members.find(appoint.name)->person);
  if (is_new && appoint.moderator && room.standing.moderators() >= chat::kMaxListed)
    return limit_exceeded(room, "moderators");
  return {};
}

MaybeRefused check(const RoomBook& room, const Context& context, const chat::SetRules& set) {
  if (auto objection = check_may_appoint(room, context, set.who)) return objection;
  if (set.seen && *set.seen != room.rules) return RoomObjection{chat::Verdict::edit_conflict, kEditConflict};
  if (are_within_bounds(set.rules)) return {};
  return RoomObjection{chat::Verdict::bad_rules, worded(released::kInvalidRoomRules,
                                                        "invalid room rules; keep must be 0 to {0} lines, bytes 1 to "
                                                        "{1}, burst 1 to 1000, pace 0 s to 1 h, and lease 1 s to 24 h",
                                                        {chat::kMostKept, chat::kMostBytes})};
}

}  // namespace

MaybeRefused check_speaker(const chat::Speaker& who) {
  if (!is_member_name(who.name)) return bad_name(who.name);
  if (!is_secret(who.person))
    return RoomObjection{chat::Verdict::bad_secret,
                         worded(released::kInvalidUserSecret, "the user's secret must have {0} bytes, but has {1}",
                                {chat::kSecretBytes, who.person.bytes.size()})};
  return {};
}

// ---- coming and going -------------------------------------------------------------------------------------------

RoomReply Room::on(const Context& context, const chat::Enter& enter, Events& events) {
  const auto& who = enter.who;
  if (auto objection = check(book_, context, enter)) return refuse(who, *std::move(objection));
  if (book_.members.has(who)) {
    renew(context, who);
    return done(who, 0, who.name + " is in " + book_.name + " already");
  }
  if (book_.members.find(who.name)) book_.members.remove(who.name);  // by mistake only: Mistake::names_twice
  book_.members.add({who.name, who.person, context.time, context.time + book_.rules.lease});
  book_.standing.welcome(who);
  const auto number = tell(context, LineKind::entered, who.name, {}, events);
  return done(who, number, who.name + " is in " + book_.name);
}

RoomReply Room::on(const Context& context, const chat::Leave& leave, Events& events) {
  if (auto objection = check(book_, context, leave)) return refuse(leave.who, *std::move(objection));
  book_.members.remove(leave.who.name);
  const auto number = tell(context, LineKind::left, leave.who.name, {}, events);
  return done(leave.who, number, leave.who.name + " has left " + book_.name);
}

RoomReply Room::on(const Context& context, const chat::Stay& stay, Events& /*events*/) {
  if (auto objection = check(book_, context, stay)) return refuse(stay.who, *std::move(objection));
  renew(context, stay.who);
  return done(stay.who, 0, stay.who.name + " stays in " + book_.name);
}

std::size_t Room::sweep(const Context& context, std::size_t most, Events& events) {
  if (cluster::broken(cluster::Mistake::lapses_nobody)) return 0;
  std::size_t lapsed = 0;
  for (; lapsed < most; ++lapsed) {
    const auto* first = book_.members.first_to_lapse();
    if (!first || first->lease_end > context.time) break;
    const std::string name = first->name;
    book_.members.remove(name);
    tell(context, LineKind::lapsed, name, {}, events);
  }
  return lapsed;
}

std::optional<WallTime> Room::next_lapse() const {
  const auto* first = book_.members.first_to_lapse();
  return first ? std::optional(first->lease_end) : std::nullopt;
}

void Room::renew(const Context& context, const chat::Speaker& who) {
  book_.members.renew(who.name, context.time + book_.rules.lease);
}

// ---- speaking ---------------------------------------------------------------------------------------------------

RoomReply Room::on(const Context& context, const chat::Say& say, Events& events) {
  if (auto objection = check(book_, context, say)) return refuse(say.who, *std::move(objection));
  book_.pace.spend(say.who.person, book_.rules, context.time, 2 * book_.most_members());
  renew(context, say.who);
  const auto number = tell(context, LineKind::said, say.who.name, say.text, events);
  return done(say.who, number, "said in " + book_.name);
}

void Room::announce(const Context& context, LineKind kind, std::string text, Events& events) {
  tell(context, kind, std::string(chat::kAuctioneer), std::move(text), events);
}

void Room::tell_serving(const Context& context, const Serving& serving, Events& events) {
  tell(context, LineKind::serving, {}, {}, events, serving.leader);
}

std::uint64_t Room::tell(const Context& context, LineKind kind, std::string who, std::string text, Events& events,
                         Uid node) {
  chat::Event event{chat::Said{book_.name, {}}};
  auto& line = std::get<chat::Said>(event).line;
  line.kind = kind;
  line.who = std::move(who);
  line.text = std::move(text);
  line.node = node;
  book_.lines.place(context, line);
  const auto number = line.number;
  events.push_back({wire::encode_any(event), book_.topic});
  book_.lines.keep(std::move(line), book_.rules.keep);
  return number;
}

// ---- moderating -------------------------------------------------------------------------------------------------

RoomReply Room::on(const Context& context, const chat::Invite& invite, Events& events) {
  if (auto objection = check(book_, context, invite)) return refuse(invite.who, *std::move(objection));
  renew(context, invite.who);
  auto& standing = book_.standing;
  const bool is_new = invite.invited ? standing.invite(invite.name) : standing.uninvite(invite.name);
  const std::string state = invite.name + (invite.invited ? " is invited to " : " is not invited to ") + book_.name;
  if (!is_new) return done(invite.who, 0, state + ", as before");
  const auto number =
      note(context, invite.who, (invite.invited ? "invites " : "withdraws the invitation of ") + invite.name, events);
  if (invite.invited)
    events.push_back({wire::encode_any(chat::Event{chat::Invited{book_.name, invite.who.name, invite.name}}),
                      chat::topic_of_invitations(invite.name)});
  return done(invite.who, number, state);
}

RoomReply Room::on(const Context& context, const chat::Mute& mute, Events& events) {
  if (auto objection = check(book_, context, mute)) return refuse(mute.who, *std::move(objection));
  renew(context, mute.who);
  const auto& person = book_.members.find(mute.name)->person;
  if (mute.length > Duration::zero()) {
    book_.standing.mute(person, context.time + mute.length, context.time);
    const std::string what = mute.name + " for " + in_words(mute.length);
    return done(mute.who, note(context, mute.who, "mutes " + what, events), "muted " + what);
  }
  if (!book_.standing.unmute(person, context.time))
    return done(mute.who, 0, mute.name + " may speak in " + book_.name + ", as before");
  return done(mute.who, note(context, mute.who, "lets " + mute.name + " speak again", events),
              mute.name + " may speak in " + book_.name + " again");
}

RoomReply Room::on(const Context& context, const chat::Appoint& appoint, Events& events) {
  if (auto objection = check(book_, context, appoint)) return refuse(appoint.who, *std::move(objection));
  renew(context, appoint.who);
  const auto& person = book_.members.find(appoint.name)->person;
  const bool is_new = appoint.moderator ? book_.standing.appoint(person) : book_.standing.dismiss(person);
  const std::string state = appoint.name + (appoint.moderator ? " moderates " : " does not moderate ") + book_.name;
  if (!is_new) return done(appoint.who, 0, state + ", as before");
  std::string notice = appoint.moderator ? "makes " + appoint.name + " a moderator"
                                         : worded(released::kDismisses, "removes {0} as a moderator", {appoint.name});
  return done(appoint.who, note(context, appoint.who, std::move(notice), events), state);
}

RoomReply Room::on(const Context& context, const chat::SetRules& set, Events& events) {
  if (auto objection = check(book_, context, set)) return refuse(set.who, *std::move(objection));
  const bool is_new = set.rules != book_.rules;
  if (is_new) {
    book_.rules = set.rules;
    book_.pace.begin_anew();
    book_.lines.keep(book_.rules.keep);
    book_.members.cap(context.time + book_.rules.lease);
  }
  renew(context, set.who);
  const auto number = is_new ? note(context, set.who, "sets the rules: " + in_words(book_.rules), events) : 0;
  return done(set.who, number, "the rules of " + book_.name + ": " + in_words(book_.rules));
}

std::uint64_t Room::note(const Context& context, const chat::Speaker& who, std::string text, Events& events) {
  return tell(context, LineKind::notice, who.name, std::move(text), events);
}

// ---- replies and answers ----------------------------------------------------------------------------------------

RoomReply Room::reply(const chat::Speaker& who) const {
  RoomReply reply;
  reply.room = book_.name;
  const bool inside = book_.members.has(who);
  if (inside) reply.topic = book_.topic;
  if (!inside && book_.by_invitation) return reply;
  reply.present = book_.members.size();
  reply.rules = book_.rules;
  return reply;
}

RoomReply Room::done(const chat::Speaker& who, std::uint64_t number, std::string message) const {
  RoomReply done = reply(who);
  done.number = number;
  done.message = std::move(message);
  return done;
}

RoomReply Room::refuse(const chat::Speaker& who, RoomObjection objection) const {
  RoomReply refused = reply(who);
  refused.verdict = objection.verdict;
  refused.message = std::move(objection.message);
  refused.wait = objection.wait;
  return refused;
}

chat::Answer Room::state(const chat::AskRoom& ask, const Serving& serving) const {
  if (book_.by_invitation && !book_.members.has(ask.who))
    return chat::NoRoom{chat::Verdict::not_present,
                        "room " + book_.name + " is private; join it to see its members and messages"};
  chat::RoomState state;
  state.room = book_.name;
  state.rules = book_.rules;
  state.present = book_.members.size();
  for (const auto& [name, member] : book_.members.by_name()) {
    if (state.members.size() == chat::kPage) break;
    // A question has no time of its own; the last line's is the latest that the room knows of.
    const auto muted_until = book_.standing.muted_until(member.person, book_.lines.last_time());
    state.members.push_back(
        {name, member.since, book_.standing.moderates(member.person), muted_until.value_or(WallTime{})});
  }
  state.leader = serving.leader;
  state.since = serving.since;
  state.serving = serving.nodes;
  state.last = book_.lines.last();
  state.lines = book_.lines.latest(ask.lines);
  state.topic = book_.topic;
  return state;
}

std::optional<chat::RoomBrief> Room::brief(const chat::Speaker& who) const {
  const bool inside = book_.members.has(who.person);
  const bool invited = !inside && book_.by_invitation && book_.standing.is_invited(who.name);
  if (book_.by_invitation && !inside && !invited) return {};
  return chat::RoomBrief{book_.name, book_.members.size(), invited, book_.lines.last_time()};
}

}  // namespace gavel
