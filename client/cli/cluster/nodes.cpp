// report, servers, clients: which node serves whom.
#include <algorithm>
#include <tuple>

#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/node_answers.hpp"
#include "client/remote/placement.hpp"
#include "client/remote/shop_rows.hpp"
#include "common/base/print.hpp"

namespace gavel::cli {
namespace {

/// The gateway's own report. Throws if it does not come.
wire::StatusReport gateways_report(Cluster& cluster) {
  const auto outcome = need(checked(cluster.connection().status()));
  auto report = wire::decode<wire::StatusReport>(outcome.body);
  if (!report) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, report.error()));
  return std::move(*report);
}

// ---- report ---------------------------------------------------------------------------------------------------------

std::string title_among(const std::map<GroupId, std::string>& titles, GroupId group) {
  return titles.contains(group) ? titles.at(group) : "group " + std::to_string(group.value);
}

Row sessions_row(Cluster& cluster) {
  Row all = Row::array();
  const auto open = cluster.connection().client().sessions();
  if (open.empty()) return all;
  const auto titles = need(cluster.titles_near());
  for (const auto& one : open) {
    all.push_back(
        {{"group", title_among(titles, one.group)}, {"session", one.session.value}, {"last_number", one.last.value}});
  }
  return all;
}

/// For programs, null without a log-in; and a line for people, where a log-in matters.
std::pair<Row, std::string> own_account(Cluster& cluster) {
  const auto rules = cluster.house_rules_near().value_or(directory::HouseRules{});
  const std::string& name = cluster.settings().account;
  if (name.empty())
    return {Row(), rules.accounts_required ? "\nnot logged in; this cluster requires a login: gavel login NAME" : ""};
  const auto session = own_session(cluster);
  if (!session && session.error().kind == ErrorKind::not_allowed)
    return {Row(), "\nyour login has expired; log in again: gavel login " + harmless(name)};
  if (!session) return {Row(), "\n" + harmless(name) + ": " + with_advice(session.error())};
  const auto profile = shop::in_effect(session->profile, rules);
  Row account{{"name", name}};
  account.update(profile_row(profile));
  return {account, "\nlogged in as " + harmless(name) + ": " + describe_profile(profile) +
                       (rules.accounts_required ? "" : "; this cluster does not require a login to bid")};
}

void report(Context& context) {
  Cluster& cluster = context.cluster();
  // In a shell what is known is told at once, whether a node is there or not.
  const bool within_shell = context.follower != nullptr;
  std::optional<wire::StatusReport> gateway;
  if (!within_shell || cluster.connection().client().welcomed()) gateway = gateways_report(cluster);
  const client::Client& client = cluster.connection().client();
  const Settings& settings = context.settings;
  const Row sessions = gateway ? sessions_row(cluster) : Row::array();
  const auto own = gateway ? own_names(cluster).value_or(OwnNames{settings.as, {}}) : OwnNames{settings.as, {}};
  std::string text = "you are " + harmless(own.name) + " in cluster " + settings.cluster + ", client " +
                     gavel::print(cluster.connection().id());
  if (gateway)
    text += "\ngateway " + harmless(gateway->name) + ", uid " + gavel::print(gateway->node) + ", at " +
            client.gateway_endpoint() + ", serves " + plural(gateway->clients, "client") + " of at most " +
            std::to_string(gateway->room) + (gateway->draining ? ", and is draining" : "");
  else
    text += ", not connected to a node";
  for (const Row& one : sessions)
    text += "\nsession " + cell(one["session"]) + " in " + cell(one["group"]) + ", last request " +
            cell(one["last_number"]);
  const auto [account, words] = gateway ? own_account(cluster) : std::pair<Row, std::string>();
  text += words;
  context.output().record({{"name", own.name},
                           {"account", account},
                           {"client", gavel::print(cluster.connection().id())},
                           {"cluster", settings.cluster},
                           {"gateway", gateway ? Row(gateway->name) : Row()},
                           {"gateway_uid", gateway ? Row(gavel::print(gateway->node)) : Row()},
                           {"gateway_endpoint", gateway ? Row(client.gateway_endpoint()) : Row()},
                           {"gateway_clients", gateway ? Row(gateway->clients) : Row()},
                           {"gateway_room", gateway ? Row(gateway->room) : Row()},
                           {"gateway_draining", gateway ? Row(gateway->draining) : Row()},
                           {"sessions", sessions},
                           {"known_gateways", client.known_gateways()}},
                          text);
}

