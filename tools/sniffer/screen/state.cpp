#include "tools/sniffer/screen/state.hpp"

#include <algorithm>
#include <format>

#include "common/wire/services/kinds.hpp"
#include "tools/sniffer/message/shown.hpp"
#include "tools/sniffer/screen/filter_line.hpp"
#include "tools/sniffer/screen/message_text.hpp"

namespace gavel::sniffer {
namespace {

using KeyCode = screen::Key::Code;

constexpr std::size_t kKeptElections = 32;
constexpr const char* kTraceIsGone = "The trace is gone, because newer messages have replaced it.";

bool is_built_in(GroupId group, const Names& names) {
  return group == kDirectoryGroup || standing_service(names.group(group)).has_value();
}

/// One failure starts elections in several groups. Those of auctions and sales come before those of built-in groups.
bool stays_in_front(const Story& kept, const Story& added, const Names& names) {
  constexpr Duration kSameFailure = 3s;
  return is_built_in(added.group, names) && !is_built_in(kept.group, names) && !kept.steps.empty() &&
         !added.steps.empty() && added.steps.front().at - kept.steps.back().at < kSameFailure;
}

}  // namespace

ScreenState::ScreenState(const Names& names, const std::string& filter)
    : names_(names),
      diagnosis_(names),
      row_source_(names, [this](const SharedRow& row) { live_.rows.update(row, names_); }),
      election_finder_(find_election(names)) {
  set_filter(filter);
}

void ScreenState::take(const Seen& seen) {
  last_message_ = seen.number;
  diagnosis_.take(seen);
  if (seen.lane != Lane::client) election_finder_->take(seen);
  const auto shared = std::make_shared<const Seen>(seen);
  live_.messages.add(shared, names_);
  row_source_.take(seen);
  if (trace_) trace_->take(shared);
}

void ScreenState::tick(WallTime now) {
  diagnosis_.tick(now);
  row_source_.tick(now);
  if (trace_) trace_->tick(now);
  election_finder_->tick(now);
  while (election_finder_->whole()) keep_election();
}

/// Each node reports its own count, and an overloaded sniffer misses messages all the time. Both make only one row.
void ScreenState::on_gap(std::uint64_t messages, WallTime at) {
  constexpr Duration kSameGap = 3s;
  if (!gap_ || std::chrono::abs(at - gap_->last_at) > kSameGap) {
    gap_ = std::make_shared<RequestRow>();
    gap_->kind = RequestRow::Kind::gap;
    gap_->state = RequestRow::State::settled;
    gap_->place = {last_message_, UINT64_MAX};
    gap_->at = at;
    gap_->outcome = "gap";
    missed_in_gap_ = 0;
  }
  gap_->last_at = at;
  missed_in_gap_ += messages;
  gap_->summary = std::make_unique<CommandSummary>(
      CommandSummary{.text = "the sniffer missed " + cli::plural(missed_in_gap_, "message")});
  live_.rows.update(gap_, names_);
}

/// The notice stays with one sender, however many there are.
void ScreenState::on_neighbour(const std::string& description, WallTime at) {
  if (neighbour().empty()) neighbour_ = description;
  if (neighbour_ == description) neighbour_at_ = at;
}

std::string ScreenState::neighbour() const {
  constexpr Duration kNeighbourIsGoneAfter = 10s;
  return diagnosis_.state().at - neighbour_at_ < kNeighbourIsGoneAfter ? neighbour_ : "";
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
  if (follows_failover_) select_last_failover();
  election_finder_->go_on();
}

bool ScreenState::work() {
  const auto work_on = [this](Lists& lists) { return lists.rows.work(names_) || lists.messages.work(names_); };
  return (trace_ && trace_->work()) || (paused_ && work_on(*paused_)) || work_on(live_);
}

void ScreenState::press(const screen::Key& key, Viewport viewport) {
  choices_.save = false;
  if (key.code == KeyCode::resize) return;
  choices_.notice.clear();
  follows_failover_ = false;
  if (key.code == KeyCode::quit) return command('q');
  if (choices_.typed_filter) return edit_filter(key);
  switch (key.code) {
    case KeyCode::text:
      if (key.is('j') || key.is('k')) return scroll(key.is('j') ? KeyCode::down : KeyCode::up, viewport);
      return command(key.text.front());
    case KeyCode::enter:
      return shows_list() ? open_selection() : go_back();
    case KeyCode::escape:
      return go_back();
    case KeyCode::left:
    case KeyCode::right:
      return move_sideways(key.code == KeyCode::right);
    default:
      return scroll(key.code, viewport);
  }
}

void ScreenState::command(char letter) {
  constexpr std::pair<char, Page> kPages[]{
      {'n', Page::nodes}, {'g', Page::groups}, {'d', Page::faults}, {'?', Page::help}};
  for (const auto& [key, page] : kPages)
    if (key == letter) return open(choices_.page == page ? list_page() : page);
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
      return open(list_page());
    case 'h':
      choices_.with_routine = !choices_.with_routine;
      return apply_filter();
    case 'm':
      return choose_list(choices_.page == Page::messages ? Page::overview : Page::messages);
    case 'r':
      return choose_list(choices_.page == Page::requests ? Page::overview : Page::requests);
    case 'e':
      if (choices_.page == Page::election) return open(list_page());
      open(Page::election);
      follows_failover_ = true;
      return select_last_failover();
    case 'f':
      return follow();
    case 'c':
      return follow_client();
    case 'l':
      return choices_.page == Page::logs ? open(list_page()) : open_logs();
    case 's':
      return reveal_step();
    case 'w':
      choices_.save = true;
      return;
    default:
      choices_.notice = "Unknown key. Press ? to list the keys.";
  }
}

