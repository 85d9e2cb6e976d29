#include "node/process/settings/settings_options.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <type_traits>

#include "common/base/duration_text.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/plaintext.hpp"
#include "common/bus/processors.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/log_levels.hpp"
#include "common/wire/services/directory.hpp"
#include "node/process/node_name.hpp"

namespace gavel::node {
namespace {

std::string check_cluster(const std::string& name) {
  const auto checked = wire::checked_cluster_name(name);
  return checked ? std::string() : checked.error().message;
}

std::string check_name(const std::string& name) {
  return is_node_name(name) ? std::string() : "a node name must be 1 to 64 visible ASCII characters";
}

std::string check_domain(const std::string& name) {
  if (directory::is_domain_name(name)) return {};
  return "a failure domain must be 1 to " + std::to_string(directory::kMaxDomainName) +
         " letters, digits, dots, dashes or underscores, such as eu-west-1a";
}

std::string check_address(const std::string& text) {
  const auto address = bus::parse_address(text);
  return address ? std::string() : address.error().message;
}

// The host may be a name: whether there is such a one is found out later.

std::string check_place(const std::string& text) {
  const auto place = bus::parse_host(text);
  return place ? std::string() : place.error().message;
}

std::string check_told(const std::string& text) {
  const auto place = bus::parse_host(text);
  if (place && bus::is_any(place->host)) return "'" + text + "' is not an address that other nodes can connect to";
  return check_place(text);
}

std::string check_seed(const std::string& text) {
  const auto place = bus::parse_host(text);
  if (!place && text.starts_with('[')) return place.error().message;
  return place && place->port != 0 ? std::string() : "'" + text + "' should be HOST:PORT, such as 10.0.0.5:7400";
}

std::string check_payment(const std::string& text) {
  if (text == kPaymentFromCluster) return {};
  const auto place = bus::parse_host(text);
  if (place && bus::is_any(place->host)) return "'" + text + "' is not an address that a node can connect to";
  if (!place && text.starts_with('[')) return place.error().message;
  return place && place->port != 0 ? std::string() : "'" + text + "' should be HOST:PORT, such as 10.0.0.9:7430";
}

std::string check_processors(const std::string& text) {
  const auto processors = bus::parse_processors(text);
  return processors ? std::string() : processors.error().message;
}

std::string check_identity(const std::string& text) {
  const bool hexadecimal = text.find_first_not_of("0123456789abcdef") == std::string::npos;
  const bool good = hexadecimal && !text.empty() && text.size() <= 16;
  return good ? std::string() : "'" + text + "' is not a cluster ID; the node's log shows the ID";
}

/// Rewrites "2s" as a number of `unit`s. A bare number already is one, as in version 1.0.0. Returns what is wrong.
std::string convert_to_unit(std::string& text, Duration unit, bool allows_fraction) {
  if (text.find_first_of("smhd") == std::string::npos) {
    if (text.size() > 1 && text.find_first_not_of("0123456789") == std::string::npos)
      text.erase(0, std::min(text.find_first_not_of('0'), text.size() - 1));  // CLI11 would read 010 as octal
    return {};
  }
  const auto length = read_duration(text);
  if (!length) return "'" + text + "': " + length.error().message;
  const bool is_whole = *length % unit == Duration{};
  if (!is_whole && !allows_fraction)
    return "'" + text + "' is not a whole number of " + (unit == 1s ? "seconds" : "milliseconds");
  text = is_whole ? std::to_string(*length / unit) : std::to_string(std::chrono::duration<double>(*length) / unit);
  return {};
}

/// "5ms", "10s" or "366d": the largest unit that gives a whole number.
std::string typed_duration(Duration length) {
  using Unit = std::pair<Duration, const char*>;
  for (const auto& [unit, suffix] : {Unit{24h, "d"}, Unit{1h, "h"}, Unit{1min, "m"}, Unit{1s, "s"}})
    if (length >= unit && length % unit == Duration{}) return std::to_string(length / unit) + suffix;
  return length == Duration{} ? "0" : std::to_string(length / 1ms) + "ms";
}

/// Checks a duration that convert_to_unit has turned into a number of `unit`s.
args::Validator duration_range(Duration least, Duration most, Duration unit) {
  args::Validator range = args::Range(static_cast<double>(least / unit), static_cast<double>(most / unit));
  const std::string bounds = "from " + typed_duration(least) + " to " + typed_duration(most);
  range.check = [in_range = range.check, bounds](const std::string& value) {
    return in_range(value).empty() ? std::string() : "the value must be a duration " + bounds;
  };
  return range.description(bounds);
}

/// Declares options, one after the other, in groups.
class Declaration {
 public:
  Declaration(args::Command& app, std::vector<Declared>& all) : app_(app), all_(all) {}

