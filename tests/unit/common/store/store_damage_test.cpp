// Torn or damaged: a crash at any byte of a write is torn and cut; anything synced that changed is damage and not
// served.
#include <catch2/catch.hpp>
#include <functional>

#include "common/store/durable_store.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/common/store/store_scenario.hpp"

namespace gavel::store {
namespace {

constexpr std::uint64_t kSegmentBytes = 4 * kBlock;

DurableOptions options_with(Faults* faults = nullptr) {
  DurableOptions options;
  options.segment_bytes = kSegmentBytes;
  options.log_bytes = 4 * kSegmentBytes;
  options.carry_bytes = kBlock;
  options.faults = faults;
  return options;
}

struct Outcome {
  Result<Image> image = fail("not tried");
  Condition condition = Condition::healthy;
  std::vector<std::string> notes;
};

Outcome recover(const std::string& directory) {
  DurableStore store(directory, options_with());
  Outcome outcome;
  outcome.image = store.recover();
  outcome.condition = store.condition();
  outcome.notes = store.take_notes();
  return outcome;
}

/// A small log over a few segments, on disk and as an image.
struct Written {
  Files files;
  Image image;
  std::uint64_t round = 0;
};

Written write_log(std::uint64_t seed, int rounds) {
  const Directory directory;
  DurableStore store(directory.path(), options_with());
  REQUIRE(store.recover());
  Scenario scenario(seed, {.groups = 2, .most_bytes = 60, .snapshot_bytes = 100, .most_operations = 3});
  for (int round = 0; round < rounds; ++round) {
    REQUIRE(store.write(scenario.round()));
    REQUIRE(store.sync());
    if (round == rounds / 2) REQUIRE(store.idle());
  }
  return {read_files(directory.path()), scenario.image(), static_cast<std::uint64_t>(rounds)};
}

/// Either the damage is reported, or it hit nothing that matters and everything that was synced is served.
void check_refused_or_harmless(const Outcome& outcome, const Image& image) {
  if (outcome.image) {
    CHECK(same(*outcome.image, image));
  } else {
    CHECK(outcome.condition == Condition::damaged);
    CHECK(outcome.image.error().message.find('/') != std::string::npos);  // names a file
  }
}

bool is_padding(const Bytes& bytes, std::size_t at) {
  const auto from = at / 64 * 64;
  return bytes.find_first_not_of('\0', from) >= from + 64 && at % kBlock >= 64;
}

}  // namespace

TEST_CASE("P6 durability: every flipped byte of a synced log is reported, or hits nothing that matters") {
  for (const int rounds : {1, 5, 14}) {
    const auto log = write_log(static_cast<std::uint64_t>(rounds), rounds);
    const Directory directory;
    int reported = 0;
    for (const auto& [name, bytes] : log.files) {
      for (std::size_t at = 0; at < bytes.size(); ++at) {
        if (is_padding(bytes, at)) continue;
        auto files = log.files;
        files[name][at] = static_cast<char>(bytes[at] ^ (1 << at % 8));
        write_files(directory.path(), files);
        const auto outcome = recover(directory.path());
        INFO(name << " at " << at);
        check_refused_or_harmless(outcome, log.image);
        reported += outcome.image ? 0 : 1;
      }
    }
    CHECK(reported > 60 * rounds);  // a header and a record at least, for each round
  }
}

TEST_CASE("P6 durability: every flipped byte of a record or its frame is reported, the last frame's too") {
  const auto log = write_log(3, 1);
  const Directory directory;
  const auto& bytes = log.files.at("segment-0001");
  const auto frame = parse_frame_header(BytesView(bytes).substr(kBlock));
  REQUIRE(frame);
  for (std::size_t at = kBlock; at < kBlock + kHeaderBytes + frame->body; ++at) {
    auto files = log.files;
    files["segment-0001"][at] = static_cast<char>(bytes[at] ^ 1);
    write_files(directory.path(), files);
    INFO("at " << at);
    CHECK(recover(directory.path()).condition == Condition::damaged);
  }
}

TEST_CASE("P6 durability: a file cut to any length is reported, or lost nothing that matters") {
  const auto log = write_log(2, 6);
  const Directory directory;
  for (const auto& [name, bytes] : log.files) {
    for (std::size_t length = 0; length < bytes.size(); length += length % kBlock < 600 ? 1 : 97) {
      auto files = log.files;
      files[name].resize(length);
      write_files(directory.path(), files);
      INFO(name << " cut to " << length);
      check_refused_or_harmless(recover(directory.path()), log.image);
    }
  }
}

TEST_CASE("P6 durability: a missing file is reported, or was not needed") {
  const auto log = write_log(4, 30);
  const Directory directory;
  int reported = 0;
  for (const auto& [name, bytes] : log.files) {
    auto files = log.files;
    files.erase(name);
    write_files(directory.path(), files);
    INFO(name);
    const auto outcome = recover(directory.path());
    check_refused_or_harmless(outcome, log.image);
    reported += outcome.image ? 0 : 1;
  }
  CHECK(reported >= 2);
}

TEST_CASE("damage in the middle is reported even if the mark is an old one, as after a power cut") {
  const auto log = write_log(5, 3);
  auto files = log.files;
  const Directory directory;
  write_files(directory.path(), files);
  const auto old_mark = files.at("mark");
  {
    DurableStore store(directory.path(), options_with());
    REQUIRE(store.recover());
    for (std::uint64_t n = 1; n <= 2; ++n) {
      REQUIRE(store.write(std::vector<Operation>{{Operation::Kind::meta, GroupId{9}, {}, true, share("later")}}));
      REQUIRE(store.sync());
    }
  }
  files = read_files(directory.path());
  files["mark"] = old_mark;
  int reported = 0;
  for (const auto& [name, bytes] : files) {
    if (name == "mark") continue;
    for (std::size_t at = bytes.find("later"); at != Bytes::npos; at = bytes.find("later", at + 1)) {
      auto hit = files;
      hit[name][at] = 'L';
      write_files(directory.path(), hit);
      const auto outcome = recover(directory.path());
      if (outcome.condition == Condition::damaged) ++reported;
    }
  }
  CHECK(reported == 1);  // the last round cannot be told from a torn one without its mark (README.md)
}

TEST_CASE("P6 durability: a crash at any byte of a write is torn and cut, never damage") {
  for (std::uint64_t seed = 1; seed <= random_cases(6); ++seed) {
    const auto before = write_log(seed, 9);
    const Directory directory;
    for (std::uint64_t bytes = 0; bytes < 3 * kBlock; bytes += bytes % kBlock < 500 ? 1 : 61) {
      write_files(directory.path(), before.files);
      Faults faults;
      const auto operations = [&] {
        std::vector<Operation> all;
        const auto last = before.image.contains(GroupId{1}) ? before.image.at(GroupId{1}).last() : Slot{};
        for (std::uint64_t n = 1; n <= 3; ++n) {
          all.push_back({Operation::Kind::append, GroupId{1}, last + n, true, share(Bytes(50 * n, 'x'))});
        }
        return all;
      }();
      auto after = before.image;
      for (const auto& operation : operations) apply_to(after, operation);
      bool synced = false;
      {
        DurableStore store(directory.path(), options_with(&faults));
        REQUIRE(store.recover());
        faults.writable_bytes = bytes;
        REQUIRE(store.write(operations));
        synced = store.sync().has_value();
      }
      auto outcome = recover(directory.path());
      INFO("seed " << seed << ", cut after " << bytes << " bytes");
      INFO((outcome.image ? "" : outcome.image.error().message));
      REQUIRE(outcome.image);
      const bool whole = same(*outcome.image, after);
      CHECK((whole || (!synced && same(*outcome.image, before.image))));
      // And life goes on over the torn remains.
      DurableStore store(directory.path(), options_with());
      REQUIRE(store.recover());
      if (!whole) {
        REQUIRE(store.write(operations));
        REQUIRE(store.sync());
      }
      outcome = recover(directory.path());
      REQUIRE(outcome.image);
      CHECK(same(*outcome.image, after));
    }
  }
}

TEST_CASE("P6 durability: whichever sectors of unsynced rounds a power cut leaves, it is torn and never damage") {
  constexpr std::size_t kSector = 512;
  int cut = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const Directory directory;
    Scenario scenario(seed, {.groups = 2, .most_bytes = 3000, .snapshot_bytes = 5000});
    Random random(seed);
    for (int life = 0; life < 4; ++life) {
      Files synced;
      Image image;
      Files written;
      {
        DurableStore store(directory.path(), options_with());
        const auto recovered = store.recover();
        INFO("seed " << seed << ", life " << life << (recovered ? "" : ": " + recovered.error().message));
        REQUIRE(recovered);
        REQUIRE(same(*recovered, scenario.image()));
        for (auto n = random.between(std::int64_t{0}, std::int64_t{12}); n > 0; --n) {
          REQUIRE(store.write(scenario.round()));
          REQUIRE(store.sync());
        }
        synced = read_files(directory.path());
        image = scenario.image();
        REQUIRE(store.write(scenario.round()));
        REQUIRE(store.sync());
        written = read_files(directory.path());
      }
      // The last round's sync never returned: of each sector, either content. The mark of it was never written, and
      // that of the rounds before may not have reached the disk.
      auto left = written;
      left["mark"] = synced["mark"];
      for (auto& [name, bytes] : left) {
        auto& old = synced[name];
        old.resize(bytes.size(), '\0');
        for (std::size_t at = 0; at < bytes.size(); at += kSector) {
          if (random.chance(0.5)) bytes.replace(at, kSector, old, at, kSector);
        }
      }
      write_files(directory.path(), left);
      const auto outcome = recover(directory.path());
      INFO("seed " << seed << ", life " << life << (outcome.image ? "" : ": " + outcome.image.error().message));
      REQUIRE(outcome.image);
      const bool whole = same(*outcome.image, scenario.image());
      CHECK((whole || same(*outcome.image, image)));
      cut += static_cast<int>(outcome.notes.size());
      if (!whole) scenario.set_image(image);
    }
  }
  CHECK(cut > 50);
}

}  // namespace gavel::store
