#include "tests/sim/cluster/cluster_mail.hpp"

#include <algorithm>

#include "common/wire/family.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sim {
namespace {

constexpr int kMailBidders = 4;
constexpr int kMailLots = 8;
constexpr const char* kMailSale = "spring";
/// This person watches every lot.
constexpr std::uint64_t kMailWatcher = 1;
/// By how much the times of two groups may differ.
constexpr Duration kMailClockSlack = 2s;

std::string mail_account(std::int64_t person) { return "reader " + std::to_string(person); }

std::string describe_topic(mail::Kind kind, std::uint64_t person, const std::string& lot) {
  return std::string(words_for(kind)) + " message about lot " + lot + " to person " + std::to_string(person);
}

}  // namespace

ClusterMail::ClusterMail(ClusterWorld& world, ClusterCalls& calls)
    : world_(world), calls_(calls), random_(world.random.fork()) {
  plan_people();
  plan_sale();
}

void ClusterMail::plan_people() {
  for (const auto& [name, group] : {std::pair{"house/people", &people_}, {"shop/customers", &customers_}})
    steps_.push_back({&directory_, wire::encode_as<directory::Command>(directory::OpenStanding{name}),
                      [this, opened = std::string(name), id = group](const client::Outcome& /*outcome*/) {
                        *id = world_.checks.directory.newest().standing.at(opened).group;
                      }});
  people::PutPeople put;
  for (int person = 1; person <= kMailBidders; ++person)
    put.people.push_back({.details = {.name = mail_account(person), .email = std::to_string(person) + "@example.org"}});
  steps_.push_back({&people_, wire::encode_as<people::Command>(put)});
  const desk::Password password{"correct horse"};
  for (int person = 1; person <= kMailBidders; ++person) {
    const people::LinkAccount link{static_cast<people::PersonId>(person), mail_account(person)};
    steps_.push_back({&customers_, wire::encode_as<desk::Request>(desk::Enrol{link.name, password})});
    steps_.push_back({&people_, wire::encode_as<people::Command>(link)});
  }
  const shop::Caller watcher{mail_account(kMailWatcher), {Bytes(shop::kSessionKeyBytes, 'w')}};
  steps_.push_back(
      {&customers_, wire::encode_as<desk::Request>(desk::Enter{watcher.account, password, watcher.session})});
  for (int lot = 1; lot <= kMailLots; ++lot)
    steps_.push_back({&customers_,
                      wire::encode_as<customers::Command>(customers::WatchLot{watcher, kMailSale, std::to_string(lot)}),
                      [](const client::Outcome& outcome) {
                        if (!std::holds_alternative<customers::Done>(reply_in<customers::Reply>(outcome)))
                          throw Violation(Invariant::contract, "a lot cannot be watched");
                      }});
}

void ClusterMail::plan_sale() {
  sale::Terms terms;
  terms.sale = kMailSale;
  terms.steps = {{0, 100}};
  terms.secret = Bytes(sale::kHashBytes, 's');
  steps_.push_back({&directory_, wire::encode_as<directory::Command>(directory::AddSale{wire::encode(terms)}),
                    [this](const client::Outcome& /*outcome*/) {
                      sale_ = world_.checks.directory.newest().sales.at(kMailSale).group;
                    }});
  sale::Import catalogue{1, 0, {}, true, 0, {}};
  for (int number = 1; number <= kMailLots; ++number) {
    sale::LotTerms& lot = catalogue.lots.emplace_back();
    lot.number = std::to_string(number);
    lot.start_price.minor = 1'000;
  }
  steps_.push_back({&sale_, wire::encode_as<sale::Command>(catalogue)});
  for (int person = 1; person <= kMailBidders; ++person)
    steps_.push_back({&sale_, wire::encode_as<sale::Command>(sale::Enrol{mail_account(person)})});
  steps_.push_back({&sale_, wire::encode_as<sale::Command>(sale::Schedule{{}, {}, 700ms, 2s})});
}

void ClusterMail::begin() {
  run_sale();
  run_adapter(world_.clients[3]);
  run_adapter(world_.clients[4]);
}

