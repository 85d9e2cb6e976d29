// Prints the schemas of all services' messages and their rows of common/requests as JSON, for write_messages.py.
// A field's default is read from a newly constructed message, so it cannot differ from the one in C++.
#include <array>
#include <format>
#include <iostream>
#include <string>
#include <utility>

#include "client/print/schema.hpp"
#include "common/base/print.hpp"
#include "common/requests/layouts.hpp"
#include "common/requests/row.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/services/replies.hpp"

namespace gavel::python_schemas {
namespace {

using cli::FieldType;
using cli::Schema;

void append(std::string& list, const std::string& element) { list += (list.empty() ? "" : ", ") + element; }

std::string enumeration_json(const Schema& schema) {
  std::string members;
  std::string_view name;
  for (std::size_t value = 0; value < 32; ++value) {
    const std::string_view word = schema.word(value);
    if (word.empty()) continue;
    append(members, std::format(R"("{}": {})", word, value));
    // The word is a view of the signature, in which "gavel::NAME::" precedes it.
    const std::string_view before(schema.signature, word.data() - 2);
    name = before.substr(before.rfind("gavel::") + std::string_view("gavel::").size());
  }
  return std::format(R"({{"is": "enum", "name": "{}", "members": {{{}}}}})", name, members);
}

std::string type_json(const Schema& schema, wire::Erased value);

std::string record_json(const Schema& schema, wire::Erased record) {
  std::array<wire::Erased, wire::kMostFields> values{};
  const std::size_t count = record.layout->fields(record.value, values.data());
  std::string fields;
  for (std::size_t i = 0; i < count; ++i) {
    Bytes initial;
    wire::Writer::append(initial, [&](wire::Writer& out) { put(out, values.at(i)); });
    append(fields, std::format(R"({{"name": "{}", "default": "{}", "type": {}}})", schema.field(i), in_hex(initial),
                               type_json(*schema.parts[i], values.at(i))));
  }
  return std::format(R"({{"is": "record", "name": "{}", "kind": {}, "required": {}, "fields": [{}]}})", schema.name(),
                     schema.kind, schema.required_fields, fields);
}

/// Adds an element to each list and optional in `value`, to see the element's defaults.
std::string type_json(const Schema& schema, wire::Erased value) {
  switch (schema.type) {
    case FieldType::record:
      return record_json(schema, value);
    case FieldType::enumeration:
      return enumeration_json(schema);
    case FieldType::optional:
    case FieldType::list:
      return std::format(R"({{"is": "{}", "of": {}}})", wire::shown(schema.type),
                         type_json(*schema.parts[0], {value.layout->append(value.value), value.layout->element}));
    default:
      return std::format(R"({{"is": "{}"}})", wire::shown(schema.type));
  }
}

std::string row_json(const requests::Row& row) {
  if (row.kind == 0) return "null";
  return std::format(
      R"({{"mode": "{}", "reply": {}, "since": {}, "group": "{}", "standing": "{}", "role": "{}", "public": "{}"}})",
      wire::shown(row.mode), row.reply_kind, row.since, wire::shown(row.group), requests::standing_name(row.group),
      wire::shown(row.permission.role), row.secrets.public_fields);
}

std::string message_json(std::string_view family_name, const Schema& schema) {
  const wire::FamilyTable& family = *requests::family_of(schema.kind);
  void* const variant = family.create();
  const std::string type = record_json(schema, family.emplace(schema.kind, kLevel, variant).message);
  family.destroy(variant);
  return std::format(R"({{"family": "{}", "refuses": {}, "row": {}, "type": {}}})", family_name,
                     wire::RefusalReplies::contains(schema.kind), row_json(requests::row_of(schema.kind)), type);
}

std::string messages_json() {
  std::string messages;
  wire::for_each_family([&]<class... Message>(std::string_view family, wire::Form /*form*/,
                                              std::type_identity<std::variant<Message...>>) {
    if constexpr (wire::kFormOf<std::variant<Message...>> == wire::Form::service)
      for (const Schema* schema : {&cli::kSchema<Message>...}) append(messages, message_json(family, *schema));
  });
  return messages;
}

/// The number of decimals of each currency.
std::string currencies_json() {
  std::string currencies;
  for (char first = 'A'; first <= 'Z'; ++first)
    for (char second = 'A'; second <= 'Z'; ++second)
      for (char third = 'A'; third <= 'Z'; ++third)
        if (const auto currency = Currency::parse(std::string{first, second, third}))
          append(currencies, std::format(R"("{}": {})", currency->code(), currency->exponent()));
  return currencies;
}

}  // namespace
}  // namespace gavel::python_schemas

int main() {
  std::cout << std::format(R"({{"currencies": {{{}}}, "messages": [{}]}})", gavel::python_schemas::currencies_json(),
                           gavel::python_schemas::messages_json())
            << std::flush;
  return std::cout ? 0 : 1;
}
