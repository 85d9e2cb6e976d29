#include "common/server/member.hpp"

#include <poll.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <future>
#include <iterator>
#include <mutex>
#include <thread>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/process/metrics_server.hpp"
#include "common/process/process_usage.hpp"
#include "common/server/report.hpp"
#include "common/store/file.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::server {
namespace {

using Addresses = std::vector<std::string>;

constexpr const char* kMembersFile = "members";
constexpr Duration kChangeInterval = 250ms;

/// The list that the `members` command has stored wins, so that a restart never undoes a change.
Result<void> use_stored_members(group::Settings& settings, Logger& log) {
  const std::string path = settings.data + "/" + kMembersFile;
  if (std::error_code ignored; !std::filesystem::exists(path, ignored)) return {};
  std::ifstream file(path);
  const Addresses stored{std::istream_iterator<std::string>(file), {}};
  if (!std::ranges::contains(stored, settings.self))
    return fail(path + " cannot be read, or does not list " + settings.self +
                "; correct --address, or delete that file to use --members");
  if (!settings.members.empty() && !std::ranges::is_permutation(stored, settings.members))
    log.warn("using the list in " + path + " instead of --members; change it with the members command");
  settings.members = stored;
  return {};
}

/// Opening can wait for a name or replay a long log, so a signal ends the process meanwhile. That is as safe as a kill.
Result<std::unique_ptr<group::Host>> open_host(const Service& service, const group::Settings& settings,
                                               const Signals& signals, Logger& log) {
  const std::jthread watcher([&](const std::stop_token& stop) {
    for (pollfd signal{.fd = signals.fd(), .events = POLLIN, .revents = 0}; !stop.stop_requested();)
      if (::poll(&signal, 1, 20) > 0 && signals.take(log) != 0) std::_Exit(0);
  });
  return group::Host::open(settings, service.machine());
}

/// Runs `start` on the host's thread, and blocks until it has a result. A stop or a failure of the host is a result
/// too.
template <class Reply, class Start>
Result<Reply> call(group::Host& host, Start start) {
  auto promise = std::make_shared<std::promise<Result<Reply>>>();
  auto result = promise->get_future();
  const auto posted = host.post([promise = std::move(promise), start](const Result<void>& serving) {
    if (!serving) return promise->set_value(fail(serving.error()));
    start([promise](Result<Reply> reply) { promise->set_value(std::move(reply)); });
  });
  return posted ? result.get() : fail(posted.error());
}

/// The operator's commands. They run on worker threads, so that the host never waits for the disk or the operator.
class OperatorCommands {
 public:
  OperatorCommands(group::Host& host, const group::Settings& settings) : host_(host), settings_(settings) {}

  Result<Response> execute(const Json& request) {
    const Json& command = request.at("command");
    if (command == "backup") return back_up(Duration(request.at("timeout_us").get<std::int64_t>()));
    if (command == "members") return set_members(request.at("members").get<Addresses>());
    if (command != "status") return fail("the member does not know this command; use the program that it runs");
    return call<Response>(host_, [this](const auto& then) { then(Response{.fields = status_of(host_, settings_)}); });
  }

 private:
  /// The command writes the file, because a confined service may not reach the operator's directories.
  Result<Response> back_up(Duration timeout) {
    return call<group::Backup>(host_, [&](const auto& then) { host_.backup_within(timeout, then); })
        .map_error([](Error error) {
          error.message += ". If the group has lost its quorum, stop this member and back it up again";
          return error;
        })
        .transform([](const group::Backup& backup) {
          return Response{
              .fields = {{"name", backup.name}, {"group", backup.group.value}, {"made", backup.made.micros}},
              .payload = wire::encode_shared(backup.snapshot)};
        });
  }

