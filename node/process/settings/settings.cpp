#include "node/process/settings/settings.hpp"

#include <charconv>
#include <iostream>

#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/bus/plaintext.hpp"
#include "common/bus/processors.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"
#include "node/process/settings/settings_options.hpp"
#include "node/process/settings/settings_sources.hpp"

namespace gavel::node {
namespace {

constexpr int kUsage = 2;

constexpr const char* kExamples = R"(Runs one node of a Gavel cluster.

Examples:
  gavel-node --data-dir n1 --bootstrap                  create a cluster
  gavel-node --data-dir n2                              join it by UDP discovery
  gavel-node --data-dir n3 --listen 10.0.0.7:7400 --key house.key --join 10.0.0.5:7400
                                                        join through a known node
  gavel-node --data-dir new --bootstrap --restore house.gavel
                                                        restore a cluster from a backup
  gavel-node --data-dir n1 --bootstrap --key house.key  create an encrypted cluster
  gavel-node --config /etc/gavel.toml --check-config    print the effective settings
  gavel-node --data-dir n3 --listen 10.0.0.7:7400 --key house.key
                                                        restart: repeat --listen and --key)";

int complain(const std::string& why) {
  std::cerr << "gavel-node: " << why << "\n";
  return kUsage;
}

/// The keys that the files hold which were named.
Result<std::vector<keys::Key>> keys_of(const Typed& typed) {
  std::vector<keys::Key> all;
  for (const auto& [option, path] : {std::pair("--key ", typed.key), std::pair("--former-key ", typed.former_key)}) {
    if (path.empty()) continue;
    auto file = keys::read_key(path);
    if (!file) return fail(option + file.error().message);
    if (file->key.holder != keys::Holder::nodes)
      return fail(option + path + " is " + keys::what_is(file->key.holder) +
                  "; a node needs the cluster key that `gavel cluster keygen` generated");
    if (file->others_can_read)
      std::cerr << "gavel-node: other users can read the cluster key " << path
                << " and run a node with it; restrict it with chmod 600\n";
    all.push_back(std::move(file->key));
  }
  if (typed.key.empty() && !all.empty()) return fail("--former-key needs the new key as well: --key FILE");
  if (typed.key.empty() && typed.key_optional) return fail("--key-optional needs a key: --key FILE");
  if (all.size() == 2 && all[0].open.door == all[1].open.door)
    return fail("--former-key " + typed.former_key + " and --key " + typed.key +
                " use the same ports; generate the new key with gavel cluster keygen FILE --after " + typed.former_key);
  return all;
}

/// Error: values that are right by themselves and make no sense together, or one that is missing.
Result<Settings> settled(const Typed& typed, const Sources& sources) {
  const auto from = [&](const char* key) {
    const auto source = sources.find(key);
    return source == sources.end() || source->second == "flag" ? std::string() : " (" + source->second + ")";
  };
  Settings settings = typed.settings;
  settings.heartbeat = std::chrono::milliseconds(typed.heartbeat_ms);
  settings.suspicion = std::chrono::milliseconds(typed.suspicion_ms);
  settings.hold_down = std::chrono::milliseconds(typed.hold_down_ms);
  settings.replace_after = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(typed.replace_after_s));
  if (sources.contains("round-trip")) settings.round_trip = std::chrono::milliseconds(typed.round_trip_ms);
  settings.sync_delay = std::chrono::milliseconds(typed.sync_delay_ms);
  settings.retain_closed = std::chrono::seconds(typed.retain_closed_s);
  settings.scrub_interval = std::chrono::seconds(typed.scrub_interval_s);
  settings.durable = typed.durability == "fsync";
  settings.rejoin_if_damaged = typed.if_damaged == "rejoin";
  const char* identity = typed.leave_cluster.data();
  std::from_chars(identity, identity + typed.leave_cluster.size(), settings.leave_cluster.value, 16);
  settings.log_json = typed.log_format == "json";
  settings.beacon = !typed.no_beacon;
  auto keys = keys_of(typed);
  if (!keys) return tl::unexpected<Error>(keys.error());
  settings.keys = *std::move(keys);
  settings.key_required = !settings.keys.empty() && !typed.key_optional;
  if (settings.bootstrap && !settings.keys.empty() && !typed.allow_any_name) settings.require_accounts = true;
  if (settings.data_directory.empty())
    return fail("no data directory: set --data-dir, GAVEL_DATA_DIR, or data-dir in the --config file");
  if (settings.suspicion < 3 * settings.heartbeat)
    return fail("--suspect " + std::to_string(typed.suspicion_ms) + from("suspect") + " is too short for --heartbeat " +
                std::to_string(typed.heartbeat_ms) + from("heartbeat") + ": the minimum is three heartbeats, " +
                std::to_string(3 * typed.heartbeat_ms) + " ms");
  if (!settings.processors.empty())
    if (const auto usable = bus::check_usable(*bus::parse_processors(settings.processors)); !usable)
      return fail("--cpus " + settings.processors + from("cpus") + ": " + usable.error().message);
  if (const auto allowed = check_plaintext(settings, bus::parse_host(settings.listen)->host); !allowed)
    return fail("--listen " + settings.listen + from("listen") + ": " + allowed.error().message);
  return settings;
}

}  // namespace

Result<void> check_plaintext(const Settings& settings, const std::string& host) {
  if (!settings.keys.empty()) return {};
  return bus::check_plaintext(host, settings.allow_plaintext,
                              "Run `gavel cluster keygen cluster.key`, and start each node with --key cluster.key. To "
                              "join nodes that still run without a key, also add --key-optional");
}

std::variant<Settings, int> read_settings(int argc, char** argv) {
  Typed typed;
  args::Command app(kExamples, "gavel-node");
  app.set_version_flag("--version", std::string("gavel-node ") + kVersion);
  const auto declared = declare_options(app, typed);
  if (const auto stop = app.parse(argc, argv)) return stop->report();
  auto sources = sources_of(declared, argc, argv);
  if (!typed.config.empty())
    if (const auto applied = apply_file(typed.config, declared, sources); !applied)
      return complain(applied.error().message);
  auto settings = settled(typed, sources);
  if (!settings) return complain(settings.error().message);
  if (!typed.check_config) return *std::move(settings);
  std::cout << effective(declared, sources) << std::flush;
  if (std::cout) return 0;
  std::cerr << "gavel-node: cannot write to standard output\n";
  return 1;
}

}  // namespace gavel::node
