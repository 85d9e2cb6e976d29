// The bidder's commands: sale register, bid and sale mine.
#include "client/cli/house/person/registrar.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/own_lots.hpp"
#include "client/cli/house/sale/receipts.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/archive_cards.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::cli {
namespace {

void accept_terms(Context& context, const OpenedSale& opened) {
  const std::string& conditions = opened.view.terms.conditions;
  Row row = sale_row(opened.view).row;
  std::vector<std::string> steps;
  for (const auto& step : opened.view.terms.steps)
    steps.push_back(format_amount({step.step, opened.currency()}) +
                    (step.from == 0 ? "" : " from " + format_amount({step.from, opened.currency()})));
  row["steps"] = joined(steps);
  if (!row["tax"].is_null()) row["tax"] = cell(row["tax"]) + ", on the premium unless the lot specifies otherwise";
  const std::string terms = as_lines(row, "title currency steps soft_close cap premium tax") +
                            "\n\nEvery bid is binding." + (conditions.empty() ? "" : "\n\n" + conditions);
  if (!somebody_is_there(context))
    fail_with(Exit::rejected, "these are the terms of " + opened.id() + "; to accept them, add --accept\n" + terms);
  if (!agrees(context, terms + "\n\naccept these terms?")) fail_with(Exit::rejected, "you were not registered");
}

std::optional<sale::Amount> limit_in(const TypedWords& typed, const OpenedSale& opened) {
  if (!typed.has("--limit")) return {};
  return typed["--limit"] == "usual" ? 0 : typed.amount("--limit", opened.currency());
}

/// Marks a bidder who has no account, so that a later account of that name does not get the paddle without --link.
void register_by_house(Context& context, OpenedSale& opened, const TypedWords& typed) {
  sale::Register registration{typed["--bidder"]};
  registration.limit = limit_in(typed, opened);
  registration.paddle = typed_paddle(typed);
  if (typed.has("--link")) registration.without_account = false;
  if (const auto rules = need(context.cluster().house_rules()); rules.accounts_required) {
    const auto accounts = need(all_accounts(context.cluster()));
    const auto account = std::ranges::find(accounts, registration.bidder, &customers::Account::name);
    const bool has_none = account == accounts.end();
    if (has_none && typed.has("--link"))
      fail_with(Exit::not_found, "there is no account " + gavel::quoted(registration.bidder));
    if (has_none)
      std::cerr << "gavel: " << harmless(registration.bidder)
                << " has no account: only an admin can bid with this paddle\n";
    if (has_none) registration.without_account = true;
  }
  need(opened.sale.call(registration));
}

void register_bidder(Context& context, const TypedWords& typed) {
  const bool by_staff = typed.has("--bidder") || typed.has("--person");
  if ((typed.has("--limit") || typed.has("--link")) && !by_staff)
    fail_with(Exit::usage, "--limit and --link require --bidder NAME and the admin role");
  if (typed.has("--paddle") && !by_staff) fail_with(Exit::usage, "--paddle requires --person ID or --bidder NAME");
  if (typed.has("--bidder") && typed.has("--person")) fail_with(Exit::usage, "give either --person or --bidder");
  auto opened = open_sale(context, typed["SALE"]);
  std::string name = by_staff ? typed["--bidder"] : own_bidder(context);
  if (typed.has("--person") || people::id_in(typed["--bidder"]) != 0) {
    const auto person = need(find_person(context.cluster(), person_named(name.empty() ? typed["--person"] : name)));
    name = need(registrar_for(context, opened).add(person, typed_paddle(typed), limit_in(typed, opened))).name;
  } else if (!by_staff) {
    if (!typed.has("--accept")) accept_terms(context, opened);
    need(opened.sale.call(sale::Enrol{name, opened.view.revision}, Remedy::see_mine));
  } else {
    register_by_house(context, opened, typed);
  }
  take_part(context);
  const auto mine = need(opened.sale.mine(name));
  context.output().record(
      SaleRow(opened.currency())
          .text("sale", opened.id())
          .text("bidder", name)
          .number("paddle", mine.paddle)
          .money_if_any("limit", mine.limit)
          .row,
      harmless(name) + " has paddle " + std::to_string(mine.paddle) + " in " + opened.id() +
          (mine.limit == 0 ? ", without a limit" : ", with a limit of " + opened.money(mine.limit)));
}

/// An exact bid raises the high bidder's own price.
void ask_who_leads(Context& context, OpenedSale& opened, const sale::Bid& bid) {
  const auto mine = need(opened.sale.mine(bid.bidder));
  for (const auto& lot : mine.lots)
    if (lot.fate == sale::Fate::leads && sale::lot_key(lot.view.number) == sale::lot_key(bid.lot) &&
        bid.amount.minor >= lot.view.enough &&
        !agrees(context, "you are already the high bidder on " + opened.id() + "/" + lot.view.number + ", at " +
                             format(lot.view.price) + "; bid " + format(bid.amount) + " anyway?"))
      fail_with(Exit::rejected, std::string("no bid was placed; use ") + (context.ask ? "max AMOUNT" : "--max") +
                                    " to raise your maximum bid without raising the price");
}

/// At or above the buy-now price, any bid buys the lot, also a maximum bid.
void confirm_buy_now(Context& context, OpenedSale& opened, const sale::Bid& bid) {
  const auto story = opened.sale.call(sale::AskStory{bid.lot});
  if (!story && story.error().kind == ErrorKind::not_found) return;  // The bid itself reports the unknown lot.
  const auto lot = need(story).lot;
  if (lot.terms.buy_now == 0 || bid.amount.currency != opened.currency() || bid.amount.minor < lot.terms.buy_now ||
      has_ended(lot.view.state))
    return;
  if (!agrees(context, (bid.maximum ? "a maximum bid of " : "a bid of ") + format(bid.amount) +
                           " reaches the buy-now price; buy " + opened.id() + "/" + lot.view.number + " for " +
                           opened.money(lot.terms.buy_now) +
                           (lot.view.state == sale::State::planned ? " when it opens?" : " now?")))
    fail_with(Exit::rejected,
              "no bid was placed; to bid without buying, stay below " + opened.money(lot.terms.buy_now));
}

std::string why_refused(const OpenedSale& opened, const sale::Bid& bid, const sale::BidReply& reply) {
  using sale::Verdict;
  std::string why = harmless(reply.message);
  if (reply.verdict == Verdict::not_registered)
    why += ". To register, run: gavel sale register " + opened.id() +
           (bid.via == sale::Via::online ? "" : " --bidder NAME");
  if (reply.verdict == Verdict::far_above) why += "; to bid " + format(bid.amount) + " anyway, add --yes";
  if (reply.code == "maximum_not_allowed"_code) why += ", without --max";
  if (reply.verdict == Verdict::own_item) why = "a seller cannot bid for their own lot";
  if (reply.verdict == Verdict::paused) why = "try again after an admin has resumed bidding";
  if (reply.verdict == Verdict::not_open)
    why = "before a lot opens, you can only leave a maximum bid (--max), and only on an English lot";
  if (why.empty() && reply.verdict <= Verdict::below_increment)
    why = "the minimum bid is " + opened.money(std::max<sale::Amount>(reply.lot->enough, 1));
  if (why.empty()) {
    why = describe_lot(opened.id(), *reply.lot);
    why.replace(why.find(": "), 2, " is ");
  }
  return std::string(words_for(reply.verdict)) + ": " + why;
}

std::string what_bid_did(const OpenedSale& opened, const sale::Bid& bid, const sale::BidReply& reply) {
  const sale::LotView& lot = *reply.lot;
  const std::string name = opened.id() + "/" + lot.number;
  if (reply.verdict == sale::Verdict::outbid)
    return "outbid immediately: another bidder's maximum bid raised " + name + " to " + format(lot.price) +
           "; the minimum bid is now " + opened.money(lot.enough);
  if (lot.state == sale::State::sold) return "won: " + name + " for " + format(lot.price);
  const std::string maximum = "a maximum bid of " + format(bid.amount);
  if (lot.state == sale::State::planned)
    return "accepted: " + (bid.maximum ? maximum : format(bid.amount)) + " takes effect when " + name + " opens";
  if (lot.bids == 0) return "accepted: " + format(bid.amount) + " stays sealed until " + name + " closes";
  return "accepted: " + harmless(bid.bidder) + " is the high bidder on " + name + " at " +
         (bid.maximum ? format(lot.price) + ", with " + maximum : format(bid.amount)) +
         (lot.reserve == sale::Reserve::not_met ? "; the reserve is not met" : "");
}

/// A sealed bid replaces only one paddle's bid, so a higher one from before a merge can remain. The new bid is already
/// placed, so a failed read must not fail the command.
void warn_of_higher_sealed_bid(OpenedSale& opened, const sale::Bid& bid, const sale::LotView& lot) {
  const bool is_sealed = lot.state != sale::State::planned && lot.bids == 0;
  if (!is_sealed) return;
  const auto mine = opened.sale.call(sale::AskMine{.bidder = bid.bidder, .lots = {lot.number}});
  if (!mine || mine->other_paddles.empty()) return;
  for (const sale::MyLot& own : mine->lots)
    if (own.highest > bid.amount.minor)
      std::cerr << "gavel: warning: your bid of " << opened.money(own.highest)
                << " with another paddle still counts. Ask the auction house to void it\n";
}

void add_standing(Context& context, OpenedSale& opened, const std::string& bidder, sale::Mine mine, Section& lots,
                  Section& sums) {
  std::ranges::sort(mine.lots, sale::LotNumberLess(),
                    [](const sale::MyLot& lot) { return std::string_view(lot.view.number); });
  const auto invoices = need(opened.sale.invoices(bidder));
  auto totals = need(totals_won(context.cluster(), opened.sale, opened.view.terms, mine, invoices));
  sale::Amount won = totals[""];
  for (const auto& lot : mine.lots) {
    const sale::Amount total = totals[lot.view.number];
    won += total;
    const std::string_view fate = has_only_voided_bids(context.cluster(), bidder, lot) ? "voided" : words_for(lot.fate);
    lots.rows.push_back(lot_row(opened.id(), lot.view, lot.title)
                            .text("standing", lot.view.state == sale::State::withdrawn ? "withdrawn" : fate)
                            .money_if_any("my_bid", lot.highest)
                            .money_if_any("total", total)
                            .row);
  }
  sale::Amount paid = 0;
  for (const auto& invoice : invoices) paid += sale::paid_of(invoice);
  sums.rows.push_back(SaleRow(opened.currency())
                          .text("sale", opened.id())
                          .number("paddle", mine.paddle)
                          .money_if_any("limit", mine.limit)
                          .money("committed", mine.committed)
                          .money("won", won)
                          .money("paid", paid)
                          .money("owed", won - paid)
                          .row);
}

void show_mine(Context& context, const TypedWords& typed) {
  const std::string bidder = own_bidder(context);
  std::vector<std::string> ids{typed["SALE"]};
  if (!typed.has("SALE")) {
    ids.clear();
    const ArchiveCards own = need(archive_cards(context.cluster(), true));
    for (const auto& listed : need(context.cluster().sales()))
      if (!listed.archived || own.contains(listed.id)) ids.push_back(listed.id);
  }
  Section lots = sale_section("lots", "sale lot title standing price my_bid reserve total", "you have not bid yet");
  lots.ink = [](const Row& one, const std::string& key) {
    if (key != "standing") return Ink::plain;
    return one[key] == "leads" || one[key] == "won"        ? Ink::good
           : one[key] == "outbid" || one[key] == "offered" ? Ink::warning
                                                           : Ink::faint;
  };
  Section sums = sale_section("sales", "sale paddle limit committed won paid owed",
                              harmless(bidder) + " is not registered. To register, run: gavel sale register SALE");
  std::size_t reserved = 0;  // The sales in which the name belongs to another bidder. The command fails if all do.
  for (const std::string& id : ids) {
    auto opened = open_sale(context, id);
    auto found = opened.sale.mine(bidder);
    if (!found && !typed.has("SALE") && found.error().code == "name_reserved" && ++reserved < ids.size()) {
      std::cerr << "gavel: sale " << harmless(id) << " is not shown: " << harmless(found.error().message) << '\n';
      continue;
    }
    if (auto mine = need(std::move(found)); mine.paddle != 0)
      add_standing(context, opened, bidder, std::move(mine), lots, sums);
  }
  context.output().lists({lots, sums});
}

}  // namespace

