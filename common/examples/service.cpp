// A replicated service with a key, network clients, backups and changes of members. The main thread runs the host,
// which serves the clients. A second thread reads the operator's requests from standard input. See README.md.
#include <poll.h>
#include <sched.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <future>
#include <iostream>
#include <optional>
#include <thread>

#include "bucket_store.hpp"
#include "client/library/client.hpp"
#include "common/group/host.hpp"
#include "common/keys/key_file.hpp"

using namespace gavel;
using example::take_until;

namespace {

constexpr Duration kTimeout = 5s;
/// In place of a key file. The library then allows only loopback addresses.
constexpr BytesView kNoKey = "-";

/// Runs `start` on the host's thread, and blocks until it has a result. A stop or a failure of the host is a result
/// too.
template <class Reply>
Result<Reply> call(group::Host& host, const std::function<void(const std::function<void(Result<Reply>)>&)>& start) {
  auto promise = std::make_shared<std::promise<Result<Reply>>>();
  auto result = promise->get_future();
  const auto posted = host.post([promise = std::move(promise), start](const Result<void>& serving) {
    if (!serving) return promise->set_value(fail(serving.error()));
    start([promise](Result<Reply> reply) { promise->set_value(std::move(reply)); });
  });
  try {
    return posted ? result.get() : fail(posted.error());
  } catch (const std::future_error&) {  // The task has thrown, which destroyed the promise.
    return fail("outcome_unknown"_code, "outcome unknown: an exception interrupted the request");
  }
}

Bytes describe(const group::Host& host) {
  constexpr std::array kRoles{"leader", "follower", "learner", "outside"};
  const auto status = host.status();
  Bytes text = "term " + std::to_string(status.term);
  for (const auto& member : status.members)
    text += "; " + (member.address.empty() ? "(unknown address)" : member.address) + " " +
            kRoles.at(static_cast<std::size_t>(member.role)) + (member.alive ? " up" : " down") + " lag " +
            std::to_string(member.lag) + (member.diverged ? " diverged" : "");
  const auto trouble = host.trouble();
  return trouble.empty() ? text : text + "; " + trouble;
}

/// The operator's thread writes the file, so the host keeps serving.
Result<Bytes> back_up(group::Host& host, const std::string& file) {
  const auto backup = call<group::Backup>(host, [&host](const auto& then) { host.backup_within(kTimeout, then); });
  if (!backup) return fail(backup.error());
  return group::write_backup(*backup, file).transform([] { return Bytes("ok"); });
}

Result<Bytes> execute(group::Host& host, BytesView request) {
  BytesView rest = request;
  const BytesView verb = take_until(rest, ' ');
  if (verb == "backup") return back_up(host, std::string(rest));
  return call<Bytes>(host, [&](const group::Then& then) {
    if (verb == "status") return then(describe(host));
    if (verb != "members") return then(fail("unknown request: expected status, backup FILE or members ADDRESS..."));
    std::vector<std::string> members;
    while (!rest.empty()) members.emplace_back(take_until(rest, ' '));
    then(host.set_members(members).transform([] { return Bytes("ok"); }));
  });
}

void serve_operator(const std::stop_token& stop, group::Host& host) {
  Bytes typed;
  while (!stop.stop_requested()) {
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    if (::poll(&input, 1, 100) <= 0) continue;
    std::array<char, 4096> piece{};
    const auto length = ::read(STDIN_FILENO, piece.data(), piece.size());
    if (length <= 0) return;
    typed.append(piece.data(), static_cast<std::size_t>(length));
    for (auto end = typed.find('\n'); end != Bytes::npos; typed.erase(0, end + 1), end = typed.find('\n')) {
      const auto reply = execute(host, BytesView(typed).substr(0, end));
      std::cout << (reply ? *reply : "FAILED " + reply.error().message) << std::endl;
    }
    if (typed.size() > 65'536) {
      std::cout << "FAILED the line is longer than 64 KiB, so no more commands are read" << std::endl;
      return;
    }
  }
}

/// The operator's thread waits for its result until run() has returned. After an exception, it must therefore run again
/// to deliver the stop, or joining the thread would never end.
Result<void> run_until_stopped(group::Host& host) {
  for (Result<void> thrown;; host.stop()) {
    try {
      const auto ended = host.run();
      return ended ? thrown : ended;
    } catch (const std::exception& exception) {
      if (thrown) thrown = fail(std::string("stopped by the exception '") + exception.what() + "'");
    } catch (...) {
      if (thrown) thrown = fail("stopped by an exception");
    }
  }
}

std::atomic<group::Host*> running = nullptr;

Result<void> serve(const std::string& key_file, group::Settings settings) {
  if (key_file != kNoKey) {
    const auto key = keys::read_lock(key_file);
    if (!key) return fail(key.error());
    settings.keys = {*key};
  }
  settings.clients.emplace();
  settings.wait_for_names = 60s;
  // gavel-node uses these four too. They give it steadier latency and fewer wake-ups.
  settings.options.stagger_snapshots = true;
  settings.options.ack_delay = 5ms;
  settings.options.beat_slack = 3ms;
  const sched_param no_priority{};
  ::sched_setscheduler(0, SCHED_BATCH, &no_priority);
  settings.log = [](const std::string& note) { std::clog << note << std::endl; };
  settings.on_leader = [](const group::HostStatus& status) {
    std::clog << "leader: " << (status.leader.empty() ? "none" : status.leader) << std::endl;
  };
  const auto opened = group::Host::open(std::move(settings), std::make_unique<example::BucketStore>());
  if (!opened) return fail(opened.error());
  group::Host& host = **opened;

  // The thread is declared after the host, so it is joined before the host is destroyed.
  const std::jthread console(serve_operator, std::ref(host));

  running = &host;
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { running.load()->stop(); });
  auto ended = run_until_stopped(host);
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
  return ended;
}

