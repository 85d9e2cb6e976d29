// A part of the people service with its own tables and its own families of messages, such as the mail queue.
#pragma once

#include <cstdint>
#include <optional>

#include "common/wire/people/person.hpp"
#include "node/services/service.hpp"

namespace gavel::people {

/// Every function that writes runs inside the transaction of a command.
class Part {
 public:
  virtual ~Part() = default;

  /// Each returns nothing if the message belongs to another part.
  virtual std::optional<Bytes> apply(const Context& context, BytesView command) = 0;
  virtual std::optional<Bytes> query(BytesView question) const = 0;

  /// Called after any change of a person. `before.id` is 0 for a new person. If `after.state` is `deleted`, the part
  /// must remove all that it stores about the person.
  virtual void on_change(const Context& /*context*/, const Person& /*before*/, const Person& /*after*/) {}
  /// Called after `on_change` if the person has entered another e-mail address. If `person` does not have that address,
  /// it has to be verified first. Staff never cause this call.
  virtual void on_address_entered(const Context& /*context*/, const Person& /*person*/, const std::string& /*email*/) {}
  virtual void on_merge(const Context& /*context*/, PersonId /*duplicate*/, PersonId /*into*/) {}

  /// The leader calls `sweep` through the log once this time has passed.
  virtual std::optional<WallTime> next_deadline() const { return {}; }
  virtual void sweep(const Context& /*context*/) {}

  /// The sum of Table::count() over the part's tables.
  virtual std::uint64_t count() const = 0;
};

}  // namespace gavel::people
