// libzmq asks the kernel for the process's id at each look into a mailbox, to notice a fork: three in ten of a node's
// system calls. A program that is linked with this file answers from memory. It is no part of the library, which must
// not replace a function in other people's programs.
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

pid_t remembered = 0;  // written only while there is one thread

pid_t ask_kernel() { return static_cast<pid_t>(::syscall(SYS_getpid)); }
void remember() { remembered = ask_kernel(); }

[[gnu::constructor]] void remember_from_the_start() {
  if (::pthread_atfork(nullptr, nullptr, remember) == 0) remember();
}

}  // namespace

extern "C" pid_t getpid() noexcept { return remembered != 0 ? remembered : ask_kernel(); }
