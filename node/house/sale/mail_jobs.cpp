#include "node/house/sale/mail_jobs.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/wire/family.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/notices.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/house/sale/live_session.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/privacy.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::sale {
namespace {

static_assert(customers::kMaxWatchers <= mail::kMaxBatch);

bool sends_mail(const SaleBook& book, const outbox::View& view) {
  return book.notices().mail().is_active() || view.is_open(ServiceKind::people);
}

/// Begins the key of each request. A restore reuses the numbers of notices, so it changes the prefix.
std::string mail_key_prefix(const SaleBook& book) {
  const auto& restores = book.record().restores;
  return hex(digest_of(book.signer() + book.terms().sale + (restores.empty() ? "" : restores.back().series)).value) +
         "/";
}

/// Each batch names the sale's restore, so that none can reach the queue before the hold does.
mail::QueueMail empty_mail_batch(const SaleBook& book) {
  const WallTime restored = book.record().hold.restored;
  return {{}, {}, restored == WallTime{} ? "" : book.terms().sale, restored};
}

outbox::Command record_in_sale(const MailQueued& queued) {
  return {.to = ServiceKind::sale, .body = wire::encode_as<Command>(queued)};
}

bool has_queued_mail(BytesView reply) {
  const wire::Decoded<mail::Reply> decoded(reply);
  const auto* done = decoded.get_if<mail::MailDone>();
  return done != nullptr && done->verdict == mail::Verdict::ok;
}

/// Continues with `after` once the mail queue has accepted the requests. Otherwise the job starts again.
outbox::Job queue_mail(const std::string& key, mail::QueueMail requests, outbox::Command after) {
  if (requests.requests.empty() && requests.outbid.bidders.empty()) return {key, std::move(after)};
  auto then = [key, after = std::move(after)](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& next) {
    if (has_queued_mail(reply)) next.push_back({key, after});
  };
  return {key, outbox::Command{ServiceKind::people, wire::encode_as<mail::Command>(requests), std::move(then)}};
}

/// What a batch does with the `won` and `outbid` notices of lots that are sold live.
struct LiveResults {
  WallTime due = {};  ///< They all get this time, so that the mail queue joins them. 0: they are ordinary notices.
  bool are_held = false;
};

/// The requests for the next notices after a position.
class NoticeBatch {
 public:
  NoticeBatch(const SaleBook& book, std::pair<std::uint64_t, Paddle> from, LiveResults live)
      : queue(empty_mail_batch(book)), book_(book), prefix_(mail_key_prefix(book)), live_(live) {
    const NoticeBoard& board = book.notices();
    std::tie(reached.notices, reached.paddle) = from;
    std::size_t left = kMostNotices;
    const auto& dropped = board.mail().dropped();
    for (auto next = dropped.upper_bound(from.first); next != dropped.end(); ++next)
      if (left-- == 0 || !add(next->second)) return;
    if (reached.notices < board.gone()) reached = {board.gone()};
    while (left-- > 0 && reached.notices < board.last() && add(board.mail_item(reached.notices + 1))) continue;
  }

  mail::QueueMail queue;
  MailQueued reached;

 private:
  /// Bounds the work of one batch, which shares the leader's thread with bids.
  static constexpr std::size_t kMostNotices = 16'384;
  static constexpr std::size_t kMostJoinedBidders = 300;
  /// Upper bounds for the encoded size of each part, without its strings.
  static constexpr std::size_t kRequestOverhead = 64;
  static constexpr std::size_t kBidderOverhead = 32;
  static constexpr std::size_t kLotOverhead = 3;  ///< Also without the notice's number.

  /// Returns false if the command has no room for that many more bytes.
  bool reserve(std::size_t bytes) { return (bytes_ += bytes) < wire::kMaxRequestBytes - 1024; }

  /// The queue relies on getting joined notices in order, and a live session holds some of them back.
  bool joins_outbid() const { return live_.due == WallTime{}; }

