// Files with checksums: the segments of a log, and recordings. Random bytes would never get past these, so the input
// says what to write, true or not, and then which bytes to spoil. Its first byte says which kind of file.
#include <cstddef>
#include <cstdint>
#include <filesystem>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/store/frame_builder.hpp"
#include "common/store/recovery.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tools/sniffer/capture/recording.hpp"

namespace gavel {
namespace {

/// The input, piece by piece; zeros after its end.
class Script {
 public:
  explicit Script(BytesView bytes) : rest_(bytes) {}

  bool done() const { return rest_.empty(); }
  BytesView bytes(std::size_t most) {
    const auto taken = rest_.substr(0, most);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::uint8_t byte() { return done() ? 0 : static_cast<std::uint8_t>(bytes(1)[0]); }
  std::size_t two_bytes() {
    const std::size_t high = byte();
    return high * 256 + byte();
  }
  /// The right number, mostly; one near it; or any.
  std::uint64_t about(std::uint64_t right) {
    const std::uint64_t how = byte();
    if (how < 128) return right;
    return how < 192 ? right + how - 160 : std::uint64_t{byte()} << (how - 192);
  }
  void spoil(Bytes& file) {
    const bool cuts = byte() % 4 == 0;
    const std::size_t at = two_bytes();
    if (at >= file.size()) return;
    if (cuts) return file.resize(at);
    file[at] = static_cast<char>(byte());
  }

 private:
  BytesView rest_;
};

struct WrittenLog {
  static constexpr std::uint64_t kStore = 7;

  void add_frame(Script& script, bool begins_segment) {
    std::optional<store::SegmentHeader> segment;
    floor = script.about(floor);
    ++round;
    if (begins_segment) {
      const std::uint64_t previous_end = files.empty() ? 0 : files.back().size();
      files.emplace_back();
      segment = {script.about(files.size()), script.about(kStore), script.about(previous_end), script.about(round),
                 floor};
    }
    store::FrameBuilder builder;
    builder.begin({script.about(files.size()), script.about(kStore), script.about(round), floor}, segment);
    std::vector<Rope> kept;
    for (int records = script.byte() % 8; records > 0; --records) {
      store::RecordHeader record;
      record.kind = static_cast<store::Operation::Kind>(script.byte() % 8);
      const unsigned flags = script.byte();
      record.group = GroupId{flags % 4};
      record.keep_tail = (flags & 4U) != 0;
      record.carried = (flags & 8U) != 0;
      record.slot = Slot{script.about(flags / 16)};
      std::uint64_t at = 0;
      builder.add(record, kept.emplace_back(Bytes(script.bytes(script.byte() % 4))), at);
    }
    for (const auto& part : builder.finish())
      files.back().append(static_cast<const char*>(part.iov_base), part.iov_len);
  }

  std::vector<Bytes> files;
  std::uint64_t round = 0;
  std::uint64_t floor = 1;
};

void read_log(Script& script, const store::Directory& folder) {
  constexpr std::uint64_t kMostFrames = 12;
  WrittenLog log;
  store::Mark mark{WrittenLog::kStore, 1};
  while (!script.done() && log.round < kMostFrames) {
    const int step = script.byte() % 8;
    if (step == 0 || log.files.empty())
      log.add_frame(script, true);
    else if (step == 1)
      script.spoil(log.files[script.byte() % log.files.size()]);
    else if (step == 2)
      mark = {mark.store, 2, script.about(log.files.size()), script.about(log.files.back().size()),
              script.about(log.round)};
    else
      log.add_frame(script, false);
  }
  for (std::size_t i = 0; i < log.files.size(); ++i) {
    log.files[i].append(script.byte() % 2 == 0 ? store::kBlock : 0, '\0');
    store::write_file(folder.path() + "/segment-" + std::to_string(1000 + i), log.files[i]);
  }
  const auto recovered =
      store::open_segments_to_read(folder.path()).and_then([&](std::vector<store::Segment> segments) {
        return store::recover_log(folder.path(), mark, std::move(segments));
      });
  GAVEL_CHECK(recovered || !recovered.error().message.empty(), "a log is read, or refused in words");
  GAVEL_CHECK(!recovered || recovered->log.round >= mark.round || mark.segment == 0, "what was durable is there");
}

Bytes recording_of(Script& script) {
  const auto append = [](Bytes& file, std::uint64_t number, unsigned bytes) {
    for (unsigned i = 0; i < bytes; ++i) file += static_cast<char>(number >> (8 * i));
  };
  Bytes file = "GAVLSNF1";
  while (!script.done()) {
    const std::size_t length = script.byte();
    if (length == 0) {
      script.spoil(file);
      continue;
    }
    const auto record = script.bytes(length);
    append(file, record.size(), 4);
    append(file, ~record.size(), 4);
    append(file, digest_of(record).value, 8);
    file += record;
  }
  return file;
}

void read_recording(const std::string& path) {
  constexpr int kMostCaptures = 10'000;  // a packed file may hold any number
  auto reader = sniffer::RecordingReader::open(path);
  GAVEL_CHECK(reader || !reader.error().message.empty(), "a recording is opened, or refused in words");
  for (int i = 0; reader && i < kMostCaptures; ++i) {
    const auto capture = reader->next();
    if (!capture) break;
    GAVEL_CHECK(capture->at >= WallTime{} && is_known(capture->channel), "a capture has a time and a channel");
  }
}

void read_file(Script script) {
  static const store::Directory kFolder;
  for (const auto& file : std::filesystem::directory_iterator(kFolder.path())) std::filesystem::remove(file);
  const int kind = script.byte() % 4;
  if (kind < 2) return read_log(script, kFolder);
  const std::string path = kFolder.path() + "/bus";
  store::write_file(path, kind == 2 ? recording_of(script) : Bytes(script.bytes(BytesView::npos)));
  read_recording(path);
}

}  // namespace
}  // namespace gavel

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  gavel::read_file(gavel::Script({reinterpret_cast<const char*>(bytes), size}));
  return 0;
}
