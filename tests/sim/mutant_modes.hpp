// Where each deliberate mistake is looked for: the mode that is directed at it, and how many seeds it may take. Found
// by running them all; a mistake that is not named here shows in the mixed mode.
#pragma once

#include <map>
#include <string>

#include "tests/sim/plan.hpp"

namespace gavel::sim {

struct MutantMode {
  Mode mode = Mode::mixed;
  std::uint64_t first = 1;
  std::uint64_t seeds = 200;
  wire::Policy policy = wire::Policy::sequencer;
};

inline MutantMode mutant_mode(const std::string& mistake) {
  static const std::map<std::string, MutantMode> kModesOf = {
      {"no_recheck", {Mode::conf2, 1450, 20}},
      {"ack_last", {Mode::figure8, 1, 400}},
      {"old_term", {Mode::figure8, 965, 2000}},
      {"duplicate_votes", {Mode::safety, 1, 2000}},
      {"config_before_view", {Mode::conf1, 1, 400}},
      {"config_two", {Mode::conf2, 1, 400}},
      {"keep_last_ordered", {Mode::figure8, 1, 2000}},
      {"swallow_keeps_votes", {Mode::safety, 234, 2000}},
      {"stale_fetch", {Mode::figure8, 755, 100}},
      {"best_slot", {Mode::safety, 1, 2000}},
      {"take_lower", {Mode::safety, 1, 2000}},
      {"keep_uid", {Mode::damage, 1, 400}},
      {"promise_early", {Mode::member, 188, 2000}},
      {"match_restart", {Mode::safety, 1, 2000}},
      {"cut_always", {Mode::safety, 1, 1000}},
      {"snapshot_without_config", {Mode::conf2, 1, 2000}},
      {"cut_before_file", {Mode::mixed, 328, 100}},
      {"rot_tail", {Mode::damage, 1, 400}},
      {"stands_outside", {Mode::partial, 141, 1000}},
      {"entry_term", {Mode::safety, 1, 400}},
      {"votes_kept", {Mode::safety, 1, 1000}},
      {"round_only", {Mode::safety, 286, 1000}},
      {"former_owner", {Mode::safety, 528, 2000, wire::Policy::rotating}},
      {"old_log_elected", {Mode::safety, 1, 2000, wire::Policy::raft}},
      {"votes_while_led", {Mode::partial, 1, 2000, wire::Policy::raft}},
      {"unbounded_queue", {Mode::mixed, 1, 400}},
      {"asks_nobody", {Mode::copies, 1, 400}},
      {"heeds_nobody", {Mode::copies, 1, 100}},
      {"heeds_copies", {Mode::copies, 1, 100}},
      {"last_life_only", {Mode::copies, 1, 200}},
      {"serves_diverged", {Mode::damage, 1, 20}},
      {"idle_uncompared", {Mode::damage, 1, 20}},
      {"stalls_unnoticed", {Mode::closing, 1, 100}},
      {"floods_thin_links", {Mode::thin, 1, 20}},
      {"fixed_limits", {Mode::slow, 1, 20}},
      {"ends_for_anybody", {Mode::copies, 1, 100}},
  };
  const auto it = kModesOf.find(mistake);
  return it == kModesOf.end() ? MutantMode{} : it->second;
}

/// The same for the mistakes of a cluster, and for those of its shop that touch purchases.
inline MutantMode cluster_mutant_mode(const std::string& mistake) {
  static const std::map<std::string, MutantMode> kModesOf = {
      {"acts_on_the_past", {Mode::house, 97, 400}},
      {"crowds_a_domain", {Mode::domains, 1, 20}},
      {"never_moves_back", {Mode::domains, 1, 50}},
      {"keeps_forerunner", {Mode::heal, 1, 200}},
      {"late_founder_stays_away", {Mode::heal, 566, 100}},
      {"founds_with_members", {Mode::manager, 1, 400}},
      {"forgets_drain", {Mode::pool, 44, 100}},
      {"archives_anything", {Mode::house, 1, 400}},
      {"founds_with_voters", {Mode::manager, 19, 200}},
      {"hides_gaps", {Mode::house, 1, 100}},
      {"takes_namesakes", {Mode::meet, 1, 20}},
      {"own_clock", {Mode::house, 30, 400}},
      {"outage_counts", {Mode::closing, 1, 100}},
      {"charges_under_new_keys", {Mode::shop, 1, 400}},
      {"records_unpaid", {Mode::shop, 1, 100}},
      {"silence_declines", {Mode::shop, 1, 100}},
      {"books_failed_refund", {Mode::shop, 161, 600}},
      {"expires_unrefunded", {Mode::shop, 11, 100}},
      {"oversells", {Mode::shop, 1, 100}},
      {"keeps_stock", {Mode::shop, 1, 100}},
      {"frees_stock_early", {Mode::shop, 11, 100}},
      {"pays_refunded", {Mode::shop, 320, 500}},
      {"charges_again", {Mode::shop, 1, 100}},
  };
  const auto it = kModesOf.find(mistake);
  return it == kModesOf.end() ? MutantMode{Mode::pool, 1, 100} : it->second;
}

/// The seeds that find an injected bug in sales or invoices. For a rare bug, they start just before a known one.
inline MutantMode sale_mutant_mode(const std::string& mistake) {
  if (mistake == "outage_costs_time") return {Mode::closing, 1, 100};
  return {Mode::sale, mistake == "repeats_requests" ? 189U : 1U, 100};
}

}  // namespace gavel::sim
