// Bounds the memory that ZeroMQ holds for a Listener's connections. ZeroMQ does not report it, so this compares the
// kernel's byte counts with those of the messages that have passed the Listener. See "Memory limits" in README.md.
#include <linux/tcp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <ranges>

#include "common/bus/listener.hpp"

namespace gavel::bus {
namespace {

constexpr std::int64_t kKiB = 1024;
constexpr std::int64_t kMiB = 1024 * kKiB;

/// ZeroMQ needs 64 bytes for an empty part of a message, which has 2 bytes on the wire, or 35 if it is encrypted.
constexpr std::int64_t kPlainWeight = 32;
constexpr std::int64_t kEncryptedWeight = 4;
/// The worst case of memory for all incomplete messages of a socket, unless its largest frame needs more.
constexpr std::int64_t kIncompleteBudget = 128 * kMiB;
/// ZeroMQ's read buffer and the handshake, in addition to one frame.
constexpr std::int64_t kReadAheadBytes = 16 * kKiB;
/// The handshake and ZMTP pings never become messages. A connection that has delivered one is forgiven this much.
constexpr std::int64_t kForgivenBytes = 2 * kKiB;

constexpr std::int64_t kBacklogBudget = 64 * kMiB;
/// Only small frames may use the rest, so that a flood of large ones does not disconnect bidders.
constexpr std::int64_t kLargeBacklogBudget = 48 * kMiB;

constexpr std::int64_t kUnsentBudget = 96 * kMiB;
/// The limit for one connection on which nothing was sent for kStuckMs.
constexpr std::int64_t kMaxStuckBytes = 32 * kMiB;
constexpr std::uint32_t kStuckMs = 100;

/// How much may be published while a subscriber's connection stays full.
constexpr std::int64_t kMaxLagBytes = 64 * kMiB;
/// All that a subscriber may send on one connection, which is enough for 12,000 groups.
constexpr std::int64_t kMaxPlainSubscriptionBytes = 256 * kKiB;
constexpr std::int64_t kMaxEncryptedSubscriptionBytes = 640 * kKiB;

}  // namespace

std::int64_t Listener::Connection::incomplete() const { return std::max<std::int64_t>(read - delivered, 0); }

std::int64_t Listener::Connection::worst_case() const {
  return incomplete() * (encrypted ? kEncryptedWeight : kPlainWeight);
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
  const std::int64_t correction = delivered != connection.delivered_before && rest < kForgivenBytes ? rest : 0;
  connection.delivered += correction;
  connection.delivered_before = delivered + correction;
  int unread = 0;
  if (rest >= kForgivenBytes) ::ioctl(connection.descriptor, FIONREAD, &unread);
  connection.read = received - unread;

  // A PUB does not tell who gets a message, so everything counts since the connection last had room.
  if (publishes_ && info.tcpi_notsent_bytes == 0) connection.queued = queued;
  connection.unsent =
      queued - (publishes_ ? connection.queued.load() : static_cast<std::int64_t>(info.tcpi_bytes_acked));
  if (connection.unsent < 0) connection.queued -= connection.unsent;  // The kernel also counts ZMTP's headers.
  connection.stuck = info.tcpi_notsent_bytes > 0 && info.tcpi_last_data_sent >= kStuckMs;
  return connection.incomplete() > 0 || connection.unsent > 0;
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
  if (!publishes_) return limit_router(busy) || !gone_.empty();
  for (const auto& connection : busy)
    if (connection->unsent > kMaxLagBytes ||
        connection->read > (connection->encrypted ? kMaxEncryptedSubscriptionBytes : kMaxPlainSubscriptionBytes))
      reset(*connection);
  return false;
}

bool Listener::limit_router(Connections& busy) {
  const auto total = [&](auto cost) {
    std::int64_t sum = 0;
    for (const auto& connection : busy) sum += connection->ended ? 0 : std::max<std::int64_t>(cost(connection), 0);
    return sum;
  };
  const auto reset_largest = [&](auto cost, std::int64_t budget) {
    std::int64_t excess = total(cost) - budget;
    if (excess > 0) std::ranges::sort(busy, std::greater(), cost);
    for (auto it = busy.begin(); excess > 0; ++it) {
      if (!(*it)->ended) excess -= cost(*it);
      reset(**it);
    }
  };
  const auto worst_case = std::mem_fn(&Connection::worst_case);
  const std::int64_t budget = std::max(kIncompleteBudget, max_frame_bytes_ * kPlainWeight * 3 / 2);
  const auto is_endless = [&](const auto& each) { return each->incomplete() > max_frame_bytes_ + kReadAheadBytes; };

  // Complete messages look incomplete until they are received, so a busy loop alone must not convict anyone.
  constexpr auto kUnknown = std::numeric_limits<std::int64_t>::max();
  std::int64_t before = kUnknown;
  while (total(worst_case) < before && (total(worst_case) > budget || std::ranges::any_of(busy, is_endless))) {
    before = total(worst_case);
    fill_backlog();
  }
  for (const auto& connection : busy)
    if (is_endless(connection) || (connection->stuck && connection->unsent > kMaxStuckBytes)) reset(*connection);
  reset_largest(worst_case, budget);
  reset_largest(std::mem_fn(&Connection::unsent), kUnsentBudget);
  return before != kUnknown;
}

void Listener::fill_backlog() {
  // ZeroMQ serves the connections in turn, and notices a newly readable one within 100 parts.
  for (std::size_t left = connected_.size() + 256; left > 0; --left) {
    Frames frames;
    const int count = read_message(frames);
    if (count == 0) return;
    if (count != 2) continue;
    if (backlog_bytes_ < (frames.bytes() > kLargeFrameBytes ? kLargeBacklogBudget : kBacklogBudget)) {
      backlog_bytes_ += frames.bytes() + kMessageOverhead;
      backlog_.push_back(std::move(frames));
    } else if (Connection* sender = find(frames.connection())) {
      reset(*sender);
    }
  }
}

}  // namespace gavel::bus
