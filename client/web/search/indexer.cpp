#include "client/web/search/indexer.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <thread>

#include "client/web/link.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

constexpr Duration kBetweenUpdates = 3s;
/// A search waits for an update of an index that is older than this, but not for longer than kUpdatePatience.
constexpr Duration kIndexFreshFor = 10s;
constexpr Duration kUpdatePatience = 1s;
/// While archived sales are indexed, the others are checked again at this interval.
constexpr Duration kArchivesPerRound = 3s;
constexpr Duration kRetrySaleAfter = 10s;
/// Leaves the node time for bids between two pages of lots.
constexpr Duration kBetweenPages = 1ms;

/// Differs after a sale is archived, restored, or created again under the same ID.
std::string listing_version(const directory::Sale& listed) {
  return std::to_string(listed.group.value) + '/' + std::to_string(listed.added.micros) + '/' +
         std::to_string(listed.archived.value_or(WallTime{}).micros) + '/';
}

std::string read_failure(const client::Outcome& outcome) {
  return outcome.message.empty() ? "the cluster refused the request" : outcome.message;
}

}  // namespace

void lower_thread_priority() {
  constexpr int kNiceness = 10;
  ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()),
                ::getpriority(PRIO_PROCESS, static_cast<id_t>(::getpid())) + kNiceness);
}

void Indexer::update() {
  const std::lock_guard lock(mutex_);
  const TimePoint now = bus::steady_now();
  if (is_running_ || now < finished_ + kBetweenUpdates) return;
  thread_.give([this](const std::stop_token& stop) { run(stop); });
  is_running_ = true;
  started_ = now;
  if (now > checked_ + kIndexFreshFor) pending_.reset();
}

std::optional<std::size_t> Indexer::pending_sales() {
  std::unique_lock lock(mutex_);
  const TimePoint now = bus::steady_now();
  if (is_running_)
    progressed_.wait_for(lock, started_ + kUpdatePatience - now,
                         [&] { return !is_running_ || now <= checked_ + kIndexFreshFor; });
  return pending_;
}

void Indexer::invalidate() {
  const std::lock_guard lock(mutex_);
  pending_.reset();
  checked_ = finished_ = kLongAgo;
}

void Indexer::report(std::size_t pending, bool is_checked) {
  const std::lock_guard lock(mutex_);
  const TimePoint now = bus::steady_now();
  if (is_checked || now > checked_ + kIndexFreshFor) pending_ = pending;
  if (is_checked) checked_ = now;
  progressed_.notify_all();
}

void Indexer::run(const std::stop_token& stop) {
  lower_thread_priority();
  Result<bool> has_more = true;
  while (has_more.value_or(false) && !stop.stop_requested()) has_more = run_round();
  const std::string error = has_more ? "" : has_more.error().message;
  if (std::exchange(last_error_, error) != error && !has_more)
    std::cerr << "gavel-web: cannot update the search index: " + error + ". The next search retries\n";
  const std::lock_guard lock(mutex_);
  is_running_ = false;
  finished_ = bus::steady_now();
  progressed_.notify_all();
}

Result<bool> Indexer::run_round() {
  auto stored = index_.versions();
  if (!stored) return fail(stored.error().message);
  const auto sales = published_sales();
  if (!sales) return fail(sales.error().message);

  Versions versions;
  std::vector<const directory::Sale*> current;
  std::vector<const directory::Sale*> archived;  // Only those that the index lacks.
  for (const directory::Sale& listed : *sales) {
    versions.insert(stored->extract(listed.id));
    if (!listed.archived)
      current.push_back(&listed);
    else if (!versions[listed.id].starts_with(listing_version(listed)))
      archived.push_back(&listed);
  }
  for (const auto& [id, version] : *stored) {
    if (const auto removed = index_.remove(id); !removed) return fail(removed.error().message);
    seen_.erase(id);
  }

  std::size_t pending = current.size() + archived.size();
  report(pending, false);
  for (const directory::Sale* listed : current)
    if (try_sale(*listed, versions, false)) report(--pending, false);
  const TimePoint until = bus::steady_now() + kArchivesPerRound;
  const std::size_t pending_before = pending;
  // Sales that have failed come last, so that they cannot use up every round.
  std::stable_partition(archived.begin(), archived.end(),
                        [this](const auto* one) { return !retry_at_.contains(one->id); });
  for (const directory::Sale* listed : archived)
    if (bus::steady_now() < until && try_sale(*listed, versions, false)) report(--pending, false);
  report(pending, true);
  if (pending > 0 && pending < pending_before) return true;
  // No search waits for this.
  for (const directory::Sale* listed : current) try_sale(*listed, versions, true);
  return false;
}

