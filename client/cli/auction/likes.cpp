// like, likes.
#include <algorithm>

#include "client/cli/commands.hpp"
#include "client/remote/chat_rows.hpp"
#include "client/remote/like_counts.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/describe.hpp"

namespace gavel::cli {
namespace {

/// How far it is, on stderr, if it takes longer.
constexpr Duration kTellProgress = 1s;

void like(Context& context, const std::string& typed, std::uint64_t count) {
  Cluster& cluster = context.cluster();
  const std::string thing = need(find_thing(cluster, typed));
  context.skip_echo({{"event", "standing"}, {"service", "likes"}});
  likes::Liked liked;
  TimePoint told = bus::steady_now();
  for (std::uint64_t done = 0; done < count;) {
    const auto now = static_cast<std::uint32_t>(std::min<std::uint64_t>(count - done, likes::kMostAtOnce));
    const std::string so_far =
        done == 0 ? "" : "; " + std::to_string(done) + " of " + std::to_string(count) + " were counted before that";
    context.skip_echo({{"event", "likes"}, {"thing", thing}});
    const auto answer = cluster.call(likes::Like{thing, now}, {Remedy::see_likes, thing});
    if (!answer) fail_with(exit_for(answer.error().kind), with_advice(answer.error()) + so_far, answer.error().code);
    liked = *answer;
    if (liked.verdict != likes::Verdict::counted)
      fail_with(Exit::rejected, std::string(likes::words_for(liked.verdict)) + ": " + harmless(liked.message) + so_far,
                wire::shown(liked.verdict));
    done += now;
    if (done < count && bus::steady_now() >= told + kTellProgress) {
      told = bus::steady_now();
      std::cerr << "gavel: " << done << " of " << count << " likes are counted\n";
    }
  }
  Row all{{"thing", thing}, {"count", count}, {"total", liked.total}};
  context.output().record(all, describe(likes::Count{thing, liked.total}).sentence);
}

void show_counts(Context& context, const std::string& typed) {
  Cluster& cluster = context.cluster();
  if (typed.empty()) {
    Section section{"likes",
                    {{"thing", "THING"}, {"total", "LIKES"}},
                    {},
                    "nothing has been liked yet; be the first: "
                    "gavel auction like lot-7"};
    if (need(likes_group(cluster)))
      for (const auto& count : need(all_counts(cluster)))
        section.rows.push_back({{"thing", count.thing}, {"total", count.total}});
    return context.output().list(section);
  }
  const std::string thing = need(find_thing(cluster, typed));
  const auto group = need(likes_group(cluster));
  const auto count = group ? need(count_of(cluster, *group, thing)).value : likes::Count{thing, 0};
  context.output().record({{"thing", thing}, {"total", count.total}}, describe(count).sentence);
}

void follow_count(Context& context, const std::string& typed) {
  context.settings.stays = true;
  Cluster& cluster = context.cluster();
  const std::string thing = need(find_thing(cluster, typed));
  Output output = context.output();
  CountWatch watch(cluster, thing, [&output](const likes::Count& count, bool restored) {
    auto telling = describe(count);
    if (restored) {
      telling.row["event"] = "restored";
      telling.sentence += ": the cluster was restored from a backup or recovered, and later likes are lost";
    }
    output.line(telling.row, telling.sentence);
  });
  // The likes may be opened only now: the directory tells. Then one reads as of a slot, and misses nothing.
  bool look = true;
  const auto from = need(cluster.nodes_told()).outcome.slot;
  auto opening =
      cluster.connection().watch(kDirectoryGroup, from, client::kWholeSlot, {},
                                 {[&look](const client::Event& event) {
                                    const wire::Decoded<directory::Event> decoded(event.body);
                                    if (decoded && std::holds_alternative<directory::StandingChanged>(*decoded))
                                      look = true;
                                  },
                                  [&look](const client::Resync& /*resync*/) { look = true; }});
  while (!interrupted()) {
    auto done = std::exchange(look, false) && !watch.is_watching() ? watch.begin() : ClusterResult<void>();
    if (done) done = watch.catch_up();
    if (!done && done.error().kind == ErrorKind::interrupted) break;
    look = look || !done;
    if (watch.is_watching()) opening.reset();
    cluster.connection().turn(kNever);
  }
  fail_with(Exit::interrupted, "");
}

}  // namespace

void send_like(Context& context, const std::string& thing) { like(context, thing, 1); }

void add_like_commands(args::Command& auction, Context& context) {
  auto* give = auction.add_subcommand("like",
                                      "Like an item or an auction\n\n"
                                      "Examples:\n"
                                      "  gavel auction like lot-7\n"
                                      "  gavel auction like lot-7 500");
  auto* thing = auction.keep<std::string>();
  auto* count = auction.keep<std::uint64_t>(1U);
  constexpr std::uint64_t kMost = 1'000'000'000'000;
  give->add_option("THING", *thing, "An item or auction ID, such as lot-7")->required();
  give->add_option("N", *count, "The number of likes")
      ->check(args::Range(std::uint64_t{1}, kMost).description(""))
      ->capture_default_str();
  give->callback(context.deferred([&context, thing, count] { like(context, *thing, *count); }));

  auto* show = auction.add_subcommand("likes",
                                      "Show like counts\n\n"
                                      "Examples:\n"
                                      "  gavel auction likes\n"
                                      "  gavel auction likes lot-7\n"
                                      "  gavel auction likes lot-7 -f");
  auto* follow = auction.keep<bool>(false);
  auto* which = show->add_option("THING", *thing, "An item or auction ID, such as lot-7");
  show->add_flag("-f,--follow", *follow, "Print each new count until you press Ctrl-C")->needs(which);
  show->callback(context.deferred(
      [&context, thing, follow] { *follow ? follow_count(context, *thing) : show_counts(context, *thing); }));
}

}  // namespace gavel::cli
