// The messages of services, for all_messages().
#include "common/base/check.hpp"
#include "tests/any_message.hpp"
#include "tests/property/wire_messages.hpp"

namespace gavel::wire {
namespace {

struct ServiceMessage {
  std::string_view name;
  std::uint64_t kind;
  void (*fill)(Source& source, void* message);
};

template <class T>
void fill_erased(Source& source, void* message) {
  fill(source, *static_cast<T*>(message));
}

Message message_of(std::string_view family_name, const AnyFamily& family, ServiceMessage type) {
  const auto make = [&family, type](Source& source) {
    AnyMessage any(family);
    const Alternative made = any.emplace(type.kind);
    GAVEL_CHECK(made.name == type.name, "each message of a family has its own kind");
    type.fill(source, made.message.value);
    return Specimen{any.encoded(), any.described()};
  };
  const auto by = [&family, type](AnyMessage::Decoder decoder) {
    return [&family, type, decoder](BytesView bytes) -> Result<Specimen> {
      AnyMessage any(family);
      if (auto error = any.decode(bytes, decoder)) return tl::unexpected<Error>(*std::move(error));
      if (any.kind() != type.kind) return fail("another message of the family");
      return Specimen{any.encoded(), any.described()};
    };
  };
  const auto accepts = [&family, type](BytesView bytes) {
    AnyMessage any(family);
    return !any.decode(bytes) && any.kind() == type.kind;
  };
  return {family_name, type.name, Form::service, type.kind, make, by(fill_any), by(fill_by_document), accepts};
}

}  // namespace

void add_service_messages(std::vector<Message>& messages) {
  for_each_family([&]<class... T>(std::string_view family, Form /*form*/, std::type_identity<std::variant<T...>> all) {
    if constexpr (kFormOf<std::variant<T...>> == Form::service) {
      static const AnyFamily kFamily(all);
      for (const ServiceMessage& type : {ServiceMessage{kNameOf<T>, T::kKind, &fill_erased<T>}...})
        messages.push_back(message_of(family, kFamily, type));
    }
  });
}

}  // namespace gavel::wire
