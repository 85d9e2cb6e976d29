#include "tools/sniffer/screen/recent_captures.hpp"

#include <algorithm>
#include <filesystem>
#include <format>

#include "tools/sniffer/capture/recording.hpp"
#include "tools/sniffer/diagnosis/diagnosis.hpp"

namespace gavel::sniffer {
namespace {

std::size_t bytes_of(const Capture& capture) {
  constexpr std::size_t kAllocatorOverhead = 64;
  return sizeof capture + capture.payload.size() + kAllocatorOverhead;
}

/// The first of saved-1.gsniff, saved-2.gsniff and so on that does not exist.
std::string unused_file_name(const std::filesystem::path& directory) {
  std::error_code unreadable;  // Opening the file reports the problem.
  for (int number = 1;; ++number)
    if (const auto path = directory / std::format("saved-{}.gsniff", number);
        !std::filesystem::exists(path, unreadable))
      return path;
}

}  // namespace

void RecentCaptures::add(const Capture& capture) {
  captures_.push_back(std::make_shared<const Capture>(capture));
  bytes_ += bytes_of(capture);
  for (; bytes_ > most_bytes_; captures_.pop_front()) {
    const Capture& oldest = *captures_.front();
    bytes_ -= bytes_of(oldest);
    if (oldest.channel != Channel::names) continue;
    if (oldest.topic.empty()) earlier_names_.learn_encoded(oldest.payload);
    if (oldest.topic == kVotersTopic) earlier_names_.learn_encoded_voters(oldest.payload);
  }
}

Result<std::string> RecentCaptures::save(const std::string& cluster, const std::string& directory) const {
  const auto messages =
      std::ranges::count_if(captures_, [](const auto& one) { return one->channel != Channel::names; });
  if (messages == 0) return fail("no message has arrived yet");
  const WallTime began = captures_.front()->at;
  const std::string name = unused_file_name(directory);
  auto recorder = Recorder::open(name, {cluster, began});
  if (!recorder) return tl::unexpected<Error>(recorder.error());
  Result<void> written = recorder->write({began, Channel::names, {}, earlier_names_.encode()});
  if (const Bytes voters = earlier_names_.encode_voters_news({}); written && !voters.empty())
    written = recorder->write({began, Channel::names, Bytes(kVotersTopic), voters});
  for (const auto& capture : captures_)
    if (written) written = recorder->write(*capture);
  if (written) written = recorder->flush();
  if (!written) return tl::unexpected<Error>(written.error());
  return std::format("Saved {} from {} to {}. Open them with: gavel-sniff --screen --read {}",
                     cli::plural(static_cast<std::size_t>(messages), "message"), shown_second(began),
                     shown_second(captures_.back()->at), name);
}

}  // namespace gavel::sniffer