void ClusterMail::run_sale() {
  world_.timeline.after(random_.between(Duration(5ms), Duration(60ms)), [this] { run_sale(); });
  observe();
  if (is_archived()) steps_.clear();  // The reply to Archive may have been lost.
  if (under_way_ != 0) return;
  if (!steps_.empty()) {
    ++under_way_;
    calls_.command(world_.clients[0], *steps_.front().group, steps_.front().body,
                   [this](const client::Outcome& outcome) {
                     --under_way_;
                     if (outcome.kind != client::OutcomeKind::ok || steps_.empty()) return;
                     if (steps_.front().then) steps_.front().then(outcome);
                     steps_.pop_front();
                     observe();
                   });
  } else if (bids_left_ > 0) {
    bid();
  } else if (!std::exchange(ends_, true)) {
    // Lots keep closing after a buyer's first message has gone out, so that later wins must wait.
    ++under_way_;
    world_.timeline.after(Duration(5s), [this] { --under_way_; });
    steps_.push_back(
        {&sale_, wire::encode_as<sale::Command>(sale::Intervene{{}, sale::Action::end, {}, "it is late"})});
    steps_.push_back({&sale_, wire::encode_as<sale::Command>(sale::Archive{true})});
  }
}

void ClusterMail::bid() {
  --bids_left_;
  ++under_way_;
  const std::string lot = std::to_string(random_.between(1, kMailLots));
  const sale::Bid offer{
      lot, mail_account(random_.between(1, kMailBidders)), {minimum_.try_emplace(lot, 1'000).first->second, {}}};
  const sale::Intervene other{
      lot, random_.chance(0.4) ? sale::Action::withdraw : sale::Action::offer_next, {}, "a doubt"};
  const Bytes body =
      random_.chance(0.92) ? wire::encode_as<sale::Command>(offer) : wire::encode_as<sale::Command>(other);
  calls_.command(world_.clients[1], sale_, body, [this, lot](const client::Outcome& outcome) {
    --under_way_;
    const wire::Decoded<sale::Reply> reply(outcome.body);
    if (const auto* judged = reply.get_if<sale::BidReply>(); judged && judged->lot) minimum_[lot] = judged->lot->enough;
  });
}

/// Reads what is due from the notices that any replica has applied.
void ClusterMail::observe() {
  for (const auto index : world_.running()) {
    const auto* replica = sale_ ? world_.nodes[index].node->replica(sale_) : nullptr;
    const auto* service = replica ? host::service_in<sale::SaleService>(replica->machine()) : nullptr;
    if (!service) continue;
    const sale::SaleBook& book = service->book();
    while (observed_ < book.notices().last()) {
      const auto& notice = book.notices().at(++observed_);
      static const std::map<sale::Occasion, mail::Kind> kKinds{{sale::Occasion::outbid, mail::Kind::outbid},
                                                               {sale::Occasion::won, mail::Kind::won},
                                                               {sale::Occasion::withdrawn, mail::Kind::withdrawn},
                                                               {sale::Occasion::offered, mail::Kind::offered}};
      if (!kKinds.contains(notice.occasion)) continue;
      const sale::Lot& lot = book.lot(notice.lot);
      // The bidders enrolled in the order of their IDs, so each paddle is its person's ID.
      for (const sale::Paddle paddle : notice.to != 0 ? std::vector{notice.to} : lot.paddles())
        due_[{kKinds.at(notice.occasion), paddle, lot.terms().number}].push_back(notice.time);
    }
    for (sale::LotIndex lot = 0; lot < book.size(); ++lot)
      if (book.notices().mail().is_announced(lot, 0))
        due_.try_emplace({mail::Kind::closing, kMailWatcher, book.lot(lot).terms().number}, 1);
  }
}

std::optional<mail::MailStatus> ClusterMail::status(WallTime& now) const {
  const ClusterNode* leader = people_ ? world_.leader_of(people_) : nullptr;
  if (!leader) return {};
  const order::Replica& replica = *leader->node->replica(people_);
  now = replica.time({world_.timeline.now(), leader->node->time(world_.timeline.now()).value_or(WallTime{})});
  const wire::Decoded<mail::Answer> answer(
      replica.machine().query(wire::encode_as<mail::Question>(mail::AskMailStatus{})));
  const auto* found = answer.get_if<mail::MailStatus>();
  return found ? std::optional(*found) : std::nullopt;
}

void ClusterMail::run_adapter(ClusterClient& client) {
  world_.timeline.after(random_.between(Duration(20ms), Duration(100ms)), [this, &client] { run_adapter(client); });
  WallTime now;
  const auto queue = status(now);
  if (!queue || queue->waiting == 0 || queue->next_due > now || !busy_adapters_.insert(client.index).second) return;
  calls_.command(client, people_, wire::encode_as<mail::Command>(mail::TakeMail{1s}),
                 [this, &client](const client::Outcome& outcome) {
                   busy_adapters_.erase(client.index);
                   const wire::Decoded<mail::Reply> reply(outcome.body);
                   if (const auto* taken = reply.get_if<mail::MailTaken>(); taken && taken->job)
                     deliver(client, *taken->job, taken->now);
                 });
}

void ClusterMail::deliver(ClusterClient& client, const mail::Job& job, WallTime now) {
  const auto fails = [&] { return job.attempts < 3 && random_.chance(0.1); };
  if (fails()) return;  // The adapter crashes before it sends.
  const bool accepted = !fails();
  if (accepted) {
    const mail::Job& first = delivered_.try_emplace(job.id, Delivered{job, now}).first->second.job;
    if (first.queued != job.queued || first.lots != job.lots)
      throw Violation(Invariant::exactly_once, "a retry changed message " + std::to_string(job.id));
  }
  if (fails()) return;  // It crashes before it reports.
  const mail::ReportMail report{job.id, job.attempts, accepted ? mail::Outcome::sent : mail::Outcome::deferred, "451"};
  calls_.command(client, people_, wire::encode_as<mail::Command>(report), [](const client::Outcome& /*outcome*/) {});
}

bool ClusterMail::is_archived() const {
  return sale_ && world_.checks.directory.newest().sales.at(kMailSale).archived.has_value();
}

bool ClusterMail::is_lost() const {
  const auto is_orphan = [this](GroupId group) { return group && world_.is_orphan(group); };
  return is_orphan(people_) || is_orphan(customers_) || (!is_archived() && is_orphan(sale_));
}

std::string ClusterMail::missing() const {
  if (is_lost()) return {};
  if (!ends_ || !steps_.empty()) return "the sale is not over";
  if (!is_archived()) return "the sale is not archived";
  WallTime now;
  const auto queue = status(now);
  if (!queue) return "the mail queue has no leader";
  // An outbid message or a later win may wait longer than a cluster has to settle. The run then skips over that wait.
  return queue->waiting != 0 && queue->next_due < now + 10s ? "a message is due" : "";
}

void ClusterMail::end() const {
  if (is_lost()) {
    ++world_.statistics.orphans;
    return;
  }
  // A retry may come closer to the next message, so only first attempts count.
  std::map<std::uint64_t, WallTime> last_win;
  for (const auto& [id, message] : delivered_) {
    if (message.job.kind != mail::Kind::won || message.job.attempts != 1) continue;
    const WallTime last = std::exchange(last_win[message.job.person], message.taken);
    if (last != WallTime{} && message.taken < last + 10min)
      throw Violation(Invariant::contract, "person " + std::to_string(message.job.person) +
                                               " got two messages about wins within ten minutes");
  }
  std::map<Topic, std::vector<WallTime>> sent;
  for (const auto& [id, message] : delivered_)
    for (const mail::LotId& lot : message.job.lots)
      sent[{message.job.kind, message.job.person, lot.lot}].push_back(message.taken);
  for (const auto& [topic, notices] : due_) {
    const auto& times = sent[topic];
    if (times.empty() || std::ranges::max(times) + kMailClockSlack < notices.back())
      throw Violation(Invariant::durability, "the " + std::apply(describe_topic, topic) + " was not delivered");
  }
  for (const auto& [topic, times] : sent) {
    // A lot can close between queueing its watchers' messages and recording that.
    const bool is_watched = std::get<0>(topic) == mail::Kind::closing && std::get<1>(topic) == kMailWatcher;
    const std::size_t most = is_watched ? 1 : due_.contains(topic) ? due_.at(topic).size() : 0;
    if (times.size() > most)
      throw Violation(Invariant::exactly_once,
                      "the " + std::apply(describe_topic, topic) + " was sent more often than it was due");
  }
}

}  // namespace gavel::sim
