#include "client/remote/interrupts.hpp"

#include <atomic>
#include <csignal>

namespace gavel::cli {
namespace {

std::atomic<bool> interrupt_came = false;  // threads that ask nodes read it too
static_assert(std::atomic<bool>::is_always_lock_free);

extern "C" void on_interrupt(int /*signal*/) { interrupt_came = true; }

}  // namespace

void catch_interrupts() {
  struct sigaction action {};
  action.sa_handler = on_interrupt;
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
  std::signal(SIGPIPE, SIG_DFL);
}
bool interrupted() { return interrupt_came; }
void forget_interrupt() { interrupt_came = false; }

}  // namespace gavel::cli
