// Why something that was asked of the cluster did not succeed, as a value: of which kind it is, what was wrong, and
// what would help. A program decides by the kind; which words and which exit code a person gets stands in advice.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"

namespace gavel::cli {

enum class ErrorKind : std::uint8_t {
  internal,     ///< an answer that is not understood, or this machine fails
  misused,      ///< it cannot be asked for like that: nothing was done
  rejected,     ///< nothing was done
  not_found,    ///< nothing was done
  not_allowed,  ///< to this person: nothing was done
  unavailable,  ///< no node, no leader, no majority, or all are busy: nothing was done
  unknown,      ///< it may have been done or not; the remedy is where that shows
  interrupted   ///< by the user; a command that was under way may have been executed
};

/// What helps. With some of them it matters what the error is about.
enum class Remedy : std::uint8_t {
  none,
  find_node,
  correct_node,  ///< the one that the settings name
  add_port,      ///< to it
  choose_cluster,
  wait_longer,
  try_later,
  list_things,
  list_rooms,
  enter_lobby,
  open_room,
  like_something,
  read_archive,
  read_former_node,  ///< what one left of the auction that served it
  follow_fewer,
  see_items,
  see_auctions,
  see_auction,
  see_bid,  ///< by its session and number
  see_nodes,
  see_members,
  see_room,
  see_likes,
  log_in,  ///< to the marketplace, as that account if one is known
  create_account,
  see_login,
  see_house,
  see_accounts,
  see_account,
  see_own_items,
  see_cart,
  see_purchases,
  give_again,  ///< the feedback: it counts once
  fill_shop,
  list_sales,
  see_sales,
  see_sale,
  see_mine,
  see_invoices
};

/// What helps, and the auction, the room or the thing that it is about.
struct Help {
  Remedy remedy = Remedy::none;
  std::string about = {};
};

struct ClusterError {
  ErrorKind kind = ErrorKind::internal;
  std::string message;
  Help help = {};
  /// Under which a command went out whose outcome is unknown.
  SessionId session = {};
  RequestNumber number = {};
};

template <class T>
using ClusterResult = tl::expected<T, ClusterError>;

using gavel::fail;
inline tl::unexpected<ClusterError> fail(ErrorKind kind, std::string message, Help help = {}) {
  return tl::unexpected<ClusterError>(ClusterError{kind, std::move(message), std::move(help), {}, {}});
}
inline tl::unexpected<ClusterError> fail(ClusterError error) { return tl::unexpected<ClusterError>(std::move(error)); }

}  // namespace gavel::cli
