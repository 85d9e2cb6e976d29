// All messages behind one face, so that a test that is about all of them is compiled once and not for each.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/envelope.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tests/property/wire_arbitrary.hpp"

namespace gavel::wire {

/// As it travels, and as it is printed.
struct Specimen {
  Bytes bytes;
  std::string text;
};

struct Message {
  std::string_view family;
  std::string_view name;
  Form form;
  std::uint64_t kind;  ///< 0: has none
  std::function<Specimen(Source&)> make;
  /// What a receiver makes of the bytes, and what it would send in turn.
  std::function<Result<Specimen>(BytesView)> read;
  /// The same by the document alone, without an attempt the quick way.
  std::function<Result<Specimen>(BytesView)> read_by_document;
  /// Whether a receiver takes the bytes for this message.
  std::function<bool(BytesView)> accepts;
};

/// Every message that there is.
const std::vector<Message>& all_messages();
/// Appends those of services, which follow the frames in for_each_family().
void add_service_messages(std::vector<Message>& messages);

/// Of all frames here.
extern const Envelope kEnvelope;

}  // namespace gavel::wire
