// Scales real files with the real libvips. Without it, these tests fail.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <future>
#include <iterator>
#include <sstream>

#include "client/house/photo/colour_spaces.hpp"
#include "client/house/photo/limited_process.hpp"
#include "client/house/photo/scaling.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::photo {
namespace {

namespace fs = std::filesystem;
using Catch::Contains;
using Catch::StartsWith;
using namespace std::chrono_literals;

constexpr ProcessLimits kGenerous{60s, 100s, std::uint64_t{8} << 30U, std::uint64_t{1} << 30U};

using Colour = std::array<int, 3>;
constexpr Colour kRed{220, 20, 20};
constexpr Colour kCobalt{0, 71, 171};
constexpr Colour kMahogany{74, 30, 20};
/// A picture of this width has three different copies.
constexpr int kWide = 1024;

class Studio {
 public:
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
  void write(const std::string& name, const Bytes& bytes) const { store::write_file(folder_ / name, bytes); }
  Bytes read(const std::string& name) const { return store::read_file(folder_ / name); }
  void paint(int width, int height, const std::string& name = "red.ppm", const Colour& colour = kRed) const {
    Bytes picture = "P6\n" + std::to_string(width) + " " + std::to_string(height) + "\n255\n";
    for (int i = 0; i < width * height; ++i)
      for (const int part : colour) picture += static_cast<char>(part);
    write(name, picture);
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
    std::istringstream words(output_of("VIPSHOME=. vips getpoint copy 5 5"));
    return {std::istream_iterator<int>(words), {}};
  }
  void check_colour(const std::string& name, const Colour& wanted, const ScaleOptions& options = {}) const {
    const Scaled all = scaled(name, options);
    for (const ScaledCopy* copy : {&all.large, &all.medium, &all.small}) {
      std::vector<int> found = colour_of(*copy);
      found.resize(3, found.at(0));  // A grey copy has one band.
      CAPTURE(name, copy->width, found, wanted);
      CHECK(std::ranges::equal(found, wanted, [](int a, int b) { return std::abs(a - b) <= 5; }));
    }
  }

