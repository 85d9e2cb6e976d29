#include "node/host/archive_task.hpp"

#include "common/order/applier.hpp"
#include "common/wire/archive.hpp"
#include "node/directory/directory_state.hpp"
#include "node/host/catalogue.hpp"

namespace gavel::host {
namespace {

Result<OpenedArchive> open_sale_archive(const std::shared_ptr<ServiceMachine>& machine, const std::string& id,
                                        GroupId group, BytesView bytes) {
  const auto archive = wire::unpack_archive(bytes);
  if (!archive) return fail(archive.error().message);
  const wire::ArchivedGroup* found = archive->find(group);
  if (found == nullptr) return fail(ErrorCode::not_found, "belongs to another group");
  const auto snapshot = wire::snapshot_in(*found);
  if (!snapshot) return fail(snapshot.error().message);
  const auto state = wire::decode<order::AppliedState>(*snapshot->state.joined());
  if (!state) return fail("is corrupt: " + state.error().message);
  if (const auto restored = machine->restore(*state->machine.joined()); !restored)
    return fail("is corrupt: " + restored.error().message);
  auto summary = machine->archive_summary(group);
  if (!summary || machine->title() != id) return fail("does not have the sale's final state");
  return OpenedArchive{
      machine,
      found->slot,
      bytes.size() + machine->memory_overhead(),
      {.sale = id, .group = group, .summary = std::move(summary), .revision = machine->archive_revision()}};
}

}  // namespace

std::shared_ptr<ArchiveTask> archive_task_for(const Catalogue& services, const DirectoryState& metadata,
                                              const directory::Sale& sale) {
  auto task = std::make_shared<ArchiveTask>();
  const auto known = metadata.archives.find(sale.group);
  task->known = known != metadata.archives.end() ? known->second : directory::StoredArchive{sale.id, sale.group};
  task->open = [machine = std::shared_ptr(services.blank(ServiceKind::sale, {})), id = sale.id,
                group = sale.group](BytesView bytes) { return open_sale_archive(machine, id, group, bytes); };
  return task;
}

}  // namespace gavel::host
