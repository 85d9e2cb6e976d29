// web: measures how fast one gavel-web delivers a new price to many visitors, and its CPU and memory use.
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/figures/latencies.hpp"
#include "tools/bench/load/bids_run.hpp"
#include "tools/bench/load/visitors.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kWebAbout =
    "Measure how soon gavel-web delivers a bid to many visitors, compared with a single visitor\n\n"
    "Examples:\n"
    "  gavel-bench web\n"
    "  gavel-bench web --visitors 10000 --rate 200 -o json";

struct WebTyped {
  std::size_t visitors = 5000;
  std::int64_t rate = 50;
  Duration length = 10s;
};

/// Amounts rise by one across all lots, so that a price identifies its bid.
class WatchedSale {
 public:
  explicit WatchedSale(Target& target)
      : target_(target),
        sale_(make_sale(target.cluster(), kLots, 0, {}, 48h)),
        web_(target.own()->launch_web()),
        visitors_(web_.port, sale_.id, [this](std::int64_t before, std::int64_t now) { on_told(before, now); }) {
    for (const char* bidder : {"ann", "ben"})
      cli::need(cli::RemoteSale(target.cluster(), sale_).call(sale::Register{bidder}));
  }

  cli::Row measure(std::size_t visitors, std::int64_t rate, Duration length) {
    const std::size_t before = visitors_.watching();
    const auto resident = static_cast<double>(resident_bytes(web_.pid));
    for (std::size_t i = before; i < visitors; ++i) {
      visitors_.add();
      if (i % 64 == 0 || i + 1 == visitors) wait([&] { return visitors_.watching() > i; });
    }
    const TimePoint settled = bus::steady_now() + 500ms;
    wait([&] { return bus::steady_now() >= settled; });
    const auto of_web = processor_time(web_.pid);
    const auto of_nodes = processor_time(target_.pids());
    const TimePoint begun = bus::steady_now();
    const std::int64_t bids = std::max<std::int64_t>(1, length * rate / 1s);
    latencies_ = {};
    for (std::int64_t i = 1; i <= bids; ++i) {
      bid();
      wait([&] { return bus::steady_now() >= begun + length * i / bids; });
    }
    wait([&] { return latencies_.count() == visitors * static_cast<std::size_t>(bids); });
    first_ += static_cast<std::int64_t>(std::exchange(sent_, {}).size());
    const auto ms = [](Duration time) { return rounded(static_cast<double>(time.count()) / 1000); };
    const auto percent = [&](auto used) { return rounded(100.0 * used / (bus::steady_now() - begun)); };
    const double grown = static_cast<double>(resident_bytes(web_.pid)) - resident;
    return {{"visitors", visitors},
            {"bids", bids},
            {"p50_ms", ms(latencies_.percentile(50))},
            {"p99_ms", ms(latencies_.percentile(99))},
            {"max_ms", ms(latencies_.max())},
            {"web_percent", percent(processor_time(web_.pid) - of_web)},
            {"nodes_percent", percent(processor_time(target_.pids()) - of_nodes)},
            {"visitor_kb",
             before > 0 ? cli::Row(rounded(grown / 1000 / static_cast<double>(visitors - before))) : cli::Row()}};
  }

 private:
  static constexpr std::int64_t kLots = 300;

  void bid() {
    const std::int64_t amount = first_ + static_cast<std::int64_t>(sent_.size());
    const sale::Command bid =
        sale::Bid{std::to_string(1 + amount % kLots), amount / kLots % 2 == 0 ? "ann" : "ben", {amount, {}}};
    sent_.push_back(bus::steady_now());
    target_.cluster().connection().begin_command(
        sale_.group, wire::encode_any(bid), 5s, [](const client::Outcome& outcome) {
          const auto reply = wire::decode_any<sale::Reply>(outcome.body);
          const auto* judged = reply ? std::get_if<sale::BidReply>(&*reply) : nullptr;
          if (!judged || judged->verdict != sale::Verdict::accepted)
            cli::fail_with(cli::Exit::internal, "a bid was not accepted");
        });
  }

  void on_told(std::int64_t before, std::int64_t now) {
    const TimePoint at = bus::steady_now();
    for (std::int64_t price = std::max(before + 1, first_); price <= now; ++price)
      latencies_.record(at - sent_.at(static_cast<std::size_t>(price - first_)));
  }

  void wait(const std::function<bool()>& until) {
    for (const TimePoint limit = bus::steady_now() + 20s; !until();) {
      stop_if_interrupted();
      if (bus::steady_now() > limit)
        cli::fail_with(cli::Exit::internal, "the visitors received no price update within 20 s");
      visitors_.read(1ms);
      target_.cluster().connection().turn_without_waiting();
    }
  }

  Target& target_;
  const directory::Sale sale_;
  const OwnCluster::Web web_;
  Visitors visitors_;
  std::int64_t first_ = 1000;  ///< The amount of the first bid in the current measurement.
  std::vector<TimePoint> sent_;
  Latencies latencies_;
};

cli::Exit measure_web(const Context& context, const WebTyped& typed) {
  context.refuse_running_cluster("web starts a temporary cluster");
  Target target(context.target);
  WatchedSale sale(target);
  auto section = table("web", {{"visitors", "VISITORS"},
                               {"bids", "BIDS"},
                               {"p50_ms", "P50 ms"},
                               {"p99_ms", "P99 ms"},
                               {"max_ms", "MAX ms"},
                               {"web_percent", "WEB %"},
                               {"nodes_percent", "NODES %"},
                               {"visitor_kb", "KB A VISITOR"}});
  for (const std::size_t visitors : {std::size_t{1}, typed.visitors}) {
    context.say("visitors: " + std::to_string(visitors));
    section.rows.push_back(sale.measure(visitors, typed.rate, typed.length));
  }
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_web_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "web", kWebAbout, measure_web);
  add_number(command, "--visitors", typed.visitors, 2, 19000, "Connect N visitors to a sale of 300 lots");
  add_number(command, "--rate", typed.rate, 1, 1000, "Place N accepted bids per second");
  add_duration(command, "--for", typed.length, "Run each measurement for this long");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