 private:
  store::Directory directory_{store::Directory::on_disk()};
  fs::path folder_ = directory_.path();
};

bool is_red(const std::vector<int>& colour) {
  return colour.size() == 3 && colour[0] > 180 && colour[1] < 70 && colour[2] < 70;
}

TEST_CASE("all seven formats, CMYK and 16 bits become sRGB JPEG files, on several threads at once") {
  const Studio studio;
  studio.paint(96, 64);
  studio.output_of(
      "for type in jpg png gif webp tif heic avif; do vips copy red.ppm a.$type || exit 1; done && "
      "vips colourspace a.png cmyk.jpg cmyk && vips colourspace a.png deep.png rgb16 && cp a.png 'odd [Q=1].jpg'");
  std::vector<std::future<Result<Scaled>>> results;
  for (const char* name :
       {"a.jpg", "a.png", "a.gif", "a.webp", "a.tif", "a.heic", "a.avif", "cmyk.jpg", "deep.png", "odd [Q=1].jpg"})
    results.push_back(std::async(std::launch::async, [&studio, name] { return scale(studio / name, name); }));
  for (auto& pending : results) {
    const auto scaled = pending.get();
    if (!scaled) FAIL(scaled.error().message);
    CHECK_THAT(scaled->large.bytes, StartsWith("\xff\xd8\xff"));
    CHECK((scaled->large.width == 96 && scaled->large.height == 64 && scaled->small.bytes == scaled->large.bytes));
    CHECK(is_red(studio.colour_of(scaled->large)));
  }
}

TEST_CASE("every size keeps its colours, with and without a profile") {
  const Studio studio;
  for (const Colour& colour : {kCobalt, kMahogany}) {
    studio.paint(kWide, 32, "a.ppm", colour);
    studio.output_of(
        "export VIPSHOME=. && vips copy a.ppm plain.jpg && vips copy a.ppm 'srgb.jpg[profile=srgb]' && "
        "vips icc_transform a.ppm p3.jpg p3 --input-profile srgb && vips icc_transform a.ppm deep.png p3 "
        "--input-profile srgb --depth 16");
    for (const char* name : {"plain.jpg", "srgb.jpg", "p3.jpg", "deep.png"}) studio.check_colour(name, colour);
    studio.check_colour("plain.jpg", colour, {.keep_transparency = true});
  }
}

TEST_CASE("grey keeps its colour, by its profile if that fits") {
  using namespace std::string_literals;
  const Studio studio;
  studio.paint(kWide, 32, "a.ppm", {60, 60, 60});
  // In this profile, the values are linear. 60 of 255 is then 133 in sRGB.
  Bytes linear = profile_named_in("colrnclx\0\x0c"s).value();
  linear.replace(16, 4, "GRAY").replace(linear.find("rTRC"), 4, "kTRC");
  studio.write("linear.icc", linear.replace(linear.find("para") + 8, 8, "\0\0\0\0\0\1\0\0"s));
  studio.output_of(
      "export VIPSHOME=. && vips extract_band a.ppm grey.jpg 0 && vips copy grey.jpg 'misfit.jpg[profile=srgb]' && "
      "vips copy grey.jpg 'linear.jpg[profile=linear.icc]'");
  for (const char* name : {"grey.jpg", "misfit.jpg"}) studio.check_colour(name, {60, 60, 60});
  studio.check_colour("linear.jpg", {133, 133, 133});
}

TEST_CASE("CMYK keeps its colours, with and without a profile") {
  using namespace std::string_literals;
  const Studio studio;
  constexpr Colour kPrintable{170, 110, 80};
  studio.paint(kWide, 32, "a.ppm", kPrintable);
  studio.output_of(
      "vips icc_transform a.ppm 'own.jpg[Q=95]' cmyk --input-profile srgb && vips copy own.jpg 'bare.jpg[Q=95,strip]'");
  for (const char* name : {"own.jpg", "bare.jpg"}) studio.check_colour(name, kPrintable);
  // This profile has only a perceptual table, which turns every mix of inks into the same grey: L* = 50.
  Bytes table = "mft1\0\0\0\0\4\3\2\0"s + Bytes(36, '\0');
  Bytes ramp;
  for (int i = 0; i < 256; ++i) ramp += static_cast<char>(i);
  table += ramp + ramp + ramp + ramp + Bytes(48, '\x80') + ramp + ramp + ramp;
  Bytes profile = profile_named_in("colrnclx\0\x0c"s).value().substr(0, 128);
  profile.replace(0, 24, "\0\0\x07\xf0\0\0\0\0\2\0\0\0scnrCMYKLab "s);
  studio.write("grey.icc", profile + "\0\0\0\1A2B0\0\0\0\x90\0\0\x07\x60"s + table);
  studio.output_of("vips copy bare.jpg 'other.jpg[profile=grey.icc]'");
  studio.check_colour("other.jpg", {119, 119, 119});

  const Bytes whole = studio.read("bare.jpg");
  studio.write("cut.jpg", whole.substr(0, whole.size() * 3 / 4));
  CHECK(studio.error("cut.jpg").code == ErrorCode::corrupt);
}

TEST_CASE("a file that only names its wide colour space keeps its colours") {
  using namespace std::string_literals;
  const Studio studio;
  // Each picture has this colour, in the values of its own colour space.
  constexpr Colour kBrick{200, 80, 60};
  studio.paint(kWide, 32, "adobe.ppm", {176, 81, 63});
  studio.output_of("vips copy adobe.ppm 'adobe.jpg[strip]'");
  const Bytes exif = "Exif\0\0MM\0*\0\0\0\x08\0\1\0\1\0\2\0\0\0\4R03\0\0\0\0\0"s;
  studio.write("adobe.jpg",
               studio.read("adobe.jpg").insert(2, "\xff\xe1\0"s + static_cast<char>(exif.size() + 2) + exif));
  studio.check_colour("adobe.jpg", kBrick);
  for (const auto& [primaries, values] : {std::pair('\x0c', Colour{186, 88, 67}), {'\x09', Colour{168, 95, 68}}}) {
    studio.paint(kWide, 32, "wide.ppm", values);
    // Newer versions of libheif write a colour box only for a profile, so the name replaces one.
    studio.output_of("vips icc_transform wide.ppm 'wide.avif[Q=90,effort=0]' srgb --input-profile srgb");
    Bytes file = studio.read("wide.avif");
    REQUIRE(file.find("colr") != Bytes::npos);
    const Bytes box = "colrnclx\0"s + primaries + "\0\x0d\0\x06\x80"s;  // The sRGB curve, BT.601 and the full range.
    file.replace(file.find("colr"), box.size(), box);
    studio.write("wide.avif", file);
    studio.check_colour("wide.avif", kBrick);
  }
}

TEST_CASE("a HEIC file that libheif is too old for is not called corrupt") {
  const Studio studio;
  studio.paint(64, 64);
  studio.output_of("vips copy red.ppm a.heic");
  // As in a file of iOS 18, the EXIF block now describes an item that older versions do not know as an image.
  Bytes file = studio.read("a.heic");
  file.at(file.find("cdsc") + 9) = 99;
  studio.write("recent.heic", file);
  if (const auto scaled = scale(studio / "recent.heic", "recent.heic"))
    CHECK(is_red(studio.colour_of(scaled->large)));
  else
    CHECK_THAT(scaled.error().message, Contains("libheif 1.18") && Contains("JPEG") && !Contains("corrupt"));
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

TEST_CASE("a JPEG file's size and profile are found behind padding, stray bytes and an embedded thumbnail") {
  using namespace std::string_literals;
  const Studio studio;
  studio.paint(kWide, 32, "a.ppm", kCobalt);
  studio.paint(8, 8);
  studio.output_of(
      "export VIPSHOME=. && vips icc_transform a.ppm p3.jpg p3 --input-profile srgb && "
      "vips copy red.ppm 'thumbnail.jpg[strip]'");
  Bytes comment = "\xff\xfe\xff\xff" + studio.read("thumbnail.jpg");
  comment.resize(2 + 0xffff, ' ');
  const Bytes padding = comment + comment + comment + "stray\xff\0\xff\xff\xff\x01"s;
  studio.write("padded.jpg", studio.read("p3.jpg").insert(2, padding));
  studio.check_colour("padded.jpg", kCobalt);

  Bytes huge = studio.read("p3.jpg");
  huge.replace(huge.rfind("\xff\xc0") + 5, 4, "\x27\x11\x27\x10");
  studio.write("huge.jpg", huge.insert(2, padding));
  CHECK_THAT(studio.error("huge.jpg").message, Contains("10000 x 10001 pixels"));
  studio.write("cut.jpg", huge.substr(0, 1000));
  CHECK_THAT(studio.error("cut.jpg").message, Contains("corrupt or incomplete"));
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
