// The room of a sale: what its bidders say stands in the same order as their bids. It is kept as any public room is.
#pragma once

#include <optional>
#include <string>

#include "node/rooms/room.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class SaleRoom {
 public:
  explicit SaleRoom(const std::string& sale);

  chat::Reply execute(const Context& context, BytesView bytes, Events& events);
  void on_view(const Context& context, const GroupView& view, Events& events);
  chat::Answer answer(BytesView question) const;

  /// When somebody's lease is over, and sweep() has something to do.
  std::optional<WallTime> next_lapse() const;
  void sweep(const Context& context, Events& events);

  void append_to(Bytes& snapshot) const;
  Result<void> restore(RecordReader& reader);

 private:
  bool is_here(const std::string& room) const { return room.empty() || room == room_.book().name; }
  std::string only_room() const { return "a sale has one room, " + room_.book().name; }

  Room room_;
  Serving serving_;
};

}  // namespace gavel::sale