void bid_for_lot(Context& context, const BidOptions& options) {
  const LotAddress address = lot_named(options.auction);
  const std::string& amount = options.maximum.empty() ? options.amount : options.maximum;
  check_amount(amount, options.currency);
  // A linearizable read waits for other bidders' disk syncs, so only the first one before the bid is linearizable.
  OpenedSale opened{need(RemoteSale::open(context.cluster(), address.sale)), {}};
  opened.sale.read_in_bulk();
  opened.view = need(opened.sale.view());
  const bool is_own = options.absentee.empty();
  sale::Bid bid{address.lot,
                is_own ? own_bidder(context) : options.absentee,
                read_amount(amount, options.currency, opened.currency()),
                !options.maximum.empty(),
                options.meant,
                is_own ? sale::Via::online : sale::Via::absentee};
  const bool asks = !options.meant && somebody_is_there(context);
  const bool registers = options.registers && need(opened.sale.call(sale::AskMine{bid.bidder})).paddle == 0;
  if (registers) accept_terms(context, opened);
  if (asks && is_own && !bid.maximum) ask_who_leads(context, opened, bid);
  if (asks) confirm_buy_now(context, opened, bid);
  if (registers) need(opened.sale.call(sale::Enrol{bid.bidder, opened.view.revision}, Remedy::see_mine));
  options.before_sending();
  auto reply = need(opened.sale.call(bid));
  if (asks && reply.verdict == sale::Verdict::far_above) {
    if (!agrees(context, harmless(opened.id() + "/" + bid.lot + ": " + reply.message) + "; bid " + format(bid.amount) +
                             " anyway?"))
      fail_with(Exit::rejected, "no bid was placed");
    bid.meant = true;
    reply = need(opened.sale.call(bid));
  }
  if (!reply.lot)
    fail_with(Exit::not_found,
              "there is no lot " + gavel::quoted(address.lot) + " in " + opened.id() +
                  "; to list its lots, run: gavel lot list " + opened.id(),
              wire::shown(reply.verdict));
  take_part(context);
  SaleRow all = lot_row(opened.id(), *reply.lot);
  all.text("bidder", bid.bidder)
      .text("amount", format(bid.amount))
      .flag("maximum", bid.maximum)
      .text("verdict", words_for(reply.verdict))
      .number("ordinal", reply.ordinal)
      .count("slot", reply.slot.value)
      .count("session", opened.sale.outcome().session.value)
      .count("number", opened.sale.outcome().number.value);
  if (bid.amount.currency == opened.currency()) all.money("amount", bid.amount.minor);
  if (!is_recorded(reply.verdict)) {
    const std::string why = why_refused(opened, bid, reply);
    context.output().record(all.text("message", why).row, {});
    fail_with(Exit::rejected, why, wire::refusal_code_in(wire::encode_as<sale::Reply>(reply)));
  }
  const std::string receipt = keep_receipt(opened.sale, {bid.lot, reply.ordinal, bid.bidder, reply.chain}, is_own);
  context.output().record(all.text("receipt", receipt).row,
                          what_bid_did(opened, bid, reply) + " (bid " + std::to_string(reply.ordinal) + ")");
  if (is_own) warn_of_higher_sealed_bid(opened, bid, *reply.lot);
}

void add_sale_bidding(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, register_bidder, "register", "Accept a sale's terms and get a paddle",
              "sale register winter\nsale register winter --bidder ann --limit 5000\n"
              "sale register winter --person 17 --paddle 101")
      .of_sale()
      .flag("--accept", "Accept the terms without a prompt")
      .takes("--bidder NAME", "Register this bidder, or change their limit (clerk or admin)")
      .takes("--person ID", "Register this person, who needs no account (staff)")
      .takes("--paddle NUMBER", "With --person or --bidder, choose the paddle (default: the lowest free number)")
      .flag("--link", "With --bidder, link the paddle to an account of that name that was created later")
      .takes("--limit AMOUNT",
             "With --bidder, limit the total of their winning and high bids; 'usual' restores the default");
  SaleCommand(under.sale, context, show_mine, "mine", "Show your bids, wins and what you owe",
              "sale mine\nsale mine winter")
      .takes("SALE", "The sale ID (default: all sales)");
}

}  // namespace gavel::cli
