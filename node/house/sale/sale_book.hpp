// The state of one sale: its terms, lots and bidders, and the clerk's latest steps. It indexes the lots' deadlines and
// the total that each bidder may have to pay, so that a bid need not scan all lots. To keep both correct, every change
// to a lot must go through `change` or `take`.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "common/house/sale/lot_number.hpp"
#include "node/house/sale/galleries.hpp"
#include "node/house/sale/legacy/billing.hpp"
#include "node/house/sale/lot.hpp"
#include "node/house/sale/moves.hpp"
#include "node/house/sale/notice_board.hpp"
#include "node/house/sale/paddle_index.hpp"
#include "node/house/sale/party_record.hpp"
#include "node/house/sale/pictures.hpp"

namespace gavel::sale {

inline constexpr std::size_t kMaxBidders = kMaxPaddle;
/// The most bids on all lots together. It keeps a sale with its pictures small enough to restore from a backup.
inline constexpr std::size_t kMaxSaleOffers = 3'000'000;
/// How many of the clerk's latest steps can be undone.
inline constexpr std::size_t kMaxUndo = 32;

struct Bidder {
  std::string name;
  Amount limit = 0;  ///< Set by staff for this sale. If it is 0, the lower of the sale's limit and `cover` applies.
  Amount cover = 0;  ///< The last known bidding limit of the account, or 0 for none.
  WallTime accepted = {};
  bool without_account = false;  ///< An account with the same name may not use this paddle.
  std::uint64_t person = 0;      ///< 0 if the bidder was registered by name.
  PartyKey key = {};             ///< Not set for a registration from before level 4. Read it with holder_of().
  std::vector<PartyKey> former = {};
  bool blocked = false;
  bool from_staff = false;  ///< Staff had registered the bidder before `accepted` was set.
  GAVEL_FIELDS(name, limit, cover, accepted, without_account, person, key, former, blocked, from_staff);

  /// The person who holds the paddle, without following merges. 0 if it is not a person.
  std::uint64_t holder() const { return key.is_set() ? key.person : person; }
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::reserved_names)) return 10;
    return level < 3 ? 5 : has(level, Feature::party_ids) ? 9 : 6;
  }
};

/// A step that the clerk can undo. Call::ask without `old_ask` stands for a floor or telephone bid.
struct DeskStep {
  Call call = Call::next;
  LotIndex lot = 0;
  std::uint64_t offers = 0;                ///< The lot's number of bids after the step.
  std::optional<Amount> old_ask = {};      ///< LotRecord::ask before the clerk changed it.
  std::optional<Amount> old_reserve = {};  ///< The reserve before the hammer lowered it.
  Amount cleared_ask = 0;                  ///< The asking price that a bid, a hammer or a pass has ended.
  bool was_shown = false;                  ///< It was the latest step when a bid came, and still is (keep_shown_step).
  GAVEL_FIELDS(call, lot, offers, old_ask, old_reserve, cleared_ask, was_shown);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::lasting_steps)) return 7;
    return has(level, Feature::named_steps) ? 6 : 3;
  }
};

/// What waits for staff after a restore from a backup, or after a recovery that may have lost requests.
struct RestoreHold {
  WallTime restored = {};           ///< A recovery does not set it.
  std::vector<LotIndex> lots = {};  ///< Those that were paused one by one. Staff may have released them since.
  GAVEL_FIELDS(restored, lots);
  bool operator==(const RestoreHold&) const = default;
};

/// A period without bidding. It spans several outages if one follows another, as when a restart does not help.
struct Downtime {
  WallTime began = {};
  WallTime until = {};
  GAVEL_FIELDS(began, until);
  bool operator==(const Downtime&) const = default;
};

