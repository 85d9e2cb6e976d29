#include "common/requests/layouts.hpp"

#include "common/wire/services/catalogue.hpp"

namespace gavel::requests {

const wire::Layout* layout_of(std::uint64_t kind) {
  const wire::Layout* found = nullptr;
  wire::for_each_family(
      [&]<class Family>(std::string_view /*name*/, wire::Form /*form*/, std::type_identity<Family> /*family*/) {
        if constexpr (wire::kFormOf<Family> == wire::Form::service) {
          if (found == nullptr) found = wire::family_table<Family>().layout_of(kind);
        }
      });
  return found;
}

}  // namespace gavel::requests
