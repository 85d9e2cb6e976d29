// Puts the scaled copies of a photograph into the file store, and makes the record that a command carries.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/house/files/file_client.hpp"
#include "client/house/photo/scaling.hpp"
#include "common/base/plain_text.hpp"
#include "common/wire/services/photo.hpp"

namespace gavel::photo {

/// The file's name without its directory. Empty if it is not plain text, because the name is only a label.
inline std::string label_for(std::string_view path) {
  const std::string_view name = path.substr(path.find_last_of("/\\") + 1);
  return is_plain_text(name, 0, kMaxPhotoName) ? std::string(name) : std::string();
}

/// Appends a receipt for each file to `receipts`. The command that adds the photograph must carry them.
inline cli::ClusterResult<Photo> store(cli::FileClient& files, const Scaled& scaled, std::string_view name,
                                       std::vector<files::Receipt>& receipts) {
  Photo photo{photo_id(scaled.original_hash), label_for(name), scaled.type};
  const std::array sizes{std::pair(&scaled.large, &photo.large), std::pair(&scaled.medium, &photo.medium),
                         std::pair(&scaled.small, &photo.small)};
  for (const auto& [copy, file] : sizes) {
    if (copy == &scaled.large || copy->bytes != scaled.large.bytes) {
      auto receipt = files.put(copy->bytes);
      if (!receipt) return cli::fail(receipt.error());
      *file = {receipt->hash, static_cast<std::uint32_t>(copy->bytes.size()), copy->width, copy->height};
      receipts.push_back(*std::move(receipt));
    } else {
      *file = photo.large;
    }
  }
  return photo;
}

}  // namespace gavel::photo
