#include "client/house/files/store_findings.hpp"

#include <set>

#include "client/print/output.hpp"
#include "common/bus/machine.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::cli {
namespace {

std::optional<bool> store_flag(const NodeAnswer& node, std::string_view name) {
  if (node.report)
    for (const wire::Counter& counter : node.report->counters)
      if (counter.name == name) return counter.value != 0;
  return {};
}

std::string machine_of(const NodeAnswer& node) { return bus::machine_at(node.node.endpoints.client); }

}  // namespace

std::optional<std::string> store_unreadable(const std::vector<NodeAnswer>& nodes) {
  bool has_store = false;
  for (const NodeAnswer& node : nodes) {
    const auto readable = store_flag(node, files::kReadableCounter);
    // A node that has not finished its first check may be the one that can.
    if (readable == true || (node.report && !readable)) return {};
    has_store = has_store || readable.has_value();
  }
  if (!has_store) return {};
  return "no node can read the file store, so photographs do not load. Bids are not affected. Run: gavel files status";
}

std::optional<std::string> store_on_one_machine(const std::vector<NodeAnswer>& nodes) {
  std::set<std::string> with_store;
  // A node that does not find the directory is on another machine, or in another container, whatever its address.
  bool some_node_lacks_it = false;
  for (const NodeAnswer& node : nodes) {
    if (store_flag(node, files::kDirectoryCounter) != true) continue;
    if (store_flag(node, files::kReadableCounter) == true)
      with_store.insert(machine_of(node));
    else
      some_node_lacks_it = true;
  }
  if (with_store.size() != 1 || !some_node_lacks_it) return {};
  return "the file store is a directory on " + harmless(*with_store.begin()) +
         ", so the photographs depend on that one machine. Move them to an S3 service: gavel files move URL";
}

bool store_survives_a_machine(const std::vector<NodeAnswer>& nodes) {
  std::set<std::string> with_store;
  for (const NodeAnswer& node : nodes) {
    if (store_flag(node, files::kDirectoryCounter) == false) return true;
    if (store_flag(node, files::kReadableCounter) == true) with_store.insert(machine_of(node));
  }
  return with_store.size() > 1;
}

}  // namespace gavel::cli
