#include "tools/sniffer/screen/drawing.hpp"

#include <algorithm>
#include <format>
#include <sstream>

#include "tools/sniffer/rows/row_text.hpp"
#include "tools/sniffer/screen/logs_page.hpp"
#include "tools/sniffer/screen/tables.hpp"
#include "tools/sniffer/stories/ladder_draw.hpp"

namespace gavel::sniffer {
namespace {

using screen::Ink;

constexpr screen::Size kSmallestScreen{40, 7};
/// A lower screen gives its title bar and its blank line to the list.
constexpr std::size_t kRowsForTitle = 16;

constexpr std::string_view kLastKeys = "? keys  q quit";

constexpr const char* kKeyHelp = R"(KEYS
Up Down, k j   Select a row, or scroll. PgUp, PgDn and Home move further.
Enter          Open the row's trace or election, or the message's fields
Esc            Go back, resume, or clear the filter
c              Show only the selected row's client, with its reads and watches
l              Draw the logs of a group's voters. Left and Right: other groups.
e              Draw the last failover. Left and Right show all elections.
s              Step through that election, one message at a time
w              Save the latest messages as a recording
m              Switch between the requests and the messages
/              Filter by words or keys, as in: refused or (type=Bid node=n2)
h              Show or hide reads, connections, events and heartbeats
Space, p, End  Pause or resume the list. End returns to the newest row.
f              Follow the selected request, or else the latest listed bid
d              List the current and earlier faults
r, n, g        Show only the requests, the nodes or the groups
?, q           Show this help, quit

CLIENT         The public label of the program that sent the request
VIA, INDEX     The node that the client called last, and the log index
RESULT         "answered" means that the bus does not show the verdict
RECEIVES FROM  The peers that a node lists in its heartbeats
TERM           3.n2 is election round 3, which n2 won
LAG            The log entries that a replica has not acknowledged
ACK DELAY      The median time from a log entry to the replica's ack)";

void append_lines(ScreenLines& lines, const ScreenLines& more) { lines.insert(lines.end(), more.begin(), more.end()); }

ScreenLines titled_text(const std::string& text) {
  ScreenLines lines;
  std::istringstream in(text);
  for (std::string row; std::getline(in, row);)
    lines.push_back(screen::line(row, lines.empty() ? Ink::strong : Ink::plain));
  return lines;
}

screen::Line status_bar(const std::string& start, const std::string& end, std::size_t columns) {
  return {{{screen::fit(" " + start, columns - std::min(columns, end.size() + 2)) + " " + end}}, true};
}

/// The diagnosis, in at most `room.rows` lines.
ScreenLines diagnosis_lines(const ScreenState& state, screen::Size room) {
  const Diagnosis& diagnosis = state.diagnosis();
  ScreenLines lines;
  if (!diagnosis.current().empty())
    append_wrapped(lines, "FAULT: " + diagnosis.sentence(), room.columns, Ink::bad);
  else if (diagnosis.is_conclusive())
    append_wrapped(lines, "OK: " + diagnosis.sentence(), room.columns, Ink::good);
  else
    append_wrapped(lines,
                   state.has_ended() ? "There are too few heartbeats for a diagnosis." : "Listening for heartbeats...",
                   room.columns);
  if (lines.size() > room.rows) {
    const std::string more = " and more (press d)";
    lines.resize(room.rows);
    lines.back() =
        screen::line(screen::wrap(lines.back().text(), room.columns - more.size() - 1).front() + "…" + more, Ink::bad);
  } else if (diagnosis.state().behind && lines.size() < room.rows) {
    lines.push_back(screen::line(kBehindNote, Ink::warning));
  }
  return lines;
}

/// What affects the sniffer's view, but is no fault of the cluster.
std::vector<std::string> reception_notes(const ScreenState& state) {
  std::vector<std::string> notes;
  if (const RequestRow* gap = state.last_gap())
    notes.push_back("The sniffer last missed messages at " + shown_second(gap->last_at) + ", so rows may be missing.");
  if (const std::string neighbour = state.neighbour(); !neighbour.empty())
    notes.push_back("Notice: ignoring another cluster, " + neighbour + ".");
  return notes;
}

ScreenLines screen_header(const ScreenState& state, const std::string& source, screen::Size size) {
  const std::size_t ended = state.diagnosis().ended().size();
  const std::string earlier = ended == 0 ? "" : cli::plural(ended, "earlier fault") + " (press d)";
  if (size.rows < kRowsForTitle) {
    ScreenLines lines = diagnosis_lines(state, {size.columns, size.rows / 3});
    if (screen::width_of(lines.back().text()) + 2 + earlier.size() <= size.columns)
      lines.back().add("  " + earlier, Ink::faint);
    for (const std::string& note : reception_notes(state))
      if (lines.size() < size.rows / 4) lines.push_back(screen::line(note, Ink::warning));
    return lines;
  }
  const std::string mode = state.is_paused() ? "PAUSED  " : state.has_ended() ? "ended at " : "";
  const std::string& filter = state.choices().filter;
  ScreenLines lines{status_bar("gavel-sniff  " + source + (filter.empty() ? "" : "  filter: " + filter),
                               mode + shown_second(state.diagnosis().state().at) + " UTC", size.columns)};
  append_lines(lines, diagnosis_lines(state, {size.columns, size.rows / 4}));
  if (lines.size() == 2 && !earlier.empty()) lines.push_back(screen::line(earlier, Ink::faint));
  for (const std::string& note : reception_notes(state)) lines.push_back(screen::line(note, Ink::warning));
  if (lines.size() == 2) lines.emplace_back();
  return lines;
}

std::size_t widest_line(const ScreenLines& lines) {
  std::size_t width = 0;
  for (const screen::Line& line : lines) width = std::max(width, screen::width_of(line.text()));
  return width;
}

/// Both tables and a blank line below them, or nothing if they are too wide.
ScreenLines side_by_side(ScreenLines left, const ScreenLines& right, std::size_t columns) {
  constexpr std::size_t kGap = 4;
  const std::size_t start = widest_line(left) + kGap;
  if (start + widest_line(right) > columns) return {};
  left.resize(std::max(left.size(), right.size()) + 1);
  for (std::size_t row = 0; row < right.size(); ++row) {
    left[row].add(std::string(start - screen::width_of(left[row].text()), ' '));
    for (const screen::Span& span : right[row].spans) left[row].add(span.text, span.ink);
  }
  return left;
}

/// The tables that fit above the requests. The groups are the first to appear, because they name the leaders.
ScreenLines overview_tables(const ClusterState& cluster, screen::Size size) {
  constexpr std::size_t kOtherLines = 11;  // The header, the keys, and six requests with their heading.
  constexpr std::size_t kLeastGroupLines = 4;
  constexpr std::size_t kLeastNodeLines = 6;
  if (size.rows <= kOtherLines + kLeastGroupLines + 1) return {};
  if (size.rows > kOtherLines + kLeastNodeLines) {
    const screen::Size room{size.columns, std::max(kLeastNodeLines, size.rows / 3)};
    ScreenLines both = side_by_side(node_table(cluster, room), group_table(cluster, room), size.columns);
    if (!both.empty()) return both;
  }
  ScreenLines groups = group_table(cluster, {size.columns, std::max(kLeastGroupLines, size.rows / 4 - 1)});
  groups.emplace_back();
  const std::size_t left = size.rows - kOtherLines - groups.size() - 1;
  if (left < std::min(kLeastNodeLines, cluster.nodes.size() + 1)) return groups;
  ScreenLines lines = node_table(cluster, {size.columns, std::min(left, std::max(kLeastNodeLines, size.rows / 3))});
  lines.emplace_back();
  append_lines(lines, groups);
  return lines;
}

std::string list_keys(const ScreenState& state, screen::Size size) {
  const bool has_title = size.rows >= kRowsForTitle;
  const Choices& choices = state.choices();
  std::string keys;
  if (!has_title && state.is_paused()) keys += "PAUSED  ";
  if (!has_title && !choices.filter.empty()) keys += "filter: " + choices.filter + "  ";
  keys += state.is_paused() ? "Esc resume" : choices.filter.empty() ? "Up select" : "Esc clear";
  const bool lists_messages = choices.page == Page::messages;
  keys += lists_messages ? "  Enter fields  f follow  / filter  m requests" : "  Enter open  / filter";
  const auto add_if_it_fits = [&](const std::string& more) {
    if (screen::width_of(keys + more) + kLastKeys.size() + 3 <= size.columns) keys += more;
  };
  if (state.is_paused()) add_if_it_fits("  c client");
  for (const char* more : {"  e election", "  l logs"}) add_if_it_fits(more);
  if (!lists_messages) add_if_it_fits("  m messages");
  add_if_it_fits("  w save");
  return keys;
}

std::string page_keys(const ScreenState& state) {
  const Choices& choices = state.choices();
  if (choices.page == Page::logs) return "Esc back  Left, Right other groups  w save";
  if (choices.page != Page::election || state.elections().empty()) return "Esc back";
  if (choices.steps == 0) return "Esc back  Left earlier  Right later  s step";
  return std::format("Esc back  s step {} of {}  w save", choices.steps,
                     state.elections().at(choices.election).steps.size());
}

ScreenLines faults_page(const Diagnosis& diagnosis, std::size_t columns) {
  ScreenLines lines = titled_text("FAULTS (UTC)");
  for (const Incident& incident : diagnosis.current())
    append_wrapped(lines, screen::fit("since " + shown_second(incident.first_seen), 22) + incident.fault.text, columns,
                   Ink::bad);
  for (auto incident = diagnosis.ended().rbegin(); incident != diagnosis.ended().rend(); ++incident)
    append_wrapped(lines, shown_ended(*incident), columns);
  if (lines.size() == 1) lines.push_back(screen::line("No fault has been seen."));
  return lines;
}

ScreenLines trace_page(const ScreenState& state, std::size_t columns) {
  const RequestWay& way = state.way();
  if (!way.known())
    return titled_text(state.has_ended() ? "TRACE\nThe latest messages contain no bid."
                                         : "TRACE\nWaiting for a bid...");
  ScreenLines lines = titled_text("TRACE of request " + std::to_string(way.session().value) + "/" +
                                  std::to_string(way.number().value) + " to " + state.names().group(way.group()));
  if (const RequestRow* row = state.traced_row()) {
    const RowCells cells = cells_of(*row, state.names());
    const std::string& who = cells[row_column::who];
    lines.front().add(": " + who + (who.empty() ? "" : " ") + cells[row_column::request] + ", " +
                      cells[row_column::result]);
  }
  append_lines(lines, hop_table(way, state.names()));
  if (const auto missing = way.not_seen(); !missing.empty())
    append_wrapped(lines, (way.done() || state.has_ended() ? "not seen: " : "waiting for: ") + cli::joined(missing),
                   columns, Ink::warning);
  return lines;
}

ScreenLines election_page(const ScreenState& state, std::size_t columns) {
  const auto& elections = state.elections();
  if (elections.empty()) return titled_text("ELECTION\nThe sniffer has seen no complete election.");
  const std::size_t age = state.choices().election;
  const std::size_t steps = state.choices().steps;
  ScreenLines lines =
      titled_text(draw_text(elections.at(age), state.names(), columns, false, steps == 0 ? SIZE_MAX : steps));
  lines.front().add(" (election " + std::to_string(elections.size() - age) + " of " + std::to_string(elections.size()) +
                    ")");
  lines.erase(lines.begin() + 1);  // The nodes' names follow the title directly, as a second heading.
  return lines;
}

/// The first lines of a page, which do not scroll.
std::size_t heading_lines(const ScreenState& state) {
  return state.choices().page == Page::election || state.choices().page == Page::logs ? 2 : 1;
}

ScreenLines text_page(const ScreenState& state, std::size_t columns) {
  switch (state.choices().page) {
    case Page::nodes:
      return node_table(state.diagnosis().state(), {columns, SIZE_MAX});
    case Page::groups:
      return replica_table(state.diagnosis().state());
    case Page::faults:
      return faults_page(state.diagnosis(), columns);
    case Page::trace:
      return trace_page(state, columns);
    case Page::election:
      return election_page(state, columns);
    case Page::logs:
      return logs_page(state, columns);
    case Page::fields: {
      ScreenLines lines = titled_text("FIELDS");
      for (const std::string& field : state.choices().fields) append_wrapped(lines, field, columns);
      return lines;
    }
    default:
      return titled_text(kKeyHelp);
  }
}

}  // namespace

Drawing draw_screen(const ScreenState& state, const std::string& source, screen::Size size) {
  Drawing drawing;
  ScreenLines& lines = drawing.frame.lines;
  if (size.columns < kSmallestScreen.columns || size.rows < kSmallestScreen.rows) {
    append_wrapped(lines, "The terminal is too small. Enlarge it, or press q to quit.", size.columns);
    return drawing;
  }
  const Choices& choices = state.choices();
  ScreenLines notice;
  if (!choices.notice.empty()) append_wrapped(notice, choices.notice, size.columns, Ink::warning);
  notice.resize(std::min<std::size_t>(notice.size(), 3));
  const std::size_t bottom = size.rows - 1 - notice.size();
  lines = screen_header(state, source, size);

  std::string keys;
  if (state.shows_list()) {
    if (choices.page == Page::overview) append_lines(lines, overview_tables(state.diagnosis().state(), size));
    drawing.viewport.rows = std::max(bottom, lines.size() + 2) - lines.size() - 1;
    const screen::Size room{size.columns, drawing.viewport.rows + 1};
    append_lines(lines, choices.page == Page::messages ? message_table(state, room) : request_table(state, room));
    keys = list_keys(state, size);
  } else {
    const ScreenLines page = text_page(state, size.columns);
    const std::size_t headings = heading_lines(state);
    for (std::size_t row = 0; row < headings; ++row) lines.push_back(page[row]);
    const std::size_t rows = std::min(bottom - std::min(bottom, lines.size()), page.size() - headings);
    drawing.viewport = {rows, page.size() - headings - rows};
    const std::size_t offset = std::min(choices.offset, drawing.viewport.last_offset);
    for (std::size_t row = 0; row < rows; ++row) lines.push_back(page[headings + offset + row]);
    keys = page_keys(state);
    if (offset < drawing.viewport.last_offset)
      keys += std::format("  Down {} more", drawing.viewport.last_offset - offset);
  }
  lines.resize(bottom);
  append_lines(lines, notice);
  if (choices.typed_filter) {
    choices.typed_filter->draw(drawing.frame, "Filter: ", size.columns);
  } else {
    lines.push_back(status_bar(keys, std::string(kLastKeys), size.columns));
  }
  return drawing;
}

}  // namespace gavel::sniffer
