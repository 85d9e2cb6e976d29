// The replicated state machine of a sale with many lots. Each log entry first processes the deadlines that have passed,
// and then runs its command. So results do not depend on when the leader proposes a Tick. sale_service.cpp decides
// bids, and questions.cpp answers queries. The declarations below name the files of the other commands.
#pragma once

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/ascii.hpp"
#include "common/base/group_view.hpp"
#include "common/base/plain_text.hpp"
#include "common/wire/people/person.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/house/sale/sale_book.hpp"
#include "node/house/sale/sale_room.hpp"
#include "node/services/service.hpp"

namespace gavel::sale {

class SaleService {
 public:
  /// The terms must have passed check_terms().
  explicit SaleService(Terms terms);

  Bytes apply(const Context& context, BytesView command, Events& events);
  /// See order::StateMachine::prefetch().
  void prefetch(BytesView command) const;
  /// Extends the lots whose bidders lost time in the outage before this view.
  void on_view(const Context& context, const GroupView& view, Events& events);
  void on_outage(const Context& context, Duration length, Events& events);
  /// Answers a Query. A bare question is answered as it is for the public at level 2.
  Bytes query(BytesView question) const;
  /// Starts a new series of invoices, named after the restore's random identity. The state needs level 3 afterwards.
  void mark_restored(std::uint64_t identity, Slot slot, WallTime now);
  /// Records the time after which a restored sale may have lost bids, unless all its lots had ended.
  void note_backup(Slot slot, WallTime time);
  /// Pauses the lots of a restored sale that would have ended since its backup, and holds its e-mail.
  void hold_overdue(Slot slot, WallTime now);
  /// Makes every timed lot pause instead of closing, until staff release it. Overdue lots pause now.
  void await_release(Slot slot, WallTime now);
  /// Lets a restored sale accept commands again if it was archived.
  void reopen(Slot slot, WallTime now);

  std::optional<WallTime> next_deadline() const;
  Bytes deadline_command() const;

  Rope snapshot() const;
  /// If the snapshot is invalid, this fails and leaves the state unchanged.
  Result<void> restore(BytesView snapshot);
  static Result<SaleService> read(BytesView snapshot);
  Digest digest() const { return digest_; }

  /// Whether the cover or a lot has this file. Only the gateway knows whether the sale is a draft.
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const;
  std::string user_of_file(const files::Hash& hash) const;
  void for_each_file(const files::HashVisitor& visit) const;

  const SaleBook& book() const { return *book_; }

 private:
  explicit SaleService(std::unique_ptr<SaleBook> book) : book_(std::move(book)), room_(book_->terms().sale) {}
  Bytes respond(const Context& context, BytesView command, Events& events);
  Reply execute(const Context& context, BytesView bytes, Events& events);

  // Bids and deadlines (sale_service.cpp).
  /// The reply is valid until the next bid.
  const BidReply& on(const Context& context, const Bid& bid, Events& events);
  /// Sets bid_reply_. Returns true if the caller must add a LotNews with the lot of that reply.
  bool place_bid(const Context& context, const Bid& bid, Events& events);
  Reply on(const Context& context, const Tick& tick, Events& events);
  void advance(const Context& context, WallTime now, Events& events);
  void rest_without_clerk(const Context& context, WallTime now, Events& events);
  void extend_after_outage(const Context& context, Duration length, bool by_new_leader, Events& events);
  /// Returns false unless the downtime since `began` is long enough to move the timed lots to another day.
  bool postpone(const Context& context, const BiddingOutage& outage, WallTime began, Events& events);
  void put_off(const Context& context, const BiddingOutage& outage, WallTime began, Events& events);
  void extend_after_clock_step(const Context& context, Duration step, Events& events);

  // Lots that wait for staff after a restore or a recovery (restore_hold.cpp).
  /// A lot as it was before staff resumed it or its sale.
  struct Release {
    WallTime end;
    LotIndex index = 0;
    Duration least{};  ///< The time that it must have left afterwards.
    auto operator<=>(const Release&) const = default;
  };
  void hold_lot(const Context& context, LotIndex index, WallTime at, Events& events);
  /// The lots that this intervention releases if it succeeds, in the order of their closing times.
  std::vector<Release> released_by(const Intervene& intervene) const;
  void release(const Context& context, const std::vector<Release>& lots, Events& events);

  // The catalogue and the terms (catalogue.cpp).
  Reply on(const Context& context, const SetTerms& set, Events& events);
  Reply on(const Context& context, const PutLot& put, Events& events);
  Reply on(const Context& context, const RecordOwner& owner, Events& events);
  Reply on(const Context& context, const Import& part, Events& events);
  Reply on(const Context& context, const PutPicture& put, Events& events);
  Reply put_lots(const Context& context, std::vector<LotTerms> lots, const std::string& reason, bool imported,
                 Events& events, const SellerAccounts& accounts = {});

  // Changes before the sale (draft_lots.cpp, draft_currency.cpp, rescheduling.cpp).
  Reply on(const Context& context, const EditLots& edit, Events& events);
  Reply on(const Context& context, const Reschedule& change, Events& events);
  Reply on(const Context& context, const ScheduleAnnounced& announced, Events& events);
  Reply on(const Context& context, const SetCurrency& set, Events& events);
  void schedule_late_lots(const std::set<LotIndex>& late);
  /// Takes away the times of a lot that has become a live lot.
  void leave_to_clerk(LotIndex index);
  /// Marks the planned lots as live if the sale has timed lots that have opened.
  void mark_live_beside_timed();

