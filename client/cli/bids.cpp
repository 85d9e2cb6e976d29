// bid, join, leave, watch.
#include "client/cli/commands.hpp"
#include "client/cli/question.hpp"
#include "client/cli/sale/lots.hpp"
#include "client/print/rows.hpp"
#include "client/remote/follower.hpp"
#include "client/remote/shop_calls.hpp"

namespace gavel::cli {
namespace {

/// Somebody who leads already pays more for nothing: asked before, where somebody is there.
void ask_leader(Context& context, const directory::Auction& auction, const std::string& bidder, const Money& amount) {
  const auto summary = need(context.cluster().show(auction)).value;
  if (summary.outcome || !summary.leading || summary.leading->bidder != bidder) return;
  if (amount.currency != summary.enough.currency || amount.minor < summary.enough.minor) return;  // which is refused
  if (!agrees(context, "you lead " + harmless(auction.id) + " already, with " + format(summary.leading->amount) +
                           "; bid " + format(amount) + " all the same?"))
    fail_with(Exit::rejected, "no bid was made");
}

/// And told after it, elsewhere.
void tell_leader(Context& context, const directory::Auction& auction, const std::string& bidder,
                 std::uint64_t ordinal) {
  if (ordinal < 2) return;
  const auto told = context.cluster().history(auction, ordinal - 1);
  if (!told || told->value.empty()) return;  // the bid counts, whatever becomes of this question
  const auto& former = told->value.front();
  if (former.ordinal == ordinal - 1 && former.bidder == bidder)
    std::cerr << "gavel: " << harmless(bidder) << " led already, with " << format(former.amount) << '\n';
}

void bid(Context& context, const BidOptions& options) {
  if (names_lot(options.auction)) return bid_for_lot(context, options);
  if (!options.maximum.empty() || !options.absentee.empty())
    fail_with(Exit::usage, "--max and --for are for lots of sales, like winter/12A");
  check_amount(options.amount, options.currency);
  const auto auction = need(context.cluster().running(options.auction));
  const Money amount = read_amount(options.amount, options.currency, auction.terms.start_price.currency);
  if (context.follower) need(context.follower->follow(auction, false));
  const auto own = need(own_names(context.cluster()));
  const std::string& bidder = own.bidder;
  if (context.settings.as_given && own.name != context.settings.as)
    std::cerr << "gavel: this house takes bids from who is logged in, and that is " << harmless(own.name) << '\n';
  if (!context.settings.as_given && !context.settings.account.empty() && own.name != context.settings.account)
    std::cerr << "gavel: names are free in this house, so this bid is by " << harmless(own.name) << "; --as "
              << harmless(context.settings.account) << " bids under the account's name\n";
  const bool asks = !options.meant && somebody_is_there(context);
  if (asks) ask_leader(context, auction, bidder, amount);
  const auto told = need(context.cluster().bid(auction, {bidder, amount}));
  const auto& reply = told.value;
  const bool accepted = reply.verdict == auction::Verdict::accepted;
  Row all{{"auction", auction.id},
          {"bidder", bidder},
          {"amount", format(amount)},
          {"verdict", words_for(reply.verdict)},
          {"ordinal", accepted ? Row(reply.ordinal) : Row()},
          {"slot", reply.slot.value},
          {"session", told.outcome.session.value},
          {"number", told.outcome.number.value},
          {"leader", reply.leader ? Row(*reply.leader) : Row()},
          {"price", format(reply.price)},
          {"enough", reply.enough ? Row(format(*reply.enough)) : Row()},
          {"message", reply.message}};
  all = with_minor_units(std::move(all), {{"amount", amount}});
  if (reply.price.currency == amount.currency) {  // in another one the bid was refused
    all = with_minor_units(std::move(all), {{"price", reply.price}});
    if (reply.enough) all = with_minor_units(std::move(all), {{"enough", *reply.enough}});
  }
  if (accepted || !context.output().for_people())
    context.output().record(all, "accepted: " + format(amount) + " leads " + auction.id + " (bid " +
                                     std::to_string(reply.ordinal) + ", slot " + std::to_string(reply.slot.value) +
                                     ")");
  if (!accepted)
    fail_with(reply.verdict == auction::Verdict::unknown_auction ? Exit::not_found : Exit::rejected,
              std::string(words_for(reply.verdict)) + ": " + harmless(reply.message));
  if (!asks) tell_leader(context, auction, bidder, reply.ordinal);
}

void tell_presence(Context& context, const directory::Auction& auction, const auction::Presence& presence) {
  if (presence.verdict != auction::Verdict::accepted)
    fail_with(Exit::rejected, std::string(words_for(presence.verdict)) + ": " + harmless(presence.message));
  context.output().record({{"auction", auction.id},
                           {"name", presence.name},
                           {"present", presence.present},
                           {"participants", presence.participants}},
                          harmless(presence.name) + (presence.present ? " takes part in " : " has left ") + auction.id +
                              " (" + std::to_string(presence.participants) +
                              (presence.participants == 1 ? " participant)" : " participants)"));
}

struct WatchOptions {
  std::string auction;
  bool go_on = false;
  bool no_chat = false;
  bool mine = false;
};

void watch(Context& context, const WatchOptions& options) {
  const std::string& id = options.auction;
  const bool go_on = options.go_on || id.empty();
  if (options.mine) return watch_mine(context, id);
  if (!context.follower) context.settings.stays = go_on;
  if (is_of_sale(context, id)) return watch_sale(context, id, go_on);
  if (context.follower) {
    if (!id.empty()) need(context.follower->follow(need(context.cluster().running(id)), true, !options.no_chat));
    return;
  }
  Output output = context.output();
  Follower follower(
      context.cluster(), [&output](const Telling& telling) { output.line(telling.row, telling.sentence); },
      go_on && !options.no_chat);
  std::string auction;
  if (id.empty()) {
    need(follower.follow_directory(true));
  } else {
    const auto found = need(context.cluster().running(id));
    auction = found.id;
    need(follower.follow(found, true));
    if (go_on && !options.no_chat && follower.is_open(auction)) need(follower.follow_directory_silently());
  }
  if (!go_on && follower.is_open(auction)) {
    const auto summary = need(context.cluster().show(need(context.cluster().running(auction)))).value;
    Row state{{"event", "state"}};
    state.update(row(summary));
    output.line(state, describe(summary, need(context.cluster().now())));
  }
  while (go_on && (id.empty() || follower.is_open(auction))) {
    if (interrupted()) fail_with(Exit::interrupted, "");
    context.cluster().connection().turn(kNever);
    need(follower.catch_up());
  }
}

}  // namespace

void add_bid_commands(CLI::App& app, Context& context) {
  auto* make = app.add_subcommand("bid",
                                  "Bid in an auction, or for a lot of a sale\n\n"
                                  "Examples:\n"
                                  "  gavel bid lot-7 120.00\n"
                                  "  gavel bid lot-7 \"120.00 USD\" --as ann\n"
                                  "  gavel bid winter/12A --max 400");
  auto options = std::make_shared<BidOptions>();
  make->add_option("AUCTION", options->auction, "Its id, e.g. lot-7; or a lot, e.g. winter/12A")->required();
  auto* amount = make->add_option("AMOUNT", options->amount, "How much, e.g. 120.00")->required();
  make->add_option("--max", options->maximum, "Instead, for a lot: bid up to so much, as others make it necessary")
      ->type_name("AMOUNT")
      ->check(given)
      ->excludes(amount)
      ->each([amount](const std::string& /*maximum*/) { amount->required(false); });
  make->add_option("--for", options->absentee, "For the house: an absentee bid of that bidder")
      ->type_name("NAME")
      ->check(given);
  make->add_flag("--yes", options->meant, "It is meant, even if it is far above the price or you lead already");
  make->add_option("--currency", options->currency, "If the amount names none (default: the auction's)");
  make->callback([&context, options] { context.action = [&context, options] { bid(context, *options); }; });

  auto id = std::make_shared<std::string>();
  auto* join = app.add_subcommand("join",
                                  "Take part in an auction\n\n"
                                  "Examples:\n"
                                  "  gavel join lot-7 --as ann");
  join->add_option("AUCTION", *id, "Its id, e.g. lot-7")->required();
  join->callback([&context, id] {
    context.action = [&context, id] {
      const auto auction = need(context.cluster().running(*id));
      if (context.follower) need(context.follower->follow(auction, false));
      tell_presence(context, auction, need(context.cluster().join(auction)));
    };
  });
  auto* leave = app.add_subcommand("leave",
                                   "Take part no longer; a leading bid stands\n\n"
                                   "Examples:\n"
                                   "  gavel leave lot-7 --as ann");
  leave->add_option("AUCTION", *id, "Its id, e.g. lot-7")->required();
  leave->callback([&context, id] {
    context.action = [&context, id] {
      const auto auction = need(context.cluster().running(*id));
      tell_presence(context, auction, need(context.cluster().leave(auction)));
      if (context.follower) context.follower->unfollow(auction.id);
    };
  });

  auto* look = app.add_subcommand("watch",
                                  "What happens in an auction, or without one in the whole cluster\n\n"
                                  "Examples:\n"
                                  "  gavel watch lot-7        the bids up to now, and how it stands\n"
                                  "  gavel watch lot-7 -f     and those to come, until it closes, what is said in its "
                                  "room, and its likes\n"
                                  "  gavel watch -f           nodes, items and auctions as they come and go\n"
                                  "  gavel watch winter -f    the lots of a sale, or with winter/12A one of them\n"
                                  "  gavel watch --mine       your notices in sales: outbid, won, extended, withdrawn");
  auto watched = std::make_shared<WatchOptions>();
  look->add_option("AUCTION", watched->auction, "Its id, e.g. lot-7");
  look->add_flag("-f,--follow", watched->go_on, "Go on until the close");
  look->add_flag("--no-chat", watched->no_chat, "Only the auction, not what is said in its room and how it is liked");
  look->add_flag("--mine", watched->mine, "Your notices as they come, in that sale or in all");
  look->callback([&context, watched] { context.action = [&context, watched] { watch(context, *watched); }; });
}

}  // namespace gavel::cli
