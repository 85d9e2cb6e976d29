#include "tests/property/wire_messages.hpp"

#include "common/base/check.hpp"
#include "common/wire/describe.hpp"

namespace gavel::wire {

const Envelope kEnvelope{"gavel", GroupId{7}, Uid{0x300000000005}, Incarnation{0x20001}};

namespace {

/// For what has no family.
using Alone = void;

// As part of its family, as programs write and read it.
template <Form kForm, class Family, class T>
Bytes bytes_of(const Envelope& envelope, const T& message) {
  if constexpr (kForm == Form::frame)
    return seal(envelope, Family(message));
  else if constexpr (kForm == Form::service)
    return encode_any(Family(message));
  else
    return encode(message);
}

template <class T, class Family>
Result<T> one_of(Result<Family> any) {
  if (!any) return tl::unexpected<Error>(any.error());
  if (auto* message = std::get_if<T>(&*any)) return std::move(*message);
  return fail("another message of the family");
}

template <Form kForm, class Family, class T>
Result<T> read_as(BytesView bytes, Envelope& envelope) {
  if constexpr (kForm == Form::record) {
    return decode<T>(bytes);
  } else if constexpr (kForm == Form::service) {
    return one_of<T>(decode_any<Family>(bytes));
  } else {
    const auto opened = open(bytes, kEnvelope.cluster);
    if (!opened) return fail(opened.error().message);
    envelope = opened->envelope;
    return one_of<T>(opened->template body<Family>());
  }
}

template <Form kForm, class Family, class T>
Result<T> read_by_document(BytesView bytes, Envelope& envelope) {
  if constexpr (kForm == Form::record) {
    return decode_by_document<T>(bytes);
  } else if constexpr (kForm == Form::service) {
    return one_of<T>(decode_any_by_document<Family>(bytes));
  } else {
    const auto document = Document::parse(bytes);
    if (!document) return tl::unexpected<Error>(document.error());
    const auto opened = open(bytes, kEnvelope.cluster);  // (by itself held against the document: wire_envelope_test)
    if (!opened) return fail(opened.error().message);
    envelope = opened->envelope;
    return one_of<T>(decode_kind<Family>(opened->kind, document->root()[6]));
  }
}

template <Form kForm, class Family, class T>
Result<Specimen> specimen_of(const Envelope& envelope, const Result<T>& message) {
  if (!message) return tl::unexpected<Error>(message.error());
  return Specimen{bytes_of<kForm, Family>(envelope, *message), describe(*message)};
}

template <Form kForm, class Family, class T>
Message message_of(std::string_view family, Types& types) {
  Message out{family, type_name<T>(), kForm, 0, layout_of<T>(types), nullptr, nullptr, nullptr, nullptr};
  if constexpr (Kinded<T>) out.kind = T::kKind;
  out.make = [](Source& source) { return *specimen_of<kForm, Family, T>(kEnvelope, arbitrary<T>(source)); };
  out.read = [](BytesView bytes) {
    Envelope envelope;
    const auto message = read_as<kForm, Family, T>(bytes, envelope);
    return specimen_of<kForm, Family, T>(envelope, message);
  };
  out.read_by_document = [](BytesView bytes) {
    Envelope envelope;
    const auto message = read_by_document<kForm, Family, T>(bytes, envelope);
    return specimen_of<kForm, Family, T>(envelope, message);
  };
  out.accepts = [](BytesView bytes) {
    Envelope envelope;
    return read_as<kForm, Family, T>(bytes, envelope).has_value();
  };
  return out;
}

struct Catalogue {
  std::vector<Message> messages;
  Types types;

  template <Form kForm, class Family, class... T>
  void add(std::string_view family, std::type_identity<std::variant<T...>> /*messages*/) {
    (messages.push_back(message_of<kForm, Family, T>(family, types)), ...);
  }
  Catalogue() {
    for_each_family([this]<class Family>(std::string_view family, Form form, std::type_identity<Family> all) {
      GAVEL_CHECK(form == kFormOf<Family>, "kFormOf knows every family of frames");
      add<kFormOf<Family>, Family>(family, all);
    });
    add<Form::record, Alone>("record", std::type_identity<Record>{});
  }
};

const Catalogue& catalogue() {
  static const Catalogue kCatalogue;
  return kCatalogue;
}

}  // namespace

const std::vector<Message>& all_messages() { return catalogue().messages; }
const Types& all_types() { return catalogue().types; }

}  // namespace gavel::wire
