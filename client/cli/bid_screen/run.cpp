// gavel bid --screen: connects the terminal, the screen's state and the cluster.
#include <algorithm>
#include <csignal>

#include "client/cli/auction/amounts.hpp"
#include "client/cli/bid_screen/drawing.hpp"
#include "client/cli/bid_screen/feed.hpp"
#include "client/cli/bid_screen/sender.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/remote/checkout_cluster.hpp"
#include "client/remote/saved_cluster.hpp"
#include "client/screen/terminal.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace bid_screen {
namespace {

/// Returns the ID under which the screen lists an auction, a lot, or the first open lot of a sale.
std::string listed_id(Context& context, const std::string& typed) {
  if (typed.empty()) return {};
  if (is_of_sale(context, typed)) {
    const LotAddress address(typed);
    auto opened = open_sale(context, address.sale);
    if (!address.lot.empty()) return opened.id() + "/" + need(opened.sale.call(sale::AskStory{address.lot})).number;
    for (const auto& lot : need(opened.sale.lots()))
      if (!has_ended(lot.view.state)) return opened.id() + "/" + lot.terms.number;
  } else if (const auto found = need(context.cluster().running(typed)); !found.outcome) {
    return found.id;
  }
  fail_with(Exit::rejected, harmless(typed) + " is not open for bids. To see what is, run: gavel bid --screen");
}

void name_cluster(State& state, Context& context) {
  const client::Client& client = context.cluster().connection().client();
  SavedCluster cluster;
  cluster.name = context.settings.cluster;
  cluster.id = client.cluster_id();
  state.is_sample_cluster = is_sample_cluster(cluster.name, client.known_gateways());
  state.cluster = state.is_sample_cluster || !cluster.id ? cluster.name : cluster.label();
}

/// Runs until the user quits. Returns the user's last request.
Request interact(State& state, Feed& feed, Sender& sender) {
  screen::Terminal terminal;
  Request last;
  for (;;) {
    state.update(feed.snapshot());
    const bool was_pending = state.progress.pending;
    state.set_progress(sender.progress());
    if (was_pending && !state.progress.pending) feed.note_response(last.target);
    state.hidden = is_too_small(terminal.size());
    state.scroll = std::min(state.scroll, scroll_limit(state, terminal.size()));
    feed.select(state.selected);
    terminal.draw(draw(state, terminal.size(), bus::wall_now() + state.snapshot.clock_offset));
    const auto key = terminal.read_key(state.progress.pending ? 20ms : 100ms);
    const Effect effect = key ? state.press(*key) : Effect{};
    if (effect.quit) return last;
    if (effect.answer) sender.answer(*effect.answer);
    if (effect.request) {
      sender.send(last = *effect.request);
      state.progress = {.pending = true};
    }
  }
}

}  // namespace
}  // namespace bid_screen

void run_bid_screen(Context& context, const std::string& auction) {
  using namespace bid_screen;
  if (!screen::is_available() || !context.output().for_people())
    fail_with(Exit::usage,
              "--screen needs a terminal, and has no JSON output. In a script, use gavel bid AUCTION AMOUNT and gavel "
              "watch");
  Settings settings = context.settings;
  settings.stays = true;
  need(context.cluster().nodes());  // Reports a missing cluster or key before the screen opens.
  expect_unexpanded_amounts();
  State state{listed_id(context, auction)};
  name_cluster(state, context);
  state.hint = screen::opening_note();
  Request last;
  bool was_interrupted = false;
  {
    Feed feed(settings, state.selected);
    Sender sender(settings);
    last = interact(state, feed, sender);
    was_interrupted = interrupted();
    std::raise(SIGINT);  // Cancels the calls that the two threads are waiting for.
  }
  forget_interrupt();
  if (last.is_bid() && state.progress.pending && state.progress.question.empty())
    fail_with(Exit::unknown,
              "you quit before your last bid had a response, so it may have been placed. To check, run: " +
                  (names_lot(last.target) ? "gavel sale mine" : "gavel auction history " + last.target));
  if (was_interrupted) fail_with(Exit::interrupted, "");
}

}  // namespace gavel::cli
