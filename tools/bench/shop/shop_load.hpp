// A closed-loop load of sellers and buyers, each with one request in flight. A purchase counts as one request, from the
// order until it completes.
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
  std::size_t calls = 1000;     ///< Requests per client.
  Duration most = 60s;          ///< No request starts after this time.
  std::size_t connections = 0;  ///< The clients share this many connections. With 0, each has its own.
  bool until_paid = false;      ///< A buyer does not wait until the purchase is also recorded with the customers.
};

struct ShopFigures {
  std::array<Latencies, kErrands> errands;  ///< Only requests that got a response.
  /// The time until each purchase is paid, which excludes recording it in shop/customers.
  Latencies paid;
  std::uint64_t accepted = 0;
  std::uint64_t refused = 0;  ///< Refused by the shop or by the payment service.
  std::uint64_t failed = 0;   ///< Neither accepted nor refused.
  std::uint64_t moves = 0;    ///< How often a client switched to another gateway.
  Duration took{};            ///< From the first request to the last response.
  Duration silence{};         ///< The longest time without any response.
  bool whole = true;          ///< False if the time limit cut the run short.
  /// The total for all nodes. Absent if their processes are unknown, or if one was killed.
  std::optional<std::chrono::nanoseconds> node_cpu;

  Latencies all() const;
  double per_second(std::uint64_t count) const {
    return took.count() == 0 ? 0 : static_cast<double>(count) / static_cast<double>(took.count()) * 1e6;
  }
};

class ShopLoad {
 public:
  ShopLoad(const CrowdOptions& crowd, const ShopLoadOptions& options, const ShopGroups& groups, Errands& errands);

  /// Called once, when half of the requests have completed or half of the time has passed.
  std::function<void()> on_half;

  /// Throws cli::Failure{interrupted} on Ctrl-C.
  ShopFigures run();

 private:
  struct Client {
    std::size_t left = 0;
    Errand errand = Errand::search;
    TimePoint begun = kLongAgo;
    client::CallId call;
    /// The client has a pending purchase.
    bool buys = false;
    TimePoint ask_at = kNever;  ///< When to poll the purchase, because a failed gateway may have lost its event.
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
