// Scales real files with the real libvips. Without it, these tests fail.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <future>
#include <iterator>
#include <sstream>

#include "client/photo/limited_process.hpp"
#include "client/photo/scaling.hpp"

namespace gavel::photo {
namespace {

namespace fs = std::filesystem;
using Catch::Contains;
using Catch::StartsWith;
using namespace std::chrono_literals;

constexpr ProcessLimits kGenerous{60s, 100s, std::uint64_t{8} << 30U, std::uint64_t{1} << 30U};

class Studio {
 public:
  Studio() { fs::create_directories(folder_); }
  ~Studio() { fs::remove_all(folder_); }
  Studio(const Studio&) = delete;
  Studio& operator=(const Studio&) = delete;

  fs::path operator/(const std::string& name) const { return folder_ / name; }
  ProcessResult run(const std::string& script, const ProcessLimits& limits = kGenerous) const {
    return run_limited("/bin/sh", {"-c", script}, {std::string("PATH=") + std::getenv("PATH")}, folder_, limits)
        .value();
  }
  std::string output_of(const std::string& script) const {
    const ProcessResult result = run(script);
    INFO(script << "\n" << result.output);
    REQUIRE(result.end == ProcessEnd::succeeded);
    return result.output;
  }
  void write(const std::string& name, const Bytes& bytes) const {
    std::ofstream(folder_ / name, std::ios::binary) << bytes;
  }
  Bytes read(const std::string& name) const {
    std::ostringstream bytes;
    bytes << std::ifstream(folder_ / name, std::ios::binary).rdbuf();
    return bytes.str();
  }
  /// Writes a red picture as red.ppm.
  void paint(int width, int height) const {
    Bytes picture = "P6\n" + std::to_string(width) + " " + std::to_string(height) + "\n255\n";
    for (int i = 0; i < width * height; ++i) picture += "\xdc\x14\x14";
    write("red.ppm", picture);
  }
  Scaled scaled(const std::string& name, const ScaleOptions& options = {}) const {
    auto result = scale(folder_ / name, name, options);
    if (!result) FAIL(result.error().message);
    return *std::move(result);
  }
  Error error(const std::string& name, const ScaleOptions& options = {}) const {
    const auto result = scale(folder_ / name, name, options);
    REQUIRE_FALSE(result);
    CHECK_THAT(result.error().message, StartsWith(name + ": "));
    return result.error();
  }
  std::vector<int> colour_of(const ScaledCopy& copy) const {
    write("copy", copy.bytes);
    std::istringstream words(output_of("vips getpoint copy 5 5"));
    return {std::istream_iterator<int>(words), {}};
  }

