// The records that a sale's messages and snapshots share: bids, lots, notices and invoices.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/party.hpp"
#include "common/wire/sale/terms.hpp"
#include "common/wire/services/photo.hpp"

namespace gavel::sale {

/// A bidder's number in the sale, starting at 1. A floor bidder has 0 until the clerk enters the paddle at the hammer.
using Paddle = std::uint32_t;
inline constexpr Paddle kMaxPaddle = 50'000;

/// How a bid came in. All but the first are entered by staff.
enum class Via : std::uint8_t { online = 0, absentee = 1, floor = 2, telephone = 3 };
constexpr bool is_known(Via via) { return via <= Via::telephone; }
constexpr std::string_view words_for(Via via) {
  constexpr std::array<std::string_view, 4> kWords{"online", "absentee", "floor", "telephone"};
  return kWords[static_cast<std::size_t>(via)];
}

/// An accepted bid. The session and the request number let an audit match it with the client's reply.
struct Offer {
  /// The bid's number within the lot, starting at 1.
  std::uint64_t ordinal = 0;
  Slot slot;
  WallTime time;
  Paddle paddle = 0;
  Amount amount = 0;
  /// A proxy bid in an English auction: the sale bids only as much of the amount as is needed to stay ahead.
  bool maximum = false;
  SessionId session;
  RequestNumber request;
  Via via = Via::online;
  GAVEL_FIELDS(ordinal, slot, time, paddle, amount, maximum, session, request, via);
  bool operator==(const Offer&) const = default;
};

enum class State : std::uint8_t { planned = 0, open = 1, paused = 2, sold = 3, passed = 4, withdrawn = 5 };
constexpr bool is_known(State state) { return state <= State::withdrawn; }
constexpr std::string_view words_for(State state) {
  constexpr std::array<std::string_view, 6> kWords{"planned", "open", "paused", "sold", "passed", "withdrawn"};
  return kWords[static_cast<std::size_t>(state)];
}
constexpr bool has_ended(State state) { return state >= State::sold; }

/// The public status of a reserve. It is `untold` before the lot opens, and while its bids are sealed.
enum class Reserve : std::uint8_t { none = 0, not_met = 1, met = 2, untold = 3 };
constexpr bool is_known(Reserve reserve) { return reserve <= Reserve::untold; }

/// The public state of a lot. It reveals nothing about bids before the lot opens, or about sealed bids before it ends.
struct LotView {
  std::string number;
  State state = State::planned;
  Money price;
  /// The minimum bid, or 0 if the lot has ended.
  Amount enough = 0;
  std::uint64_t bids = 0;
  /// The high bidder or the buyer. 0 if there is none, or if a floor bidder's paddle is not known yet.
  Paddle leader = 0;
  Reserve reserve = Reserve::none;
  WallTime start;
  /// 0 if the lot has no closing time, as in a live sale.
  WallTime end;
  /// 1: going once; 2: going twice; 3: knocked down.
  std::uint32_t calls = 0;
  /// The lot was offered to this bidder, who has until `end` to take it at `price`.
  Paddle offered_to = 0;
  GAVEL_FIELDS(number, state, price, enough, bids, leader, reserve, start, end, calls, offered_to);
  bool operator==(const LotView&) const = default;
};

/// An entry in the public audit trail of a lot or a sale. Bids are recorded separately.
struct Note {
  Slot slot;
  WallTime time;
  std::string what;
  std::string reason;  ///< The reason that staff gave. Empty for a routine event.
  // These belong to the lot's proof (common/house/sale/proof.hpp). They reveal bidding, so they are hidden until it
  // ends.
  std::uint64_t bids = 0;   ///< The number of bids before this note.
  std::uint32_t round = 0;  ///< How often the lot had been reopened.
  Bytes outcome = {};       ///< A hash of the lot's Outcome at that time.
  GAVEL_FIELDS(slot, time, what, reason, bids, round, outcome);
  bool operator==(const Note&) const = default;
};

inline Note without_proof(Note note) {
  note.bids = 0;
  note.round = 0;
  note.outcome.clear();
  return note;
}

/// A lot's result, with everything besides the bids that an audit needs to recalculate it.
struct Outcome {
  LotTerms terms;  ///< The seller is omitted.
  State state = State::planned;
  WallTime opened;
  std::vector<std::uint64_t> voided;  ///< Bid numbers in ascending order.
  Paddle buyer = 0;
  Amount price = 0;
  bool offered_on = false;  ///< A second-chance offer was made.
  bool entered = false;     ///< Staff entered the buyer and the price, so these need not follow from the bids.
  GAVEL_FIELDS(terms, state, opened, voided, buyer, price, offered_on, entered);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sale_day) ? 8 : 7; }
};

