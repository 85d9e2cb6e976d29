#include "tools/sniffer/screen/tables.hpp"

#include <algorithm>

#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/rows/row_text.hpp"
#include "tools/sniffer/screen/message_text.hpp"
#include "tools/sniffer/stories/ladder_draw.hpp"

namespace gavel::sniffer {
namespace {

using screen::Ink;

constexpr std::size_t kWidestCell = 30;

/// Adds the heading, and pads the spans below it into columns. The last column has no limit.
ScreenLines in_columns(const std::vector<std::string>& headings, ScreenLines rows, std::size_t widest = kWidestCell) {
  rows.emplace(rows.begin());
  for (const std::string& heading : headings) rows.front().add(heading, Ink::strong);
  for (std::size_t column = 0; column + 1 < headings.size(); ++column) {
    std::size_t width = 0;
    for (const auto& row : rows) width = std::max(width, screen::width_of(row.spans[column].text));
    for (auto& row : rows) row.spans[column].text = screen::fit(row.spans[column].text, std::min(width, widest)) + "  ";
  }
  return rows;
}

/// The items that fit below a heading, and above a line about the rest.
template <class Item, class Rank>
std::vector<const Item*> most_urgent(const std::vector<Item>& items, std::size_t rows, Rank urgency) {
  std::vector<std::pair<int, const Item*>> ranked;
  for (const Item& item : items) ranked.emplace_back(-urgency(item), &item);
  std::sort(ranked.begin(), ranked.end());
  if (items.size() >= rows) ranked.resize(std::max<std::size_t>(rows, 2) - 2);
  std::vector<const Item*> kept;
  for (const auto& item : ranked) kept.push_back(item.second);
  std::sort(kept.begin(), kept.end());
  return kept;
}

void mention_omitted(ScreenLines& table, std::size_t omitted, const char* key) {
  if (omitted > 0)
    table.push_back(screen::line("and " + std::to_string(omitted) + " more (press " + key + ")", Ink::faint));
}

/// On a narrow screen, default names lose their prefix: "node-7df5a8" becomes "7df5a8".
std::string with_short_names(std::string text, std::size_t columns) {
  constexpr std::size_t kColumnsForFullNames = 150;
  constexpr std::string_view kPrefix = "node-";
  constexpr std::size_t kShortestNameSuffix = 4;
  if (columns >= kColumnsForFullNames) return text;
  for (std::size_t at = text.find(kPrefix); at != std::string::npos; at = text.find(kPrefix, at + 1)) {
    const std::size_t start = at + kPrefix.size();
    const std::string digits = text.substr(start, text.find(' ', start) - start);
    const bool starts_name = at == 0 || text[at - 1] == ' ' || text[at - 1] == '.';
    if (starts_name && digits.size() >= kShortestNameSuffix &&
        digits.find_first_not_of("0123456789abcdef") == std::string::npos)
      text.erase(at, kPrefix.size());
  }
  return text;
}

std::string spaced(const NameSet& names) {
  return names.empty() ? "-" : cli::joined({names.begin(), names.end()}, " ");
}
std::string lag_of(const ReplicaState& replica) { return replica.lag ? std::to_string(*replica.lag) : "-"; }
std::string delay_of(const ReplicaState& replica) { return replica.ack_delay ? shown_delay(*replica.ack_delay) : "-"; }
Ink ink_of(const ReplicaState& replica) {
  return replica.silent ? Ink::bad : replica.slow || replica.late_commits ? Ink::warning : Ink::plain;
}

int urgency_of(const GroupState& group) {
  int urgency = group.leader.empty() || group.stalled ? 3 : 0;
  for (const ReplicaState& replica : group.replicas)
    urgency = std::max(urgency, ink_of(replica) != Ink::plain ? 2 : replica.ack_delay ? 1 : 0);
  return urgency;
}

/// Removes the last healthy voter from a row of the table of groups, or else the last voter.
void drop_voter(screen::Line& row) {
  constexpr std::ptrdiff_t kOtherColumns = 3;
  const auto end = row.spans.rend() - kOtherColumns;
  const auto healthy = std::ranges::find(row.spans.rbegin(), end, Ink::plain, &screen::Span::ink);
  row.spans.erase(healthy == end ? row.spans.end() - 1 : std::prev(healthy.base()));
}

/// How many items of a list fit below its heading, and how many newer ones are out of view.
std::pair<std::size_t, std::size_t> list_window(std::size_t items, std::size_t selected, std::size_t lines) {
  const std::size_t visible = std::min(items, std::max<std::size_t>(lines, 1) - 1);
  return {visible, std::min(selected - std::min(selected, visible / 2), items - visible)};
}

/// The usual widths fill 80 columns, so that the columns rarely move. A width of 0 hides a column.
RowWidths request_widths(const std::vector<RowCells>& table, std::size_t columns, std::size_t gap,
                         std::size_t longest_election) {
  namespace column = row_column;
  constexpr std::size_t kRoomyRequest = 32;
  constexpr std::size_t kDefaultNodeName = 11;
  RowWidths needed{};
  RowWidths widths{8, 7, kRoomyRequest, 9, 3, 5, 17, 6, 0};
  for (const RowCells& cells : table)
    for (std::size_t i = 0; i < cells.size(); ++i) {
      needed[i] = std::max(needed[i], screen::width_of(cells[i]));
      widths[i] = std::max(widths[i], needed[i]);
    }
  const auto total = [&] {
    std::size_t sum = 0;
    for (const std::size_t width : widths) sum += width == 0 ? 0 : width + gap;
    return sum - gap;
  };
  const auto shrink = [&](std::size_t cut, std::size_t least) {
    if (total() > columns && widths[cut] > least)
      widths[cut] = least == 0 ? 0 : widths[cut] - std::min(total() - columns, widths[cut] - least);
  };
  // The labels appear if the other columns need to give up little more than their padding and the durations.
  constexpr std::size_t kDefaultLabel = 10;
  constexpr std::size_t kShortRequest = 11;
  const RowWidths usual = widths;
  for (const std::size_t padded : {column::request, column::result, column::group, column::who})
    shrink(padded, needed[padded]);
  shrink(column::client, kDefaultLabel);
  shrink(column::request, std::max(kShortRequest, longest_election));
  shrink(column::took, 0);
  if (needed[column::client] > 0 && total() <= columns) return widths;
  widths = usual;
  widths[column::client] = 0;
  // The least useful space goes first.
  const std::pair<std::size_t, std::size_t> cuts[]{{column::request, std::max<std::size_t>(16, longest_election)},
                                                   {column::result, needed[column::result]},
                                                   {column::group, needed[column::group]},
                                                   {column::request, std::max<std::size_t>(13, longest_election)},
                                                   {column::via, kDefaultNodeName},
                                                   {column::group, 9},
                                                   {column::who, kDefaultNodeName},
                                                   {column::result, 19},
                                                   {column::index, 0},
                                                   {column::took, 0},
                                                   {column::via, 0},
                                                   {column::who, 8},
                                                   {column::request, 13},
                                                   {column::time, 0},
                                                   {column::group, 6},
                                                   {column::result, 8}};
  for (const auto& [cut, least] : cuts) shrink(cut, least);
  if (widths[column::request] < kRoomyRequest) widths[column::request] += columns - std::min(columns, total());
  return widths;
}

constexpr std::string_view kExplanationIndent = "  ";

/// Shortens each result such as "refused (malformed: WHY)" that exceeds `width`, and returns each row's WHY.
std::vector<std::string> take_long_explanations(std::vector<RowCells>& table, std::size_t width) {
  constexpr std::string_view kStart = "refused (malformed: ";
  std::vector<std::string> explanations;
  for (RowCells& cells : table) {
    std::string& result = cells[row_column::result];
    const bool moves = result.starts_with(kStart) && screen::width_of(result) > width;
    explanations.push_back(moves ? result.substr(kStart.size(), result.size() - kStart.size() - 1) : "");
    if (moves) result = "refused (malformed)";
  }
  return explanations;
}

/// The members of a library's group are named by their addresses, which differ at the end.
std::string fit_name(std::string_view name, std::size_t columns) {
  if (!name.contains(':') || screen::width_of(name) <= columns) return screen::fit(name, columns);
  return screen::fit("…" + screen::tail(name, columns - 1), columns);
}

screen::Line gap_line(const RequestRow& gap) {
  return screen::line(shown_second(gap.at), Ink::faint).add(" --- gap: " + gap.summary->text + " ---", Ink::warning);
}

void append_explanation(ScreenLines& table, const std::string& explanation, std::size_t columns) {
  for (const std::string& part : screen::wrap("└ " + explanation, columns - kExplanationIndent.size()))
    table.push_back(screen::line(std::string(kExplanationIndent) + part, Ink::bad));
}

}  // namespace

void append_wrapped(ScreenLines& lines, const std::string& text, std::size_t columns, Ink ink) {
  if (text.size() <= columns) return lines.push_back(screen::line(text, ink));
  for (std::string& part : screen::wrap(text, columns)) lines.push_back(screen::line(std::move(part), ink));
}

ScreenLines node_table(const ClusterState& cluster, screen::Size room) {
  const auto nodes = most_urgent(cluster.nodes, room.rows, [&cluster](const NodeState& node) {
    return static_cast<int>(node.silent || node.loses_messages ? cluster.nodes.size() : node.misses.size());
  });
  const bool has_room = room.rows > 4 * nodes.size();
  const std::size_t width = std::max(kWidestCell, room.columns / 3);
  ScreenLines rows;
  for (const NodeState* node : nodes) {
    const auto cell = [&](const NameSet& peers, std::size_t columns) {
      const std::string text = node->silent ? "?" : with_short_names(spaced(peers), room.columns);
      return has_room ? screen::wrap(text, columns) : std::vector{text};
    };
    const auto received = cell(node->receives_from, width);
    const auto missed = cell(node->misses, 2 * width / 3);
    for (std::size_t i = 0; i < std::max(received.size(), missed.size()); ++i)
      rows.push_back(screen::line(i > 0 ? "" : node->name)
                         .add(i > 0                  ? ""
                              : node->silent         ? "silent"
                              : node->loses_messages ? "lossy"
                                                     : "up",
                              node->silent           ? Ink::bad
                              : node->loses_messages ? Ink::warning
                                                     : Ink::good)
                         .add(i > 0 ? "" : screen::fit_right(std::to_string(node->messages_per_second), 6))
                         .add(i < received.size() ? received[i] : "")
                         .add(i < missed.size() ? missed[i] : "", node->misses.empty() ? Ink::plain : Ink::bad));
  }
  auto table =
      in_columns({"NODE", "STATE ", " MSG/S", "RECEIVES FROM", "DOES NOT RECEIVE FROM"}, std::move(rows), width);
  mention_omitted(table, cluster.nodes.size() - nodes.size(), "n");
  return table;
}

ScreenLines group_table(const ClusterState& cluster, screen::Size room) {
  const auto groups = most_urgent(cluster.groups, room.rows, urgency_of);
  ScreenLines rows;
  for (const GroupState* group : groups) {
    const bool led = !group->leader.empty();
    rows.push_back(screen::line(group->name)
                       .add(led ? group->leader : "none", led ? Ink::plain : Ink::bad)
                       .add(with_short_names(group->term, room.columns)));
    for (const ReplicaState& replica : group->replicas) {
      const std::string name = with_short_names(replica.node, room.columns);
      std::string text = name + " " + (replica.silent ? "silent" : lag_of(replica) + "/" + delay_of(replica));
      text.resize(std::max(text.size() + 1, name.size() + 9), ' ');
      if (replica.voter) rows.back().add(text, ink_of(replica));
    }
  }
  auto table = in_columns({"GROUP", "LEADER", "TERM", "VOTERS: LAG/ACK DELAY"}, std::move(rows), room.columns / 5);
  for (screen::Line& row : table) {
    if (screen::width_of(row.text()) <= room.columns + 1) continue;
    for (std::size_t voter = 3; voter < row.spans.size(); ++voter)
      while (row.spans[voter].text.ends_with("  ")) row.spans[voter].text.pop_back();
    if (screen::width_of(row.text()) <= room.columns + 1 || row.spans.size() <= 4) continue;
    while (row.spans.size() > 4 && screen::width_of(row.text()) >= room.columns) drop_voter(row);
    row.add("…");
  }
  mention_omitted(table, cluster.groups.size() - groups.size(), "g");
  return table;
}

ScreenLines replica_table(const ClusterState& cluster) {
  ScreenLines rows;
  for (const GroupState& group : cluster.groups)
    for (const ReplicaState& replica : group.replicas) {
      const Ink ink = ink_of(replica);
      rows.push_back(screen::line(group.name)
                         .add(group.term)
                         .add(replica.node)
                         .add(replica.node == group.leader ? "leader"
                              : replica.voter              ? "voter"
                                                           : "learner")
                         .add(lag_of(replica))
                         .add(delay_of(replica))
                         .add(replica.silent      ? "silent"
                              : ink == Ink::plain ? "up"
                                                  : "slow",
                              ink));
    }
  return in_columns({"GROUP", "TERM", "NODE", "ROLE", "LAG", "ACK DELAY", "STATE"}, std::move(rows));
}

ScreenLines request_table(const ScreenState& state, screen::Size room) {
  constexpr std::size_t kWideScreen = 90;
  const auto& rows = state.rows();
  const std::size_t selected = state.choices().selected;
  const auto [visible, below] = list_window(rows.size(), selected, room.rows);
  const std::size_t first = rows.size() - below - visible;
  std::vector<RowCells> cells{row_headings()};
  std::size_t longest_election = 0;
  for (std::size_t i = first; i < first + visible; ++i) {
    cells.push_back(rows[i]->kind == RequestRow::Kind::gap ? RowCells{} : cells_of(*rows[i], state.names()));
    if (rows[i]->kind == RequestRow::Kind::election || !rows[i]->outcome.empty())
      longest_election = std::max(longest_election, screen::width_of(cells.back()[row_column::request]));
  }
  const auto has_label = [](const RowCells& row) { return !row[row_column::client].empty(); };
  if (std::none_of(cells.begin() + 1, cells.end(), has_label)) cells.front()[row_column::client].clear();
  const std::size_t gap = room.columns < kWideScreen ? 1 : 2;
  RowWidths widths = request_widths(cells, room.columns, gap, longest_election);
  const std::vector<std::string> explanations = take_long_explanations(cells, widths[row_column::result]);
  widths = request_widths(cells, room.columns, gap, longest_election);
  ScreenLines table;
  std::size_t selected_line = 0;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const bool is_selected = i > 0 && first + i + selected == rows.size();
    if (is_selected) selected_line = table.size();
    screen::Line& line = table.emplace_back();
    for (std::size_t column = 0; column < widths.size(); ++column) {
      if (widths[column] == 0) continue;
      const auto fit = row_column::is_numeric(column)                           ? screen::fit_right
                       : column == row_column::who || column == row_column::via ? fit_name
                                                                                : screen::fit;
      line.add(std::string(line.spans.empty() ? 0 : gap, ' ') + fit(cells[i][column], widths[column]),
               i == 0 ? Ink::strong : ink_of_cell(*rows[first + i - 1], column));
    }
    if (i > 0 && rows[first + i - 1]->kind == RequestRow::Kind::gap) line = gap_line(*rows[first + i - 1]);
    line.highlighted = state.is_paused() && is_selected;
    if (!explanations[i].empty()) append_explanation(table, explanations[i], room.columns);
  }
  // Explanations take the lines of older rows, but never that of the selected one.
  for (; selected_line > 1 && (table.size() > room.rows || table[1].text().starts_with(kExplanationIndent));
       --selected_line)
    table.erase(table.begin() + 1);
  table.resize(std::min(table.size(), room.rows));
  if (rows.empty())
    table.push_back(screen::line(state.choices().filter.empty()
                                     ? "No requests so far. Press h to include reads, or m for the messages."
                                     : "No row matches the filter. Press / to change it, or m for the messages.",
                                 Ink::faint));
  return table;
}

