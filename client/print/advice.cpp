#include "client/print/advice.hpp"

namespace gavel::cli {
namespace {

/// The text to append to the error's message. For an unknown outcome, it is the command that shows what happened.
std::string advice_of(const ClusterError& error) {
  const std::string& about = error.help.about;
  switch (error.help.remedy) {
    case Remedy::none:
    case Remedy::correct_node:
      return {};
    case Remedy::find_node:
      return "; check that a node is running and that --cluster names its cluster. Discover nodes with `gavel cluster "
             "find`, "
             "or specify one with --node HOST:PORT";
    case Remedy::add_port:
      return ", e.g. --node 127.0.0.1:7401";
    case Remedy::choose_cluster:
      return "; to use another cluster, specify --cluster NAME";
    case Remedy::wait_longer:
      return "; check the cluster with `gavel status`, or retry with a longer --timeout";
    case Remedy::try_later:
      return "; try again later";
    case Remedy::list_things:
      return "; to list the items, run: gavel auction item list";
    case Remedy::list_rooms:
      return "; to list the rooms, run: gavel room list";
    case Remedy::enter_lobby:
      return "; to open it, run: gavel room chat lobby";
    case Remedy::open_room:
      return "; to open it, run: gavel room " + std::string(about == "lobby" ? "chat " : "add ") + about;
    case Remedy::like_something:
      return "; the first like creates it, e.g. gavel auction like lot-7";
    case Remedy::read_archive:
      return "; to read that file, run: gavel auction history --file FILE";
    case Remedy::read_former_node:
      return "; see the outcome with `gavel auction result " + about +
             "`, or read the bids from one of those nodes with `gavel auction history " + about +
             " --data-dir DIRECTORY`";
    case Remedy::follow_fewer:
      return "; stop watching one with `unwatch AUCTION`";
    case Remedy::see_items:
      return "gavel auction item list";
    case Remedy::see_auctions:
      return "gavel auction list";
    case Remedy::see_auction:
      return "gavel auction show " + about;
    case Remedy::see_bid:
      return "gavel auction history " + about + " --session " + std::to_string(error.session.value) + " --number " +
             std::to_string(error.number.value);
    case Remedy::see_nodes:
      return "gavel cluster nodes";
    case Remedy::see_members:
      return "gavel cluster members";
    case Remedy::see_room:
      return "gavel room chat " + about + " --history 20 < /dev/null";
    case Remedy::see_likes:
      return "gavel auction likes " + about;
    case Remedy::log_in:
      return "; log in with: gavel login " + (about.empty() ? "NAME" : about);
    case Remedy::create_account:
      return "; if you have no account, run: gavel account create NAME";
    case Remedy::see_login:
      return "gavel login " + about;
    case Remedy::see_house:
      return "gavel cluster settings";
    case Remedy::see_accounts:
      return "gavel account list";
    case Remedy::see_account:
      return "gavel account whoami";
    case Remedy::see_own_items:
      return "gavel shop list";
    case Remedy::see_cart:
      return "gavel shop cart show";
    case Remedy::see_purchases:
      return "gavel shop purchases";
    case Remedy::give_again:
      return "repeat the command (feedback is recorded only once): gavel shop feedback " + about;
    case Remedy::list_sales:
      return "; to list the sales, run: gavel sale list";
    case Remedy::see_sales:
      return "gavel sale list";
    case Remedy::see_sale:
      return "gavel sale show " + about;
    case Remedy::see_mine:
      return "gavel sale mine " + about;
    case Remedy::see_document:
      return "gavel ledger show " + about;
    case Remedy::see_extras:
      return "gavel ledger extra list " + about;
    case Remedy::see_invoices:
      return "gavel sale invoices " + about;
    case Remedy::fill_shop:
      return "; to open the shop, add an item: gavel shop add \"A lamp\" --category Lamps --price 25";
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

void fail_with(const ClusterError& error) {
  throw Failure{exit_for(error.kind), with_advice(error), error.code, error.doubts};
}

}  // namespace gavel::cli
