#include "client/web/sign_up_queue.hpp"

#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

Response too_many_sign_ups() {
  return refusal(503, "busy", "no account was created, because too many people are signing up; retry in a minute");
}

}  // namespace

SignUpQueue::SignUpQueue(Loop& loop) : timer_(std::make_shared<Timer>(loop, [this] { advance(); })) {}

void SignUpQueue::add(const Visit& visit, std::function<void(const Visit&)> serve) {
  if (waiting_.size() >= kMaxWaiting) return visit->answer(too_many_sign_ups());
  visit->allow(2 * kLongestWait);
  waiting_.push_back({visit, std::move(serve), bus::steady_now() + kLongestWait});
  timer_->within({});
}

void SignUpQueue::advance() {
  std::erase_if(running_, [](const auto& one) { return one.second.expired(); });
  const TimePoint now = bus::steady_now();
  for (; !waiting_.empty() && waiting_.front().until <= now; waiting_.pop_front())
    waiting_.front().visit->answer(too_many_sign_ups());
  for (auto next = waiting_.begin(); next != waiting_.end() && running_.size() < kMaxRunning;) {
    if (running_.count(next->visit->request.address) >= kMaxRunningOfAddress) {
      ++next;
      continue;
    }
    start(*next);
    next = waiting_.erase(next);
  }
  if (!waiting_.empty()) timer_->within(waiting_.front().until - now);
}

void SignUpQueue::start(const Waiting& next) {
  const Visit tracked(next.visit.get(),
                      [owner = next.visit, timer = std::weak_ptr(timer_)](Exchange* /*visit*/) mutable {
                        owner.reset();
                        if (const auto alive = timer.lock()) alive->within({});
                      });
  running_.emplace(tracked->request.address, tracked);
  next.serve(tracked);
}

}  // namespace gavel::web
