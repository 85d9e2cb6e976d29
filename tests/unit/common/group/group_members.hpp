// Several hosts in one thread, with real sockets and disks.
#pragma once

#include <algorithm>
#include <atomic>
#include <catch2/catch.hpp>
#include <filesystem>
#include <optional>
#include <thread>

#include "common/bus/bus.hpp"
#include "common/group/host.hpp"
#include "common/keys/key.hpp"
#include "tests/own_ports.hpp"
#include "tests/unit/common/order/order_pipe.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::group {

namespace fs = std::filesystem;

inline bus::Lock key_of(char secret) { return keys::lock_of(keys::key_from(Bytes(keys::kKeyBytes, secret))); }

/// Each has six consecutive free ports, which is enough for a key.
inline std::vector<std::string> free_addresses(std::size_t count) {
  std::vector<std::string> out(count);
  std::ranges::generate(out, ports::own_address);
  std::sort(out.begin(), out.end());
  return out;
}

class Members {
 public:
  explicit Members(std::size_t count) : Members(count, count) {}
  /// Of `count` members that there may be, the first few are started.
  Members(std::size_t count, std::size_t first)
      : addresses_(free_addresses(count)), hosts_(count), notes_(count), events_(count) {
    listed_.assign(addresses_.begin(), addresses_.begin() + static_cast<std::ptrdiff_t>(first));
    for (std::size_t i = 0; i < first; ++i) start(i);
  }
  /// Whoever starts from now on is told that these are the members.
  void tell(const std::vector<std::size_t>& members) {
    listed_.clear();
    for (const std::size_t i : members) listed_.push_back(addresses_[i]);
  }

  /// Names the members m0.test, m1.test and so on.
  void use_names() {
    for (std::size_t i = 0; i < addresses_.size(); ++i)
      addresses_[i] = "m" + std::to_string(i) + ".test" + addresses_[i].substr(addresses_[i].find(':'));
  }

  std::string data(std::size_t i) const { return directory_.path() + "/" + std::to_string(i); }
  const std::string& address(std::size_t i) const { return addresses_[i]; }
  Result<void> open(std::size_t i) {
    Settings settings{.data = data(i), .members = listed_, .self = addresses_[i]};
    settings.log = [this, i](const std::string& note) { notes_[i] += "  " + note + "\n"; };
    settings.on_event = [this, i](const order::Happened& event) { events_[i].push_back(event); };
    if (!events_[i].empty()) settings.events_seen = events_[i].back().slot;
    if (adjust) adjust(settings);
    before_turn(i);
    auto host = Host::open(settings, make_machine());
    if (!host) return tl::unexpected<Error>(host.error());
    hosts_[i] = *std::move(host);
    return {};
  }
  void start(std::size_t i) {
    const auto opened = open(i);
    INFO((opened ? "" : opened.error().message));
    REQUIRE(opened);
  }
  void kill(std::size_t i) { hosts_[i].reset(); }
  /// It is told to stop, and ends when it has handed over.
  void stop(std::size_t i) {
    const auto host = std::move(hosts_[i]);
    std::atomic<bool> ended = false;
    std::thread thread([&] {
      host->stop();
      (void)host->run();
      ended = true;
    });
    until([&] { return ended.load(); });
    thread.join();
  }
  Host& at(std::size_t i) { return *hosts_[i]; }
  bool has_failed(std::size_t i) { return !at(i).poll({}); }

  /// Polls all until `done`, 20 seconds at most; whether it is done.
  bool until(const std::function<bool()>& done) {
    const TimePoint end = bus::steady_now() + 20s;
    while (!done()) {
      if (bus::steady_now() > end) return false;
      for (std::size_t i = 0; i < hosts_.size(); ++i) {
        if (!hosts_[i]) continue;
        before_turn(i);
        if (const auto polled = hosts_[i]->poll(500us); !polled) failure = polled.error().message;
      }
    }
    return true;
  }
  std::string ask(std::size_t i, const std::string& command) {
    std::optional<std::string> reply;
    const Then then = [&](const Result<Bytes>& result) { reply = result ? *result : result.error().message; };
    command.empty() ? at(i).query({}, then) : at(i).command(command, then);
    const bool answered = until([&] { return reply.has_value(); });
    INFO("member " << i << " was asked '" << command << "'\n" << state());
    REQUIRE(answered);
    return *reply;
  }
  /// What its program was told of, in all its lives.
  std::string events(std::size_t i) const {
    std::string out;
    for (const auto& event : events_[i]) out += event.event.body + ";";
    return out;
  }
  std::string list(std::size_t i) { return ask(i, ""); }
  std::size_t leader() {
    std::size_t found = hosts_.size();
    REQUIRE(until([&] {
      found = 0;
      while (found < hosts_.size() && !(hosts_[found] && hosts_[found]->leads())) ++found;
      return found < hosts_.size();
    }));
    return found;
  }

  std::string failure;
  std::function<void(Settings&)> adjust;
  /// Is called before that member is opened or polled.
  std::function<void(std::size_t)> before_turn = [](std::size_t /*member*/) {};
  std::function<std::unique_ptr<order::StateMachine>()> make_machine = [] {
    return std::make_unique<order::ListMachine>();
  };

 private:
  /// For a test that fails.
  std::string state() const {
    std::string out;
    for (std::size_t i = 0; i < hosts_.size(); ++i)
      out += std::to_string(i) + ": " + (hosts_[i] ? hosts_[i]->trouble() : "is dead") + "\n" + notes_[i];
    return out;
  }

  store::Directory directory_;
  std::vector<std::string> addresses_;
  std::vector<std::string> listed_;
  std::vector<std::unique_ptr<Host>> hosts_;
  std::vector<std::string> notes_;
  std::vector<std::vector<order::Happened>> events_;
};

}  // namespace gavel::group
