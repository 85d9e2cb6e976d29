#include "common/server/server.hpp"

#include <cstdlib>
#include <iostream>
#include <utility>

#include "client/library/client.hpp"
#include "common/args/args.hpp"
#include "common/base/check.hpp"
#include "common/base/version.hpp"
#include "common/bus/plaintext.hpp"
#include "common/bus/scheduling.hpp"
#include "common/bus/standard_streams.hpp"
#include "common/keys/key_file.hpp"
#include "common/server/member.hpp"
#include "common/server/report.hpp"

namespace gavel::server {
namespace {

/// In place of the key file of `send`.
constexpr std::string_view kNoKey = "-";
/// A token is never an argument, because other users can list those.
constexpr const char* kTokenVariable = "GAVEL_GROUP_TOKEN";

/// The options and arguments of all commands.
struct Arguments {
  std::string name = "group";
  std::string data, address, listen, key, former_key, metrics, file, request, account;
  std::string log_level = "info", log_format = "text";
  args::Words members;
  double timeout_seconds = 5;
  bool allow_plaintext = false, key_optional = false, json = false, query = false;

  Duration timeout() const { return std::chrono::ceil<Duration>(std::chrono::duration<double>(timeout_seconds)); }
};

group::Settings settings_from(const Arguments& given) {
  group::Settings settings{.data = given.data,
                           .members = given.members,
                           .self = given.address,
                           .listen = given.listen,
                           .name = given.name,
                           .allow_plaintext = given.key.empty() ? given.allow_plaintext : given.key_optional,
                           .wait_for_names = 60s,
                           .clients = group::ClientPolicy{}};
  // gavel-node uses these too. They give steadier latency and fewer wake-ups.
  settings.options.stagger_snapshots = true;
  settings.options.ack_delay = 5ms;
  settings.options.beat_slack = 3ms;
  return settings;
}

group::Settings configured(const Service& service, group::Settings settings) {
  if (service.configure) service.configure(settings);
  return settings;
}

Result<void> run(const Service& service, const Arguments& given) {
  bus::prefer_throughput();
  const Signals signals;
  Logger log(service.name, *log_level_of(given.log_level), given.log_format == "json");
  log.set_name(given.address);
  group::Settings settings = settings_from(given);
  settings.on_log = [&log](LogLevel level, const std::string& note) {
    log.remember(note);
    log.write({.level = level, .text = note});
  };
  for (const std::string& path : {given.key, given.former_key}) {
    if (path.empty()) continue;
    const auto lock = keys::read_lock(path);
    if (!lock) return fail(lock.error());
    settings.keys.push_back(*lock);
    if (const auto file = keys::read_key(path); file && file->others_can_read)
      log.warn("other users can read the key " + path + " and run a member with it; restrict it with chmod 600");
  }
  settings = configured(service, std::move(settings));
  // The host checks this too, also for a name that resolves later, but its advice names no option.
  if (const auto at = bus::resolve(settings.listen.empty() ? settings.self : settings.listen);
      at && settings.keys.empty())
    if (auto allowed = bus::check_plaintext(at->host, settings.allow_plaintext,
                                            "Run `" + service.name + " keygen FILE`, and give every member --key FILE");
        !allowed)
      return allowed;
  return run_member(service, std::move(settings), given.metrics, signals, log);
}

Result<void> status(const Service& /*service*/, const Arguments& given) {
  return ask_member(given.data, {{"command", "status"}}, given.timeout()).transform([&](const Response& response) {
    std::cout << (given.json ? json_line(response.fields) : status_text(response.fields));
  });
}

Result<void> members(const Service& /*service*/, const Arguments& given) {
  return ask_member(given.data, {{"command", "members"}, {"members", given.members}}, given.timeout())
      .transform([](const Response& /*response*/) {
        std::cout << "This member has stored the new list. Run the same command on every other member that stays.\n";
      });
}

Result<void> backup(const Service& service, const Arguments& given) {
  auto taken = backup_running_member(given.data, given.timeout());
  const bool is_stopped = !taken && taken.error().code == ErrorCode::not_found;
  if (is_stopped) taken = group::backup_stopped_member(configured(service, settings_from(given)), service.machine());
  if (!taken) return fail(taken.error());
  return group::write_backup(*taken, given.file).transform([&] {
    std::cerr << "term " << taken->snapshot.term.round << ", log index " << taken->snapshot.slot.value << '\n';
    if (is_stopped) std::cerr << "The member is stopped, so the backup lacks the commands that it has not received.\n";
  });
}

Result<void> restore(const Service& service, const Arguments& given) {
  return group::restore_backup(given.file, configured(service, settings_from(given)), service.machine());
}

Result<void> keygen(const Service& /*service*/, const Arguments& given) {
  return given.file.empty() ? keys::write_new_key(given.key) : keys::write_client_key(given.key, given.file);
}

Result<void> send(const Service& service, const Arguments& given) {
  group::ClientSettings settings{.members = given.members, .name = given.name, .timeout = given.timeout()};
  settings.account = given.account;
  if (const char* token = std::getenv(kTokenVariable)) settings.token = token;
  if (given.key != kNoKey) {
    const auto key = keys::read_client_key(given.key);
    if (!key) return fail(key.error());
    settings.key = *key;
  }
  const bool has_prefix = !service.query_prefix.empty() && given.request.starts_with(service.query_prefix);
  const Bytes body = given.request.substr(has_prefix ? service.query_prefix.size() : 0);
  return group::Client::open(settings)
      .and_then(
          [&](const auto& client) { return given.query || has_prefix ? client->query(body) : client->command(body); })
      .transform([](const group::Reply& reply) { std::cout << reply.body << '\n'; });
}

using Action = Result<void> (*)(const Service&, const Arguments&);

std::string not_empty(const std::string& value) { return value.empty() ? "the value is empty" : ""; }

/// Declares the option --some-name, with the environment variable GAVEL_GROUP_SOME_NAME.
template <class Value>
args::Option* add_setting(args::Command& command, const std::string& name, Value& value, std::string_view type,
                          std::string_view help) {
  std::string variable = "GAVEL_GROUP_";
  for (const char c : name) variable += c == '-' ? '_' : static_cast<char>(c - 'a' + 'A');
  return command.add_option("--" + name, value, help)->envname(variable)->type_name(type)->check(not_empty);
}

void declare_run(args::Command& run, Arguments& given) {
  add_setting(run, "data", given.data, "DIR", "Keep this member's data in this directory")->required();
  add_setting(run, "address", given.address, "HOST:PORT", "Set the address at which others reach this member")
      ->required();
  add_setting(run, "members", given.members, "HOST:PORT,...",
              "List all members, including this one (default: a new group of one)")
      ->delimiter(',');
  add_setting(run, "listen", given.listen, "IP:PORT", "Listen here instead of at --address");
  auto* key = add_setting(run, "key", given.key, "FILE", "Encrypt and authenticate all traffic with the group's key");
  add_setting(run, "former-key", given.former_key, "FILE", "Also accept the previous key during a rotation")
      ->needs(key);
  run.add_flag("--key-optional", given.key_optional, "Also accept members without a key, while the group moves to one")
      ->envname("GAVEL_GROUP_KEY_OPTIONAL")
      ->needs(key);
  run.add_flag("--allow-plaintext", given.allow_plaintext, "Listen on a network without a key")
      ->envname(bus::kAllowPlaintextVariable);
  add_setting(run, "metrics", given.metrics, "IP:PORT",
              "Serve /metrics, /health and /health?ready, without authentication");
  add_setting(run, "log-level", given.log_level, "TEXT", "Set the log level")
      ->check(args::IsMember({kLogLevelNames.begin(), kLogLevelNames.end()}))
      ->capture_default_str();
  add_setting(run, "log-format", given.log_format, "TEXT", "Log to stderr as text, or as one JSON object per line")
      ->check(args::IsMember({"text", "json"}))
      ->capture_default_str();
}

/// The parser sets `chosen`.
void declare_commands(args::Command& program, Arguments& given, Action& chosen) {
  args::Command* command = nullptr;
  const auto add = [&](std::string_view name, Action action, std::string_view help) {
    command = program.add_subcommand(name, help)->fallthrough();
    command->callback([&chosen, action] { chosen = action; });
  };
  const auto argument = [&](std::string_view name, auto& value, std::string_view help) {
    command->add_option(name, value, help)->required()->check(not_empty);
  };
  const auto timeout = [&] {
    add_setting(*command, "timeout", given.timeout_seconds, "FLOAT", "Wait this many seconds for a response")
        ->check(args::Range(0.001, 86'400.0))
        ->capture_default_str();
  };
  program.require_subcommand(1);
  add_setting(program, "name", given.name, "GROUP", "Set the group's name")->capture_default_str();
  add("run", run, "Run a member until SIGTERM or SIGINT");
  declare_run(*command, given);
  add("status", status, "Show the group as a running member sees it");
  argument("DIR", given.data, "The member's data directory");
  command->add_flag("--json", given.json, "Print JSON");
  timeout();
  add("members", members, "Replace a running member's list of members, also for its later starts");
  argument("DIR", given.data, "The member's data directory");
  argument("ADDRESS", given.members, "Every member of the new list");
  command->find_option("ADDRESS")->delimiter(',');
  timeout();
  add("backup", backup, "Write a backup from a running or a stopped member");
  argument("DIR", given.data, "The member's data directory");
  argument("FILE", given.file, "The backup to write");
  timeout();
  add("restore", restore, "Fill an empty directory from a backup. The group needs a new --name");
  argument("FILE", given.file, "The backup to read");
  argument("DIR", given.data, "The new data directory");
  add("keygen", keygen, "Generate the group's key, or derive the clients' key from it");
  argument("KEY", given.key, "The file of the group's key");
  command->add_option("CLIENT-KEY", given.file, "Read KEY, and write the clients' key to this file")->check(not_empty);
  add("send", send, "Send a command or a query, and print its reply");
  argument("CLIENT-KEY", given.key, "The file of the clients' key, or - for none");
  command->add_option("REQUEST", given.request, "The request's bytes")->required();
  argument("ADDRESS", given.members, "One or more members");
  command->find_option("ADDRESS")->delimiter(',');
  command->add_flag("--query", given.query, "Send a query instead of a command");
  add_setting(*command, "account", given.account, "NAME",
              std::string("Claim this account, with the token in ") + kTokenVariable);
  timeout();
}

}  // namespace

int main(int argc, const char* const* argv, const Service& service) {
  GAVEL_CHECK(service.machine, "a service has a state machine");
  bus::keep_standard_streams();
  Arguments given;
  Action chosen = nullptr;
  args::Command program("A replicated service, and its operator's commands", service.name);
  program.set_version_flag("--version", service.name + ", built on Gavel " + kVersion);
  declare_commands(program, given, chosen);
  if (const auto stop = program.parse(argc, argv)) return stop->report();
  Result<void> done;
  try {
    done = chosen(service, given);
  } catch (const std::exception& exception) {
    done = fail(exception.what());
  }
  if (done && !std::cout.flush()) done = fail("the command has run, but its output could not be written");
  if (!done) std::cerr << service.name << ": " << done.error().message << '\n';
  return done ? 0 : 1;
}

}  // namespace gavel::server
