// verify: has every replica of a group the same state at one slot; do the bids of an auction, from each replica's own
// history, still make up the audit chain that their links claim; and do the rows of a database still add up to the sum
// that was kept with each write?
#include <algorithm>
#include <map>

#include "client/cli/backup/survivor.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/commands.hpp"
#include "client/house/serve/backups.hpp"
#include "client/remote/group_view.hpp"
#include "client/remote/replica_history.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/services/auction_chain.hpp"
#include "common/wire/shop/rows.hpp"

namespace gavel::cli {
namespace {

/// What one replica has to show for the slot.
struct Shown {
  directory::NodeRecord node;
  std::string role;
  bool voter = false;
  std::optional<Digest> digest;
  /// Auctions only: the last link up to the slot, and how many bids lead to it.
  std::optional<Digest> chain;
  std::size_t bids = 0;
  bool broken = false;
  std::string verdict;
  bool forbidden = false;  ///< to who asks
};

/// The digest that the replica kept at the slot, once it has applied it.
void ask_digest(const Settings& settings, GroupId group, Slot slot, Shown& shown) {
  Connection connection(settings_for_one_node(settings), shown.node.endpoints.client);
  for (const TimePoint deadline = bus::steady_now() + settings.timeout;;) {
    const auto outcome = need(checked(connection.status()));
    const auto report = wire::decode<wire::StatusReport>(outcome.body);
    if (!report) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, report.error()));
    const auto at = std::find_if(report->groups.begin(), report->groups.end(),
                                 [&](const auto& status) { return status.group == group && !status.observer; });
    if (at == report->groups.end()) fail_with(Exit::not_found, "no longer has a replica");
    for (const auto& mark : at->marks)
      if (mark.slot == slot) shown.digest = mark.digest;
    if (shown.digest) return;
    if (at->applied >= slot)
      fail_with(Exit::not_found, "has no digest for this log index, possibly because it restarted; retry");
    if (bus::steady_now() >= deadline)
      fail_with(Exit::no_quorum, "is behind, at log index " + std::to_string(at->applied.value));
    connection.turn(bus::steady_now() + 20ms);
  }
}

/// Has the node count the rows of its database, however long that takes: it goes on saying that it does.
void check_rows(const Settings& settings, GroupId group, Shown& shown) {
  Connection connection(settings_for_one_node(settings), shown.node.endpoints.client);
  const rows::Question question = rows::AskRows{bus::random_seed()};
  for (;;) {
    const auto outcome = need(checked(connection.local(group, wire::encode_any(question))));
    const auto answer = wire::decode_any<rows::Answer>(outcome.body);
    if (!answer) fail_with(Exit::internal, "cannot read its database");
    const auto& now = std::get<rows::RowsNow>(*answer);
    if (!now.trouble.empty()) fail_with(Exit::internal, "cannot check its rows: " + harmless(now.trouble));
    if (now.done) {
      shown.broken = now.kept != now.counted;
      if (shown.broken) shown.verdict = "ITS ROWS WERE CHANGED: the database was modified outside Gavel or is corrupt";
      return;
    }
    connection.turn(bus::steady_now() + 50ms);
    if (interrupted()) fail_with(Exit::interrupted, "");
  }
}

void ask(const Settings& settings, const Cluster::Group& group, Slot slot, Shown& shown) {
  try {
    ask_digest(settings, group.id, slot, shown);
    if (is_database(group.title)) check_rows(settings, group.id, shown);
    if (!group.auction) return;
    const auto history = ask_history(settings, shown.node, *group.auction, slot);
    // A history that did not arrive is no evidence that the replica differs.
    if (history.trouble && !history.corrupt) fail_with(*history.trouble);
    shown.chain = auction::chain_start(group.auction->terms);
    for (const auto& bid : history.bids) {
      if (bid.slot > slot) break;
      shown.chain = bid.chain;
      ++shown.bids;
    }
    shown.broken = history.trouble.has_value();
    if (history.trouble) shown.verdict = harmless(with_advice(*history.trouble));
  } catch (const Failure& failure) {
    shown.digest.reset();  // A partly checked replica neither agrees nor differs.
    shown.verdict = failure.message;
    shown.forbidden = failure.code == Exit::not_authorised;
  }
}

/// Who holds a replica, and the voters from whom nothing is heard.
std::vector<Shown> replicas_of(const std::vector<NodeAnswer>& nodes, GroupId group) {
  const auto* word = leaders_word(nodes, group);
  for (const NodeAnswer& one : nodes)
    if (word == nullptr) word = serving(one, group);
  std::vector<Shown> all;
  for (const NodeAnswer& one : nodes) {
    const auto* own = serving(one, group);
    const bool voter = word != nullptr && word->config.is_voter(one.node.uid);
    if (own == nullptr && !voter) continue;
    all.push_back({one.node, own != nullptr ? role_of(*own, one.node.uid) : "", voter, {}, {}, 0, false, {}});
    if (own == nullptr) all.back().verdict = one.report ? "has no replica yet" : "silent";
  }
  return all;
}

