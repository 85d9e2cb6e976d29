#include "client/print/rows.hpp"

#include <utility>

#include "common/base/print.hpp"

namespace gavel::cli {
namespace {

Row or_null(const std::optional<std::string>& text) { return text ? Row(*text) : Row(); }

Row hex_list(const std::vector<Uid>& uids) {
  Row all = Row::array();
  for (const Uid uid : uids) all.push_back(gavel::print(uid));
  return all;
}

}  // namespace

WallTime end_of(const auction::Summary& summary) { return summary.end == WallTime{} ? summary.terms.end : summary.end; }

Row with_minor_units(Row row, std::initializer_list<std::pair<const char*, Money>> amounts) {
  for (const auto& [name, amount] : amounts) {
    row[std::string(name) + "_minor"] = amount.minor;
    row["currency"] = amount.currency.code();
  }
  return row;
}

Row row(const directory::Item& item) {
  return with_minor_units({{"id", item.id},
                           {"title", item.title},
                           {"start_price", format(item.start_price)},
                           {"increment", format(item.increment)},
                           {"seller", item.seller},
                           {"state", words_for(item.state)}},
                          {{"start_price", item.start_price}, {"increment", item.increment}});
}

Row row(const directory::Auction& a, const Names& names) {
  Row all{{"id", a.id},
          {"auction", a.id},
          {"title", a.terms.title},
          {"state", a.outcome ? "ended" : "running"},
          {"end", iso(a.terms.end)},
          {"winner", a.outcome ? or_null(a.outcome->winner) : Row()},
          {"price", a.outcome && a.outcome->winner ? Row(format(a.outcome->price)) : Row()},
          {"bids", a.outcome ? Row(a.outcome->bids) : Row()},
          {"group", a.group.value},
          {"auctioneer", names.of(a.active)},
          {"served_by", names.of(a.members)},
          {"active", gavel::print(a.active)},
          {"members", hex_list(a.members)},
          {"starter", a.starter},
          {"order", words_for(a.order)}};
  return a.outcome && a.outcome->winner ? with_minor_units(std::move(all), {{"price", a.outcome->price}}) : all;
}

Row row(const auction::BidRecord& bid) {
  return with_minor_units({{"ordinal", bid.ordinal},
                           {"time", iso(bid.time)},
                           {"bidder", bid.bidder},
                           {"amount", format(bid.amount)},
                           {"slot", bid.slot.value},
                           {"session", bid.session.value},
                           {"number", bid.request.value},
                           {"chain", gavel::print(bid.chain)}},
                          {{"amount", bid.amount}});
}

Row row(const auction::Outcome& outcome) {
  Row all{{"winner", or_null(outcome.winner)},
          {"price", outcome.winner ? Row(format(outcome.price)) : Row()},
          {"bids", outcome.bids},
          {"slot", outcome.slot.value},
          {"closed_at", iso(outcome.closed_at)},
          {"chain", gavel::print(outcome.chain)}};
  return outcome.winner ? with_minor_units(std::move(all), {{"price", outcome.price}}) : all;
}

Row row(const auction::Summary& s) {
  Row rejected = Row::object();
  for (const auto& r : s.rejections) rejected[std::string(words_for(r.verdict))] = r.count;
  Row all{{"auction", s.terms.auction},
          {"title", s.terms.title},
          {"seller", s.terms.seller},
          {"start_price", format(s.terms.start_price)},
          {"increment", format(s.terms.increment)},
          {"start", iso(s.terms.start)},
          {"end", iso(end_of(s))},
          {"announced_end", iso(s.terms.end)},
          {"leader", s.leading ? Row(s.leading->bidder) : Row()},
          {"price", s.leading ? Row(format(s.leading->amount)) : Row()},
          {"enough", s.outcome ? Row() : Row(format(s.enough))},
          {"bids", s.bids},
          {"participants", s.participants},
          {"present", s.present},
          {"rejected", rejected},
          {"outcome", s.outcome ? row(*s.outcome) : Row()},
          {"chain", gavel::print(s.chain)}};
  all = with_minor_units(std::move(all), {{"start_price", s.terms.start_price}, {"increment", s.terms.increment}});
  if (s.leading) all = with_minor_units(std::move(all), {{"price", s.leading->amount}});
  return s.outcome ? all : with_minor_units(std::move(all), {{"enough", s.enough}});
}

Section items_section() {
  return {"items",
          {{"id", "ID"},
           {"title", "TITLE"},
           {"start_price", "START"},
           {"increment", "INCREMENT"},
           {"seller", "SELLER"},
           {"state", "STATE"}},
          {},
          "no items; add one with: gavel auction item add \"A lamp\" --start 20.00"};
}
Section auctions_section(WallTime now) {
  return {"auctions",
          {{"id", "AUCTION"},
           {"title", "TITLE"},
           {"state", "STATE"},
           {"end", "ENDS", until_in(now)},
           {"winner", "WINNER"},
           {"current_price", "PRICE"},
           {"auctioneer", "AUCTIONEER"},
           {"served_by", "SERVED BY"}},
          {},
          "no auctions; start one with: gavel auction start ITEM --duration 60s"};
}
Section history_section() {
  return {"bids",
          {{"ordinal", "BID"},
           {"time", "TIME", moment_in},
           {"bidder", "BIDDER"},
           {"amount", "AMOUNT"},
           {"slot", "SLOT"},
           {"session", "SESSION"},
           {"number", "NUMBER"}},
          {},
          "no bids yet"};
}

Section clients_section() {
  return {"clients",
          {{"name", "CLIENT"},
           {"id", "ID"},
           {"node", "NODE"},
           {"stays", "STAYS"},
           {"idle", "IDLE"},
           {"calls", "CALLS"},
           {"watches", "WATCHES"}},
          {},
          "no other clients are connected"};
}

std::string describe(const auction::BidRecord& bid) {
  return harmless(bid.bidder) + " is the high bidder at " + format(bid.amount) + " (bid " +
         std::to_string(bid.ordinal) + ")";
}

std::string describe(const std::string& auction, const auction::Outcome& outcome) {
  if (!outcome.winner) return harmless(auction) + " closed without a bid";
  return harmless(auction) + " closed: " + harmless(*outcome.winner) + " won for " + format(outcome.price) + " after " +
         plural(outcome.bids, "bid");
}

std::string describe(const auction::Summary& s, WallTime now) {
  std::string text =
      harmless(s.terms.auction) + "  " + harmless(s.terms.title) + ", sold by " + harmless(s.terms.seller) + "\n";
  text += "starting price " + format(s.terms.start_price) + ", bid increment " + format(s.terms.increment) +
          ", open until " + until(end_of(s), s.outcome ? end_of(s) : now) +
          (s.end == WallTime{} ? "" : " (extended from " + moment(s.terms.end) + ")") + "\n";
  text += s.leading ? describe(*s.leading) : "no bid yet";
  if (!s.outcome) text += "; the minimum bid is " + format(s.enough);
  text += "\n" + plural(s.participants, "participant");
  for (const std::string& name : s.present) text += (&name == &s.present.front() ? ": " : ", ") + harmless(name);
  if (s.outcome) text += "\n" + describe(s.terms.auction, *s.outcome);
  return text;
}

Telling describe(const auction::Event& event) {
  if (const auto* bid = std::get_if<auction::NewHighest>(&event)) {
    Row r{{"event", "bid"}, {"auction", bid->auction}};
    r.update(row(bid->bid));
    return {r, exact_moment(bid->bid.time) + "  " + harmless(bid->auction) + ": " + describe(bid->bid)};
  }
  if (const auto* closed = std::get_if<auction::Closed>(&event)) {
    Row r{{"event", "closed"}, {"auction", closed->auction}};
    r.update(row(closed->outcome));
    return {r, exact_moment(closed->outcome.closed_at) + "  " + describe(closed->auction, closed->outcome)};
  }
  const auto presence = [](const auto& p, const char* verb) -> Telling {
    return {{{"event", verb}, {"auction", p.auction}, {"name", p.name}, {"participants", p.participants}},
            harmless(p.auction) + ": " + harmless(p.name) + " " + verb};
  };
  if (const auto* put_off = std::get_if<auction::PutOff>(&event))
    return {{{"event", "put_off"},
             {"auction", put_off->auction},
             {"end", iso(put_off->end)},
             {"outage_ms", put_off->outage.count() / 1000}},
            harmless(put_off->auction) + ": bidding was unavailable for " + print(put_off->outage) +
                ", so the auction is extended until " + moment(put_off->end)};
  if (const auto* joined = std::get_if<auction::Joined>(&event)) return presence(*joined, "joined");
  return presence(std::get<auction::Left>(event), "left");
}

Telling describe(const directory::Event& event, const Names& names) {
  if (const auto* node = std::get_if<directory::NodeChanged>(&event)) {
    const auto& n = node->node;
    const std::string state = !node->member                     ? "was removed"
                              : n.life == directory::Life::lost ? "is lost and is being replaced"
                              : n.life == directory::Life::down ? "is down"
                              : n.draining                      ? "is draining"
                                                                : "is up";
    return {{{"event", "node"},
             {"node", n.name},
             {"uid", gavel::print(n.uid)},
             {"state", node->member ? Row(state_of(n)) : Row("removed")},
             {"used", n.used},
             {"slots", n.slots},
             {"alive", n.life == directory::Life::up},
             {"member", node->member}},
            "node " + harmless(n.name) + " " + state + " (hosts " + plural(n.used, "auction") + ")"};
  }
  if (const auto* item = std::get_if<directory::ItemChanged>(&event)) {
    Row r{{"event", "item"}};
    r.update(row(item->item));
    return {r, "item " + harmless(item->item.id) + " (" + harmless(item->item.title) +
                   "): " + std::string(words_for(item->item.state))};
  }
  if (const auto* opened = std::get_if<directory::StandingChanged>(&event)) {
    const auto& s = opened->standing;
    const auto founders = names.of(s.genesis);
    return {{{"event", "standing"}, {"service", s.name}, {"group", s.group.value}, {"founders", founders}},
            "created group " + harmless(s.name) + " on " + harmless(joined(founders))};
  }
  const auto& a = std::get<directory::AuctionChanged>(event).auction;
  Row r{{"event", "auction"}};
  r.update(row(a, names));
  if (a.outcome) return {r, describe(a.id, *a.outcome)};
  return {r, "auction " + harmless(a.id) + " runs until " + moment(a.terms.end) + " on " +
                 harmless(joined(names.of(a.members))) + ", leader " + harmless(names.of(a.active))};
}

}  // namespace gavel::cli