ScreenLines message_table(const ScreenState& state, screen::Size room) {
  const auto& messages = state.messages();
  const std::size_t selected = state.choices().selected;
  const auto [visible, below] = list_window(messages.size(), selected, room.rows);
  ScreenLines rows;
  for (std::size_t age = below + visible; age-- > below;) {
    const Seen& seen = *messages[messages.size() - 1 - age];
    const Ink ink = !seen.fault.empty()        ? Ink::bad
                    : is_routine(seen)         ? Ink::faint
                    : seen.lane == Lane::batch ? Ink::good
                                               : Ink::plain;
    rows.push_back(screen::line(shown_time(seen.at).substr(0, 12), Ink::faint)
                       .add(with_short_names(route_of(seen, state.names()), room.columns))
                       .add(type_name_of(seen), ink)
                       .add(state.names().group(seen.group))
                       .add(words_for(seen, state.names()), ink));
    rows.back().highlighted = state.is_paused() && age == selected;
  }
  auto table =
      in_columns({"TIME (UTC)  ", "ROUTE      ", "TYPE  ", "GROUP    ", "SUMMARY"}, std::move(rows), room.columns / 5);
  if (messages.empty())
    table.push_back(screen::line(state.choices().filter.empty()
                                     ? "No requests so far. Press h to show heartbeats."
                                     : "No message matches the filter. Press / to change it.",
                                 Ink::faint));
  return table;
}

ScreenLines hop_table(const RequestWay& way, const Names& names) {
  const auto hops = way.hops();
  ScreenLines rows;
  for (const Hop& hop : hops) {
    const bool decisive = hop.kind == Hop::Kind::commit || hop.kind == Hop::Kind::answer;
    const std::string route = name_of(hop.from, names) + " → " + (hop.to == Actor{} ? "all" : name_of(hop.to, names));
    rows.push_back(screen::line(screen::fit_right("+" + shown_delay(hop.at - hops.front().at), 7))
                       .add(hop.is_message() ? route : "")
                       .add(hop.text + (hop.again ? " (retry)" : ""), hop.again || hop.refused ? Ink::warning
                                                                      : decisive               ? Ink::good
                                                                                               : Ink::plain));
  }
  return in_columns({"   TIME", "ROUTE", "STEP"}, std::move(rows));
}

}  // namespace gavel::sniffer
