#include "client/library/client.hpp"

#include <algorithm>
#include <deque>
#include <format>
#include <map>
#include <utility>

#include "client/library/socket_effects.hpp"
#include "client/library/timer.hpp"
#include "common/base/check.hpp"
#include "common/base/service_event.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/resolver.hpp"
#include "common/group/client_policy.hpp"
#include "common/hosting/watches.hpp"

namespace gavel::group {
namespace {

Result<Reply> reply_from(client::Outcome&& outcome, bool has_key) {
  using client::OutcomeKind;
  switch (outcome.kind) {
    case OutcomeKind::ok:
      // The command has run. This is the one error after which a program does not simply repeat it.
      if (outcome.code == "too_large") return fail("outcome_unknown"_code, outcome.message);
      return Reply{
          .slot = outcome.slot, .body = std::move(outcome.body), .position = outcome.index.transform([&](auto index) {
            return Position{outcome.slot, index};
          })};
    case OutcomeKind::unknown:
    case OutcomeKind::cancelled:
      return fail("outcome_unknown"_code, outcome.message + "; read the state before you repeat the command");
    case OutcomeKind::busy:
      return fail("busy"_code, outcome.message);
    case OutcomeKind::no_answer:
      return fail("unavailable"_code, outcome.message);
    case OutcomeKind::unreachable:  // A member cannot respond to a client with a wrong key.
      return fail("unavailable"_code,
                  outcome.message + (has_key ? "; check that the members run, and have this client's key" : ""));
    case OutcomeKind::too_large:
      return fail("too_large"_code, outcome.message);
    case OutcomeKind::forbidden:
      return fail("forbidden"_code, outcome.message);
    case OutcomeKind::unknown_group:
    case OutcomeKind::malformed:
    case OutcomeKind::refused:
      break;
  }
  return fail("refused"_code, outcome.message);
}

Duration bounded(Duration wait) { return std::clamp<Duration>(wait, Duration{}, std::chrono::years(100)); }

client::Options core_options(const ClientSettings& settings) {
  client::Options options;
  options.cluster = settings.name;
  options.id = ClientId{bus::random_seed() | 1U};
  options.secret = bus::random_bytes(wire::kLeastSecret);
  options.password_timeout = {};  // A service's bytes can look like a request with a password.
  return options;
}

}  // namespace

class Client::Impl final : private bus::ClientSink {
 public:
  explicit Impl(const ClientSettings& settings)
      : core(core_options(settings), Random(bus::random_seed())),
        timeout_(settings.timeout),
        has_key_(settings.key.has_value()) {
    socket_.set_pass(settings.key);
  }
  ~Impl() override {
    core.close(bus::steady_now());
    carry_out();
  }

  Result<void> find(const std::vector<std::string>& members) {
    Result<void> found = fail("ClientSettings::members is empty; list at least one member as HOST:PORT");
    std::vector<std::string> names;
    for (const std::string& member : members) {
      const auto parsed = bus::parse_host(member);
      if (!parsed || parsed->port == 0) return fail("invalid member '" + member + "': expected HOST:PORT");
      members_.push_back(*parsed);
      if (!bus::parse_address(member)) names.push_back(parsed->host);
      const auto addresses = bus::addresses_of(parsed->host);
      if (addresses) addresses_[parsed->host] = *addresses;
      if (!found) found = addresses.map([](const auto&) {});
    }
    if (!names.empty()) socket_.watch_fd(resolver_.emplace(names).fd());
    give_addresses();
    return found;
  }

  void begin(bool is_command, Bytes body, Then then, std::optional<Duration> timeout) {
    const TimePoint now = wake();
    const auto start = is_command ? &client::Client::command : &client::Client::query;
    const client::CallId call = (core.*start)(now, kServedGroup, std::move(body), bounded(timeout.value_or(timeout_)));
    if (then) pending_.emplace_hint(pending_.end(), call, std::move(then));
  }

  Result<Reply> wait(bool is_command, Bytes body, std::optional<Duration> timeout) {
    // Another callback can throw, and the call then outlives this function.
    const auto result = std::make_shared<std::optional<Result<Reply>>>();
    begin(
        is_command, std::move(body), [result](Result<Reply> reply) { *result = std::move(reply); }, timeout);
    while (!*result) turn(bus::steady_now() + 1s);
    return std::move(**result);
  }