void ScreenState::move_sideways(bool to_right) {
  if (const GroupState* shown = choices_.page == Page::logs ? logs_group() : nullptr) {
    const auto& groups = diagnosis_.state().groups;
    const auto place = static_cast<std::size_t>(shown - groups.data());
    choices_.logs = groups[(place + (to_right ? 1 : groups.size() - 1)) % groups.size()].id;
    return;
  }
  if (!to_right && choices_.election + 1 < elections_.size()) ++choices_.election;
  if (to_right && choices_.election > 0) --choices_.election;
  choices_.steps = 0;
}

void ScreenState::reveal_step() {
  if (choices_.page != Page::election || elections_.empty()) {
    choices_.notice = "Press e to draw an election, and then s to step through it.";
    return;
  }
  choices_.steps = choices_.steps % elections_.at(choices_.election).steps.size() + 1;
  choices_.offset = SIZE_MAX;
}

std::pair<GroupId, ClientId> ScreenState::selection() const {
  if (traced_row_) return {traced_row_->group, traced_row_->client};
  if (choices_.page == Page::election && !elections_.empty()) return {elections_.at(choices_.election).group, {}};
  if (choices_.selected >= list_size()) return {};
  const std::size_t place = list_size() - 1 - choices_.selected;
  if (lists_messages()) return {messages()[place]->group, messages()[place]->client};
  return {rows()[place]->group, rows()[place]->client};
}

void ScreenState::follow_client() {
  const ClientId client = selection().second;
  if (!client) {
    choices_.notice = "Select a client's row with Up and Down, and then press c.";
    return;
  }
  resume();
  // Eight digits identify a random ID, but a hand-written client may have chosen a small one.
  set_filter("client=" + (client.value > UINT32_MAX ? shown_client(client) : std::format("{:016x}", client.value)));
  choices_.with_routine = !lists_messages();
  apply_filter();
  const std::string label = names_.label(client);
  choices_.notice = "Following " + (label.empty() ? "one client" : label) + ". Press Esc to list all clients again.";
}

void ScreenState::open_logs() {
  const auto bid = std::find_if(rows().rbegin(), rows().rend(), [](const SharedRow& row) { return is_bid(*row); });
  if (paused_ || traced_row_ || choices_.page == Page::election)
    choices_.logs = selection().first;
  else if (bid != rows().rend())
    choices_.logs = (*bid)->group;
  open(Page::logs);
}

/// Without a choice, an auction or a sale comes before the built-in groups.
const GroupState* ScreenState::logs_group() const {
  const auto& groups = diagnosis_.state().groups;
  const auto best = std::ranges::max_element(groups, {}, [this](const GroupState& group) {
    return std::pair(group.id == choices_.logs, !is_built_in(group.id, names_));
  });
  return best == groups.end() ? nullptr : &*best;
}

void ScreenState::choose_list(Page page) {
  const bool listed_messages = lists_messages();
  chosen_list_ = page;
  if (list_page() != page) choices_.notice = "This filter matches only messages. Press Esc to clear it.";
  if (lists_messages() != listed_messages) apply_filter();
  open(list_page());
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
  apply_filter();
  open(list_page());
}

