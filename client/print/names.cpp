#include "client/print/names.hpp"

#include <algorithm>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "common/base/print.hpp"

namespace gavel::cli {

Names::Names(const std::vector<directory::NodeRecord>& nodes) {
  for (const auto& node : nodes) learn(node.uid, node.name);
}

std::string Names::of(Uid uid) const {
  if (!uid) return "none";
  const auto at = names_.find(uid);
  return at == names_.end() || at->second.empty() ? gavel::print(uid) : at->second;
}

std::vector<std::string> Names::of(const std::vector<Uid>& uids) const {
  std::vector<std::string> all;
  for (const Uid uid : uids) all.push_back(of(uid));
  return all;
}

const directory::NodeRecord& find_node(const std::vector<directory::NodeRecord>& nodes, const std::string& text) {
  std::vector<const directory::NodeRecord*> found;
  const std::string digits = text.substr(std::min(text.find_first_not_of('0'), text.size()));
  for (const auto& node : nodes) {
    if (gavel::print(node.uid) == digits) return node;
    if (node.name == text) found.push_back(&node);
  }
  const std::string shown = harmless(text.substr(0, directory::kMaxText));
  if (found.size() > 1) {
    std::string uids;
    for (const auto* node : found) uids += (uids.empty() ? "" : ", ") + gavel::print(node->uid);
    fail_with(Exit::not_found,
              std::to_string(found.size()) + " nodes are named '" + shown + "'; specify one by its uid: " + uids);
  }
  if (found.size() == 1) return *found.front();
  std::vector<std::string> names;
  for (const auto& node : nodes) names.push_back(harmless(node.name));
  std::sort(names.begin(), names.end());
  const std::string all = joined(names);
  fail_with(Exit::not_found,
            "there is no node '" + shown + "'; " + (all.empty() ? "no nodes have joined yet" : "the nodes are " + all));
}

std::string state_of(const directory::NodeRecord& node) {
  if (node.life == directory::Life::up && node.slots == 0) return "disk failed";
  if (node.life == directory::Life::up && node.draining) return "draining";
  return std::string(directory::words_for(node.life));
}

}  // namespace gavel::cli
