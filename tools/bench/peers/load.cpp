#include "tools/bench/peers/load.hpp"

#include <sys/prctl.h>

#include <atomic>
#include <mutex>
#include <thread>

#include "client/print/failure.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::peers {
namespace {

/// What is under way may take this long after the end.
constexpr Duration kDrain = 15s;
/// For an open load, connections as for so many writes in flight.
constexpr std::size_t kSpread = 512;
/// An open load that is so many writes behind measures only how long it has been running.
constexpr std::size_t kMostBehind = 200'000;

/// A request's token is its intended start.
class PeerLoad {
 public:
  PeerLoad(Peer& peer, const Load& load) : peer_(peer), load_(load) {
    peer_.on_done = [this](std::uint64_t token, bool ok) { on_done(TimePoint(Duration(token)), ok); };
  }
  /// No callback may outlive this object, however the load ends.
  ~PeerLoad() {
    is_refilling_ = false;
    if (in_flight_ > 0) peer_.abandon();
    peer_.disconnect();
  }

  bench::Measured run() {
    peer_.connect(load_.rate > 0 ? kSpread : load_.in_flight);
    start();
    run_until(time_.begin);
    const auto client_before = bench::own_processor_time();
    const auto nodes_before = bench::processor_time(peer_.pids());
    run_until(time_.end);
    measured_.client_cpu = bench::own_processor_time() - client_before;
    measured_.node_cpu = bench::processor_time(peer_.pids()) - nodes_before;
    measured_.load.measured = load_.measured;
    finish();
    return measured_;
  }

 private:
  void start() {
    const TimePoint now = bus::steady_now();
    time_ = {now + load_.warm_up, now + load_.warm_up + load_.measured, load_.rate > 0};
    if (time_.is_open_loop) {
      schedule_.emplace(now, load_.rate);
      ::prctl(PR_SET_TIMERSLACK, 1);  // By default, a sleep lasts up to 50 microseconds longer.
    } else {
      is_refilling_ = true;
      for (std::size_t i = 0; i < load_.in_flight; ++i) send(bus::steady_now());
    }
  }

  void run_until(TimePoint end) {
    while (schedule_ && schedule_->next() < end) {
      bench::stop_if_interrupted();
      if (in_flight_ >= kMostBehind) cli::fail_with(cli::Exit::internal, "it does not keep up with this rate");
      std::this_thread::sleep_for(schedule_->next() - bus::steady_now());
      send(schedule_->take());
    }
    bench::pause_for(end - bus::steady_now());
  }

  void send(TimePoint intended) {
    const auto token = static_cast<std::uint64_t>(intended.time_since_epoch().count());
    ++in_flight_;
    if (!(load_.reads ? peer_.get(token) : peer_.put(token))) on_done(intended, false);
  }

  void on_done(TimePoint intended, bool ok) {
    const TimePoint now = bus::steady_now();
    if (ok) {
      const std::lock_guard lock(mutex_);
      measured_.load.count(time_, intended, now, bench::Judged::accepted);
    } else {
      ++failed_;
    }
    if (ok && is_refilling_) send(bus::steady_now());
    --in_flight_;  // This comes last, because the main thread disconnects once it reaches 0.
  }

  void finish() {
    is_refilling_ = false;
    const bool is_drained = bench::wait_until(kDrain, [this] { return in_flight_ == 0; });
    if (failed_ > 0) cli::fail_with(cli::Exit::internal, std::to_string(failed_) + " requests failed");
    if (!is_drained)
      cli::fail_with(cli::Exit::internal, std::to_string(in_flight_) + " requests were not answered in time");
    if (measured_.load.latencies.empty()) cli::fail_with(cli::Exit::internal, "no request was answered in that time");
  }

  Peer& peer_;
  const Load load_;
  bench::MeasuredTime time_;
  std::optional<bench::Schedule> schedule_;
  std::atomic<bool> is_refilling_ = false;
  std::atomic<std::size_t> in_flight_ = 0;
  std::atomic<std::size_t> failed_ = 0;  ///< This includes the warm-up.
  std::mutex mutex_;                     ///< Guards the counting of responses.
  bench::Measured measured_;
};

}  // namespace

bench::Measured measure(Peer& peer, const Load& load) { return PeerLoad(peer, load).run(); }

}  // namespace gavel::peers
