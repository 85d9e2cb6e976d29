#include "tools/sniffer/stories/purchase.hpp"

#include <algorithm>

#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "tools/sniffer/message/contents.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostSightings = 16384;
constexpr std::size_t kMostRecent = 32768;
constexpr std::size_t kMostRecentBytes = std::size_t{32} << 20U;
/// Messages from different nodes can arrive this much out of order.
constexpr Duration kDisorder = 250ms;

constexpr std::uint64_t kLaterCommits[]{products::Charged::kKind, customers::RecordPurchase::kKind,
                                        products::Recorded::kKind};

bool starts_purchase(std::uint64_t kind) { return kind == products::Buy::kKind || kind == products::Pay::kKind; }

}  // namespace

void PurchaseTrail::take(const Seen& seen) {
  for (const wire::Batch& batch : batches_in(seen))
    for (const wire::Request& request : requests_of(batch)) {
      const std::uint64_t kind = wire::claimed_kind(request.body).value_or(0);
      if (!starts_purchase(kind) && std::ranges::count(kLaterCommits, kind) == 0) continue;
      const bool nested = kind == customers::RecordPurchase::kKind;
      sightings_.push_back({kind, seen.at, seen.group, batch.ref, request.session, request.number,
                            value_at(request.body, nested ? "purchase.key" : "key"),
                            value_at(request.body, nested ? "purchase.number" : "purchase"),
                            value_at(request.body, nested ? "purchase.attempt" : "attempt")});
      if (sightings_.size() > kMostSightings) sightings_.pop_front();
    }
  if (sightings_.empty() || !std::holds_alternative<wire::OrderMessage>(seen.body)) return;
  recent_.push_back(seen);
  recent_bytes_ += seen.size;
  for (; recent_.size() > kMostRecent || recent_bytes_ > kMostRecentBytes; recent_.pop_front())
    recent_bytes_ -= recent_.front().size;
}

bool PurchaseTrail::is_purchase() {
  for (const Sighting& one : sightings_)
    if (request_.kind == 0 && starts_purchase(one.kind) && one.group == way_.group() && one.session == way_.session() &&
        one.request == way_.number())
      request_ = one;
  return request_.kind != 0;
}

const PurchaseTrail::Sighting* PurchaseTrail::first_of(std::uint64_t kind) const {
  const bool is_link = kind == customers::RecordPurchase::kKind;
  const Sighting* link = is_link ? &request_ : first_of(customers::RecordPurchase::kKind);
  if (link == nullptr) return nullptr;
  for (const Sighting& one : sightings_) {
    const bool belongs = is_link
                             ? one.key == link->key
                             : one.purchase == link->purchase && (one.attempt.empty() || one.attempt == link->attempt);
    if (one.kind == kind && belongs && request_.at - one.at < kDisorder) return &one;
  }
  return nullptr;
}

bool PurchaseTrail::is_pending(WallTime now, Duration patience) {
  if (!is_purchase()) return false;
  const Sighting* last = first_of(products::Recorded::kKind);
  return last != nullptr ? now - last->at < kDisorder : now - request_.at < patience;
}

void PurchaseTrail::complete(std::vector<Hop>& hops, std::vector<std::string>& not_seen) {
  if (!is_purchase()) return;
  WallTime cause;
  for (const Hop& hop : hops)
    if (hop.kind == Hop::Kind::commit) cause = hop.at;
  for (const std::uint64_t kind : kLaterCommits) {
    const std::string step(schema_of_kind(kind)->short_name());
    RequestWay way(names_, {}, {});
    if (const Sighting* command = first_of(kind)) {
      way.follow_batch(command->group, command->batch);
      for (const Seen& seen : recent_) way.take(seen);
    }
    const WallTime earliest = cause;
    bool committed = false;
    for (Hop& hop : way.hops()) {
      hop.at = std::max(hop.at, earliest);
      hop.step = step;
      hop.group = way.group();
      if (hop.kind == Hop::Kind::commit) {
        committed = true;
        cause = hop.at;
      }
      const auto later = std::find_if(hops.begin(), hops.end(), [&hop](const Hop& other) { return other.at > hop.at; });
      hops.insert(later, std::move(hop));
    }
    if (!committed) not_seen.push_back("the commit of " + step);
  }
}

}  // namespace gavel::sniffer
