#include "client/house/staff/readiness.hpp"

#include "client/house/files/store_findings.hpp"
#include "client/remote/pass.hpp"
#include "common/requests/directory.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/key_messages.hpp"
#include "common/wire/machine_findings.hpp"

namespace gavel::staff {
namespace {

constexpr Duration kRecentBackup = 26h;

bool uses_key(const cli::Cluster& cluster) { return cli::key_for(cluster.settings()).value_or({}).has_value(); }

bool node_reports(const cli::NodeAnswer& node, std::string_view flag) {
  const auto is_set = [flag](const wire::Counter& counter) { return counter.name == flag && counter.value != 0; };
  return node.report && std::ranges::any_of(node.report->counters, is_set);
}

bool any_node_reports(const std::vector<cli::NodeAnswer>& nodes, std::string_view flag) {
  return std::ranges::any_of(nodes, [flag](const auto& node) { return node_reports(node, flag); });
}

bool every_running_node_reports(const std::vector<cli::NodeAnswer>& nodes, std::string_view flag) {
  return any_node_reports(nodes, flag) &&
         std::ranges::all_of(nodes, [flag](const auto& node) { return !node.report || node_reports(node, flag); });
}

ProductionGap optional_accounts_gap() {
  return {wire::finding::kAccountsOptional,
          "accounts are not required, so any client can bid under any name. Run: gavel cluster settings "
          "--accounts required"};
}

/// The image runs without root, so it cannot give each program its own user.
std::vector<std::string> nodes_in_containers(const std::vector<cli::NodeAnswer>& nodes) {
  std::vector<std::string> names;
  for (const cli::NodeAnswer& one : nodes)
    if (node_reports(one, wire::finding::kOneUser)) names.push_back(one.node.name);
  return names;
}

void add_machine_gaps(std::vector<directory::MachineSetup> machines, const std::vector<std::string>& in_containers,
                      std::vector<ProductionGap>& gaps) {
  // The reports of gavel serve cover every machine, and that of gavel-mail only the latest to start.
  if (machines.size() > 1) std::erase_if(machines, [](const auto& machine) { return machine.node.empty(); });
  std::vector<std::string> with_folder;
  std::vector<std::string> with_one_user;
  for (const directory::MachineSetup& machine : machines) {
    if (machine.mail_to_folder)
      with_folder.push_back(machine.node.empty() ? "the machine of gavel-mail" : machine.node);
    if (machine.one_user && std::ranges::count(in_containers, machine.node) == 0) with_one_user.push_back(machine.node);
  }
  if (machines.empty())
    gaps.push_back(
        {wire::finding::kMailNotSent, "no gavel-mail has connected, so no e-mail is sent. Start it with --smtp"});
  if (!with_folder.empty())
    gaps.push_back({wire::finding::kMailNotSent, "no e-mail is sent from " + cli::joined(with_folder) +
                                                     ". It waits, or is written to a folder. Set an SMTP server"});
  if (!with_one_user.empty())
    gaps.push_back({wire::finding::kOneUser,
                    "the programs share one user on " + cli::joined(with_one_user) +
                        ", so the web server can read the cluster key. Use the packaged service gavel-serve"});
}

/// The payment service never moves by itself, not even when its node is removed.
void add_payment_host_gap(cli::Cluster& cluster, const directory::PaymentHost& host, std::vector<ProductionGap>& gaps) {
  if (host.node.empty()) return;
  const auto nodes = cluster.nodes();
  if (!nodes || nodes->empty()) return;
  for (const std::string& name : {host.node, host.from}) {
    const auto is_present = [&name](const directory::NodeRecord& node) {
      return node.name == name && node.life != directory::Life::lost;
    };
    if (name.empty() || std::ranges::any_of(*nodes, is_present)) continue;
    gaps.push_back({wire::finding::kNoPaymentService,
                    "the payment service needs the machine " + name +
                        ", whose node is lost or removed. While that machine is off, card payments wait and backups "
                        "are partial. Start it, or make sure that it is off and name another node in: gavel cluster "
                        "move-payment NODE --force"});
    return;
  }
}

}  // namespace

cli::ClusterResult<std::vector<ProductionGap>> production_gaps(cli::Cluster& cluster,
                                                               const std::vector<cli::NodeAnswer>& nodes) {
  namespace finding = wire::finding;
  const auto setup = cluster.call(directory::AskDeployment{});
  if (!setup) return cli::fail(setup.error());
  const auto rules = cluster.house_rules();
  if (!rules) return cli::fail(rules.error());
  const auto now = cluster.now();
  if (!now) return cli::fail(now.error());

  std::vector<ProductionGap> gaps;
  if (!uses_key(cluster) || any_node_reports(nodes, wire::kOpenCounter))
    gaps.push_back({finding::kNoKey,
                    "no cluster key is required, so anyone who reaches a node can administer it. Generate one with: "
                    "gavel cluster keygen"});
  if (!rules->accounts_required) gaps.push_back(optional_accounts_gap());
  if (any_node_reports(nodes, directory::kTestPaymentsCounter))
    gaps.push_back(
        {finding::kPaymentsSimulated,
         "card payments mark invoices as paid, but move no money. Use a live Stripe key, or the provider none"});
  add_payment_host_gap(cluster, setup->deployment.payment, gaps);
  add_machine_gaps(setup->deployment.machines, nodes_in_containers(nodes), gaps);
  if (any_node_reports(nodes, finding::kNoAlertRecipient))
    gaps.push_back({finding::kNoAlertRecipient,
                    "alerts reach no one, because no admin has a verified e-mail address. Log in as an admin, enter an "
                    "address on the account page, and open the link that you receive"});
  if (*now - setup->last_backup > kRecentBackup)
    gaps.push_back({finding::kBackupOld,
                    "there is no complete backup from the last 26 hours. Schedule backups, or check their log"});
  if (!cli::store_survives_a_machine(nodes))
    gaps.push_back({finding::kFileStoreLocal,
                    "photographs and documents are kept on one machine. Move them to S3 or a shared folder"});
  return gaps;
}

std::vector<ProductionGap> production_advice(const std::vector<cli::NodeAnswer>& nodes) {
  std::vector<ProductionGap> advice;
  if (every_running_node_reports(nodes, wire::finding::kNoOffSiteCopy))
    advice.push_back({wire::finding::kNoOffSiteCopy,
                      "no running machine copies its backups off site, so they can be lost with the server. Set "
                      "machine.restic-repository in house.toml"});
  if (every_running_node_reports(nodes, wire::finding::kNoMonitor))
    advice.push_back({wire::finding::kNoMonitor,
                      "no running machine reports to an outside monitor, so an outage of the whole house sends no "
                      "alert. Set machine.monitor-url in house.toml"});
  if (const auto names = nodes_in_containers(nodes); !names.empty())
    advice.push_back(
        {wire::finding::kOneUser,
         "the programs share the container's user on " + cli::joined(names) +
             ", so the web server can read the cluster key. Only the packaged service gavel-serve separates them"});
  return advice;
}

std::optional<ProductionGap> open_despite_key(cli::Cluster& cluster) {
  if (!uses_key(cluster)) return {};
  const auto rules = cluster.house_rules_near();
  return rules && !rules->accounts_required ? std::optional(optional_accounts_gap()) : std::nullopt;
}

}  // namespace gavel::staff
