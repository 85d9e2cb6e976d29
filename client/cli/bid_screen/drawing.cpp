#include "client/cli/bid_screen/drawing.hpp"

#include <algorithm>
#include <sstream>

#include "client/cli/house/sale/lot_table.hpp"
#include "client/print/times.hpp"

namespace gavel::cli::bid_screen {
namespace {

using screen::fit, screen::line;
using Lines = std::vector<screen::Line>;

constexpr screen::Size kSmallest{44, 11};
/// A smaller window is compact. It shows either the list or the selection, and either its bids or its chat.
constexpr screen::Size kSmallestFull{50, 16};
/// The selection's heading, price and countdown.
constexpr std::size_t kSummaryRows = 3;
constexpr std::size_t kMessageRows = 2;
/// The title bar above the body, and the connection, the message, the input and the keys below it.
constexpr std::size_t kFixedRows = 4 + kMessageRows;

constexpr const char* kKeyHelp =
    "25 Enter       Bid 25 in the selected auction\n"
    "max 400 Enter  Leave a maximum bid on a lot\n"
    "Up, Down       Select an auction or a lot\n"
    "PgUp, PgDn     Move by ten\n"
    "/              Search by lot number or title\n"
    "*              Show only your own lots, or all\n"
    "Tab            Switch between bidding and chat\n"
    "Esc            Clear the line, or the search\n"
    "l              Like the selected auction\n"
    "?              Show or close this help\n"
    "q, Ctrl-C      Quit\n"
    "\n"
    "/, *, l, ? and q work while the bid line is empty. Every bid is binding.\n"
    "Edit a line with Left, Right, Home, End, Delete and Ctrl-A, E, K, U and W.\n"
    "A * after a price means that the reserve is not met.";

constexpr const char* kCompactKeyHelp =
    "25 Enter  bid      max 400 Enter  maximum\n"
    "Up, Down  select   /  search   *  mine\n"
    "Tab       chat     l  like     q  quit\n"
    "Esc       clear the line, or the search\n"
    "Every bid is binding.";

bool is_compact(screen::Size window) {
  return window.columns < kSmallestFull.columns || window.rows < kSmallestFull.rows;
}

Lines paragraphs(const std::string& text, std::size_t columns, Ink ink = Ink::plain) {
  Lines lines;
  std::istringstream stream(text);
  for (std::string paragraph; std::getline(stream, paragraph);)
    for (const std::string& part : screen::wrap(paragraph, columns - 2)) lines.push_back(line(" " + part, ink));
  return lines;
}

void append_lines(Lines& lines, const Lines& more) { lines.insert(lines.end(), more.begin(), more.end()); }

std::string heading(const std::string& title, std::size_t columns) {
  std::string rule = "─ " + title + " ";
  for (std::size_t used = screen::width_of(rule); used < columns; ++used) rule += "─";
  return screen::head(rule, columns);
}

std::string countdown(const Listing& listing, WallTime now, const char* suffix = " left") {
  if (!listing.status.empty()) return listing.status;
  const Duration left = std::chrono::ceil<std::chrono::seconds>(listing.end - now);
  if (left <= 0s) return "closing";
  return (left >= 48h ? std::to_string(left / 24h) + "d" : print(left >= 1h ? left - left % 1min : left)) + suffix;
}

Lines draw_list(const State& state, screen::Size size, WallTime now) {
  const std::size_t total = state.visible.size();
  const auto marked = state.mode == Mode::search && total > 0 ? std::optional(state.match) : state.position();
  const std::size_t position = marked.value_or(0);
  const std::size_t count = std::min(size.rows, total);
  const std::size_t first = std::min(position - std::min(position, count / 2), total - count);
  const std::string title = state.only_own         ? "Your lots"
                            : state.search.empty() ? "Auctions and lots"
                                                   : "Search for " + state.search;
  const std::string place = (marked ? std::to_string(position + 1) + " of " : "") + std::to_string(total);
  Lines lines{line(heading(title + " (" + place + ")", size.columns), Ink::faint)};
  if (total == 0) {
    lines.push_back(line(" None found. Press Esc to list everything."));
    return lines;
  }
  std::vector<LotCells> rows;
  for (std::size_t index = first; index < first + count; ++index) {
    const Listing& one = state.snapshot.listings->at(state.visible[index]);
    rows.push_back({screen::tail(one.id, size.columns / 2 - 11), one.title, one.price ? format(*one.price) : "",
                    one.bids, countdown(one, now, ""), one.standing, one.below_reserve});
  }
  const auto table = lot_table(std::move(rows), "PRICE", size.columns - 3);
  for (std::size_t row = 0; row < table.size(); ++row) {
    const bool is_marked = marked && first + row == position + 1;
    const auto& [text, ink] = table[row];
    lines.push_back(
        line(is_marked ? " > " : "   ", Ink::strong).add(text, is_marked && ink == Ink::plain ? Ink::strong : ink));
  }
  return lines;
}

screen::Line draw_bid(const BidLine& bid, std::size_t columns) {
  const std::string clock = bid.time == WallTime{} ? "leading " : time_of_day(bid.time);
  const std::string time = columns >= 36 ? " " + clock + " " : " ";
  const std::string amount = " " + bid.amount + " ";
  const std::string bidder = fit(bid.own ? bid.bidder + " (you)" : bid.bidder,
                                 columns - std::min(columns, time.size() + screen::width_of(amount)));
  return line(time, Ink::faint).add(fit(bidder + amount, columns - time.size()), bid.own ? Ink::good : Ink::plain);
}

std::vector<std::string> latest_chat(const Details& details, std::size_t columns, std::size_t rows) {
  std::vector<std::string> chat;
  for (auto message = details.chat.rbegin(); message != details.chat.rend() && chat.size() < rows; ++message) {
    auto parts = screen::wrap(*message, columns - 3);
    // The indentation keeps the rest of a long message from passing for another user's message.
    for (std::size_t index = 1; index < parts.size(); ++index) parts[index].insert(0, "  ");
    chat.insert(chat.begin(), parts.begin(), parts.end());
  }
  chat.erase(chat.begin(), chat.end() - static_cast<std::ptrdiff_t>(std::min(chat.size(), rows)));
  return chat;
}

Lines draw_bids_or_chat(const State& state, screen::Size size) {
  const Details& details = state.snapshot.details;
  Lines lines;
  if (state.mode == Mode::chat) {
    for (const std::string& text : latest_chat(details, size.columns, size.rows)) lines.push_back(line(" " + text));
    return lines;
  }
  for (auto bid = details.bids.rbegin(); bid != details.bids.rend() && lines.size() < size.rows; ++bid)
    lines.push_back(draw_bid(*bid, std::min<std::size_t>(size.columns, 50)));
  return lines;
}

Lines draw_bids_and_chat(const Details& details, screen::Size size) {
  const std::size_t left = std::min<std::size_t>(size.columns / 2, 50);
  const std::size_t right = size.columns - left - 1;
  const std::size_t rows = size.rows - 1;
  const auto chat = latest_chat(details, right, rows);
  Lines lines{line(heading("Latest bids", left) + "┬" + heading("Chat", right), Ink::faint)};
  for (std::size_t row = 0; row < rows; ++row) {
    const std::size_t bids = details.bids.size();
    lines.push_back(row < bids ? draw_bid(details.bids[bids - 1 - row], left) : line(fit("", left)));
    lines.back().add("│ ", Ink::faint).add(row < chat.size() ? chat[row] : "");
  }
  return lines;
}

/// Omits what does not fit, because a number that is cut off would read as another number.
screen::Line draw_countdown(const Details& details, std::size_t columns, WallTime now) {
  const bool ends_soon = details.listing.status.empty() && details.listing.end - now < 30s;
  screen::Line facts = line(" " + countdown(details.listing, now), ends_soon ? Ink::bad : Ink::plain);
  for (const std::string& fact : {details.minimum.empty() ? "" : "   minimum bid " + details.minimum,
                                  details.listing.bids == "sealed" ? "" : "   " + plural(details.bid_count, "bid"),
                                  "   " + plural(details.likes, "like")})
    if (screen::width_of(facts.text() + fact) <= columns) facts.add(fact);
  return facts;
}

/// Without the list, this shows that there are other auctions to select.
std::string place_in_list(const State& state) {
  const auto position = state.position();
  if (!position || (state.visible.size() == 1 && !state.only_own)) return {};
  return " (" + std::to_string(*position + 1) + (state.only_own ? " of your " : " of ") +
         std::to_string(state.visible.size()) + ")";
}

Lines draw_auctions(const State& state, screen::Size size, WallTime now, bool compact) {
  if (!state.snapshot.listings) return paragraphs("\nLoading the auctions...", size.columns);
  if (state.selected.empty() && state.visible.empty())
    return paragraphs("\nNo auction is running. New auctions and lots appear here when they start.", size.columns);
  const bool is_choosing =
      state.mode == Mode::search || state.selected.empty() || (state.only_own && !state.position());
  if (compact && is_choosing) return draw_list(state, {size.columns, size.rows - 2}, now);
  Lines lines = compact ? Lines() : draw_list(state, {size.columns, (size.rows - 4) * 2 / 5}, now);
  const Details& details = state.snapshot.details;
  if (state.selected.empty()) return lines;
  const Listing* listed = state.selection();
  const std::string rule = listed == nullptr ? "" : listed->rule;
  if (details.listing.id != state.selected) {
    append_lines(lines, {line(heading(state.selected, size.columns), Ink::faint), line(" Loading..."),
                         line(" " + rule, Ink::warning)});
    return lines;
  }
  const std::string place = compact ? place_in_list(state) : "";
  lines.push_back(line(heading(state.selected + place + ": " + details.listing.title, size.columns), Ink::faint));
  lines.push_back(line(" " + details.price + "   ", Ink::strong).add(details.standing.text, details.standing.ink));
  lines.push_back(draw_countdown(details, size.columns, now));
  // In a compact window, a long result covers everything below the third row.
  if (!rule.empty()) lines.insert(lines.end() - (compact ? 1 : 0), line(" " + rule, Ink::warning));
  if (!details.own_bid.empty()) lines.push_back(line(" " + details.own_bid));
  if (lines.size() >= size.rows) return lines;
  const screen::Size rest{size.columns, size.rows - lines.size()};
  append_lines(lines, compact ? draw_bids_or_chat(state, rest) : draw_bids_and_chat(details, rest));
  return lines;
}

/// What the user must know whichever lot is selected.
Lines draw_alert(const State& state, screen::Size size) {
  if (is_compact(size) && !state.progress.question.empty()) return {};  // The question needs these rows.
  const std::size_t columns = size.columns;
  if (!state.snapshot.login_problem.empty()) {
    Lines lines = paragraphs(state.snapshot.login_problem, columns, Ink::bad);
    lines.resize(std::min<std::size_t>(lines.size(), 2));
    return lines;
  }
  if (state.outbid.empty()) return {};
  const Listing& latest = state.outbid.front();
  std::string text = " Outbid on " + latest.id;
  if (latest.price) text += (latest.ended ? " (sold for " : " (now ") + format(*latest.price) + ")";
  if (state.outbid.size() > 1) text += " and " + std::to_string(state.outbid.size() - 1) + " more";
  return {line(fit(text + ". * lists your lots.", columns), Ink::bad)};
}

/// Names the cluster. News about the connection comes first, if both do not fit.
screen::Line draw_connection(const State& state, std::size_t columns) {
  const auto& [news, news_ink] = state.snapshot.connection;
  screen::Line shown = line(news.empty() ? "" : " " + news + "  ", news_ink);
  const std::size_t room = columns - std::min(columns, screen::width_of(shown.text()));
  std::string cluster = " Cluster " + state.cluster;
  if (state.is_sample_cluster) {
    cluster = " Sample cluster " + state.cluster + ", only on this machine";
    if (cluster.size() > room) cluster = " " + state.cluster + ": sample on this machine only";
  }
  if (!news.empty() && cluster.size() > room)
    cluster = state.is_sample_cluster ? " Sample cluster" : cluster.substr(0, cluster.find(" (ID "));
  if (!news.empty() && cluster.size() > room) return line(fit(" " + news, columns), news_ink);
  return shown.add(fit(cluster, room), state.is_sample_cluster ? Ink::warning : Ink::faint);
}

/// The end of a question, which stays in view while long terms scroll.
Lines draw_consequence(const State& state, std::size_t columns) {
  if (state.progress.question.empty() || state.sent_bid.empty()) return {};
  const Listing* listed = state.selection();
  const bool has_rule = listed != nullptr && state.sent_bid.ends_with(" " + listed->id);
  Lines lines = paragraphs("If you confirm, you place " + state.sent_bid + ".\n" + (has_rule ? listed->rule : ""),
                           columns, Ink::strong);
  lines.resize(std::min<std::size_t>(lines.size(), 5));
  return lines;
}

/// The most rows that a message can use.
std::size_t message_room(const State& state, screen::Size size) {
  const std::size_t room = size.rows - kFixedRows + kMessageRows - draw_alert(state, size).size();
  if (!is_compact(size) || !state.progress.question.empty() || !state.hint.empty())
    return room - draw_consequence(state, size.columns).size();
  // A result stays until the next request, so it must not cover the price, the list or the help. It shrinks
  // while the user types the next one.
  return state.shows_help || state.mode == Mode::search || !state.input.empty() ? kMessageRows : room - kSummaryRows;
}

screen::Span message_of(const State& state) {
  if (!state.progress.question.empty()) return {state.progress.question, Ink::warning};
  if (!state.hint.empty()) return {state.hint, Ink::warning};
  if (state.progress.overdue)
    return {"No response yet. Retrying the same request; it cannot count twice.", Ink::warning};
  return state.progress.pending ? screen::Span{"Sending...", Ink::faint} : state.progress.result;
}

std::string prompt_of(const State& state, std::size_t columns) {
  if (!state.progress.question.empty()) return " Confirm [y/N]: ";
  if (state.mode == Mode::search) return " Search: ";
  if (state.selected.empty()) return " > ";
  if (state.mode == Mode::bid) return " Bid on " + screen::tail(state.selected, columns / 2) + ": ";
  return " Chat in " + screen::tail(state.selected.substr(0, state.selected.find('/')), columns / 2) + ": ";
}

/// This follows the input, so that it does not hide the result of the previous request.
std::string unsent_note(const State& state) {
  if (state.unsent == Unsent::none) return {};
  if (state.unsent != Unsent::blank) return "  (not sent)";
  return state.mode == Mode::chat ? "  (type a message)" : "  (type an amount)";
}

std::string key_summary(const State& state, bool scrolls, std::size_t columns) {
  const auto fitting = [columns](const std::string& full, const std::string& brief) {
    return full.size() <= columns ? full : brief;
  };
  if (!state.progress.question.empty())
    return scrolls ? fitting(" y Enter confirm   Esc cancel   Up/Down read more",
                             " y Enter confirm  Esc cancel  Down read more")
                   : " y Enter confirm   Esc cancel";
  if (state.shows_help) return " Esc close help   q quit";
  if (state.mode == Mode::search) return " Up/Down choose   Enter select   Esc cancel";
  if (state.mode == Mode::chat)
    return fitting(" Enter send   Tab back to bidding   Esc clear   Ctrl-C quit",
                   " Enter send  Tab back to bidding  Esc clear");
  return fitting(" AMOUNT Enter bid  Up/Down  / search  * mine  Tab chat  l like  ? help  q quit",
                 " AMOUNT Enter bid  Tab chat  ? help  q quit");
}

}  // namespace

bool is_too_small(screen::Size size) { return size.columns < kSmallest.columns || size.rows < kSmallest.rows; }

std::size_t scroll_limit(const State& state, screen::Size size) {
  if (is_too_small(size)) return 0;
  const std::size_t rows = paragraphs(state.progress.question, size.columns).size();
  return rows - std::min(rows, message_room(state, size));
}

screen::Frame draw(const State& state, screen::Size size, WallTime now) {
  if (is_too_small(size)) return {{line("Enlarge the window"), line("to 44 by 11.")}};
  const Lines alert = draw_alert(state, size);
  const screen::Size body{size.columns, size.rows - kFixedRows - alert.size()};
  const std::string user = !state.snapshot.user.empty()           ? "bidding as " + state.snapshot.user
                           : state.snapshot.login_problem.empty() ? ""
                                                                  : "not logged in";
  const std::string& gateway = state.snapshot.gateway;
  const std::string link = gateway.empty() ? "connecting " : "connected to " + screen::head(gateway, 16) + " ";
  Lines lines{line(fit(" Gavel   " + user, size.columns - screen::width_of(link)) + link)};
  lines.back().highlighted = true;
  const bool compact = is_compact(size);
  append_lines(lines, state.shows_help ? paragraphs(compact ? kCompactKeyHelp : kKeyHelp, size.columns)
                                       : draw_auctions(state, body, now, compact));

  // A long message, such as the terms of a sale, covers the body from the bottom.
  const auto [text, ink] = message_of(state);
  Lines message = paragraphs(text, size.columns, ink);
  const std::size_t limit = scroll_limit(state, size);
  message.erase(message.begin(), message.begin() + static_cast<std::ptrdiff_t>(std::min(state.scroll, limit)));
  const std::size_t room = message_room(state, size);
  if (state.progress.question.empty() && message.size() > room) message[room - 1].add("…", ink);
  message.resize(std::clamp(message.size(), kMessageRows, room));
  append_lines(message, draw_consequence(state, size.columns));
  lines.resize(1 + body.rows + kMessageRows - message.size());
  append_lines(lines, alert);
  lines.push_back(draw_connection(state, size.columns));
  append_lines(lines, message);
  screen::Frame frame{std::move(lines)};
  const std::string note = unsent_note(state);
  state.input.draw(frame, prompt_of(state, size.columns - note.size()), size.columns - note.size());
  frame.lines.back().add(note, Ink::warning);
  frame.lines.push_back(line(key_summary(state, limit > 0, size.columns)));
  frame.lines.back().highlighted = true;
  return frame;
}

}  // namespace gavel::cli::bid_screen
