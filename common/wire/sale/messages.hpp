// A sale's commands, queries, responses and events. kind_ranges.hpp lists their numbers, which are never reused. Every
// time is entry time (PROTOCOL.md §3). The gateway authorizes each request, and sets `vouched` if the client is logged
// in as the bidder that the message names.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/sale/desk.hpp"
#include "common/wire/sale/ledger_messages.hpp"
#include "common/wire/sale/mail.hpp"
#include "common/wire/sale/obligations.hpp"
#include "common/wire/sale/parties.hpp"
#include "common/wire/sale/preparation.hpp"
#include "common/wire/sale/records.hpp"
#include "common/wire/sale/reopening.hpp"
#include "common/wire/sale/results.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::sale {

inline constexpr std::uint32_t kMaxPage = 256;
/// The page size for lots without their descriptions.
inline constexpr std::uint32_t kMaxList = 1'024;
/// The most bytes of a picture in one command.
inline constexpr std::size_t kPicturePiece = std::size_t{48} << 10U;
/// The topic of NewNotices. The only other events with a topic are those of the sale's chat room.
inline constexpr std::string_view kNoticesTopic = "notices";
/// The maximum length of a reason, in bytes.
inline constexpr std::size_t kMaxReason = 256;

/// The result of a command. The first values have the same numbers and meanings as in auction::Verdict.
enum class Verdict : std::uint8_t {
  accepted = 0,
  too_low = 1,
  below_increment = 2,
  not_open = 3,
  closed = 4,
  own_item = 5,
  wrong_currency = 6,
  unknown_sale = 7,
  limit_exceeded = 8,
  busy = 9,
  bad_name = 10,
  outbid = 11,  ///< The bid is recorded, but another bidder's maximum bid beats it.
  unknown_lot = 12,
  not_registered = 13,
  paused = 14,
  withdrawn = 15,
  far_above = 16,  ///< The bid is far above the minimum bid. To confirm it, resend it with Bid::meant.
  refused = 17     ///< The message gives the reason.
};
inline constexpr std::size_t kVerdicts = 18;
constexpr bool is_known(Verdict verdict) { return static_cast<std::size_t>(verdict) < kVerdicts; }
constexpr std::string_view words_for(Verdict verdict) {
  constexpr std::array<std::string_view, kVerdicts> kWords{"accepted",
                                                           "too low",
                                                           "below increment",
                                                           "not open",
                                                           "closed",
                                                           "own item",
                                                           "wrong currency",
                                                           "unknown sale",
                                                           "limit exceeded",
                                                           "busy",
                                                           "bad name",
                                                           "outbid at once",
                                                           "unknown lot",
                                                           "not registered",
                                                           "paused",
                                                           "withdrawn",
                                                           "far above the price",
                                                           "refused"};
  return kWords[static_cast<std::size_t>(verdict)];
}
constexpr bool is_recorded(Verdict verdict) { return verdict == Verdict::accepted || verdict == Verdict::outbid; }

// Commands.

