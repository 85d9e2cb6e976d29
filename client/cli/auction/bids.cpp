// bid, join, leave, watch.
#include <algorithm>
#include <cctype>

#include "client/cli/commands.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/rows.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/follower.hpp"
#include "common/wire/describe.hpp"

namespace gavel::cli {
namespace {

/// A bid of more than this many times the minimum bid may be a slip. It is also the default of a sale.
constexpr std::int64_t kFarAboveFactor = 10;

/// Prompts if the bid is far above the price, or if the high bidder would only raise their own price.
void confirm_bid(Context& context, const directory::Auction& auction, const std::string& bidder, const Money& amount) {
  const auto summary = need(context.cluster().show(auction)).value;
  if (summary.outcome) return;
  if (amount.currency != summary.enough.currency || amount.minor < summary.enough.minor) return;  // which is refused
  std::vector<std::string> doubts;
  if (summary.leading && summary.leading->bidder == bidder)
    doubts.push_back("you are already the high bidder in " + harmless(auction.id) + ", at " +
                     format(summary.leading->amount));
  if ((amount.minor - 1) / kFarAboveFactor >= std::max(summary.enough.minor, auction.terms.increment.minor))
    doubts.push_back("this is far above the minimum bid of " + format(summary.enough) + " in " + harmless(auction.id) +
                     ", and the winner pays the full amount");
  if (!doubts.empty() && !agrees(context, joined(doubts, "; ") + "; bid " + format(amount) + " anyway?"))
    fail_with(Exit::rejected, "no bid was placed");
}

/// " --as 'Ann Lee'", to append to a suggested command. Empty without a value.
std::string repeated_option(const std::string& name, const std::string& value) {
  if (value.empty()) return {};
  const bool is_plain =
      std::ranges::all_of(value, [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '-'; });
  std::string word;
  for (const char letter : harmless(value)) word += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
  return " " + name + " " + (is_plain ? word : "'" + word + "'");
}

/// `gavel bid 30 lot-7`. An ID may be a number too, so this applies only if the amount is invalid.
void refuse_swapped_arguments(const Settings& settings, const BidOptions& options) {
  if (options.amount.empty() || !parse_money(options.auction, {})) return;
  try {
    check_amount(options.amount, options.currency);
  } catch (const Failure&) {
    if (options.amount.front() < 'a' || options.amount.front() > 'z') throw;
    fail_with(Exit::usage, "the auction or lot comes before the amount; run: gavel bid " +
                               harmless(options.amount.substr(0, directory::kMaxText)) + " " + options.auction +
                               repeated_option("--as", settings.as_given ? settings.as : "") +
                               repeated_option("--bidder", options.absentee) +
                               repeated_option("--currency", options.currency));
  }
}

/// And told after it, elsewhere.
void tell_leader(Context& context, const directory::Auction& auction, const std::string& bidder,
                 std::uint64_t ordinal) {
  if (ordinal < 2) return;
  const auto told = context.cluster().history(auction, ordinal - 1);
  if (!told || told->value.empty()) return;  // the bid counts, whatever becomes of this question
  const auto& former = told->value.front();
  if (former.ordinal == ordinal - 1 && former.bidder == bidder)
    std::cerr << "gavel: " << harmless(bidder) << " was already the high bidder, at " << format(former.amount) << '\n';
}

void bid(Context& context, const BidOptions& options) {
  refuse_swapped_arguments(context.settings, options);
  if (names_lot(options.auction)) return bid_for_lot(context, options);
  if (!options.maximum.empty() || !options.absentee.empty())
    fail_with(Exit::usage, "--max and --bidder apply only to a lot of a sale, such as winter/12A");
  check_amount(options.amount, options.currency);
  const auto auction = need(context.cluster().running(options.auction));
  const Money amount = read_amount(options.amount, options.currency, auction.terms.start_price.currency);
  if (context.follower) need(context.follower->follow(auction, false));
  const auto own = need(own_names(context.cluster()));
  const std::string& bidder = own.bidder;
  if (context.settings.as_given && own.name != context.settings.as)
    std::cerr << "gavel: this cluster requires accounts, so --as is ignored; you bid as " << harmless(own.name) << '\n';
  const bool asks = !options.meant && somebody_is_there(context);
  if (asks) confirm_bid(context, auction, bidder, amount);
  context.skip_echo({{"event", "bid"}, {"auction", auction.id}, {"bidder", bidder}, {"amount", format(amount)}});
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
    context.output().record(all, "accepted: " + format(amount) + " is the high bid in " + auction.id + " (bid " +
                                     std::to_string(reply.ordinal) + ", log index " + std::to_string(reply.slot.value) +
                                     ")");
  if (!accepted)
    fail_with(
        reply.verdict == auction::Verdict::unknown_auction ? Exit::not_found : Exit::rejected,
        std::string(words_for(reply.verdict)) + ": " + harmless(reply.message) +
            (reply.verdict == auction::Verdict::own_item ? "; bid as another user, with --as NAME or gavel login" : ""),
        wire::shown(reply.verdict));
  if (!asks) tell_leader(context, auction, bidder, reply.ordinal);
}

void tell_presence(Context& context, const directory::Auction& auction, const auction::Presence& presence) {
  if (presence.verdict != auction::Verdict::accepted)
    fail_with(Exit::rejected, std::string(words_for(presence.verdict)) + ": " + harmless(presence.message),
              wire::shown(presence.verdict));
  context.output().record({{"auction", auction.id},
                           {"name", presence.name},
                           {"present", presence.present},
                           {"participants", presence.participants}},
                          harmless(presence.name) + (presence.present ? " has joined " : " has left ") + auction.id +
                              " (" + std::to_string(presence.participants) +
                              (presence.participants == 1 ? " participant)" : " participants)"));
}

void skip_own_presence(Context& context, const directory::Auction& auction, const char* event) {
  if (!context.on_own_event) return;
  const auto own = need(own_names(context.cluster()));
  for (const std::string& name : std::set{own.name, own.bidder})
    context.skip_echo({{"event", event}, {"auction", auction.id}, {"name", name}});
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

void place_bid(Context& context, const BidOptions& options) { bid(context, options); }

void add_bid_commands(args::Command& app, Context& context) {
  auto* make = app.add_subcommand("bid",
                                  "Bid in an auction, or on a lot of a sale\n\n"
                                  "Examples:\n"
                                  "  gavel bid lot-7 120.00\n"
                                  "  gavel bid lot-7 \"120.00 USD\" --as ann\n"
                                  "  gavel bid winter/12A --max 400\n"
                                  "  gavel bid --screen");
  auto* options = app.keep<BidOptions>();
  auto* target =
      make->add_option("AUCTION", options->auction, "An auction ID such as lot-7, or a lot such as winter/12A")
          ->required();
  auto* amount =
      make->add_option("AMOUNT", options->amount, "The amount to bid, such as 120.00; omit it with --max")->required();
  auto* maximum = make->add_option("--max", options->maximum,
                                   "Leave a maximum (proxy) bid on a lot. Gavel bids for you up to this amount")
                      ->type_name("AMOUNT")
                      ->check(given)
                      ->excludes(amount)
                      ->each([amount](const std::string& /*maximum*/) { amount->required(false); });
  auto* absentee =
      make->add_option("--bidder", options->absentee, "Place an absentee bid for this bidder (clerk or admin)")
          ->type_name("NAME")
          ->check(given);
  auto* yes = make->add_flag("--yes", options->meant,
                             "Do not prompt, even if the bid is far above the price or you are the high bidder");
  auto* currency = make->add_option("--currency", options->currency,
                                    "Use this currency if the amount has none (default: the auction's)");
  auto* on_screen = app.keep<bool>(false);
  auto* screen_flag = make->add_flag("--screen", *on_screen,
                                     "Open the bidding screen, with live prices and chat. AUCTION is then optional");
  screen_flag->each([target, amount](const std::string& /*value*/) {
    target->required(false);
    amount->required(false);
  });
  for (auto* other : {amount, maximum, absentee, yes, currency}) screen_flag->excludes(other);
  make->callback(context.deferred([&context, options, on_screen] {
    *on_screen ? run_bid_screen(context, options->auction) : bid(context, *options);
  }));

  auto* look = app.add_subcommand("watch",
                                  "Show the events of an auction, a sale or the whole cluster\n\n"
                                  "Examples:\n"
                                  "  gavel watch lot-7        show the bids so far and the status\n"
                                  "  gavel watch lot-7 -f     follow bids, chat and likes until the close\n"
                                  "  gavel watch -f           follow changes to nodes, items and auctions\n"
                                  "  gavel watch winter -f    follow all lots of a sale\n"
                                  "  gavel watch --mine       follow your notices, such as outbid and won");
  auto* watched = app.keep<WatchOptions>();
  look->add_option("AUCTION", watched->auction, "An auction, a sale or a lot (default: the whole cluster)");
  look->add_flag("-f,--follow", watched->go_on, "Keep printing events until the close");
  look->add_flag("--no-chat", watched->no_chat, "Omit chat messages and likes");
  look->add_flag("--mine", watched->mine, "Follow your notices in one sale, or in all sales");
  look->callback(context.deferred([&context, watched] { watch(context, *watched); }));
}

void add_presence_commands(args::Command& noun, Context& context) {
  auto* id = noun.keep<std::string>();
  auto* join = noun.add_subcommand("join",
                                   "Join an auction as a participant\n\n"
                                   "Examples:\n"
                                   "  gavel auction join lot-7 --as ann");
  join->add_option("AUCTION", *id, "The auction ID, such as lot-7")->required();
  join->callback(context.deferred([&context, id] {
    const auto auction = need(context.cluster().running(*id));
    if (context.follower) need(context.follower->follow(auction, false));
    skip_own_presence(context, auction, "joined");
    tell_presence(context, auction, need(context.cluster().join(auction)));
    if (!context.follower) return;
    // A closed auction counts until now, so that a late `bid 25` cannot go to another one.
    std::erase_if(context.joined_auctions, [&](const std::string& other) {
      return context.follower->is_followed(other) && !context.follower->is_open(other);
    });
    context.joined_auctions.insert(auction.id);
  }));
  auto* leave = noun.add_subcommand("leave",
                                    "Leave an auction; your bids remain valid\n\n"
                                    "Examples:\n"
                                    "  gavel auction leave lot-7 --as ann");
  leave->add_option("AUCTION", *id, "The auction ID, such as lot-7")->required();
  leave->callback(context.deferred([&context, id] {
    const auto auction = need(context.cluster().running(*id));
    skip_own_presence(context, auction, "left");
    const auto presence = need(context.cluster().leave(auction));
    context.joined_auctions.erase(auction.id);
    tell_presence(context, auction, presence);
    if (context.follower) context.follower->unfollow(auction.id);
  }));
}

}  // namespace gavel::cli
