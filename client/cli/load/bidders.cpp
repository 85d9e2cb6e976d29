// bidders: several bidders at once, each with a connection and a session of its own, who bid each other up. Prints
// every answer with what an auditor needs to find the bid again in the replicas. For demonstrations and tests.
#include "client/cli/commands.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/load/load_users.hpp"
#include "client/print/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct BiddersOptions {
  std::string auction, duration = "10s", pause = "20ms";
  std::size_t bidders = 3;
  std::uint64_t seed = 1;
};

class Bidder {
 public:
  Bidder(const Settings& settings, const directory::Auction& auction, const BiddersOptions& options, std::size_t index)
      : cluster_(need(Cluster::at(settings_of_user(settings, "bidder", index)))),
        auction_(auction),
        random_(options.seed * 1000 + index),
        pause_(*parse_duration(options.pause)),
        until_(bus::steady_now() + *parse_duration(options.duration)) {}

  void run() {
    Money enough = auction_.terms.start_price;
    while (bus::steady_now() < until_ && !interrupted() && !closed_) {
      Money amount = enough;
      const auto more = auction_.terms.increment.minor * random_.between(0, 2);
      if (const auto sum = checked_add(amount, {more, amount.currency})) amount = *sum;
      enough = bid(amount).value_or(enough);
      rest();
    }
  }

 private:
  /// What would be enough next, if the auction said so.
  std::optional<Money> bid(const Money& amount) {
    const TimePoint sent = bus::steady_now();
    const auto outcome = cluster_.connection().command(
        auction_.group, wire::encode_as<auction::Command>(auction::Bid{cluster_.settings().as, amount}));
    if (outcome.kind == client::OutcomeKind::cancelled) return {};
    const TimePoint answered = bus::steady_now();
    if (outcome.kind == client::OutcomeKind::unknown_group) auction_ = need(cluster_.auction(auction_.id));  // restored
    const wire::Decoded<auction::Reply> reply(outcome.kind == client::OutcomeKind::ok ? outcome.body : BytesView());
    const auto* judged = reply.get_if<auction::BidReply>();
    const std::string verdict(judged != nullptr ? words_for(judged->verdict) : client::print(outcome.kind));
    tell(amount, verdict, judged, outcome, sent, answered);
    if (judged == nullptr) return {};
    closed_ = judged->verdict == auction::Verdict::closed;
    return judged->enough;
  }

  void tell(const Money& amount, const std::string& verdict, const auction::BidReply* judged,
            const client::Outcome& outcome, TimePoint sent, TimePoint answered) {
    Row line{{"auction", auction_.id},
             {"bidder", cluster_.settings().as},
             {"amount", format(amount)},
             {"verdict", verdict},
             {"acknowledged", judged != nullptr},
             {"accepted", judged != nullptr && judged->verdict == auction::Verdict::accepted},
             {"slot", judged != nullptr ? Row(judged->slot.value) : Row()},
             {"ordinal", judged != nullptr && judged->ordinal != 0 ? Row(judged->ordinal) : Row()}};
    line.update(audit_row(outcome, sent, answered));
    if (cluster_.settings().format != Format::table) return print_line(line);
    print_line(cluster_.settings().as + " " + format(amount) + ": " + verdict + " (" +
               std::to_string((answered - sent).count() / 1000) + " ms, via " + harmless(outcome.gateway_name) + ")");
  }

  void rest() {
    const TimePoint until = std::min(until_, bus::steady_now() + random_.between(Duration(0), pause_));
    while (bus::steady_now() < until && !interrupted()) cluster_.connection().turn(until);
  }

  Cluster cluster_;
  directory::Auction auction_;
  Random random_;
  Duration pause_;
  TimePoint until_;
  bool closed_ = false;
};