  void turn(TimePoint until) {
    GAVEL_CHECK(!in_callback_, "a client's callback calls neither poll() nor a blocking command() or query()");
    catch_up_after_pause();
    // An exception from a callback leaves work undone.
    std::optional<TimePoint> next;
    const auto arm = [&](void*) { wake_loop_at(next.value_or(kLongAgo)); };
    const std::unique_ptr<void, decltype(arm)> on_return(this, arm);
    if (deliver()) until = kLongAgo;  // The program may be waiting for just that callback.
    used_socket_ = false;
    until = std::min(until, core.next_deadline());
    if (until > bus::steady_now()) wake_loop_at(kNever);  // The timer would end this wait too.
    socket_.poll(until, *this);
    core.tick(polled_at_ = bus::steady_now());
    deliver();
    if (!used_socket_ && ready_.empty()) next = core.next_deadline();
  }

  int fd() {
    if (!timer_) {
      socket_.watch_fd(timer_.emplace().fd());
      wake_loop_at(kLongAgo);
    }
    return socket_.fd();
  }

  /// Call it before giving the core something to send.
  TimePoint wake() {
    wake_loop_at(kLongAgo);
    return catch_up_after_pause();
  }

  /// A program that has not polled for long has sent no pings, so its member may have forgotten it. A command on that
  /// connection would count as possibly executed, and could then not move from an expired session to a new one.
  TimePoint catch_up_after_pause() {
    constexpr Duration kLongPause = 1s;
    const TimePoint now = bus::steady_now();
    if (now < polled_at_ + kLongPause) return now;
    if (now > polled_at_ + client::Options().ping_idle) core.close(now);
    carry_out();
    socket_.poll(kLongAgo, *this);  // The connection may have broken meanwhile.
    polled_at_ = now;
    return now;
  }

  void unwatch(const Bytes& topic) {
    wake_loop_at(kLongAgo);
    core.unwatch(kServedGroup, topic);
    forget_events(topic);
    watchers.erase(topic);
  }

  /// Drops the events that a former watch of the topic has not got yet.
  void forget_events(const Bytes& topic) {
    refusals_.erase(topic);
    carry_out();
    std::erase_if(ready_, [&topic](const client::Effect& effect) {
      const auto* event = std::get_if<client::Event>(&effect);
      const auto* gap = std::get_if<client::Resync>(&effect);
      return (event != nullptr && event->topic == topic) || (gap != nullptr && gap->topic == topic);
    });
  }

  std::string trouble() const {
    const TimePoint now = bus::steady_now();
    for (const auto& [topic, refusal] : refusals_)
      if (now < refusal.valid_until) return "the service forbids a watch: " + refusal.message;
    return core.outage(now);
  }

  client::Client core;
  /// Shared, because a callback can end its own watch.
  std::map<Bytes, std::shared_ptr<const Watcher>> watchers;

 private:
  void on_reached() override { core.on_gateway_reached(bus::steady_now()); }
  void on_message(BytesView payload) override {
    used_socket_ = true;
    core.on_frame(bus::steady_now(), payload);
  }
  void on_lost() override { core.on_gateway_lost(bus::steady_now()); }
  void on_fd(int fd) override {
    if (timer_ && fd == timer_->fd()) return;
    for (auto& news : resolver_->take())
      if (!news.addresses.empty()) addresses_[news.host] = std::move(news.addresses);
    give_addresses();
  }

  void wake_loop_at(TimePoint at) {
    if (timer_) timer_->set(at);
  }

  void give_addresses() {
    std::vector<std::string> endpoints;
    for (const auto& [host, port] : members_)
      for (const std::string& address : addresses_[host]) endpoints.push_back(bus::to_endpoint({address, port}));
    core.set_gateways(bus::steady_now(), endpoints);
  }

  void carry_out() {
    while (!core.effects().empty())
      for (client::Effect& effect : std::exchange(core.effects(), {})) {
        if (client::carry_out_on(socket_, core, effect))
          used_socket_ = true;
        else
          ready_.push_back(std::move(effect));
      }
  }

  /// Runs the callbacks that are due, and then sends their requests in one frame. Returns whether any was due.
  bool deliver() {
    carry_out();
    if (ready_.empty()) return false;
    in_callback_ = true;
    const std::shared_ptr<void> on_return(nullptr, [this](void*) { in_callback_ = false; });
    while (!ready_.empty()) {
      client::Effect next = std::move(ready_.front());
      ready_.pop_front();
      deliver(next);
    }
    carry_out();
    return true;
  }

  // Notes and probes are for the auction house's clients.
  void deliver(client::Effect& effect) {
    if (auto* completed = std::get_if<client::Completed>(&effect)) {
      if (auto then = pending_.extract(completed->call))
        then.mapped()(reply_from(std::move(completed->outcome), has_key_));
    } else if (auto* event = std::get_if<client::Event>(&effect)) {
      refusals_.erase(event->topic);
      std::shared_ptr(watchers.at(event->topic))
          ->on_event(
              {.slot = event->slot, .body = std::move(event->body), .position = Position{event->slot, event->index}});
    } else if (const auto* gap = std::get_if<client::Resync>(&effect)) {
      const std::shared_ptr watcher = watchers.at(gap->topic);
      if (!gap->refusal) return watcher->on_gap();
      // The core repeats the watch each second, so a refusal that does not come again is over.
      refusals_[gap->topic] = {gap->refusal->message, bus::steady_now() + client::Options().outage_after};
      if (!watcher->on_error) return;
      unwatch(gap->topic);
      watcher->on_error(fail("forbidden"_code, gap->refusal->message).value());
    }
  }

