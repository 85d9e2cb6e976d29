// Runs a service whose state is in the replica's own SQLite file (common/database/state_database.hpp). This adapter
// handles transactions, log replay and copies for other replicas, so the service sees only a database.
#pragma once

#include <concepts>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/database/state_database.hpp"
#include "common/wire/codec.hpp"
#include "node/host/catalogue.hpp"
#include "node/host/row_count.hpp"

namespace gavel::host {

/// The constructor creates missing tables. Later writes happen in apply() and flush(), and a query may flush too.
template <class S>
concept DatabaseService = std::constructible_from<S, SQLite::Database&> &&
    requires(S service, const S view, const Context& context, BytesView bytes, Events& events) {
  { service.apply(context, bytes, events) } -> std::same_as<Bytes>;
  { view.query(bytes) } -> std::same_as<Bytes>;
  { view.next_deadline() } -> std::same_as<std::optional<WallTime>>;
  { view.deadline_command() } -> std::same_as<Bytes>;
  /// The stored digest of all rows. It must take constant time.
  { view.digest() } -> std::same_as<Digest>;
  /// Recomputes the digest from the rows. It must work on a read-only connection.
  { view.count_digest() } -> std::same_as<Digest>;
};

/// The base name of a group's database files in the data directory.
inline std::string database_name(GroupId group) { return "group-" + std::to_string(group.value); }

/// A database::RowCheck for the service's tables.
template <DatabaseService S>
bool rows_match(SQLite::Database& database) {
  const S service(database);
  return service.digest() == service.count_digest();
}

template <class S>
concept ErasesDeletions = requires {
  &S::deletions;
};

/// After defer_writes(), the service keeps often-changed rows in memory, with no effect on its replies or its digest.
/// The host must then call flush() before each commit, and discard the service after a rollback.
template <class S>
concept DefersWrites = requires(S service) {
  service.defer_writes();
  service.flush();
};

class DatabaseMachine : public ServiceMachine {
 public:
  virtual database::DatabaseStatus condition() const = 0;

  /// Whether the service's deletions must also leave the disk (erasure.hpp).
  virtual bool erases() const = 0;
  /// How many deletions the applied state contains. 0 while the file is ahead of that state.
  virtual std::uint64_t deletions() const = 0;
  /// See database::StateDatabase::erase_before.
  virtual bool erase_before(Slot slot) const = 0;
};

/// Null if the machine keeps no database.
inline const DatabaseMachine* database_machine_of(const ServiceMachine& machine) {
  return machine.keeps_file() ? dynamic_cast<const DatabaseMachine*>(machine.inner()) : nullptr;
}

template <DatabaseService S>
class DatabaseMachineOf final : public DatabaseMachine {
 public:
  DatabaseMachineOf(ServiceKind kind, const MachineSetup& setup)
      : kind_(kind),
        state_(setup.directory, database_name(setup.group),
               {.rows_match = rows_match<S>,
                .scrub_interval = setup.scrub_interval,
                .secure_delete = ErasesDeletions<S>,
                .before_commit = [this] { flush(); }}) {}
  ~DatabaseMachineOf() override { state_.settle(); }

