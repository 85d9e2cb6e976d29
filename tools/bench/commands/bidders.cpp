// https and rush: the path that bidders take, through gavel-web with logins and e-mail.
#include "client/print/times.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/site/closing_rush.hpp"
#include "tools/bench/site/request_costs.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kHttpsAbout =
    "Measure bids, a bidder's lists and lot pages over HTTPS, with logins and e-mail\n\n"
    "Examples:\n"
    "  gavel-bench https --runs 1\n"
    "  gavel-bench https --caddy               measure the path of gavel serve --domain\n"
    "  gavel-bench https --against old/bin     compare with an earlier release";

constexpr const char* kRushAbout =
    "Measure a closing rush: a crowd bids over HTTPS while the sale's leader is killed\n\n"
    "Examples:\n"
    "  gavel-bench rush\n"
    "  gavel-bench rush --caddy --viewers 5000\n"
    "  gavel-bench rush --bidders 500 --rate 50 --for 30s --strict";

struct HttpsTyped {
  SiteOptions site{.bidders = 200};
  std::string against;
  std::size_t runs = 5;
  std::size_t connections = 256;
  Duration length = 6s;
};

struct RushTyped {
  SiteOptions site{.bidders = 2000};
  std::size_t viewers = 0;
  std::size_t per_address = 1;
  std::size_t rate = 200;
  Duration length = 60s;
  bool strict = false;
};

cli::Exit measure_https(const Context& context, const HttpsTyped& typed) {
  context.refuse_running_cluster("https starts temporary clusters");
  const auto measure = [&](std::size_t run, bool today) {
    context.say(run_of(run, typed.runs) + (today ? "" : ", older version"));
    return measure_request_costs(
        {context.target, today ? typed.site.programs : typed.against, typed.site.bidders, 0, typed.site.caddy},
        typed.connections, typed.length);
  };
  context.show({measure_versions("https", !typed.against.empty(), typed.runs, measure)});
  return cli::Exit::ok;
}

cli::Row rush_row(const RushFigures& rush, Duration length) {
  const auto in = [](Duration unit, Duration time) { return rounded(1.0 * time / unit); };
  const auto percent = [length](double seconds) { return rounded(100 * seconds * 1s / length); };
  return {{"bids", rush.bids.count()},
          {"accepted", rush.accepted},
          {"too_low", rush.too_low},
          {"p50_ms", in(1ms, rush.bids.percentile(50))},
          {"p99_ms", in(1ms, rush.bids.percentile(99))},
          {"max_ms", in(1ms, rush.bids.max())},
          {"requests", rush.requests},
          {"limited", rush.limited},
          {"retried", rush.retried},
          {"failed", rush.failed},
          {"outbid", rush.outbid},
          {"mailed", rush.first_mails.count()},
          {"mail_p50_s", in(1s, rush.first_mails.percentile(50))},
          {"mail_p99_s", in(1s, rush.first_mails.percentile(99))},
          {"mail_max_s", in(1s, rush.first_mails.max())},
          {"web_percent", percent(rush.used.web)},
          {"nodes_percent", percent(rush.used.nodes)},
          {"mail_percent", percent(rush.used.mail)},
          {"client_percent", percent(rush.used.bench)},
          {"caddy_percent", percent(rush.used.caddy)},
          {"bidder_bytes", rush.bidder_bytes},
          {"viewer_bytes", rush.viewer_bytes},
          {"mbit_per_s", rounded(8e-6 * static_cast<double>(rush.bidder_bytes + rush.viewer_bytes) * 1s / length)},
          {"prices", rush.prices.count()},
          {"prices_missed", rush.missed_prices},
          {"price_p50_ms", in(1ms, rush.prices.percentile(50))},
          {"price_p99_ms", in(1ms, rush.prices.percentile(99))},
          {"open_price_p50_ms", in(1ms, rush.open_prices.percentile(50))},
          {"open_price_p99_ms", in(1ms, rush.open_prices.percentile(99))}};
}

