// A scenario: a few lines that say what happens to a group, and the narration that must come of it. The scenarios in
// tests/trace are the protocol's readable examples; virtual time makes every run of one the same, to the microsecond.
//
//   # A comment, kept with the scenario.
//   order raft             how the group orders: sequencer (unless it is said), rotating or raft; before its nodes
//   newest_level           runs the sequencer at the newest feature level instead of level 1; before `nodes`
//   nodes 1 2 3            the founding voters
//   run 400 ms             time passes (us, ms, s)
//   crash 3 / restart 3    pause 2 300 ms / drain 3 / undrain 3 / hint 1 3 (1 finds its connection to 3 reset)
//   cut 5 4 / join 5 4     one direction of a link
//   split 1 2              these on one side, all others on the other; `heal` undoes all cuts
//   mute 3 order 50 ms     what it publishes on that lane is lost
//   start 4                a new node, blank; `want 2 3 4` makes them the voters wanted
//   open via 2             a client's session; then, as often as wanted: `bid via 1`
//   read via 2             a linearizable read of the number of bids
//   quiet / tell           what happens in between is not told
//   messages               from here on, messages are told too, beats and acks apart
//   ---                    what follows is the narration
//
// The scripts in tests/sim/scripts have no narration, and run with any seed. They also use these commands:
//
//   until 2 leads term     runs until node 2 logs this text, and fails after 10 s
//   lose 1 2 order         drops these messages, also if they are in flight; `*` is any node or any kind
//   hold 1 2 token         keeps these messages back
//   pass 1 2 token         ends the `lose` or `hold` with the same arguments, and sends what was held
//   set compact_entries 4  sets that option, `retained_entries` or `bytes_per_entry`; before `nodes`
//   state_file             keeps each replica's state in a file next to the log; before `nodes`
//   slow_disks 450 ms      adds this time to each sync of every node
//   prompt_bid via 1       bids, and requires a response with at most one later membership change ahead of the bid
//   settle                 ends all faults, and requires that the group comes to rest
//   serve 1 2 3            keeps the cuts, and requires that this quorum serves clients as in the mode `partial`
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {

struct Scenario {
  std::string script;    ///< up to the line of dashes
  std::string expected;  ///< after it
};

Scenario parse_scenario(const std::string& text);
/// Plays the script and returns its narration. Error: names the line that is not understood.
Result<std::string> play_scenario(const std::string& script);
/// Plays the file `options.script` with `options.seed`. A script that cannot be played violates `Invariant::contract`.
Outcome run_script(const RunOptions& options, Statistics& statistics, const Narrator::Line& line);
/// The whole file again, with this narration.
std::string with_narration(const Scenario& scenario, const std::string& narration);

}  // namespace gavel::sim
