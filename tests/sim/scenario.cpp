#include "tests/sim/scenario.hpp"

#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <sstream>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "tests/sim/checkers/overtaking.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/group_world.hpp"
#include "tests/sim/message_filter.hpp"
#include "tests/sim/run_frame.hpp"

namespace gavel::sim {
namespace {
constexpr const char* kDashes = "---\n";

Plan calm_plan() {
  Plan plan;
  plan.weather.least = plan.weather.most = 200us;
  plan.sync_least = plan.sync_most = 1ms;
  return plan;
}

class Player {
 public:
  Player(const RunOptions& options, Statistics& statistics, Narrator::Line narrate)
      : world_(
            options, calm_plan(), Random(options.seed),
            [this, narrate = std::move(narrate)](const std::string& line) {
              if (telling_ && narrate) narrate(line);
              if (line.find(awaited_) != std::string::npos) awaited_.clear();
            },
            statistics) {
    for (auto& node : world_.nodes) node.skew = {};
    world_.on_answer = [this](SimNode& node, const order::Answered& answer) { on_answer(node, answer); };
    world_.on_moment = [this](SimNode& node, Moment moment) {
      if (!overtaking_ || moment != Moment::config) return;
      Slot slot = node.replica->last();
      while (!node.replica->entry(slot).config) slot = slot.prev();
      overtaking_->change_appended(slot);
    };
  }

  Result<void> play(const std::string& script) {
    std::istringstream lines(script);
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
      ++number;
      std::istringstream words(line.substr(0, line.find('#')));
      std::string verb;
      if (!(words >> verb)) continue;
      const auto command = commands_.find(verb);
      if (command == commands_.end() || !command->second(words))
        return fail("line " + std::to_string(number) + " is not understood: " + line);
    }
    return {};
  }
  GroupWorld& world() { return world_; }

 private:
  using Words = std::istringstream;
  using Command = std::function<bool(Words&)>;

