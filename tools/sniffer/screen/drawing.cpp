#include "tools/sniffer/screen/drawing.hpp"

#include <algorithm>
#include <sstream>

#include "tools/sniffer/screen/tables.hpp"
#include "tools/sniffer/stories/ladder_draw.hpp"

namespace gavel::sniffer {
namespace {

using screen::Ink;

constexpr screen::Size kSmallestScreen{40, 10};

constexpr const char* kKeyHelp = R"(KEYS
Space, p       Pause or resume the messages. The diagnosis keeps running.
Up Down, k j   Select a message, or scroll. PgUp, PgDn and Home move further.
End            Return to the newest messages
Enter          Open the selected message's fields
/              Filter by words or keys, as in: refused or (type=Bid node=n2)
h              Show or hide heartbeats and other routine messages
f              Follow the selected request, or else the latest bid
e              Draw the last election. Left and Right show the others.
d              List the current and earlier faults
n, g, m        Show only the nodes, the groups or the messages
Esc            Go back, resume, or clear the filter
?, q           Show this help, quit

RECEIVES FROM  The peers that a node lists in its heartbeats
TERM           3.n2 is election round 3, which n2 won
LAG            The log entries that a replica has not acknowledged
ACK DELAY      The median time from a log entry to the replica's ack)";

void append_lines(ScreenLines& lines, const ScreenLines& more) { lines.insert(lines.end(), more.begin(), more.end()); }

void append_wrapped(ScreenLines& lines, const std::string& text, std::size_t columns, Ink ink = Ink::plain) {
  if (text.size() <= columns) return lines.push_back(screen::line(text, ink));
  for (std::string& part : screen::wrap(text, columns)) lines.push_back(screen::line(std::move(part), ink));
}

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

ScreenLines screen_header(const ScreenState& state, const std::string& source, screen::Size size) {
  const Diagnosis& diagnosis = state.diagnosis();
  const std::string mode = state.is_paused() ? "PAUSED  " : state.has_ended() ? "ended at " : "";
  const std::string& filter = state.choices().filter;
  ScreenLines lines{status_bar("gavel-sniff  " + source + (filter.empty() ? "" : "  filter: " + filter),
                               mode + shown_second(diagnosis.state().at) + " UTC", size.columns)};
  if (!diagnosis.current().empty())
    append_wrapped(lines, "FAULT: " + diagnosis.sentence(), size.columns, Ink::bad);
  else if (diagnosis.is_conclusive())
    append_wrapped(lines, "OK: " + diagnosis.sentence(), size.columns, Ink::good);
  else
    append_wrapped(lines,
                   state.has_ended() ? "There are too few heartbeats for a diagnosis." : "Listening for heartbeats...",
                   size.columns);
  if (const std::size_t most = std::max<std::size_t>(3, size.rows / 4); lines.size() > most) {
    lines.resize(most);
    lines.back() = screen::line("and more (press d)", Ink::bad);
  } else if (diagnosis.state().behind) {
    lines.push_back(screen::line(kBehindNote, Ink::warning));
  } else if (lines.size() == 2) {
    const std::size_t ended = diagnosis.ended().size();
    lines.push_back(screen::line(ended == 0 ? "" : cli::plural(ended, "earlier fault") + " (press d)", Ink::faint));
  }
  return lines;
}

ScreenLines overview_page(const ScreenState& state, screen::Size room) {
  const ClusterState& cluster = state.diagnosis().state();
  ScreenLines lines = node_table(cluster, {room.columns, std::max<std::size_t>(6, room.rows * 2 / 5)});
  lines.emplace_back();
  append_lines(lines, group_table(cluster, {room.columns, std::max<std::size_t>(4, room.rows / 4)}));
  lines.emplace_back();
  return lines;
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
  ScreenLines lines = titled_text(draw_text(elections.at(age), state.names(), columns, false));
  lines.front().add(" (" + std::to_string(elections.size() - age) + " of " + std::to_string(elections.size()) + ")");
  return lines;
}

/// The first line is the heading, which does not scroll.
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
  if (choices.page == Page::overview || choices.page == Page::messages) {
    if (choices.page == Page::overview) append_lines(lines, overview_page(state, {size.columns, size.rows - 4}));
    drawing.viewport.rows = std::max(bottom, lines.size() + 2) - lines.size() - 1;
    append_lines(lines, message_table(state, {size.columns, drawing.viewport.rows + 1}));
    keys = std::string(state.is_paused() ? "Space resume" : "Space pause") +
           "  / filter  Enter fields  f follow  e election";
  } else {
    const ScreenLines page = text_page(state, size.columns);
    lines.push_back(page.front());
    const std::size_t rows = std::min(bottom - lines.size(), page.size() - 1);
    drawing.viewport = {rows, page.size() - 1 - rows};
    const std::size_t offset = std::min(choices.offset, drawing.viewport.last_offset);
    for (std::size_t row = 1; row <= rows; ++row) lines.push_back(page[offset + row]);
    keys = choices.page == Page::election ? "Esc back  Left earlier  Right later" : "Esc back";
    if (offset < drawing.viewport.last_offset)
      keys += "  Down " + cli::plural(drawing.viewport.last_offset - offset, "more line");
  }
  lines.resize(bottom);
  append_lines(lines, notice);
  if (choices.typed_filter) {
    choices.typed_filter->draw(drawing.frame, "Filter: ", size.columns);
  } else {
    lines.push_back(status_bar(keys, "? keys  q quit", size.columns));
  }
  return drawing;
}

}  // namespace gavel::sniffer