  bool join_outbid(const MailBacklog::Item& item, Paddle paddle) {
    std::vector<mail::OutbidBidder>& bidders = queue.outbid.bidders;
    auto joined = joined_.find(paddle);
    if (joined == joined_.end()) {
      const PartyKey party = holder_of(book_, paddle).key;
      if (party.kind == PartyKind::name) return true;
      const std::string& account = party.name.empty() ? book_.bidder(paddle).name : party.name;
      if (bidders.size() == kMostJoinedBidders || !reserve(kBidderOverhead + account.size())) return false;
      if (bidders.empty()) queue.outbid = {prefix_, book_.terms().sale};
      joined = joined_.emplace(paddle, bidders.size()).first;
      bidders.push_back({party.person, account});
    }
    mail::OutbidBidder& bidder = bidders[joined->second];
    const auto [listed, is_new] = outbid_.try_emplace({item.lot, paddle}, bidder.lots.size());
    if (is_new) {
      const std::string& number = book_.lot(item.lot).terms().number;
      const std::size_t notice_bytes = std::in_range<std::uint32_t>(book_.notices().last()) ? 5 : 9;
      if (!reserve(kLotOverhead + notice_bytes + number.size())) return false;
      bidder.lots.push_back({number});
    }
    bidder.lots[listed->second].notice = item.number;
    bidder.time = item.time;
    return true;
  }

  /// Returns false if the batch filled up before the notice's last recipient.
  bool add(const MailBacklog::Item& item) {
    if (reached.notices + 1 != item.number) reached = {item.number - 1};
    if (const auto kind = reports_voided_bid(item) ? mail::Kind::withdrawn : mail_kind_of(item.occasion)) {
      for (const Paddle paddle : item.to != 0 ? std::span(&item.to, 1) : std::span(book_.lot(item.lot).paddles())) {
        if (paddle <= reached.paddle) continue;
        if (!add(item, *kind, paddle)) return false;
        reached.paddle = paddle;
      }
    }
    reached = {item.number};
    return true;
  }

  /// A bidder also loses the lead when a lot is passed, or when the clerk undoes a mistyped floor bid.
  bool reports_voided_bid(const MailBacklog::Item& item) const {
    if (item.occasion != Occasion::revoked) return false;
    const Lot& lot = book_.lot(item.lot);
    return std::ranges::any_of(lot.record().voided, [&](std::uint64_t ordinal) {
      const Offer& offer = lot.offers().at(ordinal - 1);
      return offer.paddle == item.to && offer.via != Via::floor;
    });
  }

  bool has_won_live(Paddle paddle) {
    const auto [entry, is_new] = live_buyers_.try_emplace(paddle);
    if (const Participant person(book_, paddle, kLevel); is_new)
      entry->second = std::ranges::any_of(person.lots(), [&](LotIndex index) {
        return book_.lot(index).record().live && person.holds(book_.lot(index).record().buyer);
      });
    return entry->second;
  }

  bool add(const MailBacklog::Item& item, mail::Kind kind, Paddle paddle) {
    if (kind == mail::Kind::outbid && joins_outbid()) return join_outbid(item, paddle);
    const bool is_live_result = live_.due != WallTime{} && book_.lot(item.lot).record().live &&
                                (item.occasion == Occasion::won || item.occasion == Occasion::outbid);
    // A buyer's summary lists what they have won. Any other bidder's lists where they were outbid.
    if (is_live_result && (live_.are_held || (kind == mail::Kind::outbid && has_won_live(paddle)))) return true;
    const Bidder& bidder = book_.bidder(paddle);
    const PartyKey party = holder_of(book_, paddle).key;
    // An account with that name belongs to somebody else.
    if (party.kind == PartyKind::name) return true;
    if (kind == mail::Kind::outbid) {
      if (const auto earlier = outbid_.find({item.lot, paddle}); earlier != outbid_.end()) {
        // A new leader's batch may reach further than the old leader's. The earlier key would then hide this notice.
        queue.requests[earlier->second].key = prefix_ + std::to_string(item.number);
        return true;
      }
    }
    const std::size_t strings = prefix_.size() + std::max(party.name.size(), bidder.name.size()) +
                                book_.terms().sale.size() + book_.lot(item.lot).terms().number.size();
    if (queue.requests.size() == mail::kMaxBatch || !reserve(kRequestOverhead + strings)) return false;
    if (kind == mail::Kind::outbid) outbid_[{item.lot, paddle}] = queue.requests.size();
    queue.requests.push_back({.key = prefix_ + std::to_string(item.number),
                              .kind = kind,
                              .person = party.person,
                              .account = party.name.empty() ? bidder.name : party.name,
                              .sale = book_.terms().sale,
                              .lot = book_.lot(item.lot).terms().number,
                              .time = is_live_result ? std::max(item.time, live_.due) : item.time});
    if (item.occasion == Occasion::revoked) queue.requests.back().document = mail::kVoidedBid;
    queue.requests.back().timed_win = kind == mail::Kind::won && !book_.lot(item.lot).record().live;
    return true;
  }

