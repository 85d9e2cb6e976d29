#include "node/process/disk/neighbours.hpp"

#include <algorithm>
#include <chrono>
#include <sstream>
#include <utility>

#include "common/bus/endpoint.hpp"
#include "node/process/disk/whole_file.hpp"

namespace gavel::node {
namespace {

constexpr std::size_t kMost = 16;

std::vector<std::string> read(const std::string& file) {
  std::vector<std::string> out;
  std::istringstream lines(read_whole_file(file).value_or(Bytes()));
  for (std::string line; out.size() < kMost && std::getline(lines, line);)
    if (bus::parse_endpoint(line)) out.push_back(line);
  return out;
}

}  // namespace

Neighbours::Neighbours(std::string file) : file_(std::move(file)), former_(read(file_)), kept_(former_) {}

void Neighbours::keep(std::vector<std::string> endpoints) {
  std::sort(endpoints.begin(), endpoints.end());
  if (endpoints.empty() || endpoints == kept_) return;
  if (writing_.valid() && writing_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
  kept_ = std::move(endpoints);
  std::string text;
  for (const auto& endpoint : kept_) text += endpoint + "\n";
  writing_ = std::async(std::launch::async, [file = file_, text] { (void)write_whole_file(file, text); });
}

}  // namespace gavel::node
