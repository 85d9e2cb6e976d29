// Who may call a member over the network, and what happens past a limit. tests/install/clients_test.py has the faults.
#include <poll.h>

#include <deque>

#include "client/library/client.hpp"
#include "common/bus/client_socket.hpp"
#include "common/bus/subscriber.hpp"
#include "common/order/sessions.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/unavailable.hpp"
#include "tests/unit/common/bus/bus_raw_peer.hpp"
#include "tests/unit/common/group/group_members.hpp"

namespace gavel::group {
namespace {

using Catch::Contains;
using wire::AnswerStatus;
using wire::CallKind;

bus::Pass pass_for(keys::Holder holder, char secret = 'k') {
  const keys::Key key = keys::share_of(keys::key_from(Bytes(keys::kKeyBytes, secret)), holder);
  return keys::pass_of(key, keys::own_pair(Bytes(keys::kKeyBytes, 'o')));
}

/// Members that serve clients. The first command, "own", is a member's.
class ServingMembers : public Members {
 public:
  explicit ServingMembers(std::size_t count, const std::function<void(Settings&)>& change = {}) : Members(count, 0) {
    adjust = [change](Settings& settings) {
      settings.clients.emplace();
      if (change) change(settings);
    };
    std::vector<std::size_t> all;
    while (all.size() < count) all.push_back(all.size());
    tell(all);
    for (const std::size_t i : all) start(i);
    ask(0, "own");
  }

  std::unique_ptr<Client> client(std::optional<bus::Pass> key = {}, std::size_t member = 0) const {
    return *Client::open({.members = {address(member)}, .key = std::move(key)});
  }
  bool poll_until(Client& client, const std::function<bool()>& done) {
    return until([&] { return client.poll({}), done(); });
  }
  /// The reply, or the error's code and message.
  std::string send(Client& client, Bytes body, ClientRequest kind = ClientRequest::command) {
    std::optional<std::string> text;
    const Client::Then then = [&text](const Result<Reply>& reply) {
      text = reply ? reply->body : std::string(reply.error().refusal.name) + ": " + reply.error().message;
    };
    kind == ClientRequest::command ? client.command(std::move(body), then) : client.query(std::move(body), then);
    REQUIRE(poll_until(client, [&text] { return text.has_value(); }));
    return *text;
  }
};

/// Speaks the protocol by hand, as a client in another language would.
class HandClient final : private bus::ClientSink {
 public:
  HandClient(Members& members, const Bytes& secret, std::optional<bus::Pass> pass = {}, Level level = kLevel)
      : members_(members), level_(level) {
    socket_.set_pass(std::move(pass));
    REQUIRE(socket_.connect("tcp://" + members.address(0)));
    send(wire::Hello{.client = {7}, .name = {}});
    receive<wire::Welcome>();
    if (!secret.empty()) send(wire::Credential{.secret = secret});
  }

  void send(const wire::FromClient& message) {
    REQUIRE(socket_.send(wire::seal({"group", {}, {7}, {level_}}, message)));
  }
  template <class Message>
  Message receive() {
    REQUIRE(members_.until([this] { return socket_.poll(kLongAgo, *this), !received_.empty(); }));
    const wire::ToClient message = received_.front();
    received_.pop_front();
    REQUIRE(std::holds_alternative<Message>(message));
    return std::get<Message>(message);
  }
  wire::Answer call(CallKind kind, SessionId session = {}, std::uint64_t number = 0, Bytes body = {}) {
    send(wire::Call{1, kServedGroup, kind, session, {number}, std::move(body)});
    return receive<wire::Answer>();
  }

 private:
  void on_message(BytesView frame) override {
    const auto message = *wire::open(frame, "group")->body<wire::ToClient>();
    if (const auto* all = std::get_if<wire::Answers>(&message))
      received_.insert(received_.end(), all->answers.begin(), all->answers.end());
    else
      received_.push_back(message);
  }

