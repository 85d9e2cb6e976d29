#include "tools/sniffer/capture/secrets.hpp"

#include <algorithm>
#include <vector>

#include "common/requests/row.hpp"
#include "common/wire/cursor.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tools/sniffer/capture/header.hpp"
#include "tools/sniffer/message/schemas.hpp"

namespace gavel::sniffer {
namespace {

constexpr int kMostNesting = 3;  // a request in a batch in a frame that the tap has copied

/// What the rows say about a request, or about a reply. A reply loses what any of its requests erases.
requests::Erasure erasure_of(std::uint64_t kind) {
  static const auto kByKind = [] {
    std::vector<requests::Erasure> all(wire::kKindLimit);
    for (const requests::Row& row : requests::all_rows()) {
      all[row.kind] = row.secrets.in_request;
      all[row.reply_kind].amounts |= row.secrets.in_reply.amounts;
      all[row.reply_kind].keys |= row.secrets.in_reply.keys;
      all[row.reply_kind].texts |= row.secrets.in_reply.texts;
    }
    return all;
  }();
  return kind < kByKind.size() ? kByKind[kind] : requests::Erasure();
}

/// The messages of these services can contain people's details anywhere.
bool is_personal(std::uint64_t kind) {
  const std::string_view service = wire::service_of_kind(kind);
  return service == "people" || service == "ledger" || erasure_of(kind).texts;
}

class Blanking {
 public:
  explicit Blanking(BytesView frame) : frame_(frame) {}

  /// A frame, a list of requests, a service's message, or bytes that are none of these.
  void look_into(BytesView bytes, int depth) {
    blank_in_sale(bytes);
    if (const auto kind = wire::claimed_kind(bytes))
      return is_personal(*kind) ? blank_texts(bytes) : look_at_message(*kind, bytes, depth);
    wire::Cursor cursor(bytes);
    std::size_t elements = 0;
    if (depth >= kMostNesting || !cursor.array(elements)) return;
    const auto header = peek(bytes);
    const bool is_snapshot = header && header->kind == wire::SnapshotChunk::kKind;
    for (BytesView inner; !cursor.done();) {
      if (!cursor.bin(inner)) {
        if (!cursor.array(elements) && !cursor.skip()) return;
      } else if (!is_snapshot) {
        look_into(inner, depth + 1);
      } else if (inner.data() != header->cluster.data()) {
        blank(inner);
      }
    }
  }

  std::optional<Bytes> blanked;

 private:
  /// Numbers become 0 in as many bytes as they had; hashes, signatures and longer strings become zeros.
  void blank_in_sale(BytesView bytes) {
    const requests::Erasure erasure = erasure_of(wire::claimed_kind(bytes).value_or(0));
    if (!erasure.amounts && !erasure.keys) return;
    wire::Cursor cursor(bytes);
    std::size_t elements = 0;
    std::uint64_t number = 0;
    if (!cursor.array(elements) || !cursor.number(number)) return blank(bytes);
    for (BytesView string; !cursor.done();) {
      const BytesView rest = bytes.substr(bytes.size() - cursor.left());
      if (cursor.bin(string)) {
        if (erasure.keys && string.size() >= sale::kHashBytes) blank(string);
      } else if (cursor.number(number)) {
        const std::size_t size = rest.size() - cursor.left();
        if (erasure.amounts) blank(rest.substr(0, size).substr(size == 1 ? 0 : 1));
      } else if (!cursor.array(elements) && !cursor.skip()) {
        return blank(rest);
      }
    }
  }

  /// Every text of a message becomes zeros, so that a new field is private without being marked.
  void blank_texts(BytesView bytes) {
    wire::Cursor cursor(bytes);
    std::size_t elements = 0;
    for (BytesView text; !cursor.done();) {
      const BytesView rest = bytes.substr(bytes.size() - cursor.left());
      if (cursor.bin(text)) {
        blank(text);
      } else if (!cursor.array(elements) && !cursor.skip()) {
        return blank(rest);
      }
    }
  }

  void look_at_message(std::uint64_t kind, BytesView bytes, int depth) {
    const Schema* schema = schema_of_kind(kind);
    const bool wraps = kind == sale::Query::kKind;
    if (schema == nullptr || !(schema->holds_secret || wraps)) return;
    const auto document = wire::Document::parse(bytes);
    if (!document || depth > kMostNesting) return blank(bytes);
    const wire::Value body = document->root()[1];
    if (wraps && body.elements() > 0) look_into(body[0].bin().value_or(""), depth + 1);
    look_at_value(*schema, body);
  }

  /// The type says where secrets stand, whatever else is wrong with the message.
  void look_at_value(const Schema& schema, wire::Value value) {
    if (!schema.holds_secret) return;
    const std::size_t elements = value.elements().value_or(0);
    if (schema.is_secret()) return blank((elements > 0 ? value[0] : value).bin().value_or(""));
    if (schema.type == FieldType::optional) return look_at_value(*schema.parts[0], value);
    const bool is_list = schema.type == FieldType::list;
    for (std::size_t i = 0; i < elements && (is_list || i < schema.parts.size()); ++i)
      look_at_value(*schema.parts[is_list ? 0 : i], value[i]);
  }

  /// `part` lies within the frame.
  void blank(BytesView part) {
    if (part.empty()) return;
    if (!blanked) blanked = frame_;
    std::fill_n(blanked->begin() + (part.data() - frame_.data()), part.size(), '\0');
  }

  BytesView frame_;
};

}  // namespace

std::optional<Bytes> without_secrets(BytesView frame) {
  Blanking blanking(frame);
  blanking.look_into(frame, 0);
  return std::move(blanking.blanked);
}

}  // namespace gavel::sniffer
