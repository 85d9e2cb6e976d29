// chat: talk in a room.
#include "client/cli/commands.hpp"
#include "client/cli/room/conversation.hpp"

namespace gavel::cli {
namespace {

void chat_in(Context& context, const ChatOptions& options) {
  need(check_room_name(options.room));
  if (context.rooms) {
    need(context.rooms->enter(options.room, options.history));
    return;
  }
  context.settings.stays = true;
  Conversation(context, options).run();
}

}  // namespace

void add_chat_command(args::Command& room, Context& context) {
  auto* command =
      room.add_subcommand("chat",
                          "Chat interactively in a room\n\n"
                          "Examples:\n"
                          "  gavel room chat lobby --as ann\n"
                          "  gavel room chat lot-7       the room of an auction\n"
                          "  gavel room chat @friends    a private room\n"
                          "  gavel room chat lobby --history 50 -o jsonl < messages.txt\n\n"
                          "Press Enter to send a message, and Ctrl-D to leave. Type /help for more commands.");
  auto* options = room.keep<ChatOptions>();
  command->add_option("ROOM", options->room, "lobby, an auction or sale ID, or @name")->required();
  command->add_option("--history", options->history, "Show this many earlier messages")
      ->check(args::Range(0U, chat::kMostKept).description(""))
      ->capture_default_str();
  command->callback(context.deferred([&context, options] { chat_in(context, *options); }));
}

}  // namespace gavel::cli