/// Adds a lot, or corrects the one with that number.
struct PutLot {
  static constexpr std::uint64_t kKind = 500;
  static constexpr Level kSince = 2;
  LotTerms lot;
  std::string reason;                         ///< Required once the lot has opened or has bids.
  std::optional<std::uint64_t> edition = {};  ///< If set, the catalogue must still have this edition.
  /// The gateway sets this for a client of level 2, so that the lot keeps the fields that such a client cannot send.
  bool from_level_2 = false;
  SellerAccounts seller_accounts = {};
  GAVEL_FIELDS(lot, reason, edition, from_level_2, seller_accounts);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : has(level, Feature::party_ids) ? 5 : 4; }
};
/// Gives a lot that has no owner a seller, or the ownership `own` or `donated`. The reply is Done.
struct RecordOwner {
  static constexpr std::uint64_t kKind = 6495;
  static constexpr Level kSince = level_of(Feature::recorded_owners);
  std::string lot = {};
  std::string seller = {};
  Ownership ownership = Ownership::consigned;
  SellerAccounts seller_accounts = {};
  GAVEL_FIELDS(lot, seller, ownership, seller_accounts);
};
/// The fields of a BidderEntry that an edit was made from.
struct SeenPaddle {
  Paddle paddle = 0;
  std::string name = {};
  Amount limit = 0;
  GAVEL_FIELDS(paddle, name, limit);
  bool operator==(const SeenPaddle&) const = default;
};
/// Staff register a bidder, or change an existing registration.
struct Register {
  static constexpr std::uint64_t kKind = 501;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::optional<Amount> limit = {};  ///< 0 selects the default limit. If absent, the limit is unchanged.
  Money cover = {};                  ///< The bidding limit of the bidder's account, or 0 for none.
  /// If true, an account with the same name may not use this paddle. If absent, the setting is unchanged.
  std::optional<bool> without_account = {};
  std::uint64_t person = 0;  ///< If this person has a paddle under another name, the paddle gets the name `bidder`.
  Paddle paddle = 0;         ///< 0 keeps the bidder's paddle, or assigns the lowest free one.
  Identified identified = {};
  std::optional<SeenPaddle> seen = {};  ///< If set, the command fails unless the paddle is unchanged.
  GAVEL_FIELDS(bidder, limit, cover, without_account, person, paddle, identified, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::checked_edits)) return 8;
    return level < 3 ? 4 : has(level, Feature::party_ids) ? 7 : 6;
  }
};
/// A batch of up to kMaxPage rows (see requests/batches.hpp). The reply is Done, and `remaining` counts the rows that
/// were not applied.
struct RegisterBidders {
  static constexpr std::uint64_t kKind = 6490;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<Register> rows = {};
  GAVEL_FIELDS(rows);
};
/// Schedules the planned lots. All open at `start`, or now if it is 0. They close in the order of their numbers, the
/// first at `end` and the others at intervals of `every`. Without a closing time, the clerk sells them live.
struct Schedule {
  static constexpr std::uint64_t kKind = 502;
  static constexpr Level kSince = 2;
  WallTime start;
  WallTime end;
  Duration every{};
  Duration length{};  ///< If not 0, it replaces `end` with the start plus this duration.
  GAVEL_FIELDS(start, end, every, length);
};
/// Before a lot opens, it accepts only maximum bids, and only in an English auction.
struct Bid {
  static constexpr std::uint64_t kKind = 503;
  static constexpr bool kHot = true;
  static constexpr Level kSince = 2;
  std::string lot;
  std::string bidder;  ///< Empty for a floor bid. The clerk then enters the paddle at the hammer.
  Money amount;
  bool maximum = false;
  bool meant = false;  ///< Confirms an amount that is far above the minimum bid.
  Via via = Via::online;
  Money cover = {};  ///< The account's bidding limit, or 0 for none. The gateway sets it.
  bool vouched = false;
  bool by_clerk = false;     ///< The gateway sets it, so that the bidding limit reveals no sealed bid to a clerk.
  std::string lot_id = {};   ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  bool cover_known = false;  ///< The gateway has looked up `cover` for a bid that staff enter.
  Trust trust = Trust::full;
  bool from_web = false;  ///< The bidder sent it through a web server. The gateway sets it.
  GAVEL_FIELDS(lot, bidder, amount, maximum, meant, via, cover, vouched, by_clerk, lot_id, cover_known, trust,
               from_web);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::web_outages)) return 13;
    if (has(level, Feature::cluster_rules)) return 11;
    if (has(level, Feature::checked_edits)) return 10;
    return has(level, Feature::party_ids) ? 9 : 8;
  }
};
enum class Action : std::uint8_t {
  pause = 0,
  resume = 1,
  end = 2,
  withdraw = 3,
  reopen = 4,     ///< The lot closes at `until`. If that is 0, the clerk sells it live.
  offer_next = 5  ///< Offers the lot to the next bidder at their highest bid. The offer expires at `until`.
};
constexpr bool is_known(Action action) { return action <= Action::offer_next; }
/// Staff change the state of a lot or of the sale. The reason is public.
struct Intervene {
  static constexpr std::uint64_t kKind = 504;
  static constexpr Level kSince = 2;
  std::string lot;  ///< Empty for the whole sale, which can only be paused, resumed or ended.
  Action action = Action::pause;
  WallTime until;
  std::string reason;
  std::string lot_id = {};  ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  bool timed_only = false;  ///< Ending the sale then ends only the lots that have a closing time.
  /// If set, Action::resume fails unless the pause began at this time (see DeskView). It then never undoes a hammer.
  std::optional<WallTime> paused = {};
  GAVEL_FIELDS(lot, action, until, reason, lot_id, timed_only, paused);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::seen_results)) return 7;
    if (has(level, Feature::gala_corrections)) return 6;
    return has(level, Feature::checked_edits) ? 5 : 4;
  }
};
/// Recalculates the lot as if the bid had never been placed.
struct VoidBid {
  static constexpr std::uint64_t kKind = 505;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t ordinal = 0;
  std::string reason;
  GAVEL_FIELDS(lot, ordinal, reason);
};
/// A bidder accepts or declines a second-chance offer.
struct Respond {
  static constexpr std::uint64_t kKind = 506;
  static constexpr Level kSince = 2;
  std::string lot;
  std::string bidder;
  bool takes = false;
  bool vouched = false;
  Trust trust = Trust::full;
  GAVEL_FIELDS(lot, bidder, takes, vouched, trust);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::reserved_names) ? 5 : 4; }
};
enum class Call : std::uint8_t {
  here = 0,    ///< The clerk's heartbeat (see Terms::patience).
  next = 1,    ///< Opens `lot`, or the next planned lot if `lot` is empty.
  ask = 2,     ///< Sets the minimum for the next bid to `amount`, overriding the bid increments.
  going = 3,   ///< Calls "going once", and then "going twice".
  hammer = 4,  ///< Sells the lot. `paddle` names the buyer if the high bid came from the floor.
  pass = 5,    ///< Ends the lot unsold, regardless of its bids.
  undo = 6     ///< Undoes the latest step of a clerk (see StepKind).
};
constexpr bool is_known(Call call) { return call <= Call::undo; }
/// An action of the clerk in a live sale.
struct Desk {
  static constexpr std::uint64_t kKind = 507;
  static constexpr Level kSince = 2;
  Call call = Call::here;
  std::string lot;
  Amount amount = 0;
  Paddle paddle = 0;
  /// If set, the lot must show this many bids and the price `amount`, so that the clerk never acts on an unseen bid.
  std::optional<std::uint64_t> bids = {};
  bool by_clerk = false;                      ///< As in Bid.
  std::optional<std::uint64_t> leading = {};  ///< If set, this must still be the high bid (see DeskView).
  std::string step = {};                      ///< If set, Call::undo fails unless it would reverse this ClerkStep.
  /// If set, an admin's Call::hammer lowers an unmet reserve to the price, for this public reason.
  std::string below_reserve = {};
  std::optional<std::uint32_t> calls = {};  ///< If set, Call::going fails unless the lot has had this many calls.
  GAVEL_FIELDS(call, lot, amount, paddle, bids, by_clerk, leading, step, below_reserve, calls);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::seen_results)) return 10;
    if (has(level, Feature::named_steps)) return 9;
    return has(level, Feature::party_ids) ? 6 : 5;
  }
};
/// The leader proposes this at a deadline. Every command first processes the lots that are due, so a Tick itself only
/// expires presence in the chat room.
struct Tick {
  static constexpr std::uint64_t kKind = 508;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
/// The sale's ID, secret and endorsement never change. This command cannot change the currency once the sale has lots
/// or bidders, or the bid increments once it has bids.
struct SetTerms {
  static constexpr std::uint64_t kKind = 509;
  static constexpr Level kSince = 2;
  Terms terms;
  std::uint32_t revision = 0;  ///< The revision that was edited. It must still be the current one.
  std::string reason;          ///< Required once the sale has bids.
  bool from_level_2 = false;   ///< As in PutLot.
  /// An older client cannot send Terms::tax_tenths. So while `tax` stays the same, 0 applies only with this flag.
  bool clears_tax_tenths = false;
  GAVEL_FIELDS(terms, revision, reason, from_level_2, clears_tax_tenths);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::ledger_corrections) ? 5 : level < 3 ? 3 : 4;
  }
};
/// One part of a catalogue import. The last part applies all of them atomically. Part 0 cancels any import that is in
/// progress.
struct Import {
  static constexpr std::uint64_t kKind = 510;
  static constexpr Level kSince = 2;
  std::uint64_t token = 0;  ///< Identifies the import that this part belongs to.
  std::uint32_t part = 0;   ///< Parts are numbered from 0, and must arrive in order.
  std::vector<LotTerms> lots;
  bool last = false;
  std::uint64_t edition = 0;  ///< The catalogue must still have this edition when the last part arrives.
  std::string reason;         ///< Required to change lots that have opened or have bids.
  bool from_level_2 = false;  ///< As in PutLot.
  SellerAccounts seller_accounts = {};
  bool copies_sale = false;  ///< The gateway sets it when a web server of level 3 copies another sale's unsold lots.
  GAVEL_FIELDS(token, part, lots, last, edition, reason, from_level_2, seller_accounts, copies_sale);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 6 : has(level, Feature::party_ids) ? 9 : 7; }
};
/// Uploads a piece of a picture. The next change to the catalogue deletes the picture unless a lot uses it.
struct PutPicture {
  static constexpr std::uint64_t kKind = 511;
  static constexpr Level kSince = 2;
  Bytes hash;
  std::uint32_t size = 0;
  std::uint32_t offset = 0;
  Bytes piece;
  GAVEL_FIELDS(hash, size, offset, piece);
};
/// A bidder accepts the terms, and gets the lowest free paddle unless they already have one.
struct Enrol {
  static constexpr std::uint64_t kKind = 512;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::uint32_t revision = 0;  ///< The revision of the terms that the bidder has read.
  Money cover = {};            ///< The account's bidding limit, or 0 for none. The gateway sets it.
  bool vouched = false;
  std::uint64_t person = 0;  ///< The account's person, which the gateway fills in.
  Identified identified = {};
  Trust trust = Trust::full;
  bool from_web = false;  ///< As in Bid.
  GAVEL_FIELDS(bidder, revision, cover, vouched, person, identified, trust, from_web);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::web_outages)) return 8;
    return level < 3 ? 4 : has(level, Feature::party_ids) ? 6 : 5;
  }
};
/// Issues invoices for sold lots that are not billed yet, and credit notes for billed results that have changed.
struct IssueInvoices {
  static constexpr std::uint64_t kKind = 513;
  static constexpr Level kSince = 2;
  std::string bidder;  ///< Empty for all bidders.
  /// Issues at most this many documents, so that a client can show progress. 0: all.
  std::uint32_t limit = 0;
  /// Also replaces the invoices whose rates, or whose lots' ownership, differ from the current ones.
  bool reissue = false;
  /// The buyer is about to pay, so the invoice's e-mail waits for the payment.
  bool at_desk = false;
  GAVEL_FIELDS(bidder, limit, reissue, at_desk);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::customer_balances)) return 4;
    return has(level, Feature::ledger_corrections) ? 3 : level < 3 ? 1 : 2;
  }
};
/// Records a payment or a refund that was made by bank transfer or in cash.
struct EnterPayment {
  static constexpr std::uint64_t kKind = 514;
  static constexpr Level kSince = 2;
  std::uint32_t invoice = 0;
  Amount amount = 0;  ///< 0 means the balance due, or the overpaid amount for a refund.
  bool refund = false;
  Method method = Method::bank;
  std::string reference;  ///< An invoice refuses a second payment with the same reference.
  GAVEL_FIELDS(invoice, amount, refund, method, reference);
};
/// Charges an invoice's balance due through the payment service.
struct Pay {
  static constexpr std::uint64_t kKind = 515;
  static constexpr Level kSince = 2;
  std::uint32_t invoice = 0;
  std::string bidder;
  bool vouched = false;
  Trust trust = Trust::full;
  GAVEL_FIELDS(invoice, bidder, vouched, trust);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::reserved_names) ? 4 : 3; }
};
/// The leader records the payment service's response.
struct Charged {
  static constexpr std::uint64_t kKind = 516;
  static constexpr Level kSince = 2;
  std::string key;
  PaymentState outcome = PaymentState::made;  ///< A charge is `made` or `declined`. A refund is `cancelled`.
  std::string reason = {};                    ///< Why the charge was declined.
  GAVEL_FIELDS(key, outcome, reason);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 2 : 3; }
};
/// Makes the sale read-only.
struct Archive {
  static constexpr std::uint64_t kKind = 517;
  static constexpr Level kSince = 2;
  bool unsettled = false;  ///< Archives the sale even if some lots are unbilled or unpaid.
  /// The ledger has charges or pledges for the sale, so it decides even if the sale has no invoices. Nodes set this.
  bool has_charges = false;
  bool is_automatic = false;  ///< No user reads a warning, so sold lots without a seller keep the sale open.
  GAVEL_FIELDS(unsettled, has_charges, is_automatic);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::cluster_rules) ? 3 : 1; }
};
/// Replaces a lot's photographs, or adds to them.
struct SetPhotos {
  static constexpr std::uint64_t kKind = 6000;
  static constexpr Level kSince = 3;
  std::string lot = {};
  Photos photos = {};
  bool append = false;                        ///< Adds those that the lot does not have yet, after the others.
  std::string reason = {};                    ///< Required to remove a photograph from a lot that is open or has bids.
  std::vector<files::Receipt> receipts = {};  ///< For each file that is new here.
  /// If not empty, only these photographs remain afterwards, in this order. Use it with `append`.
  std::vector<PhotoRef> order = {};
  std::string lot_id = {};  ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  std::optional<std::vector<PhotoRef>> seen = {};  ///< If set, the command fails unless the lot still has these.
  GAVEL_FIELDS(lot, photos, append, reason, receipts, order, lot_id, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::checked_edits)) return 8;
    return has(level, Feature::large_catalogues) ? 6 : 5;
  }
};
/// Changes the fields that are given. An empty text clears its field.
struct SetPresentation {
  static constexpr std::uint64_t kKind = 6001;
  static constexpr Level kSince = 3;
  std::optional<std::string> description = {};
  std::optional<std::string> video = {};
  std::optional<Photo> cover = {};
  bool remove_cover = false;
  std::vector<files::Receipt> receipts = {};  ///< For each file that is new here.
  std::optional<std::string> viewing = {};
  std::optional<std::string> collection = {};
  std::optional<Presentation> seen = {};  ///< If set, the command fails unless this is still the presentation.
  GAVEL_FIELDS(description, video, cover, remove_cover, receipts, viewing, collection, seen);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::checked_edits)) return 8;
    return has(level, Feature::sale_preparation) ? 7 : 5;
  }
};
using Command =
    std::variant<PutLot, Register, Schedule, Bid, Intervene, VoidBid, Respond, Desk, Tick, SetTerms, Import, PutPicture,
                 Enrol, IssueInvoices, EnterPayment, Pay, Charged, Archive, SetPhotos, SetPresentation, MailQueued,
                 IssueSettlements, PassResults, RequestFinished, InvoicesMoved, KeepDocuments, CancelSale, ConfirmParty,
                 FollowPeople, RecordParties, KnockDown, EnterResults, BlockBidder, EditLots, Reschedule,
                 ScheduleAnnounced, SetCurrency, ReopenLots, RegisterBidders, RecordOwner>;

