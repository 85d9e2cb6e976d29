// ring: the rings of groups, who in them is suspected, and which way the token went that made the leader.
#include <algorithm>

#include "client/cli/cluster/ring.hpp"
#include "client/cli/cluster/status_rows.hpp"
#include "client/cli/commands.hpp"

namespace gavel::cli {
namespace {

/// Those that were asked for, in that order; otherwise all whose auctions have not ended.
std::vector<const GroupView*> chosen(const std::vector<GroupView>& groups, const std::vector<std::string>& titles) {
  std::vector<const GroupView*> found;
  if (titles.empty()) {
    for (const GroupView& group : groups)
      if (!group.ended) found.push_back(&group);
    return found;
  }
  for (const std::string& title : titles) {
    if (const auto* group = group_called(groups, title)) {
      found.push_back(group);
      continue;
    }
    std::vector<std::string> there;
    for (const GroupView& group : groups)
      if (!group.ended) there.push_back(harmless(group.title));
    fail_with(Exit::not_found, "no node has a replica of group '" + harmless(title.substr(0, directory::kMaxText)) +
                                   "'; the groups are " + joined(there));
  }
  return found;
}

/// What is to be said of the token; the arrows of the ring show the same by their numbers.
std::string way_text(const GroupView& group, const Names& names, std::size_t width, bool coloured) {
  if (group.word == nullptr)
    return group.leader ? "last election token: unknown, because the leader does not respond"
                        : "no election token: the group has no leader";
  const std::string leader = harmless(names.of(group.leader));
  if (group.word->way.empty())
    return "no election token: " + leader + " has been the leader since it created the group";
  if (group.word->way.size() == 1) return "no election token: " + leader + " was the only voter in the last election";
  return draw_way(names.of(group.word->way), width - 2, coloured);
}

std::string words_of(const GroupView& group, bool (*belongs)(const MemberView&)) {
  std::vector<std::string> words;
  for (const MemberView& member : group.members)
    if (belongs(member))
      words.push_back(harmless(member.name) + (member.suspicion.empty() ? "" : " (" + member.suspicion + ")"));
  return joined(words);
}

std::string picture_of(const GroupView& group, const Names& names, std::size_t width, bool coloured) {
  std::vector<RingMember> ring;
  for (const MemberView& member : group.members) {
    if (!member.is_voter) continue;
    RingMember drawn{member.name, member.is_leader, !member.suspicion.empty() || (!group.word && !member.own), 0};
    if (group.word != nullptr) {
      const auto& way = group.word->way;
      const auto at = std::find(way.begin(), way.end(), member.uid);
      if (at != way.end()) drawn.step = static_cast<std::size_t>(at - way.begin());
    }
    ring.push_back(std::move(drawn));
  }
  const std::string term = term_of(group, names);
  std::string text = painted(harmless(group.title), Ink::strong, coloured) + (term.empty() ? "" : "  term " + term) +
                     (group.leader ? "  leader " + harmless(names.of(group.leader))
                                   : "  " + painted("no leader", Ink::bad, coloured)) +
                     (group.ended ? "  (its auction has ended)" : "") + "\n" + draw_ring(ring, width, coloured);
  const std::string suspects = words_of(group, [](const MemberView& m) { return m.is_voter && !m.suspicion.empty(); });
  if (!suspects.empty()) text += "  suspected: " + painted(suspects, Ink::bad, coloured) + "\n";
  const std::string learners = words_of(group, [](const MemberView& m) { return m.is_learner; });
  if (!learners.empty()) text += "  learners, outside the ring: " + learners + "\n";
  for (const std::string& step : group.healing) text += "  " + step + "\n";
  return text + "  " + way_text(group, names, width, coloured);
}

void show_rings(Context& context, const std::vector<std::string>& titles) {
  const Sight sight = need(look_around(context.cluster()));
  if (!sight.any_answer())
    fail_with(Exit::no_quorum,
              "no node responded; check that the nodes are running and that this machine can reach them");
  const auto groups = groups_in(sight);
  const auto wanted = chosen(groups, titles);
  const Names names = names_in(sight);
  Output output = context.output();
  if (output.for_people()) {
    const std::size_t width = terminal_extent().columns;
    for (const GroupView* group : wanted)
      output.text((group == wanted.front() ? "" : "\n") + picture_of(*group, names, width, output.coloured()));
  } else {
    std::vector<GroupView> copies;
    for (const GroupView* group : wanted) copies.push_back(*group);
    output.list(rings_section(copies, names));
  }
}

}  // namespace

void add_ring_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("ring",
                             "Draw each group's election ring\n\n"
                             "Examples:\n"
                             "  gavel cluster ring\n"
                             "  gavel cluster ring lot-7\n"
                             "  gavel cluster ring directory lot-7 -o json\n\n"
                             "[n5] marks the leader, and (n2) marks a node that is suspected to be down.\n"
                             "The numbers show the order in which the last election's token collected votes.");
  auto* titles = cluster.keep<std::vector<std::string>>();
  command->add_option("GROUP", *titles,
                      "Draw only these: auction or sale IDs, directory, lobby, likes, shop/products, shop/customers, "
                      "house/people, house/ledger");
  command->callback(context.deferred([&context, titles] { show_rings(context, *titles); }));
}

}  // namespace gavel::cli
