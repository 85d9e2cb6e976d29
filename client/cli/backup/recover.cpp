// gavel cluster recover: brings back groups that have permanently lost their quorum, each from its best replica.
#include <algorithm>
#include <optional>

#include "client/cli/backup/live_replicas.hpp"
#include "client/cli/backup/survey.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_view.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/recovery.hpp"

namespace gavel::cli {
namespace {

/// How long a recovered group may take to serve. Its node first writes a snapshot, and may verify a database.
constexpr Duration kLeastPatience = 60s;

struct RecoverOptions {
  std::vector<std::string> groups;
  bool dry_run = false;
};

/// The recovery of one group.
struct Step {
  KnownGroup group;
  directory::NodeRecord node;
  wire::GroupStatus replica;
  Voters voters;
};

class Planner {
 public:
  explicit Planner(Cluster& cluster)
      : nodes_(survey_nodes(cluster)),
        metadata_(newest_metadata(cluster.settings(), nodes_)),
        names_(names_of(nodes_)) {}

  /// Plans the named groups and the built-in groups that they depend on, or all groups if none is named.
  std::vector<Step> plan(const std::vector<std::string>& named) {
    std::vector<GroupId> wanted;
    for (const std::string& typed : named) {
      const KnownGroup group = group_called(metadata_, typed);
      if (has_leader(nodes_, group.id))
        fail_with(Exit::rejected, "cannot recover " + group.title + ": it has a leader, so it has not lost its quorum");
      if (auto step = step_for(group); !step) throw step.error();
      wanted.push_back(group.id);
    }
    std::vector<Step> steps;
    for (const KnownGroup& group : groups_in(metadata_)) {
      const bool is_wanted = named.empty() || group.built_in || std::ranges::count(wanted, group.id) > 0;
      if (!is_wanted || has_leader(nodes_, group.id)) continue;
      auto step = step_for(group);
      if (step)
        steps.push_back(*std::move(step));
      else
        left_out_.push_back(step.error());
    }
    return steps;
  }

  /// Whether the cluster may still be reacting to a failure: electing a leader, or noticing that nodes are gone.
  bool is_changing() const {
    return std::ranges::any_of(groups_in(metadata_), [this](const KnownGroup& group) {
      const auto replicas = live_replicas(nodes_, group.id);
      if (replicas.empty()) return false;
      const Voters voters = voters_of(replicas, group.assigned);
      if (voters.have_quorum()) return !has_leader(nodes_, group.id);
      return has_leader(nodes_, group.id) || !up_but_unreachable(voters.lost).empty();
    });
  }

  const Names& names() const { return names_; }
  /// Why groups without a leader are not in the plan.
  const std::vector<Failure>& left_out() const { return left_out_; }

 private:
  tl::expected<Step, Failure> step_for(const KnownGroup& group) const {
    const auto refuse = [&](Exit code, const std::string& why) {
      return tl::unexpected(Failure{code, "cannot recover " + group.title + ": " + why});
    };
    const auto replicas = live_replicas(nodes_, group.id);
    if (replicas.empty())
      return refuse(Exit::no_quorum, "no running node has a usable replica of it. Start one of " +
                                         joined(names_.of(group.assigned)) +
                                         ", or restore a backup with: gavel cluster restore");
    Voters voters = voters_of(replicas, group.assigned);
    if (voters.have_quorum())
      return refuse(Exit::rejected, "a quorum of its voters is running (" + joined(names_.of(voters.running)) +
                                        "). To find out why it has no leader, run: gavel health");
    if (const auto unreachable = up_but_unreachable(voters.lost); !unreachable.empty())
      return refuse(Exit::no_quorum, "the cluster reports " + joined(names_.of(unreachable)) +
                                         " as up, but this client received no response from there. Retry in a moment, "
                                         "or from a machine that can reach every running node");
    const LiveReplica& best = replicas.front();
    if (best.node->node.slots == 0)
      return refuse(Exit::no_quorum, names_.of(best.node->node.uid) +
                                         " has the most recent log, but its disk has failed. Repair the disk and "
                                         "restart the node, or stop it to recover from another replica");
    return Step{group, best.node->node, *best.status, std::move(voters)};
  }

