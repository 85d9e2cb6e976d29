#include "common/wire/codec.hpp"

namespace gavel::wire {

bool has_arity(Value v, std::size_t least, std::size_t most, Fault& fault, std::string_view names) {
  const auto elements = v.elements();
  if (!elements) return fault.expected("an array of " + std::to_string(most) + " fields", v);
  if (least <= *elements && *elements <= most) return true;
  const std::string count = std::to_string(most) + " fields expected";
  return fault.set(count + ", " + std::to_string(*elements) + " found",
                   *elements > most ? "only " + count : "missing field " + std::string(field_name(names, *elements)));
}

bool get_fields(Value v, std::span<const FieldReader> fields, std::size_t least, std::size_t most,
                std::string_view names, Fault& fault) {
  if (!has_arity(v, least, most, fault, names)) return false;
  for (std::size_t i = 0; i < *v.elements(); ++i)
    if (!fields[i].get(v[i], fields[i].field, fault)) return fault.within(field_name(names, i));
  return true;
}

Bytes encode_alternative(const Alternative& one, Level level) {
  Bytes out;
  const auto write = [&one](Writer& writer) {
    writer.array(2);
    writer.number(one.kind);
    put(writer, one.message);
  };
  Writer::append(out, write, level);
  return out;
}

std::optional<Error> fill_kind(AnyVariant out, std::uint64_t kind, Value body, Level level) {
  const Alternative one = out.emplace(kind, level, out.variant);
  Fault fault(level);
  if (one.message.value != nullptr && get(body, one.message, fault)) return {};
  return refusal_of_kind(kind, one.name, fault);
}

std::optional<Error> fill_by_document(AnyVariant out, BytesView bytes, Level level) {
  const auto document = Document::parse(bytes);
  if (!document) return document.error();
  const auto root = document->root();
  if (root.elements() != 2) return Error{"[kind, body] expected, " + root.found() + " found"};
  const auto kind = root[0].number();
  if (!kind) return Error{"kind: a number of 0 or more expected, " + root[0].found() + " found"};
  return fill_kind(out, *kind, root[1], level);
}

std::optional<Error> fill_any(AnyVariant out, BytesView bytes, Level level) {
  Cursor cursor(bytes, {}, level);
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  if (cursor.array(elements) && elements == 2 && cursor.number(kind)) {
    const Erased message = out.emplace(kind, level, out.variant).message;
    if (message.value != nullptr && take(cursor, message) && cursor.done()) return {};
  }
  return fill_by_document(out, bytes, level);
}

Error refusal_of_kind(std::uint64_t kind, std::string_view name, Fault& fault) {
  if (name.empty()) return {"kind " + std::to_string(kind) + " is not known here"};
  fault.within(name);
  return {"kind " + std::to_string(kind) + ", " + fault.what()};
}

}  // namespace gavel::wire