  const Duration timeout_;
  const bool has_key_;
  std::optional<Timer> timer_;  ///< Exists once the program has asked for the descriptor.
  bus::ClientSocket socket_;
  std::vector<bus::HostAndPort> members_;
  std::map<std::string, std::vector<std::string>> addresses_;
  std::optional<bus::Resolver> resolver_;
  std::map<client::CallId, Then> pending_;
  std::deque<client::Effect> ready_;
  struct Refusal {
    std::string message;
    TimePoint valid_until;
  };
  std::map<Bytes, Refusal> refusals_;  ///< By topic.
  TimePoint polled_at_ = bus::steady_now();
  bool in_callback_ = false;
  /// ZeroMQ's descriptor signals again only after a read has found nothing, with no other use of the socket since.
  bool used_socket_ = false;
};

Result<std::unique_ptr<Client>> Client::open(const ClientSettings& settings) {
  if (auto name = wire::checked_cluster_name(settings.name); !name) return tl::unexpected<Error>(name.error());
  auto impl = std::make_unique<Impl>(settings);
  if (auto found = impl->find(settings.members); !found) return tl::unexpected<Error>(found.error());
  std::unique_ptr<Client> client(new Client(std::move(impl)));
  if (auto set = client->set_login(settings.account, settings.token); !set) return tl::unexpected<Error>(set.error());
  return client;
}

Client::Client(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Client::~Client() = default;

Result<Reply> Client::wait(bool is_command, Bytes body, std::optional<Duration> timeout) {
  return impl_->wait(is_command, std::move(body), timeout);
}
Result<Reply> Client::command(Bytes body) { return wait(true, std::move(body), {}); }
Result<Reply> Client::query(Bytes body) { return wait(false, std::move(body), {}); }
void Client::command(Bytes body, Then then, std::optional<Duration> timeout) {
  impl_->begin(true, std::move(body), std::move(then), timeout);
}
void Client::query(Bytes body, Then then, std::optional<Duration> timeout) {
  impl_->begin(false, std::move(body), std::move(then), timeout);
}

Result<void> Client::set_login(std::string account, Bytes token) {
  if (account.size() > wire::kMaxAccountBytes || token.size() > wire::kMaxTokenBytes)
    return fail("too_long"_code, std::format("an account may have at most {} bytes, and a token {}",
                                             wire::kMaxAccountBytes, wire::kMaxTokenBytes));
  impl_->wake();
  impl_->core.set_log_in(std::move(account), std::move(token));
  return {};
}

Result<void> Client::watch(Slot from, Watcher watcher, const Bytes& topic) {
  return watch_after(Position{.slot = from}, std::move(watcher), topic);
}

// A member would refuse the whole connection for an invalid watch, so these limits are checked here.
Result<void> Client::watch_after(const std::optional<Position>& after, Watcher watcher, const Bytes& topic) {
  constexpr std::size_t kMost = gateway::Watches::kMostOfOne;
  if (!after)
    return fail("refused"_code,
                "cannot watch after a reply without a position; use the reply of a query, and upgrade "
                "the members that run release 2.0.0");
  if (!watcher.on_event || !watcher.on_gap) return fail("a watcher needs both on_event and on_gap");
  if (topic.size() > kMaxTopic)
    return fail("too_long"_code, "a topic may have at most " + std::to_string(kMaxTopic) + " bytes");
  if (!impl_->watchers.contains(topic) && impl_->watchers.size() >= kMost)
    return fail("limit_exceeded"_code, "a client may watch at most " + std::to_string(kMost) + " topics");
  const TimePoint now = impl_->wake();
  impl_->forget_events(topic);
  impl_->watchers[topic] = std::make_shared<const Watcher>(std::move(watcher));
  // The place {0, 0} would mean "from now on", which can skip events in a failover.
  impl_->core.watch(now, kServedGroup, after->slot, *after == Position{} ? 1 : after->index, topic);
  return {};
}

void Client::unwatch(const Bytes& topic) { impl_->unwatch(topic); }

void Client::poll(Duration at_most) { impl_->turn(bus::steady_now() + bounded(at_most)); }
int Client::fd() const { return impl_->fd(); }
std::string Client::trouble() const { return impl_->trouble(); }

}  // namespace gavel::group
