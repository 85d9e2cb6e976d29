#include "client/web/link.hpp"

#include <algorithm>
#include <iostream>

#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

/// A sale that is missing from the cached list may be new, so the lookup is repeated with a list of at most this age.
constexpr Duration kJustNow = 50ms;

std::size_t weight_of(const Bytes& question, const client::Outcome& outcome) {
  return 512 + question.size() + outcome.body.size();
}

}  // namespace

Response refusal_for(const client::Outcome& outcome) {
  if (outcome.code == "sale_archived"_code) return refusal(409, "closed", outcome.message, outcome.code);
  if (outcome.code == "archive_unavailable"_code) return refusal(503, "unavailable", outcome.message, outcome.code);
  switch (outcome.kind) {
    case client::OutcomeKind::ok:
      return refusal(503, "unavailable", "the cluster cannot handle this request now; retry in a moment");
    case client::OutcomeKind::unknown:
      return refusal(504, "unknown", outcome.message, "outcome_unknown"_code);
    case client::OutcomeKind::forbidden:
      return outcome.needs_log_in ? refusal(401, "no_session", outcome.message)
                                  : refusal(403, "forbidden", outcome.message, outcome.code);
    case client::OutcomeKind::malformed:
      return refusal(400, "malformed", outcome.message);
    case client::OutcomeKind::too_large:
      return refusal(413, "too_large", outcome.message);
    case client::OutcomeKind::busy:
      return refusal(429, "busy", outcome.message);
    default:
      return outcome.session_over ? refusal(410, "session_over", outcome.message)
                                  : refusal(503, "unavailable", outcome.message);
  }
}

bool is_outage(const client::Outcome& outcome) {
  using enum client::OutcomeKind;
  return outcome.kind == unknown || outcome.kind == busy || outcome.kind == no_answer || outcome.kind == unreachable;
}

bool is_outdated(const client::Outcome& outcome) {
  return outcome.kind == client::OutcomeKind::ok && !outcome.message.empty();
}

Response outdated_view() {
  return refusal(503, "unavailable", "the cluster is starting or has no quorum; retry in a moment");
}

Response needs_upgrade(const std::string& feature) {
  return refusal(409, "needs_upgrade", feature + " needs a newer cluster; upgrade all nodes");
}

Link::Link(Loop& loop, std::unique_ptr<cli::Connection> connection)
    : connection_(std::move(connection)),
      turn_(loop, [this] { turn(); }),
      upkeep_(loop,
              [this] {
                sweep();
                set_clock();
              }),
      time_(bus::wall_now()),
      time_at_(bus::steady_now()) {
  loop.when_readable(connection_->fd(), [this] { turn(); });
  set_clock();
}

cli::Connection& Link::connection() {
  turn_.within({});
  return *connection_;
}

void Link::turn() {
  if (connection_->turn_without_waiting()) return turn_.within({});
  const TimePoint at = bus::steady_now();
  turn_.within(std::clamp(connection_->client().next_deadline(), at + 1ms, at + 1s) - at);
}

WallTime Link::now() const { return time_ + (bus::steady_now() - time_at_); }

void Link::set_clock() {
  look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseRules{}), {},
       [this](const client::Outcome& outcome) {
         if (const auto settings = answer_in<directory::HouseRulesNow, directory::Answer>(outcome))
           zone_ = settings->rules.zone;
       });
  connection().begin_status(kTimeout, [this](const client::Outcome& outcome) {
    const auto report = wire::decode<wire::StatusReport>(outcome.body);
    const bool knows = report && report->time != WallTime{};
    if (knows) {
      time_ = report->time;
      time_at_ = bus::steady_now();
    }
    if (std::exchange(trouble_, outcome.message) != outcome.message)
      std::cerr << "gavel-web: " << (report ? "reconnected to the cluster" : "cannot reach the cluster: " + trouble_)
                << '\n';
    upkeep_.within(knows ? 5s : 1s);
  });
}