// Replies to commands.

struct Refused {
  static constexpr std::uint64_t kKind = 525;
  static constexpr Level kSince = 2;
  std::string message;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(message, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 2 : 1; }
};
struct BidReply {
  static constexpr std::uint64_t kKind = 526;
  static constexpr bool kHot = true;
  static constexpr Level kSince = 2;
  Verdict verdict = Verdict::accepted;
  /// The log index at which the bid was decided.
  Slot slot;
  /// The bid's number within the lot, or 0 if it was not recorded.
  std::uint64_t ordinal = 0;
  /// The lot after the bid. Absent if the lot does not exist.
  std::optional<LotView> lot;
  std::string message;
  /// The lot's hash chain after this bid, as evidence (common/house/sale/proof.hpp). Empty if the bid was not recorded.
  Bytes chain;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(verdict, slot, ordinal, lot, message, chain, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 7 : 6; }
};
struct Done {
  static constexpr std::uint64_t kKind = 527;
  static constexpr Level kSince = 2;
  Verdict verdict = Verdict::accepted;
  std::string message;
  std::optional<LotView> lot;
  Paddle paddle = 0;
  /// After IssueInvoices, the number of the first new invoice, or 0 if there is none. After IssueSettlements, the
  /// ledger's ID of the first new settlement.
  std::uint32_t invoice = 0;
  std::uint32_t remaining = 0;  ///< How many documents the command's limit has left for a later command.
  std::string code = {};        ///< See refusal_code.hpp.
  wire::Doubts doubts = {};
  GAVEL_FIELDS(verdict, message, lot, paddle, invoice, remaining, code, doubts);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 8 : level < 3 ? 5 : has(level, Feature::refusal_codes) ? 7 : 6;
  }
};
using Reply = std::variant<Refused, BidReply, Done, Deferred, PeopleFollowed>;

