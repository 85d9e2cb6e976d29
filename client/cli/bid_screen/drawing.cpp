#include "client/cli/bid_screen/drawing.hpp"

#include <algorithm>
#include <sstream>

#include "client/print/times.hpp"

namespace gavel::cli::bid_screen {
namespace {

using screen::fit, screen::fit_right, screen::line;
using Lines = std::vector<screen::Line>;

constexpr screen::Size kSmallest{50, 16};
constexpr std::size_t kMessageRows = 2;
/// The title bar above the body, and the connection, the message, the input and the keys below it.
constexpr std::size_t kFixedRows = 4 + kMessageRows;

constexpr const char* kKeyHelp =
    "\n"
    "25 Enter       Bid 25 in the selected auction\n"
    "max 400 Enter  Leave a maximum bid on a lot\n"
    "Up, Down       Select an auction or a lot\n"
    "PgUp, PgDn     Move by ten\n"
    "Tab            Switch between bidding and chat\n"
    "Esc            Clear the line\n"
    "l              Like the selected auction\n"
    "?              Show or close this help\n"
    "q, Ctrl-C      Quit\n"
    "\n"
    "l, ? and q work while the bid line is empty. Every bid is binding.";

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

std::string countdown(const Listing& listing, WallTime now) {
  if (!listing.status.empty()) return listing.status;
  const Duration left = std::chrono::ceil<std::chrono::seconds>(listing.end - now);
  if (left <= 0s) return "closing";
  return (left >= 48h ? std::to_string(left / 24h) + "d" : print(left >= 1h ? left - left % 1min : left)) + " left";
}

Lines draw_list(const State& state, screen::Size size, WallTime now) {
  constexpr std::size_t kTimeColumns = 14;
  const Listings& listings = *state.snapshot.listings;
  const std::size_t position = state.position().value_or(0);
  const std::size_t count = std::min(size.rows, listings.size());
  const std::size_t first = std::min(position - std::min(position, count / 2), listings.size() - count);
  std::size_t id_columns = 12;
  for (std::size_t index = first; index < first + count; ++index)
    id_columns = std::clamp(listings[index].id.size() + 1, id_columns, size.columns / 2);
  const std::string place = std::to_string(position + 1) + " of " + std::to_string(listings.size());
  Lines lines{line(heading("Auctions and lots (" + place + ")", size.columns), Ink::faint)};
  for (std::size_t index = first; index < first + count; ++index) {
    const Listing& detailed = state.snapshot.details.listing;
    const Listing& listing = listings[index].id == detailed.id ? detailed : listings[index];
    const bool is_selected = listing.id == state.selected;
    lines.push_back(line((is_selected ? " > " : "   ") + fit(screen::tail(listing.id, id_columns), id_columns + 1) +
                             fit(listing.title, size.columns - id_columns - kTimeColumns - 5) +
                             fit_right(countdown(listing, now), kTimeColumns),
                         is_selected ? Ink::strong : Ink::plain));
  }
  return lines;
}

screen::Line draw_bid(const BidLine& bid, std::size_t columns) {
  const std::string time = columns >= 36 ? " " + time_of_day(bid.time) + " " : " ";
  const std::string amount = " " + bid.amount + " ";
  const std::string bidder = fit(bid.own ? bid.bidder + " (you)" : bid.bidder,
                                 columns - std::min(columns, time.size() + screen::width_of(amount)));
  return line(time, Ink::faint).add(fit(bidder + amount, columns - time.size()), bid.own ? Ink::good : Ink::plain);
}

Lines draw_bids_and_chat(const Details& details, screen::Size size) {
  const std::size_t left = std::min<std::size_t>(size.columns / 2, 50);
  const std::size_t right = size.columns - left - 1;
  const std::size_t rows = size.rows - 1;
  std::vector<std::string> chat;
  for (auto message = details.chat.rbegin(); message != details.chat.rend() && chat.size() < rows; ++message) {
    auto parts = screen::wrap(*message, right - 3);
    // The indentation keeps the rest of a long message from passing for another user's message.
    for (std::size_t index = 1; index < parts.size(); ++index) parts[index].insert(0, "  ");
    chat.insert(chat.begin(), parts.begin(), parts.end());
  }
  const std::size_t hidden = chat.size() - std::min(chat.size(), rows);
  Lines lines{line(heading("Latest bids", left) + "┬" + heading("Chat", right), Ink::faint)};
  for (std::size_t row = 0; row < rows; ++row) {
    const std::size_t bids = details.bids.size();
    lines.push_back(row < bids ? draw_bid(details.bids[bids - 1 - row], left) : line(fit("", left)));
    lines.back().add("│ ", Ink::faint).add(row < chat.size() ? chat[hidden + row] : "");
  }
  return lines;
}

Lines draw_auctions(const State& state, screen::Size size, WallTime now) {
  if (!state.snapshot.listings) return paragraphs("\nLoading the auctions...", size.columns);
  if (state.snapshot.listings->empty())
    return paragraphs("\nNo auction is running. New auctions and lots appear here when they start.", size.columns);
  Lines lines = draw_list(state, {size.columns, size.rows / 3}, now);
  const Details& details = state.snapshot.details;
  if (state.selected.empty()) return lines;
  if (details.listing.id != state.selected) {
    append_lines(lines, {line(heading(state.selected, size.columns), Ink::faint), line(" Loading...")});
    return lines;
  }
  lines.push_back(line(heading(state.selected + ": " + details.listing.title, size.columns), Ink::faint));
  lines.push_back(line(" " + details.price + "   ", Ink::strong).add(details.standing.text, details.standing.ink));
  const bool ends_soon = details.listing.status.empty() && details.listing.end - now < 30s;
  lines.push_back(line(" " + countdown(details.listing, now), ends_soon ? Ink::bad : Ink::plain)
                      .add(details.minimum.empty() ? "" : "   minimum bid " + details.minimum)
                      .add("   " + plural(details.bid_count, "bid") + "   " + plural(details.likes, "like")));
  append_lines(lines, draw_bids_and_chat(details, {size.columns, size.rows - lines.size()}));
  return lines;
}

screen::Span message_of(const State& state) {
  if (!state.progress.question.empty()) return {state.progress.question, Ink::warning};
  if (!state.hint.empty()) return {state.hint, Ink::warning};
  if (state.progress.overdue)
    return {"No response yet. Retrying the same request; it cannot count twice.", Ink::warning};
  return state.progress.pending ? screen::Span{"Sending...", Ink::faint} : state.progress.result;
}

screen::Line draw_input(const State& state, std::size_t columns) {
  const std::string room = state.selected.substr(0, state.selected.find('/'));
  const std::string prompt = !state.progress.question.empty() ? " Confirm [y/N]: "
                             : state.selected.empty()         ? " > "
                             : state.chatting                 ? " Chat in " + screen::tail(room, columns / 2) + ": "
                                              : " Bid on " + screen::tail(state.selected, columns / 2) + ": ";
  return line(prompt, Ink::strong).add(screen::tail(state.input, columns - screen::width_of(prompt) - 1));
}

std::string key_summary(const State& state, bool scrolls) {
  if (!state.progress.question.empty())
    return std::string(" y Enter confirm   Esc cancel") + (scrolls ? "   Up/Down read more" : "");
  if (state.shows_help) return " Esc close help   q quit";
  if (state.chatting) return " Enter send   Tab back to bidding   Esc clear   Ctrl-C quit";
  return " AMOUNT Enter bid   Up/Down select   Tab chat   l like   ? help   q quit";
}

}  // namespace

bool is_too_small(screen::Size size) { return size.columns < kSmallest.columns || size.rows < kSmallest.rows; }

std::size_t scroll_limit(const State& state, screen::Size size) {
  if (is_too_small(size)) return 0;
  const std::size_t rows = paragraphs(state.progress.question, size.columns).size();
  return rows - std::min(rows, size.rows - kFixedRows + kMessageRows);
}

screen::Frame draw(const State& state, screen::Size size, WallTime now) {
  if (is_too_small(size)) return {{line("Enlarge the window"), line("to 50 by 16.")}};
  const screen::Size body{size.columns, size.rows - kFixedRows};
  const std::string& gateway = state.snapshot.gateway;
  const std::string link = gateway.empty() ? "connecting " : "connected to " + screen::head(gateway, 16) + " ";
  Lines lines{line(fit(" Gavel   bidding as " + state.user, size.columns - screen::width_of(link)) + link)};
  lines.back().highlighted = true;
  append_lines(lines, state.shows_help ? paragraphs(kKeyHelp, size.columns) : draw_auctions(state, body, now));

  // A long message, such as the terms of a sale, covers the body from the bottom.
  const auto [text, ink] = message_of(state);
  Lines message = paragraphs(text, size.columns, ink);
  const std::size_t limit = scroll_limit(state, size);
  message.erase(message.begin(), message.begin() + static_cast<std::ptrdiff_t>(std::min(state.scroll, limit)));
  message.resize(std::clamp(message.size(), kMessageRows, body.rows + kMessageRows));
  lines.resize(1 + body.rows + kMessageRows - message.size());
  lines.push_back(line(fit(" " + state.snapshot.connection.text, size.columns), state.snapshot.connection.ink));
  append_lines(lines, message);
  append_lines(lines, {draw_input(state, size.columns), line(key_summary(state, limit > 0))});
  lines.back().highlighted = true;
  return {std::move(lines), size.rows - 2};
}

}  // namespace gavel::cli::bid_screen