  SimNode* node(Words& words) {
    std::size_t uid = 0;
    return words >> uid && uid >= 1 && uid <= kMaxNodes ? &world_.nodes[uid - 1] : nullptr;
  }
  static std::optional<Duration> time(Words& words) {
    std::int64_t count = 0;
    std::string unit;
    if (!(words >> count >> unit)) return std::nullopt;
    if (unit == "us") return Duration(count);
    if (unit == "ms") return std::chrono::milliseconds(count);
    if (unit == "s") return std::chrono::seconds(count);
    return std::nullopt;
  }
  std::vector<Index> several(Words& words) {
    std::vector<Index> out;
    while (const auto* one = node(words)) out.push_back(one->index);
    return out;
  }
  /// A command about one node.
  Command about(void (GroupWorld::*what)(SimNode&)) {
    return [this, what](Words& words) {
      auto* one = node(words);
      if (one != nullptr) (world_.*what)(*one);
      return one != nullptr;
    };
  }
  Command link(bool cut) {
    return [this, cut](Words& words) {
      const auto* from = node(words);
      const auto* to = node(words);
      if (from == nullptr || to == nullptr) return false;
      world_.network.cut(from->index, to->index, cut);
      world_.narrator.say((cut ? "cut " : "joined ") + show(from->uid) + " -> " + show(to->uid));
      return true;
    };
  }
  bool draining(Words& words, bool on) {
    auto* one = node(words);
    if (one == nullptr) return false;
    world_.narrator.say(one->uid, on ? "is to be drained" : "may lead again");
    world_.drain(*one, on);
    return true;
  }
  bool split(Words& words) {
    std::vector<bool> side(kMaxNodes);
    std::string names;
    for (const auto i : several(words)) side[i] = true, names += " " + show(world_.nodes[i].uid);
    world_.network.split(side);
    world_.narrator.say("the network splits:" + names + " on one side");
    return true;
  }
  bool mute(Words& words) {
    static const std::map<std::string, Path> kLanes = {
        {"batch", Path::batch}, {"order", Path::order}, {"ack", Path::ack}, {"beat", Path::beat}};
    const auto* one = node(words);
    std::string lane;
    if (one == nullptr || !(words >> lane) || !kLanes.contains(lane)) return false;
    const auto span = time(words);
    if (!span) return false;
    world_.network.mute(one->index, kLanes.at(lane), world_.timeline.now() + *span);
    world_.narrator.say(one->uid, "is not heard on lane " + lane);
    return true;
  }
  bool rank(Words& words) {
    auto* one = node(words);
    std::uint32_t rank = 0;
    if (one == nullptr || !(words >> rank)) return false;
    world_.narrator.say(one->uid, "has rank " + std::to_string(rank) + " from now on");
    world_.set_rank(*one, rank);
    return true;
  }
  bool transfer(Words& words) {
    const auto* one = node(words);
    if (one == nullptr) return false;
    world_.narrator.say("the operator wants " + show(one->uid) + " to lead");
    world_.transfer(one->uid);
    return true;
  }
  bool want(Words& words) {
    wire::Config goal;
    for (const auto i : several(words)) goal.voters.push_back(world_.nodes[i].uid);
    world_.want(goal);
    return !goal.voters.empty();
  }
  bool submit(Words& words, wire::RequestKind kind) {
    std::string via;
    words >> via;
    auto* one = node(words);
    if (via != "via" || one == nullptr) return false;
    wire::Request request{kind, {}, {}, {}};
    if (kind == wire::RequestKind::command) request = {kind, session_, {++number_}, "bid " + std::to_string(number_)};
    if (kind == wire::RequestKind::query) request.body = "read";
    world_.narrator.say("a client, through " + show(one->uid) + ": " + (request.body.empty() ? "open" : request.body));
    world_.submit(*one, request);
    return true;
  }
  bool prompt_bid(Words& words) {
    overtaking_.emplace();
    if (!submit(words, wire::RequestKind::command)) return false;
    for (const TimePoint limit = world_.timeline.now() + 10s; overtaking_; world_.timeline.step())
      if (world_.timeline.next_at() > limit) throw Violation(Invariant::liveness, "a bid has no response after 10 s");
    return true;
  }
  bool slow_disks(Words& words) {
    const auto span = time(words);
    if (!span) return false;
    for (auto& one : world_.nodes) one.extra_sync = {*span, *span};
    return true;
  }
  bool until(Words& words) {
    const auto* one = node(words);
    std::string text;
    for (std::string word; words >> word;) text += " " + word;
    if (one == nullptr || text.empty()) return false;
    awaited_ = (show(one->uid) + " ").substr(0, 3) + text;  // The narrator pads names to one width.
    for (const TimePoint limit = world_.timeline.now() + 10s; !awaited_.empty(); world_.timeline.step())
      if (world_.timeline.next_at() > limit)
        throw Violation(Invariant::contract, "the script timed out waiting for: " + awaited_);
    return true;
  }
  Command filter(bool (MessageFilter::*change)(const MessagePattern&)) {
    return [this, change](Words& words) {
      const auto pattern = read_message_pattern(words);
      return pattern && (filter_.*change)(*pattern);
    };
  }
  bool set_option(Words& words) {
    auto& options = world_.plan.options;
    std::string name;
    words >> name;
    return (name == "compact_entries" && words >> options.compact_entries) ||
           (name == "retained_entries" && words >> options.retained_entries) ||
           (name == "bytes_per_entry" && words >> options.bytes_per_entry);
  }
  bool settle() {
    filter_.clear();
    world_.network.clear_links();
    world_.heal({});
    require_rest(world_);
    return true;
  }
  bool require_service(Words& words) {
    auto quorum = several(words);
    if (quorum.empty()) return false;
    world_.plan.mode = Mode::partial;
    world_.start_clients();
    world_.heal(std::move(quorum));
    require_rest(world_);
    return true;
  }
  void on_answer(SimNode& node, const order::Answered& answer) {
    if (overtaking_) overtaking_->answered(answer.slot);
    overtaking_.reset();
    if (answer.session) session_ = answer.session;
    world_.narrator.say(node.uid, "answers " + std::string(answer.status == wire::AnswerStatus::ok ? "ok" : "no") +
                                      (answer.body.empty() ? "" : ", '" + answer.body + "'") + ", slot " +
                                      order::print(answer.slot));
  }

