// Records of photographs for tests of the services, which never read the files.
#pragma once

#include <string>
#include <vector>

#include "common/wire/services/photo.hpp"

namespace gavel {

inline Bytes hash_named(std::string name) {
  name.resize(files::kHashBytes, '.');
  return name;
}

inline Photo photo_named(const std::string& name) {
  const auto file = [&name](const char* size) { return PhotoFile{hash_named(name + size), 1000, 400, 300}; };
  return {hash_named(name), name, "image/jpeg", file(" small"), file(" medium"), file(" large")};
}

inline Photos photos_named(const std::vector<std::string>& names) {
  Photos photos;
  for (const std::string& name : names) photos.push_back(photo_named(name));
  return photos;
}

inline std::vector<std::string> names_of(const Photos& photos) {
  std::vector<std::string> names;
  for (const Photo& photo : photos) names.push_back(photo.name);
  return names;
}

/// The receipts have no seals, which only a gateway checks.
inline std::vector<files::Receipt> receipts_for(const Photos& photos, WallTime expires) {
  std::vector<files::Receipt> receipts;
  for (const Photo& photo : photos)
    photo.for_each_file([&](const files::Hash& hash) { receipts.push_back({hash, expires, {}}); });
  return receipts;
}

}  // namespace gavel
