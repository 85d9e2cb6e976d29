// A recovery: one member asks for what it misses (batches, entries, a snapshot) until it has caught up. The first
// member that asks is followed; its story ends when it has what it asked for and asks no more for a while. An answer
// may be heard before its question, and is told after it.
#include <algorithm>
#include <deque>
#include <map>
#include <optional>

#include "common/base/print.hpp"
#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/stories/causes.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kQuiet = std::chrono::milliseconds(300);
constexpr Duration kRecoveryGivesUp = std::chrono::seconds(30);
/// Answers that are remembered for a question that may come.
constexpr std::size_t kEarlyAnswers = 16;
constexpr Duration kEarlier = std::chrono::milliseconds(5);

class RecoveryStory : public StoryFinder {
 public:
  explicit RecoveryStory(const Names& names) : names_(names) {}

  void take(const Seen& seen) override {
    if (whole_ || !seen.group) return;
    if (const auto* ack = seen.as<wire::Ack>()) return on_ack(seen, *ack);
    if (const auto* order = seen.as<wire::Order>()) {
      if (seen.group == group_) newest_ = std::max(newest_, order->previous + order->entries.size());
      return;
    }
    if (seen.lane != Lane::unicast || !seen.to) return;
    if (const auto* missing = seen.as<wire::Missing>())
      asks(seen, "requests batches " +
                     shown_batch(wire::BatchRef{missing->publisher, missing->incarnation, missing->from}, names_) +
                     ".." + print(missing->to));
    else if (const auto* fetch = seen.as<wire::Fetch>(); fetch && !fetch->recovery)
      asks(seen, fetch->from ? "fetches log from " + print(fetch->from) : "fetches a snapshot");
    else if (const auto* more = seen.as<wire::SnapshotFetch>(); more && !more->recovery)
      asks(seen, "fetches the next chunk");
    else if (group_)
      answers(seen);
    else
      remember(seen);
  }
  void tick(WallTime now) override {
    if (!group_) return;
    if (answered_ && now - last_ > kQuiet) whole_ = true;
    if (!whole_ && now - last_ > kRecoveryGivesUp) go_on();
  }
  bool whole() const override { return whole_; }
  void go_on() override {
    group_ = {};
    who_ = {};
    brought_ = newest_ = {};
    answered_ = caught_up_ = asks_ = whole_ = false;
    told_.clear();
    ranks_.clear();
    left_out_ = 0;
  }
  Story story() const override {
    Story story;
    story.left_out = left_out_;
    for (auto& told : in_order_of_cause(told_)) story.add(std::move(told.step));
    if (group_)
      story.title = "recovery of " + names_.node(who_) + " in " + names_.group(group_) +
                    (caught_up_ || !brought_ ? "" : " (incomplete)");
    return story;
  }

 private:
  void tell(Told::Kind kind, Step step) {
    Told told;
    told.kind = kind;
    told.rank = ++ranks_[{kind, kind == Told::Kind::question ? step.to.uid : step.from.uid}];
    told.step = std::move(step);
    if (told_.size() < Story::kSteps)
      told_.push_back(std::move(told));
    else
      ++left_out_;
  }
  void tell(Told::Kind kind, const Seen& seen, std::string label) {
    tell(kind, {seen.at, Step::Shape::arrow, {true, seen.from}, {true, seen.to}, std::move(label), 1, false});
  }

  void remember(const Seen& seen) {
    if (seen.kind != wire::Repair::kKind && seen.kind != wire::Entries::kKind &&
        seen.kind != wire::SnapshotChunk::kKind)
      return;
    early_.push_back(seen);
    if (early_.size() > kEarlyAnswers) early_.pop_front();
  }

  void asks(const Seen& seen, std::string label) {
    const bool first = !group_;
    if (first) {
      group_ = seen.group;
      who_ = seen.from;
    }
    if (seen.group != group_ || seen.from != who_) return;
    last_ = seen.at;
    asks_ = true;
    tell(Told::Kind::question, seen, std::move(label));
    if (!first) return;
    for (const auto& early : std::exchange(early_, {}))
      if (seen.at - early.at <= kEarlier) answers(early);
  }

  void answers(const Seen& seen) {
    if (seen.group != group_ || seen.to != who_) return;
    std::string label;
    if (const auto* repair = seen.as<wire::Repair>()) {
      label = std::to_string(repair->batches.size()) + (repair->batches.size() == 1 ? " batch" : " batches");
    } else if (const auto* entries = seen.as<wire::Entries>(); entries && !entries->recovery) {
      if (!asks_) return;  // what follows comes to it as to the others
      const auto upto = entries->previous + entries->entries.size();
      label = entries->entries.empty() ? "no more entries"
                                       : "entries " + print(entries->previous.next()) + ".." + print(upto);
      brought_ = std::max(brought_, upto);
    } else if (const auto* chunk = seen.as<wire::SnapshotChunk>(); chunk && !chunk->recovery) {
      label = "snapshot at " + print(chunk->slot) + ", " + std::to_string(chunk->size) + " bytes";
      brought_ = std::max(brought_, chunk->slot);
    } else if (seen.kind == wire::Entries::kKind || seen.kind == wire::SnapshotChunk::kKind) {
      label = seen.type + ", " + std::to_string(seen.size) + " bytes";  // too large for the tap
    } else {
      return;
    }
    last_ = std::max(last_, seen.at);
    answered_ = true;
    tell(Told::Kind::answer, seen, std::move(label));
  }

  void on_ack(const Seen& seen, const wire::Ack& ack) {
    if (seen.group != group_) return;
    if (seen.from != who_) {
      newest_ = std::max(newest_, ack.durable);
      return;
    }
    if (!brought_ || ack.durable < brought_) return;
    asks_ = false;
    if (caught_up_) return;
    caught_up_ = true;
    const auto shape = seen.to ? Step::Shape::arrow : Step::Shape::cast;
    Step step{seen.at, shape, {true, seen.from}, {true, seen.to}, "ack " + print(ack.durable), 1, true};
    step.label += ack.durable >= newest_ ? ": caught up" : " of " + print(newest_);
    tell(Told::Kind::ack, std::move(step));
  }

  const Names& names_;
  GroupId group_;
  Uid who_;
  WallTime last_;
  Slot brought_;
  Slot newest_;
  bool answered_ = false;
  bool caught_up_ = false;
  bool asks_ = false;  ///< for something that it has not got
  bool whole_ = false;
  std::vector<Told> told_;
  std::map<std::pair<Told::Kind, Uid>, std::uint64_t> ranks_;  ///< by the other one
  std::uint64_t left_out_ = 0;
  std::deque<Seen> early_;
};

}  // namespace

std::unique_ptr<StoryFinder> find_recovery(const Names& names) { return std::make_unique<RecoveryStory>(names); }

}  // namespace gavel::sniffer
