// A run has these steps, and any reply that does not fit ends it, so that the next run starts from the first step:
//
//   offer the results -> send the pages and the old invoices that the ledger lacks -> offer again
//   -> run the first request, with the details of the parties that the ledger asks for
//   -> for Archive, copy the documents into the sale -> record the outcome
#include "node/house/sale/ledger_jobs.hpp"

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/house/ledger/released.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/people/person.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/outbox/parties.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::sale {
namespace {

using outbox::View;

ledger::PassedLot passed_lot(const SaleBook& book, const LotRecord& lot) {
  ledger::PassedLot passed{ledger::result_of(lot.terms, lot.state, lot.buyer, lot.price, lot.closed)};
  passed.result.consignor.person = people::id_in(lot.terms.seller);
  if (passed.result.paddle == 0) return passed;
  const Bidder& buyer = book.bidder(lot.buyer);
  passed.result.buyer = {buyer.person, buyer.name};
  passed.without_account = buyer.without_account;
  return passed;
}

std::vector<ledger::ResultsPage> pages_of(const SaleBook& book) {
  std::vector<ledger::ResultsPage> pages((book.size() + ledger::kLotsPerPage - 1) / ledger::kLotsPerPage);
  for (LotIndex index = 0; index < book.size(); ++index)
    if (const LotRecord& lot = book.lot(index).record(); has_ended(lot.state))
      pages[index / ledger::kLotsPerPage].lots.push_back(passed_lot(book, lot));
  return pages;
}

/// A recalled lot belongs to its earlier sale. Staff can correct its seller only there, so no settlement here lists it.
void clear_recalled_consignors(std::vector<ledger::ResultsPage>& pages, const SaleBook& book) {
  std::set<std::string> recalled;
  for (const Arrival& arrival : book.record().moves.arrivals)
    if (!arrival.refusal.empty()) recalled.insert(arrival.lot);
  for (ledger::ResultsPage& page : pages)
    for (ledger::PassedLot& lot : page.lots)
      if (lot.result.state != State::sold && recalled.contains(lot.result.lot)) lot.result.consignor = {};
}

void append_party_pages(std::vector<ledger::ResultsPage>& pages, const SaleBook& book) {
  constexpr std::size_t kPartiesPerPage = 64;
  std::size_t count = 0;
  for (SaleParty& party : parties_of(book)) {
    if (count++ % kPartiesPerPage == 0) pages.emplace_back();
    pages.back().parties.push_back(std::move(party));
  }
}

/// Changes whenever the pages may. A merge or a recall can change them without raising the version of the results.
Bytes version_of_pages(const SaleBook& book, Level level) {
  const auto recalled =
      std::ranges::count_if(book.record().moves.arrivals, [](const Arrival& one) { return !one.refusal.empty(); });
  return epoch_of(book) + ' ' + std::to_string(book.billing().link().version) + ' ' + std::to_string(book.changes()) +
         ' ' + std::to_string(level) + ' ' + std::to_string(recalled) + ' ' +
         print(digest_of(wire::encode(book.record().parties)));
}

Bytes own_invoices(const SaleBook& book) {
  Bytes all;
  for (const Invoice& invoice : book.billing().invoices()) {
    const Bidder& buyer = book.bidder(invoice.paddle);
    ledger::MovedInvoice moved{invoice, book.invoice_name(invoice.corrects), buyer.person, buyer.without_account};
    moved.invoice.name = book.invoice_name(invoice.number);
    append_record(all, wire::encode(moved));
  }
  return all;
}

/// During an upgrade, the sale can reach a feature level a moment before the ledger does.
bool is_below_level(const ledger::Refused& refusal) { return refusal.code == "request_unknown"_code; }

class LedgerJobs final : public outbox::Sequence {
 public:
  explicit LedgerJobs(const SaleService& sale) : Sequence({50ms, true}), sale_(sale) {}

 private:
  const SaleBook& book() const { return sale_.book(); }
  const LedgerLink& link() const { return book().billing().link(); }
  bool must_move() const { return !link().moved && !book().billing().invoices().empty(); }

  bool is_urgent() const override { return !link().requests.empty(); }

  void begin(const View& view) override {
    if (view.level < 3 || book().record().archived != WallTime{}) return;
    // A restored sale must not bill a lot that has left it since the backup.
    if (has(view.level, Feature::lot_handover) && !knows_its_moves(book())) return;
    const bool is_behind = link().started && passed_ != link().version;
    if (!is_behind && !must_move() && link().requests.empty()) return;
    request_ = link().requests.empty() ? std::nullopt : std::optional(link().requests.front());
    offer_ = {{book().terms().sale, epoch_of(book()), link().version},
              ledger::terms_of(book().terms()),
              print(digest_of(book().signer()))};
    if (offer_.terms.zone.empty()) offer_.terms.zone = outbox::cluster_zone(view);
    offer_.restored_cluster = outbox::is_restored_cluster(view);
    if (const Bytes now = version_of_pages(book(), view.level); digested_ != now) {
      pages_ = pages_of(book());
      if (has(view.level, Feature::lot_handover)) clear_recalled_consignors(pages_, book());
      if (has(view.level, Feature::party_ids)) append_party_pages(pages_, book());
      digests_.clear();
      for (const auto& page : pages_) digests_.push_back(digest_of(wire::encode(page)));
      digested_ = now;
    }
    offer_.pages = digests_;
    invoices_ = own_invoices(book());
    if (!invoices_.empty()) offer_.invoices = digest_of(invoices_);
    offer();
  }

  /// Passes a reply of the expected type to `then`. A refusal becomes the outcome of the request.
  template <class Expected, class Then>
  void to_ledger(wire::MessageRef<ledger::Command> command, Then then) {
    send(ServiceKind::ledger, wire::encode_as(command), [this, then](const View& view, BytesView bytes) {
      const wire::Decoded<ledger::Reply> reply(bytes);
      if (auto* expected = reply.get_if<Expected>())
        then(view, *expected);
      else if (const auto* needed = reply.get_if<ledger::PartiesNeeded>())
        look_up(view, needed->parties);
      else if (const auto* refusal = reply.get_if<ledger::Refused>(); refusal && request_ && !is_below_level(*refusal))
        record({.ticket = request_->ticket, .refusal = refusal->message, .code = refusal->code});
      else
        pause(view);
    });
  }
  void to_sale(wire::MessageRef<Command> command, std::function<void()> then) {
    send(ServiceKind::sale, wire::encode_as(command),
         [then = std::move(then)](const View& /*view*/, BytesView /*reply*/) { then(); });
  }

  void offer() {
    to_ledger<ledger::Missing>(offer_, [this](const View& view, const ledger::Missing& missing) {
      // The ledger lacks a page of unchanged results, as after its restore. Only a new run builds the pages.
      if (!missing.pages.empty() && pages_.empty()) {
        digested_.reset();
        passed_.reset();
        return begin(view);
      }
      missing_.assign(missing.pages.begin(), missing.pages.end());
      if (missing.invoices) return move_invoices(0);
      if (!missing_.empty()) return send_pages();
      passed_ = offer_.stamp.version;
      pages_.clear();
      invoices_.clear();
      if (must_move()) return to_sale(InvoicesMoved{}, [] {});
      if (request_) run({});
    });
  }

  void move_invoices(std::size_t offset) {
    const std::size_t end = offset + ledger::kPieceBytes;
    const bool last = end >= invoices_.size();
    to_ledger<ledger::Done>(
        ledger::MoveInvoices{offer_.stamp, offer_.invoices, offset, invoices_.substr(offset, end - offset), last},
        [this, end, last](const View& /*view*/, const ledger::Done& /*done*/) {
          last ? send_pages() : move_invoices(end);
        });
  }

  void send_pages() {
    if (missing_.empty() || missing_.front() >= pages_.size()) return offer();
    const std::uint32_t index = missing_.front();
    missing_.pop_front();
    to_ledger<ledger::Done>(ledger::PutResults{offer_.stamp, index, pages_[index]},
                            [this](const View& /*view*/, const ledger::Done& /*done*/) { send_pages(); });
  }

  void look_up(const View& view, const std::vector<ledger::Party>& parties) {
    outbox::look_up_parties(*this, view, parties, [this](std::vector<ledger::Party> found) { run(std::move(found)); });
  }

  void run(std::vector<ledger::Party> parties) {
    if (!request_) return;
    const std::uint64_t ticket = request_->ticket;
    const bool archives = wire::claimed_kind(request_->command) == Archive::kKind;
    const std::uint64_t person = request_->paddle == 0 ? 0 : book().bidder(request_->paddle).person;
    to_ledger<ledger::Finished>(
        ledger::RunSaleRequest{offer_.stamp, ticket, request_->command, request_->paddle, person, std::move(parties)},
        [this, ticket, archives](const View& /*view*/, const ledger::Finished& finished) {
          documents_.clear();
          if (archives && finished.refusal.empty()) return read_documents(ticket, 0);
          record({.ticket = ticket,
                  .refusal = finished.refusal,
                  .first = finished.first,
                  .remaining = finished.remaining,
                  .code = finished.code});
        });
  }

  void read_documents(std::uint64_t ticket, ledger::DocumentId after) {
    to_ledger<ledger::Documents>(ledger::ExportDocuments{offer_.stamp.sale, after},
                                 [this, ticket](const View& /*view*/, const ledger::Documents& page) {
                                   for (const auto& one : page.documents) append_record(documents_, wire::encode(one));
                                   page.next != 0 ? read_documents(ticket, page.next) : keep_documents(ticket, 0);
                                 });
  }

  void keep_documents(std::uint64_t ticket, std::size_t offset) {
    if (offset >= documents_.size())
      return record({.ticket = ticket, .version = offer_.stamp.version, .documents = digest_of(documents_)});
    to_sale(KeepDocuments{ticket, offset, documents_.substr(offset, ledger::kPieceBytes)},
            [this, ticket, offset] { keep_documents(ticket, offset + ledger::kPieceBytes); });
  }

  void record(const RequestFinished& finished) {
    to_sale(finished, [] {});
  }

  const SaleService& sale_;
  std::optional<std::uint64_t> passed_;  ///< The version of the results that the ledger is known to have.
  std::optional<Bytes> digested_;
  std::vector<Digest> digests_;  ///< Of the pages at `digested_`, so that a request need not build them again.

  // The state of the current run.
  std::optional<LedgerRequest> request_;
  ledger::OfferResults offer_;
  std::vector<ledger::ResultsPage> pages_;
  std::deque<std::uint32_t> missing_;
  Bytes invoices_;
  Bytes documents_;
};

}  // namespace

std::unique_ptr<outbox::Source> ledger_jobs(const SaleService& sale) { return std::make_unique<LedgerJobs>(sale); }

}  // namespace gavel::sale