  Members& members_;
  Level level_;
  bus::ClientSocket socket_;
  std::deque<wire::ToClient> received_;
};

const Bytes kAlicesSecret(wire::kLeastSecret, 'a');
const Bytes kBobsSecret(wire::kLeastSecret, 'b');

}  // namespace

TEST_CASE("a member serves no client until its program turns that on") {
  ServingMembers members(1, [](Settings& settings) { settings.clients.reset(); });
  CHECK_THAT(members.send(*members.client(), "a"), Contains("refused: ") && Contains("Settings::clients"));
  CHECK(members.list(0) == "own");
}

TEST_CASE("a member with a key resets an endless message that has no key, and serves its clients") {
  ServingMembers members(1, [](Settings& settings) { settings.keys = {key_of('k')}; });
  bus::RawPeer endless("tcp://" + members.address(0), "DEALER");
  endless.send_parts(200'000);
  CHECK(members.until([&] { return endless.is_reset(); }));
  CHECK(members.send(*members.client(pass_for(keys::Holder::clients)), "a") == "2");
}

TEST_CASE("a member refuses a client's name of more than 1,024 bytes") {
  ServingMembers members(1);
  HandClient client(members, {});
  client.send(wire::Hello{.client = {7}, .name = std::string(1025, 'n')});
  CHECK_THAT(client.receive<wire::Refused>().reason, Contains("at most 1024 bytes"));
  client.send(wire::Hello{.client = {7}, .name = std::string(1024, 'n')});
  client.receive<wire::Welcome>();
}

TEST_CASE("a member with a key serves only the client key") {
  const bool allow_plaintext = GENERATE(false, true);
  ServingMembers members(1, [=](Settings& settings) {
    settings.keys = {key_of('k')};
    settings.allow_plaintext = allow_plaintext;
  });
  for (const auto holder : {keys::Holder::everybody, keys::Holder::operators, keys::Holder::web})
    CHECK_THAT(members.send(*members.client(pass_for(holder)), "a"), Contains("refused: ") && Contains("client key"));
  CHECK_THAT(members.send(*members.client(), "a"), Contains("refused: ") && Contains("client key"));
  CHECK(members.send(*members.client(pass_for(keys::Holder::clients)), "b") == "2");
  CHECK(members.list(0) == "own,b");
}

TEST_CASE("the client key cannot subscribe to the group") {
  ServingMembers members(2, [](Settings& settings) { settings.keys = {key_of('k')}; });
  struct Listener : bus::SubscriberSink {
    Listener(keys::Holder holder, const std::string& member) : subscriber({.pass = pass_for(holder)}) {
      REQUIRE(subscriber.connect(bus::endpoints_at(*bus::parse_address(member))->pub));
      subscriber.subscribe("");
    }
    void on_published(BytesView /*topic*/, BytesView /*payload*/) override { ++frames; }
    int poll() { return subscriber.poll(kLongAgo, *this), frames; }
    bus::Subscriber subscriber;
    int frames = 0;
  };
  Listener client(keys::Holder::clients, members.address(0));
  Listener control(keys::Holder::operators, members.address(0));
  REQUIRE(members.until([&] { return client.poll(), control.poll() >= 10; }));
  CHECK(client.poll() == 0);
}

TEST_CASE("the client key cannot reach the members' port") {
  struct Receiver : bus::Sink {
    void on_peer(BytesView payload) override { got += payload; }
    Bytes got;
  } receiver;
  bus::BusOptions options;
  options.self = {1};
  options.incarnation = {1};
  options.locks = {key_of('k')};
  options.plain = options.beacon.enabled = false;
  const auto member = *bus::Bus::open(options);
  bus::Pass pass = pass_for(keys::Holder::clients);
  bus::ClientSocket client;
  client.set_pass(pass);
  pass.own = key_of('k').nodes;
  bus::ClientSocket control;
  control.set_pass(pass);
  bus::ClientSink ignored;
  for (auto* socket : {&client, &control}) REQUIRE(socket->connect(member->endpoints().peer));
  for (const TimePoint end = bus::steady_now() + 20s; receiver.got.size() < 50 && bus::steady_now() < end;) {
    client.send("c");
    control.send("m");
    client.poll(bus::steady_now() + 2ms, ignored);
    member->poll(kLongAgo, receiver);
  }
  CHECK_THAT(receiver.got, Contains("m") && !Contains("c"));
}

TEST_CASE("a session survives a key rotation") {
  const keys::Key next = keys::key_from(Bytes(keys::kKeyBytes, 'n'), 2);
  ServingMembers members(1, [&](Settings& settings) { settings.keys = {keys::lock_of(next), key_of('k')}; });
  HandClient before(members, kAlicesSecret, pass_for(keys::Holder::clients));
  const SessionId session = before.call(CallKind::open).session;
  CHECK(before.call(CallKind::command, session, 1, "a").body == "2");
  HandClient after(members, kAlicesSecret, keys::pass_of(keys::share_of(next, keys::Holder::clients)));
  CHECK(after.call(CallKind::command, session, 1, "a").body == "2");
  CHECK(members.list(0) == "own,a");
}

TEST_CASE("while a group gets its first key, clients with and without it find a member") {
  ServingMembers members(3);
  const std::vector<std::string> all{members.address(0), members.address(1), members.address(2)};
  members.adjust = [](Settings& settings) {
    settings.clients.emplace();
    settings.keys = {key_of('k')};
    settings.allow_plaintext = true;
  };
  members.kill(1);
  members.start(1);
  members.list(1);
  const auto keyless = *Client::open({.members = {all[1], all[0], all[2]}});
  CHECK(members.send(*keyless, "a") == "2");
  CHECK(members.send(**Client::open({.members = all, .key = pass_for(keys::Holder::clients)}), "b") == "3");
}

TEST_CASE("a member refuses the node's other requests") {
  ServingMembers members(1);
  HandClient client(members, kAlicesSecret);
  wire::SetFaults kill;
  kill.kill = true;
  for (const wire::FromClient& message :
       std::vector<wire::FromClient>{kill, wire::BackupQuery{}, wire::TransferLead{}, wire::RecoverGroup{},
                                     wire::StatusQuery{}, wire::SyncTime{}, wire::VisitorCall{}}) {
    client.send(message);
    CHECK_THAT(client.receive<wire::Refused>().reason, Contains("is for gavel-node"));
  }
  for (const auto kind : {CallKind::local, CallKind::mark}) CHECK(client.call(kind).status == AnswerStatus::malformed);
  client.send(wire::Call{1, GroupId{2}, CallKind::query, {}, {}, "q"});
  CHECK_THAT(client.receive<wire::Answer>().message, Contains("the number 1"));
  CHECK(client.call(CallKind::query, {}, 0, "q").body == "own");
}

TEST_CASE("no client can use a member's session, another client's, or one that is still to be opened") {
  SessionId members_session;
  struct Machine : order::ListMachine {
    explicit Machine(SessionId& to) : session(to) {}
    Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
      if (command == "own") session = context.session;
      return ListMachine::apply(context, command, events);
    }
    SessionId& session;
  };
  ServingMembers members(1);
  members.kill(0);
  members.make_machine = [&] { return std::make_unique<Machine>(members_session); };
  members.start(0);
  members.ask(0, "own");

  HandClient alice(members, kAlicesSecret);
  HandClient bob(members, kBobsSecret);
  HandClient nobody(members, {});
  const SessionId session = alice.call(CallKind::open).session;
  for (const SessionId foreign : {members_session, session}) {
    CHECK_THAT(bob.call(CallKind::command, foreign, 2, "x").message, Contains("belongs to another client"));
    CHECK_THAT(nobody.call(CallKind::command, foreign, 2, "x").message, Contains("send a Credential"));
  }
  CHECK_THAT(nobody.call(CallKind::open).message, Contains("send a Credential"));
  const SessionId next = order::Sessions::id_at(order::Sessions::slot_of(session).next(), 0);
  CHECK(bob.call(CallKind::command, next, 1, "x").status == AnswerStatus::busy);

  for (int attempt = 0; attempt < 2; ++attempt) CHECK(alice.call(CallKind::command, session, 1, "a").body == "3");
  CHECK(members.ask(0, "b") == "4");
  CHECK(members.list(0) == "own,own,a,b");
}

TEST_CASE("the admit hook keeps a request out of the log, also by an exception") {
  Bytes seen_key;
  ServingMembers members(1, [&seen_key](Settings& settings) {
    settings.keys = {key_of('k')};
    settings.clients->admit = [&seen_key](BytesView key, ClientRequest kind, BytesView body) -> Result<void> {
      seen_key = key;
      if (body == "throw") throw std::runtime_error("a bug");
      if (body == "no") return fail(kind == ClientRequest::command ? "no such command" : "no such query");
      return {};
    };
  });
  const auto client = members.client(pass_for(keys::Holder::clients));
  CHECK(members.send(*client, "no") == "forbidden: no such command");
  CHECK(members.send(*client, "no", ClientRequest::query) == "forbidden: no such query");
  CHECK_THAT(members.send(*client, "throw"), Contains("forbidden: ") && Contains("exception"));
  CHECK(members.send(*client, "yes") == "2");
  CHECK(members.send(*client, "list", ClientRequest::query) == "own,yes");
  CHECK(seen_key == pass_for(keys::Holder::clients).own.open);
}

TEST_CASE("a client past a limit gets a refusal that names it") {
  ServingMembers members(1);
  HandClient client(members, kAlicesSecret);
  const auto refusals_of = [&client](std::size_t count) {
    std::set<std::string> messages;
    for (std::size_t i = 0; i < count; ++i)
      if (const auto answer = client.receive<wire::Answer>(); answer.status == AnswerStatus::busy)
        messages.insert(answer.message);
    return messages;
  };
  const auto frame_of = [](std::size_t count, CallKind kind, SessionId session = {}, std::uint64_t first = 1) {
    wire::Calls frame;
    for (std::uint64_t id = first; id < first + count; ++id)
      frame.calls.push_back({id, kServedGroup, kind, session, {id}, "x"});
    return frame;
  };

  SECTION("calls in a frame, and in flight") {
    const SessionId session = client.call(CallKind::open).session;
    client.send(frame_of(513, CallKind::command, session));
    CHECK_THAT(client.receive<wire::Refused>().reason, Contains("at most 512 requests"));
    client.send(frame_of(512, CallKind::command, session));
    client.send(frame_of(1, CallKind::command, session, 513));
    std::this_thread::sleep_for(500ms);  // The member then reads both frames in one turn.
    CHECK(refusals_of(513) == std::set<std::string>{"too many requests are queued on this node"});
  }
  SECTION("sessions") {
    client.send(frame_of(200, CallKind::open));
    CHECK(refusals_of(200) == std::set<std::string>{"a client may open 20 sessions a second; reuse a session"});
  }
  SECTION("watches") {
    const auto installed = members.client();
    const Watcher watcher{.on_event = [](const Reply&) {}, .on_gap = [] {}};
    for (int topic = 0; topic <= 64; ++topic) {
      client.send(wire::Watch{kServedGroup, {}, 0, std::to_string(topic)});
      CHECK(installed->watch({}, watcher, std::to_string(topic)).has_value() == (topic < 64));
    }
    for (int topic = 0; topic < 64; ++topic) client.receive<wire::WatchProgress>();
    CHECK_THAT(client.receive<wire::Refused>().reason, Contains("at most 64 topics"));
  }
  SECTION("size") { CHECK_THAT(members.send(*members.client(), Bytes(65'537, 'x')), Contains("too_large: ")); }
}

TEST_CASE("a client learns of a reply or an event that does not fit a frame") {
  constexpr std::size_t kLimit = 4'128'768;
  /// "reply N" and "event N" produce N bytes.
  struct Machine : order::ListMachine {
    static Bytes bytes_for(BytesView request) { return Bytes(std::stoul(Bytes(request.substr(6))), 'x'); }
    Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
      const Bytes count = ListMachine::apply(context, command, events);
      if (command.starts_with("event ")) events.back().body = bytes_for(command);
      return command.starts_with("reply ") ? bytes_for(command) : count;
    }
    Bytes query(BytesView question) const override { return question.empty() ? list() : bytes_for(question); }
  };
  ServingMembers members(1, [](Settings& settings) {
    settings.clients->admit = [](BytesView /*key*/, ClientRequest /*kind*/, BytesView body) -> Result<void> {
      if (body.starts_with("admit ")) return fail(Machine::bytes_for(body));
      return {};
    };
  });
  members.kill(0);
  members.make_machine = [] { return std::make_unique<Machine>(); };
  members.start(0);
  const auto client = members.client();

  SECTION("a query is refused") {
    CHECK_THAT(members.send(*client, "reply 5000000", ClientRequest::query),
               Catch::StartsWith("refused: ") && Contains("5000000 bytes") && Contains(std::to_string(kLimit)));
  }
  SECTION("a command has run once") {
    const std::string command = "reply " + std::to_string(kLimit + 1);
    CHECK_THAT(members.send(*client, command).substr(0, 200),
               Catch::StartsWith("outcome_unknown: the command has run"));
    CHECK(members.send(*client, "a") == "3");
    CHECK(members.list(0) == "own," + command + ",a");
  }
  SECTION("a refusal is shortened") { CHECK(members.send(*client, "admit 5000000").starts_with("forbidden: xxx")); }
  SECTION("replies up to the limit arrive together") {
    const std::vector<std::size_t> sizes{wire::kGatheredBytes - 65, kLimit, kLimit, 3'000'000, 3'000'000, 1};
    std::vector<std::size_t> received;
    for (const std::size_t size : sizes)
      client->query("reply " + std::to_string(size),
                    [&received](const Result<Reply>& reply) { received.push_back(reply ? reply->body.size() : 0); });
    REQUIRE(members.poll_until(*client, [&] { return received.size() == sizes.size(); }));
    CHECK_THAT(received, Catch::UnorderedEquals(sizes));
  }
  SECTION("a watcher gets a gap") {
    std::string seen;
    REQUIRE(client->watch({}, {.on_event = [&seen](const Reply& event) { seen += event.body.substr(0, 3) + ";"; },
                               .on_gap = [&seen] { seen += "gap;"; }}));
    members.ask(0, "a");
    REQUIRE(members.poll_until(*client, [&seen] { return seen.ends_with("a;"); }));
    seen.clear();
    for (const char* command : {"event 5000000", "b"}) members.ask(0, command);
    REQUIRE(members.poll_until(*client, [&seen] { return seen.ends_with("b;"); }));
    CHECK(seen == "gap;b;");
  }
}

TEST_CASE("new sessions cannot evict each other before their first command") {
  ServingMembers members(1, [](Settings& settings) { settings.options.sessions = 10; });
  HandClient client(members, kAlicesSecret);
  const SessionId first = client.call(CallKind::open).session;
  wire::Calls frame;
  frame.calls.assign(20, {1, kServedGroup, CallKind::open, {}, {}, {}});
  client.send(frame);
  std::string refusals;
  for (std::size_t i = 0; i < frame.calls.size(); ++i) refusals += client.receive<wire::Answer>().message;
  CHECK_THAT(refusals, Contains("the group keeps 10 sessions"));
  CHECK(client.call(CallKind::command, first, 1, "a").body == "2");
}

TEST_CASE("members with different session options take no client's command") {
  ServingMembers members(3);
  HandClient client(members, kAlicesSecret);
  const SessionId session = client.call(CallKind::open).session;
  members.kill(2);
  members.adjust = [](Settings& settings) { settings.options.session_ttl = 1min; };
  members.start(2);
  members.list(2);
  wire::Answer answer;
  REQUIRE(
      members.until([&] { return !wire::is_unavailable(answer = client.call(CallKind::command, session, 1, "a")); }));
  CHECK_THAT(answer.message, Contains("session_ttl"));
  CHECK(members.list(0) == "own");
}

TEST_CASE("a member without a quorum sends its waiting clients elsewhere, and claims nothing false") {
  ServingMembers members(3);
  HandClient client(members, kAlicesSecret);
  const SessionId session = client.call(CallKind::open).session;
  members.kill(1);
  members.kill(2);
  CHECK(client.call(CallKind::command, session, 1, "a").status == AnswerStatus::lost);
  CHECK(wire::is_unavailable(client.call(CallKind::command, session, 1, "a")));
  client.send(wire::Watch{kServedGroup, {}, 0, "topic"});
  CHECK_THAT(client.receive<wire::WatchStalled>().cause, Contains("quorum"));
}

TEST_CASE("a new group acknowledges no client before all its members have joined") {
  Members members(3, 0);
  members.adjust = [](Settings& settings) { settings.clients.emplace(); };
  members.tell({0, 1, 2});
  members.start(0);
  CHECK(wire::is_unavailable(HandClient(members, kAlicesSecret).call(CallKind::open)));
}

TEST_CASE("a watcher gets each event once, or a gap where its member loaded a snapshot") {
  ServingMembers members(3);
  std::string seen;
  const Watcher watcher{.on_event = [&seen](const Reply& event) { seen += event.body + ";"; },
                        .on_gap = [&seen] { seen += "gap;"; }};
  const auto client = members.client();
  REQUIRE(client->watch({}, watcher));
  members.ask(1, "a");
  REQUIRE(members.poll_until(*client, [&seen] { return seen.ends_with("a;"); }));
  CHECK(seen == "own;a;");
  CHECK(members.events(0) == seen);  // Settings::on_event still gets them.
  client->unwatch();

  members.kill(2);
  fs::remove_all(members.data(2));
  members.adjust = [](Settings& settings) {
    settings.clients.emplace();
    settings.options.compact_entries = 4;
    settings.options.retained_entries = 0;
  };
  for (const std::size_t i : {0U, 1U}) {
    members.kill(i);
    members.start(i);
  }
  for (int i = 0; i < 12; ++i) members.ask(0, "b");
  members.start(2);
  members.list(2);
  seen.clear();
  const auto late = members.client({}, 2);
  REQUIRE(late->watch({}, watcher));
  members.ask(2, "c");
  REQUIRE(members.poll_until(*late, [&seen] { return seen.ends_with("c;"); }));
  CHECK_THAT(seen, Catch::StartsWith("gap;"));
}

TEST_CASE("a watch from a query's position gets exactly the later events, also those of the query's own entry") {
  ServingMembers members(1);
  const auto client = members.client();
  members.send(*client, "first");  // The session is open from here on, so the next three requests share an entry.
  std::optional<Reply> state;
  std::optional<Reply> last;
  client->command("before", {});
  client->query("", [&state](const Result<Reply>& reply) { state = reply.value(); });
  client->command("after", [&last](const Result<Reply>& reply) { last = reply.value(); });
  REQUIRE(members.poll_until(*client, [&] { return state && last; }));
  REQUIRE(state->slot == last->slot);
  CHECK(state->body == "own,first,before");

  std::string seen;
  const Watcher watcher{.on_event = [&seen](const Reply& event) { seen += event.body + ";"; },
                        .on_gap = [&seen] { seen += "gap;"; }};
  CHECK_THAT(client->watch_after(last->position, watcher).error().message, Contains("without a position"));
  REQUIRE(client->watch_after(state->position, watcher));
  REQUIRE(members.poll_until(*client, [&seen] { return !seen.empty(); }));
  CHECK(seen == "after;");

  members.ask(0, "unread");  // This event is on its way to the first watch when the second one starts.
  seen.clear();
  REQUIRE(client->watch({}, watcher));
  REQUIRE(members.poll_until(*client, [&seen] { return seen.ends_with("unread;"); }));
  CHECK(seen == "own;first;before;after;unread;");
}

TEST_CASE("a member sends a crowd's events without being asked again") {
  ServingMembers members(1);
  const wire::Watch watch{kServedGroup, {}, 0};
  std::deque<bus::RawPeer> crowd;
  while (crowd.size() < 100) {
    bus::RawPeer& peer = crowd.emplace_back("tcp://" + members.address(0), "DEALER");
    for (const wire::FromClient& message : std::vector<wire::FromClient>{wire::Hello{.client = {7}, .name = {}}, watch})
      peer.send(bus::RawPeer::part(wire::seal({"group", {}, {7}, {kLevel}}, message)));
  }
  REQUIRE(members.until([&members] { return members.at(0).counters().clients == 100; }));
  HandClient last(members, {});
  last.send(watch);
  last.receive<wire::WatchProgress>();
  for (const char* body : {"a", "b"}) members.ask(0, body);
  for (const char* body : {"a", "b"}) CHECK(last.receive<wire::Pushed>().body == body);
}

TEST_CASE("a member sends positions, progress and refused watches only to a client of level 11") {
  ServingMembers members(1);
  HandClient current(members, kAlicesSecret);
  const wire::Answer read = current.call(CallKind::query);
  CHECK(read.index.has_value());
  current.send(wire::Watch{kServedGroup, {}, 1, "quiet"});
  CHECK(current.receive<wire::WatchProgress>().slot >= read.slot);
  current.send(wire::Watch{{2}, {}, 1});
  CHECK(current.receive<wire::WatchRefused>().status == AnswerStatus::unknown_group);

  HandClient released(members, kBobsSecret, {}, 10);
  CHECK_FALSE(released.call(CallKind::query).index.has_value());
  released.send(wire::Watch{kServedGroup, {}, 1, "quiet"});
  released.send(wire::Watch{{2}, {}, 1});
  CHECK_THAT(released.receive<wire::Refused>().reason, Contains("number 1"));
}

TEST_CASE("a service checks the account and token of commands, queries and watches") {
  std::string log;
  ServingMembers members(1, [&log](Settings& settings) {
    settings.log = [&log](const std::string& note) { log += note; };
    settings.clients->authorize = [](const ClientCall& call) -> Result<void> {
      if (call.account == "ann" && call.token == "s3cret") return {};
      return fail("log in");
    };
  });
  const auto client = *Client::open({.members = {members.address(0)}, .account = "ann", .token = "guess"});
  std::string seen;
  const Watcher watcher{.on_event = [&seen](const Reply& event) { seen += event.body + ";"; },
                        .on_gap = [&seen] { seen += "gap;"; },
                        .on_error = [&seen](const Error& error) { seen += error.message + ";"; }};
  const auto watch = [&](const std::string& expected) {
    seen.clear();
    REQUIRE(client->watch({}, watcher));
    REQUIRE(members.poll_until(*client, [&] { return seen.size() >= expected.size(); }));
    CHECK(seen == expected);
  };
  CHECK(members.send(*client, "a") == "forbidden: log in");
  CHECK(members.send(*client, "", ClientRequest::query) == "forbidden: log in");
  watch("log in;");

  REQUIRE(client->set_login("ann", "s3cret"));
  CHECK(members.send(*client, "b") == "2");
  watch("own;b;");

  REQUIRE(client->set_login({}, {}));
  CHECK(members.send(*client, "c") == "forbidden: log in");
  members.ask(0, "private");
  REQUIRE(members.poll_until(*client, [&seen] { return seen != "own;b;"; }));
  CHECK(seen == "own;b;log in;");

  seen.clear();
  REQUIRE(client->watch({}, {.on_event = watcher.on_event, .on_gap = watcher.on_gap}));
  REQUIRE(members.poll_until(*client, [&client] { return client->trouble().contains("log in"); }));
  REQUIRE(client->set_login("ann", "s3cret"));
  REQUIRE(members.poll_until(*client, [&seen] { return seen.ends_with("private;"); }));
  CHECK(seen == "own;b;private;");
  CHECK_THAT(client->trouble(), !Contains("log in"));
  CHECK_THAT(log, !Contains("s3cret"));
  CHECK_FALSE(client->set_login("ann", Bytes(wire::kMaxTokenBytes + 1, 't')));
}

TEST_CASE("an event loop needs only the client's descriptor, for replies and for a call's own timeout") {
  ServingMembers members(1);
  const auto client = members.client();
  pollfd descriptor{.fd = client->fd(), .events = POLLIN, .revents = 0};
  const auto run_loop = [&](const std::function<bool()>& done) {
    return members.until([&] {
      if (::poll(&descriptor, 1, 0) > 0) client->poll({});
      return done();
    });
  };
  int replies = 0;
  for (int i = 0; i < 100; ++i)
    client->command("a", [&replies](const Result<Reply>& reply) { replies += reply ? 1 : 0; });
  CHECK(run_loop([&replies] { return replies == 100; }));
  CHECK(run_loop([&descriptor] { return descriptor.revents == 0; }));  // An idle client lets the loop sleep.

  members.kill(0);
  std::optional<Result<Reply>> failed;
  client->query(
      "", [&failed](Result<Reply> reply) { failed = std::move(reply); }, 50ms);
  REQUIRE(run_loop([&failed] { return failed.has_value(); }));  // It gives up before the default timeout.
  CHECK(failed->error().refusal == "unavailable");
  CHECK(client->query("", 50ms).error().refusal == "unavailable");
}

TEST_CASE("a client names what is wrong with its settings") {
  CHECK_THAT(Client::open({}).error().message, Contains("at least one member"));
  CHECK_THAT(Client::open({.members = {"127.0.0.1"}}).error().message, Contains("HOST:PORT"));
  ServingMembers members(1);
  const auto stranger = *Client::open({.members = {members.address(0)}, .name = "other"});
  CHECK_THAT(members.send(*stranger, "a"),
             Contains("refused: ") && Contains("the receiver is in 'other' (the receiver is this client)"));
  const auto keyed =
      *Client::open({.members = {members.address(0)}, .key = pass_for(keys::Holder::clients), .timeout = 300ms});
  CHECK_THAT(members.send(*keyed, "a"), Contains("unavailable: ") && Contains("this client's key"));
}

}  // namespace gavel::group
