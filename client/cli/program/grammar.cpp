#include "client/cli/program/grammar.hpp"

#include "client/cli/commands.hpp"
#include "client/cli/house/sale/moves.hpp"
#include "client/cli/house/sale/preparation.hpp"
#include "client/cli/program/confirmations.hpp"
#include "client/cli/program/help.hpp"

namespace gavel::cli {
namespace {

/// For the nouns that no other file declares.
args::Command& add_noun(args::Command& app, const char* name, const char* description) {
  return *app.add_subcommand(name, description)->require_subcommand(1);
}

void add_auction_noun(args::Command& app, Context& context) {
  args::Command& auction = add_noun(app, "auction",
                                    "Sell single items by auction\n\n"
                                    "Examples:\n"
                                    "  gavel auction item add \"A lamp\" --start 20.00 --id lot-7\n"
                                    "  gavel auction start lot-7 --duration 5m\n"
                                    "  gavel bid lot-7 25.00\n"
                                    "  gavel auction result lot-7");
  for (const auto add : {add_auction_commands, add_presence_commands, add_like_commands, add_item_commands})
    add(auction, context);
}

void add_shop_noun(args::Command& app, Context& context) {
  args::Command& shop = add_noun(app, "shop",
                                 "Buy and sell at fixed prices\n\n"
                                 "Examples:\n"
                                 "  gavel shop add \"A lamp\" --category Lamps --price 25 --units 3\n"
                                 "  gavel shop search lamps\n"
                                 "  gavel shop cart add 7 2\n"
                                 "  gavel shop buy");
  for (const auto add : {add_buyer_commands, add_seller_commands, add_cancel_command}) add(shop, context);
}

void add_cluster_noun(args::Command& app, Context& context) {
  args::Command& cluster = add_noun(app, "cluster",
                                    "Inspect, maintain and back up the cluster\n\n"
                                    "Examples:\n"
                                    "  gavel cluster nodes\n"
                                    "  gavel cluster drain n3\n"
                                    "  gavel cluster backup --to backup.gavel");
  for (const auto add :
       {add_status_command, add_health_command, add_node_commands, add_members_command, add_ring_command,
        add_find_command, add_operator_commands, add_log_level_command, add_replicas_command, add_verify_command,
        add_backup_commands, add_restore_command, add_keygen_command, add_house_command, add_use_command,
        add_sync_time_command, add_machine_commands, add_recover_command})
    add(cluster, context);
}

void add_load_noun(args::Command& app, Context& context) {
  args::Command& load = add_noun(app, "load",
                                 "Generate test load\n\n"
                                 "Examples:\n"
                                 "  gavel load bids lot-7 --bidders 3 --duration 10s\n\n"
                                 "The bids, messages and likes are real. Do not use these commands in production.");
  for (const auto add : {add_bidders_command, add_talkers_command, add_likers_command}) add(load, context);
}

/// Gives the options of all commands the same names for the same things.
void unify_options(args::Command& command, Context& context) {
  offer_yes(command, context);
  offer_despite(command, context);
  for (args::Option* option : command.get_options()) {
    if (option->check_lname("accept") && option->get_type_name().empty()) option->add_name("yes");
    if (option->check_lname("yes")) option->add_name("y");
    if (option->check_lname("follow")) option->add_name("f");
  }
  for (args::Command* below : command.subcommands()) unify_options(*below, context);
}

}  // namespace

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
  for (const auto add : {add_bid_commands, add_status_command, add_health_command, add_auction_noun, add_sale_commands,
                         add_ledger_commands, add_account_commands, add_room_commands, add_shop_noun, add_cluster_noun,
                         add_files_commands, add_mail_commands, add_load_noun})
    add(app, context);
  for (const auto add : {add_say_commands, add_chat_command}) add(*app.find_subcommand("room"), context);
  for (const auto add : {add_whoami_command, add_staff_log_command}) add(*app.find_subcommand("account"), context);
  // These add to several nouns.
  for (const auto add :
       {add_listing_commands, add_move_commands, add_site_commands, add_person_commands, add_preparation_commands})
    add(app, context);
  unify_options(app, context);
  confirm_before_running(app, context);
}

}  // namespace gavel::cli
