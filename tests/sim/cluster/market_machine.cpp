#include "tests/sim/cluster/market_machine.hpp"

#include <sqlite3.h>

#include <cstring>
#include <optional>
#include <utility>

#include "common/base/check.hpp"
#include "common/wire/codec.hpp"
#include "node/accounts/customers.hpp"
#include "node/core/services.hpp"
#include "node/host/database_machine.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/people/people_service.hpp"
#include "node/shop/products.hpp"
#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {
namespace {

/// After the last command.
struct KeptMarket {
  Slot slot;
  Digest digest;
  Bytes database;
  GAVEL_FIELDS(slot, digest, database);
};

Bytes written_out(const SQLite::Database& database) {
  sqlite3_int64 size = 0;
  unsigned char* const bytes = sqlite3_serialize(database.getHandle(), "main", &size, 0);
  if (bytes == nullptr) return {};
  Bytes out(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
  sqlite3_free(bytes);
  return out;
}

void read_in(SQLite::Database& database, BytesView from) {
  auto* const bytes = static_cast<unsigned char*>(sqlite3_malloc64(from.size()));
  std::memcpy(bytes, from.data(), from.size());
  const auto size = static_cast<sqlite3_int64>(from.size());
  constexpr unsigned kOwn = SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE;
  if (sqlite3_deserialize(database.getHandle(), "main", bytes, size, size, kOwn) != SQLITE_OK)
    throw Violation(Invariant::contract, "a database in memory cannot be read back");
}

template <class S>
class MarketMachineOf final : public MarketMachine {
 public:
  explicit MarketMachineOf(ServiceKind kind) : kind_(kind) {}

  std::uint16_t kind() const override { return static_cast<std::uint16_t>(kind_); }
  Bytes apply(const order::CommandContext& c, BytesView command, Events& events) override {
    GAVEL_CHECK(service_, "a service applies nothing before it has its state");
    SQLite::Transaction transaction(*database_);
    Bytes reply = service_->apply({c.slot, c.time, c.session, c.number, c.level}, command, events);
    transaction.commit();
    slot_ = c.slot;
    digest_ = service_->digest();
    return reply;
  }
  Bytes query(BytesView question) const override { return service_ ? service_->query(question) : Bytes(); }
  Rope snapshot() const override {
    return wire::encode(KeptMarket{slot_, digest_, slot_ ? written_out(*database()) : Bytes()});
  }
  Result<void> restore(BytesView snapshot) override {
    const auto kept = wire::decode<KeptMarket>(snapshot);
    if (!kept) return tl::unexpected<Error>(kept.error());
    service_.reset();
    database_.emplace(":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
    database_->exec("PRAGMA page_size=512");
    if (!kept->database.empty()) read_in(*database_, kept->database);
    service_.emplace(*database_);
    if constexpr (host::DefersWrites<S>) service_->defer_writes();
    slot_ = kept->slot;
    digest_ = kept->digest;
    return {};
  }
  Digest digest() const override { return digest_of(wire::encode(KeptMarket{slot_, digest_, {}})); }

  bool has_state() const override { return service_.has_value(); }
  std::optional<WallTime> next_deadline() const override { return service_ ? service_->next_deadline() : std::nullopt; }
  Bytes deadline_command() const override { return service_ ? service_->deadline_command() : Bytes(); }

  SQLite::Database* database() const override {
    if constexpr (host::DefersWrites<S>)
      if (service_) service_->flush();
    return database_ ? &*database_ : nullptr;
  }

 private:
  ServiceKind kind_;
  mutable std::optional<SQLite::Database> database_;
  mutable std::optional<S> service_;  ///< ends before its database does
  Slot slot_;
  Digest digest_;
};

template <class S>
host::Catalogue::Entry in_memory(ServiceKind kind) {
  return {[kind](const host::MachineSetup& /*setup*/) { return std::make_unique<MarketMachineOf<S>>(kind); }, {}, {}};
}

}  // namespace

host::Catalogue services_in_memory() {
  static const host::Catalogue kAll = host::all_services();
  host::Catalogue services;
  for (const auto kind : {ServiceKind::auction, ServiceKind::lobby, ServiceKind::likes, ServiceKind::sale})
    services.add(kind,
                 {[kind](const host::MachineSetup& setup) { return kAll.blank(kind, setup); },
                  [kind](const host::MachineSetup& setup, BytesView terms) { return kAll.founded(kind, setup, terms); },
                  {}});
  services.add(ServiceKind::products, in_memory<ProductsService>(ServiceKind::products));
  services.add(ServiceKind::customers, in_memory<CustomersService>(ServiceKind::customers));
  services.add(ServiceKind::people, in_memory<people::PeopleService>(ServiceKind::people));
  services.add(ServiceKind::ledger, in_memory<ledger::LedgerService>(ServiceKind::ledger));
  return services;
}

SQLite::Database* market_in(const order::StateMachine& machine) {
  const auto* outer = dynamic_cast<const host::ServiceMachine*>(&machine);
  const auto* market = outer ? dynamic_cast<const MarketMachine*>(outer->inner()) : nullptr;
  return market ? market->database() : nullptr;
}

}  // namespace gavel::sim
