// A sale's messages: what bidders, the house and the clerk may command and ask of it, what it answers, and what it
// tells those who watch. Kinds 500 to 559; a number on the wire is never reused. Every time is entry time (PROTOCOL.md
// §3). Who may send a command for whom is for the gateway to know.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/sale/reckoning.hpp"
#include "common/sale/terms.hpp"
#include "common/wire/codec.hpp"

namespace gavel::sale {

inline constexpr std::uint32_t kMaxPage = 256;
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

enum class State : std::uint8_t { planned = 0, open = 1, paused = 2, sold = 3, passed = 4, withdrawn = 5 };
constexpr bool is_known(State state) { return state <= State::withdrawn; }
constexpr bool has_ended(State state) { return state >= State::sold; }

/// What others learn of a reserve.
enum class Reserve : std::uint8_t { none = 0, not_met = 1, met = 2 };
constexpr bool is_known(Reserve reserve) { return reserve <= Reserve::met; }

/// A lot as everybody may see it. Nothing of its bids shows before it opens, nor before its end if they are sealed.
struct LotView {
  std::string number;
  State state = State::planned;
  Money price;
  /// The least amount that it would take next; 0: it takes none.
  Amount enough = 0;
  std::uint64_t bids = 0;
  /// Who leads, or has bought it; 0: nobody, or somebody on the floor.
  Paddle leader = 0;
  Reserve reserve = Reserve::none;
  WallTime start;
  /// 0: by the hammer.
  WallTime end;
  /// 1: going once; 2: going twice.
  std::uint32_t calls = 0;
  /// The lot was offered to this bidder, who has until `end` to take it at `price`.
  Paddle offered_to = 0;
  GAVEL_FIELDS(number, state, price, enough, bids, leader, reserve, start, end, calls, offered_to);
  bool operator==(const LotView&) const = default;
};

/// What happened to a lot besides its bids, or to a sale, and why: for everybody to see.
struct Note {
  Slot slot;
  WallTime time;
  std::string what;
  std::string reason;  ///< the house's; empty: it came as it had to
  // For the proof of a lot (proof.hpp); told when it has ended, as they say how much was bid and when.
  std::uint64_t bids = 0;   ///< before it
  std::uint32_t round = 0;  ///< how often the lot had been opened again
  Bytes outcome = {};       ///< a hash of what it came to
  GAVEL_FIELDS(slot, time, what, reason, bids, round, outcome);
  bool operator==(const Note&) const = default;
};

inline Note without_proof(Note note) {
  note.bids = 0;
  note.round = 0;
  note.outcome.clear();
  return note;
}

/// What a lot has come to, and what it follows from, besides the bids.
struct Outcome {
  LotTerms terms;
  State state = State::planned;
  WallTime opened;
  std::vector<std::uint64_t> voided;  ///< ascending
  Paddle buyer = 0;
  Amount price = 0;
  bool offered_on = false;  ///< to others than who led
  GAVEL_FIELDS(terms, state, opened, voided, buyer, price, offered_on);
};

// Commands.

/// Adds a lot, or corrects the one with that number.
struct PutLot {
  static constexpr std::uint64_t kKind = 500;
  static constexpr Level kSince = 2;
  LotTerms lot;
  std::string reason;  ///< needed once it is open or has bids
  GAVEL_FIELDS(lot, reason);
};
/// An account takes part, and gets the next paddle; if it does already, its limit is changed.
struct Register {
  static constexpr std::uint64_t kKind = 501;
  static constexpr Level kSince = 2;
  std::string bidder;
  Amount limit = 0;  ///< 0: that of the sale
  GAVEL_FIELDS(bidder, limit);
};
/// When the lots that are still planned open and end: all open at `start`; the first ends at `end`, in the order of
/// their numbers each `every` later than the one before. Without `end` they wait for the clerk.
struct Schedule {
  static constexpr std::uint64_t kKind = 502;
  static constexpr Level kSince = 2;
  WallTime start;
  WallTime end;
  Duration every{};
  GAVEL_FIELDS(start, end, every);
};
/// Before a lot opens it takes maxima, and sealed bids not yet.
struct Bid {
  static constexpr std::uint64_t kKind = 503;
  static constexpr Level kSince = 2;
  std::string lot;
  std::string bidder;  ///< empty: somebody on the floor, whose paddle is asked at the hammer
  Money amount;
  bool maximum = false;
  bool meant = false;  ///< even if it is far above the price
  GAVEL_FIELDS(lot, bidder, amount, maximum, meant);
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
  std::string lot;  ///< empty: the whole sale, which can be paused and resumed
  Action action = Action::pause;
  WallTime until;
  std::string reason;
  GAVEL_FIELDS(lot, action, until, reason);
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
  GAVEL_FIELDS(lot, bidder, takes);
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
  GAVEL_FIELDS(call, lot, amount, paddle);
};
/// Proposed by the leader when something is due. What is due happens before any command, so this one has nothing to do.
struct Tick {
  static constexpr std::uint64_t kKind = 508;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
using Command = std::variant<PutLot, Register, Schedule, Bid, Intervene, VoidBid, Respond, Desk, Tick>;

// Replies to commands.

struct Refused {
  static constexpr std::uint64_t kKind = 515;
  static constexpr Level kSince = 2;
  std::string message;
  GAVEL_FIELDS(message);
};
struct BidReply {
  static constexpr std::uint64_t kKind = 516;
  static constexpr Level kSince = 2;
  Verdict verdict = Verdict::accepted;
  /// Where in the order the bid was judged.
  Slot slot;
  /// Its place among the lot's bids; 0: it was not recorded.
  std::uint64_t ordinal = 0;
  /// After the bid; absent if there is no such lot.
  std::optional<LotView> lot;
  std::string message;
  /// The lot's proof up to this bid, to be kept (proof.hpp); empty: it was not recorded.
  Bytes chain;
  GAVEL_FIELDS(verdict, slot, ordinal, lot, message, chain);
};
struct Done {
  static constexpr std::uint64_t kKind = 517;
  static constexpr Level kSince = 2;
  Verdict verdict = Verdict::accepted;
  std::string message;
  std::optional<LotView> lot;
  Paddle paddle = 0;
  GAVEL_FIELDS(verdict, message, lot, paddle);
};
using Reply = std::variant<Refused, BidReply, Done>;

// Events.

/// A lot is no longer as it was. That planned lots open at their time is not told: everybody knows when.
struct LotNews {
  static constexpr std::uint64_t kKind = 520;
  static constexpr Level kSince = 2;
  LotView lot;
  std::optional<Note> note;
  GAVEL_FIELDS(lot, note);
};
struct SaleNews {
  static constexpr std::uint64_t kKind = 521;
  static constexpr Level kSince = 2;
  Note note;
  GAVEL_FIELDS(note);
};
using Event = std::variant<LotNews, SaleNews>;

// Questions.

struct AskSale {
  static constexpr std::uint64_t kKind = 530;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
/// Lots after the one with this number, in the order of their numbers, at most kMaxPage.
struct AskLots {
  static constexpr std::uint64_t kKind = 531;
  static constexpr Level kSince = 2;
  std::string after;
  std::uint32_t limit = kMaxPage;
  GAVEL_FIELDS(after, limit);
};
struct AskBids {
  static constexpr std::uint64_t kKind = 532;
  static constexpr Level kSince = 2;
  std::string lot;
  std::uint64_t from = 1;
  std::uint32_t limit = kMaxPage;
  GAVEL_FIELDS(lot, from, limit);
};
struct AskStory {
  static constexpr std::uint64_t kKind = 533;
  static constexpr Level kSince = 2;
  std::string lot;
  GAVEL_FIELDS(lot);
};
/// For the bidder alone: the lots for which that one has bid, from the `from`-th that was added to the sale on (0: the
/// first), at most kMaxPage.
struct AskMine {
  static constexpr std::uint64_t kKind = 534;
  static constexpr Level kSince = 2;
  std::string bidder;
  std::uint32_t from = 0;
  GAVEL_FIELDS(bidder, from);
};
/// For the house alone, as all below: who takes part, from that paddle on, at most kMaxPage.
struct AskBidders {
  static constexpr std::uint64_t kKind = 535;
  static constexpr Level kSince = 2;
  Paddle from = 1;
  GAVEL_FIELDS(from);
};
/// A lot's terms, as they are before a correction.
struct AskTerms {
  static constexpr std::uint64_t kKind = 536;
  static constexpr Level kSince = 2;
  std::string lot;
  GAVEL_FIELDS(lot);
};
using Question = std::variant<AskSale, AskLots, AskBids, AskStory, AskMine, AskBidders, AskTerms>;

// Answers.

struct SaleView {
  static constexpr std::uint64_t kKind = 540;
  static constexpr Level kSince = 2;
  std::string sale;
  std::string title;
  bool paused = false;
  std::uint64_t lots = 0;
  std::uint64_t bidders = 0;
  std::vector<Note> notes;
  GAVEL_FIELDS(sale, title, paused, lots, bidders, notes);
};
struct LotEntry {
  std::string title;
  std::string seller;
  Kind kind = Kind::english;
  LotView view;
  GAVEL_FIELDS(title, seller, kind, view);
};
struct Lots {
  static constexpr std::uint64_t kKind = 541;
  static constexpr Level kSince = 2;
  std::uint64_t total = 0;
  std::vector<LotEntry> lots;
  GAVEL_FIELDS(total, lots);
};
/// All that happened to a lot besides its bids. What is secret, and the proof's keys, are told when it has ended.
struct Story {
  static constexpr std::uint64_t kKind = 543;
  static constexpr Level kSince = 2;
  std::string number;
  std::vector<Note> notes;
  std::optional<Outcome> outcome;
  std::vector<Bytes> keys;  ///< one for each time that it was open
  Bytes chain;
  GAVEL_FIELDS(number, notes, outcome, keys, chain);
};
/// Those of a lot that has ended, maxima and voided ones too; of others none.
struct Bids {
  static constexpr std::uint64_t kKind = 542;
  static constexpr Level kSince = 2;
  std::uint64_t total = 0;
  std::vector<Offer> bids;
  GAVEL_FIELDS(total, bids);
};
/// How a bidder stands at a lot.
enum class Fate : std::uint8_t { waits = 0, leads = 1, outbid = 2, won = 3, lost = 4, offered = 5 };
constexpr bool is_known(Fate fate) { return fate <= Fate::offered; }
struct MyLot {
  LotView view;
  Fate fate = Fate::waits;  ///< it waits for a lot to open, or for sealed bids to be told
  Amount highest = 0;       ///< the own highest bid or maximum that counts; of sealed bids the last one
  GAVEL_FIELDS(view, fate, highest);
};
struct Mine {
  static constexpr std::uint64_t kKind = 544;
  static constexpr Level kSince = 2;
  Paddle paddle = 0;     ///< 0: does not take part
  Amount limit = 0;      ///< 0: none
  Amount committed = 0;  ///< that lots won and led take of it
  std::vector<MyLot> lots;
  std::optional<std::uint32_t> next;  ///< ask again from there
  GAVEL_FIELDS(paddle, limit, committed, lots, next);
};
struct BidderEntry {
  Paddle paddle = 0;
  std::string name;
  Amount limit = 0;
  Amount committed = 0;
  GAVEL_FIELDS(paddle, name, limit, committed);
};
struct Bidders {
  static constexpr std::uint64_t kKind = 545;
  static constexpr Level kSince = 2;
  std::uint64_t total = 0;
  std::vector<BidderEntry> bidders;
  GAVEL_FIELDS(total, bidders);
};
struct TermsOfLot {
  static constexpr std::uint64_t kKind = 546;
  static constexpr Level kSince = 2;
  LotTerms terms;
  GAVEL_FIELDS(terms);
};
using Answer = std::variant<Refused, SaleView, Lots, Bids, Story, Mine, Bidders, TermsOfLot>;

}  // namespace gavel::sale

GAVEL_SERVICE_CODECS(extern, sale);
