// A sale's messages: what bidders, the house and the clerk may command and ask of it, what it answers, and what it
// tells those who watch. kind_ranges.hpp lists their numbers, which are never reused. Every time is entry time
// (PROTOCOL.md §3). Who may send a command for whom is for the gateway to know. It sets `vouched` where the bidder that
// a message names is who is logged in.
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
#include "common/wire/sale/ledger_messages.hpp"
#include "common/wire/sale/mail.hpp"
#include "common/wire/sale/obligations.hpp"
#include "common/wire/sale/parties.hpp"
#include "common/wire/sale/preparation.hpp"
#include "common/wire/sale/records.hpp"
#include "common/wire/sale/reopening.hpp"
#include "common/wire/sale/results.hpp"

namespace gavel::sale {

inline constexpr std::uint32_t kMaxPage = 256;
/// Of lots without their descriptions.
inline constexpr std::uint32_t kMaxList = 1'024;
/// Of a picture, in one command.
inline constexpr std::size_t kPicturePiece = std::size_t{48} << 10U;
/// The topic of NewNotices; all other events but those of its room have none.
inline constexpr std::string_view kNoticesTopic = "notices";
/// Longest reason that the house gives, in bytes.
inline constexpr std::size_t kMaxReason = 256;

/// What became of a command. The first ones have the numbers and meanings of auction::Verdict.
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
  outbid = 11,  ///< valid and recorded, but somebody's maximum is higher
  unknown_lot = 12,
  not_registered = 13,
  paused = 14,
  withdrawn = 15,
  far_above = 16,  ///< much more than would be enough: to be said again as meant
  refused = 17     ///< the message says why
};
inline constexpr std::size_t kVerdicts = 18;
constexpr bool is_known(Verdict verdict) { return static_cast<std::size_t>(verdict) < kVerdicts; }
/// For a person to read.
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
  std::string reason;                         ///< needed once it is open or has bids
  std::optional<std::uint64_t> edition = {};  ///< of the catalogue that it was made from
  /// The gateway sets this for a client of level 2, so that the lot keeps the fields that such a client cannot send.
  bool from_level_2 = false;
  SellerAccounts seller_accounts = {};
  GAVEL_FIELDS(lot, reason, edition, from_level_2, seller_accounts);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : has(level, Feature::party_ids) ? 5 : 4; }
};
/// The fields of a BidderEntry that an edit was made from.
struct SeenPaddle {
  Paddle paddle = 0;
  std::string name = {};
  Amount limit = 0;
  GAVEL_FIELDS(paddle, name, limit);
  bool operator==(const SeenPaddle&) const = default;
};
/// The house gives somebody the next paddle, or another limit to who has one.
struct Register {
  static constexpr std::uint64_t kKind = 501;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::optional<Amount> limit = {};  ///< 0: the usual one; nothing: as it is
  Money cover = {};                  ///< the limit of the bidder's account; 0: none
  /// Whoever logs in under that name is somebody else; nothing: as it is.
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
/// When the lots that are still planned open and end: all open at `start` (0: now); the first ends at `end`, in the
/// order of their numbers each `every` later than the one before. Without `end` they wait for the clerk.
struct Schedule {
  static constexpr std::uint64_t kKind = 502;
  static constexpr Level kSince = 2;
  WallTime start;
  WallTime end;
  Duration every{};
  Duration length{};  ///< instead of `end`
  GAVEL_FIELDS(start, end, every, length);
};
/// Before a lot opens it takes maxima, and sealed bids not yet.
struct Bid {
  static constexpr std::uint64_t kKind = 503;
  static constexpr bool kHot = true;
  static constexpr Level kSince = 2;
  std::string lot;
  std::string bidder;  ///< empty: somebody on the floor, whose paddle is asked at the hammer
  Money amount;
  bool maximum = false;
  bool meant = false;  ///< even if it is far above the price
  Via via = Via::online;
  Money cover = {};  ///< the limit of the bidder's account, as the gateway says; 0: none
  bool vouched = false;
  bool by_clerk = false;     ///< The gateway sets it, so that the bidding limit reveals no sealed bid to a clerk.
  std::string lot_id = {};   ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  bool cover_known = false;  ///< The gateway has looked up `cover` for a bid that staff enter.
  GAVEL_FIELDS(lot, bidder, amount, maximum, meant, via, cover, vouched, by_clerk, lot_id, cover_known);
  static constexpr std::size_t fields_at(Level level) {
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
  reopen = 4,     ///< until `until`; without: it waits for the hammer
  offer_next = 5  ///< to the next bidder, at that bidder's own highest bid, until `until`
};
constexpr bool is_known(Action action) { return action <= Action::offer_next; }
/// The house steps in, with a reason that everybody sees.
struct Intervene {
  static constexpr std::uint64_t kKind = 504;
  static constexpr Level kSince = 2;
  std::string lot;  ///< empty: the whole sale, which can be paused, resumed and ended
  Action action = Action::pause;
  WallTime until;
  std::string reason;
  std::string lot_id = {};  ///< If set, the command fails unless `lot` has this ID (see Catalogue).
  bool timed_only = false;  ///< Ending the sale then ends only the lots that have a closing time.
  GAVEL_FIELDS(lot, action, until, reason, lot_id, timed_only);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::gala_corrections)) return 6;
    return has(level, Feature::checked_edits) ? 5 : 4;
  }
};
/// The lot is reckoned anew as if the bid had never been.
struct VoidBid {
  static constexpr std::uint64_t kKind = 505;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t ordinal = 0;
  std::string reason;
  GAVEL_FIELDS(lot, ordinal, reason);
};
/// Of a bidder to whom a lot was offered.
struct Respond {
  static constexpr std::uint64_t kKind = 506;
  static constexpr Level kSince = 2;
  std::string lot;
  std::string bidder;
  bool takes = false;
  bool vouched = false;
  GAVEL_FIELDS(lot, bidder, takes, vouched);
};
enum class Call : std::uint8_t {
  here = 0,    ///< a sign that the clerk is there
  next = 1,    ///< opens `lot`, or the next one that is planned
  ask = 2,     ///< the next bid is to be `amount` at least, instead of what the steps say
  going = 3,   ///< once, then twice
  hammer = 4,  ///< sold, to `paddle` if the leading bid came from the floor
  pass = 5,    ///< not sold, whatever was bid
  undo = 6     ///< the last call but for signs and asking, or the last bid from the floor
};
constexpr bool is_known(Call call) { return call <= Call::undo; }
/// What the clerk of a live sale does.
struct Desk {
  static constexpr std::uint64_t kKind = 507;
  static constexpr Level kSince = 2;
  Call call = Call::here;
  std::string lot;
  Amount amount = 0;
  Paddle paddle = 0;
  /// The call is made only if the lot shows so many bids, and the price `amount`: the clerk has seen how it stands.
  std::optional<std::uint64_t> bids = {};
  bool by_clerk = false;  ///< As in Bid.
  GAVEL_FIELDS(call, lot, amount, paddle, bids, by_clerk);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::party_ids) ? 6 : 5; }
};
/// Proposed by the leader when something is due. What is due happens before any command, so this one only sweeps the
/// room.
struct Tick {
  static constexpr std::uint64_t kKind = 508;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
/// Its id, secret and endorsement stay; so do its currency once it has lots, and its steps once it has bids.
struct SetTerms {
  static constexpr std::uint64_t kKind = 509;
  static constexpr Level kSince = 2;
  Terms terms;
  std::uint32_t revision = 0;  ///< of the terms that these were made from
  std::string reason;          ///< needed once it has bids
  bool from_level_2 = false;   ///< As in PutLot.
  /// An older client cannot send Terms::tax_tenths. So while `tax` stays the same, 0 applies only with this flag.
  bool clears_tax_tenths = false;
  GAVEL_FIELDS(terms, revision, reason, from_level_2, clears_tax_tenths);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::ledger_corrections) ? 5 : level < 3 ? 3 : 4;
  }
};
/// A part of a catalogue. Nothing shows before the last part, and then all of it or nothing. A first part ends
/// whichever import is under way.
struct Import {
  static constexpr std::uint64_t kKind = 510;
  static constexpr Level kSince = 2;
  std::uint64_t token = 0;  ///< the same in all its parts
  std::uint32_t part = 0;   ///< 0, 1, 2, …
  std::vector<LotTerms> lots;
  bool last = false;
  std::uint64_t edition = 0;  ///< of the catalogue that it was compared with
  std::string reason;         ///< for lots that are open or have bids
  bool from_level_2 = false;  ///< As in PutLot.
  SellerAccounts seller_accounts = {};
  bool copies_sale = false;  ///< The gateway sets it when a web server of level 3 copies another sale's unsold lots.
  GAVEL_FIELDS(token, part, lots, last, edition, reason, from_level_2, seller_accounts, copies_sale);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 6 : has(level, Feature::party_ids) ? 9 : 7; }
};
/// A piece of a picture. It is kept as long as a lot shows it, or until the catalogue changes next.
struct PutPicture {
  static constexpr std::uint64_t kKind = 511;
  static constexpr Level kSince = 2;
  Bytes hash;
  std::uint32_t size = 0;
  std::uint32_t offset = 0;
  Bytes piece;
  GAVEL_FIELDS(hash, size, offset, piece);
};
/// Somebody accepts the terms, and gets the next paddle unless they have one.
struct Enrol {
  static constexpr std::uint64_t kKind = 512;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::uint32_t revision = 0;  ///< of the terms that were read
  Money cover = {};            ///< the limit of the bidder's account, as the gateway says; 0: none
  bool vouched = false;
  std::uint64_t person = 0;  ///< The account's person, which the gateway fills in.
  Identified identified = {};
  GAVEL_FIELDS(bidder, revision, cover, vouched, person, identified);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 4 : has(level, Feature::party_ids) ? 6 : 5; }
};
/// Invoices for what is sold and not billed, and credit notes for what is billed and no longer sold so.
struct IssueInvoices {
  static constexpr std::uint64_t kKind = 513;
  static constexpr Level kSince = 2;
  std::string bidder;  ///< empty: for all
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
/// Money that the house got, or gave back, by bank or in cash.
struct EnterPayment {
  static constexpr std::uint64_t kKind = 514;
  static constexpr Level kSince = 2;
  std::uint32_t invoice = 0;
  Amount amount = 0;  ///< 0: all that is open, or that was paid too much
  bool refund = false;
  Method method = Method::bank;
  std::string reference;  ///< an invoice takes each once
  GAVEL_FIELDS(invoice, amount, refund, method, reference);
};
/// What is open of an invoice is to be taken through the payment service.
struct Pay {
  static constexpr std::uint64_t kKind = 515;
  static constexpr Level kSince = 2;
  std::uint32_t invoice = 0;
  std::string bidder;
  bool vouched = false;
  GAVEL_FIELDS(invoice, bidder, vouched);
};
/// The leader tells what the payment service has answered.
struct Charged {
  static constexpr std::uint64_t kKind = 516;
  static constexpr Level kSince = 2;
  std::string key;
  PaymentState outcome = PaymentState::made;  ///< or declined; cancelled, to a refund
  std::string reason = {};                    ///< Why the charge was declined.
  GAVEL_FIELDS(key, outcome, reason);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 2 : 3; }
};
/// The sale is over for good: it takes no command after this one.
struct Archive {
  static constexpr std::uint64_t kKind = 517;
  static constexpr Level kSince = 2;
  bool unsettled = false;  ///< even if not all is billed and paid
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
                 ScheduleAnnounced, SetCurrency, ReopenLots>;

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
  /// Where in the order the bid was judged.
  Slot slot;
  /// Its place among the lot's bids; 0: it was not recorded.
  std::uint64_t ordinal = 0;
  /// After the bid; absent if there is no such lot.
  std::optional<LotView> lot;
  std::string message;
  /// The lot's proof up to this bid, to be kept (common/sale/proof.hpp); empty: it was not recorded.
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
  /// Of IssueInvoices: the number of the first new one; 0: there is none.
  /// Of IssueSettlements: the ledger's ID of the first new one.
  std::uint32_t invoice = 0;
  std::uint32_t remaining = 0;  ///< How many documents the command's limit has left for a later command.
  std::string code = {};        ///< See refusal_code.hpp.
  GAVEL_FIELDS(verdict, message, lot, paddle, invoice, remaining, code);
  static constexpr std::size_t fields_at(Level level) {
    return level < 3 ? 5 : has(level, Feature::refusal_codes) ? 7 : 6;
  }
};
using Reply = std::variant<Refused, BidReply, Done, Deferred, PeopleFollowed>;

