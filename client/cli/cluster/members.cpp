// members: who belongs to a group, as its leader sees them, and who still holds a replica of it without belonging.
#include "client/cli/commands.hpp"
#include "client/remote/group_view.hpp"
#include "client/remote/placement.hpp"
#include "common/base/print.hpp"

namespace gavel::cli {
namespace {

void add_rows(Section& section, const std::string& title, GroupId group, const std::vector<NodeAnswer>& nodes,
              const Names& names, const directory::Placement& placement) {
  Uid leader;
  const auto* word = leaders_word(nodes, group, &leader);
  const wire::GroupStatus* any = word;
  for (const NodeAnswer& one : nodes)
    if (any == nullptr) any = serving(one, group);
  if (any == nullptr) return;
  const auto add = [&](Uid uid, const std::string& role, bool heard, Slot durable, Slot applied) {
    const std::string domain(placement.domain_of(uid));
    section.rows.push_back({{"group", title},
                            {"node", names.of(uid)},
                            {"uid", gavel::print(uid)},
                            {"role", role},
                            {"heard", heard},
                            {"durable", durable.value},
                            {"applied", applied.value},
                            {"behind", any->last > durable ? Row(any->last.value - durable.value) : Row(0)},
                            {"failure_domain", domain.empty() ? Row() : Row(domain)}});
  };
  for (const auto& member : any->members)
    add(member.uid,
        word != nullptr && member.uid == leader ? "leader"
        : member.voter                          ? "voter"
                                                : "learner",
        member.heard, member.durable, member.applied);
  for (const NodeAnswer& one : nodes) {
    const auto* own = serving(one, group);
    if (own == nullptr || any->config.is_member(one.node.uid)) continue;
    add(one.node.uid, "unlisted", true, own->last, own->applied);
  }
}

void members(Context& context, const std::string& title) {
  Cluster& cluster = context.cluster();
  std::vector<std::pair<GroupId, std::string>> groups;
  if (title.empty()) {
    groups.emplace_back(kDirectoryGroup, "directory");
    for (const auto& open : need(cluster.standing_near())) groups.emplace_back(open.group, open.name);
    for (const auto& auction : need(cluster.auctions(directory::Which::running)))
      groups.emplace_back(auction.group, auction.id);
    for (const auto& sale : need(cluster.sales()))
      if (!sale.archived) groups.emplace_back(sale.group, sale.id);
  } else {
    const auto group = need(cluster.group(title));
    groups.emplace_back(group.id, group.title);
  }
  const auto nodes = need(ask_nodes(cluster));
  Names names;
  for (const NodeAnswer& one : nodes) names.learn(one.node.uid, one.node.name);
  Section section{"members",
                  {{"group", "GROUP"},
                   {"node", "NODE"},
                   {"role", "ROLE"},
                   {"heard", "HEARD"},
                   {"durable", "DURABLE"},
                   {"applied", "APPLIED"},
                   {"behind", "BEHIND"}},
                  {},
                  "no reachable node has a replica; run `gavel health` to see why"};
  const auto placement = need(placement_near(cluster));
  if (!placement.domains.empty()) section.columns.push_back({"failure_domain", "DOMAIN"});
  for (const auto& [id, name] : groups) {
    add_rows(section, name, id, nodes, names, placement);
    if (leaders_word(nodes, id) == nullptr) std::cerr << "gavel: " << name << " has no reachable leader\n";
  }
  context.output().list(section);
  if (section.rows.empty()) fail_with(Exit::no_quorum, "");
}

}  // namespace

void add_members_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("members",
                             "List a group's replicas with their role and progress\n\n"
                             "Examples:\n"
                             "  gavel cluster members             list the replicas of every active group\n"
                             "  gavel cluster members lot-7\n"
                             "  gavel cluster members directory\n\n"
                             "DURABLE and APPLIED are the last log indexes that a replica has written to disk\n"
                             "and applied. HEARD shows whether the leader receives its heartbeats.");
  auto* title = cluster.keep<std::string>();
  command->add_option("GROUP", *title, kNamesOfGroup);
  command->callback(context.deferred([&context, title] { members(context, *title); }));
}

}  // namespace gavel::cli
