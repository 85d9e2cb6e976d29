// log-level: how much a node says in its log, from now on; asked of the node itself.
#include "client/cli/commands.hpp"
#include "client/remote/node_answers.hpp"
#include "common/base/print.hpp"
#include "common/wire/log_levels.hpp"

namespace gavel::cli {
namespace {

struct Asking {
  directory::NodeRecord node;
  Exit if_not_done = Exit::no_quorum;
  bool done = false;
  std::string message;
};

void check_level(const std::string& level) {
  if (log_level_of(level)) return;
  fail_with(
      Exit::usage,
      (level.empty() ? std::string("LEVEL is missing") : "unknown level '" + harmless(level.substr(0, 40)) + "'") +
          "; the levels are " + std::string(kLogLevelList) + ", e.g. gavel cluster log-level n3 debug");
}

void ask_one(const Settings& settings, const std::string& level, Asking& asking) {
  try {
    Connection connection(settings_for_one_node(settings), asking.node.endpoints.client);
    const auto outcome = need(checked(connection.set_log_level(level)));
    const auto operated = wire::decode<wire::Operated>(outcome.body);
    if (!operated) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, operated.error()));
    asking.if_not_done = Exit::rejected;
    asking.done = operated->done;
    asking.message = operated->message;
  } catch (const Failure& failure) {
    if (failure.code == Exit::not_authorised) asking.if_not_done = failure.code;
    asking.message = failure.message;
  }
}

void set_level(Context& context, const std::string& whom, const std::string& level) {
  check_level(level);
  const auto nodes = need(context.cluster().nodes());
  std::vector<Asking> all;
  if (whom == "all") {
    for (const auto& node : nodes)
      if (node.life == directory::Life::up)
        all.push_back({node, Exit::no_quorum, false, {}});
      else
        std::cerr << "gavel: " << harmless(node.name)
                  << " is not up and was skipped; it will start with its configured log level\n";
  } else {
    all.push_back({find_node(nodes, whom), Exit::no_quorum, false, {}});
  }
  at_once(all.size(), [&](std::size_t i) { ask_one(context.settings, level, all[i]); });
  if (interrupted()) fail_with(Exit::interrupted, "");
  std::sort(all.begin(), all.end(), [](const Asking& a, const Asking& b) { return a.node.name < b.node.name; });

  Section section{"log levels", {{"node", "NODE"}, {"level", "LEVEL"}}, {}, ""};
  Exit worst = Exit::ok;
  for (const Asking& one : all) {
    if (one.done) {
      section.rows.push_back({{"node", one.node.name}, {"uid", gavel::print(one.node.uid)}, {"level", level}});
      continue;
    }
    std::cerr << "gavel: " << harmless(one.node.name) << ": " << harmless(one.message) << '\n';
    if (worst != Exit::no_quorum) worst = one.if_not_done;
  }
  if (!section.rows.empty() || !context.output().for_people()) context.output().list(section);
  if (worst != Exit::ok) fail_with(worst, "");
}

}  // namespace

void add_log_level_command(args::Command& cluster, Context& context) {
  auto* command = cluster.add_subcommand("log-level",
                                         "Change a running node's log level\n\n"
                                         "Examples:\n"
                                         "  gavel cluster log-level n3 debug\n"
                                         "  gavel cluster log-level all info\n\n"
                                         "The change lasts until the node restarts.");
  auto* node = cluster.keep<std::string>();
  auto* level = cluster.keep<std::string>();
  command->add_option("NODE", *node, "Change this node (name or uid), or all")->required();
  command->add_option("LEVEL", *level, "Set the level: trace, debug, info, warn or error");
  command->callback(context.deferred([&context, node, level] { set_level(context, *node, *level); }));
}

}  // namespace gavel::cli
