#include "node/core/services.hpp"

#include <algorithm>
#include <utility>

#include "node/access/likeness.hpp"
#include "node/accounts/customers.hpp"
#include "node/auction/floor.hpp"
#include "node/host/database_machine.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/people/jobs.hpp"
#include "node/house/people/people_service.hpp"
#include "node/house/sale/archive.hpp"
#include "node/house/sale/invoice_jobs.hpp"
#include "node/house/sale/mail_jobs.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/likes/likes_service.hpp"
#include "node/rooms/rooms.hpp"
#include "node/shop/jobs.hpp"
#include "node/shop/products.hpp"

namespace gavel::host {
namespace {

/// An auction, with the room around it.
class AuctionMachine final : public MachineOf<FloorService> {
 public:
  AuctionMachine() : MachineOf(ServiceKind::auction) {}
  explicit AuctionMachine(const auction::Terms& terms) : MachineOf(ServiceKind::auction, terms) {}

  bool keeps_pace() const override { return true; }
  std::string title() const override { return service() ? service()->book().terms().auction : std::string(); }
  Bytes terms() const override { return service() ? wire::encode(service()->book().terms()) : Bytes(); }
  std::optional<directory::Command> ending(GroupId group) const override {
    if (!service() || !service()->book().outcome()) return {};
    const auto& book = service()->book();
    return directory::AuctionClosed{book.terms().auction, *book.outcome(), group};
  }
  std::optional<std::uint8_t> verdict_of(BytesView reply) const override {
    const auto verdict = verdict_in(reply);
    return verdict ? std::optional(static_cast<std::uint8_t>(*verdict)) : std::nullopt;
  }
  bool reopen_overdue(Slot slot, WallTime backup, WallTime now) override {
    return state().reopen_overdue(slot, backup, now);
  }
};

class SaleMachine final : public MachineOf<sale::SaleService> {
 public:
  SaleMachine() : MachineOf(ServiceKind::sale) {}
  explicit SaleMachine(sale::Terms terms) : MachineOf(ServiceKind::sale, std::move(terms)) {}

