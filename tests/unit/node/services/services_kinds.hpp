// Kinds of auction that are not the English one, for tests of what follows from an auction's rules.
#pragma once

#include <algorithm>

#include "common/wire/services/auction_rules.hpp"
#include "tests/unit/node/services/services_driver.hpp"

namespace gavel {

/// Sealed bids from the start price on; the highest wins, the earlier of two, and its bidder pays the second highest.
struct SecondPriceRules final : auction::Rules {
  Money enough(const auction::Terms& terms, const auction::Lead& /*lead*/, WallTime /*now*/) const override {
    return terms.start_price;
  }
  auction::Judgement judge(const auction::Terms& terms, const auction::Lead& /*lead*/, WallTime /*now*/,
                           const auction::Bid& bid) const override {
    if (bid.amount.minor < terms.start_price.minor) return {auction::Verdict::too_low, {}};
    return {auction::Verdict::accepted, "accepted: sealed until the end"};
  }
  void take(const auction::Terms& /*terms*/, const auction::BidRecord& bid, auction::Lead& lead) const override {
    const bool leads = !lead.bid || bid.amount.minor > lead.bid->amount.minor;
    const Money second = leads ? (lead.bid ? lead.bid->amount : lead.price) : bid.amount;
    lead.price.minor = std::max(lead.price.minor, second.minor);
    if (leads) lead.bid = bid;
  }
  bool are_bids_sealed() const override { return true; }
  bool has_calls() const override { return false; }
};

/// The price falls by 1.00 a second; who first takes it has the item at what it has fallen to.
struct FallingPriceRules final : auction::Rules {
  Money enough(const auction::Terms& terms, const auction::Lead& /*lead*/, WallTime now) const override {
    const auto fallen = (now - terms.start) / std::chrono::seconds(1) * 100;
    return {std::max(terms.start_price.minor - fallen, std::int64_t{0}), terms.start_price.currency};
  }
  auction::Judgement judge(const auction::Terms& terms, const auction::Lead& lead, WallTime now,
                           const auction::Bid& bid) const override {
    return {bid.amount.minor < enough(terms, lead, now).minor ? auction::Verdict::too_low : auction::Verdict::accepted,
            {}};
  }
  void take(const auction::Terms& terms, const auction::BidRecord& bid, auction::Lead& lead) const override {
    lead = {bid, enough(terms, lead, bid.time)};
  }
  WallTime end_after(const auction::Terms& /*terms*/, const auction::BidRecord& bid, WallTime /*end*/) const override {
    return bid.time;
  }
  bool has_calls() const override { return false; }
};

/// English, but open for 20 s after each bid at least.
struct SoftCloseRules final : auction::EnglishRules {
  WallTime end_after(const auction::Terms& /*terms*/, const auction::BidRecord& bid, WallTime end) const override {
    return std::max(end, bid.time + std::chrono::seconds(20));
  }
};

/// The floor of lot 7 under other rules.
template <class Kind>
struct PlayBy : FloorPlay {
  static const auction::Rules& rules() {
    static const Kind kRules;
    return kRules;
  }
  static Machine make() { return Machine(rules(), lot_7()); }
};

}  // namespace gavel
