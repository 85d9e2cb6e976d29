// The part of a FileTask that loads or stores an archived sale.
#pragma once

#include <functional>
#include <memory>

#include "common/base/result.hpp"
#include "common/wire/services/directory.hpp"

namespace gavel {
struct DirectoryState;
}

namespace gavel::host {

class Catalogue;
class ServiceMachine;

struct OpenedArchive {
  std::shared_ptr<const ServiceMachine> machine = {};
  Slot slot = {};
  std::size_t bytes = 0;                 ///< An upper estimate of the memory that `machine` uses.
  directory::StoredArchive record = {};  ///< It names files only after they were stored.
};

/// Its functions run on a worker thread, and share nothing that the node changes.
struct ArchiveTask {
  directory::StoredArchive known = {};  ///< Without pieces if the sale is not stored yet.
  /// Fails unless the bytes are the intact archive of this sale and group.
  std::function<Result<OpenedArchive>(BytesView)> open = {};
  std::function<Bytes()> pack = {};  ///< If set, makes the archive from a replica's snapshot.
};

std::shared_ptr<ArchiveTask> archive_task_for(const Catalogue& services, const DirectoryState& metadata,
                                              const directory::Sale& sale);

}  // namespace gavel::host
