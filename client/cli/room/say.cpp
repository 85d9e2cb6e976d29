// say, who, rooms: what is said and looked up in rooms by a program that does not stay.
#include "client/cli/commands.hpp"
#include "client/remote/chat_rows.hpp"
#include "client/remote/rooms.hpp"

namespace gavel::cli {
namespace {

void say(Context& context, const std::string& room, const std::vector<std::string>& words) {
  need(check_room_name(room));
  const std::string text = joined(words, " ");
  if (text.find_first_not_of(' ') == std::string::npos)
    fail_with(Exit::usage, "cannot send the message: TEXT is empty");
  const auto who = need(own_speaker(context.cluster()));
  const auto place = need(find_room(context.cluster(), room, room == chat::kLobby));
  // In a room that the user has entered, the message itself appears in place of the confirmation.
  const bool appears =
      context.on_own_event && context.output().for_people() && context.rooms->find(place.room) != nullptr;
  if (!appears) context.skip_echo({{"event", "chat"}, {"room", place.room}, {"text", text}});
  const auto told = need(do_within_room(context.cluster(), place, who, chat::Say{place.room, who, text}));
  const auto& reply = told.value;
  if (reply.verdict != chat::Verdict::done) fail_with(refusal_of(reply.verdict, reply.message));
  if (appears) return;
  context.output().record({{"room", place.room},
                           {"number", reply.number},
                           {"who", who.name},
                           {"text", text},
                           {"slot", told.outcome.slot.value},
                           {"session", told.outcome.session.value},
                           {"request", told.outcome.number.value}},
                          "sent message " + std::to_string(reply.number) + " to " + harmless(place.room));
}

void who_is_in(Context& context, const std::string& room) {
  const auto who = need(own_speaker(context.cluster()));
  const auto place = need(find_room(context.cluster(), room, false));
  const auto state = need(look_into_room(context.cluster(), place, who, 0)).value;
  const Names names = need(context.cluster().names());
  Output output = context.output();
  if (!output.for_people()) return output.record(row(state, names), "");
  if (state.present > 0) output.list(members_of_room(state));
  output.text(describe(state, names));
}

// ---- which rooms there are ------------------------------------------------------------------------------------------

Row brief_row(const chat::RoomBrief& brief, const std::string& what) {
  return {{"room", brief.room},
          {"what", brief.invited ? what + ", you are invited" : what},
          {"present", brief.present},
          {"invited", brief.invited},
          {"last", brief.last == WallTime{} ? Row() : Row(iso(brief.last))}};
}

void list_rooms(Context& context) {
  Cluster& cluster = context.cluster();
  const auto who = need(own_speaker(context.cluster()));
  Section section{
      "rooms", {{"room", "ROOM"}, {"what", "WHAT"}, {"present", "PRESENT"}, {"last", "LAST LINE", moment_in}}, {}, ""};
  if (const auto lobby = need(cluster.standing(std::string(chat::kLobby)))) {
    for (const auto& room : need(rooms_in(cluster, lobby->group, who)).value)
      section.rows.push_back(brief_row(room, room.room == chat::kLobby ? "for everybody" : "private"));
  } else {
    section.rows.push_back(brief_row({std::string(chat::kLobby), 0, false, {}}, "for everybody, not open yet"));
  }
  for (const auto& auction : need(cluster.auctions(directory::Which::running))) {
    const auto rooms = rooms_in(cluster, auction.group, who);
    if (!rooms && rooms.error().kind == ErrorKind::interrupted) fail_with(rooms.error());
    if (!rooms)
      std::cerr << "gavel: cannot read the room of " << harmless(auction.id) << ": " << with_advice(rooms.error())
                << '\n';
    else
      for (const auto& room : rooms->value)
        section.rows.push_back(brief_row(room, "auction of " + auction.terms.title));
  }
  context.output().list(section);
}

}  // namespace

void send_chat_message(Context& context, const std::string& room, const std::string& text) {
  say(context, room, {text});
}

void add_say_commands(args::Command& rooms, Context& context) {
  auto* speak = rooms.add_subcommand("say",
                                     "Send one message to a room\n\n"
                                     "Examples:\n"
                                     "  gavel room say lobby hello everybody\n"
                                     "  gavel room say lot-7 \"is the lamp brass?\" --as ann");
  auto* room = rooms.keep<std::string>();
  auto* words = rooms.keep<std::vector<std::string>>();
  speak->add_option("ROOM", *room, "lobby, an auction or sale ID, or @name")->required();
  speak->add_option("TEXT", *words, "The message")->required();
  speak->callback(context.deferred([&context, room, words] { say(context, *room, *words); }));

  auto* present = rooms.add_subcommand("show",
                                       "Show a room's members and replicas\n\n"
                                       "Examples:\n"
                                       "  gavel room show lobby");
  present->add_option("ROOM", *room, "lobby, an auction or sale ID, or @name")->required();
  present->callback(context.deferred([&context, room] { who_is_in(context, *room); }));

  rooms
      .add_subcommand("list",
                      "List the rooms that you can join\n\n"
                      "Examples:\n"
                      "  gavel room list")
      ->callback(context.deferred([&context] { list_rooms(context); }));
}

}  // namespace gavel::cli
