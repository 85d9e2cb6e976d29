#include "client/web/cluster_page/cluster_page.hpp"

#include <iostream>

#include "client/print/failure.hpp"
#include "client/web/api/calls.hpp"
#include "client/web/cluster_page/chronicle.hpp"
#include "client/web/cluster_page/faults.hpp"
#include "common/bus/clock.hpp"
#include "tools/sniffer/capture/live.hpp"
#include "tools/sniffer/capture/recorded.hpp"

namespace gavel::web {
namespace {

sniffer::SniffingOptions everything_of(const std::string& cluster) {
  sniffer::SniffingOptions options;
  options.cluster = cluster;
  options.filters = false;
  return options;
}

sniffer::Recorded open_recording(const std::string& name) {
  auto recorded = sniffer::Recorded::open(name);
  if (!recorded) cli::fail_with(cli::Exit::usage, "--recording: " + recorded.error().message);
  return *std::move(recorded);
}

}  // namespace

ClusterPage::ClusterPage(Loop& loop, cli::Settings operators, const std::string& recording, bool takes_faults)
    : loop_(loop),
      operators_(std::move(operators)),
      takes_faults_(takes_faults),
      feed_(std::make_shared<Feed>(loop, bus::wall_now)) {
  put("about", {},
      text_of({{"since", bus::wall_now().micros / 1000},
               {"recorded", !recording.empty()},
               {"takes_faults", takes_faults}}));
  put("hurt", {}, "{}");
  recording.empty() ? listen() : read(recording);
}

void ClusterPage::put(const std::string& section, const std::string& key, const std::string& json) {
  json.empty() ? feed_->drop(section, key) : feed_->put(section, key, json);
}

void ClusterPage::listen() {
  sniffer_ = std::jthread([this, live = std::make_shared<sniffer::Live>(operators_)](const std::stop_token& stop) {
    sniffer::Sniffing sniffing(everything_of(operators_.cluster), {}, std::cerr);
    sniffing.show_in(std::make_unique<Chronicle>(
        sniffing, 500ms, [this](const auto&... piece) { loop_.post([=, this] { put(piece...); }); }));
    while (!stop.stop_requested()) {
      live->turn(bus::steady_now() + 50ms,
                 [&](const sniffer::Capture& capture) { static_cast<void>(sniffing.take(capture)); });
      sniffing.pace(bus::wall_now());
    }
  });
}

/// Reads the file twice. The first pass finds the names and the duration, over which the moments are spread evenly.
void ClusterPage::read(const std::string& recording) {
  auto first = open_recording(recording);
  sniffer::Sniffing sniffing(everything_of(first.head().cluster), {}, std::cerr);
  std::optional<WallTime> begun;
  Duration length{};
  while (const auto capture = first.next()) {
    if (capture->channel == sniffer::Channel::names && capture->topic.empty()) sniffing.learn_names(capture->payload);
    if (!begun) begun = capture->at;
    length = capture->at - *begun;
  }
  for (const auto& problem : first.take_problems()) std::cerr << "gavel-web: " << problem << '\n';
  const Duration between = std::max<Duration>(100ms, length / static_cast<std::int64_t>(kMostMoments - 2));
  sniffing.show_in(std::make_unique<Chronicle>(sniffing, between, [this](const auto&... piece) { put(piece...); }));
  auto second = open_recording(recording);
  while (const auto capture = second.next()) {
    sniffing.pace(capture->at);
    static_cast<void>(sniffing.take(*capture));
  }
  sniffing.end_view();
}

void ClusterPage::fault(const Visit& visit) {
  if (!takes_faults_)
    return visit->answer(refusal(403, "forbidden", "fault injection is disabled; restart gavel-web with --allow-faults",
                                 "feature_disabled"_code));
  if (striking_) return visit->answer(refusal(429, "busy", "another fault is being injected; retry in a moment"));
  auto body = body_of(visit->request);
  if (!body || !(*body)["node"].is_string() || !(*body)["fault"].is_string())
    return visit->answer(
        refusal(400, "malformed", R"(invalid body: expected JSON such as {"node": "n3", "fault": "kill"})"));
  striking_ = visit;
  striker_ = std::jthread([this, lasting = lasting_, node = (*body)["node"].get<std::string>(),
                           fault = (*body)["fault"].get<std::string>()] {
    loop_.post([this, now = inject_fault(operators_, lasting, node, fault)] {
      if (now) lasting_ = *now;
      put("hurt", {}, text_of(lasting_));
      std::exchange(striking_, {})
          ->answer(now ? json_response(text_of(lasting_))
                       : refusal(409, "refused", now.error().message, "fault_not_injected"_code));
    });
  });
}

}  // namespace gavel::web
