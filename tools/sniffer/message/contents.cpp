#include "tools/sniffer/message/contents.hpp"

#include "common/wire/passed_messages.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::sniffer {
namespace {

void collect_values(const Schema& schema, wire::Value value, std::string_view path, std::vector<Bytes>& found) {
  const std::size_t elements = value.elements().value_or(0);
  if (schema.type == FieldType::optional) {
    collect_values(*schema.parts[0], value, path, found);
  } else if (schema.type == FieldType::list) {
    for (std::size_t i = 0; i < elements; ++i) collect_values(*schema.parts[0], value[i], path, found);
  } else if (path.empty()) {
    if (const auto bytes = value.bin()) found.emplace_back(*bytes);
    if (const auto number = value.number()) found.push_back(std::to_string(*number));
  } else {
    const std::string_view field = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(field.size() + 1, path.size()));
    for (std::size_t i = 0; i < std::min(elements, schema.parts.size()); ++i)
      if (schema.field(i) == field) collect_values(*schema.parts[i], value[i], path, found);
  }
}

}  // namespace

std::vector<Bytes> values_at(BytesView message, std::string_view path) {
  std::vector<Bytes> found;
  const auto document = wire::Document::parse(message);
  // Frames and the messages of services both end with their kind and their body.
  const std::size_t size = document ? document->root().elements().value_or(0) : 0;
  if (const Schema* schema = size < 2 ? nullptr : schema_of_kind(document->root()[size - 2].number().value_or(0)))
    collect_values(*schema, document->root()[size - 1], path, found);
  return found;
}

Bytes value_at(BytesView message, std::string_view path) {
  auto found = values_at(message, path);
  return found.empty() ? Bytes() : std::move(found.front());
}

std::vector<Bytes> lots_in(BytesView message) {
  std::vector<Bytes> lots;
  for (const std::string_view path : {"lot", "lot.number", "lots.number"})
    for (Bytes& number : values_at(message, path)) lots.push_back(std::move(number));
  return lots;
}

Bytes unwrapped(const Bytes& message) {
  return wire::claimed_kind(message) == sale::Query::kKind ? value_at(message, "question") : message;
}

std::vector<wire::Batch> batches_in(const Seen& seen) {
  std::vector<wire::Batch> batches;
  if (const auto* batch = seen.as<wire::Batch>()) batches.push_back(*batch);
  if (const auto* repair = seen.as<wire::Repair>()) return repair->batches;
  if (const auto* entries = seen.as<wire::Entries>())
    for (const auto& [entry, payloads] : entries->entries)
      for (std::size_t i = 0; i < std::min(entry.batches.size(), payloads.size()); ++i)
        batches.push_back({entry.batches[i], payloads[i]});
  return batches;
}

std::vector<Bytes> messages_in(const Seen& seen) {
  std::vector<Bytes> messages;
  if (seen.kind == wire::PassedCalls::kKind) messages = values_at(seen.frame, "calls.call.body");
  if (!seen.command.empty()) messages.push_back(seen.command);
  for (const wire::Batch& batch : batches_in(seen))
    for (wire::Request& request : requests_of(batch)) messages.push_back(std::move(request.body));
  for (Bytes& message : messages) message = unwrapped(message);
  return messages;
}

}  // namespace gavel::sniffer
