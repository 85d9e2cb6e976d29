// What gavel-node is told: by its command line, by its environment (GAVEL_*) and by its configuration file, in this
// order. settings_options.hpp declares what there is, settings_sources.hpp says which one counts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/keys/key.hpp"

namespace gavel::node {

/// The value of --payment that uses the address in the cluster's metadata.
inline constexpr const char* kPaymentFromCluster = "auto";

inline constexpr std::uint32_t kUsualClientRate = 200;

struct Settings {
  std::string data_directory;
  bool bootstrap = false;
  std::string restore;            ///< a backup to found the cluster from; empty: none
  ClusterId leave_cluster;        ///< if the node belongs to that, it joins another one, as a new node
  bool rejoin_if_damaged = true;  ///< as a new node; otherwise that is an error
  std::string cluster = "gavel";
  std::vector<keys::Key> keys;       ///< that this node has: its cluster's, and one that the cluster leaves or takes
  bool key_required = false;         ///< nobody is heard without
  std::string name;                  ///< empty: as before, or made from the uid
  std::string listen = "127.0.0.1";  ///< an address, a name or an interface, with a port or without
  std::string advertise;             ///< the same, told to others instead; empty: `listen`
  std::string failure_domain;        ///< Empty if the node has no label.
  std::optional<std::uint16_t> priority;
  std::uint32_t slots = 16;
  std::string processors;     ///< to run on, as bus::parse_processors() takes them; empty: any
  std::uint32_t room = 4096;  ///< clients at most
  /// Calls a second of one client; 0: any number. Not given: kUsualClientRate where a key is required, else 0.
  std::optional<std::uint32_t> client_rate;
  Duration heartbeat = 60ms;
  Duration suspicion = 300ms;
  Duration hold_down = 3s;
  Duration replace_after = 5s;
  std::optional<Duration> round_trip;  ///< The longest between two nodes, if it was given.
  bool durable = true;
  std::vector<std::string> seeds;  ///< "host:port" as typed
  bool beacon = true;
  std::uint16_t beacon_port = 7420;
  std::string beacon_address;  ///< empty: the network's broadcast address
  std::string metrics;         ///< "a.b.c.d" or "a.b.c.d:port", where they are served; empty: nowhere
  std::string payment;         ///< "host:port" of the payment service, as typed; empty: none
  std::string s3_credentials;  ///< A file. Empty: the credentials come from the environment.
  bool console = false;        ///< even if the standard input is no terminal
  std::string log_level = "info";
  bool log_json = false;
  bool allow_faults = false;
  bool keep_isolated = false;
  bool allow_restore = false;
  bool trust_clock = false;
  bool allow_plaintext = false;
  bool require_accounts = false;
  std::string setup_token_file;
  Duration sync_delay{};  ///< a fault to inject: a slow disk
  Duration retain_closed = 1h;
  Duration scrub_interval = 60s;
  std::uint32_t snapshot_entries = 16384;
};

/// Fails if the node has no key and must not listen at `host` without one.
Result<void> check_plaintext(const Settings& settings, const std::string& host);

/// The settings, or the code to end with at once: 0 after --help, --version or --check-config, 2 for usage (the reason
/// is printed).
std::variant<Settings, int> read_settings(int argc, char** argv);

}  // namespace gavel::node
