// The records that an archive consists of, for those who write and read it (archive.cpp, archive_stream.cpp).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::wire::archive {

inline constexpr BytesView kMagic = "GAVLARC1";
inline constexpr std::uint32_t kVersion = 1;
inline constexpr std::uint32_t kVersionWithDatabases = 2;
inline constexpr std::uint32_t kVersionWithFiles = 3;
inline constexpr std::size_t kLengthBytes = 4;
inline constexpr std::size_t kDigestBytes = 8;

struct Head {
  std::uint32_t version = kVersion;
  std::string cluster;
  WallTime made;
  std::uint64_t groups = 0;
  GAVEL_FIELDS(version, cluster, made, groups);
};

struct GroupHead {
  GroupId group;
  Slot slot;
  Digest digest;
  std::uint64_t database = 0;
  GAVEL_FIELDS(group, slot, digest, database);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 3 : 4; }
};

struct FileHead {
  Bytes hash;
  std::uint64_t size = 0;
  GAVEL_FIELDS(hash, size);
};

struct Warnings {
  std::vector<std::string> texts;
  GAVEL_FIELDS(texts);
};

/// Little end first.
Bytes number(std::uint64_t value, std::size_t bytes);
/// With its length before it.
Bytes record(BytesView bytes);

}  // namespace gavel::wire::archive
