#include "node/process/signals.hpp"

#include <sys/signalfd.h>
#include <unistd.h>

#include <csignal>

#include "common/base/check.hpp"

namespace gavel::node {

Signals::Signals() {
  // A client that goes away in mid-write, or a file that may not grow, is an error to be handled, not a death.
  for (const int ignored : {SIGPIPE, SIGXFSZ, SIGHUP}) std::signal(ignored, SIG_IGN);
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTERM);
  sigaddset(&set, SIGINT);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  fd_ = ::signalfd(-1, &set, SFD_NONBLOCK | SFD_CLOEXEC);
  GAVEL_CHECK(fd_ >= 0, "the kernel gives a signalfd");
}

Signals::~Signals() { ::close(fd_); }

int Signals::take() const {
  signalfd_siginfo info{};
  return ::read(fd_, &info, sizeof info) == sizeof info ? static_cast<int>(info.ssi_signo) : 0;
}

}  // namespace gavel::node
