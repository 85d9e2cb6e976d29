#include "client/remote/cluster.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/print/rows.hpp"
#include "client/remote/expected_answer.hpp"
#include "client/remote/placement.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/services/auction_words.hpp"

namespace gavel::cli {
namespace {

ErrorKind kind_of(directory::Refusal refusal) {
  switch (refusal) {
    case directory::Refusal::unknown_node:
    case directory::Refusal::unknown_item:
    case directory::Refusal::unknown_auction:
    case directory::Refusal::unknown_service:
      return ErrorKind::not_found;
    default:
      return ErrorKind::rejected;
  }
}

Bytes question(wire::MessageRef<directory::Question> q) { return wire::encode_as(q); }
Bytes encoded(wire::MessageRef<directory::Command> c) { return wire::encode_as(c); }
Bytes question(wire::MessageRef<auction::Question> q) { return wire::encode_as(q); }
Bytes encoded(wire::MessageRef<auction::Command> c) { return wire::encode_as(c); }

ClusterResult<directory::HouseRules> rules_in(const client::Outcome& outcome) {
  return expect<directory::HouseRulesNow, directory::Answer>(outcome).map([](const auto& now) { return now.rules; });
}

/// All pages of a list that the directory gives in pages.
template <class Page, class Element>
ClusterResult<std::vector<Element>> all_pages(Connection& connection, auto ask, std::vector<Element> Page::*elements) {
  std::vector<Element> all;
  for (;;) {
    auto page = expect<Page, directory::Answer>(connection.query(kDirectoryGroup, question(ask)));
    if (!page) return fail(page.error());
    auto& found = (*page).*elements;
    all.insert(all.end(), std::make_move_iterator(found.begin()), std::make_move_iterator(found.end()));
    if (!page->next) return all;
    ask.from = *page->next;
  }
}

/// What the gateway says of the directory, where it does not matter much whether it does. Error: interrupted.
template <class Wanted>
ClusterResult<std::optional<Wanted>> told_near(Connection& connection, wire::MessageRef<directory::Question> ask) {
  auto told = expect<Wanted, directory::Answer>(connection.local(kDirectoryGroup, question(ask)));
  if (told) return *std::move(told);
  if (told.error().kind == ErrorKind::interrupted) return fail(told.error());
  return std::nullopt;
}

}  // namespace

std::string undecodable_response(const std::string& node, const Error& why) {
  return "cannot decode the response from " + harmless(node) + ": " + harmless(why.message) +
         "; check that this program is not older than the node";
}

std::string unexpected_response(const std::string& node) {
  return "unexpected response from " + harmless(node) + "; check that this program is not older than the node";
}

ClusterError refusal_of(const directory::Refused& refused) {
  return {kind_of(refused.refusal), harmless(refused.message)};
}

std::optional<ClusterError> error_in(const client::Outcome& outcome, const Help& shows_in) {
  const auto error = [&](ErrorKind kind, Help help = {}) {
    return ClusterError{kind,        harmless(outcome.message), std::move(help), outcome.session, outcome.number,
                        outcome.code};
  };
  switch (outcome.kind) {
    case client::OutcomeKind::ok:
      return {};
    case client::OutcomeKind::unknown:
      return error(ErrorKind::unknown, shows_in);
    case client::OutcomeKind::unknown_group:
      return error(ErrorKind::not_found);
    case client::OutcomeKind::malformed:
      return error(ErrorKind::internal);
    case client::OutcomeKind::forbidden:
      return error(ErrorKind::not_allowed);
    case client::OutcomeKind::too_large:
      return error(ErrorKind::misused);
    case client::OutcomeKind::cancelled:
      return error(ErrorKind::interrupted);
    case client::OutcomeKind::unreachable:
      return error(ErrorKind::unavailable, {Remedy::find_node});
    case client::OutcomeKind::refused:
      return error(ErrorKind::unavailable, {Remedy::choose_cluster});
    case client::OutcomeKind::no_answer:
      return error(ErrorKind::unavailable, {Remedy::wait_longer});
    case client::OutcomeKind::busy:
      return error(ErrorKind::unavailable, {Remedy::try_later});
  }
  return error(ErrorKind::internal);
}

ClusterResult<client::Outcome> checked(client::Outcome outcome) {
  if (auto error = error_in(outcome)) return fail(*error);
  return outcome;
}

ClusterResult<Cluster> Cluster::at(const Settings& settings) {
  return Connection::to_any(settings).map(
      [&](std::unique_ptr<Connection> connection) { return Cluster(settings, std::move(connection)); });
}

ClusterResult<WallTime> Cluster::now() {
  const auto outcome = connection_->status();
  if (outcome.kind == client::OutcomeKind::cancelled) return fail(*error_in(outcome));
  const auto report = outcome.kind == client::OutcomeKind::ok ? wire::decode<wire::StatusReport>(outcome.body)
                                                              : Result<wire::StatusReport>(fail(outcome.message));
  return report && report->time != WallTime{} ? report->time : bus::wall_now();
}

void Cluster::set_log_in(const shop::Caller& caller) {
  settings_.account = caller.account;
  settings_.log_in = caller.session.bytes;
  connection_->set_log_in(caller.account, caller.session.bytes);
}

// ---- directory ------------------------------------------------------------------------------------------------------

ClusterResult<directory::HouseRules> Cluster::house_rules() {
  return rules_in(connection_->query(kDirectoryGroup, question(directory::AskHouseRules{})));
}

ClusterResult<directory::HouseRules> Cluster::house_rules_near() {
  return rules_in(connection_->local(kDirectoryGroup, question(directory::AskHouseRules{})));
}

ClusterResult<directory::HouseRules> Cluster::set(const directory::SetHouseRules& rules) {
  const auto outcome = connection_->command(kDirectoryGroup, encoded(rules));
  return expect<directory::HouseRulesNow, directory::Reply>(outcome, {Remedy::see_house}).map([](const auto& now) {
    return now.rules;
  });
}

ClusterResult<std::vector<directory::NodeRecord>> Cluster::nodes() {
  return nodes_told().map([](auto told) { return std::move(told.value); });
}

ClusterResult<Told<std::vector<directory::NodeRecord>>> Cluster::nodes_told() {
  auto outcome = connection_->local(kDirectoryGroup, question(directory::AskNodes{}));
  auto answer = expect<directory::Nodes, directory::Answer>(outcome);
  if (!answer) return fail(answer.error());
  return Told<std::vector<directory::NodeRecord>>{std::move(answer->nodes), std::move(outcome)};
}

ClusterResult<std::vector<directory::NodeRecord>> Cluster::nodes_now() {
  return expect<directory::Nodes, directory::Answer>(
             connection_->query(kDirectoryGroup, question(directory::AskNodes{})))
      .map([](auto answer) { return std::move(answer.nodes); });
}

ClusterResult<Names> Cluster::names() {
  return told_near<directory::Nodes>(*connection_, directory::AskNodes{}).map([](const auto& told) {
    return told ? Names(told->nodes) : Names();
  });
}

ClusterResult<std::vector<directory::Item>> Cluster::items() {
  return all_pages(*connection_, directory::AskItems{}, &directory::Items::items);
}

ClusterResult<bool> Cluster::has_item(const std::string& id) {
  // Items from that one on: if it is there, it is the first.
  return expect<directory::Items, directory::Answer>(
             connection_->query(kDirectoryGroup, question(directory::AskItems{id})))
      .map([&](const auto& page) { return !page.items.empty() && page.items.front().id == id; });
}

ClusterResult<std::vector<directory::Auction>> Cluster::auctions(directory::Which which) {
  return all_pages(*connection_, directory::AskAuctions{which, ""}, &directory::Auctions::auctions);
}

ClusterResult<std::map<GroupId, directory::Auction>> Cluster::auctions_near() {
  std::map<GroupId, directory::Auction> all;
  directory::AskAuctions ask{directory::Which::all, ""};
  for (;;) {
    const auto told = told_near<directory::Auctions>(*connection_, ask);
    if (!told) return fail(told.error());
    if (!*told) return all;
    const auto& page = **told;
    for (const auto& auction : page.auctions) all[auction.group] = auction;
    if (!page.next) return all;
    ask.from = *page.next;
  }
}

ClusterResult<directory::Auction> Cluster::auction(const std::string& id) {
  return expect<directory::AuctionAnswer, directory::Answer>(
             connection_->query(kDirectoryGroup, question(directory::AskAuction{id})))
      .map([](auto answer) { return std::move(answer.auction); });
}

ClusterResult<directory::Auction> Cluster::running(const std::string& id) {
  const auto near = connection_->local(kDirectoryGroup, question(directory::AskAuction{id}));
  if (auto error = error_in(near)) return fail(*error);
  const wire::Decoded<directory::Answer> answer(near.body);
  const auto* found = answer.get_if<directory::AuctionAnswer>();
  if (found != nullptr && !found->auction.outcome) return found->auction;
  return auction(id);
}

ClusterResult<directory::ItemAdded> Cluster::add(const directory::AddItem& item) {
  return expect<directory::ItemAdded, directory::Reply>(connection_->command(kDirectoryGroup, encoded(item)),
                                                        {Remedy::see_items});
}

ClusterResult<directory::AuctionStarted> Cluster::start(const directory::StartAuction& start) {
  const auto outcome = connection_->command(kDirectoryGroup, encoded(start));
  return expect<directory::AuctionStarted, directory::Reply>(outcome, {Remedy::see_auctions});
}

ClusterResult<std::vector<directory::Sale>> Cluster::sales(const std::string& id) {
  const auto outcome = connection_->query(kDirectoryGroup, question(directory::AskSales{id}));
  return expect<directory::Sales, directory::Answer>(outcome).map([](auto answer) { return std::move(answer.sales); });
}

ClusterResult<std::vector<directory::Sale>> Cluster::sales_near(const std::string& id) {
  return told_near<directory::Sales>(*connection_, directory::AskSales{id}).map([](const auto& told) {
    return told.value_or(directory::Sales{}).sales;
  });
}

ClusterResult<std::vector<directory::Sale>> Cluster::current_sales(bool near) {
  const Bytes ask = question(directory::AskSales{.sale = {}, .without_cards = true});
  const auto outcome = near ? connection_->local(kDirectoryGroup, ask) : connection_->query(kDirectoryGroup, ask);
  return expect<directory::Sales, directory::Answer>(outcome).map([](auto all) { return std::move(all.sales); });
}

ClusterResult<directory::Sale> Cluster::add(const directory::AddSale& sale) {
  const auto outcome = connection_->command(kDirectoryGroup, encoded(sale));
  return expect<directory::Sales, directory::Reply>(outcome, {Remedy::see_sales}).map([](const auto& added) {
    return added.sales.at(0);
  });
}

ClusterResult<std::map<GroupId, std::string>> Cluster::titles_near() {
  const auto auctions = auctions_near();
  const auto sales = auctions ? sales_near() : fail(auctions.error());
  if (!sales) return fail(sales.error());
  std::map<GroupId, std::string> titles{{kDirectoryGroup, "directory"}};
  for (const auto& [group, auction] : *auctions) titles[group] = auction.id;
  for (const auto& sale : *sales) titles[sale.group] = sale.id;
  return titles;
}

ClusterResult<bool> Cluster::drain(Uid node, bool draining) {
  return expect<directory::Done, directory::Reply>(
             connection_->command(kDirectoryGroup, encoded(directory::DrainNode{node, draining})), {Remedy::see_nodes})
      .map([](const auto& done) { return done.changed; });
}

ClusterResult<bool> Cluster::remove(Uid node, bool shrink) {
  return expect<directory::Done, directory::Reply>(
             connection_->command(kDirectoryGroup, encoded(directory::RemoveNode{node, shrink})), {Remedy::see_nodes})
      .map([](const auto& done) { return done.changed; });
}

namespace {

std::optional<directory::StandingGroup> find_standing(const std::vector<directory::StandingGroup>& groups,
                                                      const std::string& name) {
  const auto at = std::find_if(groups.begin(), groups.end(), [&](const auto& one) { return one.name == name; });
  return at == groups.end() ? std::nullopt : std::optional(*at);
}

}  // namespace

ClusterResult<std::vector<directory::StandingGroup>> Cluster::standing_near() {
  return expect<directory::Standing, directory::Answer>(
             connection_->local(kDirectoryGroup, question(directory::AskStanding{})))
      .map([](auto answer) { return std::move(answer.groups); });
}

ClusterResult<std::optional<directory::StandingGroup>> Cluster::standing(const std::string& name) {
  const auto near = standing_near();
  if (!near) return fail(near.error());
  // Once open it stays where it is, and so the gateway's word will do.
  if (auto open = find_standing(*near, name)) return open;
  return expect<directory::Standing, directory::Answer>(
             connection_->query(kDirectoryGroup, question(directory::AskStanding{})))
      .map([&](const auto& answer) { return find_standing(answer.groups, name); });
}

ClusterResult<directory::StandingGroup> Cluster::open_standing(const std::string& name) {
  const auto near = standing_near();
  if (!near) return fail(near.error());
  if (auto open = find_standing(*near, name)) return *std::move(open);
  return expect<directory::StandingOpened, directory::Reply>(
             connection_->command(kDirectoryGroup, encoded(directory::OpenStanding{name})), {Remedy::see_members})
      .map([](auto opened) { return std::move(opened.standing); });
}

ClusterResult<Cluster::Group> Cluster::group(const std::string& title) {
  if (title == "directory") return Group{kDirectoryGroup, title, {}};
  if (standing_service(title)) {
    const auto open = standing(title);
    if (!open) return fail(open.error());
    if (*open) return Group{(*open)->group, title, {}};
    if (is_database(title))
      return fail(ErrorKind::not_found, "the group " + title + " does not exist yet", {Remedy::fill_shop});
    return title == "lobby"
               ? fail(ErrorKind::not_found, "the lobby is not open yet", {Remedy::enter_lobby})
               : fail(ErrorKind::not_found, "the group likes does not exist yet", {Remedy::like_something});
  }
  const auto found = auction(title);
  if (found) return Group{found->group, found->id, *found};
  if (found.error().kind != ErrorKind::not_found || title.empty()) return fail(found.error());
  const auto sale = sales(title);
  if (!sale) return fail(sale.error());
  if (!sale->empty()) return Group{sale->front().group, title, {}};
  return fail(found.error());
}

ClusterResult<Slot> Cluster::mark(const Group& group) {
  const auto ask = [&] { return connection_->mark(group.id); };
  const auto outcome = group.auction ? ask_group_of(*group.auction, ask) : ClusterResult<client::Outcome>(ask());
  if (!outcome) return fail(outcome.error());
  if (auto error = error_in(*outcome)) return fail(*error);
  return outcome->slot;
}

std::optional<ClusterError> Cluster::log_gone(const directory::Auction& auction) {
  const auto told = told_near<directory::Nodes>(*connection_, directory::AskNodes{});
  if (!told) return told.error();
  const bool is_known = *told && !(*told)->nodes.empty();
  const auto served = [&](const directory::NodeRecord& node) {
    return std::binary_search(auction.members.begin(), auction.members.end(), node.uid);
  };
  if (!is_known || std::any_of((*told)->nodes.begin(), (*told)->nodes.end(), served)) return {};
  return ClusterError{ErrorKind::not_found,
                      auction.id + " ended at " + moment(auction.outcome->closed_at) +
                          ", and the nodes that stored its bids have left the cluster",
                      {Remedy::read_former_node, auction.id}};
}

ClusterError Cluster::archived(const directory::Auction& auction) {
  const auto nodes = names();
  if (!nodes) return nodes.error();
  return {ErrorKind::not_found,
          auction.id + " ended at " + moment(auction.outcome->closed_at) + " and was archived to archive/" +
              auction.id + ".gavel in the data directories of " + harmless(joined(nodes->of(auction.members))),
          {Remedy::read_archive}};
}

template <class Ask>
ClusterResult<client::Outcome> Cluster::in_its_group(const directory::Auction& in, Ask&& ask) {
  auto outcome = ask_group_of(in, [&] { return ask(in.group); });
  if (!outcome || outcome->kind != client::OutcomeKind::unknown_group) return outcome;
  const auto now = auction(in.id);
  if (!now) return fail(now.error());
  if (now->group != in.group) outcome = ask(now->group);
  return outcome;
}

// ---- one auction ----------------------------------------------------------------------------------------------------

ClusterResult<Told<auction::BidReply>> Cluster::bid(const directory::Auction& in, const auction::Bid& bid) {
  auto outcome = in_its_group(
      in, [&](GroupId group) { return connection_->command(group, encoded(bid), "the bid was not placed"); });
  if (!outcome) return fail(outcome.error());
  auto reply = expect<auction::BidReply, auction::Reply>(*outcome, {Remedy::see_bid, in.id});
  if (!reply) return fail(reply.error());
  reply->message = auction::in_words(*reply, bid);
  return Told<auction::BidReply>{*std::move(reply), *std::move(outcome)};
}

ClusterResult<auction::Presence> Cluster::join(const directory::Auction& in) {
  return presence(in, auction::Join{settings_.as});
}

ClusterResult<auction::Presence> Cluster::leave(const directory::Auction& in) {
  return presence(in, auction::Leave{settings_.as});
}

ClusterResult<auction::Presence> Cluster::presence(const directory::Auction& in,
                                                   wire::MessageRef<auction::Command> command) {
  return in_its_group(in, [&](GroupId group) { return connection_->command(group, encoded(command)); })
      .and_then([&](const client::Outcome& outcome) {
        return expect<auction::Presence, auction::Reply>(outcome, {Remedy::see_auction, in.id});
      });
}

ClusterResult<Told<auction::Summary>> Cluster::show(const directory::Auction& in) {
  auto outcome = in_its_group(in, [&](GroupId group) {
    return connection_->query(group, question(auction::AskShow{connection_->client().level()}));
  });
  if (!outcome) return fail(outcome.error());
  auto summary = expect<auction::Summary, auction::Answer>(*outcome);
  if (!summary) return fail(summary.error());
  return Told<auction::Summary>{*std::move(summary), *std::move(outcome)};
}

namespace {

/// `ask` gives the outcome of a question, or an error.
template <class Ask>
ClusterResult<Told<std::vector<auction::BidRecord>>> history_pages(std::uint64_t from, Ask&& ask) {
  Told<std::vector<auction::BidRecord>> all;
  for (;;) {
    ClusterResult<client::Outcome> outcome = ask(question(auction::AskHistory{from, auction::kMaxPage}));
    if (!outcome) return fail(outcome.error());
    all.outcome = *std::move(outcome);
    const auto page = expect<auction::History, auction::Answer>(all.outcome);
    if (!page) return fail(page.error());
    all.value.insert(all.value.end(), page->bids.begin(), page->bids.end());
    from += page->bids.size();
    if (page->bids.empty() || from > page->total) return all;
  }
}

}  // namespace

ClusterResult<Told<std::vector<auction::BidRecord>>> Cluster::history(const directory::Auction& in,
                                                                      std::uint64_t from) {
  return history_pages(from, [&](const Bytes& ask) {
    return in_its_group(in, [&](GroupId group) { return connection_->query(group, ask); });
  });
}

ClusterResult<Told<std::vector<auction::BidRecord>>> local_history(Connection& connection, GroupId group) {
  return history_pages(1, [&](Bytes ask) { return connection.local(group, std::move(ask)); });
}

}  // namespace gavel::cli