  const SaleBook& book_;
  std::string prefix_;
  LiveResults live_;
  std::map<Paddle, bool> live_buyers_;
  /// Values are positions in the requests, or in a joined bidder's lots.
  std::map<std::pair<LotIndex, Paddle>, std::size_t> outbid_;
  std::map<Paddle, std::size_t> joined_;  ///< Values are positions in the joined bidders.
  std::size_t bytes_ = 0;
};

class NoticeMail final : public outbox::Source {
 public:
  explicit NoticeMail(const SaleService& sale) : Source({.interval = 100ms}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const SaleBook& book = sale_.book();
    const MailBacklog& backlog = book.notices().mail();
    if (!sends_mail(book, view)) return true;
    if (!backlog.is_active()) {
      if (book.record().archived == WallTime{}) due.push_back({"activate", record_in_sale({})});
      return true;
    }
    if (!book.notices().owes_mail()) return true;
    const WallTime session_end = end_of_live_session(book);
    if (view.time < session_end) {
      list_during_session(session_end, due);
      return true;
    }
    // A batch must not grow while it is pending, because the reply to its shorter form could confirm all of it.
    if (!job_ || from_ != backlog.position()) {
      if (view.time < gather_until_) return true;
      from_ = backlog.position();
      NoticeBatch batch(book, from_, {session_end});
      if (batch.reached.notices == book.notices().last() && batch.reached.notices - from_.first > kBusyNotices)
        gather_until_ = view.time + kGatherTime;
      if (cluster::broken(cluster::Mistake::mail_skips_a_notice) && !batch.queue.requests.empty())
        batch.queue.requests.pop_back();
      const std::string key = "notices " + std::to_string(from_.first) + " " + std::to_string(from_.second);
      job_ = queue_mail(key, std::move(batch.queue), record_in_sale(batch.reached));
    }
    due.push_back(*job_);
    return true;
  }

 private:
  /// A batch costs the queue a row for each bidder, so a busy sale sends fewer and larger ones. This delays no message
  /// by more than kGatherTime.
  static constexpr std::uint64_t kBusyNotices = 100;
  static constexpr Duration kGatherTime = 1s;

  /// Queues everything but the live results, and leaves the backlog's position where it is. All notices are therefore
  /// read again after the session, also by a new leader, and the mail queue ignores the keys that it already has.
  void list_during_session(WallTime session_end, outbox::Jobs& due) {
    if (!early_job_) {
      early_ = std::max(early_, sale_.book().notices().mail().position());
      const NoticeBatch batch(sale_.book(), early_, {session_end, true});
      early_ = {batch.reached.notices, batch.reached.paddle};
      if (batch.queue.requests.empty()) return;
      const auto then = [this](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& /*next*/) {
        if (has_queued_mail(reply)) early_job_.reset();
      };
      early_job_ = outbox::Job{"early notices " + std::to_string(early_.first) + " " + std::to_string(early_.second),
                               outbox::Command{ServiceKind::people, wire::encode_as<mail::Command>(batch.queue), then}};
    }
    due.push_back(*early_job_);
  }

