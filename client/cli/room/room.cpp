// room: private rooms, and what moderators do in any.
#include "client/cli/commands.hpp"
#include "client/remote/chat_rows.hpp"
#include "client/remote/chat_secret.hpp"
#include "client/remote/rooms.hpp"

namespace gavel::cli {
namespace {

void open_room(Context& context, const std::string& room) {
  need(check_private_room_name(room));
  const auto who = need(own_speaker(context.cluster()));
  const auto place = need(find_room(context.cluster(), room, true));
  const auto reply = need(require_in_room(context.cluster(), place, chat::OpenRoom{room, who, draw_secret()}));
  context.output().record({{"room", room}, {"who", who.name}, {"present", reply.present}},
                          "created room " + room + " with you as its moderator; invite users with: gavel room invite " +
                              room + " NAME\njoin it with: gavel room chat " + room);
}

struct RoomOptions {
  std::string room, name, length = "10m", pace, lease;
  std::optional<std::uint32_t> keep, bytes, burst;
  bool off = false;
};

using MakeCommand = chat::Command (*)(const RoomOptions&, const chat::Speaker&);

/// What a moderator does to somebody.
void moderate(Context& context, const RoomOptions& options, MakeCommand make) {
  need(check_room_name(options.room));
  need(check_member_name(options.name));
  const auto who = need(own_speaker(context.cluster()));
  const auto command = make(options, who);
  const auto place = need(find_room(context.cluster(), options.room, false));
  const auto reply = need(do_within_room(context.cluster(), place, who, command)).value;
  if (reply.verdict != chat::Verdict::done) fail_with(refusal_of(reply.verdict, reply.message));
  context.output().record(
      {{"room", place.room}, {"name", options.name}, {"number", reply.number}, {"message", reply.message}},
      harmless(reply.message));
}

void rules(Context& context, const RoomOptions& options) {
  const auto who = need(own_speaker(context.cluster()));
  chat::RoomRules changed;
  const bool changes =
      options.keep || options.bytes || options.burst || !options.pace.empty() || !options.lease.empty();
  if (!options.pace.empty()) changed.pace = duration_option("--pace", options.pace);
  if (!options.lease.empty()) changed.lease = duration_option("--lease", options.lease);
  const auto place = need(find_room(context.cluster(), options.room, changes && options.room == chat::kLobby));
  auto now = need(look_into_room(context.cluster(), place, who, 0)).value.rules;
  if (changes) {
    if (options.pace.empty()) changed.pace = now.pace;
    if (options.lease.empty()) changed.lease = now.lease;
    changed.keep = options.keep.value_or(now.keep);
    changed.bytes = options.bytes.value_or(now.bytes);
    changed.burst = options.burst.value_or(now.burst);
    chat::SetRules set{place.room, who, changed};
    set.seen = now;
    const auto reply = need(do_within_room(context.cluster(), place, who, set)).value;
    if (reply.verdict != chat::Verdict::done) fail_with(refusal_of(reply.verdict, reply.message));
    now = changed;
  }
  context.output().record(row(place.room, now), describe(place.room, now));
}

void add_moderating(args::Command& room, Context& context, const std::string& name, const std::string& about,
                    const std::string& example, MakeCommand make) {
  auto* command = room.add_subcommand(name, about + "\n\nExamples:\n  gavel room " + example);
  auto* options = room.keep<RoomOptions>();
  command->add_option("ROOM", options->room, "lobby, an auction or sale ID, or @name")->required();
  command->add_option("NAME", options->name, "The user")->required();
  if (name == "mute")
    command->add_option("--duration", options->length, "Mute the user for this long")->capture_default_str();
  if (name == "moderator") command->add_flag("--off", options->off, "Remove the user as a moderator");
  command->callback(context.deferred([&context, options, make] { moderate(context, *options, make); }));
}

void add_rules(args::Command& room, Context& context) {
  auto* command = room.add_subcommand("rules",
                                      "Show or change a room's limits\n\n"
                                      "Examples:\n"
                                      "  gavel room rules lobby\n"
                                      "  gavel room rules @friends --keep 500 --pace 200ms");
  auto* options = room.keep<RoomOptions>();
  command->add_option("ROOM", options->room, "lobby, an auction or sale ID, or @name")->required();
  command->add_option("--keep", options->keep, "Keep this many messages as history, at most 1000");
  command->add_option("--bytes", options->bytes, "Limit a message to this many bytes, at most 4096");
  command->add_option("--burst", options->burst,
                      "Allow this many messages in a row before --pace applies, at most 1000");
  command->add_option("--pace", options->pace, "Allow one message in this time, such as 500ms; 0s removes the limit")
      ->type_name("DURATION");
  command->add_option("--lease", options->lease, "Remove a member whose client is silent for this long, such as 90s")
      ->type_name("DURATION");
  command->callback(context.deferred([&context, options] { rules(context, *options); }));
}

}  // namespace

void add_room_commands(args::Command& app, Context& context) {
  auto* room = app.add_subcommand("room",
                                  "Chat, and moderate chat rooms\n\n"
                                  "Examples:\n"
                                  "  gavel room chat lobby\n"
                                  "  gavel room add @friends\n"
                                  "  gavel room invite @friends ben\n"
                                  "  gavel room mute lobby eve --duration 10m");
  room->require_subcommand(1);
  for (const std::string verb : {"open", "add"}) {
    const std::string about = verb == "add" ? "Create a private room" : "Create a private room (same as add)";
    auto* open = room->add_subcommand(verb, about + "\n\nExamples:\n  gavel room " + verb + " @friends");
    auto* name = app.keep<std::string>();
    open->add_option("ROOM", *name, "The room's name, starting with @")->required();
    open->callback(context.deferred([&context, name] { open_room(context, *name); }));
  }
  add_moderating(*room, context, "invite", "Invite a user to a private room", "invite @friends ben",
                 [](const RoomOptions& o, const chat::Speaker& who) -> chat::Command {
                   return chat::Invite{o.room, who, o.name, true};
                 });
  add_moderating(*room, context, "uninvite", "Revoke an invitation; a user already in the room stays",
                 "uninvite @friends ben", [](const RoomOptions& o, const chat::Speaker& who) -> chat::Command {
                   return chat::Invite{o.room, who, o.name, false};
                 });
  add_moderating(*room, context, "mute", "Mute a user for a time", "mute lobby eve --duration 10m",
                 [](const RoomOptions& o, const chat::Speaker& who) -> chat::Command {
                   const auto length = duration_option("--duration", o.length);
                   if (length == Duration::zero())
                     fail_with(Exit::usage, "--duration must be above 0; to end a mute, run: gavel room unmute");
                   return chat::Mute{o.room, who, o.name, length};
                 });
  add_moderating(*room, context, "unmute", "Unmute a user", "unmute lobby eve",
                 [](const RoomOptions& o, const chat::Speaker& who) -> chat::Command {
                   return chat::Mute{o.room, who, o.name, {}};
                 });
  add_moderating(*room, context, "moderator", "Make a member of the room a moderator", "moderator lobby ann",
                 [](const RoomOptions& o, const chat::Speaker& who) -> chat::Command {
                   return chat::Appoint{o.room, who, o.name, !o.off};
                 });
  add_rules(*room, context);
}

}  // namespace gavel::cli
