// Sellers and buyers at work: each has one call under way, and the next begins when it is answered. A purchase is one
// call, from the order to its end.
#pragma once

#include <array>
#include <functional>
#include <unordered_map>
#include <vector>

#include "tools/bench/figures/latencies.hpp"
#include "tools/bench/load/crowd.hpp"
#include "tools/bench/shop/errands.hpp"

namespace gavel::bench {

struct ShopLoadOptions {
  std::size_t calls = 1000;     ///< of each client
  Duration most = 60s;          ///< after which nobody begins another one
  std::size_t connections = 0;  ///< The clients share this many connections. With 0, each has its own.
  bool until_paid = false;      ///< A buyer does not wait until the purchase is also recorded with the customers.
};

struct ShopFigures {
  std::array<Latencies, kErrands> errands;  ///< of answered calls
  /// Of purchases, until they were charged for good; what is left is to record them with the customers.
  Latencies paid;
  std::uint64_t accepted = 0;
  std::uint64_t refused = 0;  ///< by the shop, or by the payment service
  std::uint64_t failed = 0;   ///< everything else
  std::uint64_t moves = 0;    ///< times that a client went to another front node
  Duration took{};            ///< from the first call to the last answer
  Duration silence{};         ///< the longest time without any answer
  bool whole = true;          ///< all calls were made
  /// Of all nodes, if they are known and none died.
  std::optional<std::chrono::nanoseconds> node_cpu;

  Latencies all() const;
  double per_second(std::uint64_t count) const {
    return took.count() == 0 ? 0 : static_cast<double>(count) / static_cast<double>(took.count()) * 1e6;
  }
};

class ShopLoad {
 public:
  ShopLoad(const CrowdOptions& crowd, const ShopLoadOptions& options, const ShopGroups& groups, Errands& errands);

  /// Once, when half of the calls are answered, or half of the time is over.
  std::function<void()> on_half;

  /// Throws cli::Failure{interrupted} on Ctrl-C.
  ShopFigures run();

 private:
  struct Client {
    std::size_t left = 0;
    Errand errand = Errand::search;
    TimePoint begun = kLongAgo;
    client::CallId call;
    /// A purchase that has begun, and is not over.
    bool buys = false;
    TimePoint ask_at = kNever;  ///< how it stands: its event may have been lost with a gateway
    TimePoint give_up = kNever;
  };
  std::size_t connection_of(std::size_t client) const { return client % crowd_.size(); }
  bool ends_wait(shop::PurchaseState state) const;
  void begin(std::size_t client, TimePoint now);
  void on_done(std::size_t client, client::CallId call, const client::Outcome& outcome);
  void on_event(std::size_t connection, const client::Event& event);
  void follow_purchase(std::size_t client, Slot since);
  void on_purchase(std::size_t client, const client::Outcome& outcome);
  void end_purchase(std::size_t client, std::optional<shop::PurchaseState> state);
  void look_at_purchases(TimePoint now);
  void finish(std::size_t client, Judged judged);
  void beat(TimePoint now);

  ShopLoadOptions options_;
  ShopGroups groups_;
  Errands& errands_;
  std::vector<Client> clients_;
  std::size_t busy_ = 0;
  std::uint64_t half_ = 0;
  TimePoint half_at_ = kNever, stop_at_ = kNever, last_answer_ = kLongAgo;
  ShopFigures figures_;
  Crowd crowd_;
};

}  // namespace gavel::bench
