// The C++ side of the clients' contract: a library group's member with a small service, and a client that a test
// controls through its standard input.
//
//   contract_driver member DATA SELF MEMBER...
//     command "emit COUNT TOPIC [BYTES]"   Emits events with the topic's running number, and replies with the last one.
//     command "add KEY"                    Increments a counter, and replies with its value.
//     query "KEY" or "TOPIC"               Replies with that number.
//     A body or topic that contains "private" needs the account "ann" and the token "secret".
//     SIGUSR1 cuts it off from its peers, and SIGUSR2 heals that.
//
//   contract_driver client MEMBER[,MEMBER...] [ACCOUNT TOKEN]
//     command|query ID TIMEOUT_MS BODY     Prints "reply ID SLOT INDEX BODY" or "error ID CODE MESSAGE".
//     watch ID TOPIC SLOT [INDEX]          Prints "watching ID", then "event ID SLOT INDEX BODY", "gap ID" or an error.
//     unwatch ID TOPIC                     Prints "unwatched ID".
//
// "-" stands for the main topic, and for a reply's missing index.
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <format>
#include <iostream>
#include <map>
#include <ranges>
#include <sstream>

#include "client/library/client.hpp"
#include "common/base/digest.hpp"
#include "common/group/host.hpp"
#include "tests/install/partition.hpp"

namespace {

using namespace gavel;
using Words = std::vector<std::string>;

Bytes topic_of(const std::string& word) { return word == "-" ? Bytes() : word; }

class Counters final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1004; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView command, Events& events) override {
    std::istringstream words{Bytes(command)};
    std::string verb;
    std::string key;
    std::size_t count = 0;
    std::size_t bytes = 0;
    words >> verb;
    if (verb == "add" && words >> key) return std::to_string(++numbers_[key]);
    if (verb != "emit" || !(words >> count >> key)) return "unknown command";
    words >> bytes;
    for (; count > 0; --count) events.push_back({std::format("{:<{}}", ++numbers_[key], bytes), topic_of(key)});
    return query(key);
  }
  Bytes query(BytesView key) const override {
    const auto found = numbers_.find(Bytes(key));
    return std::to_string(found == numbers_.end() ? 0 : found->second);
  }
  Rope snapshot() const override { return text(); }
  Result<void> restore(BytesView snapshot) override {
    numbers_.clear();
    std::istringstream words{Bytes(snapshot)};
    for (std::string key; words >> key;) words >> numbers_[key];
    return {};
  }
  Digest digest() const override { return digest_of(text()); }

 private:
  Bytes text() const {
    Bytes all;
    for (const auto& [key, number] : numbers_) all += std::format("{} {}\n", key, number);
    return all;
  }

  std::map<std::string, std::uint64_t> numbers_;
};

Result<void> authorize(const group::ClientCall& call) {
  if (!call.body.contains("private") || (call.account == "ann" && call.token == "secret")) return {};
  return fail("only ann may use private keys and topics");
}

int run_member(const Words& words) {
  group::Settings settings{.data = words.at(0), .members = {words.begin() + 2, words.end()}, .self = words.at(1)};
  settings.clients = group::ClientPolicy{.authorize = authorize};
  settings.log = [](const std::string& note) { std::clog << note << '\n'; };
  allow_partitions(std::stoi(settings.self.substr(settings.self.find(':') + 1)));
  const auto host = group::Host::open(settings, std::make_unique<Counters>()).value();
  static group::Host* const kRunning = host.get();
  std::signal(SIGTERM, [](int /*signal*/) { kRunning->stop(); });
  std::cout << "ready\n" << std::flush;
  const auto ended = host->run();
  if (!ended) std::clog << ended.error().message << '\n';
  return ended ? 0 : 1;
}

void print_error(const std::string& id, const Error& error) {
  std::cout << std::format("error {} {} {}\n", id, error.refusal.name, error.message);
}

void print_reply(std::string_view label, const std::string& id, const group::Reply& reply) {
  const std::string index = reply.position ? std::to_string(reply.position->index) : "-";
  const BytesView body = BytesView(reply.body).substr(0, reply.body.find_last_not_of(' ') + 1);
  std::cout << std::format("{} {} {} {} {}\n", label, id, reply.slot.value, index, body);
}

void start_call(group::Client& client, bool is_command, const std::string& id, std::istream& words) {
  std::int64_t milliseconds = 0;
  Bytes body;
  std::getline(words >> milliseconds >> std::ws, body);
  const Duration timeout = std::chrono::milliseconds(milliseconds);
  const auto then = [id](const Result<group::Reply>& reply) {
    reply ? print_reply("reply", id, *reply) : print_error(id, reply.error());
  };
  is_command ? client.command(body, then, timeout) : client.query(body, then, timeout);
}

void start_watch(group::Client& client, const std::string& id, const Bytes& topic, std::istream& words) {
  const group::Watcher watcher{.on_event = [id](const group::Reply& event) { print_reply("event", id, event); },
                               .on_gap = [id] { std::cout << "gap " << id << '\n'; },
                               .on_error = [id](const Error& error) { print_error(id, error); }};
  group::Position after;
  const bool is_exact = bool(words >> after.slot.value >> after.index);
  const auto started = is_exact ? client.watch_after(after, watcher, topic) : client.watch(after.slot, watcher, topic);
  if (!started) return print_error(id, started.error());
  std::cout << "watching " << id << '\n';
}

void run_line(group::Client& client, const std::string& line) {
  std::istringstream words(line);
  std::string verb;
  std::string id;
  std::string topic;
  words >> verb >> id;
  if (verb == "command" || verb == "query") return start_call(client, verb == "command", id, words);
  words >> topic;
  if (verb == "watch") return start_watch(client, id, topic_of(topic), words);
  if (verb != "unwatch") return print_error(id, Error{"unknown verb " + verb});
  client.unwatch(topic_of(topic));
  std::cout << "unwatched " << id << '\n';
}

int run_client(Words words) {
  words.resize(3);
  const auto members = words[0] | std::views::split(',') | std::ranges::to<Words>();
  const auto client = group::Client::open({.members = members, .account = words[1], .token = words[2]}).value();
  std::array<pollfd, 2> sources{{{STDIN_FILENO, POLLIN, 0}, {client->fd(), POLLIN, 0}}};
  std::array<char, 65536> chunk{};
  for (std::string input; ::poll(sources.data(), sources.size(), -1) >= 0 || errno == EINTR; std::cout.flush()) {
    if (sources[1].revents != 0) client->poll({});
    if (sources[0].revents == 0) continue;
    const auto count = ::read(STDIN_FILENO, chunk.data(), chunk.size());
    if (count <= 0) return 0;
    input.append(chunk.data(), static_cast<std::size_t>(count));
    for (auto end = input.find('\n'); end != std::string::npos; end = input.find('\n')) {
      run_line(*client, input.substr(0, end));
      input.erase(0, end + 1);
    }
  }
  return 1;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 3) return 2;
  const Words words(argv + 2, argv + argc);
  return std::string_view(argv[1]) == "member" ? run_member(words) : run_client(words);
}
