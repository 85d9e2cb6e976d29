// QR codes, which the pages draw themselves.
#pragma once

#include <qrencode.h>

#include <memory>
#include <string>
#include <vector>

namespace gavel::web {

/// Returns the rows of a QR code, in which "1" is a dark module. There are none if the text is too long.
inline std::vector<std::string> qr_rows(const std::string& text) {
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_M),
                                                             QRcode_free);
  std::vector<std::string> rows;
  for (int y = 0; code && y < code->width; ++y) {
    std::string& row = rows.emplace_back();
    for (int x = 0; x < code->width; ++x) row += (code->data[y * code->width + x] & 1U) != 0 ? '1' : '0';
  }
  return rows;
}

}  // namespace gavel::web
