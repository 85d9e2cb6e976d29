#include "tools/sniffer/capture/secrets.hpp"

#include <algorithm>

#include "common/wire/cursor.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tools/sniffer/capture/header.hpp"

namespace gavel::sniffer {
namespace {

template <class T>
concept Secret = std::same_as<T, chat::Secret> || std::same_as<T, shop::SessionKey> ||
    std::same_as<T, shop::PasswordHash> || std::same_as<T, desk::Password>;

/// Of sales: what holds a maximum, a bid under seal, a reserve or the sale's secret. No type marks these, and a frame
/// does not say whether a lot is sealed.
using WithSecretAmounts =
    std::variant<sale::Bid, sale::PutLot, sale::Import, sale::Mine, sale::Bids, sale::Catalogue, sale::Receipt>;
using WithSecretBytes = std::variant<directory::AddSale, sale::BidReply, sale::AskReceipt, sale::Receipt>;

class Blanking {
 public:
  explicit Blanking(BytesView frame) : frame_(frame) {}

  /// A frame, a list of requests, a service's message, or bytes that are none of these.
  void look_into(BytesView bytes, int depth) {
    constexpr int kDeepest = 3;  // a request in a batch in a frame that the tap has copied
    blank_in_sale(bytes);
    if (const auto kind = wire::claimed_kind(bytes))
      return look_at_message<chat::Command, chat::Question, customers::Command, customers::Question, customers::Answer,
                             products::Command, products::Question, desk::Request>(*kind, bytes);
    wire::Cursor cursor(bytes);
    std::size_t elements = 0;
    if (depth == kDeepest || !cursor.array(elements)) return;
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
    const bool amounts = wire::claims_to_be<WithSecretAmounts>(bytes);
    const bool strings = wire::claims_to_be<WithSecretBytes>(bytes);
    if (!amounts && !strings) return;
    wire::Cursor cursor(bytes);
    std::size_t elements = 0;
    std::uint64_t number = 0;
    if (!cursor.array(elements) || !cursor.number(number)) return blank(bytes);
    for (BytesView string; !cursor.done();) {
      const BytesView rest = bytes.substr(bytes.size() - cursor.left());
      if (cursor.bin(string)) {
        if (strings && string.size() >= sale::kHashBytes) blank(string);
      } else if (cursor.number(number)) {
        const std::size_t size = rest.size() - cursor.left();
        if (amounts) blank(rest.substr(0, size).substr(size == 1 ? 0 : 1));
      } else if (!cursor.array(elements) && !cursor.skip()) {
        return blank(rest);
      }
    }
  }

  template <class... Family>
  void look_at_message(std::uint64_t kind, BytesView bytes) {
    const auto look_at = [&]<class One>(std::type_identity<One> message) {
      if (One::kKind != kind) return;
      const auto document = wire::Document::parse(bytes);
      document ? look_at_value(document->root()[1], message) : blank(bytes);
    };
    const auto each = [&]<class... One>(std::type_identity<std::variant<One...>>) {
      (look_at(std::type_identity<One>{}), ...);
    };
    (each(std::type_identity<Family>{}), ...);
  }

  /// The type says where secrets stand, whatever else is wrong with the message.
  template <class T>
  void look_at_value(wire::Value value, std::type_identity<T> /*type*/) {
    [[maybe_unused]] const std::size_t elements = value.elements().value_or(0);
    if constexpr (Secret<T>) {
      if (const auto secret = (elements > 0 ? value[0] : value).bin()) blank(*secret);
    } else if constexpr (wire::Fielded<T>) {
      [&]<class... Field>(std::type_identity<std::tuple<Field&...>>) {
        [[maybe_unused]] std::size_t at = 0;
        ((at < elements ? look_at_value(value[at++], std::type_identity<Field>{}) : void()), ...);
      }(std::type_identity<decltype(std::declval<T&>().fields())>{});
    }
  }
  template <class T>
  void look_at_value(wire::Value value, std::type_identity<std::optional<T>> /*type*/) {
    look_at_value(value, std::type_identity<T>{});
  }
  template <class T>
  void look_at_value(wire::Value value, std::type_identity<std::vector<T>> /*type*/) {
    for (std::size_t i = 0; i < value.elements().value_or(0); ++i) look_at_value(value[i], std::type_identity<T>{});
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