// ---- servers --------------------------------------------------------------------------------------------------------

void servers(Context& context) {
  Cluster& cluster = context.cluster();
  auto nodes = need(cluster.nodes());
  const auto report = gateways_report(cluster);
  const wire::GroupStatus* directory = nullptr;
  for (const auto& group : report.groups)
    if (group.group == kDirectoryGroup) directory = &group;
  std::sort(nodes.begin(), nodes.end(),
            [](const auto& a, const auto& b) { return std::pair(a.name, a.uid) < std::pair(b.name, b.uid); });
  Section section{"servers",
                  {{"node", "NODE"},
                   {"uid", "UID"},
                   {"state", "STATE"},
                   {"duty", "DUTY"},
                   {"used", "USED"},
                   {"slots", "SLOTS"},
                   {"clients", "CLIENTS"},
                   {"room", "ROOM"},
                   {"manager", "MANAGER"},
                   {"client_endpoint", "ENDPOINT"}},
                  {},
                  "no nodes have joined yet"};
  const auto placement = need(placement_near(cluster));
  if (!placement.domains.empty()) section.columns.push_back({"failure_domain", "DOMAIN"});
  for (const auto& node : nodes) {
    const std::string domain(placement.domain_of(node.uid));
    Row clients;
    if (directory != nullptr)
      for (const auto& member : directory->members)
        if (member.uid == node.uid && member.heard) clients = member.load;
    section.rows.push_back({{"node", node.name},
                            {"uid", gavel::print(node.uid)},
                            {"state", state_of(node)},
                            {"duty", node.used > 0 ? "busy" : "idle"},
                            {"used", node.used},
                            {"slots", node.slots},
                            {"clients", clients},
                            {"room", node.room},
                            {"manager", directory != nullptr && directory->leader == node.uid},
                            {"draining", node.draining},
                            {"version", node.version},
                            {"client_endpoint", node.endpoints.client},
                            {"failure_domain", domain.empty() ? Row() : Row(domain)}});
  }
  context.output().list(section);
}

// ---- clients --------------------------------------------------------------------------------------------------------

/// What a node was asked, and what it said.
struct Asked {
  directory::NodeRecord node;
  std::optional<wire::ClientList> list;
  ClientId asker;
  std::string silence;
  bool forbidden = false;
};

void ask(const Settings& settings, Asked& asked) {
  Connection connection(settings_for_one_node(settings), asked.node.endpoints.client);
  asked.asker = connection.id();
  const auto outcome = connection.clients();
  asked.forbidden = outcome.kind == client::OutcomeKind::forbidden;
  if (const auto error = error_in(outcome))
    asked.silence = with_advice(*error);
  else if (auto list = wire::decode<wire::ClientList>(outcome.body))
    asked.list = std::move(*list);
  else
    asked.silence = undecodable_response(outcome.gateway_name, list.error());
}

struct ClientsOptions {
  std::string node;
  bool former_key = false;
  bool no_key = false;
};

Row row_of(wire::KeyUsed key) {
  constexpr std::array kWords{"", "none", "current", "former"};
  return key == wire::KeyUsed::unreported ? Row() : Row(kWords.at(static_cast<std::size_t>(key)));
}

/// Fails if the node does not say which keys its clients use, because an empty list would then be a wrong answer.
bool is_wanted(const ClientsOptions& options, const wire::ClientRecord& client, const std::string& node) {
  if (!options.former_key && !options.no_key) return true;
  if (client.key == wire::KeyUsed::unreported)
    fail_with(Exit::rejected, "node " + harmless(node) + " does not report the keys of its clients; upgrade it first");
  return client.key == (options.former_key ? wire::KeyUsed::former : wire::KeyUsed::none);
}

