// Uses a codec of the auction house, which gavel::order brings along unless GAVEL_CORE_ONLY is set.
#include "common/wire/services/likes.hpp"

int main() {
  using gavel::likes::Command;
  return gavel::wire::decode_any<Command>(gavel::wire::encode_any(Command{})) ? 0 : 1;
}
