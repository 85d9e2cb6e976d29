// What is recorded of what comes, and into which files: it is read as if all had come in one.
#include <algorithm>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/tools/sniffer/sniffer_frames.hpp"
#include "tools/sniffer/capture/keeping.hpp"
#include "tools/sniffer/capture/pieces.hpp"
#include "tools/sniffer/capture/recorded.hpp"
#include "tools/sniffer/sniffing.hpp"
#include "tools/sniffer/view/lines.hpp"

namespace gavel::sniffer::keeping_test {
namespace {

using namespace testing;

Capture at(Capture capture, std::int64_t seconds) {
  capture.at = WallTime{seconds * 1'000'000};
  return capture;
}
Capture ack(std::uint64_t number) {
  return at(on_lane('a', kN1, kLot, ack_of(number)), static_cast<std::int64_t>(number));
}
Capture beat(std::uint64_t number) {
  return at(on_lane('h', kN1, kLot, wire::Beat{}), static_cast<std::int64_t>(number));
}
Capture mark(std::uint64_t number, std::uint64_t published) {
  return at(tap(kN1, wire::TapMark{published}), static_cast<std::int64_t>(number));
}
Capture names() {
  Names names;
  names.learn_node(kN1, "n1");
  return {WallTime{1}, Channel::names, {}, names.encode()};
}

/// What a sniffer shows of these, and says; it records them too, if it is told where.
struct Run {
  explicit Run(std::string file = {}, KeepingOptions how = {}) : sniffing(options(), {}, said) {
    sniffing.show_in(make_lines(shown, sniffing.names()));
    if (file.empty()) return;
    how.file = std::move(file);
    auto keeping = Keeping::open(how, {kCluster, WallTime{42}});
    REQUIRE(keeping);
    sniffing.record_in(*std::move(keeping));
  }
  static SniffingOptions options() {
    SniffingOptions options;
    options.cluster = kCluster;
    return options;
  }
  void take(const std::vector<Capture>& captures) {
    for (const Capture& capture : captures) REQUIRE(sniffing.take(capture));
  }
  void end() { REQUIRE(sniffing.end()); }
  std::vector<std::string> lines() const {
    std::istringstream in(shown.str());
    std::vector<std::string> all;
    for (std::string line; std::getline(in, line);) all.push_back(line);
    return all;
  }

  std::ostringstream shown;
  std::ostringstream said;
  Sniffing sniffing;
};

/// As `--read` has it.
struct Replay : Run {
  explicit Replay(const std::string& file) {
    auto recorded = Recorded::open(file);
    REQUIRE(recorded);
    while (const auto capture = recorded->next()) take({*capture});
    problems = recorded->take_problems();
    end();
  }
  std::vector<std::string> problems;
};

}  // namespace

TEST_CASE("a recording without beats gives each message the number that it had, and counts nothing as missed") {
  const store::Directory directory;
  KeepingOptions quiet;
  quiet.beats = false;
  Run live(directory.path() + "/bus.gsniff", quiet);
  live.take({names(), beat(1), mark(2, 10), beat(3), beat(4), ack(5), beat(6), mark(7, 15), ack(8)});
  live.end();
  const Replay read(directory.path() + "/bus.gsniff");
  auto with_beats = live.lines();
  std::erase_if(with_beats, [](const std::string& line) { return line.find("beat") != std::string::npos; });
  REQUIRE(with_beats.size() == 2);
  CHECK(read.lines() == with_beats);
  CHECK_THAT(read.said.str(), Catch::Contains(" 0 missed") && Catch::Contains("4 omitted from the recording"));
}

TEST_CASE("a recording in pieces is read as one, with the numbers and names that it had, and so is each piece") {
  const store::Directory directory;
  KeepingOptions by_time;
  by_time.piece_lasts = 3s;
  Run live(directory.path() + "/bus.gsniff", by_time);
  live.take({names(), ack(1), ack(2), ack(3), ack(4), ack(5), ack(6), ack(7)});
  live.end();
  const auto pieces = pieces_of(directory.path() + "/bus.gsniff");
  REQUIRE(pieces.size() == 3);
  CHECK(pieces[0].name == directory.path() + "/bus.000001.gsniff");
  CHECK(Replay(directory.path() + "/bus.gsniff").lines() == live.lines());
  const auto all = live.lines();
  const auto second = Replay(pieces[1].name).lines();
  REQUIRE(second.size() == 3);
  CHECK(std::equal(second.begin(), second.end(), all.begin() + 3));
  CHECK_THAT(second.front(), Catch::Contains("n1 → *"));
}

TEST_CASE("only the newest pieces are kept, and no other file is touched") {
  const store::Directory directory;
  const auto other = directory.path() + "/bus.notes.gsniff";
  std::ofstream(other) << "precious";
  KeepingOptions few;
  few.piece_bytes = 1;
  few.most_pieces = 2;
  for (int run = 0; run < 2; ++run) {
    Run live(directory.path() + "/bus.gsniff", few);
    live.take({ack(1), ack(2), ack(3)});
    live.end();
  }
  const auto pieces = pieces_of(directory.path() + "/bus.gsniff");
  REQUIRE(pieces.size() == 2);
  CHECK(pieces.back().number == 6);
  CHECK(std::filesystem::exists(other));
}

TEST_CASE("of a piece that was damaged the rest is not read, and of the next one all") {
  const store::Directory directory;
  KeepingOptions each;
  each.piece_bytes = 1;
  Run live(directory.path() + "/bus.gsniff", each);
  live.take({ack(1), ack(2), ack(3)});
  live.end();
  const auto damaged = pieces_of(directory.path() + "/bus.gsniff").at(1).name;
  std::fstream file(damaged, std::ios::in | std::ios::out | std::ios::binary);
  file.seekp(-1, std::ios::end);
  file.put('\x7f');
  file.close();
  const Replay read(directory.path() + "/bus.gsniff");
  REQUIRE(read.problems.size() == 1);
  CHECK_THAT(read.problems.front(), Catch::Contains("000002") && Catch::Contains("corrupt"));
  REQUIRE(read.lines().size() == 2);
  CHECK_THAT(read.lines().back(), Catch::Contains("durable 3"));
}

}  // namespace gavel::sniffer::keeping_test