/// For the public, the seller and the reserve are omitted, and `has_bids` is false.
struct LotEntry {
  LotTerms terms;
  LotView view;
  bool has_bids = false;
  /// In order. A list of lots for the public has only the first of each. If the terms have a picture, it is shown
  /// before these.
  Photos photos = {};
  GAVEL_FIELDS(terms, view, has_bids, photos);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 3 : 4; }
};

/// How a sale appears on the site. It is not part of the terms, so bidders need not accept a change.
struct Presentation {
  std::string description = {};
  std::string video = {};  ///< The https address of a video stream.
  std::optional<Photo> cover = {};
  std::string viewing = {};     ///< When and where the lots can be seen.
  std::string collection = {};  ///< How buyers collect their lots, or have them shipped.
  GAVEL_FIELDS(description, video, cover, viewing, collection);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sale_preparation) ? 5 : 3; }
  bool operator==(const Presentation&) const = default;
};

struct BidderEntry {
  Paddle paddle = 0;
  std::string name;
  Amount limit = 0;
  WallTime accepted;         ///< When the bidder accepted the terms. 0 if only staff registered them.
  std::uint64_t person = 0;  ///< 0 if the bidder was registered by name.
  PartyKey party = {};       ///< Not set for a registration from before level 4 that is not confirmed.
  bool blocked = false;
  GAVEL_FIELDS(paddle, name, limit, accepted, person, party, blocked);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 4 : has(level, Feature::party_ids) ? 7 : 5; }
};

/// A bidder's status on one lot.
enum class Fate : std::uint8_t { waits = 0, leads = 1, outbid = 2, won = 3, lost = 4, offered = 5 };
constexpr bool is_known(Fate fate) { return fate <= Fate::offered; }
constexpr std::string_view words_for(Fate fate) {
  constexpr std::array<std::string_view, 6> kWords{"waits", "leads", "outbid", "won", "lost", "offered"};
  return kWords[static_cast<std::size_t>(fate)];
}
struct MyLot {
  std::string title;
  Taxed taxed = Taxed::premium;
  LotView view;
  Fate fate = Fate::waits;  ///< `waits` until the lot opens, or until its sealed bids are revealed.
  Amount highest = 0;       ///< The bidder's highest valid bid, or their last sealed bid. 0 if it is hidden.
  GAVEL_FIELDS(title, taxed, view, fate, highest);
};

enum class Occasion : std::uint8_t {
  outbid = 0,
  won = 1,
  extended = 2,
  withdrawn = 3,
  offered = 4,
  leads = 5,
  revoked = 6,
  reopened = 7
};
constexpr bool is_known(Occasion occasion) { return occasion <= Occasion::reopened; }
constexpr std::string_view words_for(Occasion occasion) {
  constexpr std::array<std::string_view, 8> kWords{"outbid",  "won",   "extended", "withdrawn",
                                                   "offered", "leads", "revoked",  "reopened"};
  return kWords[static_cast<std::size_t>(occasion)];
}
/// A notification to bidders about a lot.
struct Notice {
  std::uint64_t number = 0;  ///< Sequential within the sale, starting at 1.
  WallTime time;
  Occasion occasion = Occasion::outbid;
  std::vector<Paddle> to;
  std::string lot;
  std::string title;
  Money price;
  WallTime end;
  GAVEL_FIELDS(number, time, occasion, to, lot, title, price, end);
};