  Result<Response> set_members(const Addresses& members) {
    const std::lock_guard lock(members_mutex_);
    const auto change = [&]() -> Result<void> {
      auto before = host_.status().members;
      // A member that has not responded since this one started has a second row, which has only its ID.
      std::erase_if(before, [](const auto& one) { return one.address.empty(); });
      const auto kept =
          std::ranges::count_if(before, [&](const auto& one) { return std::ranges::contains(members, one.address); });
      if (kept > 0 && 2 * kept < std::ssize(before))
        return fail("this list removes most of the members at once; remove at most half of them in each step");
      return host_.set_members(members);
    };
    if (const auto set = call<void>(host_, [&](const auto& then) { then(change()); }); !set) return fail(set.error());
    std::string text;
    for (const auto& member : members) text += member + "\n";
    if (const auto stored = store::replace_file(settings_.data, kMembersFile, text); !stored)
      return fail("the new list is in use, but a restart would undo it: " + stored.error().message +
                  "; fix the disk, and run this command again");
    return Response{};
  }

  group::Host& host_;
  const group::Settings& settings_;
  std::mutex members_mutex_;  ///< The list that is set last must be stored last.
};

/// Workers wait for their results until run() has returned, so it runs again after an exception.
Result<void> serve_until_stopped(group::Host& host, const Signals& signals, Logger& log) {
  bool stopping = false;
  host.watch_fd(signals.fd(), [&] {
    if (signals.take(log) != 0 && !std::exchange(stopping, true)) log.info("stopping");
  });
  ChangeLog changes;
  TimePoint update_at = bus::steady_now() + kChangeInterval;
  for (Result<void> thrown;; stopping = true) {
    try {
      while (!stopping && host.poll(kChangeInterval)) {
        if (bus::steady_now() < update_at) continue;
        update_at = bus::steady_now() + kChangeInterval;
        changes.update(host, log);
        log.report_dropped_lines();
      }
      host.stop();
      const auto ended = host.run();
      host.unwatch_fd(signals.fd());
      return ended ? thrown : ended;
    } catch (const std::exception& exception) {
      if (thrown) thrown = fail(std::string("stopped by the exception '") + exception.what() + "'");
    } catch (...) {
      if (thrown) thrown = fail("stopped by an exception");
    }
  }
}

}  // namespace

Result<void> run_member(const Service& service, group::Settings settings, const std::string& metrics,
                        const Signals& signals, Logger& log) {
  if (auto used = use_stored_members(settings, log); !used) return used;
  std::unique_ptr<MetricsServer> endpoint;
  if (!metrics.empty()) {
    auto opened = MetricsServer::open(metrics, process_metrics);
    if (!opened) return fail(opened.error());
    endpoint = *std::move(opened);
    log.info("serving metrics at " + endpoint->url());
  }
  const auto opened = open_host(service, settings, signals, log);
  if (!opened) return fail(opened.error());
  group::Host& host = **opened;
  // An empty list means only this member, which would remove the others once it leads.
  if (settings.members.empty() && host.status().members.size() > 1)
    return fail(settings.data + " belongs to a group with other members; list all of them with --members");
  if (endpoint)
    host.watch_fd(endpoint->asked_fd(), [&] {
      if (!endpoint->take_question()) return;
      endpoint->answer(
          {.metrics = metrics_of(host, log), .ailment = host.trouble(), .unready_reason = host.unready_reason()});
    });
  OperatorCommands commands(host, settings);
  ControlSocket control(settings.data, [&commands](const Json& request) { return commands.execute(request); });
  if (auto listening = control.listen(host); !listening) return listening;
  log.info("running in group '" + settings.name + "', with the data directory " + settings.data);
  return serve_until_stopped(host, signals, log);
}

Result<group::Backup> backup_running_member(const std::string& directory, Duration timeout) {
  // The member's own timeout comes first, because its error names the cause.
  const auto response = ask_member(directory, {{"command", "backup"}, {"timeout_us", timeout / 1us}}, timeout + 10s);
  if (!response) return fail(response.error());
  auto snapshot = wire::decode<wire::SnapshotRecord>(*response->payload.joined());
  if (!snapshot)
    return fail("cannot read the member's snapshot: " + snapshot.error().message + "; use the program that it runs");
  return group::Backup{.name = response->fields.at("name").get<std::string>(),
                       .group = GroupId{response->fields.at("group").get<std::uint64_t>()},
                       .made = WallTime{response->fields.at("made").get<std::int64_t>()},
                       .snapshot = *std::move(snapshot)};
}

}  // namespace gavel::server
