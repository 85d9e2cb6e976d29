// The state of one sale: its terms, its lots, who takes part, and what the clerk did last. It keeps two things beside
// the lots so that no command looks at all of them: when the next one is due, and what each bidder may have to pay in
// all. So whatever changes a lot goes through `change` or `take`.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "common/sale/lot_number.hpp"
#include "node/sale/lot.hpp"

namespace gavel::sale {

inline constexpr std::size_t kMaxBidders = 50'000;
/// What the clerk can undo, one after the other.
inline constexpr std::size_t kMaxUndo = 32;

/// A lot's place in the order in which lots were added.
using LotIndex = std::uint32_t;

struct Bidder {
  std::string name;
  Amount limit = 0;  ///< 0: that of the sale
  GAVEL_FIELDS(name, limit);
};

/// Something that the clerk did and can undo: a call, or a bid from the floor (Call::ask stands for it).
struct DeskStep {
  Call call = Call::next;
  LotIndex lot = 0;
  std::uint64_t offers = 0;  ///< of the lot afterwards
  GAVEL_FIELDS(call, lot, offers);
};

/// What a sale is besides its bidders and lots, as it stands in snapshots.
struct SaleRecord {
  Terms terms;
  WallTime paused;  ///< since when; 0: it is not
  std::vector<Note> notes;
  std::optional<LotIndex> live;  ///< what the clerk sells
  WallTime clerk;                ///< the last sign
  std::vector<DeskStep> steps;
  std::uint64_t lots = 0;
  WallTime now;  ///< of the last command: questions have no time of their own
  GAVEL_FIELDS(terms, paused, notes, live, clerk, steps, lots, now);
};

class SaleBook {
 public:
  /// They were checked.
  explicit SaleBook(Terms terms) { record_.terms = std::move(terms); }
  /// Lots look at the terms, which stay where they are.
  SaleBook(const SaleBook&) = delete;
  SaleBook& operator=(const SaleBook&) = delete;

  const Terms& terms() const { return record_.terms; }
  const SaleRecord& record() const { return record_; }
  /// All but the terms may be changed.
  SaleRecord& record() { return record_; }
  bool is_paused() const { return record_.paused != WallTime{}; }
  /// The time of its lots, which stands still while the sale is paused.
  WallTime now() const { return is_paused() ? record_.paused : record_.now; }

  std::size_t size() const { return lots_.size(); }
  const Lot& lot(LotIndex index) const { return *lots_[index]; }
  std::optional<LotIndex> find(std::string_view number) const;
  /// In the order of their numbers.
  const std::map<std::string, LotIndex, LotNumberLess>& by_number() const { return by_number_; }
  /// No lot has this number, and there is room.
  LotIndex add(LotTerms terms);
  template <class Change>
  void change(LotIndex index, Change&& change) {
    Lot& lot = *lots_[index];
    forget(index);
    change(lot);
    note(index);
  }
  /// A bid: as `change`, but with a look at those bidders alone for whom it makes a difference.
  const Offer& take(LotIndex index, const Offer& offer);
  /// What happens next by itself, and to which lot.
  std::optional<std::pair<WallTime, LotIndex>> next_due() const;

  std::size_t bidders() const { return bidders_.size(); }
  /// 0: does not take part.
  Paddle paddle_of(const std::string& name) const;
  /// 1 to bidders().
  const Bidder& bidder(Paddle paddle) const { return bidders_[paddle - 1]; }
  /// What the bidder may have to pay in all, and at most; 0 for the latter: any amount.
  Amount committed(Paddle paddle) const { return committed_[paddle]; }
  Amount limit(Paddle paddle) const;
  /// For which the bidder has ever bid.
  const std::set<LotIndex>& lots_of(Paddle paddle) const { return lots_of_[paddle]; }
  /// There is room.
  Paddle put_bidder(const std::string& name, Amount limit);

  void append_to(RopeBuilder& snapshot) const;
  static Result<std::unique_ptr<SaleBook>> read_from(RecordReader& reader);

 private:
  void forget(LotIndex index);
  void note(LotIndex index);

  SaleRecord record_;
  std::vector<std::unique_ptr<Lot>> lots_;
  std::map<std::string, LotIndex, LotNumberLess> by_number_;
  // For each bid: looked up, never walked over.
  std::unordered_map<std::string, LotIndex> by_key_;
  std::unordered_map<std::string, Paddle> paddles_;
  std::set<std::pair<WallTime, LotIndex>> due_;
  std::vector<Bidder> bidders_;
  std::vector<std::set<LotIndex>> lots_of_{{}};  ///< by paddle, as the next
  std::vector<Amount> committed_{0};             ///< by paddle; the first is the floor's
  mutable SharedBytes bidders_piece_;            ///< in snapshots, as long as nobody new comes
};

}  // namespace gavel::sale
