#include "node/process/disk/peer_names.hpp"

#include <chrono>
#include <sstream>
#include <system_error>
#include <utility>

#include "common/base/print.hpp"
#include "node/process/disk/whole_file.hpp"
#include "node/process/node_name.hpp"

namespace gavel::node {

PeerNames::PeerNames(std::string file) : file_(std::move(file)) {
  std::istringstream lines(read_whole_file(file_).value_or(Bytes()));
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    Uid uid;
    std::string name;
    if (words >> std::hex >> uid.value >> name && is_node_name(name)) saved_[uid] = std::move(name);
  }
}

void PeerNames::save(std::map<Uid, std::string> names) {
  if (names.empty() || names == saved_) return;
  if (writing_.valid() && writing_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
  std::string text;
  for (const auto& [uid, name] : names) text += hex(uid.value) + " " + name + "\n";
  try {
    // The names only improve messages, and DiskWatch reports a disk that rejects writes.
    writing_ = std::async(std::launch::async, [file = file_, text] { (void)write_whole_file(file, text); });
  } catch (const std::system_error&) {
    return;  // No thread is available now.
  }
  saved_ = std::move(names);
}

}  // namespace gavel::node
