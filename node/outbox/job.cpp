#include "node/outbox/job.hpp"

#include <algorithm>

#include "node/directory/directory_state.hpp"

namespace gavel::outbox {

bool View::is_open(ServiceKind service) const {
  return directory == nullptr ||
         std::ranges::any_of(directory->standing, [service](const auto& one) { return one.second.service == service; });
}

}  // namespace gavel::outbox