  // Photographs and the sale's page (presentation.cpp).
  Reply on(const Context& context, const SetPhotos& set, Events& events);
  Reply on(const Context& context, const SetPresentation& set, Events& events);
  Result<void> check_files(const Context& context, const Photos& photos,
                           const std::vector<files::Receipt>& receipts) const;

  // Administration (office.cpp).
  Reply on(const Context& context, const Enrol& enrolment, Events& events);
  Reply on(const Context& context, const IssueInvoices& issue, Events& events);
  Reply on(const Context& context, const EnterPayment& payment, Events& events);
  Reply on(const Context& context, const Pay& pay, Events& events);
  Reply on(const Context& context, const Charged& charged, Events& events);
  Reply on(const Context& context, const Archive& archive, Events& events);
  Reply on(const Context& context, const Register& registration, Events& events);
  Reply on(const Context& context, const RegisterBidders& batch, Events& events);
  Reply on(const Context& context, const Schedule& schedule, Events& events);
  Reply on(const Context& context, const Intervene& intervene, Events& events);
  Reply on(const Context& context, const VoidBid& voided, Events& events);
  Reply on(const Context& context, const Respond& response, Events& events);
  Reply intervene_in_sale(const Context& context, const Intervene& intervene, Events& events);
  Reply end_timed_lots(const Context& context, const Intervene& intervene, Events& events);
  void end_by_house(const Context& context, LotIndex index, const std::string& reason, Events& events);
  Result<void> act(const Context& context, LotIndex index, const Intervene& intervene);

  // Who the bidders and sellers are (parties.cpp).
  Reply on(const Context& context, const ConfirmParty& confirm, Events& events);
  Reply on(const Context& context, const BlockBidder& block, Events& events);
  Reply on(const Context& context, const FollowPeople& follow, Events& events);
  Reply on(const Context& context, const RecordParties& decided, Events& events);

  // E-mail (mail_jobs.cpp).
  Reply on(const Context& context, const MailQueued& queued, Events& events);
  // Billing through the ledger (ledger_link.cpp).
  Reply on_billing(const Context& context, const Command& command, Events& events);
  void finish_request(const Context& context, const RequestFinished& finished, Events& events);

  // Lots that move between sales, or to the shop (moves.cpp).
  class Mover;
  Bytes on_handover(const Context& context, BytesView bytes, Events& events);

  // Lots that closed during an outage that the cluster did not see (reopening.cpp).
  Reply on(const Context& context, const ReopenLots& request, Events& events);

  // Results that staff enter (entered_results.cpp).
  Reply on(const Context& context, const EnterResults& enter, Events& events);

  // The clerk (desk.cpp).
  Reply on(const Context& context, const KnockDown& knock, Events& events);
  Reply on(const Context& context, const Desk& desk, Events& events);
  Result<void> call(const Context& context, LotIndex index, const Desk& desk, Events& events);
  Result<void> sell(const Context& context, LotIndex index, const Desk& desk, Events& events);
  void set_reserve(const Context& context, LotIndex index, Amount reserve, std::string reason, Events& events);
  Result<void> check_floor(const Lot& lot, const Standing& standing, const Desk& desk, Level level) const;
  Result<LotIndex> open_next(const Context& context, const Desk& desk);
  Result<void> undo(const Context& context, const DeskStep& step, Events& events);
  void put_on_desk(WallTime now, LotIndex index);
  DeskStep& remember(Call call, LotIndex lot);

  /// Publishes the lot's state, and adds the note to its audit trail. For an ended lot, the default note is its result.
  void tell(const Context& context, LotIndex index, Events& events, std::optional<Note> note = {});
  void push_note(const Context& context, std::string what, std::string reason, Events& events);
  void announce_notices(const Context& context, std::uint64_t before, Events& events);
  void clear_desk(LotIndex index);
  Done done(LotIndex index) const;
  LotView view_for_bidder(const Context& context, const Lot& lot) const;

  std::unique_ptr<SaleBook> book_;
  SaleRoom room_;
  Digest digest_;
  Slot announced_;  ///< The log index of the last NewNotices. Snapshots fall between indexes, so they omit it.

  // These are not part of the state. Each bid reuses their memory.
  Bid bid_;
  BidReply bid_reply_;
  mutable std::array<const Lot*, 2> prefetched_{};  ///< The lots of the last two hints, oldest first.
};

static_assert(Service<SaleService>);

/// A refusal whose verdict names the reason, and is therefore its code.
inline Done refused(std::string why, Verdict verdict) { return {verdict, std::move(why), {}, 0}; }
inline Done refused(RefusalCode code, std::string why, Verdict verdict = Verdict::refused) {
  return with_code(code, refused(std::move(why), verdict));
}
inline Done refused(const Error& error) { return refused(error.refusal, error.message); }
inline Done done_if(const Result<void>& result) { return result ? Done{} : refused(result.error()); }

inline bool is_reason(const std::string& reason) { return is_plain_text(reason, 1, kMaxReason); }
/// The refusal of a command whose reason fails is_reason().
std::string reason_required();
/// Ignores case, because a catalogue may capitalize the name differently from the account.
inline bool is_seller(const std::string& bidder, const LotTerms& lot) {
  return equal_ignoring_case(bidder, lot.seller);
}
inline bool is_seller(const Bidder& bidder, const LotTerms& lot) {
  return is_seller(bidder.name, lot) || (bidder.person != 0 && bidder.person == people::id_in(lot.seller));
}

}  // namespace gavel::sale
