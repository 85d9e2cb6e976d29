#include "common/wire/family.hpp"

namespace gavel::wire {

DecodedMessage::DecodedMessage(const FamilyTable& family, BytesView bytes, Level level)
    : family_(family), variant_(family.create()), error_(fill_any({variant_, family.emplace}, bytes, level)) {}

DecodedMessage::~DecodedMessage() { family_.destroy(variant_); }

void* DecodedMessage::message_of_kind(std::uint64_t kind) const {
  if (error_) return nullptr;
  const Alternative held = family_.held(variant_);
  return held.kind == kind ? held.message.value : nullptr;
}

}  // namespace gavel::wire
