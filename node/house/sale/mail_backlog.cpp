#include "node/house/sale/mail_backlog.hpp"

#include <algorithm>

namespace gavel::sale {

std::optional<mail::Kind> mail_kind_of(Occasion occasion) {
  switch (occasion) {
    case Occasion::outbid:
      return mail::Kind::outbid;
    case Occasion::won:
      return mail::Kind::won;
    case Occasion::withdrawn:
      return mail::Kind::withdrawn;
    case Occasion::offered:
      return mail::Kind::offered;
    default:
      return {};
  }
}

bool MailBacklog::is_announced(LotIndex lot, std::uint32_t round) const {
  const auto found = announced_.find(lot);
  return found != announced_.end() && found->second == round;
}

void MailBacklog::keep(const Item& item) {
  if (!active_ || item.number <= position_.first || !mail_kind_of(item.occasion)) return;
  if (item.occasion == Occasion::outbid)
    dropped_.erase(std::exchange(dropped_outbid_[{item.lot, item.to}], item.number));
  dropped_.emplace_hint(dropped_.end(), item.number, item);
}

void MailBacklog::advance(std::uint64_t notices, Paddle paddle) {
  active_ = true;
  position_ = std::max(position_, {notices, paddle});
  while (!dropped_.empty() && dropped_.begin()->first <= position_.first) {
    const Item& item = dropped_.begin()->second;
    if (item.occasion == Occasion::outbid) dropped_outbid_.erase({item.lot, item.to});
    dropped_.erase(dropped_.begin());
  }
}

std::optional<MailBacklog::Record> MailBacklog::record() const {
  if (!active_) return {};
  Record record{position_.first, position_.second};
  for (const auto& [number, item] : dropped_) record.dropped.push_back(item);
  for (const auto& [lot, round] : announced_) record.announced.push_back({lot, round});
  return record;
}

bool MailBacklog::restore(const Record& record, std::uint64_t notices, std::size_t lots) {
  if (record.notices > notices) return false;
  advance(record.notices, record.paddle);
  for (const Item& item : record.dropped) {
    if (item.lot >= lots || item.number > notices) return false;
    keep(item);
  }
  for (const Announced& one : record.announced) {
    if (one.lot >= lots) return false;
    set_announced(one.lot, one.round);
  }
  return true;
}

}  // namespace gavel::sale
