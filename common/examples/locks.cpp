// A lock service with leases. The commands are "lock NAME OWNER SECONDS" and "unlock NAME OWNER". A query is a NAME.
#include <algorithm>
#include <iostream>
#include <map>
#include <sstream>

#include "common/base/digest.hpp"
#include "common/group/host.hpp"
#include "common/order/timed_state_machine.hpp"

using namespace gavel;

class Locks final : public order::TimedStateMachine {
 public:
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    std::erase_if(leases_, [&](const auto& lease) {  // Every command first ends the leases that are due.
      if (lease.second.end <= context.time) events.push_back({lease.first + " expired"});
      return lease.second.end <= context.time;
    });
    Bytes verb, name, owner;
    int seconds = 0;
    std::istringstream(Bytes(command)) >> verb >> name >> owner >> seconds;
    if (owner.empty() || (verb != "unlock" && (verb != "lock" || seconds < 1))) return "invalid command";
    if (leases_.contains(name) && leases_[name].owner != owner) return "held by " + leases_[name].owner;
    leases_.erase(name);
    if (verb == "lock") leases_[name] = {owner, context.time + std::chrono::seconds(seconds)};
    return "ok";
  }
  Bytes query(BytesView name) const override {
    const auto lease = leases_.find(Bytes(name));
    return lease == leases_.end() ? "free" : "held by " + lease->second.owner;
  }

  // With many leases, keep them sorted by their end too, because the host asks very often.
  std::optional<WallTime> next_deadline() const override {
    const auto first = std::ranges::min_element(leases_, {}, [](const auto& lease) { return lease.second.end; });
    return first == leases_.end() ? std::nullopt : std::optional(first->second.end);
  }
  Bytes deadline_command() const override { return "tick"; }

  std::uint16_t kind() const override { return 1002; }
  Rope snapshot() const override {
    Bytes lines;
    for (const auto& [name, lease] : leases_)
      lines += name + ' ' + lease.owner + ' ' + std::to_string(lease.end.micros) + '\n';
    return lines;
  }
  Result<void> restore(BytesView snapshot) override {
    leases_.clear();
    std::istringstream lines{Bytes(snapshot)};
    Bytes name, owner;
    for (std::int64_t end = 0; lines >> name >> owner >> end;) leases_[name] = {owner, {end}};
    return {};
  }
  Digest digest() const override { return digest_of_rope(snapshot()); }

 private:
  struct Lease {
    Bytes owner;
    WallTime end;
  };
  std::map<Bytes, Lease> leases_;
};

int main(int argc, char** argv) {
  if (argc < 3) return std::cerr << "usage: locks DIRECTORY OWN-ADDRESS [ADDRESS-OF-EACH-MEMBER...]\n", 2;
  group::Settings settings{.data = argv[1], .members = {argv + 3, argv + argc}, .self = argv[2]};
  settings.clients.emplace();  // Serve clients at this member's address.
  settings.log = [](const std::string& note) { std::cerr << note << std::endl; };
  const auto host = group::Host::open(settings, std::make_unique<Locks>());
  const auto ended = host.and_then([](const auto& member) { return member->run(); });
  return ended ? 0 : (std::cerr << "locks: " << ended.error().message << '\n', 1);
}
