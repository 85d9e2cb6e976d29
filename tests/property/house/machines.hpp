// The real state machines of an auction house, each behind the same interface.
#pragma once

#include <memory>
#include <string>

#include "node/house/sale/sale_service.hpp"
#include "node/outbox/job.hpp"

namespace gavel::house {

class Machine {
 public:
  virtual ~Machine() = default;
  virtual Bytes apply(const Context& context, BytesView command) = 0;
  virtual Bytes query(BytesView question) const = 0;
  /// The command that the leader proposes because a deadline has passed, or nothing.
  virtual Bytes overdue(WallTime now) const = 0;
  virtual outbox::Sources sources() const = 0;
  /// Replaces the service with one that starts from its snapshot. Returns false if the two differ.
  virtual bool reload() = 0;
  virtual Digest digest() const = 0;
  /// Null unless this is a sale.
  virtual sale::SaleService* as_sale() { return nullptr; }
};

std::unique_ptr<Machine> sale_machine(sale::SaleService service);
/// The ledger, the people, the accounts or the shop.
std::unique_ptr<Machine> database_machine(ServiceKind kind);

}  // namespace gavel::house
