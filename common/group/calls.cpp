#include "common/group/calls.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "common/wire/limits.hpp"

namespace gavel::group {
namespace {

/// Calls are numbered from 1.
constexpr order::SubmitId kOpening{0};

}  // namespace

void Calls::call(wire::RequestKind kind, Bytes body, Then then) {
  if (!then) then = [](const Result<Bytes>&) {};
  if (body.size() > wire::kMaxRequestBytes)
    return refuse(std::move(then), "a command of " + std::to_string(body.size()) + " bytes exceeds the limit of " +
                                       std::to_string(wire::kMaxRequestBytes));
  if (waiting_.size() + under_way_.size() >= kMost || bytes_ + body.size() > kMostBytes)
    return refuse(std::move(then), "busy: " + std::to_string(waiting_.size() + under_way_.size()) + " requests with " +
                                       std::to_string(bytes_) + " bytes are already queued");
  bytes_ += body.size();
  waiting_.emplace(++last_, Call{kind, std::move(body), std::move(then)});
}

void Calls::refuse(Then then, std::string why) {
  refused_.emplace_back(std::move(then), Error{std::move(why) + ": nothing was done"});
}

void Calls::tell_refused() {
  for (auto& [then, why] : std::exchange(refused_, {})) then(tl::unexpected<Error>(std::move(why)));
}

void Calls::end(Call& call, Result<Bytes> reply) {
  bytes_ -= call.body.size();
  call.then(std::move(reply));
}

std::vector<order::Submission> Calls::take() {
  std::vector<order::Submission> out;
  if (waiting_.empty() || opening_) return out;
  if (!session_) {
    if (!under_way_.empty()) return out;  // they come back, and go on before the others
    opening_ = true;
    out.push_back({kOpening, {wire::RequestKind::open, {}, {}, {}}});
    return out;
  }
  while (!waiting_.empty()) {
    const auto next = waiting_.begin()->first;
    const auto lowest = under_way_.empty() ? next : std::min(next, under_way_.begin()->first);
    if (next - lowest >= window_) break;
    auto node = waiting_.extract(waiting_.begin());
    Call& call = node.mapped();
    if (call.kind == wire::RequestKind::command && call.session != session_) {
      call.session = session_;
      call.number = ++last_number_;
    }
    out.push_back({order::SubmitId{next}, {call.kind, call.session, call.number, call.body}});
    under_way_.insert(std::move(node));
  }
  return out;
}

void Calls::answered(order::Answered answer) {
  if (answer.id == kOpening) {
    opening_ = false;
    session_ = answer.session;
    last_number_ = {};
    return;
  }
  auto node = under_way_.extract(answer.id.value);
  if (node.empty()) return;
  switch (answer.status) {
    case wire::AnswerStatus::ok:
      return end(node.mapped(), std::move(answer.body));
    case wire::AnswerStatus::expired:
    case wire::AnswerStatus::stale:
      return expired(std::move(node));
    default:  // nothing was done, or it is kept under its number
      waiting_.insert(std::move(node));
  }
}

/// The group forgot the session, which had been idle for long. What it never saw goes on under the next one.
void Calls::expired(std::map<std::uint64_t, Call>::node_type call) {
  if (call.mapped().session == session_) session_ = {};
  if (call.mapped().covered)
    return end(
        call.mapped(),
        fail("outcome unknown: this member was disconnected from the group for so long that its session expired"));
  waiting_.insert(std::move(call));
}

void Calls::covered() {
  for (auto& [id, call] : under_way_) call.covered = true;
}

}  // namespace gavel::group
