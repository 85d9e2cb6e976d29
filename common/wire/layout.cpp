#include "common/wire/layout.hpp"

#include <algorithm>
#include <array>

#include "common/wire/codec.hpp"

namespace gavel::wire::layouts {
namespace {

/// The fields of a record, and how many of them a message has at a feature level.
struct Fields {
  Fields(Erased record, Level level) {  // NOLINT(cppcoreguidelines-pro-type-member-init): only `count` of them are read
    const Layout& layout = *record.layout;
    const std::size_t count = layout.fields(record.value, all.data());
    least = layout.fields_at != nullptr ? layout.fields_at(kFirstLevel) : count;
    most = layout.fields_at != nullptr ? layout.fields_at(level) : count;
  }
  std::array<Erased, kMostFields> all;
  std::size_t least;
  std::size_t most;
};

Erased appended(Erased list) { return {list.layout->append(list.value), list.layout->element}; }

}  // namespace

void put_record(Writer& out, Erased self) {
  const Fields fields(self, out.level());
  const auto speaking = self.layout->fields_that_speak;
  const std::size_t count = speaking != nullptr ? std::min(speaking(self.value), fields.most) : fields.most;
  out.array(count);
  for (std::size_t i = 0; i < count; ++i) put(out, fields.all[i]);
}

bool take_record(Cursor& from, Erased self) {
  const Fields fields(self, from.level());
  std::size_t count = 0;
  if (!from.array(count) || count < fields.least || count > fields.most) return false;
  for (std::size_t i = 0; i < count; ++i)
    if (!take(from, fields.all[i])) return false;
  return true;
}

bool get_record(Value from, Erased self, Fault& fault) {
  const Fields fields(self, fault.level());
  if (!has_arity(from, fields.least, fields.most, fault, self.layout->names)) return false;
  const std::size_t count = from.elements().value_or(0);
  for (std::size_t i = 0; i < count; ++i)
    if (!get(from[i], fields.all[i], fault)) return fault.within(field_name(self.layout->names, i));
  return true;
}

void put_list(Writer& out, Erased self) {
  const Layout& layout = *self.layout;
  std::size_t count = 0;
  auto* const first = static_cast<char*>(layout.elements(self.value, count));
  out.array(count);
  const std::size_t before = out.size();
  for (std::size_t i = 0; i < count; ++i) {
    put(out, Erased{first + i * layout.element_size, layout.element});
    if (i == 0 && count >= kManyElements) out.expect((out.size() - before) * count);
  }
}

bool take_list(Cursor& from, Erased self) {
  std::size_t count = 0;
  if (!from.array(count)) return false;
  // Large elements would multiply a false claim, so the memory is limited too.
  constexpr std::size_t kReservedPerByte = 32;
  const std::size_t affordable = kReservedPerByte * from.left() / self.layout->element_size + 1;
  self.layout->clear(self.value, std::min(believable(count, from), affordable));
  for (std::size_t i = 0; i < count; ++i)
    if (!take(from, appended(self))) return false;
  return true;
}

bool get_list(Value from, Erased self, Fault& fault) {
  const auto count = from.elements();
  if (!count) return fault.expected("an array", from);
  // The header may claim any number of elements, so it does not decide how much memory is reserved.
  self.layout->clear(self.value, std::min(*count, kReservedBytes / self.layout->element_size + 1));
  for (std::size_t i = 0; i < *count; ++i)
    if (!get(from[i], appended(self), fault)) return fault.within(i);
  return true;
}

void put_optional(Writer& out, Erased self) {
  std::size_t count = 0;
  void* const value = self.layout->elements(self.value, count);
  if (count == 0)
    out.nil();
  else
    put(out, Erased{value, self.layout->element});
}

bool take_optional(Cursor& from, Erased self) {
  self.layout->clear(self.value, 0);
  return from.nil() || take(from, appended(self));
}

bool get_optional(Value from, Erased self, Fault& fault) {
  self.layout->clear(self.value, 0);
  return from.is_nil() || get(from, appended(self), fault);
}

}  // namespace gavel::wire::layouts
