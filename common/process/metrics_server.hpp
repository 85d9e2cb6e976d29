// Serves the metrics over HTTP with libmicrohttpd, in threads that exist only with --metrics. They never look at the
// node. They ask for a text through an eventfd that the reactor watches, and that text serves all requests for a
// moment. So no client can cost the reactor more than one rendering now and then.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

struct MHD_Daemon;

namespace gavel {

/// What the reactor answers with.
struct Readings {
  std::string metrics;
  std::string ailment;         ///< empty: the node is well
  std::string unready_reason;  ///< Empty if the node is ready.
};

class MetricsServer {
 public:
  /// Binds to "a.b.c.d" (a free port) or "a.b.c.d:port", and starts to serve. `own` is called outside the reactor, for
  /// what is appended to each text. The error is for the operator.
  static Result<std::unique_ptr<MetricsServer>> open(const std::string& address, std::function<std::string()> own);
  /// Closes all connections and ends the threads.
  ~MetricsServer();
  MetricsServer(const MetricsServer&) = delete;
  MetricsServer& operator=(const MetricsServer&) = delete;

  /// "http://a.b.c.d:port/metrics"
  const std::string& url() const { return url_; }
  /// Readable when an answer is wanted; for the reactor's poll.
  int asked_fd() const { return asked_; }
  /// True, once, if an answer is wanted.
  bool take_question();
  void answer(Readings readings);
  /// For the server's threads. Returns null if the reactor does not answer in time.
  std::shared_ptr<const Readings> wait_for_readings();

 private:
  explicit MetricsServer(std::function<std::string()> own);

  const std::function<std::string()> own_;
  const int asked_;
  MHD_Daemon* daemon_ = nullptr;
  std::string url_;

  std::mutex mutex_;  ///< Guards all of the following.
  std::condition_variable answered_;
  std::shared_ptr<const Readings> readings_;
  std::string own_text_;
  TimePoint valid_until_ = kLongAgo;
  bool is_asking_ = false;
  bool stopping_ = false;
};

}  // namespace gavel
