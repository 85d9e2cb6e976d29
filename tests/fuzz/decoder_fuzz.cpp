// Everything that arrives on a socket or stands in a batch, as libFuzzer imagines it: frames of nodes and clients,
// messages of services, records. What is taken for a message must be printable, and be read back from what it is
// written as.
#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "common/wire/describe.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tests/any_message.hpp"

namespace gavel::wire {
namespace {

void require(bool holds) {
  if (!holds) std::abort();
}

/// What a batch, an entry or an event carries goes on to be decoded too.
void decode_records(BytesView bytes) {
  const auto each = [bytes]<class... T>(std::type_identity<std::variant<T...>>) {
    const auto one = [bytes]<class U>(std::type_identity<U>) {
      const auto record = decode<U>(bytes);
      if (!record) return require(!record.error().message.empty());
      const Bytes again = encode(*record);
      const auto back = decode<U>(again);
      require(back && encode(*back) == again && describe(*back) == describe(*record));
    };
    (one(std::type_identity<T>{}), ...);
  };
  each(std::type_identity<Record>{});
}

void decode_service(const AnyFamily& family, BytesView bytes) {
  AnyMessage message(family);
  if (const auto error = message.decode(bytes)) return require(!error->message.empty());
  require(family.claims(bytes));
  const Bytes again = message.encoded();
  AnyMessage back(family);
  require(!back.decode(again) && back.encoded() == again && back.described() == message.described());
}

void decode_services(BytesView bytes) {
  for_each_family([bytes]<class Variant>(std::string_view /*family*/, Form /*form*/, std::type_identity<Variant> all) {
    if constexpr (kFormOf<Variant> == Form::service) {
      static const AnyFamily kFamily(all);
      decode_service(kFamily, bytes);
    }
  });
}

void decode_frame(BytesView bytes) {
  const auto opened = open(bytes, "gavel");
  if (!opened) return require(!opened.error().message.empty());
  for_each_family([&]<class Variant>(std::string_view /*family*/, Form /*form*/, std::type_identity<Variant>) {
    if constexpr (kFormOf<Variant> == Form::frame) {
      const auto message = opened->template body<Variant>();
      if (!message) return require(!message.error().message.empty());
      const Bytes again = seal(opened->envelope, *message);
      const auto back = open(again, "gavel");
      require(back && back->envelope == opened->envelope && back->kind == opened->kind);
      const auto body = back->template body<Variant>();
      require(body && describe(*body) == describe(*message));
    }
  });
}

}  // namespace
}  // namespace gavel::wire

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  const gavel::BytesView view(reinterpret_cast<const char*>(bytes), size);
  gavel::wire::decode_frame(view);
  gavel::wire::decode_services(view);
  gavel::wire::decode_records(view);
  return 0;
}