  const SaleService& sale_;
  std::pair<std::uint64_t, Paddle> early_;  ///< The position after `early_job_`.
  std::optional<outbox::Job> early_job_;
  std::pair<std::uint64_t, Paddle> from_;
  std::optional<outbox::Job> job_;
  WallTime gather_until_;
};

/// Adds the request for each bidder from paddle `next` on, until the batch is full. Returns the paddle with which to
/// continue, or 0 after the last one. It skips those who accepted the terms after `registered_by`.
Paddle add_for_bidders(const SaleBook& book, Paddle next, mail::Request request, mail::QueueMail& queue,
                       std::optional<WallTime> registered_by = {}) {
  for (; next <= book.bidders() && queue.requests.size() < mail::kMaxBatch; ++next) {
    if (!book.has_paddle(next) || (registered_by && book.bidder(next).accepted > *registered_by)) continue;
    const PartyKey party = holder_of(book, next).key;
    if (party.kind == PartyKind::name) continue;
    request.person = party.person;
    request.account = party.name.empty() ? book.bidder(next).name : party.name;
    queue.requests.push_back(request);
  }
  return next > book.bidders() ? 0 : next;
}

/// Sends each registered bidder one message about a new schedule, or about reopened lots.
class ScheduleMail final : public outbox::Source {
 public:
  explicit ScheduleMail(const SaleService& sale) : Source({.interval = 250ms}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const SaleBook& book = sale_.book();
    const bool reopens = book.record().reopening_mail.next != 0;
    ScheduleAnnounced progress = reopens ? book.record().reopening_mail : book.record().schedule_mail;
    if (progress.next == 0 || book.record().archived != WallTime{} || !sends_mail(book, view)) return true;
    const std::string change = (reopens ? "reopened/" : "schedule/") + std::to_string(progress.changed.micros);
    const std::string job = change + " " + std::to_string(progress.next);
    mail::QueueMail queue = empty_mail_batch(book);
    const mail::Request notice{
        .key = mail_key_prefix(book) + change,
        .sale = book.terms().sale,
        .document = std::string(reopens ? mail::kReopened : mail::kRescheduled) + book.terms().sale,
        .time = progress.changed};
    progress.next = add_for_bidders(book, progress.next, notice, queue);
    due.push_back(queue_mail(job, std::move(queue), {ServiceKind::sale, wire::encode_as<Command>(progress)}));
    return true;
  }

 private:
  const SaleService& sale_;
};

/// Notifies the highest bidder of each lot that has ended under its reserve. The sale does not record this. A new
/// leader repeats the recent lots, and the mail queue ignores the keys that it already has.
class ReserveMail final : public outbox::Source {
 public:
  explicit ReserveMail(const SaleService& sale) : Source({.interval = 1s}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    if (!sends_mail(sale_.book(), view)) return true;
    if (!job_) collect(sale_.book(), view.time);
    if (job_) due.push_back(*job_);
    return true;
  }

 private:
  /// The mail queue remembers a key for longer.
  static constexpr Duration kRecent = std::chrono::hours(24);

  /// A lot that never opened, or whose sale was cancelled, is also passed.
  static bool has_missed_reserve(const Lot& lot) {
    return lot.state() == State::passed && lot.shows_prices() && !lot.record().billed && !lot.record().offered_on &&
           lot.standing().leader != 0 && !lot.standing().met;
  }

  void collect(const SaleBook& book, WallTime now) {
    const bool is_in_session = now < end_of_live_session(book);
    mail::QueueMail queue = empty_mail_batch(book);
    for (LotIndex index = 0; index < book.size() && queue.requests.size() < mail::kMaxBatch; ++index) {
      const Lot& lot = book.lot(index);
      const LotRecord& record = lot.record();
      if (record.closed + kRecent < now || !has_missed_reserve(lot) || (record.live && is_in_session) ||
          !listed_.emplace(index, record.round).second)
        continue;
      const Paddle paddle = lot.standing().leader;
      const PartyKey party = holder_of(book, paddle).key;
      if (party.kind == PartyKind::name) continue;
      queue.requests.push_back(
          {.key = mail_key_prefix(book) + "reserve/" + std::to_string(index) + "/" + std::to_string(record.round),
           .kind = mail::Kind::withdrawn,
           .person = party.person,
           .account = party.name.empty() ? book.bidder(paddle).name : party.name,
           .sale = book.terms().sale,
           .lot = record.terms.number,
           .document = std::string(mail::kUnderReserve),
           .time = record.closed});
    }
    if (queue.requests.empty()) return;
    const auto then = [this](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& /*next*/) {
      if (has_queued_mail(reply)) job_.reset();
    };
    job_ = outbox::Job{"under reserve " + std::to_string(listed_.size()),
                       outbox::Command{ServiceKind::people, wire::encode_as<mail::Command>(queue), then}};
  }

