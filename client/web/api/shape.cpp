#include "client/web/api/shape.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "client/print/output.hpp"
#include "client/web/http/exchange.hpp"

namespace gavel::web {
namespace {

tl::unexpected<Error> expects(const Shape& shape, const std::string& what) {
  return fail("invalid " + std::string(shape.field.empty() ? "body" : shape.field) + ": expected " + what);
}

Result<void> write_number(const Shape& shape, const Json& json, wire::Writer& out) {
  const bool fits = json.is_number_integer() && json.get<double>() >= static_cast<double>(shape.least) &&
                    json.get<double>() <= static_cast<double>(shape.most);
  if (!json.is_null() && !fits)
    return expects(shape, "a whole number from " + std::to_string(shape.least) + " to " + std::to_string(shape.most));
  out.signed_number(fits ? json.get<std::int64_t>() * (shape.form == Form::number ? 1 : Shape::kMicrosInMilli)
                         : shape.initial);
  return {};
}

Result<void> write_string(const Shape& shape, const Json& json, wire::Writer& out) {
  if (!json.is_null() && !json.is_string()) return expects(shape, "a string");
  const std::string text = json.is_null() ? std::string(shape.initial_text) : json.get<std::string>();
  if (shape.form == Form::word) {
    const auto word = std::ranges::find(shape.words, text);
    if (!json.is_null() && word == shape.words.end()) return expects(shape, "one of " + cli::joined(shape.words));
    out.signed_number(json.is_null() ? shape.initial : word - shape.words.begin());
  } else if (shape.form == Form::id) {
    if (!json.is_null() && !number_in(text)) return expects(shape, "a string of digits");
    out.number(number_in(text).value_or(0));
  } else {
    const auto bytes = shape.form == Form::bytes ? from_hex(text) : text;
    if (!bytes) return expects(shape, "a string of hexadecimal digits");
    out.bin(*bytes);
  }
  return {};
}

bool has_initial_value(const Shape& part, const Json& record) {
  const auto found = record.find(part.field);
  if (found == record.end()) return true;
  Bytes given;
  Bytes initial;
  wire::Writer given_writer(given);
  wire::Writer initial_writer(initial);
  return write_as(part, *found, given_writer) && write_as(part, Json(), initial_writer) && given == initial;
}

Result<void> write_record(const Shape& shape, const Json& json, wire::Writer& out) {
  const auto is_field = [&](const auto& given) { return shape.has_field(given.first); };
  if (!json.is_null() && !(json.is_object() && std::ranges::all_of(json.get_ref<const Json::object_t&>(), is_field))) {
    std::vector<std::string> fields;
    for (const Shape& part : shape.parts) fields.emplace_back(part.field);
    return expects(shape, "an object with only these keys: " + cli::joined(fields));
  }
  static const Json kAbsent;
  // Unused new fields are left out, because a cluster refuses them until all its nodes are upgraded.
  std::size_t count = shape.parts.size();
  while (count > shape.parts.size() - shape.new_parts && has_initial_value(shape.parts[count - 1], json)) --count;
  out.array(count);
  for (const Shape& part : std::span(shape.parts).first(count)) {
    const auto found = json.find(part.field);
    if (auto written = write_as(part, found == json.end() ? kAbsent : *found, out); !written) return written;
  }
  return {};
}

/// Bytes and text are one type in a message. The names of the field and of its record tell them apart.
bool is_binary(std::string_view record, std::string_view field) {
  constexpr std::array<std::string_view, 13> kBinary{"chain",        "endorsement", "hash",   "outcome", "person",
                                                     "picture_hash", "piece",       "secret", "session", "signature",
                                                     "signer",       "topic",       "value"};
  // A TOTP secret has the type of a password, and the keys of purchases are text.
  if (field == "keys") return record == "Story";
  return record != "Password" && std::ranges::binary_search(kBinary, field);
}

}  // namespace

bool Shape::has_field(std::string_view name) const { return std::ranges::count(parts, name, &Shape::field) > 0; }

std::string_view Shape::word(std::int64_t value) const {
  const auto index = static_cast<std::size_t>(value);
  return index < words.size() ? std::string_view(words[index]) : "unknown";
}

Shape shape_from(const cli::Schema& schema, std::string_view field, std::string_view owner) {
  using enum cli::FieldType;
  Shape shape{Form::id, field, schema.short_name()};
  for (const cli::Schema* part : schema.parts)
    shape.parts.push_back(
        shape_from(*part, schema.type != record || schema.wraps_bytes() ? field : schema.field(shape.parts.size()),
                   schema.type == record ? shape.type : owner));
  for (std::size_t i = 0; !schema.word(i).empty(); ++i) shape.words.emplace_back(schema.word(i));
  shape.least = std::max(schema.least, -Shape::kMaxExact);
  shape.most = std::min(schema.most, Shape::kMaxExact);
  if (schema.type == boolean) shape.form = Form::boolean;
  if (schema.type == number) shape.form = Form::number;
  if (schema.type == time) shape.form = Form::time;
  if (schema.type == duration) shape.form = Form::duration;
  if (schema.type == bytes) shape.form = is_binary(owner, field) ? Form::bytes : Form::text;
  if (schema.type == bytes && owner == "PhraseJson") shape.form = Form::phrase;
  if (schema.type == enumeration) shape.form = Form::word;
  if (schema.type == optional) shape.form = Form::optional;
  if (schema.type == list) shape.form = Form::list;
  if (schema.type == record) shape.form = schema.wraps_bytes() ? Form::wrapper : Form::record;
  if (schema.type != money) return shape;
  return {
      Form::record, field, "Money", {shape_of(std::int64_t{}, "minor"), {.field = "currency", .initial_text = "EUR"}}};
}

Result<void> write_as(const Shape& shape, const Json& json, wire::Writer& out) {
  switch (shape.form) {
    case Form::boolean:
      if (!json.is_null() && !json.is_boolean()) return expects(shape, "true or false");
      out.boolean(json.is_null() ? shape.initial != 0 : json.get<bool>());
      return {};
    case Form::number:
    case Form::time:
    case Form::duration:
      return write_number(shape, json, out);
    case Form::optional:
      if (!json.is_null()) return write_as(shape.parts.front(), json, out);
      out.nil();
      return {};
    case Form::wrapper:
      out.array(1);
      return write_as(shape.parts.front(), json, out);
    case Form::list:
      if (!json.is_null() && !json.is_array()) return expects(shape, "an array");
      out.array(json.size());
      for (const Json& element : json)
        if (auto written = write_as(shape.parts.front(), element, out); !written) return written;
      return {};
    case Form::record:
      return write_record(shape, json, out);
    default:
      return write_string(shape, json, out);
  }
}

Json from_parameter(const Shape& shape, const std::string& text) {
  if (shape.form == Form::optional) return from_parameter(shape.parts.front(), text);
  if (shape.form == Form::boolean && (text == "true" || text == "false")) return text == "true";
  const bool is_numeric = shape.form == Form::number || shape.form == Form::time || shape.form == Form::duration;
  if (const auto number = number_in<std::int64_t>(text); number && is_numeric) return *number;
  const auto words = split(text, ',');
  Json json = shape.form == Form::list                              ? Json::array()
              : shape.form == Form::record && words.size() % 2 == 0 ? Json::object()
                                                                    : Json(text);
  // As OpenAPI's style "form" has them: "a,b", and "key,value,key,value".
  for (std::size_t i = 0; i < words.size() && json.is_structured(); ++i) {
    const std::string word(words[i]);
    const auto part = json.is_array() ? shape.parts.begin() : std::ranges::find(shape.parts, word, &Shape::field);
    if (part == shape.parts.end()) return text;
    if (json.is_array())
      json.push_back(from_parameter(*part, word));
    else
      json[word] = from_parameter(*part, std::string(words[++i]));
  }
  return json;
}

Json read_as(const Shape& shape, std::optional<wire::Value> value) {
  const std::size_t elements = value ? value->elements().value_or(0) : 0;
  const auto element = [&](std::size_t i) { return i < elements ? std::optional((*value)[i]) : std::nullopt; };
  const std::int64_t number = value ? value->signed_number().value_or(shape.initial) : shape.initial;
  const BytesView bytes = value ? value->bin().value_or(BytesView()) : shape.initial_text;
  Json json;
  switch (shape.form) {
    case Form::boolean:
      return value ? value->boolean().value_or(false) : shape.initial != 0;
    case Form::number:
      return number;
    case Form::id:
      return std::to_string(value ? value->number().value_or(0) : 0);
    case Form::time:
    case Form::duration:
      return number / Shape::kMicrosInMilli;
    case Form::text:
      return bytes;
    case Form::bytes:
      return in_hex(bytes);
    case Form::word:
      return shape.word(number);
    case Form::phrase:
      return Json::accept(bytes) ? Json::parse(bytes) : json;
    case Form::optional:
      return value && !value->is_nil() ? read_as(shape.parts.front(), value) : json;
    case Form::wrapper:
      return read_as(shape.parts.front(), element(0));
    case Form::list:
      json = Json::array();
      for (std::size_t i = 0; i < elements; ++i) json.push_back(read_as(shape.parts.front(), element(i)));
      break;
    case Form::record:
      json = Json::object();
      for (std::size_t i = 0; i < shape.parts.size(); ++i)
        json[std::string(shape.parts[i].field)] = read_as(shape.parts[i], element(i));
      break;
  }
  return json;
}

}  // namespace gavel::web
