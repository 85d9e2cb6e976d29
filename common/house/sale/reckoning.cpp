#include "common/house/sale/reckoning.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "common/house/sale/mistakes.hpp"

namespace gavel::sale {
namespace {

/// An open ascending auction with maximum bids. It keeps only the highest bid, and the highest bid of any other bidder.
/// The earlier of two equal bids wins.
class English final : public Reckoning {
 public:
  English(const LotTerms& lot, const Steps& steps) : lot_(lot), steps_(lot.steps.empty() ? steps : lot.steps) {}

  Amount enough(WallTime /*now*/) const override { return best_ ? enough_ : lot_.start_price.minor; }

  Judgement judge(const Offer& offer, Amount least) const override {
    if (best_ && raises_own_maximum(offer))
      return offer.amount > best_->amount ? Judgement::good : Judgement::own_maximum;
    if (offer.amount >= least) return Judgement::good;
    return best_ && offer.amount > price_ ? Judgement::below_increment : Judgement::too_low;
  }

  void take(const Offer& offer) override {
    if (bought_) return;
    const bool higher =
        !best_ || offer.amount > best_->amount || (offer.amount == best_->amount && broken(Mistake::later_of_equals));
    if (best_ && offer.paddle == best_->paddle) {
      if (!offer.maximum || broken(Mistake::outbids_herself)) exact_ = std::max(exact_, offer.amount);
      if (higher) best_ = offer;
    } else if (higher) {
      rival_ = best_;
      best_ = offer;
      // The new high bidder's earlier exact bids did not beat the rival, so they cannot affect the price.
      exact_ = offer.maximum ? 0 : offer.amount;
    } else if (!rival_ || offer.amount > rival_->amount) {
      rival_ = offer;
    }
    bought_ = lot_.buy_now != 0 && offer.amount >= lot_.buy_now;
    price_ = compute_price();
    enough_ = price_ + step_at(steps_, price_);
  }

  Standing standing() const override {
    if (!best_) return {0, 0, lot_.start_price.minor, false, false};
    const bool met = best_->amount >= lot_.reserve || broken(Mistake::forgets_reserve);
    return {best_->ordinal, best_->paddle, price_, met, bought_};
  }

  Amount claim(Paddle paddle) const override {
    if (!best_ || best_->paddle != paddle) return 0;
    return bought_ || broken(Mistake::limit_by_price) ? price_ : best_->amount;
  }
  std::vector<Paddle> claimants() const override {
    return best_ ? std::vector<Paddle>{best_->paddle} : std::vector<Paddle>();
  }

 private:
  /// Floor bids all have paddle 0, so two of them need not come from the same person.
  bool raises_own_maximum(const Offer& offer) const {
    return offer.maximum && offer.paddle != 0 && offer.paddle == best_->paddle;
  }

  /// Requires at least one bid.
  Amount compute_price() const {
    if (bought_) return lot_.buy_now;
    if (broken(Mistake::pays_maximum)) return best_->amount;
    Amount price = std::max(lot_.start_price.minor, exact_);
    if (rival_) price = std::max(price, std::min(best_->amount, rival_->amount + step_at(steps_, rival_->amount)));
    if (best_->amount >= lot_.reserve) price = std::max(price, lot_.reserve);
    return price;
  }

  const LotTerms& lot_;
  const Steps& steps_;
  std::optional<Offer> best_;
  std::optional<Offer> rival_;
  Amount exact_ = 0;  ///< The high bidder's highest bid that is not a maximum bid.
  Amount price_ = 0;  ///< Set once there is a bid, as is the minimum bid below.
  Amount enough_ = 0;
  bool bought_ = false;
};

/// The price falls until the first bidder accepts it.
class Dutch final : public Reckoning {
 public:
  Dutch(const LotTerms& lot, WallTime opened) : lot_(lot), opened_(opened) {}

  Amount enough(WallTime now) const override { return fallen_price(lot_, now - opened_); }
  Judgement judge(const Offer& offer, Amount least) const override {
    return offer.amount >= least ? Judgement::good : Judgement::too_low;
  }
  void take(const Offer& offer) override {
    if (winner_) return;
    winner_ = offer;
    price_ = enough(offer.time);
  }
  Standing standing() const override {
    if (!winner_) return {0, 0, lot_.start_price.minor, false, false};
    return {winner_->ordinal, winner_->paddle, price_, true, true};
  }
  Amount claim(Paddle paddle) const override { return winner_ && winner_->paddle == paddle ? price_ : 0; }
  std::vector<Paddle> claimants() const override {
    return winner_ ? std::vector<Paddle>{winner_->paddle} : std::vector<Paddle>();
  }

 private:
  const LotTerms& lot_;
  WallTime opened_;
  std::optional<Offer> winner_;
  Amount price_ = 0;
};

/// Only each bidder's last sealed bid is valid. The winner pays their own bid, or the second highest (Vickrey).
class Sealed final : public Reckoning {
 public:
  explicit Sealed(const LotTerms& lot) : lot_(lot) {}

  Amount enough(WallTime /*now*/) const override { return lot_.start_price.minor; }
  Judgement judge(const Offer& offer, Amount least) const override {
    return offer.amount >= least ? Judgement::good : Judgement::too_low;
  }
  void take(const Offer& offer) override {
    if (broken(Mistake::first_sealed_counts))
      last_.try_emplace(offer.paddle, offer);
    else
      last_.insert_or_assign(offer.paddle, offer);
  }
  Standing standing() const override {
    const Offer* best = nullptr;
    Amount second = lot_.start_price.minor;
    for (const auto& [paddle, offer] : last_) {
      const bool leads = best == nullptr || offer.amount > best->amount ||
                         (offer.amount == best->amount && offer.ordinal < best->ordinal);
      if (best != nullptr) second = std::max(second, leads ? best->amount : offer.amount);
      if (leads) best = &offer;
    }
    if (best == nullptr) return {0, 0, lot_.start_price.minor, false, false};
    const bool met = best->amount >= lot_.reserve;
    const bool pays_second = lot_.kind == Kind::vickrey && !broken(Mistake::pays_own_bid);
    return {best->ordinal, best->paddle, pays_second ? std::max(second, met ? lot_.reserve : 0) : best->amount, met,
            false};
  }
  Amount claim(Paddle paddle) const override {
    const auto found = last_.find(paddle);
    return found == last_.end() ? 0 : found->second.amount;
  }
  std::vector<Paddle> claimants() const override {
    std::vector<Paddle> all;
    for (const auto& [paddle, offer] : last_) all.push_back(paddle);
    return all;
  }
  bool is_sealed() const override { return true; }

 private:
  const LotTerms& lot_;
  std::map<Paddle, Offer> last_;
};

}  // namespace

Amount fallen_price(const LotTerms& lot, Duration open) {
  const Amount start = lot.start_price.minor;
  const Amount most = (start - lot.floor) / lot.fall + 1;  // The last step to the floor may be smaller.
  const Amount steps = std::clamp<Amount>(open / lot.every, 0, most);
  const Amount price = start - std::min(steps * lot.fall, start);
  return broken(Mistake::falls_below_floor) ? price : std::max(price, lot.floor);
}

std::unique_ptr<Reckoning> begin_reckoning(const LotTerms& lot, const Steps& steps, WallTime opened) {
  if (lot.kind == Kind::english) return std::make_unique<English>(lot, steps);
  if (lot.kind == Kind::dutch) return std::make_unique<Dutch>(lot, opened);
  return std::make_unique<Sealed>(lot);
}

}  // namespace gavel::sale
