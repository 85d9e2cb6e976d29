#include "common/process/signals.hpp"

#include <sys/signalfd.h>
#include <unistd.h>

#include <csignal>

#include "common/base/check.hpp"
#include "common/process/logger.hpp"

namespace gavel {

Signals::Signals() {
  // A client that goes away in mid-write, or a file that may not grow, is an error to be handled, not a death.
  for (const int ignored : {SIGPIPE, SIGXFSZ, SIGHUP}) std::signal(ignored, SIG_IGN);
  sigset_t set;
  sigemptyset(&set);
  for (const int heeded : {SIGTERM, SIGINT, SIGUSR1, SIGUSR2}) sigaddset(&set, heeded);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  fd_ = ::signalfd(-1, &set, SFD_NONBLOCK | SFD_CLOEXEC);
  GAVEL_CHECK(fd_ >= 0, "the kernel gives a signalfd");
}

Signals::~Signals() { ::close(fd_); }

int Signals::take(Logger& log) const {
  signalfd_siginfo info{};
  if (::read(fd_, &info, sizeof info) != sizeof info) return 0;
  if (info.ssi_signo != SIGUSR1 && info.ssi_signo != SIGUSR2) return static_cast<int>(info.ssi_signo);
  log.warn(std::string("ignored ") + (info.ssi_signo == SIGUSR1 ? "SIGUSR1" : "SIGUSR2") +
           "; to stop the process, send SIGTERM");
  return 0;
}

}  // namespace gavel
