#include "tools/sniffer/message/body_json.hpp"

#include "client/print/times.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/money_field.hpp"
#include "common/wire/services/chat.hpp"
#include "tools/sniffer/message/contents.hpp"
#include "tools/sniffer/message/public_fields.hpp"
#include "tools/sniffer/message/words.hpp"

namespace gavel::sniffer {
namespace {

using cli::Row;
/// Nothing stands for a field that an older sender does not have.
using FieldValue = std::optional<wire::Value>;

class JsonWalker {
 public:
  JsonWalker(const Names& names, bool in_frame, std::size_t most_requests)
      : names_(names), in_frame_(in_frame), requests_left_(most_requests) {}

  /// False if the walk met a value that contradicts its schema.
  bool fits() const { return fits_; }

  Row walk(const Schema& schema, FieldValue value) {
    switch (schema.type) {
      case FieldType::boolean:
        return value && checked(value->boolean());
      case FieldType::number:
        return schema.least < 0 ? Row(signed_number(value)) : Row(number(value));
      case FieldType::counter:
        return number(value);
      case FieldType::node:
        return number(value) == 0 ? Row() : Row(names_.node(Uid{number(value)}));
      case FieldType::id:
        return hex(number(value));
      case FieldType::time:
        return cli::iso(WallTime{signed_number(value)});
      case FieldType::duration:
        return in_frame_ ? wire::shown(Duration(signed_number(value))) : cli::print(Duration(signed_number(value)));
      case FieldType::money:
        return money(value);
      case FieldType::bytes:
        return cli::harmless(std::string(bytes(value)));
      case FieldType::enumeration: {
        const std::uint64_t index = number(value);
        const std::string_view word = schema.word(index);
        return word.empty() ? std::to_string(index) : std::string(word);
      }
      case FieldType::optional:
        return value && !value->is_nil() ? walk(*schema.parts[0], value) : Row();
      case FieldType::list: {
        Row all = Row::array();
        for (std::size_t i = 0; i < elements(value); ++i) all.push_back(field(*schema.parts[0], at(value, i), false));
        return all;
      }
      case FieldType::record:
        break;
    }
    return record(schema, value);
  }

 private:
  template <class T>
  T checked(std::optional<T> value) {
    fits_ = fits_ && value.has_value();
    return value.value_or(T{});
  }
  std::uint64_t number(FieldValue value) { return value ? checked(value->number()) : 0; }
  std::int64_t signed_number(FieldValue value) { return value ? checked(value->signed_number()) : 0; }
  BytesView bytes(FieldValue value) { return value ? checked(value->bin()) : BytesView(); }
  std::size_t elements(FieldValue value) { return value ? checked(value->elements()) : 0; }
  FieldValue at(FieldValue value, std::size_t i) { return value && i < elements(value) ? (*value)[i] : FieldValue(); }

  Row money(FieldValue value) {
    Money amount;
    wire::Fault fault;
    if (value && !wire::get(*value, amount, fault)) fits_ = false;
    return format(amount);
  }

  /// In a frame, a byte string that is not listed as public shows only its length.
  Row field(const Schema& schema, FieldValue value, bool listed) {
    if (!in_frame_ || listed || schema.type != FieldType::bytes) return walk(schema, value);
    Row length;
    length["bytes"] = bytes(value).size();
    return length;
  }

  Row record(const Schema& schema, FieldValue value) {
    if (elements(value) < schema.required_fields || elements(value) > schema.parts.size()) fits_ = false;
    if (&schema == &cli::kSchema<wire::Term>) {
      const wire::Term term{number(at(value, 0)), Uid{number(at(value, 1))}};
      return term ? Row(shown_term(term, names_)) : Row();
    }
    const bool whispers = schema.kind == chat::Say::kKind && bytes(at(value, 0)).starts_with(chat::kPrivateMark);
    Row row = Row::object();
    for (std::size_t i = 0; i < schema.parts.size(); ++i) {
      const std::string name(schema.field(i));
      const bool matters = !in_frame_ || schema.parts[i]->type == FieldType::bytes;
      const bool listed = matters && is_public(schema, name) && !(whispers && name == "text");
      if (!in_frame_ && !listed)
        row[name] = kPrivate;
      else if (in_frame_ || at(value, i))
        row[name] = field(*schema.parts[i], at(value, i), listed);
    }
    const bool is_batch = &schema == &cli::kSchema<wire::Batch>;
    if (!is_batch && &schema != &cli::kSchema<wire::FullEntry>) return row;
    row["requests"] = Row::array();
    row["decoded"] = Row::array();
    const FieldValue payloads = at(value, 1);
    for (std::size_t i = 0; i < (is_batch ? 1 : elements(payloads)); ++i)
      add_requests(bytes(is_batch ? payloads : at(payloads, i)), row);
    return row;
  }

  void add_requests(BytesView payload, Row& row) {
    std::size_t omitted = 0;
    for (const wire::Request& request : requests_of(wire::Batch{{}, share(Bytes(payload))})) {
      if (requests_left_ == 0) {
        ++omitted;
        continue;
      }
      --requests_left_;
      row["requests"].push_back(words_for(request, names_));
      const Bytes message = unwrapped(request.body);
      Row decoded;
      if (Row fields = fields_as_json(message, names_); !fields.is_null()) {
        const Schema& schema = *schema_claimed_by(message);
        decoded["service"] = wire::service_of_kind(schema.kind);
        decoded["type"] = schema.short_name();
        decoded["fields"] = std::move(fields);
      }
      row["decoded"].push_back(std::move(decoded));
    }
    if (omitted > 0) row["requests"].push_back(std::to_string(omitted) + " more");
  }

  const Names& names_;
  const bool in_frame_;
  std::size_t requests_left_;
  bool fits_ = true;
};

/// Frames and the messages of services both end with their kind and their body.
Row message_as_json(BytesView message, bool in_frame, const Names& names, std::size_t most_requests = SIZE_MAX) {
  const auto document = wire::Document::parse(message);
  const std::size_t size = document ? document->root().elements().value_or(0) : 0;
  const Schema* schema = size < 2 ? nullptr : schema_of_kind(document->root()[size - 2].number().value_or(0));
  if (schema == nullptr || is_frame(schema->kind) != in_frame) return {};
  JsonWalker walker(names, in_frame, most_requests);
  Row row = walker.walk(*schema, document->root()[size - 1]);
  if (!walker.fits()) row = nullptr;
  return row;
}

}  // namespace

Row body_as_json(const Seen& seen, const Names& names, std::size_t most_requests) {
  return seen.fault.empty() ? message_as_json(seen.frame, true, names, most_requests) : Row();
}

Row fields_as_json(BytesView message, const Names& names) {
  return schema_claimed_by(message) == nullptr ? Row() : message_as_json(message, false, names);
}

}  // namespace gavel::sniffer
