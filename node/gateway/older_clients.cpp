#include "node/gateway/older_clients.hpp"

#include <algorithm>

#include "common/wire/family.hpp"

namespace gavel::gateway {
namespace {

bool is_known_at(Level level, const std::string& group_name) {
  const auto* service = standing_named(group_name);
  return service != nullptr && service->since <= level;
}

}  // namespace

bool has_groups_above(const DirectoryState& directory, Level level) {
  return std::ranges::any_of(directory.standing, [level](const auto& one) { return !is_known_at(level, one.first); });
}

std::optional<wire::Answer> standing_for(const DirectoryState& directory, Slot applied, Level level,
                                         const wire::Call& call) {
  if (wire::claimed_kind(call.body) != directory::AskStanding::kKind || !has_groups_above(directory, level)) return {};
  directory::Standing known;
  for (const auto& [name, group] : directory.standing)
    if (is_known_at(level, name)) known.groups.push_back(group);
  wire::Answer answer;
  answer.id = call.id;
  answer.slot = applied;
  answer.body = wire::encode_as<directory::Answer>(known);
  return answer;
}

}  // namespace gavel::gateway
