#include "client/cli/program/help.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <sstream>

#include "client/cli/commands.hpp"
#include "client/cli/program/grammar.hpp"
#include "common/base/version.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kHelpWidth = 80;
/// tools/package/from_help.py expects descriptions to begin in this column.
constexpr std::size_t kHelpIndent = 30;

struct OverviewLine {
  const char* name;
  const char* summary;
  bool is_noun = false;
};
constexpr auto kOverview = std::to_array<OverviewLine>({
    {"serve", "Run a complete auction house from one folder"},
    {"bid", "Bid in an auction, or on a lot of a sale"},
    {"watch", "Follow an auction, a sale or the cluster"},
    {"status", "Show nodes, groups and leaders"},
    {"health", "Check the cluster and list its problems"},
    {"login", "Log in to an account"},
    {"logout", "Log out"},
    {"shell", "Run commands interactively, with live events"},
    {"unwatch", "Stop following an auction"},
    {"unchat", "Leave a chat room"},
    {"version", "Print the version"},
    {"help", "Show the help of a command"},
    {"completion", "Print a completion script for bash, zsh or fish"},
    {"auction", "Sell single items by auction", true},
    {"sale", "Run a sale of many lots, or take part in one", true},
    {"lot", "Show and manage the lots of a sale", true},
    {"ledger", "Manage tax, settlements, payouts and pickups", true},
    {"account", "Manage accounts, roles and limits", true},
    {"person", "Manage the records of bidders and consignors", true},
    {"room", "Chat, and moderate chat rooms", true},
    {"shop", "Buy and sell at fixed prices", true},
    {"cluster", "Inspect, maintain and back up the cluster", true},
    {"files", "Manage the file store for photographs", true},
    {"mail", "Inspect the mail queue, and choose your e-mail", true},
    {"load", "Generate test load", true},
});

/// `text` in lines that fit the screen when each begins in column `indent`.
std::string wrapped_help(const std::string& text, std::size_t indent) {
  std::string out;
  std::size_t column = indent;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    if (column > indent && column + 1 + width_of(word) > kHelpWidth) {
      out.append("\n").append(indent, ' ');
      column = indent;
    } else if (column > indent) {
      out += ' ';
      ++column;
    }
    out += word;
    column += width_of(word);
  }
  return out + '\n';
}

std::string help_entry(const std::string& typed, const std::string& meaning) {
  std::string line = "  " + typed;
  if (line.size() + 2 > kHelpIndent)
    line.append("\n").append(kHelpIndent, ' ');
  else
    line.resize(kHelpIndent, ' ');
  return line + wrapped_help(meaning, kHelpIndent);
}

std::string help_list(const std::string& heading, const std::string& entries) {
  return entries.empty() ? "" : "\n" + heading + ":\n" + entries;
}

/// Indented lines are examples, and stay as they are.
std::string wrapped_description(const std::string& description) {
  std::string out;
  std::istringstream lines(description);
  for (std::string line; std::getline(lines, line);) out += line.starts_with(' ') ? line + '\n' : wrapped_help(line, 0);
  return out;
}

std::string option_entry(const args::Option& option) {
  std::vector<std::string> names;
  for (const std::string& name : option.get_snames()) names.push_back("-" + name);
  for (const std::string& name : option.get_lnames()) names.push_back("--" + name);
  std::string typed = option.get_positional() ? option.get_name() : joined(names, ",");
  if (!option.get_positional() && option.takes_value()) {
    const std::string type = option.get_type_name();
    const std::string kind = type.starts_with("HOST:PORT") ? "HOST:PORT" : type.substr(0, type.find(':'));
    typed += " " + (option.check_lname("duration") ? "DURATION" : kind == "UINT" || kind == "FLOAT" ? "N" : kind);
  }
  std::vector<std::string> notes;
  if (const auto choices = choices_of(option); !choices.empty() && !option.check_lname("output"))
    notes.push_back("one of: " + joined(choices));
  if (option.get_required() && !option.get_positional()) notes.emplace_back("required");
  if (!option.get_default_str().empty()) notes.push_back("default: " + option.get_default_str());
  if (!option.get_envname().empty()) notes.push_back("$" + option.get_envname());
  return help_entry(typed, option.get_description() + (notes.empty() ? "" : " (" + joined(notes, "; ") + ")"));
}

