// Turns JPEG and PNG files into surfaces that Cairo can embed.
#pragma once

#include <cairo.h>

#include <memory>

#include "common/base/bytes.hpp"

namespace gavel::pdf {

/// Returns null for another format, a corrupt file or an oversized picture. `file` must outlive the surface.
std::shared_ptr<cairo_surface_t> load_picture(BytesView file);

}  // namespace gavel::pdf
