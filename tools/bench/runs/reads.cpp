#include "tools/bench/runs/reads.hpp"

#include <algorithm>

#include "client/remote/connection.hpp"
#include "tools/bench/runs/idle.hpp"

namespace gavel::bench {
namespace {

/// Sends the query behind `GET /api/sales/SALE/lots/LOT`.
class LotReading final : public Work {
 public:
  explicit LotReading(GroupId sale) : sale_(sale) {}

  Request next(std::size_t /*client*/) override { return {.group = sale_, .body = query_, .is_query = true}; }

  Judged judge(std::size_t /*client*/, const client::Outcome& outcome) override {
    wire::Cursor cursor(outcome.body);
    std::size_t elements = 0;
    std::uint64_t kind = 0;
    const bool is_lot = cursor.array(elements) && cursor.number(kind) && kind == sale::Story::kKind;
    return outcome.kind == client::OutcomeKind::ok && is_lot ? Judged::accepted : Judged::failed;
  }

 private:
  GroupId sale_;
  Bytes query_ = wire::encode_any(std::variant<sale::AskStory>(sale::AskStory{"1"}));
};

std::uint64_t count_syncs(const Target& target, const std::vector<std::string>& nodes) {
  std::uint64_t syncs = 0;
  for (const auto& node : nodes) {
    const auto status = cli::need(cli::checked(cli::Connection(target.settings(), node).status()));
    const auto report = wire::decode<wire::StatusReport>(status.body).value_or(wire::StatusReport{});
    const auto counter = std::ranges::find(report.counters, std::string_view("disk_syncs"), &wire::Counter::name);
    if (counter == report.counters.end())
      cli::fail_with(cli::Exit::internal, "the node at " + node + " does not report its disk syncs; upgrade it");
    syncs += counter->value;
  }
  return syncs;
}

}  // namespace

MeasuredReads measure_reads(Target& target, BidsOptions options, Duration sync_delay) {
  options.lots = 1;
  BidsRun sale(target, options);
  measure_idle(target, {}, std::min<Duration>(options.load.length, 1s));  // The nodes finish writing the new sale.
  const CrowdOptions crowd = sale.crowd(options.load, options.clients);
  const auto nodes = target.gateways();
  if (sync_delay > Duration{}) {
    wire::SetFaults faults;
    faults.sync_delay = sync_delay;
    for (const auto& node : nodes) target.inject(node, faults);
  }

  MeasuredReads result;
  LotReading reading(sale.group());
  MeasureHooks hooks;
  hooks.on_answer = [&result](const Load::Answered& /*answered*/) { ++result.reads; };
  const std::uint64_t before = count_syncs(target, nodes);
  result.measured = measure(crowd, options.load, reading, target.pids(), hooks);
  result.syncs = count_syncs(target, nodes) - before;
  return result;
}

}  // namespace gavel::bench
