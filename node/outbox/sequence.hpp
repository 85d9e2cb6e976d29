// A source with one job at a time, whose steps are commands that each depend on the reply to the one before.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "node/outbox/job.hpp"

namespace gavel::outbox {

class Sequence : public Source {
 public:
  using Source::Source;
  using OnReply = std::function<void(const View&, BytesView reply)>;

  bool list(const View& view, Jobs& due) final;
  void list_new(const View& view, Jobs& due) final;

  /// Makes this command the next step. The job ends if `on_reply` sends no further one.
  void send(ServiceKind to, Bytes body, OnReply on_reply);
  /// The same for a linearizable read.
  void ask(ServiceKind to, Bytes question, OnReply on_answer);
  /// Waits a moment before the next job, because this one has failed.
  void pause(const View& view) { resume_at_ = view.time + 500ms; }

 private:
  /// Sends the first step of a job, if one is due.
  virtual void begin(const View& view) = 0;
  /// Whether a client waits for the next job, so that it must not wait for the source's interval.
  virtual bool is_urgent() const { return false; }

  std::optional<Job> step_;
  std::uint64_t steps_ = 0;
  WallTime resume_at_;
};

}  // namespace gavel::outbox
