// likes: one item, many who like it, through all nodes.
#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/load/likes_run.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kLikesAbout =
    "Measure likes of one item on five nodes. Each client batches likes while its last request is in flight\n\n"
    "Examples:\n"
    "  gavel-bench likes                              50 clients, 20,000 likes per second each\n"
    "  gavel-bench likes --likers 200 --each 2000 --for 30s -o json";

cli::Exit likes(const Context& context, const LikesOptions& options) {
  Target target(context.target);
  const auto figures = measure_likes(target, options, context.progress());
  cli::Row all{{"nodes", target.own() != nullptr ? cli::Row(target.own()->size()) : cli::Row()},
               {"likers", options.likers},
               {"each_per_second", options.rate},
               {"likes_per_second", std::llround(figures.likes_per_second())},
               {"entries_per_second", std::llround(figures.entries_per_second())},
               {"acknowledged", figures.acknowledged},
               {"total", figures.total},
               {"exact", figures.exact()}};
  all.update(row(figures.measured));
  std::vector<cli::Column> columns{
      {"likers", "LIKERS"}, {"likes_per_second", "LIKES/S"}, {"entries_per_second", "ENTRIES/S"}, {"exact", "EXACT"}};
  for (auto& column : measured_columns())
    if (column.key != "refused" && column.key != "accepted") columns.push_back(column);
  context.show({{"likes", columns, {all}, ""}});
  return figures.exact() ? cli::Exit::ok : cli::Exit::internal;
}

}  // namespace

void add_likes_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "likes", kLikesAbout, likes);
  add_number(command, "--likers", typed.likers, 1, 10'000, "Use N clients");
  add_number(command, "--each", typed.rate, 0.01, 1e6, "Send N likes per second from each client");
  add_length_options(command, typed.length, typed.warm_up);
  add_cluster_options(command, context, 5);
}

}  // namespace gavel::bench
