#include "node/access/house/file_receipts.hpp"

#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/services/catalogue.hpp"

namespace gavel::access {
namespace {

template <class Family, class Command>
std::vector<files::Receipt> receipts_of(BytesView body) {
  const wire::Decoded<Family> decoded(body);
  auto* command = decoded.template get_if<Command>();
  return command ? std::move(command->receipts) : std::vector<files::Receipt>();
}

}  // namespace

std::vector<files::Receipt> receipts_in(std::uint64_t kind, BytesView body) {
  switch (kind) {
    case sale::SetPhotos::kKind:
      return receipts_of<sale::Command, sale::SetPhotos>(body);
    case sale::SetPresentation::kKind:
      return receipts_of<sale::Command, sale::SetPresentation>(body);
    case directory::SetHouseProfile::kKind:
      return receipts_of<directory::Command, directory::SetHouseProfile>(body);
    case products::SetItemPhotos::kKind:
      return receipts_of<products::Command, products::SetItemPhotos>(body);
    case filing::AttachFile::kKind:
      return receipts_of<filing::Command, filing::AttachFile>(body);
    case filing::AttachFileAsOperator::kKind:
      return receipts_of<filing::Command, filing::AttachFileAsOperator>(body);
    case filing::ReplaceLostFile::kKind:
      return receipts_of<filing::Command, filing::ReplaceLostFile>(body);
    default:
      return {};
  }
}

}  // namespace gavel::access
