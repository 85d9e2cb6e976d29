#include "tools/payment/service.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "common/bus/clock.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/envelope.hpp"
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

}  // namespace

Result<std::unique_ptr<Service>> Service::open(const Settings& settings) {
  std::error_code error;
  std::filesystem::create_directories(settings.data_directory, error);
  if (error) return fail("cannot create " + settings.data_directory + ": " + error.message());
  auto journal = Journal::open(settings.data_directory + kJournalFile);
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
  return std::unique_ptr<Service>(new Service(settings, *std::move(journal), *std::move(socket)));
}

Service::Service(const Settings& settings, std::unique_ptr<Journal> journal, std::unique_ptr<bus::ServerSocket> socket)
    : settings_(settings),
      journal_(std::move(journal)),
      socket_(std::move(socket)),
      cashier_(*journal_, settings.chances) {
  troubles_.set(settings.faults, bus::steady_now());
}

void Service::stop_at(int fd) { socket_->watch_fd(fd); }
void Service::on_fd(int /*fd*/) { stopped_ = true; }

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

/// An outage ends by SetFaults too, which therefore is heard in any.
void Service::take(const Caller& caller, Request request, TimePoint now) {
  if (const auto* faults = std::get_if<SetFaults>(&request)) return answer(caller, set_faults(*faults, now));
  const Outage outage = troubles_.outage(now);
  if (outage == Outage::silent) return;
  if (outage == Outage::refusing) {
    const std::string why = "simulated outage";
    if (const auto* charge = std::get_if<Charge>(&request))
      return answer(caller, Charged{charge->key, Verdict::unavailable, {}, why});
    return answer(caller, Refunded{std::get<Refund>(request).key, Verdict::unavailable, {}, why});
  }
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
  const auto answers = cashier_.serve(std::exchange(requests_, {}), bus::wall_now());
  if (!answers) return tl::unexpected<Error>(answers.error());
  const TimePoint now = bus::steady_now();
  const Duration delay = troubles_.delay(now);
  for (std::size_t i = 0; i < answers->size(); ++i) {
    if (settings_.verbose) say(std::visit([](const auto& one) { return wire::describe(one); }, (*answers)[i]));
    if (delay == Duration{})
      answer(callers[i], (*answers)[i]);
    else if (late_.size() < kMostLate)
      late_.emplace(now + delay, std::pair(callers[i], (*answers)[i]));
  }
  return {};
}

/// Who gets none asks again.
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
