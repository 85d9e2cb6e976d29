// What bid, show, result, history and watch do when they are given a sale or one of its lots, and no auction.
#pragma once

#include <string>
#include <vector>

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// By its form: "winter/12A".
bool names_lot(const std::string& typed);
/// A lot or a sale, as far as the gateway knows.
bool is_of_sale(Context& context, const std::string& typed);

struct BidOptions {
  std::string auction, amount, currency;
  // For lots alone.
  std::string maximum, absentee;
  bool meant = false;
};
void bid_for_lot(Context& context, const BidOptions& options);
/// `ended`: it is an error if it has not.
void show_of_sale(Context& context, const std::string& typed, bool ended, const std::string& file = {});
Section history_of_lot(Context& context, const std::string& typed, const std::string& file);
void watch_sale(Context& context, const std::string& typed, bool go_on);
/// `id` empty: in all sales.
void watch_mine(Context& context, const std::string& id);
/// For a shell, after each turn: the notices that have come for its user.
std::vector<Telling> own_notices(Context& context);

}  // namespace gavel::cli
