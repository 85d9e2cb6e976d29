// Replaces getpid() with a cached version. libzmq calls it on every mailbox check to detect a fork, which would be 30%
// of a node's system calls. This file is not part of the installed library, which must not replace a function in its
// users' programs.
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

pid_t remembered = 0;  // Written only while the process has one thread.

pid_t ask_kernel() { return static_cast<pid_t>(::syscall(SYS_getpid)); }
void remember() { remembered = ask_kernel(); }

[[gnu::constructor]] void remember_from_the_start() {
  if (::pthread_atfork(nullptr, nullptr, remember) == 0) remember();
}

}  // namespace

extern "C" pid_t getpid() noexcept { return remembered != 0 ? remembered : ask_kernel(); }
