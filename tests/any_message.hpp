// A type-erased message of a service. It uses the same codec as decode_any() and encode_any(), and compiles in half the
// time of code for each variant.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/wire/codec.hpp"
#include "common/wire/describe.hpp"

namespace gavel::wire {

struct AnyFamily {
  template <class... T>
  explicit AnyFamily(std::type_identity<std::variant<T...>> /*messages*/)
      : table(family_table<std::variant<T...>>()),
        claims(claims_to_be<std::variant<T...>>),
        printers{{T::kKind, &describing::shown_erased<T>}...} {}

  const FamilyTable& table;
  bool (*claims)(BytesView bytes);
  std::map<std::uint64_t, std::string (*)(const void* message)> printers;  ///< By kind.
};

class AnyMessage {
 public:
  using Decoder = std::optional<Error> (*)(AnyVariant, BytesView, Level);

  /// `family` must outlive the message.
  explicit AnyMessage(const AnyFamily& family)
      : family_(family), variant_(family.table.create(), family.table.destroy) {}

  Alternative emplace(std::uint64_t kind) { return family_.table.emplace(kind, kLevel, variant_.get()); }
  /// Returns the error, if there is one.
  std::optional<Error> decode(BytesView bytes, Decoder decoder = fill_any) {
    return decoder({variant_.get(), family_.table.emplace}, bytes, kLevel);
  }

  std::uint64_t kind() const { return held().kind; }
  Bytes encoded() const { return encode_alternative(held(), kLevel); }
  std::string described() const {
    const Alternative one = held();
    return describing::named(one.name, {one.message.value, family_.printers.at(one.kind)});
  }

 private:
  Alternative held() const { return family_.table.held(variant_.get()); }

  const AnyFamily& family_;
  std::unique_ptr<void, void (*)(void*)> variant_;
};

}  // namespace gavel::wire
