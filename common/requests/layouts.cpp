#include "common/requests/layouts.hpp"

#include "common/wire/services/catalogue.hpp"

namespace gavel::requests {

const wire::FamilyTable* family_of(std::uint64_t kind) {
  const wire::FamilyTable* found = nullptr;
  wire::for_each_family(
      [&]<class Family>(std::string_view /*name*/, wire::Form /*form*/, std::type_identity<Family> /*family*/) {
        if constexpr (wire::kFormOf<Family> == wire::Form::service) {
          const wire::FamilyTable& table = wire::family_table<Family>();
          if (found == nullptr && table.layout_of(kind) != nullptr) found = &table;
        }
      });
  return found;
}

const wire::Layout* layout_of(std::uint64_t kind) {
  const wire::FamilyTable* family = family_of(kind);
  return family != nullptr ? family->layout_of(kind) : nullptr;
}

}  // namespace gavel::requests
