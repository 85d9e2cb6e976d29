#include "client/web/http/loop.hpp"

#include "client/web/http/asio.hpp"

namespace gavel::web {
namespace {

void wait_to_read(const std::shared_ptr<asio::posix::stream_descriptor>& descriptor, Task task) {
  descriptor->async_wait(asio::posix::descriptor_base::wait_read, [descriptor, task = std::move(task)](IoError error) {
    if (error) return;
    task();
    wait_to_read(descriptor, task);
  });
}

void wait_for_signal(const std::shared_ptr<asio::signal_set>& signals, Task task) {
  signals->async_wait([signals, task = std::move(task)](IoError error, int /*signal*/) {
    if (error) return;
    task();
    wait_for_signal(signals, task);
  });
}

}  // namespace

Loop::Loop() : asio_(std::make_unique<Asio>()) {}
Loop::~Loop() = default;

void Loop::run() {
  wait_for_signal(std::make_shared<asio::signal_set>(asio_->io, SIGTERM, SIGINT), [this] { asio_->io.stop(); });
  asio_->io.run();
}

void Loop::post(Task task) { asio::post(asio_->io, std::move(task)); }

void Loop::when_readable(int fd, Task task) {
  wait_to_read(std::make_shared<asio::posix::stream_descriptor>(asio_->io, ::dup(fd)), std::move(task));
}

void Loop::on_signal(int number, Task task) {
  wait_for_signal(std::make_shared<asio::signal_set>(asio_->io, number), std::move(task));
}

struct Timer::State {
  asio::steady_timer timer;
  Task task;
  bool set = false;
};

Timer::Timer(Loop& loop, Task task) : state_(new State{asio::steady_timer(loop.asio().io), std::move(task)}) {}

void Timer::within(Duration time) {
  const auto at = std::chrono::steady_clock::now() + time;
  if (std::exchange(state_->set, true) && state_->timer.expiry() <= at) return;
  state_->timer.expires_at(at);
  state_->timer.async_wait([weak = std::weak_ptr(state_)](IoError error) {
    const auto state = weak.lock();
    if (!error && state && std::exchange(state->set, false)) state->task();
  });
}

}  // namespace gavel::web