/// What a buyer pays for one lot.
struct Charges {
  Amount hammer = 0;
  Amount premium = 0;
  Amount tax = 0;
  Amount total() const { return hammer + premium + tax; }
  GAVEL_FIELDS(hammer, premium, tax);
  bool operator==(const Charges&) const = default;
};
struct InvoiceLine {
  std::string lot;
  std::string title;
  Charges charges;  ///< Negative in a credit note.
  Taxed taxed = Taxed::premium;
  Rate tax_rate = 0;
  std::uint8_t tax_tenths = 0;  ///< The fourth decimal of `tax_rate`.
  GAVEL_FIELDS(lot, title, charges, taxed, tax_rate, tax_tenths);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::ledger_corrections) ? 6 : 5; }
};

/// `offset` moves an overpayment from one invoice to another invoice of the same buyer.
enum class Method : std::uint8_t { bank = 0, cash = 1, service = 2, offset = 3 };
constexpr bool is_known(Method method) { return method <= Method::offset; }
constexpr std::string_view words_for(Method method) {
  constexpr std::array<std::string_view, 4> kWords{"bank", "cash", "service", "offset"};
  return kWords[static_cast<std::size_t>(method)];
}
enum class PaymentState : std::uint8_t { made = 0, pending = 1, declined = 2, cancelling = 3, cancelled = 4 };
constexpr bool is_known(PaymentState state) { return state <= PaymentState::cancelled; }
/// The payment service has yet to answer.
constexpr bool is_under_way(PaymentState state) {
  return state == PaymentState::pending || state == PaymentState::cancelling;
}
constexpr std::string_view words_for(PaymentState state) {
  constexpr std::array<std::string_view, 5> kWords{"made", "pending", "declined", "cancelling", "cancelled"};
  return kWords[static_cast<std::size_t>(state)];
}
struct Payment {
  WallTime time;
  Amount amount = 0;  ///< Negative for a refund.
  Method method = Method::bank;
  PaymentState state = PaymentState::made;
  std::string reference;    ///< The bank's reference, or the idempotency key for the payment service.
  std::string reason = {};  ///< Why the payment service declined it; empty if it gave no reason.
  GAVEL_FIELDS(time, amount, method, state, reference, reason);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 5 : 6; }
};

/// What an invoice shows of its sale's terms, as they were when it was issued.
struct InvoiceHead {
  std::string letterhead;
  std::string title;
  std::string zone;
  GAVEL_FIELDS(letterhead, title, zone);
  bool operator==(const InvoiceHead&) const = default;
};

/// A sale was restored from a backup. Invoices that are issued afterwards get a new series of numbers, because
/// numbers and payment keys may have been used between the backup and the restore.
struct Restore {
  std::string series;
  WallTime time;
  std::uint32_t invoices = 0;  ///< How many invoices the backup held.
  GAVEL_FIELDS(series, time, invoices);
  bool operator==(const Restore&) const = default;
};

/// Invoices and credit notes share one series of numbers, without gaps. Their lines never change.
struct Invoice {
  std::uint32_t number = 0;    ///< Its position among all invoices of the sale, by which commands refer to it.
  std::uint32_t corrects = 0;  ///< The invoice that this credit note corrects. 0 in an invoice.
  WallTime time;
  Paddle paddle = 0;
  std::string bidder;
  std::vector<InvoiceLine> lines = {};
  Amount credited = 0;  ///< The total of the credit notes for this invoice.
  std::vector<Payment> payments = {};
  /// Absent if the invoice was issued below level 3 and the sale's terms have not changed since.
  std::optional<InvoiceHead> head = {};
  /// The number that the ledger gave it, such as "winter-0007". Empty if the sale still keeps the invoice itself.
  std::string name = {};
  std::string corrects_name = {};
  GAVEL_FIELDS(number, corrects, time, paddle, bidder, lines, credited, payments, head, name, corrects_name);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 8 : 11; }
};

}  // namespace gavel::sale