  /// Such a node may have a more recent log, or even a quorum. Only a metadata leader keeps the nodes' states current.
  std::vector<Uid> up_but_unreachable(const std::vector<Uid>& lost) const {
    std::vector<Uid> unreachable;
    if (!has_leader(nodes_, kDirectoryGroup)) return unreachable;
    for (const NodeAnswer& one : nodes_)
      if (!one.report && one.node.life == directory::Life::up && std::ranges::count(lost, one.node.uid) > 0)
        unreachable.push_back(one.node.uid);
    return unreachable;
  }

  std::vector<NodeAnswer> nodes_;
  survivor::UnpackedDirectory metadata_;
  Names names_;
  std::vector<Failure> left_out_;
};

Section section_of(const std::vector<Step>& steps, const Names& names, bool recovered) {
  Section section{"groups",
                  {{"group", "GROUP"},
                   {"node", "FROM"},
                   {"slot", "LOG INDEX"},
                   {"time", "LAST ENTRY", moment_in},
                   {"unconfirmed", "UNCONFIRMED"},
                   {"lost_voters", "LOST VOTERS"},
                   {"may_lose", "MAY BE LOST",
                    [](const Row& may_lose) { return may_lose == true ? "later requests" : "nothing"; }}},
                  {},
                  "no group has lost its quorum"};
  for (const Step& step : steps)
    section.rows.push_back({{"group", step.group.title},
                            {"node", step.node.name},
                            {"slot", step.replica.last.value},
                            {"time", iso(step.replica.last_time)},
                            {"unconfirmed", step.replica.last.since(step.replica.commit)},
                            {"lost_voters", names.of(step.voters.lost)},
                            {"may_lose", !step.voters.hold_everything},
                            {"recovered", recovered}});
  return section;
}

std::string consequences(const std::vector<Step>& steps) {
  std::string text;
  if (std::ranges::all_of(steps, [](const Step& step) { return step.voters.hold_everything; }))
    text += "\nNo acknowledged request is lost: every quorum included a node that is still running.";
  else
    text +=
        "\nThe lost voters could commit without the survivors, so requests after LAST ENTRY may be lost.\n"
        "If you can start them again with their data, do that instead. Otherwise keep any that may still\n"
        "have their data switched off until the recovery has finished. No lot of such a sale\n"
        "closes until you check it and run: gavel sale resume";
  if (std::ranges::any_of(steps, [](const Step& step) {
        return !step.voters.hold_everything && step.replica.last > step.replica.commit;
      }))
    text +=
        "\nLAST ENTRY includes UNCONFIRMED entries, which a survivor may have added after the failure.\n"
        "The loss may therefore begin earlier than LAST ENTRY.";
  if (std::ranges::any_of(steps, [](const Step& step) { return step.replica.last > step.replica.commit; }))
    text += "\nUNCONFIRMED log entries take effect, because they may have been acknowledged.";
  return text;
}

/// Asks the node to recover the group, and waits until the group commits entries again.
void carry_out(const Settings& settings, const Step& step) {
  const std::string what = step.group.title + " on " + harmless(step.node.name);
  std::cerr << "gavel: recovering " << what << '\n';
  Connection connection(settings, step.node.endpoints.client);
  const bool lossless = step.voters.hold_everything && has(need(report_of(connection)).level, Feature::released_lots);
  const auto outcome =
      need(checked(connection.recover({0, step.group.id, step.replica.last_term, step.replica.last, lossless})));
  const auto operated = wire::decode<wire::Operated>(outcome.body);
  if (!operated) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, operated.error()));
  if (!operated->done)
    fail_with(with_code("recovery_refused"_code, ClusterError{ErrorKind::rejected, "cannot recover " + what + ": " +
                                                                                       harmless(operated->message)}));

