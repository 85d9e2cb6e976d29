// A replicated counter and its C++ clients, for clients_test.py.
//
//   counter member KEY DATA POLICY SESSIONS SELF MEMBER...    SIGUSR1 cuts it off from its peers, and SIGUSR2 heals
//   that counter clients KEY COUNT MEMBER...                       increments until SIGTERM, and prints each result
//   counter watch KEY MEMBER...                               prints each event or gap
#include <atomic>
#include <csignal>
#include <iostream>
#include <thread>

#include "client/library/client.hpp"
#include "common/group/host.hpp"
#include "common/keys/key_file.hpp"
#include "tests/install/partition.hpp"

namespace {

using namespace gavel;
using Words = std::vector<std::string>;

constexpr std::size_t kLargeReply = 5'000'000;

class Counter final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1003; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView command, Events& events) override {
    events.push_back({std::to_string(++count_)});
    return command == "large" ? Bytes(kLargeReply, 'x') : events.back().body;
  }
  Bytes query(BytesView question) const override {
    return question == "large" ? Bytes(kLargeReply, 'x') : std::to_string(count_);
  }
  Rope snapshot() const override { return query({}); }
  Result<void> restore(BytesView snapshot) override {
    count_ = std::stoull(Bytes(snapshot));
    return {};
  }
  Digest digest() const override { return {count_}; }

 private:
  std::uint64_t count_ = 0;
};

std::atomic<bool> is_ending = false;

int run_member(const Words& words) {
  group::Settings settings{.data = words.at(1), .members = {words.begin() + 5, words.end()}, .self = words.at(4)};
  settings.keys = {keys::read_lock(words[0]).value()};
  settings.order = words[2] == "raft"       ? wire::Policy::raft
                   : words[2] == "rotating" ? wire::Policy::rotating
                                            : wire::Policy::sequencer;
  settings.options.sessions = std::stoul(words[3]);
  settings.options.compact_entries = 64;  // Restarted members then load snapshots.
  settings.options.retained_entries = 16;
  settings.clients.emplace();
  settings.log = [](const std::string& note) { std::clog << note << std::endl; };
  settings.on_leader = [](const group::HostStatus& status) { std::clog << "leader: " << status.leader << std::endl; };
  allow_partitions(std::stoi(settings.self.substr(settings.self.find(':') + 1)) + settings.keys[0].door);
  const auto host = group::Host::open(settings, std::make_unique<Counter>());
  const auto ended = host.and_then([](const auto& member) { return member->run(); });
  if (!ended) std::clog << ended.error().message << std::endl;
  return 1;
}

std::unique_ptr<group::Client> client_of(const std::string& key, Words members) {
  return group::Client::open(
             {.members = std::move(members), .key = keys::read_client_key(key).value(), .timeout = 2min})
      .value();
}

int run_clients(const Words& words) {
  constexpr int kInFlight = 4;
  std::signal(SIGTERM, [](int) { is_ending = true; });
  std::vector<std::unique_ptr<group::Client>> clients(std::stoul(words.at(1)));
  for (auto& client : clients) client = client_of(words[0], {words.begin() + 2, words.end()});
  std::vector<int> pending(clients.size());
  for (bool is_waiting = true; is_waiting; std::this_thread::sleep_for(10ms)) {
    is_waiting = false;
    for (std::size_t i = 0; i < clients.size(); ++i) {
      for (; pending[i] < kInFlight && !is_ending; ++pending[i])
        clients[i]->command("add", [&count = pending[i]](const Result<group::Reply>& reply) {
          --count;
          std::cout << (reply ? reply->body : reply.error().refusal.name) << std::endl;
        });
      is_waiting = is_waiting || pending[i] > 0;
      clients[i]->poll({});
    }
  }
  return 0;
}

int run_watcher(const Words& words) {
  const auto client = client_of(words.at(0), {words.begin() + 1, words.end()});
  const auto watching =
      client->watch({}, {.on_event = [](const group::Reply& event) { std::cout << event.body << std::endl; },
                         .on_gap = [] { std::cout << "gap" << std::endl; }});
  while (watching) client->poll(1s);
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 4) return 2;
  const std::string_view mode = argv[1];
  const Words words(argv + 2, argv + argc);
  return mode == "member" ? run_member(words) : mode == "clients" ? run_clients(words) : run_watcher(words);
}
