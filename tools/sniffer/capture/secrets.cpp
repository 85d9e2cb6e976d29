#include "tools/sniffer/capture/secrets.hpp"

#include <algorithm>
#include <unordered_map>
#include <vector>

#include "common/wire/cursor.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/passed_messages.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tools/sniffer/capture/header.hpp"
#include "tools/sniffer/message/public_fields.hpp"

namespace gavel::sniffer {
namespace {

constexpr int kMostNesting = 3;  // a request in a batch in a frame that the tap has copied

/// The private fields that the sniffer needs: lot numbers for `lot=`, and the key that links a purchase's commits.
bool is_needed(const Schema& record, std::string_view field) {
  const bool is_purchase =
      record.kind == products::Buy::kKind || record.kind == products::Pay::kKind || record.name() == "shop::Purchase";
  return (field == "lot" && record.kind != 0) || (field == "key" && is_purchase);
}

const std::vector<bool>& kept_fields(const Schema& record) {
  thread_local std::unordered_map<const Schema*, std::vector<bool>> known;
  std::vector<bool>& kept = known[&record];
  for (std::size_t i = kept.size(); i < record.parts.size(); ++i)
    kept.push_back(is_public(record, record.field(i)) || is_needed(record, record.field(i)));
  return kept;
}

/// Without limits, so that no long list escapes.
wire::Cursor cursor_over(BytesView bytes) { return wire::Cursor(bytes, {bytes.size(), bytes.size()}); }

/// The bidder of a bid that staff have entered, who may have typed a real name. Empty for a bidder's own bid.
BytesView typed_bidder(const Schema& bid, wire::Cursor fields) {
  BytesView bidder;
  for (std::size_t i = 0; i < bid.parts.size(); ++i) {
    const std::string_view field = bid.field(i);
    if (std::uint64_t via = 0; field == "via" && fields.number(via))
      return via == static_cast<std::uint64_t>(sale::Via::online) ? BytesView() : bidder;
    if (!(field == "bidder" ? fields.bin(bidder) : fields.skip())) break;
  }
  return bidder;
}

class Blanking {
 public:
  explicit Blanking(BytesView frame) : frame_(frame) {}

  /// A frame, a list of requests, a service's message, or bytes that are none of these.
  void look_into(BytesView bytes, int depth) {
    if (wire::claimed_kind(bytes)) return look_at_message(bytes, depth);
    wire::Cursor cursor = cursor_over(bytes);
    std::size_t elements = 0;
    if (depth >= kMostNesting || !cursor.array(elements)) return;
    const Header header = peek(bytes).value_or(Header{});
    if (header.kind == wire::TappedClient::kKind) return;  // The most frequent frame has no body.
    for (BytesView inner; !cursor.done();) {
      if (!cursor.bin(inner)) {
        if (!cursor.array(elements) && !cursor.skip()) return;
      } else if (inner.data() == header.cluster.data()) {
        continue;
      } else if (header.kind == wire::SnapshotChunk::kKind ||
                 (wire::is_passed(header.kind) && !wire::claimed_kind(inner))) {
        blank(inner);  // The text of a forwarded refusal can quote the request.
      } else {
        look_into(inner, depth + 1);
      }
    }
  }

  std::optional<Bytes> blanked;

 private:
  struct Message {
    BytesView bytes;
    wire::Cursor cursor;
    int depth = 0;
    bool keeps_texts = true;

    BytesView rest() const { return bytes.substr(bytes.size() - cursor.left()); }
  };

  void look_at_message(BytesView bytes, int depth) {
    Message message{bytes, cursor_over(bytes), depth};
    std::size_t elements = 0;
    std::uint64_t kind = 0;
    if (depth > kMostNesting + 1 || !message.cursor.array(elements) || !message.cursor.number(kind))
      return blank(bytes);
    // Even an identifier of these services can be something that a person has typed.
    const std::string_view service = wire::service_of_kind(kind);
    message.keeps_texts = service != "people" && service != "ledger";
    const Schema* schema = schema_claimed_by(bytes);
    const BytesView body = message.rest();
    const bool understood = schema != nullptr ? keep_public(*schema, message) : erase_value(message);
    blank(understood ? message.rest() : body);
  }

  /// These three read one value, and return false if it is malformed.
  bool keep_public(const Schema& schema, Message& message) {
    std::size_t elements = 0;
    switch (schema.type) {
      case FieldType::optional:
        return message.cursor.nil() || keep_public(*schema.parts[0], message);
      case FieldType::list:
        if (!message.cursor.array(elements)) return false;
        for (; elements > 0; --elements)
          if (!keep_public(*schema.parts[0], message)) return false;
        return true;
      case FieldType::record:
        return keep_public_fields(schema, message);
      default:
        return schema.type != FieldType::bytes || message.keeps_texts ? message.cursor.skip() : erase_value(message);
    }
  }

  bool keep_public_fields(const Schema& record, Message& message) {
    std::size_t elements = 0;
    if (!message.cursor.array(elements)) return false;
    if (record.kind == sale::Bid::kKind) blank(typed_bidder(record, message.cursor), '*');
    BytesView first;
    wire::Cursor(message.cursor).bin(first);
    const bool whispers = record.kind == chat::Say::kKind && first.starts_with(chat::kPrivateMark);
    const bool wraps = record.kind == sale::Query::kKind && wire::claimed_kind(first);
    if (wraps) look_at_message(first, message.depth + 1);
    const std::vector<bool>& kept = kept_fields(record);
    for (std::size_t i = 0; i < elements; ++i) {
      const bool keeps = (wraps && i == 0) || (i < kept.size() && kept[i] && !(whispers && record.field(i) == "text"));
      if (!(keeps ? keep_public(*record.parts[i], message) : erase_value(message))) return false;
    }
    return true;
  }

  /// Texts and numbers become zeros of the same length, so that the message keeps its form.
  bool erase_value(Message& message) {
    for (std::size_t values = 1; values > 0; --values) {
      const BytesView before = message.rest();
      std::size_t elements = 0;
      BytesView text;
      bool flag = false;
      if (message.cursor.bin(text)) {
        blank(text);
      } else if (message.cursor.array(elements)) {
        values += elements;
      } else if (!message.cursor.nil() && !message.cursor.boolean(flag)) {
        if (!message.cursor.skip()) return false;
        const BytesView number = before.substr(0, before.size() - message.cursor.left());
        blank(number.substr(number.size() == 1 ? 0 : 1));
      }
    }
    return true;
  }

  /// `part` lies within the frame.
  void blank(BytesView part, char filler = '\0') {
    if (part.empty()) return;
    if (!blanked) blanked = frame_;
    std::fill_n(blanked->begin() + (part.data() - frame_.data()), part.size(), filler);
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
