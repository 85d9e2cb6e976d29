#include "client/cli/program/grammar.hpp"

#include <algorithm>
#include <array>

#include "client/cli/commands.hpp"
#include "client/cli/program/confirmations.hpp"
#include "client/cli/program/help.hpp"
#include "client/cli/sale/moves.hpp"
#include "client/cli/sale/preparation.hpp"

namespace gavel::cli {
namespace {

/// In the order of the help.
constexpr auto kSpellings = std::to_array<Spelling>({
    {"auction list", "auctions"},
    {"auction start", "start"},
    {"auction show", "show"},
    {"auction result", "result"},
    {"auction history", "history"},
    {"auction join", "join"},
    {"auction leave", "leave"},
    {"auction like", "like"},
    {"auction likes", "likes"},
    {"auction item", "items"},
    {"sale mine", "mine"},
    {"sale view", "view"},
    {"sale clerk", "clerk"},
    {"sale audit", "audit"},
    {"lot receipt", "receipt"},
    {"account whoami", "whoami"},
    {"room list", "rooms"},
    {"room show", "who"},
    {"room chat", "chat"},
    {"room say", "say"},
    {"shop search", "buyer search"},
    {"shop show", "buyer item"},
    {"shop cart", "buyer cart"},
    {"shop buy", "buyer purchase"},
    {"shop pay", "buyer pay"},
    {"shop purchases", "buyer purchases"},
    {"shop feedback", "buyer feedback"},
    {"shop rating", "seller rating"},
    {"shop add", "seller register"},
    {"shop list", "seller items"},
    {"shop price", "seller price"},
    {"shop units", "seller units"},
    {"shop sales", "seller sales"},
    {"cluster status", "status"},
    {"cluster health", "health"},
    {"cluster nodes", "servers"},
    {"cluster clients", "clients"},
    {"cluster members", "members"},
    {"cluster ring", "ring"},
    {"cluster find", "find"},
    {"cluster report", "report"},
    {"cluster drain", "drain"},
    {"cluster undrain", "undrain"},
    {"cluster remove", "remove"},
    {"cluster transfer-leader", "transfer-leader"},
    {"cluster log-level", "log-level"},
    {"cluster replicas", "replicas"},
    {"cluster verify", "verify"},
    {"cluster backup", "backup"},
    {"cluster restore", "restore"},
    {"cluster keygen", "keygen"},
    {"cluster settings", "house"},
    {"load bids", "bidders"},
    {"load chat", "talkers"},
    {"load likes", "likers"},
});

/// The nouns that no other file declares.
struct Noun {
  const char* name;
  const char* description;
};
constexpr auto kNewNouns = std::to_array<Noun>({
    {"auction",
     "Sell single items by auction\n\n"
     "Examples:\n"
     "  gavel auction item add \"A lamp\" --start 20.00 --id lot-7\n"
     "  gavel auction start lot-7 --duration 5m\n"
     "  gavel bid lot-7 25.00\n"
     "  gavel auction result lot-7"},
    {"shop",
     "Buy and sell at fixed prices\n\n"
     "Examples:\n"
     "  gavel shop add \"A lamp\" --category Lamps --price 25 --units 3\n"
     "  gavel shop search lamps\n"
     "  gavel shop cart add 7 2\n"
     "  gavel shop buy"},
    {"cluster",
     "Inspect, maintain and back up the cluster\n\n"
     "Examples:\n"
     "  gavel cluster nodes\n"
     "  gavel cluster drain n3\n"
     "  gavel cluster backup --to backup.gavel"},
    {"load",
     "Generate test load\n\n"
     "Examples:\n"
     "  gavel load bids lot-7 --bidders 3 --duration 10s\n\n"
     "The bids, messages and likes are real. Do not use these commands in production."},
});

void declare_released_commands(args::Command& app, Context& context) {
  for (const auto declare :
       {add_item_commands,    add_auction_commands, add_bid_commands,      add_chat_command,      add_say_commands,
        add_room_commands,    add_like_commands,    add_sale_commands,     add_account_commands,  add_house_command,
        add_seller_commands,  add_buyer_commands,   add_status_command,    add_health_command,    add_ring_command,
        add_find_command,     add_node_commands,    add_operator_commands, add_log_level_command, add_members_command,
        add_replicas_command, add_verify_command,   add_backup_commands,   add_restore_command,   add_bidders_command,
        add_talkers_command,  add_likers_command,   add_keygen_command})
    declare(app, context);
}

/// The first word, and the second if there is one.
std::pair<std::string_view, std::string_view> split_path(std::string_view path) {
  const auto space = path.find(' ');
  return {path.substr(0, space), space == std::string_view::npos ? "" : path.substr(space + 1)};
}

/// Moves one command from its released place in `spare` to its noun in `app`.
void place_under_noun(args::Command& app, args::Command& spare, const Spelling& spelling) {
  const auto [noun, verb] = split_path(spelling.current);
  const auto [first, second] = split_path(spelling.released);
  args::Command* command = spare.find_subcommand(first);
  app.find_subcommand(noun)->adopt(second.empty() ? *command : *command->find_subcommand(second), verb);
}

/// Gives the options of all commands the same names for the same things.
void unify_options(args::Command& command, Context& context) {
  offer_yes(command, context);
  for (args::Option* option : command.get_options()) {
    if (option->get_lnames() == std::vector{std::string(kHiddenOptionName)})
      option->add_name(option->get_type_name().starts_with("NAME") ? "bidder" : "duration");
    if (option->check_lname("accept") && option->get_type_name().empty()) option->add_name("yes");
    if (option->check_lname("yes")) option->add_name("y");
    if (option->check_lname("follow")) option->add_name("f");
  }
  for (args::Command* below : command.subcommands()) unify_options(*below, context);
}

std::string respelled(const std::string& path, std::string_view Spelling::*from, std::string_view Spelling::*to) {
  for (const Spelling& one : kSpellings)
    if ((path + " ").starts_with(std::string(one.*from) + " "))
      return std::string(one.*to) + path.substr((one.*from).size());
  return path;
}

}  // namespace

std::span<const Spelling> spellings() { return kSpellings; }

std::string current_spelling(const std::string& path) {
  return respelled(path, &Spelling::released, &Spelling::current);
}

std::string released_spelling(const std::string& path) {
  return respelled(path, &Spelling::current, &Spelling::released);
}

std::string path_of(const args::Command& command) {
  std::string path;
  for (const args::Command* at = &command; at->get_parent() != nullptr; at = at->get_parent())
    path.insert(0, path.empty() ? at->get_name() : at->get_name() + " ");
  return path;
}

std::string first_argument(const args::Command& command) {
  for (const args::Option* option : command.get_options())
    if (option->get_positional()) return option->results().empty() ? "" : option->results().front();
  return {};
}

const args::Command* find_command(const args::Command& app, const std::vector<std::string>& path) {
  const args::Command* at = &app;
  for (const std::string& name : path)
    if (at != nullptr) at = at->find_subcommand(name);
  return at;
}

void add_commands(args::Command& app, Context& context) {
  app.formatter(help_page);
  app.set_help_flag("-h,--help", "Show this help");
  declare_released_commands(app, context);
  add_files_commands(app, context);
  add_mail_commands(app, context);
  add_ledger_commands(app, context);
  for (const Noun& noun : kNewNouns) app.add_subcommand(noun.name, noun.description)->require_subcommand(1);

  // A command has one parent, so the second spelling needs a second declaration.
  args::Command& spare = *app.keep<args::Command>();
  spare.require_subcommand(1)->fallthrough();
  spare.set_help_flag("-h,--help", "Show this help");
  declare_released_commands(spare, context);
  for (const Spelling& spelling : kSpellings) place_under_noun(app, spare, spelling);
  add_cancel_command(*app.find_subcommand("shop"), context);
  add_listing_commands(app, context);
  add_move_commands(app, context);
  add_staff_log_command(*app.find_subcommand("account"), context);
  add_use_command(*app.find_subcommand("cluster"), context);
  add_sync_time_command(*app.find_subcommand("cluster"), context);
  add_machine_commands(*app.find_subcommand("cluster"), context);
  add_recover_command(*app.find_subcommand("cluster"), context);
  add_site_commands(app, context);
  add_person_commands(app, context);
  add_preparation_commands(app, context);

  for (args::Command* command : app.subcommands())
    if (!is_in_overview(command->get_name())) command->hide();
  unify_options(app, context);
  confirm_before_running(app, context);
}

}  // namespace gavel::cli
