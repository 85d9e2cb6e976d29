// likers: several who like the same thing at once. Each prints every answer, so that a test can add up what was
// counted. Who is told to like while its last like is under way gathers: at most one command is under way, and its
// count is what fell due meanwhile.
#include <algorithm>
#include <cmath>

#include "client/cli/commands.hpp"
#include "client/cli/load/load_users.hpp"
#include "client/remote/like_counts.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct LikersOptions {
  std::string thing, duration = "10s";
  std::size_t likers = 3;
  std::uint32_t each = 1;
  double rate = 0;
};

class Liker {
 public:
  Liker(const Settings& settings, GroupId group, const LikersOptions& options, std::size_t index)
      : cluster_(need(Cluster::at(settings_of_user(settings, "liker", index)))),
        group_(group),
        options_(options),
        began_(bus::steady_now()),
        until_(began_ + duration_option("--duration", options.duration)) {}

  void run() {
    while (bus::steady_now() < until_ && !interrupted()) {
      if (const auto due = due_now(); due > 0)
        like(due);
      else
        cluster_.connection().turn(std::min(until_, bus::steady_now() + Duration(std::llround(0.5e6 / options_.rate))));
    }
  }

 private:
  /// What is to be liked now: the next likes, or those that fell due since the last ones went out.
  std::uint32_t due_now() {
    if (options_.rate <= 0) return options_.each;
    const double seconds = static_cast<double>((bus::steady_now() - began_).count()) / 1e6;
    const auto due = static_cast<std::uint64_t>(seconds * options_.rate) * options_.each;
    const auto now = std::min<std::uint64_t>(due - gathered_, likes::kMostAtOnce);
    gathered_ += now;
    return static_cast<std::uint32_t>(now);
  }

  void like(std::uint32_t count) {
    const TimePoint sent = bus::steady_now();
    const auto outcome =
        cluster_.connection().command(group_, wire::encode_as<likes::Command>(likes::Like{options_.thing, count}));
    if (outcome.kind == client::OutcomeKind::cancelled) return;
    const TimePoint answered = bus::steady_now();
    const wire::Decoded<likes::Reply> reply(outcome.kind == client::OutcomeKind::ok ? outcome.body : BytesView());
    const auto* liked = reply.get_if<likes::Liked>();
    const std::string verdict(liked != nullptr ? likes::words_for(liked->verdict) : client::print(outcome.kind));
    Row line{{"thing", options_.thing},
             {"liker", cluster_.settings().as},
             {"count", count},
             {"verdict", verdict},
             {"acknowledged", liked != nullptr},
             {"counted", liked != nullptr && liked->verdict == likes::Verdict::counted},
             {"total", liked != nullptr ? Row(liked->total) : Row()}};
    line.update(audit_row(outcome, sent, answered));
    if (cluster_.settings().format != Format::table) return print_line(line);
    print_line(cluster_.settings().as + " +" + std::to_string(count) + ": " + verdict +
               (liked != nullptr ? ", " + std::to_string(liked->total) : "") + " (" +
               std::to_string((answered - sent).count() / 1000) + " ms, via " + harmless(outcome.gateway_name) + ")");
  }

  Cluster cluster_;
  GroupId group_;
  const LikersOptions& options_;
  TimePoint began_;
  TimePoint until_;
  std::uint64_t gathered_ = 0;
};

void likers(Context& context, LikersOptions options) {
  duration_option("--duration", options.duration);
  options.thing = need(find_thing(context.cluster(), options.thing));
  const auto group = need(context.cluster().open_standing("likes")).group;
  const Exit code =
      run_users(options.likers, "liker", [&](std::size_t i) { Liker(context.settings, group, options, i).run(); });
  if (code != Exit::ok) fail_with(code, "");
}

}  // namespace

void add_likers_command(args::Command& load, Context& context) {
  auto* command = load.add_subcommand("likes",
                                      "Send likes and print every response\n\n"
                                      "Examples:\n"
                                      "  gavel load likes lot-7 --likers 3 --duration 10s -o jsonl\n"
                                      "  gavel load likes lot-7 --rate 500");
  auto* options = load.keep<LikersOptions>();
  constexpr double kFastest = 1e6;
  command->add_option("THING", options->thing, "An item or auction ID, such as lot-7")->required();
  command->add_option("--likers", options->likers, "Run this many users, at most 64")
      ->check(args::Range(1, 64))
      ->capture_default_str();
  command->add_option("--duration", options->duration, "Run for this long")->capture_default_str();
  command->add_option("--each", options->each, "Send this many likes each time")
      ->check(args::Range(1U, likes::kMostAtOnce).description(""))
      ->capture_default_str();
  command
      ->add_option("--rate", options->rate,
                   "Like this many times a second for each user, in batches if needed (default: after each response)")
      ->check(args::Range(0.001, kFastest).description(""))
      ->check([](const std::string& text) {
        return text.find_first_of("nN") == std::string::npos ? "" : text + " is not a valid rate";
      });
  command->callback(context.deferred([&context, options] { likers(context, *options); }));
}

}  // namespace gavel::cli