// Events.

/// A lot has changed.
struct LotNews {
  static constexpr std::uint64_t kKind = 530;
  static constexpr bool kHot = true;
  static constexpr Level kSince = 2;
  LotView lot;
  std::optional<Note> note;
  GAVEL_FIELDS(lot, note);
};
/// The sale or many of its lots have changed, so a client that shows them must reload them.
struct SaleNews {
  static constexpr std::uint64_t kKind = 531;
  static constexpr Level kSince = 2;
  Note note;
  GAVEL_FIELDS(note);
};
/// AskNotices has new notices for at least one bidder. It is sent at most once for each log index.
struct NewNotices {
  static constexpr std::uint64_t kKind = 532;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
using Event = std::variant<LotNews, SaleNews, NewNotices>;

// Queries.

struct AskSale {
  static constexpr std::uint64_t kKind = 535;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
/// Lists up to kMaxList lots that follow the number `after`, sorted by number and without descriptions.
struct AskLots {
  static constexpr std::uint64_t kKind = 536;
  static constexpr Level kSince = 2;
  std::string after;
  std::uint32_t limit = kMaxList;
  GAVEL_FIELDS(after, limit);
};
/// The bid history. The public sees each bid at the price that it produced. The house sees the real amounts of all
/// bids once the lot has ended, and so does the public under full disclosure.
struct AskBids {
  static constexpr std::uint64_t kKind = 537;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t from = 1;
  std::uint32_t limit = kMaxPage;
  GAVEL_FIELDS(lot, from, limit);
};
struct AskStory {
  static constexpr std::uint64_t kKind = 538;
  static constexpr Level kSince = 2;
  std::string lot;
  GAVEL_FIELDS(lot);
};
struct AskPicture {
  static constexpr std::uint64_t kKind = 539;
  static constexpr Level kSince = 2;
  Bytes hash;
  GAVEL_FIELDS(hash);
};
/// Lists up to kMaxPage lots that the bidder has bid on. `from` is a zero-based position in the order in which lots
/// were added. Only the bidder and staff may send this query and the next three.
struct AskMine {
  static constexpr std::uint64_t kKind = 540;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::uint32_t from = 0;
  bool vouched = false;
  std::vector<std::string> lots = {};  ///< If not empty, only the lots with these numbers.
  GAVEL_FIELDS(bidder, from, vouched, lots);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::large_catalogues) ? 4 : 3; }
};
struct AskNotices {
  static constexpr std::uint64_t kKind = 541;
  static constexpr Level kSince = 2;
  std::string bidder;  ///< Empty for all bidders.
  std::uint64_t after = 0;
  bool vouched = false;
  GAVEL_FIELDS(bidder, after, vouched);
};
struct AskInvoices {
  static constexpr std::uint64_t kKind = 542;
  static constexpr Level kSince = 2;
  std::string bidder;  ///< Empty for all bidders.
  std::uint32_t from = 1;
  bool vouched = false;
  GAVEL_FIELDS(bidder, from, vouched);
};
/// While the bid is sealed, the query requires `chain` or `vouched`.
struct AskReceipt {
  static constexpr std::uint64_t kKind = 543;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t ordinal = 0;  ///< 0 selects the bidder's last bid.
  std::string bidder;
  Bytes chain;  ///< The value of BidReply::chain.
  bool vouched = false;
  GAVEL_FIELDS(lot, ordinal, bidder, chain, vouched);
};
/// Lists up to kMaxPage bidders, starting at the paddle `from`. Only staff may send this query and the next two.
struct AskBidders {
  static constexpr std::uint64_t kKind = 544;
  static constexpr Level kSince = 2;
  Paddle from = 1;
  GAVEL_FIELDS(from);
};
/// Lists up to kMaxPage lots that follow `lot`, with their private terms. With `alone`, it returns only `lot`.
struct AskCatalogue {
  static constexpr std::uint64_t kKind = 545;
  static constexpr Level kSince = 2;
  std::string lot;
  bool alone = false;
  GAVEL_FIELDS(lot, alone);
};
/// Lists a lot's bids, including maximum bids. Bids that are still sealed have the amount 0.
struct AskBook {
  static constexpr std::uint64_t kKind = 546;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t from = 1;
  GAVEL_FIELDS(lot, from);
};
/// For anyone, once the lot has ended: the value of its hash chain after one bid, to compare with a receipt.
struct AskChain {
  static constexpr std::uint64_t kKind = 547;
  static constexpr Level kSince = 3;
  std::string lot;
  std::uint64_t ordinal = 0;
  GAVEL_FIELDS(lot, ordinal);
};
/// As AskLots, but with descriptions and condition reports. Pages vary in length, and the last one is empty.
struct AskDescribedLots {
  static constexpr std::uint64_t kKind = 6010;
  static constexpr Level kSince = 3;
  std::string after = {};
  GAVEL_FIELDS(after);
};
/// As AskLots, for the first kMaxList of these numbers, in their order. Unknown numbers are left out.
struct AskListedLots {
  static constexpr std::uint64_t kKind = 6011;
  static constexpr Level kSince = 3;
  std::vector<std::string> lots = {};
  GAVEL_FIELDS(lots);
};
/// Finds the sale's cover, or a photograph of one of its lots, by Photo::hash or by the hash of one of its files.
struct AskPhoto {
  static constexpr std::uint64_t kKind = 6012;
  static constexpr Level kSince = 3;
  Bytes hash = {};
  GAVEL_FIELDS(hash);
};
/// Where a page of a sale's bids begins. Lots are sorted by number, and the default is the start of the sale.
struct BidPosition {
  std::string lot = {};
  std::uint64_t ordinal = 1;
  GAVEL_FIELDS(lot, ordinal);
};
/// AskStory and AskBids for every lot. A lot has no bids here unless the client may see their real amounts.
struct AskAuditPage {
  static constexpr std::uint64_t kKind = 6470;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  BidPosition from = {};
  GAVEL_FIELDS(from);
};
/// AskBook for every lot that has bids.
struct AskBookPage {
  static constexpr std::uint64_t kKind = 6471;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  BidPosition from = {};
  bool skips_ended = false;  ///< Leaves out the lots that have ended.
  GAVEL_FIELDS(from, skips_ended);
};
/// Wraps a query with the client's permissions. Only a gateway creates one, for each query of a client. A sale treats
/// an unwrapped query as a public one at level 2.
struct Query {
  static constexpr std::uint64_t kKind = 548;
  static constexpr Level kSince = 3;
  Bytes question;
  Level level = kLevel;  ///< The feature level that the client can read.
  bool house = false;    ///< The client may see the sale's secrets.
  /// An older client is auditing a lot. It would mistake what it cannot see for tampering.
  bool released_audit = false;
  bool clerk = false;                        ///< The client has the role clerk.
  std::optional<AccountLinks> account = {};  ///< The client's login, if the sale is archived.
  Trust trust = Trust::full;
  GAVEL_FIELDS(question, level, house, released_audit, clerk, account, trust);
  static constexpr std::size_t fields_at(Level at) {
    if (has(at, Feature::reserved_names)) return 7;
    return has(at, Feature::stored_archives) ? 6 : 5;
  }
};
using Question = std::variant<AskSale, AskLots, AskBids, AskStory, AskPicture, AskMine, AskNotices, AskInvoices,
                              AskReceipt, AskBidders, AskCatalogue, AskBook, AskChain, Query, AskDescribedLots,
                              AskListedLots, AskPhoto, AskObligations, AskMailLots, AskOutcome, AskArchivedDocuments,
                              AskParties, AskReopenable, AskReopened, AskDesk, AskAuditPage, AskBookPage>;

