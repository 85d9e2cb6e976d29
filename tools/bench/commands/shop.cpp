// shop: measures the fixed-price shop's throughput and latency, with and without a node failure.
#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/report/files.hpp"
#include "tools/bench/shop/shop_run.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kShopAbout =
    "Measure the shop with one request in flight per client. Each case kills no node (none), the gateway of half of "
    "the clients (front), a follower of the product group (replica), or its leader (leader)\n\n"
    "Examples:\n"
    "  gavel-bench shop                               1+1, 10+10 and 100+100 clients, 10 runs per case (about an "
    "hour)\n"
    "  gavel-bench shop --runs 1 --calls 100 --clients 10+10\n"
    "  gavel-bench shop --deaths none,leader --plot shop.svg\n"
    "  gavel-bench shop --only-buy --clients 0+100    purchases only\n"
    "  gavel-bench shop --node 127.0.0.1:7401         a running cluster with a payment service, no failures";

struct ShopTyped {
  std::vector<std::string> clients{"1+1", "10+10", "100+100"};
  std::vector<std::string> deaths{kDeaths.begin(), kDeaths.end()};
  std::size_t runs = 10;
  std::string plot;
  ShopRunOptions run;
};

/// All runs for one number of clients and one kind of failure.
struct ShopCase {
  std::string clients;
  Death death = Death::none;
  std::vector<ShopFigures> runs;

  double mean(const std::function<double(const ShopFigures&)>& value) const {
    double sum = 0;
    for (const auto& run : runs) sum += value(run);
    return runs.empty() ? 0 : sum / static_cast<double>(runs.size());
  }
  Latencies all() const {
    Latencies sum;
    for (const auto& run : runs) sum += run.all();
    return sum;
  }
  /// The CPU time of all nodes per request, in microseconds. Null if it is unknown.
  cli::Row node_cpu_us() const {
    std::chrono::nanoseconds sum{};
    std::uint64_t calls = 0;
    for (const auto& run : runs) {
      if (!run.node_cpu) return {};
      sum += *run.node_cpu;
      calls += run.accepted + run.refused;
    }
    if (calls == 0) return {};
    return rounded(static_cast<double>(sum.count()) / 1e3 / static_cast<double>(calls));
  }
  double per_second() const {
    return mean([](const ShopFigures& run) { return run.per_second(run.accepted + run.refused); });
  }
  Latencies of(Errand errand) const {
    Latencies sum;
    for (const auto& run : runs) sum += run.errands[static_cast<std::size_t>(errand)];
    return sum;
  }
  Latencies paid() const {
    Latencies sum;
    for (const auto& run : runs) sum += run.paid;
    return sum;
  }
};

std::optional<Clients> parse_clients(const std::string& text) {
  constexpr std::size_t kMostDigits = 4;
  const auto plus = text.find('+');
  if (plus == std::string::npos || text.find_first_not_of("0123456789+") != std::string::npos) return {};
  const std::string sellers = text.substr(0, plus);
  const std::string buyers = text.substr(plus + 1);
  if (sellers.empty() || buyers.empty() || buyers.find('+') != std::string::npos) return {};
  if (sellers.size() > kMostDigits || buyers.size() > kMostDigits) return {};
  return Clients{std::stoul(sellers), std::stoul(buyers)};
}

std::string check_clients(const std::string& text) {
  const auto clients = parse_clients(text);
  return clients && clients->buyers > 0
             ? std::string()
             : "invalid value '" + text + "': expected SELLERS+BUYERS with at least one buyer, such as 10+10";
}

double in_milliseconds(Duration duration) { return static_cast<double>(duration.count()) / 1e3; }
std::string as_milliseconds(const cli::Row& micros) { return cli::cell(rounded(micros.get<double>() / 1e3)); }

