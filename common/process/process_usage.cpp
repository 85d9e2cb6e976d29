#include "common/process/process_usage.hpp"

#include <dirent.h>
#include <sys/resource.h>
#include <unistd.h>

#include <fstream>
#include <memory>

#include "common/hosting/exposition.hpp"

namespace gavel {
namespace {

std::uint64_t resident_bytes() {
  std::ifstream in("/proc/self/statm");
  std::uint64_t size = 0;
  std::uint64_t resident = 0;
  in >> size >> resident;
  return resident * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

double cpu_seconds() {
  rusage usage{};
  if (::getrusage(RUSAGE_SELF, &usage) != 0) return 0;
  const auto seconds = [](const timeval& t) {
    return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_usec) / 1e6;
  };
  return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

std::uint64_t open_fds() {
  const std::unique_ptr<DIR, int (*)(DIR*)> directory(::opendir("/proc/self/fd"), ::closedir);
  std::uint64_t count = 0;
  while (directory)
    if (const dirent* entry = ::readdir(directory.get()); entry == nullptr)
      break;
    else
      count += entry->d_name[0] != '.' ? 1U : 0U;
  return count > 0 ? count - 1 : 0;  // one is the directory's own
}

std::uint64_t max_fds() {
  rlimit limit{};
  return ::getrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : 0;
}

}  // namespace

std::string process_metrics() {
  host::Exposition out;
  out.gauge("gavel_process_resident_memory_bytes", "Resident memory of the process.");
  out.sample(resident_bytes());
  out.counter("gavel_process_cpu_seconds_total", "CPU time of the process, user and system.");
  out.sample(cpu_seconds());
  out.gauge("gavel_process_open_fds", "Open file descriptors.");
  out.sample(open_fds());
  out.gauge("gavel_process_max_fds", "Limit on open file descriptors.");
  out.sample(max_fds());
  return out.take();
}

}  // namespace gavel