  const auto serves = [&](const wire::GroupStatus& status) {
    return status.group == step.group.id && status.leader && status.commit >= status.first &&
           wire::recovered_since(step.replica.last_term, status.last_term);
  };
  const TimePoint deadline = bus::steady_now() + std::max(settings.timeout, kLeastPatience);
  while (bus::steady_now() < deadline) {
    if (const auto report = report_of(connection); report && std::ranges::any_of(report->groups, serves)) return;
    if (interrupted())
      fail_with(Exit::interrupted, "interrupted while " + what + " elects a leader; to check it, run: gavel health");
    connection.turn(bus::steady_now() + 50ms);
  }
  fail_with(Exit::unknown, "outcome unknown: " + what +
                               " has no leader yet. Check that node's log and `gavel health`. It is safe to run this "
                               "command again");
}

Planner planner_for_settled(Cluster& cluster) {
  const TimePoint deadline = bus::steady_now() + cluster.settings().timeout;
  for (;;) {
    Planner planner(cluster);
    if (!planner.is_changing() || bus::steady_now() >= deadline) return planner;
    if (interrupted()) fail_with(Exit::interrupted, "interrupted; nothing was changed");
    cluster.connection().turn(bus::steady_now() + 250ms);
  }
}

void recover(Context& context, const RecoverOptions& options) {
  Planner planner = planner_for_settled(context.cluster());
  const auto steps = planner.plan(options.groups);
  Output output = context.output();
  if (steps.empty() && !planner.left_out().empty()) {
    Failure all{planner.left_out().front().code, {}};
    for (const Failure& one : planner.left_out()) all.message += (all.message.empty() ? "" : "\n") + one.message;
    throw all;
  }
  const bool only_shows = options.dry_run || steps.empty();
  const bool cannot_ask = !context.assume_yes && !somebody_is_there(context);
  if (output.for_people() || only_shows || cannot_ask) output.list(section_of(steps, planner.names(), false));
  if (!steps.empty()) output.text(consequences(steps));
  for (const Failure& one : planner.left_out()) std::cerr << "gavel: " << one.message << '\n';
  if (only_shows) return;
  if (cannot_ask) fail_with(Exit::usage, "nothing was changed: a recovery requires confirmation; add --yes");
  confirm(context, "recover " + (steps.size() == 1 ? steps.front().group.title : plural(steps.size(), "group")) + "?");

  for (const Step& step : steps) carry_out(context.settings, step);
  if (!output.for_people()) output.list(section_of(steps, planner.names(), true));
  std::vector<std::string> titles;
  for (const Step& step : steps) titles.push_back(step.group.title);
  output.text("recovered " + joined(titles) +
              "\nThe running nodes are adding replicas. Start nodes to replace the lost ones, then run: gavel health");
  if (options.groups.empty() && !planner.left_out().empty())
    fail_with(Exit::no_quorum, plural(planner.left_out().size(), "group") + " could not be recovered");
}

}  // namespace

void add_recover_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("recover",
                             "Recover groups that have permanently lost their quorum\n\n"
                             "Examples:\n"
                             "  gavel cluster recover winter       recover the sale winter\n"
                             "  gavel cluster recover              recover every group without a quorum\n"
                             "  gavel cluster recover --dry-run    show the plan and change nothing\n\n"
                             "Each group continues from the most recent log on a running node. No node restarts.\n"
                             "The command first shows what may be lost, and prompts for confirmation. If the\n"
                             "metadata group or a built-in group has lost its quorum, it is always included.\n"
                             "If you can start the lost nodes again, do that instead.\n"
                             "Exit code 3: the group has not lost its quorum, or you declined.\n"
                             "Exit code 5: no running node has a usable replica.");
  auto* options = cluster.keep<RecoverOptions>();
  command->add_option("GROUP", options->groups,
                      "Recover these: sale or auction IDs, directory, lobby, likes, shop/products, shop/customers, "
                      "house/people, house/ledger");
  command->add_flag("--dry-run", options->dry_run, "Show the plan and change nothing");
  command->callback(context.deferred([&context, options] { recover(context, *options); }));
}

}  // namespace gavel::cli