cli::Row shop_row(const ShopCase& one) {
  const Latencies all = one.all();
  const auto sum = [&one](std::uint64_t ShopFigures::*count) {
    std::uint64_t total = 0;
    for (const auto& run : one.runs) total += run.*count;
    return total;
  };
  Duration silence{};
  bool whole = true;
  for (const auto& run : one.runs) {
    silence = std::max(silence, run.silence);
    whole = whole && run.whole;
  }
  const auto purchases = [](const ShopFigures& run) {
    return run.per_second(run.errands[static_cast<std::size_t>(Errand::purchase)].count());
  };
  return {{"clients", one.clients},
          {"dies", kDeaths[static_cast<std::size_t>(one.death)]},
          {"runs", one.runs.size()},
          {"mean_us", all.mean().count()},
          {"p50_us", all.percentile(50).count()},
          {"p99_us", all.percentile(99).count()},
          {"max_us", all.max().count()},
          {"silence_us", silence.count()},
          {"per_second", std::llround(one.per_second())},
          {"purchases_per_second", std::llround(one.mean(purchases))},
          {"node_cpu_us", one.node_cpu_us()},
          {"accepted", sum(&ShopFigures::accepted)},
          {"refused", sum(&ShopFigures::refused)},
          {"failed", sum(&ShopFigures::failed)},
          {"moves", sum(&ShopFigures::moves)},
          {"all_calls", whole}};
}

cli::Section shop_section(const std::vector<ShopCase>& cases) {
  auto section = table("shop", {{"clients", "CLIENTS"},
                                {"dies", "DIES"},
                                {"runs", "RUNS"},
                                {"mean_us", "MEAN ms", as_milliseconds},
                                {"p50_us", "P50", as_milliseconds},
                                {"p99_us", "P99", as_milliseconds},
                                {"max_us", "MAX", as_milliseconds},
                                {"silence_us", "SILENCE", as_milliseconds},
                                {"per_second", "CALLS/S"},
                                {"purchases_per_second", "PURCHASES/S"},
                                {"node_cpu_us", "NODE CPU us/call"},
                                {"refused", "REFUSED"},
                                {"failed", "FAILED"}});
  for (const auto& one : cases) section.rows.push_back(shop_row(one));
  return section;
}

/// Latency by request type, for only the first kind of failure in --deaths.
cli::Section errands_section(const std::vector<ShopCase>& cases) {
  auto section = table("calls", {{"call", "CALL"},
                                 {"clients", "CLIENTS"},
                                 {"count", "COUNT"},
                                 {"mean_us", "MEAN ms", as_milliseconds},
                                 {"p50_us", "P50", as_milliseconds},
                                 {"p99_us", "P99", as_milliseconds}});
  const auto add = [&](std::string_view call, const ShopCase& one, const Latencies& latencies) {
    if (one.death != cases.front().death || latencies.empty()) return;
    section.rows.push_back({{"call", call},
                            {"clients", one.clients},
                            {"dies", kDeaths[static_cast<std::size_t>(one.death)]},
                            {"count", latencies.count()},
                            {"mean_us", latencies.mean().count()},
                            {"p50_us", latencies.percentile(50).count()},
                            {"p99_us", latencies.percentile(99).count()}});
  };
  for (std::size_t i = 0; i < kErrands; ++i)
    for (const auto& one : cases) add(words_for(static_cast<Errand>(i)), one, one.of(static_cast<Errand>(i)));
  for (const auto& one : cases) add("purchase, until it is paid", one, one.paid());
  return section;
}

cli::Section stock_section(const ShopPeople::Account& account) {
  return table("stock",
               {{"offered", "UNITS OFFERED"},
                {"left", "LEFT"},
                {"sold", "SOLD"},
                {"bought", "TOLD BUYERS"},
                {"uncertain", "UNCERTAIN"},
                {"holds", "HOLDS"}},
               {{{"offered", account.offered},
                 {"left", account.left},
                 {"sold", account.sold},
                 {"bought", account.bought},
                 {"uncertain", account.uncertain},
                 {"holds", account.holds()}}});
}

/// Draws a line for each kind of failure, with a point for each number of clients.
Plot shop_plot(const std::vector<ShopCase>& cases) {
  Plot plot{"shop: mean response time over throughput", "requests per second", "ms", {}};
  for (const auto& one : cases) {
    const std::string name(kDeaths[static_cast<std::size_t>(one.death)]);
    const auto same = [&name](const Series& series) { return series.name == name; };
    auto at = std::find_if(plot.series.begin(), plot.series.end(), same);
    if (at == plot.series.end()) at = plot.series.insert(at, Series{name, {}});
    at->points.emplace_back(one.per_second(), in_milliseconds(one.all().mean()));
  }
  for (Series& series : plot.series) std::sort(series.points.begin(), series.points.end());
  return plot;
}

