// Groups the records of a sale by the names that they share, such as a paddle, a party or a lot (a union-find).
#pragma once

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace gavel::ledger {

using GroupNames = std::set<std::string>;

class RecordGroups {
 public:
  /// Identifies a group until the next call of add().
  using Group = std::size_t;
  enum class Kind : std::uint8_t { holder, lot, extra, agreement, document };
  struct Record {
    Kind kind = Kind::holder;
    std::uint64_t id = 0;
    auto operator<=>(const Record&) const = default;
  };

  /// Joins the groups of all these names, and adds the record. There must be at least one name.
  void add(const GroupNames& names, Record record);
  /// The name must be known.
  Group group_of(const std::string& name) const { return root_of(by_name_.at(name)); }
  /// Ignores unknown names.
  std::set<Group> groups_of(const GroupNames& names) const;
  const std::vector<Record>& records_of(Group group) const { return nodes_[group].records; }

 private:
  struct Node {
    Group parent = 0;
    std::size_t weight = 1;
    std::vector<Record> records = {};
  };

  Group root_of(Group node) const;
  Group join(Group one, Group other);

  std::unordered_map<std::string, Group> by_name_;
  std::vector<Node> nodes_;
};

}  // namespace gavel::ledger