  bool keeps_pace() const override { return true; }
  void prefetch(BytesView command) const override {
    if (service()) service()->prefetch(command);
  }
  std::string title() const override { return service() ? service()->book().terms().sale : std::string(); }
  Bytes terms() const override { return service() ? service()->book().record().founded : Bytes(); }
  std::optional<directory::Command> ending(GroupId group) const override {
    if (!service() || service()->book().record().archived == WallTime{}) return {};
    if (service()->book().notices().owes_mail()) return {};
    return directory::SaleArchived{group};
  }
  std::optional<std::uint8_t> verdict_of(BytesView reply) const override {
    wire::Cursor cursor(reply);
    std::size_t fields = 0;
    std::uint64_t kind = 0;
    std::uint64_t verdict = 0;
    const bool judges = cursor.array(fields) && cursor.number(kind) && kind == sale::BidReply::kKind &&
                        cursor.array(fields) && cursor.number(verdict);
    return judges ? std::optional(static_cast<std::uint8_t>(verdict)) : std::nullopt;
  }
  void note_backup(Slot slot, WallTime time) override { state().note_backup(slot, time); }
  void hold_overdue(Slot slot, WallTime now) override { state().hold_overdue(slot, now); }
  void await_release(Slot slot, WallTime now) override { state().await_release(slot, now); }
  void reopen(Slot slot, WallTime now) override { state().reopen(slot, now); }
  std::optional<directory::ArchiveSummary> archive_summary(GroupId group) const override {
    return service() ? sale::summarize_archive(*service(), group) : std::nullopt;
  }
  std::uint64_t archive_revision() const override {
    return service() ? service()->book().record().moves.revision() : 0;
  }
  std::size_t memory_overhead() const override { return service() ? sale::memory_overhead(service()->book()) : 0; }
  bool has_unfinished_moves() const override { return service() && sale::has_unfinished_moves(service()->book()); }
  host::Hold hold() const override {
    if (!service() || !service()->book().waits_after_restore()) return host::Hold::none;
    const sale::SaleBook& book = service()->book();
    // A held sale stays paused after staff have ended its lots one by one, but nothing waits any more.
    if (!book.was_unfinished_at(book.record().now) && !book.has_held_offer()) return host::Hold::none;
    return book.is_held() || !book.held_lots().empty() || book.has_held_offer() ? host::Hold::paused
                                                                                : host::Hold::pending;
  }
  bool needs_web_server() const override {
    return service() && service()->book().record().has_web_bidders && service()->book().next_due();
  }
  bool mark_restored(std::uint64_t identity, Slot slot, WallTime now) override {
    state().mark_restored(identity, slot, now);
    return true;
  }
};

Catalogue::Machine founded_sale(const MachineSetup& /*setup*/, BytesView terms) {
  auto read = sale::read_terms(terms);
  GAVEL_CHECK(read, "the directory holds terms that it has checked");
  return std::make_unique<SaleMachine>(*std::move(read));
}

/// How an encoded reply to a bid begins; the byte after it is the verdict (a small number is one byte in msgpack).
Bytes beginning_of_bid_reply() {
  auction::BidReply one;
  one.verdict = auction::Verdict::accepted;
  auction::BidReply other;
  other.verdict = auction::Verdict::too_low;
  const Bytes a = wire::encode_any(auction::Reply(one));
  const Bytes b = wire::encode_any(auction::Reply(other));
  return {a.begin(), std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first};
}

Catalogue::Machine founded_auction(const MachineSetup& /*setup*/, BytesView terms) {
  const auto read = wire::decode<auction::Terms>(terms);
  GAVEL_CHECK(read, "the directory holds terms that can be read");
  return auction_machine(*read);
}

}  // namespace

Catalogue all_services() {
  Catalogue out;
  out.add(ServiceKind::auction,
          {[](const MachineSetup&) { return std::make_unique<AuctionMachine>(); }, founded_auction, {}});
  out.add(ServiceKind::sale, {[](const MachineSetup&) { return std::make_unique<SaleMachine>(); }, founded_sale, {}});
  out.add<RoomsService>(ServiceKind::lobby);
  out.add(ServiceKind::ledger, database_service<ledger::LedgerService>(ServiceKind::ledger));
  out.add<LikesService>(ServiceKind::likes);
  out.add(ServiceKind::products, database_service<ProductsService>(ServiceKind::products));
  out.add(ServiceKind::customers, database_service<CustomersService>(ServiceKind::customers));
  out.add(ServiceKind::people, database_service<people::PeopleService>(ServiceKind::people));
  return out;
}

outbox::Sources job_sources(const ServiceMachine& machine) {
  if (machine.kind() == static_cast<std::uint16_t>(ServiceKind::ledger)) return ledger::job_sources();
  if (machine.kind() == static_cast<std::uint16_t>(ServiceKind::products))
    return shop::job_sources(access::likeness_of);
  if (machine.kind() == static_cast<std::uint16_t>(ServiceKind::customers)) return shop::account_job_sources();
  if (machine.kind() == static_cast<std::uint16_t>(ServiceKind::people)) return people::job_sources();
  if (const auto* service = service_in<sale::SaleService>(machine))
    return sale::with_mail_sources(*service, sale::job_sources(*service));
  return {};
}

std::unique_ptr<ServiceMachine> auction_machine(const auction::Terms& terms) {
  return std::make_unique<AuctionMachine>(terms);
}

const AuctionService* auction_in(const order::StateMachine& machine) {
  const auto* floor = service_in<FloorService>(machine);
  return floor ? &floor->auction() : nullptr;
}

std::optional<auction::Verdict> verdict_in(BytesView reply) {
  static const Bytes kBeginning = beginning_of_bid_reply();
  if (!reply.starts_with(kBeginning) || reply.size() == kBeginning.size()) return {};
  const auto verdict = static_cast<auction::Verdict>(reply[kBeginning.size()]);
  if (!is_known(verdict)) return {};
  return verdict;
}

}  // namespace gavel::host
