// Delivers the jobs of one source. It remembers which step each job has reached, sends that step again while the source
// lists the job, and routes each response to its job. It does no I/O, and none of its state has to survive a failover.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "node/outbox/job.hpp"

namespace gavel::outbox {

/// One call of an outbox: what it reads, and what it wants sent.
struct Turn {
  struct Proposal {
    ServiceKind to{};
    std::uint64_t ticket = 0;  ///< Identifies the step. It is the same in each retry, and comes back with the reply.
    Bytes body;
    GroupId group = {};
    bool question = false;
    bool paced = false;
  };

  TimePoint now;
  View view;
  std::uint64_t& last_ticket;  ///< Shared by all outboxes of a node, so that a late reply matches no other step.
  std::vector<payment::Call>& payments;
  std::vector<Proposal> proposals = {};
};

class Outbox {
 public:
  explicit Outbox(std::unique_ptr<Source> source);
  Outbox(Outbox&&) noexcept;
  ~Outbox();

  /// Lists the jobs if the source's interval has passed, and delivers them.
  void run(Turn& turn);
  /// The state of the source's group changed.
  void on_changed(Turn& turn);
  /// Responses that no job waits for are ignored.
  void on_payment(Turn& turn, const payment::Outcome& outcome);
  void on_reply(Turn& turn, std::uint64_t ticket, BytesView reply);

  const Source::Traits& traits() const { return source_->traits(); }
  bool has_jobs() const { return !jobs_.empty(); }
  void add_alarms(std::vector<wire::Alarm>& alarms) const { source_->add_alarms(alarms); }
  bool awaits_payment() const { return !by_payment_key_.empty(); }
  /// See Payment::subject. Empty if no job waits for this payment.
  std::string subject_of_payment(const std::string& key) const;
  bool awaits_reply(std::uint64_t ticket) const { return by_ticket_.contains(ticket); }

 private:
  /// PaymentCalls retries with back-off. A payment is handed to it again after this time, in case it had no room.
  static constexpr Duration kResendPayment = 2s;

  struct Pending {
    Job job;
    std::uint64_t ticket = 0;
    bool advanced = false;  ///< The job is past the step that its source lists.
    bool listed = false;    ///< The source has listed it since the last complete list.
    TimePoint resend_at = kLongAgo;
  };

  void add(Turn& turn, Jobs& jobs, const std::string& advancing = {});
  void deliver(Turn& turn, Pending& pending);
  void advance(Turn& turn, const std::string& key, Jobs& next);
  void drop_routes(const Pending& pending);

  std::unique_ptr<Source> source_;
  TimePoint list_at_ = kLongAgo;
  std::map<std::string, Pending> jobs_;
  // The key of the job that waits for each response.
  std::map<std::string, std::string> by_payment_key_;
  std::map<std::uint64_t, std::string> by_ticket_;
};

}  // namespace gavel::outbox