void ScreenState::apply_filter() {
  choices_.selected = 0;
  const bool with_polls = choices_.with_routine || !choices_.filter.empty();
  // Filtering is the main cost under load, so the hidden list gets no filter.
  const auto select = [&](Lists& lists) {
    lists.rows.select(lists_messages() ? Filter() : filter_, choices_.with_routine);
    if (lists_messages())
      lists.messages.select(filter_, choices_.with_routine, with_polls);
    else
      lists.messages.hide();
  };
  select(live_);
  if (paused_) select(*paused_);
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
  const std::size_t last = list ? std::max<std::size_t>(list_size(), 1) - 1 : viewport.last_offset;
  const std::size_t step = by_line ? 1 : code == KeyCode::home || code == KeyCode::end ? last : viewport.rows;
  position = std::min(position, last);
  position = upward == list ? std::min(position + step, last) : position - std::min(position, step);
}

void ScreenState::open(Page page) {
  choices_.page = page;
  choices_.offset = 0;
  choices_.election = 0;
  choices_.steps = 0;
  trace_.reset();
  traced_row_.reset();
}

void ScreenState::go_back() {
  if (!shows_list()) return open(list_page());
  if (paused_) return resume();
  if (!choices_.filter.empty()) return set_filter("");
  choose_list(Page::overview);
}

void ScreenState::resume() {
  paused_.reset();
  choices_.selected = 0;
}

void ScreenState::open_selection() {
  if (choices_.selected >= list_size()) return;
  const std::size_t place = list_size() - 1 - choices_.selected;
  if (!lists_messages()) return open_row(rows()[place]);
  if (!paused_) paused_ = live_;
  open_fields(field_lines(*messages()[place], names_));
}

void ScreenState::open_row(const SharedRow& row) {
  if (row->kind == RequestRow::Kind::command) {
    if (open_trace({row->group, {false, row->session, row->number}, row->place.first, row->at})) {
      traced_row_ = row;
      return;
    }
    choices_.notice = kTraceIsGone;
  } else if (row->kind == RequestRow::Kind::election) {
    if (open_election(*row)) return;
    choices_.notice = "The sniffer has not seen this whole election, or no longer keeps it.";
  }
  open_fields(field_lines(*row, names_));
}

void ScreenState::open_fields(std::vector<std::string> fields) {
  choices_.fields = std::move(fields);
  open(Page::fields);
}

bool ScreenState::open_trace(const TraceStart& start) {
  const MessageList& source = (paused_ && !live_.messages.still_has(start.message) ? *paused_ : live_).messages;
  if (!source.still_has(start.message)) return false;
  open(Page::trace);
  trace_ = std::make_unique<Trace>(names_, start, source.all());
  return true;
}

bool ScreenState::open_election(const RequestRow& row) {
  const auto found = std::ranges::find_if(
      elections_, [&row](const Story& story) { return story.group == row.group && story.term == row.term; });
  if (found == elections_.end()) return false;
  open(Page::election);
  choices_.election = static_cast<std::size_t>(found - elections_.begin());
  return true;
}

/// A leadership transfer often follows a failover, as when the failed node returns. It must not hide the failover.
void ScreenState::select_last_failover() {
  const auto found = std::ranges::find_if(elections_, &Story::is_failover);
  choices_.election = found == elections_.end() ? 0 : static_cast<std::size_t>(found - elections_.begin());
}

void ScreenState::follow() {
  const bool is_filtered = !choices_.filter.empty();
  if (lists_messages() && (paused_ || is_filtered)) return follow_message();
  if (paused_) return open_selection();
  const auto bid = std::find_if(rows().rbegin(), rows().rend(), [](const SharedRow& row) { return is_bid(*row); });
  if (bid != rows().rend()) return open_row(*bid);
  if (is_filtered) {
    choices_.notice = "No bid matches the filter. Press Enter to open another row.";
    return;
  }
  open(Page::trace);
  trace_ = std::make_unique<Trace>(names_);
}

/// Follows the selected message, or else the latest listed one that has a command.
void ScreenState::follow_message() {
  constexpr std::size_t kMostSearched = 200;
  const std::vector<SharedSeen> kept = (paused_ ? *paused_ : live_).messages.all();
  const std::size_t end = std::min(messages().size(), paused_ ? choices_.selected + 1 : kMostSearched);
  for (std::size_t age = choices_.selected; age < end; ++age) {
    const auto start = command_in(*messages()[messages().size() - 1 - age], kept, filter_, names_);
    if (!start) continue;
    if (!open_trace(*start)) choices_.notice = kTraceIsGone;
    return;
  }
  choices_.notice = "Select a recent Call, Batch or Answer of a command to follow it.";
}

}  // namespace gavel::sniffer
