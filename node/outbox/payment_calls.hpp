// The retry queue for requests to the payment service: each is resent with back-off until it has a final response. It
// does no I/O. node/process/network/payment_client.hpp gives it a socket, and the simulator gives it a virtual one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "common/base/random.hpp"
#include "common/base/time.hpp"
#include "common/wire/alarm.hpp"
#include "common/wire/payment.hpp"

namespace gavel::outbox {

struct PaymentOptions {
  /// The number of pending calls. Failed refunds do not count, or they could block all charges.
  std::size_t most = 4'096;
  /// Until a call is made again; grows by half each time. Up to a fifth more at random, lest all come at once.
  Duration first_repeat = 1s;
  Duration last_repeat = 30s;
};

const std::string& key_of(const payment::Call& call);
/// Empty for Provider, which responds to no call.
const std::string& key_of(const payment::Outcome& outcome);
/// Whether the outcome is of a kind that the call can have. It does not compare the keys.
bool responds_to(const payment::Outcome& outcome, const payment::Call& call);
/// Whether the answer is final. Otherwise the request stays open and is sent again. Only `undone` ends a refund: after
/// any other verdict the payer may still be charged. Pending ends a request too, and the outbox repeats the charge.
bool is_final(const payment::Outcome& outcome);
/// Turns a provider's message into one line of plain text of at most payment::kMaxReason bytes.
std::string plain_reason(std::string_view message);
/// Why a charge failed, for the payer to read. Empty if it did not fail, or if the provider gave no reason.
std::string decline_reason(const payment::Charged& charged);
/// Returns what the payment with this key is for, or an empty string if that is unknown.
using SubjectOf = std::function<std::string(const std::string& key)>;
/// The alarm for the node's status and log. `subject` may be empty.
wire::Alarm failed_refund_alarm(const std::string& key, const std::string& subject, const std::string& reason);

class PaymentCalls {
 public:
  using Call = payment::Call;
  using Outcome = payment::Outcome;

  PaymentCalls(PaymentOptions options, Random random) : options_(options), random_(random) {}

  /// Due at once. Asked again while it is under way, it stays one call. A refund takes the place of the charge under
  /// its key, which then has no outcome. False: there is no room; nothing was changed.
  [[nodiscard]] bool ask(Call call, TimePoint now);

  /// Hands over what is due, the oldest first, until `send` has no room: then the rest waits a moment.
  void send_due(TimePoint now, const std::function<bool(const Call&)>& send);
  /// Whatever was sent may be lost: all of it is due.
  void send_all_again(TimePoint now);
  /// Whether somebody waits for it; each outcome is told once. After an answer that is not final
  /// this returns false, and the call is sent again at its usual time.
  bool take(const Outcome& outcome);

  /// The provider's latest reason for each refund that has failed and is being retried, by payment key.
  const std::map<std::string, std::string>& failed_refunds() const { return failed_refunds_; }
  /// One alarm for each of the first failed refunds, and one that counts the rest.
  void add_alarms(std::vector<wire::Alarm>& alarms, const SubjectOf& subject_of) const;

  std::size_t under_way() const { return calls_.size(); }
  /// When send_due() has something to do.
  TimePoint next() const;

 private:
  /// A charge and a refund under the same key are two calls.
  using Name = std::pair<std::uint64_t, std::string>;
  struct UnderWay {
    Call call;
    TimePoint due;
    Duration repeat;
  };
  static Name name_of(const Call& call);
  void forget(const Name& name);
  void set_due(const Name& name, UnderWay& call, TimePoint due);

  const PaymentOptions options_;
  Random random_;
  std::map<Name, UnderWay> calls_;
  std::set<std::pair<TimePoint, Name>> due_;
  std::map<std::string, std::string> failed_refunds_;  ///< Each of them is in `calls_`.
  TimePoint room_at_ = kLongAgo;                       ///< until then there is none to send
};

}  // namespace gavel::outbox