std::vector<ShopCase> measure_shop(const Context& context, const ShopTyped& typed, ShopRun& shop) {
  std::vector<ShopCase> cases;
  for (const std::string& clients : typed.clients)
    for (const std::string& death : typed.deaths)
      cases.push_back(
          {clients, static_cast<Death>(std::find(kDeaths.begin(), kDeaths.end(), death) - kDeaths.begin()), {}});
  std::size_t done = 0;
  for (ShopCase& one : cases) {
    for (std::size_t run = 0; run < typed.runs; ++run) {
      one.runs.push_back(shop.run(*parse_clients(one.clients), one.death));
      const ShopFigures& last = one.runs.back();
      context.say(std::to_string(++done) + " of " + std::to_string(cases.size() * typed.runs) + ": " + one.clients +
                  ", dies: " + std::string(kDeaths[static_cast<std::size_t>(one.death)]) + ": " +
                  short_number(last.per_second(last.accepted + last.refused)) + " requests per second, " +
                  short_number(in_milliseconds(last.all().mean())) + " ms" +
                  (last.whole ? "" : " (cut short by --at-most)"));
    }
  }
  return cases;
}

cli::Exit shop(const Context& context, const ShopTyped& given) {
  ShopTyped typed = given;
  if (!typed.plot.empty()) check_writable("--plot", typed.plot);
  if (context.target.given) typed.deaths = {std::string(kDeaths.front())};
  if (!context.target.given && context.target.own.nodes < 3 && typed.deaths != std::vector<std::string>{"none"})
    cli::fail_with(cli::Exit::usage,
                   "a cluster of fewer than three nodes cannot survive a failure; raise --nodes or pass --deaths none");
  TargetOptions cluster = context.target;
  prepare_for_shop(cluster.own);
  Target target(cluster);
  context.say("the cluster is ready");
  ShopRun run(target, typed.run);
  const auto cases = measure_shop(context, typed, run);
  const auto account = run.account();
  context.show({shop_section(cases), errands_section(cases), stock_section(account)});
  const Plot plot = shop_plot(cases);
  if (!typed.plot.empty()) write_file(typed.plot, svg(plot));
  if (typed.clients.size() > 1) context.draw(plot);
  if (account.holds()) return cli::Exit::ok;
  std::cerr << "gavel-bench: the units sold do not match the decrease in stock\n";
  return cli::Exit::internal;
}

}  // namespace

void add_shop_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "shop", kShopAbout, shop);
  command.add_option("--clients", typed.clients, "Set the numbers of concurrent clients, as SELLERS+BUYERS")
      ->delimiter(',')
      ->check(check_clients)
      ->capture_default_str()
      ->type_name("S+B,...");
  command.add_option("--deaths", typed.deaths, "Choose the node to kill during each run: none, front, replica, leader")
      ->delimiter(',')
      ->check(one_of(args::Words(kDeaths.begin(), kDeaths.end())))
      ->capture_default_str()
      ->type_name("WHAT,...");
  add_number(command, "--runs", typed.runs, 1, 1000, "Run each case N times");
  add_number(command, "--calls", typed.run.load.calls, 1, 10'000'000, "Send N requests per client in each run");
  add_duration(command, "--at-most", typed.run.load.most, "Stop each run after this long, even if requests remain");
  add_duration(command, "--warm-up", typed.run.warm_up, "Apply load for this long before each run", 0s);
  command.add_flag("--only-buy", typed.run.only_buy, "Send only purchases, and leave sellers idle");
  command.add_flag("--until-paid", typed.run.load.until_paid,
                   "Wait until each purchase is paid, not until it is recorded");
  add_number(command, "--connections", typed.run.load.connections, 1, 10'000,
             "Share N connections (default: one for each client)");
  command.add_flag("--through-leader", typed.run.through_leader,
                   "Connect to the leader of shop/products in a temporary cluster");
  command.add_option("--plot", typed.plot, "Write an SVG chart of response time against throughput")->type_name("FILE");
  add_cluster_options(command, context, 5);
}

}  // namespace gavel::bench
