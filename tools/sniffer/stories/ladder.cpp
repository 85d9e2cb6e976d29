#include "tools/sniffer/stories/ladder.hpp"

#include <algorithm>
#include <cstdio>
#include <iterator>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>

#include "tools/sniffer/stories/ladder_draw.hpp"
#include "tools/sniffer/stories/stories.hpp"
#include "tools/sniffer/view/lines.hpp"

namespace gavel::sniffer {

std::optional<StoryKind> story_kind_of(std::string_view name) {
  if (name == "election") return StoryKind::election;
  if (name == "recovery") return StoryKind::recovery;
  if (name == "bid") return StoryKind::bid;
  if (name == "all") return StoryKind::all;
  return std::nullopt;
}
std::optional<LadderFormat> ladder_format_of(std::string_view name) {
  if (name == "text") return LadderFormat::text;
  if (name == "mermaid") return LadderFormat::mermaid;
  if (name == "svg") return LadderFormat::svg;
  return std::nullopt;
}

std::vector<Actor> actors_of(const Story& story, const Names& names) {
  std::set<Actor> found;
  for (const auto& step : story.steps) {
    found.insert(step.from);
    if (step.shape == Step::Shape::arrow) found.insert(step.to);
  }
  std::vector<Actor> actors(found.begin(), found.end());
  const auto place = [&](const Actor& actor) {
    const auto name = names.node(actor.uid);
    const auto in_ring = std::find(story.ring.begin(), story.ring.end(), actor.uid) - story.ring.begin();
    return std::tuple(actor.node, in_ring, name.size(), name);  // n2 before n10
  };
  std::stable_sort(actors.begin(), actors.end(),
                   [&place](const Actor& a, const Actor& b) { return place(a) < place(b); });
  return actors;
}
std::vector<Actor> reached_by(const Step& cast, const Story& story, const std::vector<Actor>& actors) {
  std::vector<Actor> reached;
  std::copy_if(actors.begin(), actors.end(), std::back_inserter(reached),
               [&](const Actor& actor) { return actor.node && actor != cast.from && !story.gone.contains(actor); });
  return reached;
}
std::size_t last_step_of(const Actor& actor, const Story& story) {
  const auto last = story.steps.empty() ? 0 : story.steps.size() - 1;
  if (!story.gone.contains(actor)) return last;
  for (std::size_t i = last; i > 0; --i)
    if (story.steps[i].from == actor || story.steps[i].to == actor) return i;
  return 0;
}
std::string name_of(const Actor& actor, const Names& names) { return actor.node ? names.node(actor.uid) : "client"; }

std::string since_start(const Story& story, const Step& step) {
  char text[32];
  std::snprintf(text, sizeof text, "%+.3f", static_cast<double>((step.at - story.steps.front().at).count()) / 1000);
  return text;
}
std::string label_of(const Step& step) {
  return step.label + (step.times > 1 ? " ×" + std::to_string(step.times) : "");
}

namespace {

std::unique_ptr<StoryFinder> finder_of(const LadderOptions& options, const Names& names) {
  switch (options.story) {
    case StoryKind::election:
      return find_election(names);
    case StoryKind::recovery:
      return find_recovery(names);
    case StoryKind::bid:
      return find_bid(names, options.picks);
    case StoryKind::all:
      break;
  }
  return find_all(names);
}

/// One story of the kind, and several.
std::pair<std::string, std::string> words_for(StoryKind story) {
  switch (story) {
    case StoryKind::election:
      return {"election", "elections"};
    case StoryKind::recovery:
      return {"recovery", "recoveries"};
    case StoryKind::bid:
      return {"request", "requests"};
    case StoryKind::all:
      break;
  }
  return {"diagram", "diagrams"};
}

class Ladder : public View {
 public:
  Ladder(std::ostream& out, const Names& names, LadderOptions options)
      : out_(out), names_(names), options_(std::move(options)), finder_(finder_of(options_, names)) {}

  void show(const Seen& seen) override {
    if (done_) return;
    finder_->take(seen);
    tell_whole();
  }
  void tick(WallTime now) override {
    if (done_) return;
    finder_->tick(now);
    tell_whole();
  }
  bool done() const override { return done_; }
  void end() override {
    for (auto story = finder_->story(); !done_ && !story.steps.empty(); story = finder_->story()) {
      tell(story);
      finder_->go_on();
    }
    done_ = true;
  }
  bool told_anything() const override { return told_ > 0; }
  std::string shown() const override {
    const auto& [one, many] = words_for(options_.story);
    return std::to_string(told_) + " " + (told_ == 1 ? one : many);
  }

 private:
  void tell_whole() {
    for (; !done_ && finder_->whole(); finder_->go_on()) tell(finder_->story());
  }
  void tell(const Story& story) {
    if (story.steps.empty()) return;
    ++count_;
    if (options_.list)
      list(story);
    else if (count_ == options_.nth)
      draw(story);
    else
      return;
    ++told_;
    out_.flush();
  }

  void list(const Story& story) {
    const auto last = std::find_if(story.steps.rbegin(), story.steps.rend(), [](const Step& step) { return step.key; });
    const auto took = (last == story.steps.rend() ? story.steps.back() : *last).at - story.steps.front().at;
    if (options_.jsonl) {
      const nlohmann::ordered_json row{{"nth", count_},
                                       {"time", shown_moment(story.steps.front().at)},
                                       {"duration_us", took.count()},
                                       {"title", story.title},
                                       {"since", story.since.empty() ? nullptr : nlohmann::ordered_json(story.since)}};
      out_ << row.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) << '\n';
      return;
    }
    char text[64];
    std::snprintf(text, sizeof text, "%5llu  %s  %10.3f ms  ", static_cast<unsigned long long>(count_),
                  shown_time(story.steps.front().at).c_str(), static_cast<double>(took.count()) / 1000);
    out_ << text << story.title << (story.since.empty() ? "" : ", since ") << story.since << '\n';
  }

  void draw(const Story& story) {
    done_ = true;
    switch (options_.format) {
      case LadderFormat::text:
        out_ << draw_text(story, names_, options_.width, options_.colour);
        break;
      case LadderFormat::mermaid:
        out_ << draw_mermaid(story, names_);
        break;
      case LadderFormat::svg:
        out_ << draw_svg(story, names_);
        break;
    }
  }

  std::ostream& out_;
  const Names& names_;
  const LadderOptions options_;
  std::unique_ptr<StoryFinder> finder_;
  std::uint64_t count_ = 0;  ///< stories so far
  bool done_ = false;
  std::uint64_t told_ = 0;  ///< of them, drawn or listed
};

}  // namespace

std::unique_ptr<View> make_ladder(std::ostream& out, const Names& names, LadderOptions options) {
  return std::make_unique<Ladder>(out, names, std::move(options));
}

}  // namespace gavel::sniffer