 private:
  fs::path folder_ = fs::temp_directory_path() / ("gavel-scaling-test-" + std::to_string(::getpid()));
};

bool is_red(const std::vector<int>& colour) {
  return colour.size() == 3 && colour[0] > 180 && colour[1] < 70 && colour[2] < 70;
}

TEST_CASE("all six formats, CMYK and 16 bits become sRGB JPEG files, on several threads at once") {
  const Studio studio;
  studio.paint(96, 64);
  studio.output_of(
      "for type in jpg png gif webp tif heic; do vips copy red.ppm a.$type || exit 1; done && "
      "vips colourspace a.png cmyk.jpg cmyk && vips colourspace a.png deep.png rgb16 && cp a.png 'odd [Q=1].jpg'");
  std::vector<std::future<Result<Scaled>>> results;
  for (const char* name :
       {"a.jpg", "a.png", "a.gif", "a.webp", "a.tif", "a.heic", "cmyk.jpg", "deep.png", "odd [Q=1].jpg"})
    results.push_back(std::async(std::launch::async, [&studio, name] { return scale(studio / name, name); }));
  for (auto& pending : results) {
    const auto scaled = pending.get();
    if (!scaled) FAIL(scaled.error().message);
    CHECK_THAT(scaled->large.bytes, StartsWith("\xff\xd8\xff"));
    CHECK((scaled->large.width == 96 && scaled->large.height == 64 && scaled->small.bytes == scaled->large.bytes));
    CHECK(is_red(studio.colour_of(scaled->large)));
  }
}

TEST_CASE("a camera file is turned upright, scaled to three sizes and stripped of its metadata") {
  using namespace std::string_literals;
  const Studio studio;
  studio.paint(3000, 300);
  studio.output_of("vips copy red.ppm 'plain.jpg[strip]'");
  // EXIF with the orientation 6 (rotate by 90 degrees) and a GPS area name.
  const Bytes exif =
      "Exif\0\0MM\0*\0\0\0\x08\0\x02"
      "\x01\x12\0\x03\0\0\0\x01\0\x06\0\0"
      "\x88\x25\0\x04\0\0\0\x01\0\0\0\x26\0\0\0\0"
      "\0\x01\0\x12\0\x02\0\0\0\x0c\0\0\0\x38\0\0\0\0SECRETPLACE\0"s;
  studio.write("camera.jpg",
               studio.read("plain.jpg").insert(2, "\xff\xe1\0"s + static_cast<char>(exif.size() + 2) + exif));
  REQUIRE_THAT(studio.output_of("vipsheader -a camera.jpg"), Contains("SECRETPLACE"));
  for (const bool transparent : {false, true}) {
    const Scaled scaled = studio.scaled("camera.jpg", {.keep_transparency = transparent});
    CHECK(scaled.original_hash == hash_of_original(studio / "camera.jpg", "camera.jpg").value());
    for (const auto& [copy, height] :
         {std::pair(&scaled.large, 2400U), {&scaled.medium, 1000U}, {&scaled.small, 400U}}) {
      CHECK((copy->width == height / 10 && copy->height == height));
      CHECK((copy->bytes.find("SECRETPLACE") == Bytes::npos && copy->bytes.find("Exif") == Bytes::npos));
    }
  }
}

TEST_CASE("transparency becomes white in a photograph, and stays in a logo") {
  const Studio studio;
  studio.paint(32, 32);
  studio.output_of("vips bandjoin_const red.ppm clear.png 0");
  CHECK(studio.colour_of(studio.scaled("clear.png").large) == std::vector{255, 255, 255});
  const Scaled logo = studio.scaled("clear.png", {.keep_transparency = true});
  CHECK(logo.type == "image/png");
  CHECK(studio.colour_of(logo.large).at(3) == 0);
}

TEST_CASE("a missing, foreign, truncated or oversized file gets an error that names it") {
  const Studio studio;
  CHECK(studio.error("missing.jpg").code == ErrorCode::not_found);
  studio.write("empty.jpg", "");
  studio.write("drawing.jpg", "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>");
  for (const char* name : {"empty.jpg", "drawing.jpg"})
    CHECK_THAT(studio.error(name).message, Contains("is not a JPEG"));

  studio.output_of(
      "vips gaussnoise noise.v 256 256 && for type in jpg png gif webp tif heic; do vips cast noise.v whole.$type "
      "uchar; done");
  for (const std::string type : {"jpg", "png", "gif", "webp", "tif", "heic"}) {
    const Bytes whole = studio.read("whole." + type);
    studio.write("half." + type, whole.substr(0, whole.size() / 2));
    CHECK_THAT(studio.error("half." + type).message, Contains("corrupt or incomplete"));
  }

  Bytes huge = studio.read("whole.jpg");
  studio.write("huge.jpg", huge.replace(huge.find("\xff\xc0") + 5, 4, "\x27\x11\x27\x10"));
  CHECK_THAT(studio.error("huge.jpg").message, Contains("10000 x 10001 pixels, but the limit is 100 megapixels"));
  fs::resize_file(studio / "whole.jpg", kMaxFileBytes + 1);
  CHECK(studio.error("whole.jpg").code == ErrorCode::too_large);
}

TEST_CASE("a picture that needs more memory than the limit gets an error") {
  const Studio studio;
  studio.output_of("vips black 'large.png[interlace,compression=1]' 5000 5000 --bands 3");
  CHECK(studio.error("large.png", {.memory_bytes = 64U << 20U}).code == ErrorCode::too_large);
}

TEST_CASE("a child process is stopped at its time limits or when it is cancelled, and inherits no files") {
  const Studio studio;
  ProcessLimits limits = kGenerous;
  limits.cpu_time = 1s;
  CHECK(studio.run("while :; do :; done", limits).end == ProcessEnd::timed_out);
  limits.wall_time = 1s;
  CHECK(studio.run("exec sleep 100 >&- 2>&-", limits).end == ProcessEnd::timed_out);
  const std::atomic<bool> cancelled = true;
  limits.cancelled = &cancelled;
  CHECK(studio.run("exec sleep 100", limits).end == ProcessEnd::cancelled);
  const std::ofstream open(studio / "held");
  CHECK_THAT(studio.output_of("ls -l /proc/self/fd"), !Contains("held"));
}

}  // namespace
}  // namespace gavel::photo
