#include "node/process/machine_findings.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "common/wire/client_messages.hpp"
#include "common/wire/machine_findings.hpp"

namespace gavel::node {
namespace {

constexpr std::size_t kMostMachineFindings = 32;
constexpr const char* kFindingWithoutText =
    "the details of this problem could not be saved, probably because the disk was full. Read this machine's log";

std::vector<wire::Alarm> read_machine_findings(const char* folder) {
  std::vector<wire::Alarm> alarms;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end;
       !error && entry != end && alarms.size() < kMostMachineFindings; entry.increment(error)) {
    const std::string name = entry->path().filename();
    const std::string code = name.substr(0, name.find('.'));
    std::string text(wire::finding::kLongestText, '\0');
    text.resize(static_cast<std::size_t>(std::ifstream(entry->path()).read(text.data(), std::ssize(text)).gcount()));
    if (std::error_code gone; text.empty() && entry->file_size(gone) == 0) text = kFindingWithoutText;
    const bool is_notice = wire::finding::is_for_production(code) || wire::finding::is_advice(code);
    if (!code.empty() && !text.empty()) alarms.push_back({code, text, "", is_notice});
  }
  std::ranges::sort(alarms, {}, &wire::Alarm::text);
  return alarms;
}

}  // namespace

void MachineFindings::refresh() {
  const char* folder = std::getenv("GAVEL_FINDINGS");
  if (folder == nullptr) return;
  if (reading_.valid()) {
    if (reading_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
    found_ = reading_.get();
  }
  std::packaged_task<std::vector<wire::Alarm>(const char*)> task(read_machine_findings);
  auto result = task.get_future();
  try {
    std::thread(std::move(task), folder).detach();
    reading_ = std::move(result);
  } catch (const std::system_error&) {  // No thread is available, so the next call tries again.
  }
}

void MachineFindings::add_alarms(std::vector<wire::Alarm>& alarms) const {
  for (const wire::Alarm& one : found_)
    if (!wire::finding::is_counter(one.code)) alarms.push_back(one);
}

void MachineFindings::add_counters(std::vector<wire::Counter>& counters) const {
  for (const wire::Alarm& one : found_)
    if (wire::finding::is_counter(one.code)) counters.push_back({one.code, 1});
}

}  // namespace gavel::node