// Events.

/// A lot is no longer as it was.
struct LotNews {
  static constexpr std::uint64_t kKind = 530;
  static constexpr bool kHot = true;
  static constexpr Level kSince = 2;
  LotView lot;
  std::optional<Note> note;
  GAVEL_FIELDS(lot, note);
};
/// Something has happened to the sale, or to many of its lots: who shows them reads them anew.
struct SaleNews {
  static constexpr std::uint64_t kKind = 531;
  static constexpr Level kSince = 2;
  Note note;
  GAVEL_FIELDS(note);
};
/// There are new notices for somebody (AskNotices); said once for a slot.
struct NewNotices {
  static constexpr std::uint64_t kKind = 532;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
using Event = std::variant<LotNews, SaleNews, NewNotices>;

// Questions.

struct AskSale {
  static constexpr std::uint64_t kKind = 535;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
/// Lots after the one with this number, in the order of their numbers, at most kMaxList, without descriptions.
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
/// For the bidder and the house, as the next three: the lots for which that one has bid, from the `from`-th that was
/// added to the sale on (0: the first), at most kMaxPage.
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
  std::string bidder;  ///< empty: those to everybody
  std::uint64_t after = 0;
  bool vouched = false;
  GAVEL_FIELDS(bidder, after, vouched);
};
struct AskInvoices {
  static constexpr std::uint64_t kKind = 542;
  static constexpr Level kSince = 2;
  std::string bidder;  ///< empty: those to everybody
  std::uint32_t from = 1;
  bool vouched = false;
  GAVEL_FIELDS(bidder, from, vouched);
};
/// For a bid under seal it takes `chain` or `vouched`.
struct AskReceipt {
  static constexpr std::uint64_t kKind = 543;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t ordinal = 0;  ///< 0: the last bid of that bidder
  std::string bidder;
  Bytes chain;  ///< as the reply to the bid had it
  bool vouched = false;
  GAVEL_FIELDS(lot, ordinal, bidder, chain, vouched);
};
/// For the house alone, as all below: who takes part, from that paddle on, at most kMaxPage.
struct AskBidders {
  static constexpr std::uint64_t kKind = 544;
  static constexpr Level kSince = 2;
  Paddle from = 1;
  GAVEL_FIELDS(from);
};
/// Lots with all their terms: at most kMaxPage after the one with this number, or that one alone.
struct AskCatalogue {
  static constexpr std::uint64_t kKind = 545;
  static constexpr Level kSince = 2;
  std::string lot;
  bool alone = false;
  GAVEL_FIELDS(lot, alone);
};
/// All bids of a lot, maxima too; those under seal with the amount 0.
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
/// A question together with who asks it. Only a gateway writes one, around each question of a client. A sale answers
/// a bare question as it answers the public at level 2.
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
  GAVEL_FIELDS(question, level, house, released_audit, clerk, account);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::stored_archives) ? 6 : 5; }
};
using Question =
    std::variant<AskSale, AskLots, AskBids, AskStory, AskPicture, AskMine, AskNotices, AskInvoices, AskReceipt,
                 AskBidders, AskCatalogue, AskBook, AskChain, Query, AskDescribedLots, AskListedLots, AskPhoto,
                 AskObligations, AskMailLots, AskOutcome, AskArchivedDocuments, AskParties, AskReopenable, AskReopened>;

