#include "client/web/program.hpp"

#include <sys/resource.h>

#include <csignal>
#include <iostream>

#include "client/print/advice.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/service_start.hpp"
#include "client/web/api/json.hpp"
#include "client/web/http/server.hpp"
#include "client/web/site.hpp"
#include "common/base/quick_build.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/standard_streams.hpp"
#include "common/bus/watchdog.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::web {
namespace {

/// Raises the open file limit, and returns how many of the requested connections it allows.
std::uint32_t room_for(std::uint32_t connections) {
  constexpr rlim_t kOwn = 256 + kMostTurnedAway;
  rlimit limit{};
  getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  if (limit.rlim_max >= connections + kOwn) return connections;
  const auto room = static_cast<std::uint32_t>(std::max(limit.rlim_max, kOwn + 16) - kOwn);
  std::cerr << "gavel-web: warning: the open file limit allows only " << room << " of " << connections
            << " connections; raise ulimit -n or lower --connections\n";
  return room;
}

/// Throws if the key is of the wrong kind. Returns false if there is no key.
bool check_holder(const cli::Settings& settings, keys::Holder wanted, const std::string& option,
                  const std::string& made_by) {
  const auto key = cli::need(cli::key_for(settings));
  if (key && key->holder != wanted)
    cli::fail_with(cli::Exit::not_authorised, option + " must be " + keys::what_is(wanted) +
                                                  ", but the file contains " + keys::what_is(key->holder) +
                                                  "; create the key with: gavel cluster keygen --from house.key " +
                                                  made_by + " FILE");
  return key.has_value();
}

void run(WebOptions options) {
  Loop loop;
  for (const int number : {SIGUSR1, SIGUSR2})
    loop.on_signal(number, [name = number == SIGUSR1 ? "SIGUSR1" : "SIGUSR2"] {
      std::cerr << "gavel-web: ignored " << name << "; to stop the server, send SIGTERM\n";
    });
  options.connections = room_for(options.connections);
  cli::Settings operators = options.settings;
  operators.key = options.operators_key;
  const bool live = options.recording.empty();
  const bool shows_house = options.house != "nobody";
  if (live && check_holder(options.settings, keys::Holder::web, "--key", "--web") && shows_house &&
      !check_holder(operators, keys::Holder::operators, "--operator-key", "--operator"))
    cli::fail_with(cli::Exit::not_authorised,
                   "--house requires an operator key because the cluster is encrypted; add --operator-key ops.key");
  if (options.check_config) {
    if (const auto checked = check_certificate(options.certificate, options.certificate_key); !checked)
      cli::fail_with(cli::Exit::internal, checked.error().message);
    return;
  }
  const auto link =
      live ? std::make_unique<Link>(loop, cli::connect_service(cli::Connection::to_any, for_visitors(options.settings)))
           : nullptr;
  const auto house =
      shows_house ? std::make_unique<ClusterPage>(loop, operators, options.recording, options.allows_faults) : nullptr;
  Door door(options);
  Site site(options, loop, door, link.get(), house.get());
  const auto address = serve(loop, {options.listen, options.certificate, options.certificate_key,
                                    [&door](const std::string& peer) { return door.admit(bus::steady_now(), peer); },
                                    [&site](const Visit& visit) { site.handle(visit); },
                                    [&site](const Request& request) { return site.streams(request); }});
  if (!address) cli::fail_with(cli::Exit::internal, address.error().message);
  const std::string url =
      (options.certificate.empty() ? "http://" : "https://") + bus::to_text(*address) + options.base_path;
  std::cout << (options.settings.format == cli::Format::table ? "gavel-web serves " + url + (live ? "" : "/house")
                                                              : text_of({{"url", url}}))
            << std::endl;
  if (kIsQuickBuild) std::cerr << "gavel-web: " << kQuickBuildNotice << '\n';
  bus::Watchdog::start();
  Timer watchdog(loop, [&watchdog] {
    bus::Watchdog::feed();
    watchdog.within(1s);
  });
  watchdog.within({});
  loop.run();
  std::_Exit(0);  // There is no state to save, and visitors can reconnect to another server.
}

}  // namespace

int run_program(int argc, char** argv) {
  bus::keep_standard_streams();
  const auto parsed = parse_options(argc, argv);
  if (const int* code = std::get_if<int>(&parsed)) return *code;
  std::signal(SIGPIPE, SIG_IGN);
  try {
    run(std::get<WebOptions>(parsed));
  } catch (const cli::Failure& failure) {
    std::cerr << "gavel-web: " << failure.message << '\n';
    return static_cast<int>(failure.code);
  }
  return 0;
}

}  // namespace gavel::web
