// gavel-node: one node of a cluster. It reads what it is told, opens its data directory and its sockets, and runs until
// it is asked to go (SIGTERM, SIGINT: it hands over first; a second one: at once). Exit codes:
// tools/docs/reference/node.md.
#include <fcntl.h>
#include <malloc.h>
#include <unistd.h>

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

/// One life of the node: until it is to end, or to begin anew with a cluster that goes on without what it holds.
Result<host::Exit> live(const Settings& settings, const Signals& signals, Log& log, bool leaves_cluster) {
  const auto former = former_name(settings.data_directory + kCardFile);
  auto directory = DataDirectory::open(settings, bus::wall_now(), leaves_cluster);
  if (!directory) return tl::unexpected<Error>(directory.error());
  const auto uid = directory->identity.uid();
  log.set_name(!settings.name.empty() ? settings.name : !former.empty() ? former : name_from(uid));
  const auto place = find_whereabouts(settings, signals, log);
  if (!place || !*place) directory->take_back();
  if (!place) return tl::unexpected<Error>(place.error());
  if (!*place) return host::Exit{};  // asked to go before there was a network
  auto runtime = Runtime::open(settings, **place, *std::move(directory), signals, log);
  if (!runtime) return tl::unexpected<Error>(runtime.error());
  return (*runtime)->run();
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
  const Signals signals;
  Log log(settings);
  for (bool leaves_cluster = false;;) {
    const auto end = live(settings, signals, log, leaves_cluster);
    if (!end) {
      std::cerr << "gavel-node: " << end.error().message << "\n";
      return kFailed;
    }
    if (!end->leaves_cluster && !end->restarts) return end->code;
    leaves_cluster = end->leaves_cluster;
    if (end->restarts) {
      settings.bootstrap = false;
      settings.restore.clear();
    }
  }
}