/// The global options that change what the command at `path` does.
std::set<std::string> relevant_global_options(const std::string& path) {
  if (path == "help" || path == "completion") return {};
  if (path == "version" || path == "cluster keygen" || path == "serve" || path == "cluster invite") return {"--output"};
  if (path == "lot receipt verify") return {"--key", "--output"};
  if (path == "cluster use")
    return {"--node", "--key", "--output", "--timeout", "--beacon-port", "--beacon-address", "--beacon-interface"};
  if (path == "cluster find")
    return {"--cluster", "--key", "--output", "--beacon-port", "--beacon-address", "--beacon-interface"};
  std::set<std::string> names{"--cluster", "--node", "--key", "--output", "--timeout"};
  const bool operates = path == "status" || path == "health" ||
                        (path.starts_with("cluster ") && path != "cluster report" && path != "cluster settings");
  if (!operates && !path.starts_with("load ")) names.insert("--as");
  return names;
}

std::string option_entries(const args::Command& command, bool positional) {
  std::string entries;
  for (const args::Option* option : command.get_options())
    if (option->get_positional() == positional) entries += option_entry(*option);
  return entries;
}

std::string command_entries(const args::Command& command) {
  std::string entries;
  for (const args::Command* below : command.subcommands()) {
    const std::string about = below->get_description();
    entries += help_entry(below->get_name(), about.substr(0, about.find('\n')));
  }
  return entries;
}

std::string overview_entries(const args::Command& app) {
  std::string commands;
  std::string nouns;
  for (const OverviewLine& line : kOverview)
    if (find_command(app, {line.name}) != nullptr)
      (line.is_noun ? nouns : commands) += help_entry(line.name, line.summary);
  return help_list("Common commands", commands) + help_list("Command groups (gavel NOUN VERB)", nouns);
}

std::string global_options_of(const args::Command& command) {
  if (command.get_parent() == nullptr || !command.subcommands().empty()) return {};
  const args::Command* app = &command;
  while (app->get_parent() != nullptr) app = app->get_parent();
  const auto relevant = relevant_global_options(path_of(command));
  std::string entries;
  for (const args::Option* option : app->get_options())
    if (relevant.contains(option->get_name())) entries += option_entry(*option);
  return entries;
}

void print_help(const args::Command& app, const std::vector<std::string>& path) {
  const std::string program = app.get_name().empty() ? "" : app.get_name() + " ";  // none within the shell
  const args::Command* command = find_command(app, path);
  if (command == nullptr) {
    std::vector<std::string> known = path;
    std::string unknown;
    while (find_command(app, known) == nullptr) {
      unknown = known.back();
      known.pop_back();
    }
    const std::string wrong = unknown_command(*find_command(app, known), unknown);
    fail_with(Exit::usage, wrong.ends_with('?') ? wrong : wrong + "; see " + program + "help");
  }
  std::cout << help_page(*command, command->path());
}

}  // namespace

std::string help_page(const args::Command& command, const std::string& path) {
  std::string page = wrapped_description(command.get_description()) + "\n" + command.usage(path);
  page += help_list("Positionals", option_entries(command, true));
  page += command.get_parent() == nullptr ? overview_entries(command) : help_list("Commands", command_entries(command));
  page += help_list("Options", option_entries(command, false));
  page += help_list("Global options", global_options_of(command));
  return command.get_footer().empty() ? page : page + "\n" + wrapped_description(command.get_footer());
}

void add_help_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("help",
                                     "Show the help of a command\n\n"
                                     "Examples:\n"
                                     "  gavel help bid\n"
                                     "  gavel help sale import");
  auto* path = app.keep<std::vector<std::string>>();
  command->add_option("COMMAND", *path, "The command (default: list all commands)");
  command->callback(context.deferred([&app, path] { print_help(app, *path); }));
}

void add_version_command(args::Command& app, Context& context) {
  app.add_subcommand("version", "Print the version\n\nExamples:\n  gavel version\n  gavel version -o json")
      ->callback(context.deferred([&context] {
        context.output().record({{"version", kVersion}}, std::string("gavel ") + kVersion);
      }));
}

}  // namespace gavel::cli