  std::uint16_t kind() const override { return static_cast<std::uint16_t>(kind_); }
  Bytes apply(const order::CommandContext& c, BytesView command, Events& events) override {
    GAVEL_CHECK(service_, "a service applies nothing before it has its state");
    if (state_.failed()) return {};
    try {
      if (auto known = state_.repeat(c.slot)) {
        events = std::move(known->events);
        return std::move(known->reply);
      }
      state_.begin();
      Bytes reply = service_->apply({c.slot, c.time, c.session, c.number, c.level}, command, events);
      state_.note(c.slot, {reply, events, service_->digest()}, c.level);
      return reply;
    } catch (const SQLite::Exception& error) {
      state_.fail(error);
      return {};
    }
  }
  Bytes query(BytesView question) const override {
    return read_or_fail([&] {
      return wire::claims_to_be<rows::Question>(question) ? count_rows(question) : service_->query(question);
    });
  }
  /// Commits first, so that another connection finds the state that the snapshot names.
  Rope snapshot() const override {
    state_.settle();
    return wire::encode(state_.place());
  }
  Result<void> restore(BytesView snapshot) override {
    const auto place = wire::decode<database::Place>(snapshot);
    if (!place) return tl::unexpected<Error>(place.error());
    state_.settle();
    service_.reset();
    try {
      if (auto opened = state_.open(*place); !opened) return opened;
      service_.emplace(*state_.connection());
      if constexpr (DefersWrites<S>) service_->defer_writes();
    } catch (const SQLite::Exception& error) {
      service_.reset();
      return fail(std::string("cannot open the group's database: ") + error.what());
    }
    return {};
  }
  Digest digest() const override { return digest_of(wire::encode(state_.place())); }
  /// Many entries share a transaction, because each commit writes every changed page. After a crash, the log replays
  /// the entries that the file lacks.
  void write_out() const override { state_.settle_if_due(); }
  order::StateFile* file() override { return &state_; }
  bool keeps_file() const override { return true; }
  database::DatabaseStatus condition() const override { return state_.condition(); }
  bool erases() const override { return ErasesDeletions<S>; }
  std::uint64_t deletions() const override {
    if constexpr (ErasesDeletions<S>)
      if (!state_.is_ahead()) return read_or_fail([this] { return service_->deletions(); });
    return 0;
  }
  bool erase_before(Slot slot) const override { return state_.erase_before(slot); }

  bool has_state() const override { return service_.has_value() && !state_.failed(); }
  std::optional<WallTime> next_deadline() const override {
    return read_or_fail([this] { return service_->next_deadline(); });
  }
  Bytes deadline_command() const override {
    return read_or_fail([this] { return service_->deadline_command(); });
  }
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const override {
    if constexpr (RefersToFiles<S>) return read_or_fail([&] { return service_->shows_file(key, hash, staff); });
    return false;
  }
  std::string user_of_file(const files::Hash& hash) const override {
    if constexpr (requires { service_->user_of_file(hash); })
      return read_or_fail([&] { return service_->user_of_file(hash); });
    return {};
  }
  void for_each_file(const files::HashVisitor& visit) const override {
    if constexpr (RefersToFiles<S>) read_or_fail([&] { return service_->for_each_file(visit), true; });
  }

 private:
  void flush() {
    if constexpr (DefersWrites<S>)
      if (service_) service_->flush();
  }
  /// Returns an empty value if the database has failed, or fails now. The replica then stops serving.
  template <class Read>
  std::invoke_result_t<Read> read_or_fail(Read read) const {
    if (!has_state()) return {};
    try {
      return read();
    } catch (const SQLite::Exception& error) {
      state_.fail(error);
      return {};
    }
  }
  Bytes count_rows(BytesView question) const {
    const auto ask = wire::decode_any<rows::Question>(question);
    if (!ask) return {};
    const auto read = [](SQLite::Database& database) {
      const S service(database);
      return rows::RowsNow{true, service.digest(), service.count_digest(), {}};
    };
    state_.settle();
    const auto& file = state_.connection()->getFilename();
    return wire::encode_any(
        rows::Answer(row_count_.ask(std::get<rows::AskRows>(*ask), file, state_.checksums(), read)));
  }

  ServiceKind kind_;
  mutable database::StateDatabase state_;
  std::optional<S> service_;  ///< Declared after state_, so that it is destroyed before its database.
  mutable RowCount row_count_;
};

/// The entry that registers the service in the Catalogue.
template <DatabaseService S>
Catalogue::Entry database_service(ServiceKind kind) {
  return {[kind](const MachineSetup& setup) { return std::make_unique<DatabaseMachineOf<S>>(kind, setup); },
          {},
          [](const MachineSetup& setup) {
            database::StateDatabase::remove_all(setup.directory, database_name(setup.group));
          }};
}

}  // namespace gavel::host
