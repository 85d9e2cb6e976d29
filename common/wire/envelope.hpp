// What stands before every message between nodes: protocol version, cluster, group, sender. The first two never move,
// so that any version can refuse any other by name. A frame is [version, cluster, group, from, incarnation, kind,
// body]. From a client the incarnation is its feature level, 0 being the first release's.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>

#include "common/wire/client_messages.hpp"
#include "common/wire/codec.hpp"

namespace gavel::wire {

inline constexpr std::uint64_t kProtocolVersion = 1;
inline constexpr std::size_t kMaxClusterName = 64;

struct Envelope {
  std::string cluster;
  GroupId group;
  Uid from;
  Incarnation incarnation;

  bool operator==(const Envelope&) const = default;
};

/// Why a frame was refused, for the counters; the message says it in words.
enum class RefusalKind : std::uint8_t { malformed, version, cluster, unknown_kind };
struct Refusal {
  RefusalKind kind = RefusalKind::malformed;
  std::string message;
};

Bytes seal_alternative(const Envelope& envelope, const Alternative& one, Level level);
/// `level`: of the program that is to understand it. It must know the message; fields that it does not know are left
/// out.
template <Kinded T>
Bytes seal(const Envelope& envelope, const T& message, Level level = kLevel) {
  return seal_alternative(envelope, {erased(message), T::kKind}, level);
}
template <class... T>
Bytes seal(const Envelope& envelope, const std::variant<T...>& message, Level level = kLevel) {
  return seal_alternative(envelope, alternative_in(message), level);
}

/// A frame whose envelope was accepted; the body waits to be decoded by whoever knows its kind.
class Opened {
 public:
  Envelope envelope;
  std::uint64_t kind = 0;

  template <class Variant>
  Result<Variant> body() const {
    return filled_by<Variant>(fill, this);
  }

 private:
  friend tl::expected<Opened, Refusal> open(BytesView frame, const std::string& cluster);
  explicit Opened(BytesView frame) : frame_(frame), body_({}) {}
  static std::optional<Error> fill(AnyVariant out, const Opened* opened);
  static std::optional<Opened> quickly(BytesView frame, const std::string& cluster);

  BytesView frame_;
  Cursor body_;
};

/// Refuses frames of another version or cluster, by name. `frame` must outlive the result.
tl::expected<Opened, Refusal> open(BytesView frame, const std::string& cluster);
/// Not of a temporary: its bytes would be gone before the body is decoded.
template <std::same_as<Bytes> Temporary>
tl::expected<Opened, Refusal> open(Temporary&& frame, const std::string& cluster) = delete;

/// A cluster's name: 1 to 64 characters of [a-z A-Z 0-9 . _ -].
Result<std::string> checked_cluster_name(std::string name);

// Compiled once, in frames.cpp, as in codec.hpp.
#define GAVEL_FRAME_CODECS(extern_or_nothing, Family)                           \
  extern_or_nothing template Bytes seal(const Envelope&, const Family&, Level); \
  extern_or_nothing template Result<Family> Opened::body<Family>() const;       \
  extern_or_nothing template Alternative emplace_erased<Family>(std::uint64_t, Level, void*)
GAVEL_FRAME_CODECS(extern, OrderMessage);
GAVEL_FRAME_CODECS(extern, Discovery);
GAVEL_FRAME_CODECS(extern, FromClient);
GAVEL_FRAME_CODECS(extern, ToClient);

}  // namespace gavel::wire
