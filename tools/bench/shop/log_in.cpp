#include "tools/bench/shop/log_in.hpp"

#include "common/bus/clock.hpp"
#include "common/wire/shop/desk.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {
namespace {

constexpr Duration kToLogIn = 5min;
constexpr Duration kToHash = 1min;

class LogIns {
 public:
  LogIns(const CrowdOptions& crowd, GroupId customers, const std::vector<Visitor*>& visitors)
      : customers_(customers),
        visitors_(visitors),
        steps_(visitors.size()),
        waiting_(visitors.size()),
        crowd_(crowd, [this](std::size_t client, client::CallId /*call*/, const client::Outcome& outcome) {
          on_done(client, outcome);
        }) {}

  void run() {
    crowd_.gather();
    for (std::size_t i = 0; i < visitors_.size(); ++i) {
      const shop::Caller& by = visitors_[i]->by;
      if (by.session.bytes.empty())
        say(i, Step::enrol, desk::Request(desk::Enrol{by.account, password()}));
      else
        say(i, Step::stay, customers::Command(customers::Stay{by}));
    }
    while (waiting_ > 0) {
      crowd_.turn(bus::steady_now() + 50ms);
      stop_if_interrupted();
    }
    if (!problem_.empty()) cli::fail_with(cli::Exit::no_quorum, "not all accounts could log in: " + problem_);
  }

 private:
  enum class Step : std::uint8_t { enrol, enter, stay };

  static desk::Password password() { return {Bytes("measured by gavel-bench")}; }

  template <class Message>
  void say(std::size_t client, Step step, const Message& message) {
    steps_[client] = step;
    crowd_.command(bus::steady_now(), client, customers_, wire::encode_any(message));
  }

  void on_done(std::size_t client, const client::Outcome& outcome) {
    const auto reply = outcome.kind == client::OutcomeKind::ok ? wire::decode_any<customers::Reply>(outcome.body)
                                                               : Result<customers::Reply>(fail(outcome.message));
    const bool is_in = reply && std::holds_alternative<customers::SessionNow>(*reply);
    if (reply && !is_in && steps_[client] != Step::enter) {  // The account now exists, or its session expired.
      shop::Caller& by = visitors_[client]->by;
      by.session.bytes = bus::random_bytes(shop::kSessionKeyBytes);
      return say(client, Step::enter, desk::Request(desk::Enter{by.account, password(), by.session}));
    }
    --waiting_;
    if (is_in) return;
    const auto* refused = reply ? std::get_if<customers::Refused>(&*reply) : nullptr;
    problem_ = refused != nullptr ? refused->message : outcome.message;
  }

  GroupId customers_;
  const std::vector<Visitor*>& visitors_;
  std::vector<Step> steps_;
  std::size_t waiting_;
  std::string problem_;
  Crowd crowd_;
};

}  // namespace

void log_in(Target& target, GroupId customers, const std::vector<Visitor*>& visitors) {
  CrowdOptions crowd = target.crowd("visitor", visitors.size());
  crowd.timeout = kToLogIn;
  crowd.patience = kToHash;
  if (!visitors.empty()) LogIns(crowd, customers, visitors).run();
}

}  // namespace gavel::bench
