#include "client/cli/bid_screen/sender.hpp"

#include <sstream>

#include "client/cli/bid_screen/outcome.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/login_watch.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/remote/auction_ids.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {
namespace {

/// The client retries a request under the same session and number for at least this long.
constexpr Duration kRetryFor = 30s;
constexpr Duration kOverdueAfter = 1s;

/// Sets `attempted` when it reaches the bid itself.
void send_request(Context& context, const Request& request, bool& attempted) {
  adopt_saved_login(context.cluster());
  const std::string target = names_lot(request.target) ? request.target : exact_auction_id(request.target);
  const std::string room = target.substr(0, target.find('/'));
  if (request.kind == Request::Kind::like) return send_like(context, target);
  if (request.kind == Request::Kind::say) return send_chat_message(context, room, request.text);

  const bool is_maximum = request.kind == Request::Kind::maximum_bid;
  if (is_maximum && !names_lot(target))
    fail_with(Exit::usage, "only the lots of a sale accept maximum bids. Type just the amount");
  try {
    check_amount(request.text, {});
  } catch (const Failure& failure) {
    fail_with(failure.code, failure.message + ". To chat, press Tab");
  }
  BidOptions options;
  options.auction = target;
  (is_maximum ? options.maximum : options.amount) = request.text;
  options.registers = true;
  options.before_sending = [&attempted] { attempted = true; };
  attempted = !names_lot(target);
  place_bid(context, options);
}

}  // namespace

Sender::Sender(const Settings& settings) : thread_([this, settings] { run(settings); }) {}

Sender::~Sender() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void Sender::send(Request request) {
  const std::lock_guard lock(mutex_);
  request_ = std::move(request);
  progress_ = {.pending = true};
  sent_at_ = bus::steady_now();
  changed_.notify_one();
}

void Sender::answer(bool yes) {
  const std::lock_guard lock(mutex_);
  answer_ = yes;
  progress_.question.clear();
  sent_at_ = bus::steady_now();
  changed_.notify_one();
}

Progress Sender::progress() const {
  const std::lock_guard lock(mutex_);
  Progress current = progress_;
  current.overdue = current.pending && bus::steady_now() > sent_at_ + kOverdueAfter;
  return current;
}

bool Sender::ask(const std::string& question) {
  std::unique_lock lock(mutex_);
  progress_.question = question;
  changed_.wait(lock, [this] { return answer_.has_value() || stopping_; });
  return std::exchange(answer_, std::nullopt).value_or(false);
}

void Sender::run(const Settings& settings) {
  std::ostringstream printed;
  Context context;
  context.settings = settings;
  context.settings.timeout = std::max(settings.timeout, kRetryFor);
  context.settings.as_given = false;  // The title bar already shows which name applies.
  context.out = &printed;
  context.ask = [this](const std::string& question) { return ask(question); };

  std::unique_lock lock(mutex_);
  while (!stopping_) {
    changed_.wait_for(lock, 100ms, [this] { return request_.has_value() || stopping_; });
    const auto request = std::exchange(request_, std::nullopt);
    lock.unlock();
    const bool is_bid = request && request->is_bid();
    bool attempted = false;
    screen::Span result;
    try {
      // Connecting in advance also learns the other nodes' addresses, which a failover needs.
      if (!context.made) context.cluster().connection().begin_status(kRetryFor, [](const client::Outcome&) {});
      context.cluster().connection().turn_without_waiting();
      printed.str({});
      if (request) send_request(context, *request, attempted);
      result = is_bid ? placed_bid(*request, printed.str()) : screen::Span{printed.str()};
    } catch (const Failure& failure) {
      result = is_bid ? failed_bid(*request, failure, attempted) : screen::Span{failure.message, Ink::bad};
    }
    lock.lock();
    // The time keeps "25.00 EUR is the high bid" from reading as current after the user has been outbid.
    if (request) progress_ = {.result = {time_of_day(bus::wall_now()) + " " + result.text, result.ink}};
  }
}

}  // namespace gavel::cli::bid_screen