/// Sends one request, as any program would that links gavel::group_client.
Result<void> send(const std::string& key_file, group::ClientSettings settings, const Bytes& request) {
  if (key_file != kNoKey) {
    const auto key = keys::read_client_key(key_file);
    if (!key) return fail(key.error());
    settings.key = *key;
  }
  return group::Client::open(settings)
      .and_then([&](const auto& client) {
        return request.starts_with("get ") ? client->query(request.substr(4)) : client->command(request);
      })
      .transform([](const group::Reply& reply) { std::cout << reply.body << '\n'; });
}

/// Returns nothing if the arguments fit no usage.
std::optional<Result<void>> run_command(std::vector<std::string> words) {
  group::Settings settings;
  if (words.size() >= 2 && words[0] == "--name") {
    settings.name = words[1];
    words.erase(words.begin(), words.begin() + 2);
  }
  if (words.size() == 2 && words[0] == "keygen") return keys::write_new_key(words[1]);
  if (words.size() < 3) return std::nullopt;
  if (words[0] == "keygen") {
    if (words.size() != 3) return std::nullopt;
    return keys::write_client_key(words[1], words[2]);
  }
  if (words[0] == "send") {
    if (words.size() < 4) return std::nullopt;
    return send(words[1], {.members = {words.begin() + 3, words.end()}, .name = settings.name, .timeout = kTimeout},
                words[2]);
  }
  if (words[0] == "backup") {
    if (words.size() != 3) return std::nullopt;
    settings.data = words[1];
    return group::backup_stopped_member(settings, std::make_unique<example::BucketStore>())
        .and_then([&](const group::Backup& backup) {
          std::cerr << "term " << backup.snapshot.term.round << ", log index " << backup.snapshot.slot.value << '\n';
          return group::write_backup(backup, words[2]);
        });
  }
  if (words[0] == "restore") {
    if (words.size() != 3) return std::nullopt;
    settings.data = words[2];
    return group::restore_backup(words[1], settings, std::make_unique<example::BucketStore>());
  }
  settings.data = words[1];
  settings.self = words[2];
  settings.members.assign(words.begin() + 3, words.end());
  return serve(words[0], std::move(settings));
}

}  // namespace

int main(int argc, char** argv) {
  const auto done = run_command({argv + 1, argv + argc});
  if (!done) {
    std::cerr << "usage: service keygen KEY-FILE\n"
                 "       service keygen EXISTING-KEY-FILE CLIENT-KEY-FILE\n"
                 "       service [--name GROUP] KEY-FILE DIRECTORY OWN-ADDRESS [ADDRESS-OF-EACH-MEMBER...]\n"
                 "       service [--name GROUP] send CLIENT-KEY-FILE REQUEST ADDRESS...\n"
                 "       service backup STOPPED-DIRECTORY FILE\n"
                 "       service --name NEW-GROUP restore FILE EMPTY-DIRECTORY\n";
    return 2;
  }
  if (!*done) std::cerr << "service: " << done->error().message << '\n';
  return *done ? 0 : 1;
}
