// Takes jobs from the mail queue, one at a time, and sends them. It keeps nothing on disk, so any number of adapters
// can run, and each may be killed at any moment.
#pragma once

#include <optional>
#include <string>

#include "client/house/documents/issued_files.hpp"
#include "client/remote/house/people_queries.hpp"
#include "tools/mail/content.hpp"
#include "tools/mail/options.hpp"
#include "tools/mail/templates.hpp"
#include "tools/mail/transport.hpp"

namespace gavel::mail {

class Adapter {
 public:
  Adapter(const Options& options, cli::Cluster& cluster, const Templates& templates, Transport& transport)
      : options_(options), cluster_(cluster), templates_(templates), transport_(transport) {}

  /// Sends the next due message, and returns false if it got none. Throws cli::Failure if it lacks permission.
  /// After true, call it again without a pause, because the adapter may already have leased the next job.
  bool step();
  /// Waits until it is worth looking for a message again.
  void pause();

 private:
  /// Returns true if it took a job, so that another may be due.
  cli::ClusterResult<bool> send_next();
  /// `token` is as for request_content().
  void send(const MailTaken& taken, const std::string& token);
  cli::ClusterResult<Delivery> deliver(const MailTaken& taken, const std::string& token);
  /// Returns nothing if the job must be dropped.
  cli::ClusterResult<std::optional<Recipient>> recipient_of(const MailTaken& taken);
  /// Reads it from the ledger. While that is unavailable, messages go out in the language that was last read.
  void read_house_language();
  /// Renews the job's lease while the server works.
  Delivery transmit(const Job& job, const Message& message);
  /// Reports a finished job and takes the next in one request. Returns false if the report is still to be made.
  bool report_and_take(const Job& job, Outcome outcome);
  void report(const Job& job, const Delivery& delivery);
  Duration lease() const;
  TakeMail take_request() const;
  /// Tells the cluster once whether messages are really sent, for gavel health --production.
  void report_setup();

  const Options& options_;
  cli::Cluster& cluster_;
  const Templates& templates_;
  Transport& transport_;
  documents::IssuedFiles files_{options_.settings, documents::Access::operator_key};
  std::optional<GroupId> queue_;
  std::string trouble_;  ///< Why the queue is unreachable, as last logged.
  SharedContent shared_;
  std::string house_language_;
  TimePoint read_language_at_ = kLongAgo;
  TimePoint shared_since_ = kLongAgo;
  TimePoint last_taken_ = kLongAgo;
  TimePoint report_setup_at_ = kLongAgo;
  MailTaken next_;          ///< The job that came with the last report, if any.
  std::string next_token_;  ///< Of its unsubscribe link.
  Level cluster_level_ = kFirstLevel;
  TimePoint lease_end_;
  bool was_busy_ = false;
  WallTime next_due_;  ///< As the queue last reported it.
  TimePoint take_at_;  ///< When that time comes, by this machine's clock.
};

void log_line(const std::string& text);

/// Uses neither the cluster nor a template, because either may be what is broken.
Delivery send_alert_message(const Options& options, Transport& transport);
/// Sends the test message, without the cluster.
Delivery send_test_message(const Options& options, const Templates& templates, Transport& transport);

}  // namespace gavel::mail