  std::string awaited_;  ///< The text that `until` waits for.
  bool telling_ = true;
  GroupWorld world_;
  MessageFilter filter_{world_};
  std::optional<Overtaking> overtaking_;  ///< Set while `prompt_bid` waits.
  SessionId session_;
  std::uint64_t number_ = 0;
  std::map<std::string, Command> commands_ = {
      {"nodes", [this](Words& w) { return world_.found(several(w)), true; }},
      {"order",
       [this](Words& w) {
         std::string name;
         const auto policy = w >> name ? parse_policy(name) : fail("none");
         if (policy) world_.plan.policy = *policy;
         return policy.has_value();
       }},
      {"run",
       [this](Words& w) {
         const auto span = time(w);
         if (span) world_.run_until(world_.timeline.now() + *span);
         return span.has_value();
       }},
      {"quiet", [this](Words&) { return telling_ = false, true; }},
      {"tell", [this](Words&) { return telling_ = true; }},
      {"messages", [this](Words&) { return world_.show_messages = true; }},
      {"crash", about(&GroupWorld::crash)},
      {"restart", about(&GroupWorld::restart)},
      {"pause",
       [this](Words& w) {
         auto* one = node(w);
         const auto span = time(w);
         if (one == nullptr || !span) return false;
         world_.pause(*one, *span);
         return true;
       }},
      {"start",
       [this](Words& w) {
         auto* one = node(w);
         if (one != nullptr) world_.join(*one, false);
         return one != nullptr;
       }},
      {"hint",
       [this](Words& w) {
         auto* one = node(w);
         const auto* lost = node(w);
         if (one == nullptr || lost == nullptr) return false;
         world_.narrator.say(one->uid, "finds the connection to " + show(lost->uid) + " reset");
         world_.hint(*one, lost->uid);
         return true;
       }},
      {"cut", link(true)},
      {"join", link(false)},
      {"split", [this](Words& w) { return split(w); }},
      {"heal",
       [this](Words&) {
         world_.network.clear_links();
         world_.narrator.say("the links heal");
         return true;
       }},
      {"until", [this](Words& w) { return until(w); }},
      {"lose", filter(&MessageFilter::lose)},
      {"hold", filter(&MessageFilter::hold)},
      {"pass", filter(&MessageFilter::pass)},
      {"set", [this](Words& w) { return set_option(w); }},
      {"state_file", [this](Words&) { return world_.plan.filed = true; }},
      {"newest_level", [this](Words&) { return world_.plan.newest_level = true; }},
      {"settle", [this](Words&) { return settle(); }},
      {"serve", [this](Words& w) { return require_service(w); }},
      {"mute", [this](Words& w) { return mute(w); }},
      {"rank", [this](Words& w) { return rank(w); }},
      {"transfer", [this](Words& w) { return transfer(w); }},
      {"want", [this](Words& w) { return want(w); }},
      {"drain", [this](Words& w) { return draining(w, true); }},
      {"undrain", [this](Words& w) { return draining(w, false); }},
      {"slow_disks", [this](Words& w) { return slow_disks(w); }},
      {"prompt_bid", [this](Words& w) { return prompt_bid(w); }},
      {"open", [this](Words& w) { return submit(w, wire::RequestKind::open); }},
      {"read", [this](Words& w) { return submit(w, wire::RequestKind::query); }},
      {"bid", [this](Words& w) { return submit(w, wire::RequestKind::command); }},
  };
};
}  // namespace

Scenario parse_scenario(const std::string& text) {
  const auto at = text.find(kDashes);
  if (at == std::string::npos) return {text, {}};
  return {text.substr(0, at), text.substr(at + 4)};
}

Result<std::string> play_scenario(const std::string& script) {
  set_check_witness(assertion_failed);
  Statistics statistics;
  std::string narration;
  Player player({}, statistics, [&narration](const std::string& line) { narration += line + "\n"; });
  try {
    if (auto played = player.play(script); !played) return tl::unexpected<Error>(played.error());
  } catch (const Violation& violation) {
    return fail(narration + "VIOLATION " + describe(violation));
  }
  set_check_witness(nullptr);
  return narration;
}

Outcome run_script(const RunOptions& options, Statistics& statistics, const Narrator::Line& line) {
  Player player(options, statistics, line);
  return played(options.seed, player.world(), [&] {
    std::ifstream in(options.script);
    if (!in) throw Violation(Invariant::contract, "cannot read " + options.script);
    const auto result = player.play(parse_scenario({std::istreambuf_iterator<char>(in), {}}).script);
    if (!result) throw Violation(Invariant::contract, result.error().message);
  });
}

std::string with_narration(const Scenario& scenario, const std::string& narration) {
  return scenario.script + kDashes + narration;
}

}  // namespace gavel::sim