  void group(const char* name) { group_ = name; }

  template <class T>
  args::Option* option(const char* name, T& target, const char* help, ValueKind kind, const char* env = "") {
    return add(app_.add_option(name, target, help), name, kind, env);
  }
  /// `target` and a bare number count `unit`s.
  template <class T>
  args::Option* duration(const char* name, T& target, const char* help, Duration unit, const char* env = "") {
    constexpr bool kAllowsFraction = std::is_floating_point_v<T>;
    args::Option* added = option(name, target, help, kAllowsFraction ? ValueKind::fraction : ValueKind::number, env);
    all_.back().takes_units = true;
    const auto convert = [unit](std::string& text) { return convert_to_unit(text, unit, kAllowsFraction); };
    return added->transform(convert)->type_name("DURATION")->capture_default_str();
  }
  args::Option* flag(const char* name, bool& target, const char* help, const char* env = "") {
    return add(app_.add_flag(name, target, help), name, ValueKind::flag, env);
  }
  void not_in_file(const char* why) { all_.back().not_in_file = why; }
  void unset(const char* meaning) { all_.back().unset = meaning; }

 private:
  args::Option* add(args::Option* option, const char* name, ValueKind kind, const char* env) {
    all_.push_back({option, std::string(name).substr(2), kind, {}, {}});
    if (*env != '\0') option->envname(env);
    if (group_ != nullptr) option->group(group_);
    return option;
  }

