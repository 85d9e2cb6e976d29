// gavel-node: one node of a cluster. It reads what it is told, opens its data directory and its sockets, and runs until
// it is asked to go (SIGTERM, SIGINT: it hands over first; a second one: at once). Exit codes:
// tools/docs/reference/node.md.
#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <unistd.h>

#include <filesystem>
#include <iostream>

#include "common/bus/clock.hpp"
#include "common/bus/processors.hpp"
#include "common/bus/scheduling.hpp"
#include "common/bus/standard_streams.hpp"
#include "node/process/disk/card.hpp"
#include "node/process/huge_pages.hpp"
#include "node/process/node_name.hpp"
#include "node/process/runtime.hpp"

namespace gavel::node {
namespace {

/// A standard stream that was closed would lend its number to the first file opened, and log lines would end up there.
bool have_standard_streams() {
  for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; ++fd)
    if (::fcntl(fd, F_GETFD) == -1 && ::open("/dev/null", O_RDWR) != fd) return false;
  return true;
}

Result<DataDirectory> open_directory(const Settings& settings, bool leaves_cluster, bool after_disk_error) {
  try {
    return DataDirectory::open(settings, bus::wall_now(), leaves_cluster, after_disk_error);
  } catch (const std::filesystem::filesystem_error& error) {
    return fail(ErrorCode::io, error.path1().string() + ": " + error.code().message() + "; check the disk");
  }
}

/// One life of the node: until it is to end, or to begin anew with a cluster that goes on without what it holds.
/// `subnet` is set when the address changes, so that later restarts stay in that network.
Result<host::Exit> live(const Settings& settings, const Signals& signals, Log& log, DiskRecovery& recovery,
                        bool leaves_cluster, std::string& subnet) {
  const auto dropped = dropped_options(settings.data_directory + kCardFile, settings);
  if (!dropped) return tl::unexpected<Error>(dropped.error());
  const auto former = former_name(settings.data_directory + kCardFile);
  const auto last_address = former_address(settings.data_directory + kCardFile);
  auto directory = open_directory(settings, leaves_cluster, recovery.has_restarted());
  if (!directory) return tl::unexpected<Error>(directory.error());
  recovery.on_opened();
  const auto uid = directory->identity.uid();
  log.set_name(!settings.name.empty() ? settings.name : !former.empty() ? former : name_from(uid));
  for (const auto& warning : *dropped) log.warn(warning);
  const auto place = find_whereabouts(settings, subnet, last_address, signals, log);
  if (!place || !*place) directory->take_back();
  if (!place) return tl::unexpected<Error>(place.error());
  if (!*place) return host::Exit{};  // asked to go before there was a network
  auto runtime = Runtime::open(settings, **place, *std::move(directory), signals, log, recovery);
  if (!runtime) return tl::unexpected<Error>(runtime.error());
  auto end = (*runtime)->run();
  if (!(*runtime)->moved_within().empty()) subnet = (*runtime)->moved_within();
  return end;
}

/// Waits after a restart has failed. Returns false if a signal stops the node first.
bool wait_for_disk(DiskRecovery& recovery, const Signals& signals, Log& log) {
  constexpr int kIntervalMs = 1000;
  recovery.on_failure(bus::steady_now());
  log.warn("the restart has failed; the node tests its disk again in " + std::to_string(recovery.delay() / 1s) + " s");
  for (std::string logged; !recovery.restart_is_due(bus::steady_now());) {
    if (std::exchange(logged, recovery.obstacle()) != recovery.obstacle()) log.warn("waiting for the disk: " + logged);
    pollfd signal{signals.fd(), POLLIN, 0};
    if (::poll(&signal, 1, kIntervalMs) > 0 && signals.take(log) != 0) return false;
  }
  return true;
}

}  // namespace
}  // namespace gavel::node

int main(int argc, char** argv) {
  using namespace gavel::node;
  gavel::bus::keep_standard_streams();
  constexpr int kFailed = 1;

  if (!have_standard_streams()) return kFailed;

  gavel::bus::prefer_throughput();
  mallopt(M_ARENA_MAX, 2);  // three threads, one of which allocates: more arenas only waste memory
  const auto read = read_settings(argc, argv);
  if (const int* code = std::get_if<int>(&read)) return *code;
  auto settings = std::get<Settings>(read);
  if (!settings.processors.empty()) {  // before there are other threads
    if (const auto kept = gavel::bus::keep_to(*gavel::bus::parse_processors(settings.processors)); !kept) {
      std::cerr << "gavel-node: " << kept.error().message << "\n";
      return kFailed;
    }
  }

  prefer_huge_pages();
  const gavel::Signals signals;
  Log log(settings);
  DiskRecovery recovery(settings.data_directory);
  std::string subnet;
  for (bool leaves_cluster = false;;) {
    const auto end = live(settings, signals, log, recovery, leaves_cluster, subnet);
    if (!end && (!recovery.has_restarted() || end.error().code == gavel::ErrorCode::corrupt)) {
      log.print("gavel-node: " + end.error().message + "\n");
      return kFailed;
    }
    if (!end) log.error(end.error().message);
    if (end && !end->leaves_cluster && !end->restarts) return end->code;
    if ((!end || end->code != 0) && !wait_for_disk(recovery, signals, log)) return 0;
    if (!end) continue;
    leaves_cluster = end->leaves_cluster;
    if (end->restarts) {
      settings.bootstrap = false;
      settings.restore.clear();
    }
  }
}
