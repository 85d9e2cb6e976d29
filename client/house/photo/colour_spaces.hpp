// Some files name a wide colour space without embedding its ICC profile. libvips would read them as sRGB.
#pragma once

#include <optional>

#include "common/base/bytes.hpp"

namespace gavel::photo {

/// Returns an ICC profile for the colour space that the beginning of a file names: Adobe RGB in a camera's EXIF data,
/// or Display P3 or BT.2020 in a HEIC or AVIF file.
std::optional<Bytes> profile_named_in(BytesView head);

}  // namespace gavel::photo