/// Registers, and bids for any of the lots that have not ended: exactly, or with a maximum.
void bid_in_sale(const Settings& settings, const BiddersOptions& options, std::size_t index) {
  Cluster cluster = need(Cluster::at(settings));
  const LotAddress address(options.auction);
  auto remote = need(RemoteSale::open(cluster, address.sale));
  need(remote.call(sale::Enrol{settings.as, need(remote.view()).revision}));
  auto lots =
      address.lot.empty() ? need(remote.lots()) : std::vector{need(remote.call(sale::AskStory{address.lot})).lot};
  Random random(options.seed * 1000 + index);
  for (const TimePoint end = bus::steady_now() + *parse_duration(options.duration);
       bus::steady_now() < end && !lots.empty() && !interrupted();) {
    const auto lot = lots.begin() + random.between(0, std::ssize(lots) - 1);
    const Currency currency = lot->view.price.currency;
    const sale::Amount more = random.between(0, lot->view.enough / currency.scale() / 2 + 1) * currency.scale();
    const bool maximum = random.chance(0.3) && lot->terms.kind != sale::Kind::sealed;
    const sale::Bid bid{lot->terms.number, settings.as, {lot->view.enough + more, currency}, maximum};
    const TimePoint sent = bus::steady_now();
    const auto reply = remote.call(bid);
    const std::string verdict(reply ? words_for(reply->verdict) : client::print(remote.outcome().kind));
    Row line = SaleRow(currency)
                   .text("sale", remote.id())
                   .text("lot", bid.lot)
                   .text("bidder", bid.bidder)
                   .money("amount", bid.amount.minor)
                   .flag("maximum", bid.maximum)
                   .text("verdict", verdict)
                   .flag("acknowledged", static_cast<bool>(reply))
                   .number("ordinal", reply ? reply->ordinal : 0)
                   .row;
    line.update(audit_row(remote.outcome(), sent, bus::steady_now()));
    print_line(settings.format == Format::table
                   ? joined({bid.bidder, "lot", bid.lot, format(bid.amount) + ":", verdict}, " ")
                   : on_one_line(line));
    if (reply && reply->lot) lot->view = *reply->lot;
    if (has_ended(lot->view.state)) lots.erase(lot);
    const TimePoint rested =
        std::min(end, bus::steady_now() + random.between(Duration(0), *parse_duration(options.pause)));
    while (bus::steady_now() < rested && !interrupted()) cluster.connection().turn(rested);
  }
}

void bidders(Context& context, const BiddersOptions& options) {
  duration_option("--duration", options.duration);
  duration_option("--pause", options.pause);
  if (is_of_sale(context, options.auction)) {
    const Exit code = run_users(options.bidders, "bidder", [&](std::size_t i) {
      bid_in_sale(settings_of_user(context.settings, "bidder", i), options, i);
    });
    if (code != Exit::ok) fail_with(code, "");
    return;
  }
  const auto auction = need(context.cluster().running(options.auction));
  static_cast<void>(run_users(options.bidders, "bidder",
                              [&](std::size_t i) { Bidder(context.settings, auction, options, i).run(); }));
}

}  // namespace

void add_bidders_command(args::Command& load, Context& context) {
  auto* command = load.add_subcommand("bids",
                                      "Run competing bidders and print every response\n\n"
                                      "Examples:\n"
                                      "  gavel load bids lot-7 --bidders 3 --duration 10s -o jsonl");
  auto* options = load.keep<BiddersOptions>();
  command->add_option("AUCTION", options->auction, "An auction, a sale or a lot")->required();
  command->add_option("--bidders", options->bidders, "Run this many bidders, at most 64")
      ->check(args::Range(1, 64))
      ->capture_default_str();
  command->add_option("--duration", options->duration, "Run for this long")->capture_default_str();
  command->add_option("--pause", options->pause, "Pause for up to this long after each bid")->capture_default_str();
  command->add_option("--seed", options->seed, "Seed the random amounts and pauses")->capture_default_str();
  command->callback(context.deferred([&context, options] { bidders(context, *options); }));
}

}  // namespace gavel::cli
