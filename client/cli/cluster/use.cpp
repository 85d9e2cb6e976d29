// cluster use: chooses the cluster for later commands.
#include <algorithm>
#include <charconv>
#include <filesystem>
#include <sstream>

#include "client/cli/cluster/cluster_list.hpp"
#include "client/cli/cluster/join_code_prompt.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/program/first_contact.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/remote/cluster_selection.hpp"
#include "client/remote/expected_answer.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/saved_cluster.hpp"
#include "common/base/print.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/machine_beacons.hpp"

namespace gavel::cli {
namespace {

struct UseOptions {
  std::string wanted;
  std::string duration = "3s";
  bool show = false;
  bool forget = false;
};

/// Those with this name, or else those whose ID begins with it.
std::vector<ListedCluster> clusters_matching(std::vector<ListedCluster> clusters, const std::string& word) {
  constexpr std::size_t kShortestPrefix = 4;
  const bool is_name = std::ranges::count(clusters, word, &ListedCluster::name) > 0;
  std::erase_if(clusters, [&](const ListedCluster& one) {
    return is_name ? one.name != word : word.size() < kShortestPrefix || !hex(one.id.value).starts_with(word);
  });
  return clusters;
}

/// Saves the code's key if a cluster has it, so that the user types the code only once.
std::vector<ListedCluster> clusters_with_code(std::vector<ListedCluster> clusters, const keys::JoinCode& code) {
  const keys::Key key = code.cluster_key();
  const std::string fingerprint = keys::fingerprint(key.open);
  std::erase_if(clusters, [&](const ListedCluster& one) { return !one.fingerprints.contains(fingerprint); });
  if (!clusters.empty()) need(save_join_key(key));
  return clusters;
}

/// Two teams' clusters often have the same name, so a join code also chooses one.
ListedCluster prompt_for_cluster(Context& context, const std::vector<ListedCluster>& clusters) {
  const bool asks_for_code =
      context.settings.key.empty() && std::ranges::any_of(clusters, &ListedCluster::requires_key);
  const std::string range = "(1-" + std::to_string(clusters.size()) + ")";
  const std::string choices = clusters.size() == 1 ? "[1]"
                              : asks_for_code      ? "Type your join code, or a number " + range + ":"
                                                   : range;
  for (;;) {
    const std::string line = read_answer(context, "Use which cluster? " + choices);
    context.made.reset();
    std::string word;
    std::istringstream(line) >> word;
    if (word.empty() && !line.empty() && clusters.size() == 1) return clusters.front();
    if (word.empty() || word == "q") fail_with(Exit::rejected, "cancelled; nothing was changed");
    for (std::size_t i = 0; i < clusters.size(); ++i)
      if (word == std::to_string(i + 1)) return clusters[i];
    if (const auto matching = clusters_matching(clusters, word); matching.size() == 1) return matching.front();
    constexpr std::size_t kShortestAttempt = 10;
    const auto code = keys::JoinCode::parse(line.substr(0, line.find('\n')));
    if (code) {
      const auto matching = clusters_with_code(clusters, *code);
      if (matching.size() == 1) return matching.front();
      std::cerr << (matching.empty()
                        ? "No listed cluster has that join code. Check that your team's nodes are running.\n"
                        : "Several clusters have that join code.\n");
    } else if (asks_for_code && line.size() > kShortestAttempt) {
      std::cerr << "gavel: " << code.error().message << '\n';
    }
    std::cerr << "Type " << (asks_for_code ? "a join code, " : "") << "a number from the list, or q to cancel.\n";
  }
}

ListedCluster pick_cluster(Context& context, const std::vector<ListedCluster>& clusters, const std::string& wanted) {
  const auto matching = wanted.empty() ? clusters : clusters_matching(clusters, wanted);
  if (!wanted.empty() && matching.size() == 1) return matching.front();
  print_cluster_list(context.output(), matching.empty() ? clusters : matching);
  if (matching.empty())
    fail_with(Exit::not_found, "no cluster has the name or ID '" + wanted + "'; choose a name or an ID from the list");
  if (somebody_is_there(context)) return prompt_for_cluster(context, matching);
  fail_with(Exit::usage, (wanted.empty() ? "a name or an ID is required without a terminal"
                                         : "several clusters match '" + wanted + "'") +
                             "; choose one, as in: gavel cluster use " + hex(matching.front().id.value));
}

/// With --node there is no list to compare the word with, so only a long hexadecimal number counts as an ID.
void set_name_or_id(SavedCluster& choice, const std::string& word) {
  constexpr std::size_t kShortestId = 12;
  ClusterId id;
  const auto parsed = std::from_chars(word.data(), word.data() + word.size(), id.value, 16);
  if (parsed.ec == std::errc() && hex(id.value) == word && word.size() >= kShortestId)
    choice.id = id;
  else if (!word.empty())
    choice.name = word;
}

ClusterId ask_for_cluster_id(Context& trial) {
  trial.made.reset();
  Connection& connection = trial.cluster().connection();
  auto outcome = connection.status();
  if (interrupted() || !connection.client().welcomed()) need(checked(std::move(outcome)));
  if (!connection.client().cluster_id())
    fail_with(Exit::no_quorum, "the node has not joined a cluster yet; retry later, or name another node with --node");
  return connection.client().cluster_id();
}

/// Returns the file of the operator key. The user types each cluster's join code only once.
std::string obtain_join_key(const keys::OpenKey& key) {
  const std::string saved = saved_join_key(keys::fingerprint(key));
  return saved.empty() ? need(save_join_key(read_join_code(key).cluster_key())) : saved;
}

/// Connects to one of `nodes` without a login, and returns its cluster's ID. It may prompt the user to trust a key, or
/// for a join code, whose key it adds to `choice`.
ClusterId verify_cluster_choice(const Settings& typed, SavedCluster& choice, const std::vector<std::string>& nodes) {
  Context trial;
  choice.apply_to(trial.settings);
  trial.settings.nodes = nodes;
  trial.settings.discovery = DiscoveryScope::none;
  trial.settings.format = typed.format;
  trial.settings.timeout = typed.timeout;
  trial.settings.verbose = typed.verbose;
  // A key that the user trusts before the ID is known is stored under the ID 0, and moved afterwards.
  const std::string trusted_key = accepted_key_file(trial.settings);
  std::error_code error;
  if (!choice.id) std::filesystem::remove(trusted_key, error);
  need(check_key(trial.settings));
  try {
    return ask_for_cluster_id(trial);
  } catch (Failure& failure) {
    if (const auto key = missing_key(trial); key && key->has_join_code && failure.code == Exit::no_quorum) {
      trial.settings.key = choice.key = obtain_join_key(key->open);
      return ask_for_cluster_id(trial);
    }
    if (!has_met(trial, failure)) throw;
  }
  const ClusterId id = ask_for_cluster_id(trial);
  trial.settings.chosen_id = id;
  const std::string kept_key = accepted_key_file(trial.settings);
  if (!std::filesystem::exists(kept_key, error)) std::filesystem::rename(trusted_key, kept_key, error);
  if (error) fail_with(Exit::internal, "cannot write " + kept_key + ": " + error.message());
  return id;
}

bool is_loopback_node_address(const std::string& node) {
  constexpr std::string_view kScheme = "tcp://";
  const auto address = bus::parse_host(node.substr(node.starts_with(kScheme) ? kScheme.size() : 0));
  return address && (address->host == "localhost" || bus::is_loopback(address->host));
}

void print_cluster_choice(const Context& context, const SavedCluster& choice) {
  context.output().record({{"cluster", choice.name},
                           {"id", hex(choice.id.value)},
                           {"nodes", choice.nodes},
                           {"key", choice.key.empty() ? Row() : Row(choice.key)}},
                          harmless("your commands use cluster " + choice.label() +
                                   (choice.nodes.empty() ? "" : " at " + joined(choice.nodes)) +
                                   (choice.key.empty() ? "" : " with the key " + choice.key)));
}

void choose_and_save_cluster(Context& context, const UseOptions& options, ClusterOptions sources) {
  const Settings& typed = context.settings;
  const Duration duration = duration_option("--duration", options.duration);
  const std::string wanted = options.wanted.empty() && sources.contains("--cluster") ? typed.cluster : options.wanted;
  if (const auto valid = wire::checked_cluster_name(wanted); !valid && !wanted.empty())
    fail_with(Exit::usage, harmless(valid.error().message) +
                               (wanted.find(':') == std::string::npos ? "" : ". For an address, use --node HOST:PORT"));
  SavedCluster choice{.name = typed.cluster,
                      .id = {},
                      .nodes = typed.nodes,
                      .key = typed.key.empty() ? "" : std::filesystem::absolute(typed.key).string(),
                      .beacon_interface = sources.contains("--beacon-interface") ? typed.beacon_interface : "",
                      .beacon_address = typed.beacon_address,
                      .beacon_port = typed.beacon_port};
  std::erase_if(sources, [](const auto& entry) { return entry.first == entry.second || entry.first == "--key"; });
  if (!sources.empty())
    std::cerr << "gavel: " << which_are_set(sources)
              << ". Variables apply to this command, and override a saved choice until you unset them\n";
  std::vector<std::string> nodes = typed.nodes;
  if (nodes.empty()) {
    Settings listening;
    choice.apply_to(listening);
    listening.chosen_id.reset();
    const ListedCluster picked = pick_cluster(context, listen_for_clusters(listening, duration), wanted);
    choice.name = picked.name;
    choice.id = picked.id;
    for (const auto& entry : picked.nodes) nodes.push_back(entry.first);
  } else {
    set_name_or_id(choice, wanted);
  }
  choice.id = verify_cluster_choice(typed, choice, nodes);
  // A local cluster or an SSH tunnel is no reason to probe the networks.
  if (choice.beacon_interface.empty() && std::ranges::all_of(nodes, is_loopback_node_address))
    choice.beacon_interface = bus::kLoopbackAddress;
  need(save_cluster(choice));
  print_cluster_choice(context, choice);
}

void run_cluster_use(Context& context, const UseOptions& options, const args::Command& program) {
  if (context.follower)
    fail_with(Exit::usage, "a shell cannot change its cluster; type exit, and run the command there");
  if (options.forget) {
    const bool forgotten = need(forget_saved_cluster());
    context.output().record({{"forgotten", forgotten}}, forgotten ? "forgot the saved cluster" : "no cluster is saved");
  } else if (options.show) {
    const auto choice = need(load_saved_cluster());
    if (!choice) fail_with(Exit::not_found, "no cluster is saved; choose one with: gavel cluster use");
    print_cluster_choice(context, *choice);
  } else {
    choose_and_save_cluster(context, options, cluster_options(program));
  }
}

}  // namespace

void add_use_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("use",
                             "Choose a cluster on the local networks for later commands\n\n"
                             "Examples:\n"
                             "  gavel cluster use                        list the clusters and choose one\n"
                             "  gavel cluster use gavel --key house.pub  choose by name, and remember a key\n"
                             "  gavel cluster use --node 10.0.0.5:7400   choose that node's cluster\n"
                             "  gavel cluster use --forget\n\n"
                             "A cluster of `make node` asks for its join code once.\n"
                             "The choice stores the cluster's ID, so it survives new addresses.\n"
                             "Later commands broadcast a probe for it, unless its nodes are on loopback.\n"
                             "IDs are public: only a key stops an impostor.");
  auto* options = cluster.keep<UseOptions>();
  auto* wanted =
      command->add_option("CLUSTER", options->wanted, "Choose the cluster with this name or ID")->check(given);
  command->add_option("--duration", options->duration, "Listen for this long")
      ->capture_default_str()
      ->type_name("DURATION");
  auto* show = command->add_flag("--show", options->show, "Show the saved choice")->excludes(wanted);
  command->add_flag("--forget", options->forget, "Remove the saved choice")->excludes(wanted)->excludes(show);
  command->callback(context.deferred(
      [&context, options, program = cluster.get_parent()] { run_cluster_use(context, *options, *program); }));
}

}  // namespace gavel::cli
