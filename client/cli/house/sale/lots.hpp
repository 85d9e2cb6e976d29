// Implements bid, show, result, history and watch for a sale or a lot, as opposed to a single auction.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// Checks only the syntax, as in "winter/12A".
bool names_lot(const std::string& typed);
/// Whether the text names a lot, or a sale that the gateway knows.
bool is_of_sale(Context& context, const std::string& typed);

struct BidOptions {
  std::string auction, amount, currency;
  // These apply only to lots.
  std::string maximum, absentee;
  bool meant = false;
  /// If the user has no paddle, they are asked to accept the sale's terms, and are then registered.
  bool registers = false;
  std::function<void()> before_sending = [] {};
};
void bid_for_lot(Context& context, const BidOptions& options);
/// If `ended` is set, it fails for a lot that has not ended.
void show_of_sale(Context& context, const std::string& typed, bool ended, const std::string& file = {});
Section history_of_lot(Context& context, const std::string& typed, const std::string& file);
void watch_sale(Context& context, const std::string& typed, bool go_on);
/// An empty `id` selects all sales.
void watch_mine(Context& context, const std::string& id);
/// The user's new notices. A shell calls it after each turn of the connection.
std::vector<Telling> own_notices(Context& context);

}  // namespace gavel::cli