/// A sale's state in snapshots, without its bidders and lots.
struct SaleRecord {
  Terms terms;
  WallTime paused;  ///< When the pause began, or 0 if the sale is not paused.
  std::vector<Note> notes;
  std::optional<LotIndex> live;  ///< The lot on the clerk's desk.
  WallTime clerk;                ///< When the clerk was last active.
  std::vector<DeskStep> steps;
  std::uint64_t lots = 0;
  WallTime now;   ///< The time of the last entry. Queries use it, because they have no time of their own.
  Bytes founded;  ///< The encoded initial terms, as the metadata group stores them.
  std::uint32_t revision = 0;
  std::uint64_t edition = 0;
  WallTime start;
  WallTime archived;
  Import import;  ///< The import in progress, with the lots of all parts so far.
  std::vector<Restore> restores;
  Presentation presentation;
  std::uint64_t galleries = 0;  ///< How many lots have photographs.
  Moves moves;
  PartyRecord parties;
  ScheduleAnnounced schedule_mail;  ///< Which bidders have yet to learn of the latest rescheduling.
  RestoreHold hold;
  LatestOutage outage;
  Downtime downtime;
  ScheduleAnnounced reopening_mail;  ///< As schedule_mail, for the latest ReopenLots.
  bool has_web_bidders = false;      ///< A bidder has registered or bid through a web server.
  GAVEL_FIELDS(terms, paused, notes, live, clerk, steps, lots, now, founded, revision, edition, start, archived, import,
               restores, presentation, galleries, moves, parties, schedule_mail, hold, outage, downtime, reopening_mail,
               has_web_bidders);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::web_outages)) return 25;
    if (has(level, Feature::site_outages)) return 24;
    if (has(level, Feature::stall_outages)) return 22;
    return level < 3 ? 14 : has(level, Feature::lot_handover) ? 21 : 17;
  }
};

class SaleBook {
 public:
  /// The terms must have passed check_terms().
  explicit SaleBook(Terms terms);
  /// The lots point to the terms, so a book cannot be copied or moved.
  SaleBook(const SaleBook&) = delete;
  SaleBook& operator=(const SaleBook&) = delete;

  const Terms& terms() const { return record_.terms; }
  const SaleRecord& record() const { return record_; }
  SaleRecord& record() { return record_; }
  /// The group's level at the current or latest entry. A snapshot omits it, so it is kLevel until the next entry.
  Level level() const { return level_; }
  void set_level(Level level) { level_ = level; }
  /// The public key that verifies the sale's receipts.
  const Bytes& signer() const { return signer_; }
  const NoticeBoard& notices() const { return notices_; }
  MailBacklog& mail() { return notices_.mail(); }
  const Pictures& pictures() const { return pictures_; }
  Pictures& pictures() { return pictures_; }
  const Galleries& galleries() const { return galleries_; }
  void set_photos(LotIndex index, Photos photos) {
    galleries_.set(index, std::move(photos));
    record_.galleries = galleries_.lots();
  }
  const Billing& billing() const { return billing_; }
  Billing& billing() { return billing_; }
  std::string invoice_name(std::uint32_t number) const;
  /// The number of bids on all lots, including voided bids.
  std::size_t offers() const { return offers_; }
  bool is_paused() const { return record_.paused != WallTime{}; }
  /// Whether the whole sale has been paused ever since its latest restore.
  bool is_held() const { return is_paused() && record_.paused < record_.hold.restored; }
  /// The lots that a restore or a recovery has paused one by one, and that staff have not released.
  std::vector<LotIndex> held_lots() const;
  /// Whether a lot had not ended by then. It is false once the sale is archived.
  bool was_unfinished_at(WallTime time) const;
  bool has_held_offer() const { return std::ranges::any_of(lots_, &Lot::is_offer_held); }
  bool waits_after_restore() const {
    return is_held() || !held_lots().empty() || std::ranges::any_of(lots_, &Lot::awaits_release);
  }
  /// The clock for the lots, which stops while the sale is paused.
  WallTime now() const { return is_paused() ? record_.paused : record_.now; }

  std::size_t size() const { return lots_.size(); }
  const Lot& lot(LotIndex index) const { return *lots_[index]; }
  std::optional<LotIndex> find(std::string_view number) const;
  /// Guesses the lot with this number without reading any lot. May be null.
  const Lot* likely_lot(std::string_view number) const;
  const std::map<std::string, LotIndex, LotNumberLess>& by_number() const { return by_number_; }
  /// The lot's number must be unused, and the sale must have fewer than kMaxLots lots.
  LotIndex add(LotTerms terms);
  /// Gives these lots new numbers, and deletes those whose new number is empty. They have no bids, and the sale has no
  /// notices. Every LotIndex from before becomes invalid.
  void renumber(const std::map<LotIndex, std::string>& numbers);
  template <class Change>
  void change(LotIndex index, Change&& change) {
    Lot& lot = *lots_[index];
    const LotView before = lot.view(now());
    forget(index);
    change(lot);
    note(index);
    post_notices(index, before);
  }
  /// Records a bid and returns the lot's new view. It is faster than `change`, because it updates the totals of only
  /// the bidder and the previous high bidder.
  LotView take(LotIndex index, const Offer& offer, const LotView& before);
  /// Counts the calls of change() and set_bidder(). It is not part of the replicated state.
  std::uint64_t changes() const { return changes_; }
  /// The earliest deadline and its lot. A paused sale has none.
  std::optional<std::pair<WallTime, LotIndex>> next_due() const;