// ---- shared response cache --------------------------------------------------------------------------------------

void Link::look(GroupId group, const Bytes& question, Duration age, Done done) {
  const TimePoint at = bus::steady_now();
  Kept& kept = kept_[{group, question}];
  kept.used = at;
  if (const auto outcome = kept.outcome; outcome && at < kept.asked + age) return done(*outcome);
  kept.waiting.push_back(std::move(done));
  if (kept.waiting.size() > 1) return;
  const auto keep = [this, group, question, at, age](const client::Outcome& outcome) {
    Kept& place = kept_[{group, question}];
    const auto waiting = std::exchange(place.waiting, {});
    if (outcome.kind == client::OutcomeKind::ok)
      place = {at, at + age, at, std::make_shared<client::Outcome>(outcome), {}};
    kept_bytes_ += weight_of(question, outcome);
    if (kept_bytes_ > kMostKeptBytes) sweep();
    for (const Done& one : waiting) one(outcome);
  };
  // A local read keeps sales reachable while the directory has no quorum.
  if (group == kDirectoryGroup)
    connection().begin_local(group, question, kTimeout, keep);
  else
    connection().begin_query(group, question, kTimeout, keep);
}

bool Link::would_share(GroupId group, const Bytes& question, Duration age) const {
  const auto found = kept_.find({group, question});
  if (found == kept_.end()) return false;
  const Kept& kept = found->second;
  return !kept.waiting.empty() || (kept.outcome && bus::steady_now() < kept.asked + age);
}

void Link::forget(GroupId group, const Bytes& question) {
  if (group == kDirectoryGroup) recent_sales_.clear();
  if (const auto kept = kept_.find({group, question}); kept != kept_.end()) kept->second.outcome.reset();
}

void Link::sweep() {
  const TimePoint at = bus::steady_now();
  std::multimap<TimePoint, decltype(kept_)::iterator, std::greater<>> by_use;
  for (auto each = kept_.begin(); each != kept_.end(); ++each) by_use.emplace(each->second.used, each);
  kept_bytes_ = 0;
  recent_sales_.clear();
  for (const auto& [used, each] : by_use) {
    const Kept& kept = each->second;
    if (kept.outcome && at < kept.until && kept_bytes_ < kMostKeptBytes / 4 * 3)
      kept_bytes_ += weight_of(each->first.second, *kept.outcome);
    else if (kept.waiting.empty())
      kept_.erase(each);
  }
}

// ---- group lookup -----------------------------------------------------------------------------------------------

Bytes Link::sales_query() const {
  return wire::encode_as<directory::Question>(directory::AskSales{.sale = {}, .without_cards = true});
}

void Link::unstored_sales(const Found<std::vector<directory::Sale>>& found, Duration age) {
  look(kDirectoryGroup, sales_query(), age, [found](const client::Outcome& outcome) {
    auto listed = answer_in<directory::Sales, directory::Answer>(outcome);
    listed ? found(std::move(listed->sales)) : found(tl::unexpected(refusal_for(outcome)));
  });
}

void Link::sales(const Found<std::vector<directory::Sale>>& found, Duration age) {
  const auto drop_archived = [found](auto listed) {
    if (listed) std::erase_if(*listed, [](const directory::Sale& sale) { return sale.archived.has_value(); });
    found(std::move(listed));
  };
  unstored_sales(drop_archived, age);
}

void Link::confirm_metadata(Done done) {
  unconfirmed_.push_back(std::move(done));
  if (unconfirmed_.size() == 1) begin_confirmation();
}

void Link::begin_confirmation() {
  const auto finish = [this, covered = std::ssize(unconfirmed_)](const client::Outcome& outcome) {
    // A failure also ends the wait of later callers, so that none waits for two timeouts.
    const auto end = outcome.kind == client::OutcomeKind::ok ? unconfirmed_.begin() + covered : unconfirmed_.end();
    const std::vector<Done> finished(unconfirmed_.begin(), end);
    unconfirmed_.erase(unconfirmed_.begin(), end);
    if (!unconfirmed_.empty()) begin_confirmation();
    for (const Done& one : finished) one(outcome);
  };
  connection().begin_query(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskStanding{}), kTimeout,
                           finish);
}