cli::Exit measure_rush(const Context& context, const RushTyped& typed) {
  context.refuse_running_cluster("rush starts a temporary cluster");
  const std::size_t bidders = typed.site.bidders;
  const auto rate = static_cast<std::int64_t>(typed.rate);
  if (!has_enough_bidders(bidders, rate, typed.length))
    cli::fail_with(cli::Exit::usage, "too few bidders for that many bids; raise --bidders, or lower --rate or --for");
  context.say("signing up " + std::to_string(bidders) + " bidders");
  BidderSite site({context.target, typed.site.programs, bidders, (bidders + typed.per_address - 1) / typed.per_address,
                   typed.site.caddy});
  context.say("bidding for " + cli::print(typed.length));
  const RushFigures rush = measure_closing_rush(site, typed.viewers, rate, typed.length);
  if (!rush.first_refusal.empty()) context.say("the first refusal was " + cli::harmless(rush.first_refusal));
  auto section = table("rush", {{"bids", "BIDS"},
                                {"p50_ms", "P50 ms"},
                                {"p99_ms", "P99 ms"},
                                {"max_ms", "MAX ms"},
                                {"limited", "LIMITED"},
                                {"failed", "FAILED"},
                                {"outbid", "OUTBID"},
                                {"mailed", "MAILED"},
                                {"mail_p50_s", "MAIL P50 s"},
                                {"mail_max_s", "MAIL MAX s"},
                                {"mbit_per_s", "MBIT/S"},
                                {"price_p99_ms", "PRICE P99 ms"}});
  section.rows.push_back(rush_row(rush, typed.length));
  context.show({section});
  if (!typed.strict) return cli::Exit::ok;
  if (rush.bids.percentile(99) > 100ms)
    cli::fail_with(cli::Exit::rejected, "more than 1 % of the bids took over 100 ms");
  if (rush.limited + rush.failed != 0) cli::fail_with(cli::Exit::rejected, "some requests were refused");
  if (rush.first_mails.count() < rush.outbid || rush.first_mails.max() > 10s)
    cli::fail_with(cli::Exit::rejected, "a bidder's first outbid message took over 10 s");
  return cli::Exit::ok;
}

void add_site_options(args::Command& command, Context& context, SiteOptions& site) {
  add_number(command, "--bidders", site.bidders, 4, 9000, "Log in N bidders");
  command.add_option("--programs", site.programs, "Run the servers in this directory (default: that of gavel-bench)")
      ->type_name("DIR");
  add_dir_option(command, context.target.own.place);
  command.add_flag("--caddy", site.caddy, "Send all requests through Caddy, as gavel serve --domain does");
  command.add_flag("--keep", context.target.own.keep, "Keep the data and logs after the run");
}

}  // namespace

void add_https_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "https", kHttpsAbout, measure_https);
  command.add_option("--against", typed.against, "Compare with the servers in this directory, in turns")
      ->type_name("DIR");
  add_number(command, "--runs", typed.runs, 1, 1000, "Repeat each measurement N times and report the medians");
  add_number(command, "--connections", typed.connections, 1, 500, "Keep N requests in flight");
  add_duration(command, "--for", typed.length, "Place bids for this long");
  add_site_options(command, context, typed.site);
}

void add_rush_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "rush", kRushAbout, measure_rush);
  add_number(command, "--rate", typed.rate, 1, 2000, "Place N bids per second");
  add_number(command, "--viewers", typed.viewers, 0, 15000, "Add N visitors who only watch");
  add_number(command, "--per-address", typed.per_address, 1, 200, "Let N bidders share each IP address");
  command.add_flag(
      "--strict", typed.strict,
      "Exit with code 3 if the p99 exceeds 100 ms, a request is refused, or a first outbid message takes over 10 s");
  add_duration(command, "--for", typed.length, "Place bids for this long", 1us, 1h);
  add_site_options(command, context, typed.site);
}

}  // namespace gavel::bench