void clients(Context& context, const ClientsOptions& options) {
  const std::string& only = options.node;
  Cluster& cluster = context.cluster();
  const auto nodes = need(cluster.nodes());
  const auto titles = need(cluster.titles_near());
  std::vector<Asked> all;
  if (!only.empty())
    all.push_back({find_node(nodes, only), {}, {}, {}});
  else
    for (const auto& node : nodes)
      if (node.life == directory::Life::up) all.push_back({node, {}, {}, {}});
  at_once(all.size(), [&](std::size_t i) { ask(context.settings, all[i]); });

  Section section = clients_section();
  const bool by_key = options.former_key || options.no_key;
  if (by_key) {
    section.columns.push_back({"address", "ADDRESS"});
    section.if_empty = options.former_key ? "no other client uses the former key" : "every other client uses a key";
  }
  std::uint64_t unnamed = 0;
  for (const Asked& one : all) {
    if (one.forbidden) fail_with(Exit::not_authorised, one.silence);
    if (!one.list) continue;
    const auto& listed = one.list->clients;
    if (!by_key || listed.empty() || listed.back().key != wire::KeyUsed::current)
      unnamed += one.list->total - listed.size();
    for (const auto& client : listed) {
      if (!is_wanted(options, client, one.node.name) || client.client == one.asker) continue;
      Row watches = Row::array();
      for (const GroupId group : client.watches) watches.push_back(title_among(titles, group));
      section.rows.push_back({{"name", client.name},
                              {"id", gavel::print(client.client)},
                              {"node", one.node.name},
                              {"stays", client.stays},
                              {"idle", print(client.idle)},
                              {"calls", client.calls},
                              {"watches", std::move(watches)},
                              {"you", client.client == cluster.connection().id()},
                              {"key", row_of(client.key)},
                              {"address", client.address.empty() ? Row() : Row(client.address)}});
    }
  }
  std::sort(section.rows.begin(), section.rows.end(), [](const Row& a, const Row& b) {
    return std::tuple(a["name"].get<std::string>(), a["id"].get<std::string>()) <
           std::tuple(b["name"].get<std::string>(), b["id"].get<std::string>());
  });
  context.output().list(section);
  if (unnamed > 0)
    std::cerr << "gavel: " << plural(unnamed, "more client") << " not shown, because each node limits its list\n";
  bool any = false;
  for (const Asked& one : all) {
    any = any || one.list.has_value();
    if (!one.list)
      std::cerr << "gavel: cannot list the clients of " << harmless(one.node.name) << ": " << one.silence << '\n';
  }
  if (!any) fail_with(Exit::no_quorum, "no node responded; run `gavel health` to see why");
}

}  // namespace

void add_whoami_command(args::Command& account, Context& context) {
  account
      .add_subcommand("whoami",
                      "Show your name, role and bidding limit\n\n"
                      "Examples:\n"
                      "  gavel account whoami")
      ->callback(context.deferred([&context] { report(context); }));
}

void add_node_commands(args::Command& cluster, Context& context) {
  cluster
      .add_subcommand("nodes",
                      "List the nodes with their state and load\n\n"
                      "Examples:\n"
                      "  gavel cluster nodes\n"
                      "  gavel cluster nodes -o jsonl\n\n"
                      "USED and SLOTS are the number of auctions that a node hosts and can host.\n"
                      "ROOM is its client limit. MANAGER marks the metadata leader.\n"
                      "DOMAIN is the node's failure domain, and appears if any node has one.")
      ->callback(context.deferred([&context] { servers(context); }));
  auto* who = cluster.add_subcommand("clients",
                                     "List the connected clients\n\n"
                                     "Examples:\n"
                                     "  gavel cluster clients\n"
                                     "  gavel cluster clients --former-key\n"
                                     "  gavel cluster clients n3 -o json");
  auto* options = cluster.keep<ClientsOptions>();
  who->add_option("NODE", options->node, "List only this node's clients (name or uid)");
  auto* former = who->add_flag("--former-key", options->former_key, "List only clients that still use the former key");
  who->add_flag("--no-key", options->no_key, "List only clients that connected without a key")->excludes(former);
  who->callback(context.deferred([&context, options] { clients(context, *options); }));
  cluster
      .add_subcommand("report",
                      "Show this client's identity, gateway node and sessions\n\n"
                      "Examples:\n"
                      "  gavel cluster report --as ann\n"
                      "  gavel cluster report -o json")
      ->callback(context.deferred([&context] { report(context); }));
}

}  // namespace gavel::cli
