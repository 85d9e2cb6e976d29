// A sale of many lots as a replicated service: commands in, replies out, events for those who watch. What is due by the
// time of an entry happens before its command, so the state is a function of the commands and the time, whenever the
// leader proposes its Tick. Bids are judged here; what the house and the clerk may do is in house.cpp and desk.cpp.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/base/group_view.hpp"
#include "common/sale/messages.hpp"
#include "node/sale/sale_book.hpp"
#include "node/services/service.hpp"

namespace gavel::sale {

class SaleService {
 public:
  /// They were checked (check_terms).
  explicit SaleService(Terms terms);

  Bytes apply(const Context& context, BytesView command, Events& events);
  /// After an outage all ends are put off by it and a grace, if one of them fell into it or comes close after.
  void on_view(const Context& context, const GroupView& view, Events& events);
  Bytes query(BytesView question) const;

  std::optional<WallTime> next_deadline() const;
  Bytes deadline_command() const;

  Rope snapshot() const;
  /// Error: malformed or broken; the state is as before.
  Result<void> restore(BytesView snapshot);
  /// The sale that a snapshot is of.
  static Result<SaleService> read(BytesView snapshot);
  Digest digest() const { return digest_; }

  const SaleBook& book() const { return *book_; }

 private:
  SaleService() = default;
  Reply execute(const Context& context, BytesView bytes, Events& events);

  // Bids, and what happens by itself (sale_service.cpp).
  Reply on(const Context& context, const Bid& bid, Events& events);
  Reply on(const Context& context, const Tick& tick, Events& events);
  void advance(const Context& context, WallTime now, Events& events);
  void rest_without_clerk(const Context& context, WallTime now, Events& events);
  void put_off(const Context& context, Duration outage, Events& events);

  // The house (house.cpp).
  Reply on(const Context& context, const PutLot& put, Events& events);
  Reply on(const Context& context, const Register& registration, Events& events);
  Reply on(const Context& context, const Schedule& schedule, Events& events);
  Reply on(const Context& context, const Intervene& intervene, Events& events);
  Reply on(const Context& context, const VoidBid& voided, Events& events);
  Reply on(const Context& context, const Respond& response, Events& events);
  Reply intervene_in_sale(const Context& context, const Intervene& intervene, Events& events);
  std::string act(const Context& context, LotIndex index, const Intervene& intervene);

  // The clerk (desk.cpp).
  Reply on(const Context& context, const Desk& desk, Events& events);
  std::string call(const Context& context, LotIndex index, const Desk& desk);
  std::string check_floor(const Lot& lot, const Standing& standing, Paddle paddle) const;
  std::string open_next(const Context& context, const Desk& desk);
  std::string undo(const Context& context);
  void put_on_desk(WallTime now, LotIndex index);
  void remember(Call call, LotIndex lot);

  /// Tells everybody how the lot is now, and takes the note down; one that has ended gets one in any case.
  void tell(const Context& context, LotIndex index, Events& events, std::optional<Note> note = {});
  void push_note(const Context& context, std::string what, std::string reason, Events& events);
  void clear_desk(LotIndex index);
  Done done(LotIndex index) const;

  std::unique_ptr<SaleBook> book_;
  Digest digest_;
};

static_assert(Service<SaleService>);

inline Done refused(std::string why, Verdict verdict = Verdict::refused) { return {verdict, std::move(why), {}, 0}; }

}  // namespace gavel::sale
