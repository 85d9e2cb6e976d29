#include "client/cli/bid_screen/state.hpp"

#include <algorithm>
#include <utility>

namespace gavel::cli::bid_screen {
namespace {

using Code = screen::Key::Code;

constexpr std::size_t kMaxInputBytes = 500;

/// The number of rows by which the key moves.
std::ptrdiff_t distance_of(Code code) {
  constexpr std::ptrdiff_t kPageRows = 10;
  if (code == Code::up || code == Code::down) return code == Code::up ? -1 : 1;
  if (code == Code::page_up || code == Code::page_down) return code == Code::page_up ? -kPageRows : kPageRows;
  return 0;
}

std::size_t moved(std::size_t from, std::ptrdiff_t distance) {
  return static_cast<std::size_t>(std::max<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(from) + distance, 0));
}

void move_selection(State& state, std::ptrdiff_t distance) {
  const auto& listings = state.snapshot.listings;
  if (!state.input.empty()) {
    state.hint = "To select another auction, first send this line or clear it with Esc.";
  } else if (listings && !listings->empty()) {
    const auto from = state.position();
    state.selected = (*listings)[from ? std::min(moved(*from, distance), listings->size() - 1) : 0].id;
  }
}

Effect submit(State& state, Request::Kind kind, std::string text) {
  if (state.selected.empty()) {
    state.hint = "No auction is selected. Press Esc to clear the line.";
    return {};
  }
  if (state.progress.pending) {
    state.hint = "Not sent, because your previous request is still pending.";
    return {};
  }
  state.input.clear();
  return {.request = Request{kind, state.selected, std::move(text)}};
}

Effect submit_input(State& state) {
  constexpr std::string_view kMaximum = "max ";
  if (state.input.find_first_not_of(' ') == std::string::npos) return {};
  if (state.chatting) return submit(state, Request::Kind::say, state.input);
  if (state.input.starts_with(kMaximum) && state.input != kMaximum)
    return submit(state, Request::Kind::maximum_bid, state.input.substr(kMaximum.size()));
  return submit(state, Request::Kind::bid, state.input);
}

/// The answer is a whole line, so that a "y" in text that was typed ahead confirms nothing.
Effect answer_question(State& state, const screen::Key& key) {
  state.scroll = moved(state.scroll, distance_of(key.code));
  screen::edit(state.input, key, kMaxInputBytes);
  if (key.code != Code::enter && key.code != Code::escape) return {};
  const std::string typed = std::exchange(state.input, {});
  state.scroll = 0;
  return {.answer = key.code == Code::enter && (typed == "y" || typed == "Y" || typed == "yes")};
}

}  // namespace

void State::update(Snapshot latest) {
  snapshot = std::move(latest);
  if (selected.empty() && input.empty()) move_selection(*this, 0);
}

void State::set_progress(Progress latest) {
  if (!latest.question.empty() && latest.question != progress.question) input.clear();
  progress = std::move(latest);
}

std::optional<std::size_t> State::position() const {
  if (!snapshot.listings) return {};
  const auto found = std::ranges::find(*snapshot.listings, selected, &Listing::id);
  if (found == snapshot.listings->end()) return {};
  return static_cast<std::size_t>(found - snapshot.listings->begin());
}

Effect State::press(const screen::Key& key) {
  if (key.code == Code::quit) return {.quit = true};
  if (key.code == Code::resize) return {};
  if (hidden) return {.quit = key.is('q')};
  hint.clear();
  if (!progress.question.empty()) return answer_question(*this, key);
  if (shows_help) {
    shows_help = !key.is('?') && key.code != Code::escape && key.code != Code::enter;
    return {.quit = key.is('q')};
  }
  // Other letters stay in the line. If they were dropped, "I paid 25" would become a bid.
  const bool accepts_shortcut = input.empty() && !chatting;
  if (accepts_shortcut && key.is('q')) return {.quit = true};
  if (accepts_shortcut && key.is('l')) return submit(*this, Request::Kind::like, {});
  if (key.code == Code::enter) return submit_input(*this);

  if (accepts_shortcut && key.is('?'))
    shows_help = true;
  else if (key.code == Code::escape)
    input.clear();
  else if (key.code == Code::tab && chatting && !input.empty())
    hint = "To bid, first send this message or clear it with Esc.";
  else if (key.code == Code::tab)
    chatting = !chatting;
  else if (const auto distance = distance_of(key.code); distance != 0)
    move_selection(*this, distance);
  else
    screen::edit(input, key, kMaxInputBytes);
  return {};
}

}  // namespace gavel::cli::bid_screen
