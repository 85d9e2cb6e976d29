#include "tools/sniffer/message/names.hpp"

#include <algorithm>
#include <iterator>

#include "client/print/output.hpp"
#include "common/base/numbers.hpp"
#include "common/base/print.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/codec.hpp"

namespace gavel::sniffer {
namespace {

struct NodeName {
  Uid node;
  std::string name;
  GAVEL_FIELDS(node, name);
};
struct GroupName {
  GroupId group;
  std::string auction;
  GAVEL_FIELDS(group, auction);
};
struct NamesRecord {
  std::vector<NodeName> nodes;
  std::vector<GroupName> groups;
  std::vector<ClientId> sniffers;
  GAVEL_FIELDS(nodes, groups, sniffers);
};

struct GroupVoters {
  GroupId group;
  std::vector<Uid> voters;
  GAVEL_FIELDS(group, voters);
};
struct VotersRecord {
  std::vector<GroupVoters> groups;
  GAVEL_FIELDS(groups);
};

template <class Key>
bool learn(std::map<Key, std::string>& names, Key key, const std::string& name) {
  auto& known = names[key];
  std::string shown = cli::harmless(name);
  if (known == shown) return false;
  known = std::move(shown);
  return true;
}

template <class Key>
std::vector<Key> called(const std::map<Key, std::string>& names, std::string_view text, int base) {
  std::vector<Key> found;
  for (const auto& [key, name] : names)
    if (name == text) found.push_back(key);
  if (!found.empty()) return found;
  if (const auto number = number_in(text, base).value_or(0)) found.push_back(Key{number});
  return found;
}

}  // namespace

bool Names::learn_node(Uid node, const std::string& name) {
  const bool news = node && !name.empty() && learn(nodes_, node, name);
  version_ += news ? 1 : 0;
  return news;
}
bool Names::learn_group(GroupId group, const std::string& auction) {
  const bool news = group && !auction.empty() && learn(groups_, group, auction);
  version_ += news ? 1 : 0;
  return news;
}
bool Names::learn_sniffer(ClientId client) {
  const bool news = client && sniffers_.insert(client).second;
  version_ += news ? 1 : 0;
  return news;
}

void Names::learn_label(ClientId client, const std::string& label) {
  constexpr std::size_t kMostLabels = 32768;
  if (!labels_.insert_or_assign(client, cli::harmless(label.substr(0, wire::Label::kLongest))).second) return;
  labelled_.push_back(client);
  for (; labelled_.size() > kMostLabels; labelled_.pop_front()) labels_.erase(labelled_.front());
}
std::string Names::label(ClientId client) const {
  const auto found = labels_.find(client);
  return found == labels_.end() ? std::string() : found->second;
}

bool Names::learn_voters(GroupId group, std::vector<Uid> voters, WallTime since) {
  constexpr std::size_t kMostSets = 32;
  if (voters.empty() || this->voters(group) == voters) return false;
  auto& sets = voters_[group];
  if (sets.size() == kMostSets) sets.erase(sets.begin());
  sets.emplace_back(since, std::move(voters));
  ++version_;
  return true;
}
std::vector<Uid> Names::voters(GroupId group) const {
  const auto at = voters_.find(group);
  return at == voters_.end() ? std::vector<Uid>{} : at->second.back().second;
}
std::vector<Uid> Names::voters_at(GroupId group, WallTime time) const {
  const auto sets = voters_.find(group);
  if (sets == voters_.end()) return {};
  auto set = std::prev(sets->second.end());
  while (set != sets->second.begin() && set->first > time) --set;
  return set->second;
}

std::string Names::node(Uid node) const {
  if (!node) return "*";
  const auto at = nodes_.find(node);
  return at == nodes_.end() ? hex(node.value) : at->second;
}

std::string Names::group(GroupId group) const {
  if (!group) return "-";
  if (group == kDirectoryGroup) return "directory";
  const auto at = groups_.find(group);
  return at == groups_.end() ? "group " + std::to_string(group.value) : at->second;
}

std::vector<Uid> Names::nodes_called(std::string_view text) const {
  std::vector<Uid> found = called(nodes_, text, 16);
  // A narrow screen shows a default name without its prefix.
  std::ranges::copy(called(nodes_, "node-" + std::string(text), 16), std::back_inserter(found));
  return found;
}
std::vector<GroupId> Names::groups_called(std::string_view text) const {
  if (text == "directory") return {kDirectoryGroup};
  return called(groups_, text, 10);
}

Bytes Names::encode_news(const Names& known) const {
  const auto lacks = [](const auto& names, const auto& each) {
    const auto at = names.find(each.first);
    return at == names.end() || at->second != each.second;
  };
  NamesRecord record;
  for (const auto& node : nodes_)
    if (lacks(known.nodes_, node)) record.nodes.push_back({node.first, node.second});
  for (const auto& group : groups_)
    if (lacks(known.groups_, group)) record.groups.push_back({group.first, group.second});
  std::set_difference(sniffers_.begin(), sniffers_.end(), known.sniffers_.begin(), known.sniffers_.end(),
                      std::back_inserter(record.sniffers));
  return wire::encode(record);
}

Bytes Names::encode_voters_news(const Names& known) const {
  VotersRecord record;
  for (const auto& [group, sets] : voters_)
    if (known.voters(group) != sets.back().second) record.groups.push_back({group, sets.back().second});
  return record.groups.empty() ? Bytes() : wire::encode(record);
}
bool Names::learn_encoded_voters(BytesView bytes, WallTime since) {
  const auto record = wire::decode<VotersRecord>(bytes);
  if (!record) return false;
  for (const auto& one : record->groups) learn_voters(one.group, one.voters, since);
  return true;
}

bool Names::learn_encoded(BytesView bytes) {
  const auto record = wire::decode<NamesRecord>(bytes);
  if (!record) return false;
  for (const auto& one : record->nodes) learn_node(one.node, one.name);
  for (const auto& one : record->groups) learn_group(one.group, one.auction);
  for (const ClientId client : record->sniffers) learn_sniffer(client);
  return true;
}

}  // namespace gavel::sniffer
