// Older releases stored a lot's picture as it came from the camera, which can include the place where it was taken.
#pragma once

#include "common/base/bytes.hpp"

namespace gavel::sale {

/// Keeps only the parts of a JPEG, PNG or WebP file that define its pixels and colours. That drops EXIF data, XMP data,
/// comments and appended files. A malformed file ends before its first unreadable part. Other formats are unchanged.
Bytes without_metadata(BytesView picture);

}  // namespace gavel::sale
