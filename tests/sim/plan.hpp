// What one run is to be, drawn from its seed: the mode, how many members, the options of the protocol, how bad the
// weather is, which faults come how often, how busy the clients are. Modes direct the faults at one part of the
// protocol.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/random.hpp"
#include "common/base/result.hpp"
#include "common/order/options.hpp"
#include "common/wire/order_types.hpp"
#include "tests/sim/faults.hpp"
#include "tests/sim/network.hpp"

namespace gavel::sim {

class Onlooker;

#define GAVEL_MODES(X)                                                                               \
  X(mixed, "everything, at random")                                                                  \
  X(safety, "hot: many clients, many faults aimed at the moments that matter")                       \
  X(member, "the configuration changes all the time")                                                \
  X(partial, "after the faults only a majority is fully connected")                                  \
  X(quiet, "no requests after the faults: what is pending must come to rest by itself")              \
  X(damage, "disks are lost")                                                                        \
  X(conf1, "two leaders change the configuration, one before it committed an entry of its own")      \
  X(conf2, "a candidate two configurations behind, with a vote one behind")                          \
  X(figure8, "leaders vanish with their view, commits are cut off")                                  \
  X(outage, "cuts of tens of seconds, and connections that stay half open afterwards")               \
  X(copies, "nodes are put back on older copies of their disks")                                     \
  X(house, "whole nodes and clients: directory, auctions, gateways")                                 \
  X(pool, "a cluster whose pool runs dry: nodes join, die for good, are drained and removed")        \
  X(heal, "a cluster whose nodes are lost for long, some for good, and replaced")                    \
  X(manager, "a cluster whose manager dies at every step of an assignment")                          \
  X(rolling, "a cluster that is restarted node by node: nobody may be refused")                      \
  X(meet, "two clusters of one name that come to share a network")                                   \
  X(shop, "a cluster that sells at fixed prices: somebody dies between any two steps of a purchase") \
  X(sale, "a whole sale under all faults: lots of every kind, corrections, invoices and payments")   \
  X(domains, "a cluster in failure domains, which fail as a whole; runs only with --mode")           \
  X(mail, "a sale that sends e-mail while adapters and the SMTP server fail; runs only with --mode") \
  X(closing, "a lot closes during a fault, and no timely bid may lose; runs only with --mode")       \
  X(lockout, "a lot closes without web servers, or after a restore; runs only with --mode")          \
  X(slow, "a slow quorum must make progress while other nodes keep failing; runs only with --mode")  \
  X(thin, "a member of the quorum catches up over a slow link; runs only with --mode")

enum class Mode : std::uint8_t {
#define X(name, text) name,
  GAVEL_MODES(X)
#undef X
};
#define X(name, text) +1
inline constexpr std::size_t kModes = 0 GAVEL_MODES(X);
#undef X

/// Of a whole cluster, not of one group.
constexpr bool is_cluster(Mode mode) { return mode >= Mode::house && mode < Mode::slow; }
/// Of one lot that closes, in a cluster with production's settings.
constexpr bool closes_one_lot(Mode mode) { return mode == Mode::closing || mode == Mode::lockout; }
/// The mode of a run for which none was asked: two of thirteen are of a cluster.
Mode mode_of(std::uint64_t seed);
const char* name_of(Mode mode);
const char* text_of(Mode mode);
Result<Mode> parse_mode(const std::string& name);

Result<wire::Policy> parse_policy(const std::string& name);

/// Which run to make. Everything that is not said is drawn from the seed.
struct RunOptions {
  std::uint64_t seed = 1;
  std::optional<Mode> mode;
  std::optional<std::size_t> nodes;  ///< founding voters, 1 to 7, or up to 9 nodes of a cluster
  std::optional<wire::Policy> policy;
  FaultSet faults = FaultSet().set();
  bool narrate = false;          ///< the notes of the replicas and what happens to them, on stdout
  bool show_messages = false;    ///< every message too
  Onlooker* onlooker = nullptr;  ///< hears what nodes send; outlives the run
  bool unchecked = false;        ///< what a step breaks is left to the onlooker to find
  /// Puts two clients of a cluster at this distance. Without it, the seed decides.
  std::optional<Duration> client_round_trip = std::nullopt;
  bool fixed_client_timeouts = false;  ///< an injected bug: clients ignore their distance
  /// The path of a script (scenario.hpp) that a group plays instead of a mode.
  std::string script = {};
  /// The name of a drill (cluster/drills.hpp) that a cluster runs instead of a mode.
  std::string drill = {};
};

/// How often something happens at each of the moments that faults are aimed at.
struct Aim {
  double anywhere = 0;
  double at_config = 0;
  double at_commit = 0;
  bool splits_only = false;
};

struct Plan {
  Mode mode = Mode::mixed;
  std::size_t founders = 3;
  wire::Policy policy = wire::Policy::sequencer;
  order::Options options;
  bool rests = false;  ///< the idle groups of a cluster do, however few they are
  Weather weather;
  Aim aim;
  Duration sync_least = 100us;
  Duration sync_most = 1500us;
  Duration faults_for = 2s;
  Duration gap = 100ms;  ///< most faults are up to twice as far apart
  double half_open = 0;  ///< Network::half_open
  Duration outage{};     ///< after the other faults, the network is cut for so long
  std::size_t clients = 3;
  Duration retry_after = 150ms;
  std::int64_t least_requests = 10;  ///< of a client, while faults last
  std::int64_t most_requests = 60;
  int late_requests = 4;     ///< of a client, after the faults
  double keeps_replica = 1;  ///< the share of nodes whose replicas follow on when they are removed
  bool bursts = false;       ///< clients that send more than the gateways take
  bool filed = false;        ///< the state stands in a file beside the log
  /// Otherwise a group with the fixed sequencer and no file runs at level 1, where every read is in the log.
  bool newest_level = false;
  bool asks = false;      ///< who starts again asks the others whether its data are current (order::Admission)
  bool abandons = false;  ///< the whole group is put back, and meets its other history (abandoned.hpp)

  bool hot() const { return mode == Mode::safety || mode == Mode::member || mode == Mode::figure8; }
  /// Some faults never end.
  bool partial() const { return mode == Mode::partial || mode == Mode::slow; }
  bool scripted() const { return mode == Mode::conf1 || mode == Mode::conf2; }
};

Plan plan_of(const RunOptions& run, Random& random);

}  // namespace gavel::sim