/// The newest come first.
Result<std::vector<directory::Sale>> Indexer::published_sales() {
  if (!connection_) {
    auto connected = cli::Connection::to_any(settings_);
    if (!connected) return fail(connected.error().message);
    connection_ = *std::move(connected);
  }
  const auto outcome = connection_->local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{}));
  auto listed = answer_in<directory::Sales, directory::Answer>(outcome);
  if (!listed) return fail(read_failure(outcome));
  std::ranges::sort(listed->sales, std::greater(), &directory::Sale::added);
  return std::move(listed->sales);
}

bool Indexer::try_sale(const directory::Sale& listed, Versions& versions, bool thorough) {
  const auto retry = retry_at_.find(listed.id);
  if (retry != retry_at_.end() && bus::steady_now() < retry->second) return false;
  const auto indexed = index_sale(listed, versions[listed.id], thorough);
  if (indexed) {
    retry_at_.erase(listed.id);
    return true;
  }
  if (retry == retry_at_.end())
    std::cerr << "gavel-web: cannot index sale " + listed.id + ": " + indexed.error().message +
                     ". A later search retries\n";
  retry_at_[listed.id] = bus::steady_now() + kRetrySaleAfter;
  seen_.erase(listed.id);
  return false;
}

Result<void> Indexer::index_sale(const directory::Sale& listed, std::string& version, bool thorough) {
  const auto outcome = connection_->local(listed.group, wire::encode_as<sale::Question>(sale::AskSale{}));
  auto view = answer_in<sale::SaleView, sale::Answer>(outcome);
  if (!view) return fail(read_failure(outcome));
  const WallTime restored = view->restores.empty() ? WallTime{} : view->restores.back().time;
  SaleToIndex sale{listing_version(listed) + std::to_string(view->edition) + '/' + std::to_string(restored.micros),
                   listed.added, *std::move(view)};
  const auto seen = seen_.find(listed.id);
  sale.keeps_texts = seen != seen_.end() && sale.version == version;
  if (sale.keeps_texts && seen->second.view == outcome.body) {
    // Bids and photographs change only the log index. So do health checks, which makes it a weak sign of a change.
    const bool takes_bids = sale.view.lots.at(static_cast<std::size_t>(sale::State::open)) > 0;
    if (seen->second.slot == outcome.slot || takes_bids == thorough) return {};
  }
  if (auto done = read_lots(listed.group, sale).and_then([&] { return index_.put(sale); }); !done) return done;
  version = sale.version;
  if (listed.archived)
    seen_.erase(listed.id);
  else
    seen_[listed.id] = {outcome.body, outcome.slot};
  return {};
}

Result<void> Indexer::read_lots(GroupId group, SaleToIndex& sale) {
  for (std::string after;; after = sale.lots.back().terms.number) {
    const auto outcome = connection_->local(
        group, sale.keeps_texts ? wire::encode_as<sale::Question>(sale::AskLots{after, sale::kMaxPage})
                                : wire::encode_as<sale::Question>(sale::AskDescribedLots{after}));
    auto page = answer_in<sale::Lots, sale::Answer>(outcome);
    if (!page) return fail(read_failure(outcome));
    std::ranges::move(page->lots, std::back_inserter(sale.lots));
    if (page->lots.empty() || sale.lots.size() >= page->total) return {};
    std::this_thread::sleep_for(kBetweenPages);
  }
}

}  // namespace gavel::web