// Answers.

struct SaleView {
  static constexpr std::uint64_t kKind = 555;
  static constexpr Level kSince = 2;
  Terms terms;                 ///< Without the secret. Only the house sees the commission.
  std::uint32_t revision = 0;  ///< of the terms
  std::uint64_t edition = 0;   ///< of the catalogue
  Bytes signer;                ///< the public key of its receipts
  WallTime start;              ///< 0: not fixed
  WallTime paused;             ///< since when; 0: it is not
  WallTime archived;
  std::vector<std::uint32_t> lots;  ///< how many there are in each State
  std::uint64_t bidders = 0;
  Amount hammer = 0;          ///< of all that is sold
  std::string live;           ///< the lot on the clerk's desk
  std::uint64_t notices = 0;  ///< the number of the last one
  std::vector<Note> notes;
  std::vector<Restore> restores = {};
  Presentation presentation = {};
  // The earliest and the latest end of the lots that have not ended, or else of all lots. 0: no lot has an end.
  WallTime first_end = {};
  WallTime last_end = {};
  WallTime closed = {};  ///< When the last lot really closed. 0 until all lots have ended.
  bool held = false;     ///< A restore has paused the sale or some of its lots, and they wait for staff.
  GAVEL_FIELDS(terms, revision, edition, signer, start, paused, archived, lots, bidders, hammer, live, notices, notes,
               restores, presentation, first_end, last_end, closed, held);
  static constexpr std::size_t fields_at(Level level) {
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
/// All that happened to a lot besides its bids. Once the lot has ended, the house also gets its reserve and the keys
/// of its proof, and so does the public under full disclosure.
struct Story {
  static constexpr std::uint64_t kKind = 557;
  static constexpr Level kSince = 2;
  std::string number;
  std::vector<Note> notes;
  std::optional<Outcome> outcome;
  std::vector<Bytes> keys;  ///< one for each time that it was open
  Bytes chain;
  LotEntry lot = {};
  GAVEL_FIELDS(number, notes, outcome, keys, chain, lot);
};
struct Bids {
  static constexpr std::uint64_t kKind = 558;
  static constexpr Level kSince = 2;
  std::vector<Offer> bids;
  std::vector<std::uint64_t> voided;  ///< among these
  std::uint64_t next = 0;             ///< ask again from there; 0: these were all
  /// Each amount is the price that the bid produced, or 0 where even that is private. It is not what was bid.
  bool at_prices = false;
  std::vector<std::uint64_t> outbid = {};  ///< With `at_prices`: the bids that an earlier maximum bid beat at once.
  GAVEL_FIELDS(bids, voided, next, at_prices, outbid);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 5; }
};
struct Mine {
  static constexpr std::uint64_t kKind = 559;
  static constexpr Level kSince = 2;
  Paddle paddle = 0;     ///< 0: does not take part
  Amount limit = 0;      ///< 0: none
  Amount committed = 0;  ///< that lots won and led take of it; bids under seal only if vouched for
  std::vector<MyLot> lots;
  std::optional<std::uint32_t> next;       ///< ask again from there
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
  std::uint64_t missed = 0;  ///< so many of those that were asked for, to whomever, are no longer kept
  std::uint64_t upto = 0;    ///< ask for those after this one next
  bool more = false;         ///< at once
  Paddle paddle = 0;         ///< of that bidder; 0: not registered
  GAVEL_FIELDS(notices, missed, upto, more, paddle);
};
struct Invoices {
  static constexpr std::uint64_t kKind = 564;
  static constexpr Level kSince = 2;
  std::vector<Invoice> invoices;
  std::uint32_t next = 0;  ///< ask again from there; 0: these were all
  GAVEL_FIELDS(invoices, next);
};
/// The word of a sale's nodes that they have recorded a bid (common/sale/receipt.hpp).
struct Receipt {
  static constexpr std::uint64_t kKind = 565;
  static constexpr Level kSince = 2;
  std::string sale;
  std::string lot;
  std::string bidder;
  std::string currency;
  Offer bid;
  Bytes chain;  ///< the lot's, up to this bid
  Bytes signer;
  Bytes endorsement;     ///< as in the terms
  Bytes signature = {};  ///< of all above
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
                            Parties, Reopenable, Reopened>;

}  // namespace gavel::sale

GAVEL_SERVICE_CODECS(extern, sale);
