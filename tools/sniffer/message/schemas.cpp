#include "tools/sniffer/message/schemas.hpp"

#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/catalogue.hpp"

namespace gavel::sniffer {
namespace {

struct SchemaTable {
  template <class... Message>
  void operator()(std::string_view /*family*/, wire::Form /*form*/, std::type_identity<std::variant<Message...>>) {
    static constexpr const Schema* kEach[]{&cli::kSchema<Message>..., nullptr};
    add(kEach);
  }
  [[gnu::noinline]] void add(const Schema* const* each) {
    for (; *each != nullptr; ++each) by_kind.at((*each)->kind) = *each;
  }
  SchemaTable() { wire::for_each_family(*this); }

  std::vector<const Schema*> by_kind = std::vector<const Schema*>(wire::kKindLimit);
};

}  // namespace

const std::vector<const Schema*>& all_schemas() {
  static const SchemaTable kTable;
  return kTable.by_kind;
}

const Schema* schema_of_kind(std::uint64_t kind) { return kind < wire::kKindLimit ? all_schemas()[kind] : nullptr; }

bool is_frame(std::uint64_t kind) {
  // The messages of the file store have numbers of the bus, but travel in calls like those of a service.
  constexpr wire::KindRange kFileStore{1040, 1070};
  constexpr wire::KindRange kFurtherFileStore{1450, 1500};
  return wire::kServiceKinds.front().contains(kind) && !kFileStore.contains(kind) && !kFurtherFileStore.contains(kind);
}

const Schema* schema_claimed_by(BytesView message) {
  const auto kind = wire::claimed_kind(message);
  return kind && !is_frame(*kind) ? schema_of_kind(*kind) : nullptr;
}

}  // namespace gavel::sniffer
