#include "client/remote/interrupts.hpp"

#include <atomic>
#include <csignal>

#include "client/remote/uninterrupted.hpp"

namespace gavel::cli {
namespace {

std::atomic<bool> interrupt_came = false;  // threads that ask nodes read it too
static_assert(std::atomic<bool>::is_always_lock_free);
thread_local int uninterrupted_scopes = 0;

extern "C" void on_interrupt(int /*signal*/) { interrupt_came = true; }

}  // namespace

void catch_interrupts() {
  struct sigaction action {};
  action.sa_handler = on_interrupt;
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
  std::signal(SIGPIPE, SIG_DFL);
}
bool interrupted() { return interrupt_came && uninterrupted_scopes == 0; }
void forget_interrupt() { interrupt_came = false; }

Uninterrupted::Uninterrupted() { ++uninterrupted_scopes; }
Uninterrupted::~Uninterrupted() { --uninterrupted_scopes; }

}  // namespace gavel::cli
