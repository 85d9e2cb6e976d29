#include "tools/sniffer/screen/logs_page.hpp"

#include <algorithm>
#include <format>

#include "common/wire/describe.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

using screen::Ink;

class LogsDrawing {
 public:
  LogsDrawing(const GroupState& group, const ReplicaLogs& logs, const Names& names, std::size_t columns)
      : logs_(logs), names_(names), columns_(columns) {
    for (const ReplicaState& voter : group.replicas) {
      const Replica* log = logs.replicas().contains(voter.uid) ? &logs.replicas().at(voter.uid) : nullptr;
      // A group soon removes a voter that is cut off. Its conflicting entries stay in view.
      if (!voter.voter && !(log && logs_.first_conflict(*log))) continue;
      voters_.emplace_back(&voter, log);
      name_width_ = std::max(name_width_, screen::width_of(voter.node));
      if (log == nullptr) continue;
      newest_ = std::max(newest_, log->last);
      cell_width_ = std::max(cell_width_, std::format("[{}?] ", log->source.round).size());
    }
    number_width_ = std::max(number_width_, std::to_string(newest_.value).size());
    cell_width_ = std::max(cell_width_, std::to_string(newest_.value).size() + 2);
    choose_indexes();
  }

  ScreenLines lines() {
    ScreenLines lines{row(left("NODE", "ROLE", "STORED", "COMMIT"), Ink::strong, [](Slot index) {
      return screen::Span{std::format(" {}", index.value), Ink::strong};
    })};
    for (const auto& [voter, log] : voters_) lines.push_back(voter_row(*voter, log));
    const Slot commit = logs_.commit();
    const std::string committed = std::format("committed up to {}", commit.value);
    lines.push_back(row(committed.size() < left_width() ? committed : "committed", Ink::good, [&](Slot index) {
      return screen::Span{index > commit ? "" : index == commit ? "===|" : std::string(cell_width_, '='), Ink::good};
    }));
    add_notes(lines);
    std::vector<std::string> terms;
    for (const wire::Term& term : terms_) terms.push_back(shown_term(term, names_));
    append_wrapped(lines, "[2] term 2, committed   (2) stored, not committed   <2> not acknowledged", columns_,
                   Ink::faint);
    append_wrapped(
        lines,
        "? known only from a heartbeat   * replaced" + (terms.empty() ? "" : "   Terms: " + cli::joined(terms, " ")),
        columns_, Ink::faint);
    if (has_doubtful_entry_)
      append_wrapped(lines, "{2} stored, but the sniffer cannot tell whether it is committed", columns_, Ink::faint);
    return lines;
  }

 private:
  using Replica = ReplicaLogs::Replica;
  static constexpr std::string_view kOmitted = "… ";

  std::string left(const std::string& node, const std::string& role, const std::string& stored,
                   const std::string& commit) const {
    constexpr std::size_t kColumnsForNumbers = 60;
    const std::string name = screen::fit(node, std::min(name_width_, columns_ / 3));
    if (columns_ < kColumnsForNumbers) return std::format("{} {:9} ", name, role);
    return std::format("{0}  {1:10} {2:>{4}} {3:>{4}}  ", name, role, stored, commit, number_width_);
  }
  std::size_t left_width() const { return screen::width_of(left("", "", "", "")); }

  /// The newest entries would soon push a conflict out of view, so conflicts and the ends of the logs come first.
  void choose_indexes() {
    const auto add = [this](Slot index) {
      if (!index || index > newest_ || !indexes_.insert(index).second) return true;
      const auto omissions = std::ranges::count_if(indexes_, [this](Slot one) { return follows_omission(one); });
      if (left_width() + indexes_.size() * cell_width_ + 2 * static_cast<std::size_t>(omissions) <= columns_)
        return true;
      indexes_.erase(index);
      return false;
    };
    add(newest_);
    std::vector<Slot> conflicts;
    for (const auto& [voter, log] : voters_)
      if (const Slot stale = log ? logs_.first_conflict(*log) : Slot{}) conflicts.push_back(stale);
    if (!logs_.replacements().empty()) conflicts.push_back(logs_.replacements().back().indexes.first);
    for (const Slot index : conflicts) add(index);
    for (const auto& [voter, log] : voters_)
      if (log) add(log->last);
    add(logs_.commit());
    for (const Slot index : conflicts) add(index.prev());
    for (Slot index = newest_; index && add(index);) index = index.prev();
  }
  bool follows_omission(Slot index) const { return index != *indexes_.begin() && !indexes_.contains(index.prev()); }

