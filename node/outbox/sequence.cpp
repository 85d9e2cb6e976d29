#include "node/outbox/sequence.hpp"

#include <string>
#include <utility>

namespace gavel::outbox {

bool Sequence::list(const View& view, Jobs& due) {
  if (!step_ && view.time >= resume_at_) begin(view);
  if (step_) due.push_back(*step_);
  return true;
}

void Sequence::list_new(const View& view, Jobs& due) {
  if (!step_ && is_urgent()) list(view, due);
}

void Sequence::send(ServiceKind to, Bytes body, OnReply on_reply) {
  auto then = [this, on_reply = std::move(on_reply)](const View& view, BytesView reply, Jobs& next) {
    step_.reset();
    on_reply(view, reply);
    if (step_ || is_urgent()) list(view, next);
  };
  step_ = Job{std::to_string(++steps_), Command{to, std::move(body), std::move(then)}};
}

void Sequence::ask(ServiceKind to, Bytes question, OnReply on_answer) {
  send(to, std::move(question), std::move(on_answer));
  if (step_) std::get<Command>(step_->step).question = true;
}

}  // namespace gavel::outbox