  const SaleService& sale_;
  std::set<std::pair<LotIndex, std::uint32_t>> listed_;  ///< Lots and their rounds.
  std::optional<outbox::Job> job_;
};

/// Reports a restore to the mail queue even if the sale has nothing to send. Each new leader repeats it.
class RestoreMail final : public outbox::Source {
 public:
  explicit RestoreMail(const SaleService& sale) : Source({.interval = 1s}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const SaleBook& book = sale_.book();
    if (is_reported_ || book.record().hold.restored == WallTime{} || !sends_mail(book, view)) return true;
    const auto then = [this](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& /*next*/) {
      is_reported_ = has_queued_mail(reply);
    };
    due.push_back({"restore",
                   outbox::Command{ServiceKind::people, wire::encode_as<mail::Command>(empty_mail_batch(book)), then}});
    return true;
  }

 private:
  const SaleService& sale_;
  bool is_reported_ = false;
};

/// Warns each registered bidder of a restored sale that bids may be missing. The sale does not record this. A new
/// leader starts again, and the mail queue ignores the keys that it already has. Bidders who have signed up for the
/// sale since the restore are left out, because the warning could make them doubt their valid bids.
class LostBidsMail final : public outbox::Source {
 public:
  explicit LostBidsMail(const SaleService& sale) : Source({.interval = 250ms}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const SaleBook& book = sale_.book();
    const WallTime restored = book.record().hold.restored;
    if (restored == WallTime{} || restored + kRecent < view.time) return true;
    if (!sends_mail(book, view)) return true;
    if (next_ == 1 && !book.was_unfinished_at(restored)) next_ = 0;
    if (!job_ && next_ != 0) collect(book, restored);
    if (job_) due.push_back(*job_);
    return true;
  }

 private:
  /// The mail queue remembers a key for longer.
  static constexpr Duration kRecent = std::chrono::hours(24);

  void collect(const SaleBook& book, WallTime restored) {
    const std::string& id = book.terms().sale;
    // A recovery changes mail_key_prefix(), and must not repeat the warning.
    const mail::Request warning{.key = "restored/" + hex(digest_of(id + "/" + std::to_string(restored.micros)).value),
                                .sale = id,
                                .document = std::string(mail::kRestored) + id,
                                .time = restored};
    mail::QueueMail queue = empty_mail_batch(book);
    next_ = add_for_bidders(book, next_, warning, queue, restored);
    const auto then = [this](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& /*next*/) {
      if (has_queued_mail(reply)) job_.reset();
    };
    job_ = outbox::Job{"lost bids " + std::to_string(next_),
                       outbox::Command{ServiceKind::people, wire::encode_as<mail::Command>(queue), then}};
  }

  const SaleService& sale_;
  Paddle next_ = 1;
  std::optional<outbox::Job> job_;
};

/// Lots whose watchers are notified together.
struct ClosingLots {
  std::string job_key = {};
  std::string sale = {};
  std::map<std::string, std::string> request_keys = {};  ///< By lot number.
  MailQueued done = {};
};

/// Fetches one page of watchers and queues their messages. It then continues with the next page.
outbox::Command notify_watchers(const std::shared_ptr<const ClosingLots>& lots, const customers::Watcher& after) {
  customers::ListWatchers list{lots->sale, {}, after};
  for (const auto& [number, key] : lots->request_keys) list.lots.push_back(number);
  auto then = [lots](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& next) {
    const wire::Decoded<customers::Reply> decoded(reply);
    const auto* page = decoded.get_if<customers::Watchers>();
    if (!page) return;
    mail::QueueMail queue;
    for (const customers::Watcher& watcher : page->watchers)
      queue.requests.push_back({.key = lots->request_keys.at(watcher.lot),
                                .kind = mail::Kind::closing,
                                .account = watcher.account,
                                .sale = lots->sale,
                                .lot = watcher.lot});
    const bool more = page->watchers.size() == customers::kMaxWatchers;
    next.push_back(queue_mail(lots->job_key, std::move(queue),
                              more ? notify_watchers(lots, page->watchers.back()) : record_in_sale(lots->done)));
  };
  return {ServiceKind::customers, wire::encode_as<customers::Command>(list), std::move(then)};
}

class ClosingMail final : public outbox::Source {
 public:
  explicit ClosingMail(const SaleService& sale) : Source({.interval = 1s}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const SaleBook& book = sale_.book();
    if (!sends_mail(book, view) || !view.is_open(ServiceKind::customers)) return true;
    const auto is_announced = [&book](LotIndex index) {
      return book.notices().mail().is_announced(index, book.lot(index).record().round);
    };
    if (lots_ && lots_->done.closing.back() >= book.size()) lots_.reset();  // Staff have deleted lots.
    if (lots_ && std::ranges::all_of(lots_->done.closing, is_announced)) lots_.reset();
    if (!lots_ && !book.is_paused()) choose_lots(book, view.time);
    if (lots_) due.push_back({lots_->job_key, notify_watchers(lots_, {})});
    return true;
  }