/// What most of those who answered have.
std::pair<Digest, Digest> most_common(const std::vector<Shown>& all) {
  std::map<std::pair<Digest, Digest>, std::size_t> counts;
  for (const Shown& one : all)
    if (one.digest) ++counts[{*one.digest, one.chain.value_or(Digest{})}];
  const auto most =
      std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == counts.end() ? std::pair<Digest, Digest>() : most->first;
}

Section section_of(const std::vector<Shown>& all, const Cluster::Group& group, Slot slot) {
  Section section{"replicas",
                  {{"node", "NODE"},
                   {"role", "ROLE"},
                   {"slot", "SLOT"},
                   {"digest", "DIGEST", all_digits_in},
                   {"chain", "CHAIN", all_digits_in},
                   {"bids", "BIDS"},
                   {"verdict", "VERDICT"}},
                  {},
                  "no reachable node has a replica of " + group.title};
  for (const Shown& one : all)
    section.rows.push_back({{"group", group.title},
                            {"node", one.node.name},
                            {"uid", gavel::print(one.node.uid)},
                            {"role", one.role.empty() ? Row() : Row(one.role)},
                            {"slot", slot.value},
                            {"digest", one.digest ? Row(gavel::print(*one.digest)) : Row()},
                            {"chain", one.chain ? Row(gavel::print(*one.chain)) : Row()},
                            {"bids", one.chain ? Row(one.bids) : Row()},
                            {"verdict", one.verdict}});
  return section;
}

void verify(Context& context, const std::string& title) {
  Cluster& cluster = context.cluster();
  const auto group = need(cluster.group(title));
  const auto nodes = need(ask_nodes(cluster));
  const Slot slot = need(cluster.mark(group));
  auto all = replicas_of(nodes, group.id);
  at_once(all.size(), [&](std::size_t i) {
    if (all[i].verdict.empty()) ask(context.settings, group, slot, all[i]);
  });
  if (interrupted()) fail_with(Exit::interrupted, "");
  for (const Shown& one : all)
    if (one.forbidden) fail_with(Exit::not_authorised, one.verdict);

  const auto [digest, chain] = most_common(all);
  std::size_t voters = 0;
  std::size_t agree = 0;
  std::size_t answered = 0;
  std::string wrong;
  for (Shown& one : all) {
    voters += one.voter ? 1 : 0;
    if (!one.digest) continue;
    ++answered;
    const bool same = *one.digest == digest && one.chain.value_or(Digest{}) == chain;
    if (!same) one.verdict = "DIFFERS" + (one.verdict.empty() ? "" : ": " + one.verdict);
    if (!same || one.broken) wrong += (wrong.empty() ? "" : ", ") + harmless(one.node.name) + ": " + one.verdict;
    if (!same || one.broken) continue;
    one.verdict = "agrees";
    agree += one.voter ? 1 : 0;
  }
  Output output = context.output();
  output.list(section_of(all, group, slot));
  const std::string where = group.title + " at log index " + std::to_string(slot.value);
  if (!wrong.empty())
    fail_with(Exit::internal, "THE REPLICAS OF " + where + " DO NOT AGREE: " + wrong +
                                  "\nCopy the nodes' data directories before you restart any node, then follow the "
                                  "troubleshooting page of the manual");
  if (2 * agree <= voters)
    fail_with(Exit::no_quorum, "cannot verify " + where + ": only " + std::to_string(agree) + " of " +
                                   std::to_string(voters) +
                                   " voters could be checked, which is not a quorum; run `gavel health`, then retry");
  output.text("all " + std::to_string(answered) + " checked replicas agree on " + where);
}

}  // namespace

void add_verify_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("verify",
                             "Check that replicas agree and that stored data is intact\n\n"
                             "Examples:\n"
                             "  gavel cluster verify lot-7\n"
                             "  gavel cluster verify directory\n"
                             "  gavel cluster verify shop/products\n"
                             "  gavel cluster verify --file backup.gavel\n"
                             "  gavel cluster verify --data-dir /var/lib/gavel\n\n"
                             "The command compares the state of every replica at one log index. It also checks\n"
                             "an auction's hash chain and the rows of a shop database.\n"
                             "Exit code 1: the replicas differ, or the data is corrupt.\n"
                             "Exit code 5: too few replicas responded to form a quorum.");
  auto* title = cluster.keep<std::string>();
  auto* file = cluster.keep<std::string>();
  auto* data_dir = cluster.keep<std::string>();
  auto* group = command->add_option("GROUP", *title, kNamesOfGroup);
  auto* from_file = command->add_option("--file", *file, "Check a backup or an archive file, or stdin with -");
  from_file->excludes(group)->type_name("FILE");
  command->add_option("--data-dir", *data_dir, "Check the data directory of a stopped node")
      ->excludes(group)
      ->excludes(from_file)
      ->type_name("DIRECTORY");
  command->callback([&context, title, file, data_dir] {
    if (title->empty() && file->empty() && data_dir->empty()) args::fail_required("GROUP or --file or --data-dir");
    context.action = [&context, title, file, data_dir] {
      if (!file->empty()) return verify_file(context, serve::cluster_backup_in(*file));
      if (!data_dir->empty()) return verify_survivor(context.output(), *data_dir);
      verify(context, *title);
    };
  });
}

}  // namespace gavel::cli
