#include "tools/sniffer/screen/state.hpp"

#include <algorithm>

#include "common/wire/services/kinds.hpp"
#include "tools/sniffer/screen/filter_line.hpp"
#include "tools/sniffer/screen/message_text.hpp"

namespace gavel::sniffer {
namespace {

using KeyCode = screen::Key::Code;

constexpr std::size_t kKeptElections = 32;

/// One failure starts elections in several groups. Those of auctions and sales come before those of built-in groups.
bool stays_in_front(const Story& kept, const Story& added, const Names& names) {
  constexpr Duration kSameFailure = 3s;
  const auto is_built_in = [&names](const Story& story) {
    return story.group == kDirectoryGroup || standing_service(names.group(story.group)).has_value();
  };
  return is_built_in(added) && !is_built_in(kept) && !kept.steps.empty() && !added.steps.empty() &&
         added.steps.front().at - kept.steps.back().at < kSameFailure;
}

}  // namespace

ScreenState::ScreenState(const Names& names, const std::string& filter)
    : names_(names), diagnosis_(names), election_finder_(find_election(names)) {
  set_filter(filter);
}

void ScreenState::take(const Seen& seen) {
  diagnosis_.take(seen);
  if (seen.lane != Lane::client) election_finder_->take(seen);
  const auto shared = std::make_shared<const Seen>(seen);
  live_.add(shared, names_);
  if (is_bid_call(seen)) latest_bid_ = shared;
  if (trace_) trace_->take(shared);
}

void ScreenState::tick(WallTime now) {
  diagnosis_.tick(now);
  if (trace_) trace_->tick(now);
  election_finder_->tick(now);
  while (election_finder_->whole()) keep_election();
}

void ScreenState::end() {
  ended_ = true;
  while (!election_finder_->story().steps.empty()) keep_election();
}

void ScreenState::keep_election() {
  Story story = election_finder_->story();
  std::size_t place = 0;
  while (place < elections_.size() && stays_in_front(elections_[place], story, names_)) ++place;
  // The election that is being read stays on the screen.
  if (!elections_.empty() && place <= choices_.election)
    choices_.election = std::min(choices_.election + 1, kKeptElections - 1);
  elections_.insert(elections_.begin() + static_cast<std::ptrdiff_t>(place), std::move(story));
  if (elections_.size() > kKeptElections) elections_.pop_back();
  election_finder_->go_on();
}

bool ScreenState::work() {
  return (trace_ && trace_->work()) || (paused_ && paused_->work(names_)) || live_.work(names_);
}

void ScreenState::press(const screen::Key& key, Viewport viewport) {
  if (key.code == KeyCode::resize) return;
  choices_.notice.clear();
  if (key.code == KeyCode::quit) return command('q');
  if (choices_.typed_filter) return edit_filter(key);
  switch (key.code) {
    case KeyCode::text:
      if (key.is('j') || key.is('k')) return scroll(key.is('j') ? KeyCode::down : KeyCode::up, viewport);
      return command(key.text.front());
    case KeyCode::enter:
      return shows_list() ? open_fields() : go_back();
    case KeyCode::escape:
      return go_back();
    case KeyCode::left:
      if (choices_.election + 1 < elections_.size()) ++choices_.election;
      return;
    case KeyCode::right:
      if (choices_.election > 0) --choices_.election;
      return;
    default:
      return scroll(key.code, viewport);
  }
}

void ScreenState::command(char letter) {
  constexpr std::pair<char, Page> kPages[]{
      {'n', Page::nodes}, {'g', Page::groups}, {'d', Page::faults}, {'e', Page::election}, {'?', Page::help}};
  for (const auto& [key, page] : kPages)
    if (key == letter) return open(choices_.page == page ? list_page_ : page);
  switch (letter) {
    case 'q':
      choices_.quit = true;
      return;
    case ' ':
    case 'p':
      if (paused_) return resume();
      paused_ = live_;
      return;
    case '/':
      choices_.typed_filter.emplace(choices_.filter);
      return open(list_page_);
    case 'h':
      choices_.with_routine = !choices_.with_routine;
      return select_messages();
    case 'm':
      list_page_ = choices_.page == Page::messages ? Page::overview : Page::messages;
      return open(list_page_);
    case 'f':
      return follow();
    default:
      choices_.notice = "Unknown key. Press ? to list the keys.";
  }
}

void ScreenState::edit_filter(const screen::Key& key) {
  if (choices_.typed_filter->edit(key)) return;
  if (key.code == KeyCode::enter) set_filter(choices_.typed_filter->text());
  if (key.code == KeyCode::escape) choices_.typed_filter.reset();
}

void ScreenState::set_filter(const std::string& text) {
  const bool blank = text.find_first_not_of(' ') == std::string::npos;
  auto parsed = Filter::parse(arguments_of_filter_line(text));
  if (!parsed) {
    choices_.notice = parsed.error().message;
    return;
  }
  filter_ = *std::move(parsed);
  choices_.filter = blank ? "" : text;
  if (const auto unknown = filter_.unknown(names_); choices_.typed_filter && !unknown.empty())
    choices_.notice = "No node or group is named " + cli::joined(unknown, " or ") + " so far. Check the filter.";
  choices_.typed_filter.reset();
  choices_.with_routine = filter_.names_routine_traffic();
  select_messages();
}

void ScreenState::select_messages() {
  choices_.selected = 0;
  const bool with_polls = choices_.with_routine || !choices_.filter.empty();
  live_.select(filter_, choices_.with_routine, with_polls);
  if (paused_) paused_->select(filter_, choices_.with_routine, with_polls);
}

void ScreenState::scroll(KeyCode code, Viewport viewport) {
  const bool upward = code == KeyCode::up || code == KeyCode::page_up || code == KeyCode::home;
  if (!upward && code != KeyCode::down && code != KeyCode::page_down && code != KeyCode::end) return;
  const bool by_line = code == KeyCode::up || code == KeyCode::down;
  const bool list = shows_list();
  if (list && code == KeyCode::end) return resume();
  if (list && !paused_) {
    paused_ = live_;
    if (by_line) return;
  }
  // The list counts from the bottom, and a page of text from the top.
  std::size_t& position = list ? choices_.selected : choices_.offset;
  const std::size_t last = list ? std::max<std::size_t>(messages().size(), 1) - 1 : viewport.last_offset;
  const std::size_t step = by_line ? 1 : code == KeyCode::home || code == KeyCode::end ? last : viewport.rows;
  position = std::min(position, last);
  position = upward == list ? std::min(position + step, last) : position - std::min(position, step);
}

void ScreenState::open(Page page) {
  choices_.page = page;
  choices_.offset = 0;
  choices_.election = 0;
  trace_.reset();
}

void ScreenState::go_back() {
  if (!shows_list()) return open(list_page_);
  if (paused_) return resume();
  if (!choices_.filter.empty()) return set_filter("");
  list_page_ = Page::overview;
  open(list_page_);
}

void ScreenState::resume() {
  paused_.reset();
  choices_.selected = 0;
}

SharedSeen ScreenState::selection() const {
  return choices_.selected < messages().size() ? messages()[messages().size() - 1 - choices_.selected] : nullptr;
}

void ScreenState::open_fields() {
  const SharedSeen seen = selection();
  if (!seen) return;
  if (!paused_) paused_ = live_;
  choices_.fields = field_lines(*seen, names_);
  open(Page::fields);
}

void ScreenState::follow() {
  const SharedSeen start = paused_ ? selection() : latest_bid_;
  const MessageList& source = paused_ && start && !live_.still_has(*start) ? *paused_ : live_;
  const bool traceable = start && command_in(*start) && source.still_has(*start);
  if (paused_ && !traceable) {
    choices_.notice = "Select a recent Call or Batch with a command, or press End and f for the latest bid.";
    return;
  }
  open(Page::trace);
  trace_ = traceable ? std::make_unique<Trace>(names_, *start, source.all()) : std::make_unique<Trace>(names_);
}

}  // namespace gavel::sniffer
