// Work on the file store, which the process does on other threads (NodeEffects::file_tasks).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::host {

struct ArchiveTask;
struct OpenedArchive;

struct FileTask {
  enum class Kind : std::uint8_t {
    request,         ///< Carry out `request` on `store`.
    load_archive,    ///< Read an archived sale from this node's data or from `store`.
    store_archive,   ///< Copy an archived sale to `store`, and read it back.
    create_default,  ///< Set up the directory beside this node's data.
    adopt_default    ///< The same, but only if a restore has left files there.
  };
  std::uint64_t id = 0;
  Kind kind = Kind::request;
  ClusterId cluster = {};
  Bytes request = {};  ///< An encoded files::Request that the gateway has authorized and validated.
  files::Location store = {};
  std::vector<Bytes> file_lists = {};  ///< For RemoveFile: each StoredArchive::file_list, whose files must stay.
  std::optional<files::Location> former = {};  ///< The store from which the files are moving.
  std::shared_ptr<const ArchiveTask> archive = {};
  /// For FinishPut to a directory: this node's endpoint, and those of the others. A new photograph needs a directory
  /// that another machine reads too.
  std::string endpoint = {};
  std::map<Uid, std::string> peers = {};
};

/// Every task gets exactly one.
struct FileResult {
  std::uint64_t id = 0;
  Bytes response;                                     ///< An encoded files::Response.
  std::shared_ptr<const OpenedArchive> archive = {};  ///< Set if a task for an archive has succeeded.
};

}  // namespace gavel::host
