#include "tests/property/wire_messages.hpp"

#include "common/base/check.hpp"
#include "common/wire/describe.hpp"

namespace gavel::wire {

const Envelope kEnvelope{"gavel", GroupId{7}, Uid{0x300000000005}, Incarnation{0x20001}};

namespace {

// What takes long to compile is made once a family, not once a message. A record's family is itself alone.
template <Form kForm, class Family>
Specimen specimen_of(const Envelope& envelope, const Family& message) {
  if constexpr (kForm == Form::frame)
    return {seal(envelope, message), describe(message)};
  else
    return {encode(message), describe(message)};
}

template <Form kForm, class Family>
Result<Family> read_as(BytesView bytes, Envelope& envelope) {
  if constexpr (kForm == Form::record) {
    return decode<Family>(bytes);
  } else {
    const auto opened = open(bytes, kEnvelope.cluster);
    if (!opened) return fail(opened.error().message);
    envelope = opened->envelope;
    return opened->template body<Family>();
  }
}

template <Form kForm, class Family>
Result<Family> read_by_document(BytesView bytes, Envelope& envelope) {
  if constexpr (kForm == Form::record) {
    return decode_by_document<Family>(bytes);
  } else {
    const auto document = Document::parse(bytes);
    if (!document) return tl::unexpected<Error>(document.error());
    const auto opened = open(bytes, kEnvelope.cluster);  // (by itself held against the document: wire_envelope_test)
    if (!opened) return fail(opened.error().message);
    envelope = opened->envelope;
    return decode_kind<Family>(opened->kind, document->root()[6]);
  }
}

template <Form kForm, class Family>
bool is_at(const Family& message, std::size_t index) {
  if constexpr (kForm == Form::record)
    return true;
  else
    return message.index() == index;
}

/// `message` with what makes and reads the one at `index` of its family.
template <Form kForm, class Family>
Message completed(Message message, std::size_t index, Family (*make)(Source&)) {
  const auto by = [index](Result<Family> (*read)(BytesView, Envelope&)) {
    return [index, read](BytesView bytes) -> Result<Specimen> {
      Envelope envelope;
      const auto any = read(bytes, envelope);
      if (!any) return tl::unexpected<Error>(any.error());
      if (!is_at<kForm>(*any, index)) return fail("another message of the family");
      return specimen_of<kForm>(envelope, *any);
    };
  };
  message.make = [make](Source& source) { return specimen_of<kForm>(kEnvelope, make(source)); };
  message.read = by(&read_as<kForm, Family>);
  message.read_by_document = by(&read_by_document<kForm, Family>);
  message.accepts = [index](BytesView bytes) {
    Envelope envelope;
    const auto any = read_as<kForm, Family>(bytes, envelope);
    return any && is_at<kForm>(*any, index);
  };
  return message;
}

template <class Family, class T>
Family arbitrary_in(Source& source) {
  return Family(std::in_place_type<T>, arbitrary<T>(source));
}

template <Form kForm, class Family, class T>
Message message_of(std::string_view family, std::size_t index) {
  Message out{family, type_name<T>(), kForm, 0, {}, {}, {}, {}};
  if constexpr (Kinded<T>) out.kind = T::kKind;
  if constexpr (kForm == Form::record)
    return completed<kForm>(std::move(out), index, &arbitrary<T>);
  else
    return completed<kForm>(std::move(out), index, &arbitrary_in<Family, T>);
}

struct Catalogue {
  std::vector<Message> messages;

  template <Form kForm, class Family, class... T>
  void add(std::string_view family, std::type_identity<std::variant<T...>> /*messages*/) {
    std::size_t index = 0;
    (messages.push_back(message_of<kForm, Family, T>(family, index++)), ...);
  }
  Catalogue() {
    for_each_family([this]<class Family>(std::string_view family, Form form, std::type_identity<Family> all) {
      GAVEL_CHECK(form == kFormOf<Family>, "kFormOf knows every family of frames");
      if constexpr (kFormOf<Family> == Form::frame) add<Form::frame, Family>(family, all);
    });
    add_service_messages(messages);
    add<Form::record, Record>("record", std::type_identity<Record>{});
  }
};

const Catalogue& catalogue() {
  static const Catalogue kCatalogue;
  return kCatalogue;
}

}  // namespace

const std::vector<Message>& all_messages() { return catalogue().messages; }

}  // namespace gavel::wire
