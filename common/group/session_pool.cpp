#include "common/group/session_pool.hpp"

#include <algorithm>

namespace gavel::group {

std::vector<SessionPool::Session>::iterator SessionPool::find(SessionId id) {
  return std::find_if(sessions_.begin(), sessions_.end(), [id](const Session& session) { return session.id == id; });
}

void SessionPool::opened(SessionId id) { sessions_.insert(sessions_.begin(), {.id = id}); }

std::optional<SessionPool::Ticket> SessionPool::acquire(TimePoint now) {
  auto session = find(current_);
  if (session == sessions_.end() || session->pending == 0 || session->pending >= window_) {
    const auto is_busy = [](const Session& each) { return each.pending > 0; };
    session = std::find_if(sessions_.rbegin(), sessions_.rend(), is_busy).base();
    if (session == sessions_.end()) return std::nullopt;
    current_ = session->id;
  }
  ++session->pending;
  session->used = now;
  return Ticket{.session = session->id, .number = ++session->acquired};
}

void SessionPool::applied(const Ticket& ticket) {
  const auto session = find(ticket.session);
  if (session == sessions_.end()) return;
  session->applied = std::max(session->applied, ticket.number);
  std::rotate(sessions_.begin(), session, session + 1);
}

void SessionPool::expired(SessionId id) { sessions_.erase(find(id), sessions_.end()); }

void SessionPool::release(const Ticket& ticket) {
  const auto session = find(ticket.session);
  // The numbers of refused commands never reached the log, so they are used again.
  if (session != sessions_.end() && --session->pending == 0) session->acquired = session->applied;
}

void SessionPool::drop_idle(TimePoint now, Duration longest) {
  for (Session& session : sessions_) session.used = std::min(session.used, now);
  std::erase_if(sessions_,
                [&](const Session& session) { return session.pending == 0 && now - session.used > longest; });
}

}  // namespace gavel::group
