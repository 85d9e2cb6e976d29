// Finds the cluster that `make up` has started in a source checkout. It has a random name and beacon port.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace gavel::cli {

struct CheckoutCluster {
  std::filesystem::path directory;
  std::string name;
  std::uint16_t beacon_port = 0;
};

/// The running cluster of the checkout around the working directory.
std::optional<CheckoutCluster> find_checkout_cluster();
/// Whether a cluster has the kind of name that `make up` generates, and only loopback endpoints.
bool is_sample_cluster(const std::string& name, const std::vector<std::string>& endpoints);

}  // namespace gavel::cli
