#include "client/remote/interrupts.hpp"

#include <csignal>

namespace gavel::cli {
namespace {

volatile std::sig_atomic_t interrupt_came = 0;

extern "C" void on_interrupt(int /*signal*/) { interrupt_came = 1; }

}  // namespace

void catch_interrupts() {
  struct sigaction action {};
  action.sa_handler = on_interrupt;
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
  std::signal(SIGPIPE, SIG_DFL);
}
bool interrupted() { return interrupt_came != 0; }
void forget_interrupt() { interrupt_came = 0; }

}  // namespace gavel::cli
