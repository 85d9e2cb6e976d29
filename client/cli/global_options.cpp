// All commands together, in the groups of the help, and the help itself.
#include <algorithm>
#include <cmath>
#include <sstream>

#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "common/base/typed_words.hpp"

namespace gavel::cli {

namespace {

/// CLI11's help, but in a list of commands each has one line; the examples stand in its own help.
class ShortList final : public CLI::Formatter {
 public:
  std::string make_subcommand(const CLI::App* command) const override {
    const std::string about = command->get_description();
    std::ostringstream out;
    CLI::detail::format_help(out, command->get_name(), about.substr(0, about.find('\n')), column_width_);
    return out.str();
  }
};

}  // namespace

void add_commands(CLI::App& app, Context& context) {
  app.formatter(std::make_shared<ShortList>());
  add_item_commands(app, context);
  add_auction_commands(app, context);
  add_bid_commands(app, context);
  add_chat_command(app, context);
  add_say_commands(app, context);
  add_room_commands(app, context);
  add_like_commands(app, context);
  add_sale_commands(app, context);
  add_account_commands(app, context);
  add_house_command(app, context);
  add_seller_commands(app, context);
  add_buyer_commands(app, context);
  add_status_command(app, context);
  add_health_command(app, context);
  add_ring_command(app, context);
  add_find_command(app, context);
  add_node_commands(app, context);
  add_operator_commands(app, context);
  add_log_level_command(app, context);
  add_members_command(app, context);
  add_replicas_command(app, context);
  add_verify_command(app, context);
  add_backup_commands(app, context);
  add_restore_command(app, context);
  add_bidders_command(app, context);
  add_talkers_command(app, context);
  add_likers_command(app, context);
  add_keygen_command(app, context);
  const auto gather = [&app](const char* group, std::initializer_list<const char*> names) {
    for (const char* name : names) app.get_subcommand(name)->group(group);
  };
  gather("Bidding and talking", {"items", "auctions", "start", "show", "result", "history", "bid", "join", "leave",
                                 "watch", "chat", "say", "who", "rooms", "room", "like", "likes"});
  gather("Sales", {"sale", "lot", "mine", "view", "clerk", "audit", "receipt"});
  gather("Accounts", {"account", "login", "logout", "whoami", "house"});
  gather("The shop", {"seller", "buyer"});
  gather("Operating a cluster",
         {"status", "health", "ring", "find", "report", "servers", "clients", "drain", "undrain", "remove",
          "transfer-leader", "log-level", "members", "replicas", "verify", "backup", "restore", "keygen"});
  gather("Loads, for tests", {"bidders", "talkers", "likers"});
}

void add_help_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("help",
                                     "What there is, or how one command is used\n\n"
                                     "Examples:\n"
                                     "  gavel help bid");
  auto names = std::make_shared<std::vector<std::string>>();
  command->add_option("COMMAND", *names, "Of which one");
  command->callback([&app, &context, names] {
    context.action = [&app, names] {
      const std::string program = app.get_name().empty() ? "" : app.get_name() + " ";  // none within the shell
      CLI::App* at = &app;
      for (const std::string& name : *names) {
        const auto found = at->get_subcommands([&](const CLI::App* one) { return one->check_name(name); });
        if (found.empty())
          fail_with(Exit::usage, "unknown command '" + harmless(name.substr(0, 40)) + "'; see " + program + "help");
        at = found.front();
      }
      // Not help(), which speaks of the command that was parsed: this one.
      std::cout << app.get_formatter()->make_help(at, names->empty() ? "" : program + joined(*names, " "),
                                                  CLI::AppFormatMode::Normal);
    };
  });
}

}  // namespace gavel::cli
