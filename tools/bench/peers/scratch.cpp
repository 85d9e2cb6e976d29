#include "tools/bench/peers/scratch.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <signal.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "client/print/failure.hpp"

namespace gavel::peers {
namespace {

/// Until nobody holds the other end of the pipe.
[[noreturn]] void watch(int pipe, const bench::Folder& folder) {
  ::setsid();
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) ::signal(signal, SIG_IGN);
  const int nothing = ::open("/dev/null", O_RDWR | O_CLOEXEC);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(nothing, stream);
  char byte = 0;
  while (::read(pipe, &byte, 1) < 0 && errno == EINTR) {
  }
  folder.remove();
  ::_exit(0);
}

}  // namespace

Scratch::Scratch(const std::string& parent) : Folder(parent) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) cli::fail_with(cli::Exit::internal, "cannot create a pipe");
  watchman_ = ::fork();
  if (watchman_ == 0) {
    ::close(ends[1]);
    watch(ends[0], *this);
  }
  ::close(ends[0]);
  alive_ = ends[1];
}

Scratch::~Scratch() {
  ::close(alive_);
  if (watchman_ > 0) {
    while (::waitpid(watchman_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
}

bool Scratch::on_a_disk() const {
  struct statfs where {};
  return ::statfs(path().c_str(), &where) != 0 || where.f_type != TMPFS_MAGIC;
}

}  // namespace gavel::peers