// Responses to queries.

struct SaleView {
  static constexpr std::uint64_t kKind = 555;
  static constexpr Level kSince = 2;
  Terms terms;                 ///< Without the secret. Only the house sees the commission.
  std::uint32_t revision = 0;  ///< Increases with each change to the terms.
  std::uint64_t edition = 0;   ///< Increases with each change to the catalogue.
  Bytes signer;                ///< The public key that verifies the sale's receipts.
  WallTime start;              ///< 0 until the sale is scheduled.
  WallTime paused;             ///< When the pause began, or 0 if the sale is not paused.
  WallTime archived;
  std::vector<std::uint32_t> lots;  ///< The number of lots in each State.
  std::uint64_t bidders = 0;
  Amount hammer = 0;          ///< The total hammer price of the sold lots.
  std::string live;           ///< The lot on the clerk's desk.
  std::uint64_t notices = 0;  ///< The number of the latest notice.
  std::vector<Note> notes;
  std::vector<Restore> restores = {};
  Presentation presentation = {};
  // The earliest and the latest end of the lots that have not ended, or else of all lots. 0: no lot has an end.
  WallTime first_end = {};
  WallTime last_end = {};
  WallTime closed = {};        ///< When the last lot really closed. 0 until all lots have ended.
  bool held = false;           ///< After a restore or a recovery, lots wait for staff to release them.
  std::string last_live = {};  ///< The lot that a clerk sold or passed last.
  GAVEL_FIELDS(terms, revision, edition, signer, start, paused, archived, lots, bidders, hammer, live, notices, notes,
               restores, presentation, first_end, last_end, closed, held, last_live);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::named_steps)) return 20;
    return level < 3 ? 13 : has(level, Feature::sale_day) ? 19 : 17;
  }
};
struct Lots {
  static constexpr std::uint64_t kKind = 556;
  static constexpr Level kSince = 2;
  std::uint64_t total = 0;
  std::vector<LotEntry> lots;
  GAVEL_FIELDS(total, lots);
};
/// A lot's audit trail, without its bids. Once the lot has ended, staff also get its reserve and the keys of its proof,
/// and so does the public under full disclosure.
struct Story {
  static constexpr std::uint64_t kKind = 557;
  static constexpr Level kSince = 2;
  std::string number;
  std::vector<Note> notes;
  std::optional<Outcome> outcome;
  std::vector<Bytes> keys;  ///< One key for the first opening, and one for each reopening.
  Bytes chain;
  LotEntry lot = {};
  GAVEL_FIELDS(number, notes, outcome, keys, chain, lot);
};
struct Bids {
  static constexpr std::uint64_t kKind = 558;
  static constexpr Level kSince = 2;
  std::vector<Offer> bids;
  std::vector<std::uint64_t> voided;  ///< The numbers of the voided bids on this page.
  std::uint64_t next = 0;             ///< The start of the next page, or 0 on the last page.
  /// Each amount is the price that the bid produced, or 0 where even that is private. It is not what was bid.
  bool at_prices = false;
  std::vector<std::uint64_t> outbid = {};  ///< With `at_prices`: the bids that an earlier maximum bid beat at once.
  GAVEL_FIELDS(bids, voided, next, at_prices, outbid);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 5; }
};
struct LotOnPage {
  std::string number = {};
  std::optional<Story> story = {};  ///< Only in an audit, on the lot's first page.
  Bids bids = {};                   ///< Its `next` is 0.
  GAVEL_FIELDS(number, story, bids);
};
/// The bids of the last lot may continue on the next page.
struct BidPage {
  static constexpr std::uint64_t kKind = 6472;
  static constexpr Level kSince = level_of(Feature::paged_bids);
  std::vector<LotOnPage> lots = {};
  std::optional<BidPosition> next = {};
  GAVEL_FIELDS(lots, next);
};
struct Mine {
  static constexpr std::uint64_t kKind = 559;
  static constexpr Level kSince = 2;
  Paddle paddle = 0;     ///< 0 if the bidder is not registered.
  Amount limit = 0;      ///< 0 means no limit.
  Amount committed = 0;  ///< How much of the limit is in use, without sealed bids that the client may not see.
  std::vector<MyLot> lots;
  std::optional<std::uint32_t> next;       ///< The start of the next page, if there is one.
  std::vector<Paddle> other_paddles = {};  ///< Of the same person. The limit and the lots cover them too.
  GAVEL_FIELDS(paddle, limit, committed, lots, next, other_paddles);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::person_bids) ? 6 : 5; }
};
struct Bidders {
  static constexpr std::uint64_t kKind = 560;
  static constexpr Level kSince = 2;
  std::uint64_t total = 0;
  std::vector<BidderEntry> bidders;
  GAVEL_FIELDS(total, bidders);
};
struct Catalogue {
  static constexpr std::uint64_t kKind = 561;
  static constexpr Level kSince = 2;
  std::vector<LotEntry> lots;
  /// One for each lot. A lot keeps its ID when it is edited or renumbered, and no other lot of the sale gets it.
  std::vector<std::string> ids = {};
  /// The numbers of those lots that have a closing time, or had one when they ended. An older node omits the list.
  std::optional<std::vector<std::string>> timed = {};
  GAVEL_FIELDS(lots, ids, timed);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::gala_corrections)) return 3;
    return has(level, Feature::checked_edits) ? 2 : 1;
  }
};
struct Picture {
  static constexpr std::uint64_t kKind = 562;
  static constexpr Level kSince = 2;
  Bytes bytes;
  GAVEL_FIELDS(bytes);
};
struct Notices {
  static constexpr std::uint64_t kKind = 563;
  static constexpr Level kSince = 2;
  std::vector<Notice> notices;
  std::uint64_t missed = 0;  ///< How many notices in the requested range, for any bidder, have been discarded.
  std::uint64_t upto = 0;    ///< The value of AskNotices::after for the next query.
  bool more = false;         ///< Another page is already available.
  Paddle paddle = 0;         ///< 0 if the bidder is not registered.
  GAVEL_FIELDS(notices, missed, upto, more, paddle);
};
struct Invoices {
  static constexpr std::uint64_t kKind = 564;
  static constexpr Level kSince = 2;
  std::vector<Invoice> invoices;
  std::uint32_t next = 0;  ///< The start of the next page, or 0 on the last page.
  GAVEL_FIELDS(invoices, next);
};
/// A signed statement that the sale has recorded a bid (common/house/sale/receipt.hpp).
struct Receipt {
  static constexpr std::uint64_t kKind = 565;
  static constexpr Level kSince = 2;
  std::string sale;
  std::string lot;
  std::string bidder;
  std::string currency;
  Offer bid;
  Bytes chain;  ///< The lot's hash chain after this bid.
  Bytes signer;
  Bytes endorsement;     ///< See Terms::endorsement.
  Bytes signature = {};  ///< Covers all other fields.
  GAVEL_FIELDS(sale, lot, bidder, currency, bid, chain, signer, endorsement, signature);
};
struct Chain {
  static constexpr std::uint64_t kKind = 566;
  static constexpr Level kSince = 3;
  Bytes value;
  GAVEL_FIELDS(value);
};
struct PhotoFound {
  static constexpr std::uint64_t kKind = 6020;
  static constexpr Level kSince = 3;
  Photo photo = {};
  GAVEL_FIELDS(photo);
};
using Answer = std::variant<Refused, SaleView, Lots, Story, Bids, Mine, Bidders, Catalogue, Picture, Notices, Invoices,
                            Receipt, Chain, PhotoFound, Obligations, RequestOutcome, InLedger, ArchivedDocuments,
                            Parties, Reopenable, Reopened, DeskView, BidPage>;

}  // namespace gavel::sale

GAVEL_SERVICE_CODECS(extern, sale);
