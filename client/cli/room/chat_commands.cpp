#include "client/cli/room/chat_commands.hpp"

#include <array>
#include <string_view>

#include "client/cli/terminal/shell.hpp"
#include "client/print/rows.hpp"
#include "client/remote/rooms.hpp"
#include "common/base/nearest.hpp"
#include "common/base/utf8.hpp"

namespace gavel::cli {
namespace {

/// How long somebody is muted if nothing else is said.
constexpr const char* kUsualMute = "10m";

struct SlashHelp {
  std::string_view name, arguments, about;
};
constexpr std::array<SlashHelp, 8> kSlashes{{{"/who", "", "list the room's members and replicas"},
                                             {"/invite", " NAME", "invite NAME to this private room"},
                                             {"/uninvite", " NAME", "revoke the invitation"},
                                             {"/mute", " NAME [10m]", "mute NAME for this long"},
                                             {"/unmute", " NAME", "unmute NAME"},
                                             {"/moderator", " NAME", "make NAME a moderator"},
                                             {"/leave", "", "leave the room (also exit, quit or Ctrl-D)"},
                                             {"/help", "", "show this list; type // to start a message with /"}}};

const SlashHelp& slash_called(const std::string& name) {
  const std::string_view wanted = name == "/quit" || name == "/exit" ? "/leave" : std::string_view(name);
  for (const auto& one : kSlashes)
    if (one.name == wanted) return one;
  const auto meant = nearest(name, slash_names());
  fail_with(Exit::usage, "unknown command " + harmless(shortened(name)) +
                             (meant.empty() ? "" : "; did you mean " + meant + "?") +
                             " (/help lists the commands; type // to start a message with /)");
}

}  // namespace

std::string shortened(const std::string& text) {
  constexpr std::size_t kEnough = 40;
  if (text.size() <= kEnough) return text;
  return std::string(utf8_prefix(text, kEnough)) + "...";
}

std::vector<std::string> slash_names() {
  std::vector<std::string> names;
  for (const auto& one : kSlashes) names.emplace_back(one.name);
  return names;
}

std::string slash_help() {
  constexpr std::size_t kWidth = 22;
  std::string text;
  for (const auto& one : kSlashes) {
    const std::string usage = std::string(one.name) + std::string(one.arguments);
    text += (text.empty() ? "  " : "\n  ") + usage + std::string(kWidth - usage.size(), ' ') + std::string(one.about);
  }
  return text;
}

Slash read_slash_command(const std::string& line, const std::string& room, const chat::Speaker& who) {
  const auto words = split_words(line);
  if (!words) fail_with(Exit::usage, words.error().message);
  const auto& help = slash_called(words->front());
  const std::size_t least = help.arguments.empty() ? 1 : 2;
  const std::size_t most = help.name == "/mute" ? 3 : least;
  if (words->size() < least || words->size() > most)
    fail_with(Exit::usage, "usage: " + std::string(help.name) + std::string(help.arguments));
  if (help.name == "/who") return {SlashWhat::who, {}};
  if (help.name == "/leave") return {SlashWhat::leave, {}};
  if (help.name == "/help") return {SlashWhat::help, {}};
  const std::string& name = (*words)[1];
  need(check_member_name(name));
  if (help.name == "/invite" || help.name == "/uninvite")
    return {SlashWhat::command, chat::Invite{room, who, name, help.name == "/invite"}};
  if (help.name == "/moderator") return {SlashWhat::command, chat::Appoint{room, who, name, true}};
  if (help.name == "/unmute") return {SlashWhat::command, chat::Mute{room, who, name, {}}};
  const auto length = parse_duration(words->size() == 3 ? words->back() : kUsualMute);
  if (!length) fail_with(Exit::usage, length.error().message);
  return {SlashWhat::command, chat::Mute{room, who, name, *length}};
}

}  // namespace gavel::cli
