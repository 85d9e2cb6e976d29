// Bounds the memory that ZeroMQ holds for a Listener's connections. ZeroMQ does not report it, so this compares the
// kernel's byte counts with those of the messages that have passed the Listener. See "Memory limits" in README.md.
#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <format>
#include <functional>
#include <ranges>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/bus/listener.hpp"

namespace gavel::bus {
namespace {

constexpr std::int64_t kKiB = 1024;
constexpr std::int64_t kMiB = 1024 * kKiB;

/// ZeroMQ needs 64 bytes for an empty part of a message, which has 2 bytes on the wire, or 35 if it is encrypted.
constexpr std::int64_t kPlainWeight = 32;
constexpr std::int64_t kEncryptedWeight = 4;
/// A subscription of a few bytes can add a table of 2 KiB to ZeroMQ's index. Encrypted ones need a node's or a
/// listener's key, and a large cluster has many.
constexpr std::int64_t kPlainSubscriptionWeight = 256;
constexpr std::int64_t kEncryptedSubscriptionWeight = 16;
/// The worst case of memory for a socket's incomplete messages or subscriptions, unless its largest frame needs more.
constexpr std::int64_t kInputBudget = 128 * kMiB;
/// ZeroMQ's read buffer and the handshake, in addition to one frame.
constexpr std::int64_t kReadAheadBytes = 16 * kKiB;
/// The handshake and ZMTP pings never become messages. A connection that has delivered one is forgiven this worst case.
constexpr std::int64_t kForgivenMemory = 64 * kKiB;
constexpr std::int64_t kBacklogBudget = 64 * kMiB;

constexpr std::int64_t kUnsentBudget = 96 * kMiB;
/// The limit for one connection whose receiver has had no room for kStuckMs. A slow link does not cause that.
constexpr std::int64_t kMaxStuckBytes = 24 * kMiB;
constexpr std::uint32_t kStuckMs = 50;

/// How far a subscriber may fall behind while its connection stays full.
constexpr std::int64_t kMaxLagBytes = 64 * kMiB;
/// A PUB accepts no new connections while the messages of this many closed ones wait for a busy loop.
constexpr std::size_t kMaxOrphanedSubscribers = 8;

}  // namespace

std::int64_t Listener::Connection::incomplete() const { return std::max<std::int64_t>(read - delivered, 0); }

std::int64_t Listener::weight(const Connection& connection) const {
  if (publishes_) return connection.encrypted ? kEncryptedSubscriptionWeight : kPlainSubscriptionWeight;
  return connection.encrypted ? kEncryptedWeight : kPlainWeight;
}

bool Listener::measure(Connection& connection) const {
  // Both are loaded before the kernel's counts, which therefore include all that has been delivered.
  const std::int64_t delivered = connection.delivered;
  const std::int64_t queued = publishes_ ? published_.load() : connection.queued.load();
  tcp_info info{};
  socklen_t size = sizeof info;
  if (::getsockopt(connection.descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) return false;

  const auto received = static_cast<std::int64_t>(info.tcpi_bytes_received);
  const std::int64_t rest = received - delivered;
  const bool is_little = rest * weight(connection) < kForgivenMemory;
  const std::int64_t correction = delivered != connection.delivered_before && is_little ? rest : 0;
  connection.delivered += correction;
  connection.delivered_before = delivered + correction;
  int unread = 0;
  if (!is_little) ::ioctl(connection.descriptor, FIONREAD, &unread);
  connection.read = received - unread;

  connection.unsent = queued - static_cast<std::int64_t>(info.tcpi_bytes_acked);
  if (publishes_) {
    // A PUB does not tell who gets a message, so all that was published since the connection last had room counts,
    // less what the subscriber has received since. A slow link can stay full although its subscriber keeps pace.
    if (info.tcpi_notsent_bytes == 0) connection.queued = connection.unsent;
    connection.unsent -= connection.queued;
  } else if (connection.unsent < 0) {
    connection.queued -= connection.unsent;  // The kernel also counts ZMTP's headers.
  }
  connection.stuck = info.tcpi_snd_wnd < info.tcpi_snd_mss && info.tcpi_last_data_sent >= kStuckMs;
  return connection.incomplete() > 0 || connection.unsent > 0 || !connection.is_proven;
}

bool Listener::check_memory() {
  // Memory grows only while the process uses CPU time, so this keeps the checks to a few percent of that time.
  constexpr std::clock_t kMillisecond = CLOCKS_PER_SEC / 1000;
  std::unique_lock lock(mutex_);
  const std::clock_t now = std::clock();
  if (now - checked_ < kMillisecond * std::min<std::clock_t>(1 + std::ssize(connected_) / 40, 100)) return false;
  checked_ = now;
  read_events();
  const auto all = std::views::values(connected_);
  Connections busy(all.begin(), all.end());
  lock.unlock();
  std::erase_if(busy, [this](const auto& connection) { return !measure(*connection); });
  lock.lock();
  read_events();  // It marks the connections whose descriptors have been reused in the meantime.
  const bool has_received = !publishes_ && set_aside(busy);
  for (const auto& each : busy) {
    if (publishes_ && each->unsent > kMaxLagBytes)
      reset(*each, std::format("this subscriber fell over {} MiB behind", kMaxLagBytes / kMiB));
    if (!publishes_ && is_endless(*each))
      reset(*each, std::format("its incomplete message exceeds {} KiB", (max_frame_bytes_ + kReadAheadBytes) / kKiB));
    if (!publishes_ && each->stuck && each->unsent > kMaxStuckBytes)
      reset(*each, std::format("it stopped reading while over {} MiB of responses waited", kMaxStuckBytes / kMiB));
  }
  const auto input_reason = [this](const Connection& each) {
    return std::format("all {} together exceed {} KiB", publishes_ ? "subscriptions" : "incomplete messages",
                       input_budget() / weight(each) / kKiB);
  };
  const auto unsent_reason = [](const Connection& /*each*/) {
    return std::format("all unsent responses together exceed {} MiB", kUnsentBudget / kMiB);
  };
  reset_largest(
      busy, input_budget(), [this](const Connection& each) { return worst_case(each); }, input_reason);
  if (!publishes_) reset_largest(busy, kUnsentBudget, &Connection::unsent, unsent_reason);
  if (publishes_ && orphans_ >= kMaxOrphanedSubscribers) set_shut(true);
  return has_received || orphans_ > 0 || !gone_.empty();
}

std::int64_t Listener::input_budget() const { return std::max(kInputBudget, max_frame_bytes_ * kPlainWeight * 3 / 2); }

std::int64_t Listener::worst_case(const Connection& connection) const {
  // Credit that may come from orphans must not hide an incomplete message.
  return connection.ended ? 0 : (connection.is_proven ? connection.incomplete() : connection.read) * weight(connection);
}

bool Listener::is_endless(const Connection& connection) const {
  return !connection.ended && connection.incomplete() > max_frame_bytes_ + kReadAheadBytes;
}

void Listener::reset_largest(Connections& busy, std::int64_t budget,
                             const std::function<std::int64_t(const Connection&)>& cost,
                             const std::function<std::string(const Connection&)>& reason) {
  std::erase_if(busy, [](const auto& each) { return each->ended; });
  std::int64_t excess = -budget;
  for (const auto& each : busy) excess += std::max<std::int64_t>(cost(*each), 0);
  if (excess > 0) std::ranges::sort(busy, std::greater(), [&](const auto& each) { return cost(*each); });
  for (auto it = busy.begin(); excess > 0; ++it) {
    excess -= cost(**it);
    reset(**it, reason(**it));
  }
}

bool Listener::set_aside(const Connections& busy) {
  // ZeroMQ keeps the messages of closed connections, which no count of the kernel shows.
  bool has_received = orphans_ > 0;
  for (const TimePoint end = steady_now() + 50ms; orphans_ > 0 && steady_now() < end;) fill_backlog();
  // Complete messages look incomplete until they are received, so a busy loop alone must not convict anyone.
  for (std::int64_t before = -1;; has_received = true) {
    std::int64_t total = 0;
    for (const auto& each : busy) total += worst_case(*each);
    const bool is_over =
        total > input_budget() || std::ranges::any_of(busy, [this](const auto& each) { return is_endless(*each); });
    if (!is_over || total == std::exchange(before, total)) return has_received;
    fill_backlog();
  }
}

void Listener::fill_backlog() {
  // ZeroMQ serves the connections in turn, and notices a newly readable one within 100 parts.
  for (std::size_t left = connected_.size() + 256; left > 0; --left) {
    Frames frames;
    const int count = read_message(frames);
    if (count == 0) return;
    if (count != 2) continue;
    backlog_bytes_ += frames.bytes() + kMessageOverhead;
    backlog_.push_back(std::move(frames));
    if (backlog_bytes_ > kBacklogBudget) trim_backlog();
  }
}

void Listener::trim_backlog() {
  std::map<Bytes, std::int64_t, std::less<>> kept;
  for (const Frames& frames : backlog_) kept[Bytes(frames[0])] += frames.bytes() + kMessageOverhead;
  std::vector<std::pair<Bytes, std::int64_t>> senders(kept.begin(), kept.end());
  std::ranges::sort(senders, std::greater(), [](const auto& sender) { return sender.second; });
  for (const auto& [name, bytes] : senders) {
    if (backlog_bytes_ <= kBacklogBudget * 3 / 4) break;
    backlog_bytes_ -= bytes;
    kept.erase(name);
    if (const auto named = named_.find(name); named != named_.end() && named->second->is_proven)
      reset(*named->second, std::format("over {} MiB of messages waited for this busy process", kBacklogBudget / kMiB));
  }
  std::erase_if(backlog_, [&](const Frames& frames) { return !kept.contains(frames[0]); });
}

}  // namespace gavel::bus
