#include "client/cli/bid_screen/state.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/unicode/search.hpp"

namespace gavel::cli::bid_screen {
namespace {

using Code = screen::Key::Code;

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

const Listing& visible_listing(const State& state, std::size_t place) {
  return state.snapshot.listings->at(state.visible.at(std::min(place, state.visible.size() - 1)));
}

std::optional<std::size_t> place_of(const State& state, const std::string& id) {
  for (std::size_t place = 0; place < state.visible.size(); ++place)
    if (visible_listing(state, place).id == id) return place;
  return {};
}

/// "winter/" for a lot, and empty for a single auction.
std::string sale_prefix_of(const std::string& id) { return id.substr(0, id.find('/') + 1); }

void apply_filters(State& state) {
  state.visible.clear();
  if (!state.snapshot.listings) return;
  const Listings& all = *state.snapshot.listings;
  for (std::size_t index = 0; index < all.size(); ++index) {
    const Listing& one = all[index];
    const bool wanted = state.only_own ? !one.standing.empty() : !one.ended || one.id == state.selected;
    if (wanted && (state.search.empty() || unicode::contains_words(one.id + " " + one.title, state.search)))
      state.visible.push_back(index);
  }
  if (state.search.empty()) return;
  // A search for 12 puts lot 12 before lot 3, "12 spoons". The selected sale's lot 12 comes first.
  const std::string words = unicode::search_words(state.search);
  const auto inexact = std::stable_partition(state.visible.begin(), state.visible.end(), [&](std::size_t index) {
    return unicode::search_words(all[index].id).ends_with(words);
  });
  std::stable_partition(state.visible.begin(), inexact, [&](std::size_t index) {
    return sale_prefix_of(all[index].id) == sale_prefix_of(state.selected);
  });
}

/// Whether a search for a number may mean another lot than its first match. If lot 45 has closed, that is lot 145.
bool is_doubtful_match(const State& state) {
  const std::string words = unicode::search_words(state.search);
  if (state.match > 0 || words.find_first_of("0123456789") == std::string::npos) return false;
  const auto has_number = [&](std::size_t place) {
    return place < state.visible.size() && unicode::search_words(visible_listing(state, place).id).ends_with(words);
  };
  if (!has_number(0)) return true;
  const std::string& id = visible_listing(state, 0).id;
  if (unicode::search_words(id) == words) return false;
  const std::string selected_sale = sale_prefix_of(state.selected);
  return selected_sale.empty() ? has_number(1) : sale_prefix_of(id) != selected_sale;
}

/// A lot is also included if it was sold to another bidder while the user led, as at its buy-now price.
Listings outbid_listings(const Listings& known, const Listings& before, const Listings& latest) {
  std::map<std::string, std::size_t> ranks;
  for (const Listing& one : before)
    if (one.standing == "leads") ranks[one.id] = 0;
  for (std::size_t index = 0; index < known.size(); ++index) ranks[known[index].id] = index + 1;
  Listings outbid;
  for (const Listing& one : latest) {
    const auto rank = one.standing == "lost" && one.status == "sold" ? ranks.find(one.id) : ranks.end();
    const bool bought_away = rank != ranks.end() && (rank->second == 0 || known[rank->second - 1].ended);
    if (one.standing == "outbid" || bought_away) outbid.push_back(one);
  }
  std::ranges::stable_sort(outbid, {}, [&ranks](const Listing& one) { return ranks[one.id]; });
  return outbid;
}

void move_selection(State& state, std::ptrdiff_t distance) {
  if (!state.input.empty()) {
    state.hint = "To select another auction, first send this line or clear it with Esc.";
  } else if (!state.visible.empty()) {
    const auto from = state.position();
    state.selected = visible_listing(state, from ? moved(*from, distance) : 0).id;
  }
}

void set_filters(State& state, std::string search, bool only_own) {
  state.search = std::move(search);
  state.only_own = only_own;
  state.match = 0;
  apply_filters(state);
}

/// In doubt, the search stays open. Otherwise the next number would be a bid on the wrong lot.
void edit_search(State& state, const screen::Key& key, const std::string& previous_hint) {
  if (key.may_be_alt) return;
  if (state.input.edit(key)) return set_filters(state, state.input.text(), false);
  state.match = std::min(moved(state.match, distance_of(key.code)), std::max<std::size_t>(state.visible.size(), 1) - 1);
  if (key.code != Code::enter && key.code != Code::escape) return;
  if (key.code == Code::escape || (state.input.empty() && state.match == 0)) {
    set_filters(state, {}, false);
  } else if (state.visible.empty()) {
    state.hint = "Nothing matches. Change the search, or press Esc.";
    return;
  } else {
    const std::string& id = visible_listing(state, state.match).id;
    const std::string question = "Did you mean " + id + "? Press Enter again to select it.";
    if (is_doubtful_match(state) && previous_hint != question) {
      state.hint = question;
      return;
    }
    state.selected = id;
  }
  state.input.clear();
  state.mode = Mode::bid;
}

std::string describe_bid(const State& state, Request::Kind kind, const std::string& typed) {
  std::string amount = typed;
  if (const Listing* listing = state.selection(); listing != nullptr && listing->price)
    if (const auto parsed = parse_money(typed, listing->price->currency)) amount = format(*parsed);
  return (kind == Request::Kind::maximum_bid ? "a maximum bid of " : "a bid of ") + amount + " on " + state.selected;
}

Effect submit(State& state, Request::Kind kind, std::string text) {
  if (state.selected.empty()) {
    state.hint = "No auction is selected. Press Esc to clear the line.";
    return {};
  }
  if (!state.snapshot.listings) {
    state.hint = "Not sent, because the auctions had not loaded yet. Check the line, and press Enter again.";
    return {};
  }
  if (state.progress.pending) {
    state.hint = "Not sent, because your previous request is still pending.";
    return {};
  }
  const bool is_bid = kind == Request::Kind::bid || kind == Request::Kind::maximum_bid;
  // After * and an amount, the user probably means a lot that is listed.
  if (is_bid && state.only_own && !state.position()) {
    state.hint = "Not sent, because " + state.selected + " is not in this list. Press Esc, and select a lot with Down.";
    return {};
  }
  state.unsent = Unsent::none;
  state.input.clear();
  state.sent_bid = is_bid ? describe_bid(state, kind, text) : "";
  return {.request = Request{kind, state.selected, std::move(text)}};
}

Effect submit_input(State& state) {
  constexpr std::string_view kMaximum = "max ";
  const std::string& typed = state.input.text();
  const bool is_blank = typed.find_first_not_of(' ') == std::string::npos;
  state.unsent = is_blank ? Unsent::blank : state.mode == Mode::chat ? Unsent::message : Unsent::amount;
  if (is_blank) return {};
  if (state.mode == Mode::chat) return submit(state, Request::Kind::say, typed);
  if (typed.starts_with(kMaximum) && typed != kMaximum)
    return submit(state, Request::Kind::maximum_bid, typed.substr(kMaximum.size()));
  return submit(state, Request::Kind::bid, typed);
}

/// The answer is a whole line, so that a "y" in text that was typed ahead confirms nothing.
Effect answer_question(State& state, const screen::Key& key) {
  state.scroll = moved(state.scroll, distance_of(key.code));
  state.input.edit(key);
  if (key.code != Code::enter && key.code != Code::escape) return {};
  const std::string typed = state.input.take();
  state.input = std::exchange(state.chat_draft, {});
  state.scroll = 0;
  return {.answer = key.code == Code::enter && (typed == "y" || typed == "Y" || typed == "yes")};
}

}  // namespace

void State::update(Snapshot latest) {
  const std::string marked = match > 0 && !visible.empty() ? visible_listing(*this, match).id : "";
  const auto before = std::exchange(snapshot, std::move(latest)).listings;
  if (snapshot.listings != before) {
    apply_filters(*this);
    match = place_of(*this, marked).value_or(0);
    if (snapshot.listings) outbid = outbid_listings(outbid, *(before ? before : snapshot.listings), *snapshot.listings);
  }
  if (selected.empty() && input.empty()) move_selection(*this, 0);
}

void State::set_progress(Progress latest) {
  if (!latest.question.empty() && latest.question != progress.question) {
    if (mode == Mode::chat) chat_draft = input;
    input.clear();
    unsent = Unsent::none;
  }
  if (progress.pending && !latest.pending) hint.clear();
  progress = std::move(latest);
}

std::optional<std::size_t> State::position() const { return place_of(*this, selected); }

const Listing* State::selection() const {
  if (!snapshot.listings) return nullptr;
  const auto found = std::ranges::find(*snapshot.listings, selected, &Listing::id);
  return found == snapshot.listings->end() ? nullptr : &*found;
}

Effect State::press(const screen::Key& key) {
  if (key.code == Code::quit) return {.quit = true};
  if (key.code == Code::resize) return {};
  if (hidden) return {.quit = key.is('q')};
  const std::string previous_hint = std::exchange(hint, {});
  // Alt-2 arrives as Esc and 2. If that cleared the line, 1250 would become 250.
  if (key.may_be_alt && !input.empty()) {
    if (mode == Mode::bid) input.mark_slip();
    unsent = Unsent::none;
    return {};
  }
  if (!progress.question.empty()) return answer_question(*this, key);
  // Any key closes the help, and most also act. If "/77" were dropped, the next amount would go to the previous lot.
  if (std::exchange(shows_help, false) && (key.is('?') || key.code == Code::escape)) return {};
  if (mode == Mode::search) {
    edit_search(*this, key, previous_hint);
    return {};
  }
  // Otherwise 30, Enter and 35 would bid 3035.
  if (unsent == Unsent::amount && (key.code == Code::text || key.code == Code::paste)) input.clear();
  if (input.empty() || key.code == Code::escape) unsent = Unsent::none;
  const bool chatting = mode == Mode::chat;
  // Other letters stay in the line. If they were dropped, "I paid 25" would become a bid.
  const bool accepts_shortcut = input.empty() && !chatting;
  if (accepts_shortcut && key.is('q')) return {.quit = true};
  if (accepts_shortcut && key.is('l')) return submit(*this, Request::Kind::like, {});
  if (key.code == Code::enter) return submit_input(*this);
  if (accepts_shortcut && key.is('/')) {
    mode = Mode::search;
    set_filters(*this, {}, false);
    return {};
  }

  if (accepts_shortcut && key.is('?'))
    shows_help = true;
  else if (accepts_shortcut && key.is('*'))
    set_filters(*this, {}, !only_own);
  else if (key.code == Code::escape && input.empty())
    set_filters(*this, {}, false);
  else if (key.code == Code::escape)
    input.clear();
  else if (key.code == Code::tab && chatting && !input.empty())
    hint = "To bid, first send this message or clear it with Esc.";
  else if (key.code == Code::tab)
    mode = chatting ? Mode::bid : Mode::chat;
  else if (const auto distance = distance_of(key.code); distance != 0)
    move_selection(*this, distance);
  else if (input.edit(key))
    unsent = Unsent::none;
  return {};
}

}  // namespace gavel::cli::bid_screen
