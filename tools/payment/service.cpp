#include "tools/payment/service.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/envelope.hpp"
#include "tools/payment/checkout_page.hpp"
#include "tools/payment/key.hpp"
#include "tools/payment/log.hpp"

namespace gavel::payment {
namespace {

constexpr const char* kJournalFile = "/payments.db";

std::string words_for(const SetFaults& faults) {
  std::string words = "injected faults: outage " + std::string(kOutageNames[static_cast<std::size_t>(faults.outage)]) +
                      ", response delay " + cli::print(faults.delay);
  return words + (faults.length > Duration{} ? ", for " + cli::print(faults.length) : "");
}

std::string name_of(const ProviderInfo& provider) {
  if (provider.name != "stripe") return "the simulator";
  return provider.test ? "Stripe in test mode" : "Stripe in live mode";
}

/// The payment key that a request waits for, and the request's own key. A Refund takes the place of its Charge.
std::pair<std::string, std::string> place_of(const Request& request) {
  if (const auto* part = std::get_if<RefundPart>(&request)) return {part->payment, part->key};
  const auto* charge = std::get_if<Charge>(&request);
  return {charge ? charge->key : std::get<Refund>(request).key, {}};
}

}  // namespace

Result<std::unique_ptr<Service>> Service::open(const Settings& settings) {
  Method method;
  method.provider.checkout = settings.checkout;
  if (settings.provider == "none") {
    method.provider = {"none", false, true};
    method.objection = [](Money /*amount*/) { return "this auction house takes no card payments"; };
  }
  std::optional<stripe::Secrets> secrets;
  if (is_stripe_provider(settings.provider)) {
    auto read = stripe::read_secrets(settings);
    if (!read) return tl::unexpected<Error>(read.error());
    method = stripe::method_for(secrets.emplace(*std::move(read)));
  }
  method.checkout_time = settings.checkout_time;
  std::error_code error;
  std::filesystem::create_directories(settings.data_directory, error);
  if (error) return fail("cannot create " + settings.data_directory + ": " + error.message());
  auto journal = Journal::open(settings.data_directory + kJournalFile, name_of(method.provider));
  if (!journal) return tl::unexpected<Error>(journal.error());
  bus::ServerOptions options;
  options.listen = settings.listen;
  options.max_message_bytes = kMaxRequestBytes;
  if (!settings.key.empty()) {
    const auto key = payment_key(settings.key);
    if (!key) return tl::unexpected<Error>(key.error());
    options.lock = keys::lock_of_payments(*key);
  }
  auto socket = bus::ServerSocket::open(options);
  if (!socket) return tl::unexpected<Error>(socket.error());
  std::unique_ptr<Service> service(new Service(settings, *std::move(journal), *std::move(socket), std::move(method)));
  if (auto started = service->start_provider(std::move(secrets)); !started)
    return tl::unexpected<Error>(started.error());
  return service;
}

Service::Service(const Settings& settings, std::unique_ptr<Journal> journal, std::unique_ptr<bus::ServerSocket> socket,
                 Method method)
    : settings_(settings),
      journal_(std::move(journal)),
      socket_(std::move(socket)),
      provider_(method.provider),
      cashier_(*journal_, settings.chances, [&] {
        method.page = [this](const std::string& key) { return http_url() + checkout_path(key); };
        method.trouble = [this] { return stripe_ ? stripe_->health().trouble() : std::string(); };
        method.is_recovering = [this] { return stripe_ && !stripe_->recovery().is_done(); };
        return std::move(method);
      }()) {
  troubles_.set(settings.faults, bus::steady_now());
}

Service::~Service() {
  http_.reset();
  stripe_.reset();
  if (reconciled_fd_ >= 0) ::close(reconciled_fd_);
}

Result<void> Service::start_provider(std::optional<stripe::Secrets> secrets) {
  HttpServer::Handler handler;
  if (secrets) {
    reconciled_fd_ = ::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    GAVEL_CHECK(reconciled_fd_ >= 0, "the kernel gives an eventfd");
    socket_->watch_fd(reconciled_fd_);
    if (!secrets->webhook.empty())
      handler = [this](const HttpRequest& request) { return stripe_->serve_webhook(request); };
    stripe_ = std::make_unique<stripe::Adapter>(*journal_, settings_, *std::move(secrets),
                                                [this](const std::string& key) { on_reconciled(key); });
  } else if (settings_.checkout) {
    handler = [this](const HttpRequest& request) {
      return serve_checkout_page(*journal_, settings_.site_url, request);
    };
  }
  if (!handler) return {};
  auto server = HttpServer::open(settings_.http, std::move(handler));
  if (!server) return tl::unexpected<Error>(server.error());
  http_ = *std::move(server);
  return {};
}

std::string Service::description() const {
  if (stripe_)
    return "using " + name_of(provider_) +
           (http_ ? ", with webhooks at " + http_url() + "/stripe/webhook" : ", without webhooks");
  if (provider_.name == "none") return "declining all payments";
  if (http_) return "simulating a checkout at " + http_url();
  return "approving " + std::to_string(settings_.chances.percent) + "% of charges";
}

void Service::stop_at(int fd) { socket_->watch_fd(fd); }

void Service::on_reconciled(const std::string& key) {
  const std::lock_guard lock(reconciled_mutex_);
  reconciled_.push_back(key);
  ::eventfd_write(reconciled_fd_, 1);
}

void Service::on_reset(const std::string& report) { say(report, "warn"); }

void Service::on_fd(int fd) {
  if (fd != reconciled_fd_) {
    stopped_ = true;
    return;
  }
  const std::lock_guard lock(reconciled_mutex_);
  eventfd_t count = 0;
  ::eventfd_read(reconciled_fd_, &count);
  for (const auto& key : std::exchange(reconciled_, {})) {
    for (auto one = held_.lower_bound({key, {}}); one != held_.end() && one->first.first == key;
         one = held_.erase(one)) {
      callers_.push_back(std::move(one->second.first));
      requests_.push_back(std::move(one->second.second));
    }
  }
}

/// If held_ is full, the request gets no response, and its node retries it.
void Service::hold(const Caller& caller, const Request& request) {
  if (held_.size() < kMostLate) held_.insert_or_assign(place_of(request), std::pair(caller, request));
}

Result<void> Service::turn(TimePoint until) {
  socket_->poll(late_.empty() ? until : std::min(until, late_.begin()->first), *this);
  if (auto served = serve(); !served) return served;
  send_late(bus::steady_now());
  return {};
}

void Service::on_message(BytesView routing_id, BytesView payload) {
  const auto opened = wire::open(payload, settings_.cluster);
  Caller caller{Bytes(routing_id), kFirstLevel};
  if (!opened) return answer(caller, Refused{opened.error().message});
  caller.level = static_cast<Level>(std::clamp<std::uint64_t>(opened->envelope.incarnation.value, kFirstLevel, kLevel));
  auto request = opened->body<Request>();
  if (!request) return answer(caller, Refused{request.error().message});
  take(caller, *std::move(request), bus::steady_now());
}

/// SetFaults is handled during every outage, because it must be able to end one.
void Service::take(const Caller& caller, Request request, TimePoint now) {
  if (const auto* faults = std::get_if<SetFaults>(&request)) return answer(caller, set_faults(*faults, now));
  const bool simulates = std::holds_alternative<Simulate>(request);
  if (simulates && !settings_.allow_faults)
    return answer(caller,
                  FaultsSet{false, "this payment service does not accept incidents; restart it with --allow-faults"});
  const Outage outage = simulates ? Outage::none : troubles_.outage(now);
  if (outage == Outage::silent) return;
  if (outage == Outage::refusing) {
    const std::string why = "simulated outage";
    if (const auto* charge = std::get_if<Charge>(&request))
      return answer(caller, Charged{charge->key, Verdict::unavailable, {}, why});
    if (const auto* refund = std::get_if<Refund>(&request))
      return answer(caller, Refunded{refund->key, Verdict::unavailable, {}, why});
  }
  if (const auto* part = std::get_if<RefundPart>(&request);
      part && (outage == Outage::refusing || outage == Outage::refunds))
    return answer(caller,
                  PartRefunded{part->key, RefundState::requested,
                               outage == Outage::refusing ? "simulated outage" : "the merchant's balance is too low"});
  if (const auto* refund = std::get_if<Refund>(&request); refund && outage == Outage::refunds) {
    // A node below level 3 books every verdict but `unavailable` as a successful refund.
    const Verdict verdict = caller.level < 3 ? Verdict::unavailable : Verdict::declined;
    return answer(caller, Refunded{refund->key, verdict, {}, "the merchant's balance is too low"});
  }
  callers_.push_back(caller);
  requests_.push_back(std::move(request));
}

FaultsSet Service::set_faults(const SetFaults& faults, TimePoint now) {
  if (!settings_.allow_faults)
    return {false, "this payment service does not accept faults; restart it with --allow-faults"};
  for (const Duration time : {faults.delay, faults.length})
    if (time < Duration{} || time > kLongestFault)
      return {false, "the delay and the duration must be between 0 and " + cli::print(kLongestFault)};
  troubles_.set(faults, now);
  say(words_for(faults), "warn");
  return {true, {}};
}

Result<void> Service::serve() {
  if (requests_.empty()) return {};
  const auto callers = std::exchange(callers_, {});
  const auto requests = std::exchange(requests_, {});
  const auto answers = cashier_.serve(requests, bus::wall_now());
  if (!answers) return tl::unexpected<Error>(answers.error());
  const TimePoint now = bus::steady_now();
  const Duration delay = troubles_.delay(now);
  if (stripe_) stripe_->notify();
  for (std::size_t i = 0; i < answers->size(); ++i) {
    if (is_provisional((*answers)[i])) {
      hold(callers[i], requests[i]);
      continue;
    }
    const bool is_probe = std::holds_alternative<AskProvider>(requests[i]);
    if (settings_.verbose && !is_probe)
      say(std::visit([](const auto& one) { return wire::describe(one); }, (*answers)[i]));
    if (delay == Duration{} || is_probe)
      answer(callers[i], (*answers)[i]);
    else if (late_.size() < kMostLate)
      late_.emplace(now + delay, std::pair(callers[i], (*answers)[i]));
  }
  return {};
}

/// Dropping a response is safe, because the node retries.
void Service::answer(const Caller& caller, const Answer& answer) {
  const Outage outage = troubles_.outage(bus::steady_now());
  const bool lost = outage == Outage::silent || outage == Outage::mute;
  if (lost && !std::holds_alternative<FaultsSet>(answer)) return;
  socket_->send(caller.routing_id, wire::seal({settings_.cluster, {}, {}, {}}, answer, caller.level));
}

void Service::send_late(TimePoint now) {
  const auto end = late_.upper_bound(now);
  for (auto one = late_.begin(); one != end; ++one) answer(one->second.first, one->second.second);
  late_.erase(late_.begin(), end);
}

}  // namespace gavel::payment
