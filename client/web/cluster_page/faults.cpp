#include "client/web/cluster_page/faults.hpp"

#include <algorithm>

#include "client/web/link.hpp"

namespace gavel::web {
namespace {

constexpr Duration kFrozenFor = 5s;
constexpr Duration kSlowBy = 50ms;

wire::SetFaults faults_of(const directory::NodeRecord& node, const std::vector<directory::NodeRecord>& nodes,
                          Fields lasting) {
  wire::SetFaults faults;
  if (lasting[node.name] == "slow") faults.delay = faults.sync_delay = kSlowBy;
  for (const auto& other : nodes)
    if (other.uid != node.uid && (lasting[node.name] == "cut" || lasting[other.name] == "cut"))
      faults.blocked.push_back(other.uid);
  return faults;
}

Result<void> tell_faults(const cli::Settings& settings, const directory::NodeRecord& node,
                         const wire::SetFaults& faults) {
  const auto outcome = cli::Connection(settings, node.endpoints.client).set_faults(faults);
  const auto operated = wire::decode<wire::Operated>(outcome.body);
  if (operated && operated->done) return {};
  return fail(node.name + ": " +
              (operated                                         ? operated->message
               : outcome.kind == client::OutcomeKind::forbidden ? outcome.message
                                                                : "no response; check that the node is running"));
}

}  // namespace

Result<Fields> inject_fault(cli::Settings settings, Fields lasting, const std::string& node, const std::string& fault) {
  const bool lasts = fault == "cut" || fault == "slow";
  if (!lasts && fault != "kill" && fault != "freeze" && fault != "heal")
    return fail("invalid fault: expected kill, freeze, cut, slow or heal");
  const auto any = cli::Connection::to_any(settings);
  if (!any) return fail(any.error().message);
  const auto known = answer_in<directory::Nodes, directory::Answer>(
      (*any)->local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskNodes{})));
  if (!known) return fail("cannot get the list of nodes from the cluster; retry in a moment");
  const auto struck = std::ranges::find(known->nodes, node, &directory::NodeRecord::name);
  if (struck == known->nodes.end()) return fail("node not found; gavel cluster nodes lists the node names");
  const bool concerns_all = fault == "cut" || fault == "heal" || lasting[node] == "cut";
  lasting.erase(node);
  if (lasts) lasting[node] = fault;
  auto faults = faults_of(*struck, known->nodes, lasting);
  faults.kill = fault == "kill";
  if (fault == "freeze") faults.freeze = kFrozenFor;
  settings.timeout = 500ms;
  // Healing continues even if the node has died, because its peers must still unblock it.
  if (const auto told = tell_faults(settings, *struck, faults); !told && fault != "heal")
    return tl::unexpected(told.error());
  for (const auto& other : known->nodes)
    if (concerns_all && other.uid != struck->uid)
      static_cast<void>(tell_faults(settings, other, faults_of(other, known->nodes, lasting)));
  return lasting;
}

}  // namespace gavel::web
