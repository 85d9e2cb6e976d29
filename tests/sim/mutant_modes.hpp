// Where the tests search for each injected bug. Every search starts at seed 1. A bug that a mode finds in fewer than
// about 1 of 25 seeds needs a script or a drill.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "tests/sim/plan.hpp"

namespace gavel::sim {

/// At 1 hit in 25 seeds, a search misses its bug less than once in 100,000 times.
inline constexpr std::uint64_t kSearchSeeds = 300;

inline RunOptions in_mode(Mode mode, wire::Policy policy = wire::Policy::sequencer) {
  RunOptions run;
  run.mode = mode;
  run.policy = policy;
  return run;
}

inline RunOptions in_script(const std::string& name) {
  RunOptions run;
  run.script = GAVEL_SCRIPTS "/" + name + ".script";
  return run;
}

inline RunOptions in_drill(const std::string& name) {
  RunOptions run;
  run.drill = name;
  return run;
}

/// Returns the script that has the bug's name, or else the bug's row, or else the usual mode of its area.
inline RunOptions search_for(const std::string& bug, Mode usual) {
  static const std::map<std::string, RunOptions> kSearches = {
      {"config_before_view", in_mode(Mode::conf1)},
      {"keep_last_ordered", in_mode(Mode::figure8)},
      {"keep_uid", in_mode(Mode::damage)},
      {"cut_always", in_mode(Mode::safety)},
      {"rot_tail", in_mode(Mode::damage)},
      {"entry_term", in_mode(Mode::safety)},
      {"old_log_elected", in_mode(Mode::safety, wire::Policy::raft)},
      {"votes_while_led", in_mode(Mode::partial, wire::Policy::raft)},
      {"unbounded_queue", in_mode(Mode::mixed)},
      {"asks_nobody", in_mode(Mode::copies)},
      {"heeds_nobody", in_mode(Mode::copies)},
      {"heeds_copies", in_mode(Mode::copies)},
      {"last_life_only", in_mode(Mode::copies)},
      {"serves_diverged", in_mode(Mode::damage)},
      {"idle_uncompared", in_mode(Mode::damage)},
      {"stalls_unnoticed", in_mode(Mode::closing)},
      {"floods_thin_links", in_mode(Mode::thin)},
      {"fixed_limits", in_mode(Mode::slow)},
      {"ends_for_anybody", in_mode(Mode::copies)},
      {"crowds_a_domain", in_mode(Mode::domains)},
      {"never_moves_back", in_mode(Mode::domains)},
      {"keeps_forerunner", in_mode(Mode::heal)},
      {"hides_gaps", in_mode(Mode::house)},
      {"takes_namesakes", in_mode(Mode::meet)},
      {"outage_counts", in_mode(Mode::closing)},
      {"records_unpaid", in_mode(Mode::shop)},
      {"silence_declines", in_mode(Mode::shop)},
      {"outage_costs_time", in_mode(Mode::closing)},
      {"late_founder_stays_away", in_drill("late_founder")},
      {"founds_with_voters", in_drill("late_founder")},
      {"founds_with_members", in_drill("late_founder")},
      {"acts_on_the_past", in_drill("old_snapshot")},
      {"archives_anything", in_drill("missed_end")},
      {"forgets_drain", in_drill("drained_restart")},
      {"own_clock", in_drill("wrong_clock")},
      {"pays_refunded", in_drill("late_charge")},
      {"books_failed_refund", in_drill("late_charge")},
      {"expires_unrefunded", in_drill("late_charge")},
      {"frees_stock_early", in_drill("late_charge")},
      {"charges_under_new_keys", in_drill("lost_charge")},
      {"wipes_unseated", in_drill("moved_replica")},
      {"holds_waiting_clients", in_drill("cut_off_gateway")},
      {"declines_pending_bids", in_drill("cut_off_gateway")},
      {"expires_pending_bids", in_drill("cut_off_gateway")},
      {"repeats_requests", in_drill("lost_booking")},
  };
  if (auto run = in_script(bug); std::filesystem::exists(run.script)) return run;
  const auto row = kSearches.find(bug);
  return row == kSearches.end() ? in_mode(usual) : row->second;
}

}  // namespace gavel::sim
