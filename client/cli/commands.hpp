// The program's commands, declared once, for the command line and for the shell alike. Each
// declaration puts what is to be done into Context::action; it runs when the whole line has been understood.
#pragma once

#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/print/advice.hpp"
#include "client/print/options.hpp"
#include "client/print/output.hpp"
#include "client/remote/cluster.hpp"
#include "client/remote/follower.hpp"
#include "client/remote/house/sale_notices.hpp"
#include "client/remote/joined_rooms.hpp"
#include "common/args/args.hpp"

namespace gavel::cli {

/// Help for an option that takes the name of a group.
inline constexpr const char* kNamesOfGroup =
    "An auction ID, a sale ID, directory, lobby, likes, shop/products, shop/customers, house/people or house/ledger";

struct Context {
  Settings settings;
  std::function<void()> action;
  /// The command was given `--yes`.
  bool assume_yes = false;
  /// The values of `--despite`.
  std::vector<std::string> despite;
  /// How the running command answers doubts. A new cluster starts with these.
  DoubtAnswers answers;
  /// Made when first needed, kept for the next line of a shell.
  std::unique_ptr<Cluster> made;
  /// In a shell: what is joined, bid for or watched is followed from then on, and the command does not wait for events.
  std::unique_ptr<Follower> follower;
  /// In a shell: the rooms that one is in.
  std::unique_ptr<JoinedRooms> rooms;
  /// In a shell: what sales have to tell its user.
  std::unique_ptr<SaleNotices> notices;
  /// In a shell: as whom it deals with the marketplace, whoever logs in elsewhere.
  std::string account;
  /// In a shell that reads from a pipe: the line after the command. Nothing at the end.
  std::function<std::optional<std::string>()> next_line;
  /// In a shell: the IDs of the auctions that the user has joined.
  std::set<std::string> joined_auctions;
  /// Set by a shell at a terminal. See skip_echo().
  std::function<void(const Row&)> on_own_event;
  /// The bidding screen sets these, to show a command's questions and output itself.
  std::function<bool(const std::string& question)> ask;
  std::ostream* out = &std::cout;

  Cluster& cluster() {
    if (made) return *made;
    made = std::make_unique<Cluster>(need(Cluster::at(settings)));
    made->answers() = answers;
    return *made;
  }
  /// A command's callback that makes `work` the action, unless a subcommand has set one.
  std::function<void()> deferred(const std::function<void()>& work);
  Output output() const { return Output(*out, settings.format, wants_colour()); }
  /// Call this before a request whose result the command prints. The shell then omits the next event with these fields.
  void skip_echo(const Row& fields) const {
    if (on_own_event) on_own_event(fields);
  }
};

void add_item_commands(args::Command& auction, Context& context);
void add_auction_commands(args::Command& auction, Context& context);
void add_bid_commands(args::Command& app, Context& context);
void add_presence_commands(args::Command& auction, Context& context);
void add_sale_commands(args::Command& app, Context& context);
void add_status_command(args::Command& app, Context& context);
void add_health_command(args::Command& app, Context& context);
void add_ring_command(args::Command& cluster, Context& context);
void add_sync_time_command(args::Command& cluster, Context& context);
void add_log_level_command(args::Command& cluster, Context& context);
void add_find_command(args::Command& cluster, Context& context);
void add_use_command(args::Command& cluster, Context& context);
void add_node_commands(args::Command& cluster, Context& context);
void add_operator_commands(args::Command& cluster, Context& context);
void add_members_command(args::Command& cluster, Context& context);
void add_replicas_command(args::Command& cluster, Context& context);
void add_verify_command(args::Command& cluster, Context& context);
void add_backup_commands(args::Command& cluster, Context& context);
void add_restore_command(args::Command& cluster, Context& context);
void add_machine_commands(args::Command& cluster, Context& context);
void add_recover_command(args::Command& cluster, Context& context);
void add_chat_command(args::Command& room, Context& context);
void add_say_commands(args::Command& room, Context& context);
void add_room_commands(args::Command& app, Context& context);
void add_like_commands(args::Command& auction, Context& context);
void add_account_commands(args::Command& app, Context& context);
void add_house_command(args::Command& cluster, Context& context);
void add_seller_commands(args::Command& shop, Context& context);
void add_buyer_commands(args::Command& shop, Context& context);
void add_bidders_command(args::Command& load, Context& context);
void add_talkers_command(args::Command& load, Context& context);
void add_likers_command(args::Command& load, Context& context);
void add_mail_commands(args::Command& app, Context& context);
void add_keygen_command(args::Command& cluster, Context& context);
void add_ledger_commands(args::Command& app, Context& context);
void add_files_commands(args::Command& app, Context& context);
/// Adds commands below the nouns sale, lot, shop and cluster, which must exist.
void add_site_commands(args::Command& app, Context& context);
void add_cancel_command(args::Command& shop, Context& context);
void add_listing_commands(args::Command& app, Context& context);
void add_whoami_command(args::Command& account, Context& context);
void add_staff_log_command(args::Command& account, Context& context);
/// Adds the noun person, and commands below the noun account, which must exist.
void add_person_commands(args::Command& app, Context& context);
/// All of the above, in the grammar of grammar.hpp.
void add_commands(args::Command& app, Context& context);

/// Those that make no sense within the shell.
void add_serve_command(args::Command& app, Context& context);
void add_shell_command(args::Command& app, Context& context);
void add_completion_command(args::Command& app, Context& context);
void add_help_command(args::Command& app, Context& context);
void add_version_command(args::Command& app, Context& context);

/// Opens the bidding screen, with this auction, sale or lot selected. `auction` may be empty.
void run_bid_screen(Context& context, const std::string& auction);
/// The commands that the bidding screen runs.
struct BidOptions;
void place_bid(Context& context, const BidOptions& options);
void send_like(Context& context, const std::string& thing);
void send_chat_message(Context& context, const std::string& room, const std::string& text);

/// If no node has accepted the client, adds to the message where the client looked for the cluster, and why.
Failure with_search_note(const Context& context, Failure failure);

/// Puts the log-in that was kept into the settings: that of --as if there is one, else the latest. Without --as, the
/// user acts as that account, or under the system user name if there is none.
void recall_log_in(Settings& settings);

/// An amount as the user typed it, in the currency that is written there or, if none is, that --currency names, or else
/// in `otherwise`. Throws Failure{usage}.
Money read_amount(const std::string& text, const std::string& currency, Currency otherwise);
/// Throws Failure{usage} if no auction could understand the text, before anybody is asked.
void check_amount(const std::string& text, const std::string& currency);

}  // namespace gavel::cli