  args::Command& app_;
  std::vector<Declared>& all_;
  const char* group_ = nullptr;
};

/// A NaN is in no range, and out of none.
std::string is_a_number(const std::string& text) {
  return std::isnan(std::strtod(text.c_str(), nullptr)) ? "'" + text + "' is not a number" : std::string();
}

void declare_node(Declaration& on, Typed& typed) {
  using enum ValueKind;
  Settings& s = typed.settings;
  on.option("--data-dir", s.data_directory, "Store the node's data in this directory, which is created if missing",
            text, "GAVEL_DATA_DIR")
      ->type_name("DIR");
  on.unset("required");
  on.option("--s3-credentials", s.s3_credentials,
            "Read AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for an S3 file store from this file", text,
            "GAVEL_S3_CREDENTIALS")
      ->type_name("FILE");
  on.unset("the environment variables of those names");
  auto* bootstrap = on.flag("--bootstrap", s.bootstrap, "Create a new cluster with this node as its first member");
  on.not_in_file("it would apply at every start; pass --bootstrap once, on the command line");
  auto* require_accounts =
      on.flag("--require-accounts", s.require_accounts, "With --bootstrap, require accounts (the default with --key)")
          ->needs(bootstrap);
  on.not_in_file("it applies only with --bootstrap; pass it on the command line");
  on.flag("--allow-any-name", typed.allow_any_name,
          "With --bootstrap and --key, do not require accounts, so that a client can bid under any name")
      ->needs(bootstrap)
      ->excludes(require_accounts);
  on.not_in_file("it applies only with --bootstrap; pass it on the command line");
  on.option("--setup-token", s.setup_token_file,
            "With --bootstrap, read the office's setup token from this file instead of generating one", text)
      ->needs(bootstrap)
      ->type_name("FILE");
  on.not_in_file("it applies only with --bootstrap; pass it on the command line");
  on.option("--restore", s.restore, "With --bootstrap, restore the cluster from this file (see gavel cluster backup)",
            text)
      ->needs(bootstrap)
      ->type_name("FILE");
  on.not_in_file("it would apply at every start; pass --restore once, on the command line");
  on.option("--cluster", s.cluster, "Set the cluster name", text, "GAVEL_CLUSTER")
      ->check(check_cluster)
      ->capture_default_str()
      ->type_name("NAME");
  on.option(
        "--leave-cluster", typed.leave_cluster,
        "If the node belongs to the cluster with this ID, archive its data and join the current cluster as a new node",
        text)
      ->check(check_identity)
      ->excludes(bootstrap)
      ->type_name("ID");
  on.not_in_file("it would apply at every start; pass --leave-cluster once, on the command line");
  on.option("--key", typed.key,
            "Encrypt and authenticate traffic with this cluster key (see gavel cluster keygen). Clients need its "
            "public part",
            text, "GAVEL_KEY")
      ->type_name("FILE");
  on.unset("none, so traffic is not encrypted");
  on.option("--former-key", typed.former_key, "Also accept this cluster key during a key rotation", text,
            "GAVEL_FORMER_KEY")
      ->type_name("FILE");
  on.unset("none");
  on.flag(
      "--key-optional", typed.key_optional,
      "With --key, also accept nodes and clients that have no key, while you enable encryption on a running cluster",
      "GAVEL_KEY_OPTIONAL");
  on.flag("--allow-plaintext", s.allow_plaintext,
          "Listen on a network address without --key. Anyone who reaches the node can then read all data and operate "
          "the cluster",
          bus::kAllowPlaintextVariable);
  on.option("--name", s.name, "Set the node name (default: its previous name, or one derived from its UID)", text,
            "GAVEL_NAME")
      ->check(check_name)
      ->type_name("NAME");
  on.unset("the previous name, or one derived from the UID");
  on.option("--listen", s.listen,
            "Listen on ADDRESS[:PORT]: an IP address, host name or interface, or 0.0.0.0 for all. The node binds three "
            "consecutive ports (default: its previous ports, or free ones)",
            text, "GAVEL_LISTEN")
      ->check(check_place)
      ->capture_default_str()
      ->type_name("ADDRESS");
  on.option("--advertise", s.advertise,
            "Advertise this ADDRESS[:PORT] instead of --listen, for NAT or published ports. Forward the two ports "
            "after PORT as well",
            text, "GAVEL_ADVERTISE")
      ->check(check_told)
      ->type_name("ADDRESS");
  on.unset("same as --listen");
  on.option(
        "--failure-domain", s.failure_domain,
        "Label the node with the data centre, zone or rack that it runs in. With three or more domains, every group "
        "survives the loss of any one",
        text, "GAVEL_FAILURE_DOMAIN")
      ->check(check_domain)
      ->type_name("NAME");
  on.unset("none");
  on.option("--priority", s.priority,
            "Set the leader election priority; the highest wins. It is fixed at the first start", number,
            "GAVEL_PRIORITY")
      ->check(args::Range(0, 65535));
  on.unset("the value from the first start");
  on.option("--slots", s.slots, "Host replicas of at most this many auctions", number, "GAVEL_SLOTS")
      ->check(args::Range(1, 10000))
      ->capture_default_str();
  on.option("--max-clients", s.room, "Accept at most this many clients", number, "GAVEL_MAX_CLIENTS")
      ->check(args::Range(1, 1'000'000))
      ->capture_default_str();
  on.option("--client-rate", s.client_rate,
            "Limit the requests per second of each client without an operator key; 0 is unlimited (default: 200 if a "
            "key is required, otherwise 0)",
            number, "GAVEL_CLIENT_RATE")
      ->check(args::Range(0, 100'000));
  on.unset("200 if a key is required, otherwise 0");
  on.option("--cpus", s.processors, "Run on these CPUs, such as 0 or 0,2-3", text, "GAVEL_CPUS")
      ->check(check_processors)
      ->type_name("LIST");
  on.unset("any");
  on.option("--join", s.seeds, "Join the cluster through this node, where UDP discovery does not work; repeatable",
            list, "GAVEL_JOIN")
      ->check(check_seed)
      ->delimiter(',')
      ->type_name("HOST:PORT");
  on.unset("nodes are discovered by UDP beacon");
  on.option("--payment", s.payment,
            "Use this payment service (gavel-payment), the same on all nodes. Without one, purchases stay pending. "
            "With auto, use the one that gavel serve runs",
            text, "GAVEL_PAYMENT")
      ->check(check_payment)
      ->type_name("HOST:PORT");
  on.unset("none, so purchases stay pending");
}

void declare_timing(Declaration& on, Typed& typed) {
  on.group("Timing (write durations with a unit, such as 60ms or 2s)");
  on.duration("--heartbeat", typed.heartbeat_ms, "Send heartbeats at this interval (bare number: milliseconds)", 1ms,
              "GAVEL_HEARTBEAT")
      ->check(duration_range(5ms, 1min, 1ms));
  on.duration("--suspect", typed.suspicion_ms,
              "Treat a node as down after this long without a heartbeat; at least three heartbeats (bare number: "
              "milliseconds)",
              1ms, "GAVEL_SUSPECT")
      ->check(duration_range(15ms, 10min, 1ms));
  on.duration("--hold-down", typed.hold_down_ms,
              "Wait this long before a higher-priority node takes over as leader (bare number: milliseconds)", 1ms,
              "GAVEL_HOLD_DOWN")
      ->check(duration_range(0s, 24h, 1ms));
  on.duration("--replace-after", typed.replace_after_s,
              "Replace the replicas of a node that is down for this long (bare number: seconds)", 1s,
              "GAVEL_REPLACE_AFTER")
      ->check(duration_range(0s, 24h, 1s))
      ->check(is_a_number);
  on.duration("--round-trip", typed.round_trip_ms,
              "Let elections allow for this round-trip time between nodes (default: 150ms with --failure-domain, "
              "otherwise 0; bare number: milliseconds)",
              1ms, "GAVEL_ROUND_TRIP")
      ->check(duration_range(0s, 10s, 1ms))
      ->default_str("");
  on.unset("150 with failure-domain, otherwise 0");
}

void declare_disk(Declaration& on, Typed& typed) {
  using enum ValueKind;
  on.group("Disk");
  on.option("--durability", typed.durability,
            "Sync data to disk (fsync), or keep it in memory and rejoin as a new node after a restart (memory)", text,
            "GAVEL_DURABILITY")
      ->check(args::IsMember({"fsync", "memory"}))
      ->capture_default_str();
  on.option("--if-damaged", typed.if_damaged,
            "If the data is corrupt, set it aside and join as a new node (rejoin), or exit with an error (stop)", text,
            "GAVEL_IF_DAMAGED")
      ->check(args::IsMember({"rejoin", "stop"}))
      ->capture_default_str();
  on.duration("--scrub-interval", typed.scrub_interval_s,
              "Pause this long between background checks of the log and the databases; 0 turns them off (bare number: "
              "seconds)",
              1s, "GAVEL_SCRUB_INTERVAL")
      ->check(duration_range(0s, 366 * 24h, 1s));
  on.option("--snapshot-entries", typed.settings.snapshot_entries,
            "Take a snapshot of a group, and checkpoint its database, after this many log entries, or "
            "proportionally more if the snapshot exceeds 8 MiB",
            number, "GAVEL_SNAPSHOT_ENTRIES")
      ->check(args::Range(16, 1'000'000))
      ->capture_default_str();
  on.duration("--retain-closed", typed.retain_closed_s,
              "Keep the logs of the 32 most recently closed auctions for this long (bare number: seconds)", 1s,
              "GAVEL_RETAIN_CLOSED")
      ->check(duration_range(1s, 366 * 24h, 1s));
  on.duration("--fault-sync-delay", typed.sync_delay_ms,
              "For tests, delay each disk sync by this long (bare number: milliseconds)", 1ms)
      ->check(duration_range(0s, 1min, 1ms));
}

void declare_surroundings(Declaration& on, Typed& typed) {
  using enum ValueKind;
  Settings& s = typed.settings;
  on.group("Discovery");
  on.flag("--no-beacon", typed.no_beacon, "Turn off discovery by UDP beacon");
  on.option("--beacon-port", s.beacon_port, "Use this UDP port for beacons", number, "GAVEL_BEACON_PORT")
      ->check(args::Range(1, 65535))
      ->capture_default_str();
  on.option("--beacon-address", s.beacon_address,
            "Send beacons to this broadcast or multicast address (default: the network's broadcast address)", text,
            "GAVEL_BEACON_ADDRESS")
      ->type_name("ADDRESS");
  on.unset("the network's broadcast address");

  on.group("Logs and metrics");
  on.option("--log-level", s.log_level, "Set the log level; gavel cluster log-level changes it at run time", text,
            "GAVEL_LOG_LEVEL")
      ->check(args::IsMember(std::vector<std::string>(kLogLevelNames.begin(), kLogLevelNames.end())))
      ->capture_default_str();
  on.option("--log-format", typed.log_format, "Log to stderr as text, or as one JSON object per line", text,
            "GAVEL_LOG_FORMAT")
      ->check(args::IsMember({"text", "json"}))
      ->capture_default_str();
  on.option("--metrics", s.metrics,
            "Serve Prometheus metrics at http://ADDRESS[:PORT]/metrics (default port: a free one)", text,
            "GAVEL_METRICS")
      ->check(check_address)
      ->type_name("ADDRESS");
  on.unset("no metrics are served");
}

}  // namespace

std::vector<Declared> declare_options(args::Command& app, Typed& typed) {
  std::vector<Declared> all;
  Declaration on(app, all);
  Settings& s = typed.settings;
  declare_node(on, typed);
  on.flag("--console", s.console,
          "Read console commands (type help for a list) from standard input even if it is not a terminal");
  on.flag("--allow-faults", s.allow_faults,
          "Accept fault injection requests. Use this for demonstrations and tests, never in production");
  on.flag("--keep-isolated", s.keep_isolated,
          "Do not replace a node that an injected partition cuts off, so that you can watch it rejoin",
          "GAVEL_KEEP_ISOLATED");
  on.flag("--allow-restore", s.allow_restore,
          "Accept requests to restore an auction or a sale (gavel cluster restore FILE AUCTION)",
          "GAVEL_ALLOW_RESTORE");
  on.flag("--trust-clock", s.trust_clock,
          "Confirm the system clock's date. Otherwise, after more than 30 days of downtime, the node waits until the "
          "clock is synchronized",
          "GAVEL_TRUST_CLOCK");
  on.not_in_file("it would confirm a wrong date at a later start; pass --trust-clock once, on the command line");
  declare_timing(on, typed);
  declare_disk(on, typed);
  declare_surroundings(on, typed);
  on.group("Configuration file");
  on.option("--config", typed.config,
            "Read this TOML file. Its keys are these options without the leading dashes. Flags and environment "
            "variables override it",
            ValueKind::text, "GAVEL_CONFIG")
      ->type_name("FILE");
  on.not_in_file("a configuration file cannot include another");
  on.flag("--check-config", typed.check_config, "Print each effective setting and its source, then exit");
  on.not_in_file("pass --check-config on the command line");
  return all;
}

}  // namespace gavel::node
