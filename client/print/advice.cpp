#include "client/print/advice.hpp"

namespace gavel::cli {
namespace {

/// Follows what was wrong; of an unknown outcome, the command that finds out.
std::string advice_of(const ClusterError& error) {
  const std::string& about = error.help.about;
  switch (error.help.remedy) {
    case Remedy::none:
    case Remedy::correct_node:
      return {};
    case Remedy::find_node:
      return "; is a node running, and is it of this --cluster? `gavel find` looks for nodes, --node HOST:PORT names "
             "one";
    case Remedy::add_port:
      return ", e.g. --node 127.0.0.1:7401";
    case Remedy::choose_cluster:
      return "; --cluster NAME chooses another one";
    case Remedy::wait_longer:
      return "; `gavel status` shows who is there, --timeout S waits longer";
    case Remedy::try_later:
      return "; try again later";
    case Remedy::list_things:
      return "; `gavel items` lists what there is";
    case Remedy::list_rooms:
      return "; `gavel rooms` lists the rooms";
    case Remedy::enter_lobby:
      return "; whoever enters it opens it: gavel chat lobby";
    case Remedy::open_room:
      return "; gavel " + std::string(about == "lobby" ? "chat " : "room open ") + about + " opens it";
    case Remedy::like_something:
      return ": gavel like lot-7";
    case Remedy::read_archive:
      return "; gavel history --file FILE reads it";
    case Remedy::read_former_node:
      return "; gavel result " + about + " tells how it ended, gavel history " + about +
             " --data-dir DIRECTORY reads what one of them left";
    case Remedy::follow_fewer:
      return "; `unwatch AUCTION` makes room";
    case Remedy::see_items:
      return "gavel items list";
    case Remedy::see_auctions:
      return "gavel auctions";
    case Remedy::see_auction:
      return "gavel show " + about;
    case Remedy::see_bid:
      return "gavel history " + about + " --session " + std::to_string(error.session.value) + " --number " +
             std::to_string(error.number.value);
    case Remedy::see_nodes:
      return "gavel servers";
    case Remedy::see_members:
      return "gavel members";
    case Remedy::see_room:
      return "gavel chat " + about + " --history 20 < /dev/null";
    case Remedy::see_likes:
      return "gavel likes " + about;
    case Remedy::log_in:
      return "; log in with: gavel login " + (about.empty() ? "NAME" : about);
    case Remedy::create_account:
      return "; whoever has no account yet opens one: gavel account create NAME";
    case Remedy::see_login:
      return "gavel login " + about;
    case Remedy::see_house:
      return "gavel house";
    case Remedy::see_accounts:
      return "gavel account list";
    case Remedy::see_account:
      return "gavel whoami";
    case Remedy::see_own_items:
      return "gavel seller items";
    case Remedy::see_cart:
      return "gavel buyer cart show";
    case Remedy::see_purchases:
      return "gavel buyer purchases";
    case Remedy::give_again:
      return "say it again, it counts once: gavel buyer feedback " + about;
    case Remedy::list_sales:
      return "; `gavel sale list` lists what there is";
    case Remedy::see_sales:
      return "gavel sale list";
    case Remedy::see_sale:
      return "gavel sale show " + about;
    case Remedy::see_mine:
      return "gavel mine " + about;
    case Remedy::see_invoices:
      return "gavel sale invoices " + about;
    case Remedy::fill_shop:
      return "; whoever sells something opens it: gavel seller register \"A lamp\" --category Lamps --price 25";
  }
  return {};
}

bool is_about_option(Remedy remedy) { return remedy == Remedy::correct_node || remedy == Remedy::add_port; }

}  // namespace

Exit exit_for(ErrorKind kind) {
  switch (kind) {
    case ErrorKind::internal:
      return Exit::internal;
    case ErrorKind::misused:
      return Exit::usage;
    case ErrorKind::rejected:
      return Exit::rejected;
    case ErrorKind::not_found:
      return Exit::not_found;
    case ErrorKind::not_allowed:
      return Exit::not_authorised;
    case ErrorKind::unavailable:
      return Exit::no_quorum;
    case ErrorKind::unknown:
      return Exit::unknown;
    case ErrorKind::interrupted:
      return Exit::interrupted;
  }
  return Exit::internal;
}

std::string with_advice(const ClusterError& error) {
  const std::string advice = advice_of(error);
  if (error.kind == ErrorKind::unknown)
    return "outcome unknown: " + error.message + (advice.empty() ? "" : "\nto find out: " + advice);
  return (is_about_option(error.help.remedy) ? "--node " : "") + error.message + advice;
}

void fail_with(const ClusterError& error) { fail_with(exit_for(error.kind), with_advice(error)); }

}  // namespace gavel::cli
