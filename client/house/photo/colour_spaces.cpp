#include "client/house/photo/colour_spaces.hpp"

#include <array>
#include <cmath>
#include <cstdint>
#include <span>
#include <utility>

namespace gavel::photo {
namespace {

using namespace std::string_view_literals;

using Xyz = std::array<double, 3>;
/// The parameters g, a, b, c and d of the ICC curve y = (ax + b)^g, which is y = cx below x = d.
using ToneCurve = std::array<double, 5>;
/// The primaries are adapted to the white point D50, as ICC profiles require.
struct RgbSpace {
  Xyz red;
  Xyz green;
  Xyz blue;
  ToneCurve curve;
};

constexpr Xyz kD50{0.9642, 1.0, 0.8249};
constexpr ToneCurve kSrgbCurve{2.4, 1 / 1.055, 0.055 / 1.055, 1 / 12.92, 0.04045};
constexpr RgbSpace kAdobeRgb{
    {0.6097, 0.3111, 0.0195}, {0.2053, 0.6257, 0.0609}, {0.1492, 0.0632, 0.7446}, {2.1992, 1, 0, 0, 0}};
constexpr RgbSpace kDisplayP3{
    {0.5151, 0.2412, -0.0011}, {0.2920, 0.6922, 0.0419}, {0.1571, 0.0666, 0.7841}, kSrgbCurve};
constexpr RgbSpace kBt2020{{0.6735, 0.2790, -0.0019}, {0.1657, 0.6753, 0.0300}, {0.1250, 0.0456, 0.7968}, kSrgbCurve};

Bytes icc_word(std::size_t value) {
  return {static_cast<char>(value >> 24U), static_cast<char>(value >> 16U), static_cast<char>(value >> 8U),
          static_cast<char>(value)};
}

/// Appends fixed-point numbers with 16 binary places.
Bytes icc_numbers(BytesView before, std::span<const double> numbers) {
  Bytes bytes(before);
  for (const double number : numbers) bytes += icc_word(static_cast<std::size_t>(std::lround(number * 65536)));
  return bytes;
}

/// A display profile of version 4, with only the tags that a conversion reads.
Bytes icc_profile_of(const RgbSpace& space) {
  const auto xyz = [](const Xyz& colour) { return icc_numbers("XYZ \0\0\0\0"sv, colour); };
  const Bytes curve = icc_numbers("para\0\0\0\0\0\3\0\0"sv, space.curve);
  const std::array<std::pair<const char*, Bytes>, 7> tags{{{"wtpt", xyz(kD50)},
                                                           {"rXYZ", xyz(space.red)},
                                                           {"gXYZ", xyz(space.green)},
                                                           {"bXYZ", xyz(space.blue)},
                                                           {"rTRC", curve},
                                                           {"gTRC", curve},
                                                           {"bTRC", curve}}};
  Bytes profile(128, '\0');
  profile.replace(8, 16, "\4\0\0\0mntrRGB XYZ "sv).replace(36, 4, "acsp").replace(68, 12, icc_numbers({}, kD50));
  profile += icc_word(tags.size());
  const std::size_t data_start = profile.size() + 12 * tags.size();
  Bytes data;
  for (const auto& [name, value] : tags) {
    profile.append(name).append(icc_word(data_start + data.size())).append(icc_word(value.size()));
    data += value;
  }
  profile += data;
  return profile.replace(0, 4, icc_word(profile.size()));
}

}  // namespace

std::optional<Bytes> profile_named_in(BytesView head) {
  // This is the EXIF entry InteroperabilityIndex with the value "R03", in both byte orders.
  for (const BytesView entry : {"\1\0\2\0\4\0\0\0R03\0"sv, "\0\1\0\2\0\0\0\4R03\0"sv})
    if (head.starts_with("\xff\xd8") && head.find(entry) != BytesView::npos) return icc_profile_of(kAdobeRgb);

  // The box begins with the number that ITU-T H.273 gives to the primaries.
  constexpr BytesView kColourBox = "colrnclx";
  const auto box = head.find(kColourBox);
  if (box == BytesView::npos) return {};
  const BytesView primaries = head.substr(box + kColourBox.size(), 2);
  if (primaries == "\0\x0c"sv) return icc_profile_of(kDisplayP3);
  if (primaries == "\0\x09"sv) return icc_profile_of(kBt2020);
  return {};
}

}  // namespace gavel::photo
