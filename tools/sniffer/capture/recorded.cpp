#include "tools/sniffer/capture/recorded.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "client/remote/connection.hpp"
#include "tools/sniffer/capture/pieces.hpp"

namespace gavel::sniffer {
namespace {

/// One file for each piece, though it may lie there compressed and as it was.
std::vector<std::string> files_of(const std::string& name) {
  std::error_code ignored;
  if (name == "-" || std::filesystem::exists(name, ignored)) return {name};
  std::vector<std::string> files;
  std::optional<std::uint64_t> last;
  for (const Piece& piece : pieces_of(name))
    if (std::exchange(last, piece.number) != piece.number) files.push_back(piece.name);
  return files.empty() ? std::vector<std::string>{name} : files;
}

}  // namespace

tl::expected<Recorded, UnreadableFile> Recorded::open(const std::string& name) {
  auto files = files_of(name);
  auto first = RecordingReader::open(files.front());
  if (!first) return tl::unexpected<UnreadableFile>(first.error());
  return Recorded(std::move(files), *std::move(first));
}

std::optional<Capture> Recorded::next() {
  for (;;) {
    if (auto capture = reader_.next()) return capture;
    if (!reader_.torn().empty()) problems_.push_back(reader_.torn());
    if (!reader_.damage().empty()) damaged(reader_.damage());
    if (!open_next()) return std::nullopt;
  }
}

void Recorded::damaged(std::string problem) {
  problems_.push_back(std::move(problem));
  damaged_ = true;
}

bool Recorded::open_next() {
  while (++at_ < files_.size() && !cli::interrupted()) {
    auto next = RecordingReader::open(files_[at_]);
    if (!next) {
      damaged(next.error().message);
    } else if (next->head().cluster != head_.cluster) {
      damaged(files_[at_] + " was skipped because it belongs to cluster '" + next->head().cluster + "'");
    } else {
      reader_ = *std::move(next);
      return true;
    }
  }
  return false;
}

}  // namespace gavel::sniffer
