// talkers: several who talk in one room at once, each saying numbered texts one after the other. Prints what became of
// each, and with --listen every line that a talker heard, so that a test can compare what all heard.
#include <algorithm>

#include "client/cli/commands.hpp"
#include "client/cli/load/load_users.hpp"
#include "client/remote/chat_room.hpp"
#include "client/remote/chat_secret.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct TalkersOptions {
  std::string room, duration = "10s", pause = "20ms";
  std::size_t talkers = 3;
  bool listen = false;
};

/// After its last text a talker waits at most so long for the acknowledgement, and to hear it.
constexpr Duration kToEnd = 10s;

class Talker {
 public:
  Talker(const Settings& settings, const TalkersOptions& options, std::size_t index)
      : cluster_(need(Cluster::at(settings_of_user(settings, "talker", index)))),
        options_(options),
        pause_(duration_option("--pause", options.pause)),
        until_(bus::steady_now() + duration_option("--duration", options.duration)),
        room_(
            cluster_, need(find_room(cluster_, options.room, true)), {cluster_.settings().as, draw_secret()},
            {[this](const Telling& telling) { heard(telling); },
             [this](const std::string& text) { std::cerr << "gavel: " + cluster_.settings().as + ": " + text + "\n"; },
             [this](const Outbox::Answered& answered) { tell(answered); }}) {}

  void run() {
    need(room_.enter(0));
    TimePoint next = bus::steady_now();
    for (std::uint64_t said = 0; goes_on(until_); turn(std::min(next, until_))) {
      if (!room_.is_idle() || bus::steady_now() < next) continue;
      room_.say(cluster_.settings().as + " " + std::to_string(++said));
      next = bus::steady_now() + pause_;
    }
    const TimePoint end = bus::steady_now() + kToEnd;
    while (goes_on(end) && !(room_.is_idle() && room_.has_heard_itself())) turn(end);
    if (const auto& over = room_.over()) fail_with(*over);
    need(room_.leave(kToEnd));
  }

 private:
  bool goes_on(TimePoint until) const { return !interrupted() && !room_.over() && bus::steady_now() < until; }

  void turn(TimePoint until) {
    cluster_.connection().turn(std::min(until, room_.next_deadline()));
    room_.tick();
  }

  void heard(const Telling& telling) {
    if (!options_.listen || telling.row.value("event", "") != "chat") return;
    Row line = telling.row;
    line["event"] = "heard";
    line["talker"] = cluster_.settings().as;
    if (cluster_.settings().format != Format::table) return print_line(line);
    print_line(cluster_.settings().as + " received message " + std::to_string(line.value("number", std::uint64_t{0})) +
               ": " + telling.sentence);
  }

  void tell(const Outbox::Answered& answered) {
    const auto* said = std::get_if<chat::Say>(&answered.command);
    if (said == nullptr) return;
    const auto& reply = answered.reply;
    const std::string verdict(reply ? chat::words_for(reply->verdict) : client::print(answered.outcome.kind));
    Row line{{"event", "said"},
             {"room", said->room},
             {"talker", cluster_.settings().as},
             {"text", said->text},
             {"verdict", verdict},
             {"acknowledged", reply.has_value()},
             {"line", reply && reply->number != 0 ? Row(reply->number) : Row()}};
    line.update(audit_row(answered.outcome, answered.sent, answered.answered));
    if (cluster_.settings().format != Format::table) return print_line(line);
    print_line(said->text + ": " +
               (reply && reply->number != 0 ? "message " + std::to_string(reply->number) : verdict) + " (" +
               std::to_string((answered.answered - answered.sent).count() / 1000) + " ms, via " +
               harmless(answered.outcome.gateway_name) + ")");
  }

  Cluster cluster_;
  const TalkersOptions& options_;
  Duration pause_;
  TimePoint until_;
  ChatRoom room_;
};

void talkers(Context& context, const TalkersOptions& options) {
  need(check_room_name(options.room));
  duration_option("--duration", options.duration);
  duration_option("--pause", options.pause);
  static_cast<void>(need(find_room(context.cluster(), options.room, true)));  // said once if there is none
  const Exit code =
      run_users(options.talkers, "talker", [&](std::size_t i) { Talker(context.settings, options, i).run(); });
  if (code != Exit::ok) fail_with(code, "");
}

}  // namespace

void add_talkers_command(args::Command& load, Context& context) {
  auto* command =
      load.add_subcommand("chat",
                          "Send chat messages and print every result\n\n"
                          "Examples:\n"
                          "  gavel load chat lobby --talkers 3 --duration 10s -o jsonl\n"
                          "  gavel load chat lobby --listen\n\n"
                          "The room's rate limit applies. To lift it, run: gavel room rules lobby --pace 0s");
  auto* options = load.keep<TalkersOptions>();
  command->add_option("ROOM", options->room, "lobby, an auction or sale ID, or @name")->required();
  command->add_option("--talkers", options->talkers, "Run this many users, at most 64")
      ->check(args::Range(1, 64))
      ->capture_default_str();
  command->add_option("--duration", options->duration, "Run for this long")->capture_default_str();
  command->add_option("--pause", options->pause, "Pause for at least this long between messages")
      ->capture_default_str();
  command->add_flag("--listen", options->listen, "Also print every message that each user receives");
  command->callback(context.deferred([&context, options] { talkers(context, *options); }));
}

}  // namespace gavel::cli
