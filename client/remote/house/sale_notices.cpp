#include "client/remote/house/sale_notices.hpp"

#include <algorithm>
#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kNoticeRound = 5s;
/// Notices add subscriptions only while the client has fewer than this, which leaves some for auctions and rooms.
constexpr std::size_t kMostForNotices = 24;

}  // namespace

SaleNotices::~SaleNotices() {
  if (listing_) cluster_.connection().forget(*listing_);
  for (auto& [id, followed] : followed_) let_go(followed);
}

void SaleNotices::let_go(Followed& followed) {
  if (const auto call = std::exchange(followed.asking, std::nullopt)) cluster_.connection().forget(*call);
  followed.watch.reset();
  followed.due = false;
}

std::vector<SaleNotices::Page> SaleNotices::take() {
  Connection& connection = cluster_.connection();
  if (bus::steady_now() >= round_at_) {
    round_at_ = bus::steady_now() + kNoticeRound;
    if (listing_) connection.forget(*listing_);
    listing_ = connection.begin_local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{only_}),
                                      kNoticeRound, [this](const client::Outcome& outcome) { on_sales(outcome); });
  }
  for (auto& [id, followed] : followed_) {
    if (followed.asking || !std::exchange(followed.due, false)) continue;
    followed.asking = connection.begin_local(
        followed.group, wire::encode_as<sale::Question>(sale::AskNotices{bidder_, followed.after}), kNoticeRound,
        [this, key = id](const client::Outcome& outcome) { on_notices(key, outcome); });
  }
  return std::exchange(come_, {});
}

void SaleNotices::on_sales(const client::Outcome& outcome) {
  const auto listed = expect<directory::Sales, directory::Answer>(outcome);
  if (!listed) return;
  for (const auto& one : listed->sales) {
    Followed& followed = followed_.try_emplace(one.id, Followed{one.group, after_}).first->second;
    // A restored sale has a new group, and its notice numbers resume from the backup.
    if (one.archived || followed.group != one.group) {
      let_go(followed);
      followed = {one.group, kFromNowOn};
    }
    followed.due = !one.archived;
  }
  after_ = 0;
}

void SaleNotices::on_notices(const std::string& id, const client::Outcome& outcome) {
  Followed& followed = followed_.at(id);
  followed.asking.reset();
  auto page = expect<sale::Notices, sale::Answer>(outcome);
  if (!page) {
    if (page.error().kind == ErrorKind::not_allowed)
      come_.push_back({id, page, std::exchange(followed.is_told, false)});
    return;
  }
  // Another gateway may be behind the last one.
  followed.after = followed.after == kFromNowOn ? page->upto : std::max(followed.after, page->upto);
  followed.due = followed.due || page->more;
  if (page->paddle == 0 && !bidder_.empty()) return;
  followed.is_told = true;
  come_.push_back({id, std::move(page)});
  if (followed.watch || cluster_.connection().watched() >= kMostForNotices) return;
  followed.watch =
      cluster_.connection().watch(followed.group, outcome.slot, outcome.index.value_or(0), Bytes(sale::kNoticesTopic),
                                  {[&followed](const client::Event& /*event*/) { followed.due = true; },
                                   [&followed](const client::Resync& resync) {
                                     followed.due = true;
                                     if (resync.restored) followed.after = kFromNowOn;
                                   }});
}

}  // namespace gavel::cli