  /// The highest paddle. Staff can choose paddles, so a lower one may be unused. Its bidder has an empty name.
  std::size_t bidders() const { return bidders_.size(); }
  std::size_t registered() const { return paddles_.size(); }
  bool has_paddle(Paddle paddle) const { return paddle != 0 && paddle <= bidders() && !bidder(paddle).name.empty(); }
  /// Returns 0 if the bidder is not registered. A name such as "person:17" also finds that person's paddle.
  Paddle paddle_of(const std::string& name) const;
  /// Follows merges. A person with several paddles has one that this returns.
  Paddle paddle_of_person(std::uint64_t person) const;
  /// Includes the paddle itself, but is empty for a typed name. The rules of bidding use Participant instead.
  std::span<const Paddle> paddles_with_same_owner(Paddle paddle) const { return owners_.with_same_owner(paddle); }
  void record_merges(const PersonLinks& links);
  /// Whether staff have registered this name for a bidder without an account.
  bool has_no_account(const std::string& name) const {
    const Paddle paddle = paddle_of(name);
    return paddle != 0 && bidder(paddle).without_account;
  }
  /// An account's bidding limit as an amount of this sale. It is 0 if the currencies differ.
  Amount cover_of(const Money& limit) const {
    return limit.currency == terms().limit.currency ? std::clamp<Amount>(limit.minor, 0, kMaxAmount) : 0;
  }
  /// The paddle must be between 1 and bidders().
  const Bidder& bidder(Paddle paddle) const { return bidders_[paddle - 1]; }
  /// The most that this paddle may have to pay for all lots.
  Amount committed(Paddle paddle) const { return committed_[paddle]; }
  /// The lots that the paddle has ever bid on, or has bought without a bid of its own, in ascending order.
  const std::vector<LotIndex>& lots_of(Paddle paddle) const { return lots_of_[paddle]; }
  /// Updates the bidder with this name, or assigns the lowest free paddle. The caller must enforce kMaxBidders.
  Paddle put_bidder(Bidder bidder);
  /// Replaces the bidder who has this paddle, if any. No other paddle has the same name or person. An empty name frees
  /// the paddle.
  void set_bidder(Paddle paddle, Bidder bidder);
  Paddle lowest_free_paddle() const { return lowest_free_; }
  /// Whether a bid or a result refers to the paddle.
  bool is_in_use(Paddle paddle) const;

  void append_to(RopeBuilder& snapshot) const;
  static Result<std::unique_ptr<SaleBook>> read_from(RecordReader& reader);

 private:
  void forget(LotIndex index);
  void note(LotIndex index);
  void post_notices(LotIndex index, const LotView& before);
  void index_owner(Paddle paddle);

  SaleRecord record_;
  Level level_ = kLevel;
  Bytes signer_;
  NoticeBoard notices_;
  Pictures pictures_;
  Galleries galleries_;
  Billing billing_;
  std::size_t offers_ = 0;
  std::uint64_t changes_ = 0;
  std::vector<std::unique_ptr<Lot>> lots_;
  std::map<std::string, LotIndex, LotNumberLess> by_number_;
  // These serve the lookups for each bid. Never iterate over them, because their order can differ between replicas.
  std::unordered_map<std::string, LotIndex> by_key_;
  std::unordered_map<std::string, Paddle> paddles_;
  std::unordered_map<std::uint64_t, Paddle> paddles_of_people_;
  PaddleIndex owners_;
  Paddle lowest_free_ = 1;
  std::set<std::pair<WallTime, LotIndex>> due_;
  std::vector<Bidder> bidders_;
  std::vector<std::vector<LotIndex>> lots_of_{{}};  ///< Indexed by paddle.
  std::vector<Amount> committed_{0};                ///< Indexed by paddle. Index 0 is for floor bids.
  mutable SharedBytes bidders_piece_;               ///< Caches the bidders' part of a snapshot.
};

}  // namespace gavel::sale