void Link::find_archived_sale(const std::string& id, const Found<GroupId>& found, Duration age) {
  const auto search = [this, id, found, age](const auto& list) {
    if (!list) return found(tl::unexpected(list.error()));
    if (const auto* sale = (*list)->find(id)) return found(sale->group);
    if (age > kJustNow) return find_sale(id, found, kJustNow);
    if (age > Duration())
      return confirm_metadata([this, id, found](const client::Outcome& outcome) {
        outcome.kind == client::OutcomeKind::ok ? find_sale(id, found, {}) : found(tl::unexpected(outdated_view()));
      });
    found(tl::unexpected(refusal(404, "unknown_sale", "sale not found; GET /api/sales lists the sales")));
  };
  // A repeated attempt needs a list that is newer than the one from which the sale has just left.
  archives_.read(search, age > kJustNow ? age : Duration());
}

std::optional<GroupId> Link::recent_sale(const std::string& id) const {
  const auto found = recent_sales_.find(id);
  if (found == recent_sales_.end() || bus::steady_now() >= found->second.second + kJustNow) return {};
  return found->second.first;
}

void Link::find_sale(const std::string& id, const Found<GroupId>& found, Duration age) {
  if (const auto known = recent_sale(id); known && age > kJustNow) return found(*known);
  unstored_sales(
      [this, id, found, age](const auto& listed) {
        if (!listed) return found(tl::unexpected(listed.error()));
        const auto sale = std::ranges::find(*listed, id, &directory::Sale::id);
        if (sale != listed->end()) {
          recent_sales_[id] = {sale->group, bus::steady_now()};
          return found(sale->group);
        }
        find_archived_sale(id, found, age);
      },
      age);
}

void Link::find_standing(requests::Group which, bool opens, const Found<GroupId>& found) {
  const std::string name(requests::standing_name(which));
  const Bytes question = wire::encode_as<directory::Question>(directory::AskStanding{});
  const auto decide = [this, name, opens, found, question](const client::Outcome& outcome) {
    const auto standing = answer_in<directory::Standing, directory::Answer>(outcome);
    if (!standing) return found(tl::unexpected(refusal_for(outcome)));
    const auto group = std::ranges::find(standing->groups, name, &directory::StandingGroup::name);
    if (group != standing->groups.end()) return found(group->group);
    if (!opens)
      return found(
          tl::unexpected(refusal(404, "not_open", "group " + name + " does not exist yet; the first write creates it",
                                 "group_not_created"_code)));
    connection().begin_command(kDirectoryGroup, wire::encode_as<directory::Command>(directory::OpenStanding{name}),
                               kTimeout, [this, found, question](const client::Outcome& opening) {
                                 forget(kDirectoryGroup, question);
                                 const auto opened = answer_in<directory::StandingOpened, directory::Reply>(opening);
                                 opened ? found(opened->standing.group) : found(tl::unexpected(refusal_for(opening)));
                               });
  };
  // A cached list may be older than the group, for example just after the first invoices are issued.
  const bool is_shared = would_share(kDirectoryGroup, question, 1s);
  // A missing accounts group would end the visitor's login. The other groups are optional, and pages probe for them.
  const bool confirms = which == requests::Group::customers && !opens;
  look(kDirectoryGroup, question, 1s, [=, this](const client::Outcome& outcome) {
    const auto standing = answer_in<directory::Standing, directory::Answer>(outcome);
    const bool is_miss = standing && std::ranges::count(standing->groups, name, &directory::StandingGroup::name) == 0;
    if (is_miss && confirms) return confirm_metadata(decide);
    if (is_miss && is_shared) return look(kDirectoryGroup, question, 0s, decide);
    decide(outcome);
  });
}

}  // namespace gavel::web
