// The options of a load, as they are typed, and what they mean together.
#pragma once

#include <optional>
#include <string>

#include "common/args/args.hpp"
#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {

/// Replies that a session keeps (order::Options::reply_window): with more under way, a repeated command might find
/// its reply forgotten.
inline constexpr std::size_t kMostOfOneSession = 64;

struct TypedLoad {
  /// 0: not given.
  std::size_t clients = 0;
  std::size_t in_flight = 0;
  double rate = 0;
  Duration length = 10s, warm_up = 500ms;
  Amounts amounts = Amounts::race;
  std::optional<Through> through;
  std::size_t size = 128;
  std::size_t auctions = 1;
  std::size_t lots = 0;
};

void add_load_options(args::Command& command, TypedLoad& typed);
void add_through_option(args::Command& command, TypedLoad& typed, const std::string& help);
void add_bid_options(args::Command& command, TypedLoad& typed);
/// Throws Failure{usage}.
BidsOptions understand(TypedLoad typed);

}  // namespace gavel::bench