  screen::Line row(const std::string& start, Ink ink, const std::function<screen::Span(Slot)>& cell_at) const {
    screen::Line line = screen::line(screen::fit(start, left_width()), ink);
    for (const Slot index : indexes_) {
      const screen::Span cell = cell_at(index);
      if (follows_omission(index)) line.add(cell.text.empty() ? "  " : std::string(kOmitted), Ink::faint);
      line.add(screen::fit(cell.text, cell_width_), cell.ink);
    }
    return line;
  }

  screen::Line voter_row(const ReplicaState& voter, const Replica* log) {
    if (log == nullptr) return screen::line(left(voter.node, "silent", "?", "?"), Ink::bad);
    const bool is_lost = log->role == wire::Role::follower && !log->has_leader;
    const std::string role = voter.silent   ? "silent"
                             : !voter.voter ? "removed"
                             : is_lost      ? "no leader"
                                            : wire::shown(log->role);
    return row(left(voter.node, role, std::to_string(std::min(log->stored, log->last).value),
                    std::to_string(log->commit.value)),
               voter.silent || is_lost ? Ink::bad : Ink::plain,
               [&](Slot index) { return index > log->last ? screen::Span{} : cell(voter.uid, *log, index); });
  }

  screen::Span cell(Uid node, const Replica& log, Slot index) {
    const ReplicaLogs::Entry entry = logs_.entry(log, index);
    if (entry.term) terms_.insert(entry.term);
    const bool is_replaced = std::ranges::any_of(logs_.replacements(), [&](const ReplicaLogs::Replacement& one) {
      return one.node == node && one.indexes.first <= index && index <= one.indexes.last;
    });
    const std::string text = (entry.term ? std::to_string(entry.term.round) : "") + (!entry.was_seen ? "?"
                                                                                     : is_replaced   ? "*"
                                                                                                     : "");
    if (index > log.stored) return {"<" + text + ">", Ink::faint};
    if (logs_.is_committed(log, index)) return {"[" + text + "]", is_replaced ? Ink::strong : Ink::plain};
    const Slot conflict = logs_.first_conflict(log);
    if (index > logs_.commit() || (conflict && index >= conflict)) return {"(" + text + ")", Ink::warning};
    has_doubtful_entry_ = true;
    return {"{" + text + "}", Ink::faint};
  }

  void add_notes(ScreenLines& lines) const {
    const auto entries = [](Slots indexes) {
      return (indexes.first == indexes.last ? "entry " : "entries ") + shown_slots(indexes);
    };
    for (const auto& [voter, log] : voters_)
      if (const Slot stale = log ? logs_.first_conflict(*log) : Slot{})
        append_wrapped(lines,
                       std::format("{} has {} of term {}, which the group has not committed.", voter->node,
                                   entries({stale, log->last}), shown_term(logs_.entry(*log, stale).term, names_)),
                       columns_, Ink::warning);
    for (const auto& one : logs_.replacements())
      append_wrapped(
          lines,
          std::format("{} {} replaced {}: term {} became term {}.", shown_second(one.at), names_.node(one.node),
                      entries(one.indexes), shown_term(one.before, names_), shown_term(one.after, names_)),
          columns_);
  }

  const ReplicaLogs& logs_;
  const Names& names_;
  std::size_t columns_;
  /// A voter has no log if the sniffer has seen none of its heartbeats.
  std::vector<std::pair<const ReplicaState*, const Replica*>> voters_;
  Slot newest_;
  std::set<Slot> indexes_;
  std::set<wire::Term> terms_;
  std::size_t name_width_ = std::string_view("NODE").size();
  std::size_t number_width_ = std::string_view("STORED").size();
  std::size_t cell_width_ = 0;
  bool has_doubtful_entry_ = false;
};

}  // namespace

ScreenLines logs_page(const ScreenState& state, std::size_t columns) {
  const GroupState* group = state.logs_group();
  const ReplicaLogs* logs = group ? state.diagnosis().logs_of(group->id) : nullptr;
  if (logs == nullptr) return {screen::line("LOGS", Ink::strong), screen::line("No group has sent a heartbeat.")};
  const auto& groups = state.diagnosis().state().groups;
  ScreenLines lines = LogsDrawing(*group, *logs, state.names(), columns).lines();
  const std::string leader = group->leader.empty() ? "no leader" : "term " + group->term;
  lines.insert(lines.begin(), screen::line(std::format("LOGS of {}, {} (group {} of {})", group->name, leader,
                                                       group - groups.data() + 1, groups.size()),
                                           Ink::strong));
  return lines;
}

}  // namespace gavel::sniffer
