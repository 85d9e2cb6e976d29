#include "client/remote/checkout_cluster.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "client/print/output.hpp"

namespace gavel::cli {
namespace {

std::string text_of_file(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

/// The start time tells the node from a later process with the same ID.
bool is_running_node(const Row& node) {
  constexpr int kFieldsFromStateToStart = 19;
  const std::string status = text_of_file("/proc/" + node.at("pid").dump() + "/stat");
  std::istringstream fields(status.substr(status.rfind(')') + 1));
  std::string state;
  std::string started;
  fields >> state;
  for (int field = 0; field < kFieldsFromStateToStart; ++field) fields >> started;
  return state != "Z" && started == node.at("started").dump();
}

/// Reads the file that tools/cluster/local_cluster.py writes. Another user's file must not decide where passwords go.
std::optional<CheckoutCluster> running_cluster_in(const std::filesystem::path& directory) {
  const std::filesystem::path file = directory / "cluster.json";
  struct stat status {};
  if (::stat(file.c_str(), &status) != 0 || status.st_uid != ::geteuid()) return std::nullopt;
  try {
    const Row state = Row::parse(text_of_file(file));
    const Row& nodes = state.at("nodes");
    if (std::none_of(nodes.begin(), nodes.end(), is_running_node)) return std::nullopt;
    return CheckoutCluster{.directory = directory,
                           .name = state.at("cluster").get<std::string>(),
                           .beacon_port = state.at("beacon_port").get<std::uint16_t>()};
  } catch (const Row::exception&) {
    return std::nullopt;  // `make status` explains what is wrong with the file.
  }
}

}  // namespace

std::optional<CheckoutCluster> find_checkout_cluster() {
  std::error_code error;
  const std::filesystem::path start = std::filesystem::current_path(error);
  for (auto root = start; root.has_relative_path(); root = root.parent_path())
    if (std::filesystem::exists(root / "tools/cluster/cluster", error))
      return running_cluster_in((root / "build/cluster").lexically_relative(start));
  return std::nullopt;
}

bool is_sample_cluster(const std::string& name, const std::vector<std::string>& endpoints) {
  constexpr std::string_view kPrefix = "local-";
  constexpr std::size_t kDigits = 8;
  return name.starts_with(kPrefix) && name.size() == kPrefix.size() + kDigits &&
         name.find_first_not_of("0123456789abcdef", kPrefix.size()) == std::string::npos &&
         std::ranges::all_of(endpoints, [](const std::string& one) { return one.starts_with("tcp://127."); });
}

}  // namespace gavel::cli
