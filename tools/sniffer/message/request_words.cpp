// Summarizes the commands and queries in a batch. A summary is built from the message's public fields only.
#include "common/wire/services/catalogue.hpp"
#include "tools/sniffer/message/body_json.hpp"
#include "tools/sniffer/message/contents.hpp"
#include "tools/sniffer/message/words.hpp"

namespace gavel::sniffer {
namespace {

using cli::Row;

/// For example "item=3 price=25.00 EUR". Private and empty fields are left out, and long lists are shortened.
std::string field_text(const Row& value) {
  if (value.is_string()) return value.get_ref<const std::string&>();
  if (!value.is_structured()) return value.is_null() ? "" : value.dump();
  std::string text;
  std::size_t count = 0;
  for (auto part = value.begin(); part != value.end(); ++part) {
    if (value.is_array() && count++ == kToldOfEach)
      return text + " " + std::to_string(value.size() - kToldOfEach) + " more";
    const std::string inner = field_text(*part);
    if (inner.empty() || inner == kPrivate) continue;
    if (!text.empty()) text += ' ';
    if (value.is_object()) text.append(part.key()).append("=");
    text.append(part->is_array() ? "[" : part->is_object() ? "{" : "").append(inner);
    text += part->is_array() ? "]" : part->is_object() ? "}" : "";
  }
  return text;
}

/// The text of the field at a path such as "who.name".
std::string text_at(const Row& fields, std::string_view path) {
  const auto dot = path.find('.');
  const auto found = fields.find(std::string(path.substr(0, dot)));
  if (found == fields.end()) return {};
  return dot == std::string_view::npos ? field_text(*found) : text_at(*found, path.substr(dot + 1));
}

/// The sentence for a common message, with paths in braces. Empty for a message that is shown as a list of fields.
std::string_view sentence_for(std::uint64_t kind, const Row& fields) {
  const auto is = [&fields](std::string_view path, std::string_view text) { return text_at(fields, path) == text; };
  switch (kind) {
    case auction::Join::kKind:
      return "join as {name}";
    case auction::Leave::kKind:
      return "leave as {name}";
    case auction::Bid::kKind:
      return "bid {amount} by {bidder}";
    case sale::Bid::kKind:
      return is("bidder", "") ? "bid for lot {lot} by the floor" : "bid for lot {lot} by {bidder}";
    case directory::NodeState::kKind:
      return "{uid} is {life}";
    case directory::AuctionLed::kKind:
      return "{active} leads {auction} from index {since}";
    case chat::Say::kKind:
      return is("room", "")         ? "says \"{text}\" by {who.name}"
             : is("text", kPrivate) ? "private message in {room} by {who.name}"
                                    : "says \"{text}\" in {room} by {who.name}";
    case likes::Like::kKind:
      return is("count", "1") ? "likes {thing}" : "likes {thing} x{count}";
    default:
      return {};
  }
}

}  // namespace

std::string words_for_message(const Bytes& message, const Names& names) {
  const Row fields = fields_as_json(message, names);
  if (fields.is_null()) return std::to_string(message.size()) + " bytes";
  const Schema& schema = *schema_claimed_by(message);
  std::string_view sentence = sentence_for(schema.kind, fields);
  std::string words;
  if (sentence.empty()) {
    words = field_text(fields);
    return std::string(schema.short_name()).append(words.empty() ? "" : " ").append(words);
  }
  for (auto open = sentence.find('{'); open != std::string_view::npos; open = sentence.find('{')) {
    const auto close = sentence.find('}');
    words.append(sentence.substr(0, open)).append(text_at(fields, sentence.substr(open + 1, close - open - 1)));
    sentence.remove_prefix(close + 1);
  }
  return words.append(sentence);
}

std::string words_for(const wire::Request& request, const Names& names) {
  switch (request.kind) {
    case wire::RequestKind::open:
      return "open a session";
    case wire::RequestKind::command:
      return words_for_message(request.body, names) + " (session " + std::to_string(request.session.value) + " #" +
             std::to_string(request.number.value) + ")";
    case wire::RequestKind::query:
      return "query: " + words_for_message(unwrapped(request.body), names);
    case wire::RequestKind::proposal:
      return "propose: " + words_for_message(request.body, names);
    case wire::RequestKind::mark:
      return "mark";
    case wire::RequestKind::raise:
      return "raise the feature level to " + std::to_string(request.number.value);
    case wire::RequestKind::upgrade:
      return "raise the service version to " + std::to_string(request.number.value);
  }
  return "?";
}

}  // namespace gavel::sniffer