 private:
  static constexpr std::size_t kMostLots = 500;

  /// Once one lot is due, those that follow closely join it. Staggered lots would otherwise cause a message each.
  void choose_lots(const SaleBook& book, WallTime now) {
    ClosingLots lots{"closing " + std::to_string(++batches_), book.terms().sale};
    std::string prefix = mail_key_prefix(book) + "closing/";
    // Watchers get another reminder before a postponed close.
    if (const WallTime changed = book.record().schedule_mail.changed; changed != WallTime{})
      prefix += std::to_string(changed.micros) + "/";
    bool is_due = false;
    std::vector<LotIndex> near;
    for (LotIndex index = 0; index < book.size(); ++index) {
      const LotRecord& lot = book.lot(index).record();
      if (lot.state != State::open || lot.end == WallTime{}) continue;
      const Duration lead = std::min(kClosingSoon, (lot.end - lot.start) / 4);
      if (lot.end - now > lead + lead / 4 || book.notices().mail().is_announced(index, lot.round)) continue;
      is_due = is_due || lot.end - now <= lead;
      if (near.size() < kMostLots) near.push_back(index);
    }
    if (!is_due) return;
    for (const LotIndex index : near) {
      const LotRecord& lot = book.lot(index).record();
      lots.request_keys[lot.terms.number] = prefix + std::to_string(index) + "/" + std::to_string(lot.round);
    }
    lots.done.closing = std::move(near);
    lots_ = std::make_shared<const ClosingLots>(std::move(lots));
  }

  const SaleService& sale_;
  std::shared_ptr<const ClosingLots> lots_;
  std::uint64_t batches_ = 0;
};

}  // namespace

outbox::Sources with_mail_sources(const SaleService& sale, outbox::Sources sources) {
  sources.push_back(std::make_unique<NoticeMail>(sale));
  sources.push_back(std::make_unique<ClosingMail>(sale));
  sources.push_back(std::make_unique<ScheduleMail>(sale));
  sources.push_back(std::make_unique<ReserveMail>(sale));
  sources.push_back(std::make_unique<RestoreMail>(sale));
  sources.push_back(std::make_unique<LostBidsMail>(sale));
  return sources;
}

Reply SaleService::on(const Context& /*context*/, const MailQueued& queued, Events& /*events*/) {
  const auto is_lot = [this](LotIndex index) { return index < book_->size(); };
  if (queued.notices > book_->notices().last() || !std::ranges::all_of(queued.closing, is_lot))
    return refused("unknown_notice"_code, "the sale has no such notice or lot");
  // Activating it now would take back an archiving that the leader may have reported.
  if (book_->record().archived != WallTime{} && !book_->mail().is_active()) return Done{};
  book_->mail().advance(queued.notices, queued.paddle);
  for (const LotIndex index : queued.closing) book_->mail().set_announced(index, book_->lot(index).record().round);
  return Done{};
}

Mine mail_lots(const SaleBook& book, const AskMailLots& ask) {
  Mine mine;
  mine.paddle = book.paddle_of(ask.bidder);
  // Staff may have merged the bidder's records while the message waited.
  const Participant person(book, mine.paddle, kLevel);
  for (const std::string& number : ask.lots) {
    const auto index = book.find(number);
    if (!index || mine.lots.size() == kMaxPage) continue;
    const Lot& lot = book.lot(*index);
    const Fate fate = mine.paddle == 0 ? Fate::waits : lot.fate_of(person.paddle_on(lot));
    const bool is_own_price = fate == Fate::offered || fate == Fate::won;
    mine.lots.push_back({lot.terms().title, lot.terms().taxed,
                         is_own_price ? lot.view(book.now()) : public_view(lot, book.now()), fate});
  }
  return mine;
}

}  // namespace gavel::sale
