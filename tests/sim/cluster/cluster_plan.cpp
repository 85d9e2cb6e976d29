#include "tests/sim/cluster/cluster_plan.hpp"

namespace gavel::sim {
namespace {

using Shares = std::vector<std::pair<Fault, int>>;

Shares shares_of(Mode mode) {
  switch (mode) {
    case Mode::pool:
      return {{Fault::join, 16},  {Fault::death, 8},     {Fault::drain, 16}, {Fault::remove, 24},
              {Fault::crash, 12}, {Fault::lost_disk, 5}, {Fault::pause, 4},  {Fault::partition, 5},
              {Fault::loss, 4},   {Fault::shutdown, 6},  {Fault::power, 1},  {Fault::transfer, 3}};
    case Mode::heal:
      return {{Fault::crash, 24},    {Fault::death, 10},    {Fault::lost_disk, 8}, {Fault::join, 10},
              {Fault::partition, 8}, {Fault::cut, 4},       {Fault::pause, 8},     {Fault::loss, 5},
              {Fault::slow_disk, 4}, {Fault::full_disk, 3}, {Fault::remove, 6},    {Fault::drain, 5},
              {Fault::power, 3},     {Fault::shutdown, 3}};
    case Mode::manager:
      return {{Fault::join, 8},      {Fault::crash, 5},    {Fault::death, 4}, {Fault::partition, 4}, {Fault::pause, 4},
              {Fault::slow_disk, 4}, {Fault::transfer, 6}, {Fault::drain, 6}, {Fault::loss, 4}};
    case Mode::rolling:
      return {{Fault::rolling, 20}, {Fault::slow_disk, 4}, {Fault::join, 2}};
    case Mode::domains:
      return {{Fault::domain_loss, 16}, {Fault::replicas, 8}, {Fault::crash, 8}, {Fault::join, 6},
              {Fault::drain, 5},        {Fault::pause, 4},    {Fault::loss, 3},  {Fault::death, 3},
              {Fault::lost_disk, 2},    {Fault::remove, 5}};
    case Mode::meet:  // nobody who is new, and might go to either cluster
      return {{Fault::crash, 24}, {Fault::power, 4},     {Fault::partition, 12}, {Fault::cut, 6},     {Fault::pause, 8},
              {Fault::loss, 6},   {Fault::slow_disk, 4}, {Fault::shutdown, 6},   {Fault::transfer, 3}};
    default:
      return {{Fault::crash, 24}, {Fault::power, 3},    {Fault::partition, 16}, {Fault::cut, 8},
              {Fault::pause, 9},  {Fault::loss, 8},     {Fault::slow_disk, 7},  {Fault::full_disk, 4},
              {Fault::clock, 4},  {Fault::shutdown, 4}, {Fault::drain, 5},      {Fault::lost_disk, 3},
              {Fault::join, 6},   {Fault::death, 2},    {Fault::remove, 3},     {Fault::transfer, 3},
              {Fault::rolling, 1}};
  }
}

/// Most clusters have three even domains. Some have two or four, uneven ones, or nodes without a label.
void draw_domains(ClusterPlan& out, Random& random) {
  const std::int64_t count = random.chance(0.6) ? 3 : random.between(2, 4);
  const bool even = random.chance(0.7);
  const double unlabelled = random.chance(0.8) ? 0 : random.chance(0.5) ? 0.3 : 1;
  std::int64_t next = 0;
  for (std::string& label : out.domains) {
    const std::int64_t domain = even ? next++ % count : random.between(0, count - 1);
    if (!random.chance(unlabelled)) label = "zone-" + std::to_string(domain + 1);
  }
  out.has_sale = random.chance(0.5);
  out.endless = 0.5;
  out.bids = 20;
  out.orphaning = 0;
}

}  // namespace

ClusterPlan cluster_plan_of(const Plan& plan, Random& random) {
  ClusterPlan out;
  const auto mode = plan.mode;
  if (closes_one_lot(mode)) {
    out.replace_after = 1h;
    return out;
  }
  const auto most_slots = mode == Mode::pool ? random.between(1, 2) : random.between(1, 4);
  for (auto& slots : out.slots) slots = static_cast<std::uint32_t>(random.between(1, most_slots));
  out.room = random.chance(0.3) ? static_cast<std::uint32_t>(random.between(6, 10)) : 64;
  out.items = static_cast<int>(random.between(3, 6));
  out.longest = random.between(Duration(800ms), Duration(4s));
  out.endless = random.chance(0.2) ? 0 : 0.25;
  out.replace_after = random.between(Duration(200ms), Duration(1500ms));
  if (random.chance(0.6)) out.retain_closed = random.between(Duration(300ms), Duration(3s));
  if (plan.outage > Duration(0)) out.retain_closed = 1h;  // who is cut off for longer leaves no archive
  out.faults = shares_of(mode);
  if (mode == Mode::heal) out.longest_death = 3s;
  out.orphaning = random.chance(0.3) ? 0.3 : 0;
  out.at_moment = mode == Mode::manager ? 0.2 : mode == Mode::rolling || random.chance(0.5) ? 0 : 0.03;
  if (mode == Mode::rolling) {
    out.nothing_refused = true;
    out.slots.assign(kClusterNodes, 4);
    out.retain_closed = 1h;  // a retired auction's group is not known any more
  }
  if (random.chance(0.25)) out.words = 0;
  if (random.chance(0.35)) out.likes = 0;
  out.has_sale = mode == Mode::sale;
  if (mode == Mode::domains) draw_domains(out, random);
  if (mode == Mode::shop) out.purchases = 12;
  if (mode == Mode::shop || mode == Mode::sale || mode == Mode::mail) {
    out.sales = 5;
    out.bids = 15;
    out.endless = 0;
    out.words = out.likes = 0;
    out.orphaning = 0;
  }
  return out;
}

std::map<std::size_t, Distance> distant_clients_of(const RunOptions& options) {
  Random random(options.seed * 0x9e3779b97f4a7c15ULL + 600);
  std::map<std::size_t, Distance> distant;
  // The mail scenario sends over 100 requests one after another, which takes a distant client too long.
  if (options.mode == Mode::mail) return distant;
  if (options.mode && closes_one_lot(*options.mode)) return distant;
  if (!random.chance(0.15) && !options.client_round_trip) return distant;
  for (int i = 0; i < 2; ++i) {
    const auto client = static_cast<std::size_t>(random.between(0, kClusterClients - 2));  // not the operator
    const Duration drawn = random.between(Duration(30ms), Duration(600ms));
    distant[client] = {options.client_round_trip.value_or(drawn), random.chance(0.3)};
  }
  return distant;
}

}  // namespace gavel::sim
