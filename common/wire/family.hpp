// Encodes and decodes one message of a family, such as sale::Command, without handling the family's variant. Creating,
// moving or destroying a variant instantiates code for every alternative. With these types, only the source file that
// has the family's GAVEL_CODECS pays for that.
#pragma once

#include <concepts>
#include <optional>
#include <variant>

#include "common/wire/codec.hpp"

namespace gavel::wire {

template <class T, class Family>
inline constexpr bool kIsMessageOf = false;
template <class T, class... Message>
inline constexpr bool kIsMessageOf<T, std::variant<Message...>> = (std::same_as<T, Message> || ...);
template <class T, class Family>
concept MessageOf = kIsMessageOf<T, Family>;

/// A parameter that accepts any message of the family. It refers to the message, as a string_view refers to a string.
template <class Family>
struct MessageRef {
  template <MessageOf<Family> T>
  MessageRef(const T& message) : value(&message), kind(T::kKind) {}
  MessageRef(const Family& any) {
    const Alternative held = family_table<Family>().held(&any);
    value = held.message.value;
    kind = held.kind;
  }

  const void* value = nullptr;
  std::uint64_t kind = 0;
};

/// Gives the same bytes as encode_any().
template <class Family>
Bytes encode_as(MessageRef<Family> message) {
  const Erased erased{const_cast<void*>(message.value), family_table<Family>().layout_of(message.kind)};
  return encode_alternative({erased, message.kind}, kLevel);
}

/// The part of Decoded that does not depend on the family.
class DecodedMessage {
 public:
  DecodedMessage(const FamilyTable& family, BytesView bytes, Level level);
  DecodedMessage(const DecodedMessage&) = delete;
  DecodedMessage& operator=(const DecodedMessage&) = delete;
  ~DecodedMessage();

  explicit operator bool() const { return !error_; }
  /// Why the bytes could not be decoded.
  const Error& error() const { return *error_; }

 protected:
  void* message_of_kind(std::uint64_t kind) const;
  const void* variant() const { return variant_; }

 private:
  const FamilyTable& family_;
  void* variant_;
  std::optional<Error> error_;
};

/// Decodes as decode_any() does, and owns the message.
template <class Family>
class Decoded : public DecodedMessage {
 public:
  explicit Decoded(BytesView bytes, Level level = kLevel) : DecodedMessage(family_table<Family>(), bytes, level) {}

  /// Null if the bytes held another message, or could not be decoded.
  template <MessageOf<Family> T>
  T* get_if() const {
    return static_cast<T*>(message_of_kind(T::kKind));
  }
  const Family& operator*() const { return *static_cast<const Family*>(variant()); }
};

}  // namespace gavel::wire
