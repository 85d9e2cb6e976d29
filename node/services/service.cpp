#include "node/services/service.hpp"

#include <endian.h>

#include <array>

#include "common/base/digest.hpp"

namespace gavel {

Digest fold(Digest before, const Context& context, BytesView command, BytesView reply) {
  const std::array<std::uint64_t, 4> numbers{htole64(context.slot.value),
                                             htole64(static_cast<std::uint64_t>(context.time.micros)),
                                             htole64(context.session.value), htole64(context.number.value)};
  const BytesView place(reinterpret_cast<const char*>(numbers.data()), sizeof numbers);
  return digest_of(digest_of(digest_of(before, place), command), reply);
}

}  // namespace gavel
