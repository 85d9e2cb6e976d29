// Compares the gateway's decision on every request, for every kind of user and cluster, with verdicts.txt.
#include <array>
#include <catch2/catch.hpp>
#include <cstdlib>
#include <fstream>
#include <iomanip>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/catalogue.hpp"
#include "node/access/house/clerk_limits.hpp"
#include "node/gateway/guard.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::gateway::verdicts {
namespace {

constexpr std::string_view kLegend =
    R"(# What the gateway decides. To rewrite this file, run: make generate
#
# The letters show a request with default fields, at the latest feature level, with a key and required accounts:
#   p passes   r passes rewritten   P, R the same, with an actor for the staff log
#   - refused   b busy   a answered by the gateway
# Each letter is one user:
#   without a login   anonymous, expired login, operator, web server
#   logged in         guest, bidder, bidder with an old login, seller, clerk, cashier, admin
#   on the web        anonymous, bidder, admin through a web server of level 3
# Digests follow, each with the feature level from which it applies. A digest covers the verdict, the refusal code, the
# rewritten body and the actor: for all users and several bodies, with and without a key and required accounts, in a
# published, a draft and an archived sale. The line ends with all refusal codes that occur.
)";

/// Stands for the level of a current client. Some rewritten bodies contain it, so kLevel would change their digests
/// with each new level.
constexpr Level kCurrentClient = 100;

enum class Via : std::uint8_t { client, operator_key, web_server, browser };
struct User {
  const char* account = "";
  Via via = Via::client;
  Level level = kCurrentClient;
};

std::vector<std::vector<User>> user_columns() {
  return {{{}, {"expired"}, {"", Via::operator_key}, {"", Via::web_server}},
          {{"guest"}, {"ann"}, {"old"}, {"sid"}, {"clerk"}, {"cashier"}, {"boss"}},
          {{"", Via::browser}, {"ann", Via::browser}, {"boss", Via::browser, 3}}};
}

template <class Message>
Bytes body_of(const Message& message) {
  return wire::encode_alternative({wire::erased(message), Message::kKind}, kLevel);
}

Bytes terms_of(const std::string& id) {
  sale::Terms terms;
  terms.sale = id;
  terms.steps = {{0, 100}};
  terms.secret = Bytes(sale::kHashBytes, 's');
  return wire::encode(terms);
}

/// Sets every text to the bidder's name and every flag to true, including the fields that only a gateway may set.
void fill_fields(wire::Erased field, int depth = 0) {
  if (field.layout == &wire::layouts::Of<std::string>::kLayout) *static_cast<std::string*>(field.value) = "ann";
  if (field.layout == &wire::layouts::Of<bool>::kLayout) *static_cast<bool*>(field.value) = true;
  if (field.layout->append != nullptr && depth < 2)
    fill_fields({field.layout->append(field.value), field.layout->element}, depth + 1);
  if (field.layout->fields == nullptr) return;
  std::array<wire::Erased, wire::kMostFields> fields{};
  const std::size_t count = field.layout->fields(field.value, fields.data());
  for (std::size_t i = 0; i < count; ++i) fill_fields(fields[i], depth + 1);
}

/// Requests whose rules depend on a value that fill_fields() does not produce.
std::vector<Bytes> special_bodies() {
  const chat::Speaker speaker{"Paddle 7", {Bytes(chat::kSecretBytes, 'p')}};
  return {body_of(directory::AddSale{terms_of("spring")}),
          body_of(directory::AskSales{"draft"}),
          body_of(auction::Bid{"SID", {100, {}}}),
          body_of(auction::Bid{"ann", {900'000, {}}}),
          body_of(sale::Intervene{"", sale::Action::end, {}, "over"}),
          body_of(sale::Intervene{"", sale::Action::pause, {}, "break"}),
          body_of(people::DeletePerson{{0, "boss"}}),
          body_of(chat::Enter{"published", speaker})};
}

/// One line of the file: a request, and what was decided about it.
struct Line {
  const requests::Row* row = nullptr;
  wire::CallKind kind = wire::CallKind::command;
  std::vector<Bytes> bodies = {};
  std::string letters = {};
  std::map<Level, Digest> digests = {};
  std::set<std::string> codes = {};
};
using Lines = std::map<std::string, Line>;

Lines all_requests() {
  const requests::Row* to_sale = &requests::row_of(sale::Bid::kKind);
  Lines lines{{"(open a session)", {to_sale, wire::CallKind::open, {Bytes()}}},
              {"(mark)", {to_sale, wire::CallKind::mark, {Bytes()}}},
              {"(empty query)", {to_sale, wire::CallKind::query, {Bytes()}}},
              {"(not a request)", {to_sale, wire::CallKind::command, {Bytes("?"), body_of(sale::Done{})}}}};
  for (const requests::Row& row : requests::all_rows()) {
    Line& line = lines[std::string(row.name)] = {&row, wire::CallKind::command, {Bytes()}};
    if (row.mode == requests::Mode::frame) continue;
    if (row.mode == requests::Mode::query) line.kind = wire::CallKind::query;
    if (row.mode == requests::Mode::local) line.kind = wire::CallKind::local;
    const wire::FamilyTable& family = row.family();
    const std::unique_ptr<void, void (*)(void*)> variant(family.create(), family.destroy);
    const wire::Alternative request = family.emplace(row.kind, kLevel, variant.get());
    const Bytes plain = wire::encode_alternative(request, kLevel);
    fill_fields(request.message);
    line.bodies = {plain, wire::encode_alternative(request, kLevel), plain.substr(0, plain.size() - 1)};
  }
  for (const Bytes& body : special_bodies())
    lines.at(std::string(requests::row_of(wire::claimed_kind(body).value_or(0)).name)).bodies.push_back(body);
  return lines;
}

/// The time at which an account was created depends on the timing of the protocol, so it is not recorded.
Bytes without_times(const Bytes& body) {
  if (wire::claimed_kind(body) != sale::Query::kKind) return body;
  const wire::Decoded<sale::Question> question(body);
  auto* query = question.get_if<sale::Query>();
  if (query == nullptr || !query->account) return body;
  query->account->created = {};
  return body_of(*query);
}

struct Decision {
  char letter = '-';
  std::string code = {};
  Bytes recorded = {};
  Bytes detail = {};  ///< Not recorded, so that a reworded message does not change the file.
};

/// One node with all the groups, accounts and sales that its feature level can have.
class Cluster {
 public:
  Cluster(Level level, bool keyed) : level_(level), keyed_(keyed) {
    host::found(world_, 1, [this](host::NodeSetup& setup) { configure(setup); });
    auction_ = host::start_auction(world_, 1, 24h).group;
    world_.client_sends_bytes(1, "setup",
                              wire::seal({"gavel", {}, {99}, {level}}, wire::FromClient(wire::Hello{{1}, "setup"})));
    for (const auto& service : kStandingServices)
      if (service.since <= level) send(kDirectoryGroup, directory::OpenStanding{std::string(service.name)});
    add_accounts();
    add_sales();
    // A node refuses an unknown login only after it has waited for it.
    decide({"expired", Via::browser}, requests::row_of(0), host::asking(auction_, wire::CallKind::open, {}));
    world_.run(1s);
  }

  void require_accounts() { send(kDirectoryGroup, directory::SetHouseRules{true}); }

  std::vector<GroupId> targets_of(const requests::Row& row) {
    using requests::Group;
    if (row.group == Group::auction) return {auction_};
    std::vector<GroupId> groups;
    if (row.group == Group::sale || row.group == Group::room) groups = sales_;
    const auto listed =
        metadata().standing.find(std::string(row.group == Group::room ? "lobby" : standing_name(row.group)));
    if (listed != metadata().standing.end()) groups.push_back(listed->second.group);
    if (groups.empty()) groups.push_back(kDirectoryGroup);
    return groups;
  }

  Decision decide(const User& user, const requests::Row& row, const wire::Call& sent) {
    Client client = connect(user);
    Guard& guard = world_.node(1).guard();
    const Now now{world_.now().at, world_.node(1).time(world_.now().at).value_or(world_.now().wall)};
    wire::Call call = sent;
    is_local_ = user.via == Via::operator_key;
    const auto response = row.mode == requests::Mode::frame ? guard.check(now.at, client, row.kind, 1)
                                                            : guard.check(now, client, call, world_.at(1).effects);
    is_local_ = true;
    const auto& actor = guard.actor();
    Decision decision;
    if (response) {
      if (response->status == wire::AnswerStatus::ok) decision.letter = 'a';
      if (response->status == wire::AnswerStatus::busy) decision.letter = 'b';
      decision.code = response->code;
      decision.recorded = "status " + std::to_string(static_cast<int>(response->status)) + ' ' + response->code;
      decision.detail = response->message;
      // The list of built-in groups names the node's incarnation.
      (row.kind == directory::AskStanding::kKind ? decision.detail : decision.recorded) += response->body;
    } else {
      decision.letter = (actor ? "PR" : "pr")[call.body == sent.body ? 0 : 1];
      decision.recorded = call.body == sent.body ? "unchanged" : without_times(call.body);
    }
    if (actor)
      decision.recorded += " actor " + actor->account + (actor->operates ? " operator " : " ") +
                           (actor->unchecked ? actor->unchecked->account : "");
    if (client.uploads) decision.recorded += " uploads";
    return decision;
  }

 private:
  static shop::SessionKey token_of(std::string account) {
    account.resize(shop::kSessionKeyBytes, '.');
    return {account};
  }
  const DirectoryState& metadata() { return world_.node(1).directory()->state(); }

  void configure(host::NodeSetup& setup) {
    setup.level = level_;
    setup.runs_file_tasks = true;
    setup.client_is_local = [this] { return is_local_; };
    setup.draw_secret = [] { return Bytes(sale::kHashBytes, 'd'); };
    if (!keyed_) return;
    setup.key_required = setup.takes_payments = true;
    setup.client_key = [] { return Bytes(32, 'o'); };
    setup.operators = {Bytes(32, 'o')};
    setup.sign = [](BytesView /*words*/) { return Bytes(64, 'e'); };
  }

  /// Sends a command as the operator, and requires its reply on success.
  template <class Message>
  void send(GroupId group, const Message& message) {
    const SessionId session = world_.open_session(1, "setup", group);
    const wire::Answer response = world_.call(1, "setup", host::command(group, session, 1, body_of(message)));
    const requests::Row& row = requests::row_of(Message::kKind);
    INFO(row.name << " at level " << level_ << ": " << response.message << response.body);
    REQUIRE(wire::claimed_kind(response.body).value_or(0) == row.reply_kind);
    world_.run(100ms);
  }

  void add_accounts() {
    using enum shop::AccountRole;
    const GroupId accounts = metadata().standing.at("shop/customers").group;
    const auto add = [&](const std::string& name, shop::AccountRole role) {
      send(accounts, desk::AddAccount{name, {"correct horse battery"}, role});
      send(accounts, desk::Enter{name, {"correct horse battery"}, token_of(name)});
    };
    add("old", bidder);
    for (Duration age{}; age < 20min; age += customers::kIdle / 2) {
      world_.node(1).skip(customers::kIdle / 2);
      send(accounts, customers::TakeAlias{{"old", token_of("old")}, "Collector"});
    }
    add("guest", guest);
    add("sid", seller);
    add("boss", house);
    for (const char* name : {"ann", "clerk", "cashier"}) add(name, bidder);
    send(accounts, customers::SetRights{"ann", bidder, Money{500'000, {}}});
    send(accounts, customers::SetRights{"clerk", bidder, {}, true});
    send(accounts, customers::SetRights{"cashier", bidder, {}, true, true});
  }

  void add_sales() {
    const auto add = [this](const std::string& id, bool draft) {
      send(kDirectoryGroup, directory::AddSale{terms_of(id), 0, draft});
      return sales_.emplace_back(metadata().sales.at(id).group);
    };
    sale::Register paddle;
    paddle.bidder = "ann";
    send(add("published", false), paddle);
    add("draft", true);
    send(add("archived", false), sale::Intervene{"", sale::Action::end, {}, "over"});
    send(sales_.back(), sale::Archive{true});
    REQUIRE(world_.run_until([this] { return static_cast<bool>(metadata().sales.at("archived").archived); }));
  }

  Client connect(const User& user) const {
    Client client;
    client.level = user.level;
    client.is_operator = keyed_ && user.via == Via::operator_key;
    if (keyed_) client.key = Bytes(32, client.is_operator ? 'o' : 'c');
    client.for_visitors = user.via == Via::web_server || user.via == Via::browser;
    if (user.via == Via::browser) client.visitor = "127.0.0.1";
    if (*user.account != '\0') client.log_in = shop::Caller{user.account, digest_of_session(token_of(user.account))};
    client.last_kind = sale::AskStory::kKind;  // As in an audit, for which old programs get more bids.
    return client;
  }

  Level level_;
  bool keyed_;
  bool is_local_ = true;
  host::SmallWorld world_;
  GroupId auction_;
  std::vector<GroupId> sales_;
};

std::string printable(BytesView bytes) {
  std::string out;
  for (const char c : bytes) out += c >= ' ' && c <= '~' ? std::string(1, c) : '%' + in_hex(BytesView(&c, 1));
  return out;
}

/// Adds each user's decision to the line, and returns their letters.
std::string record_call(Cluster& cluster, Level level, const wire::Call& call, Line& line, std::ofstream& details) {
  static const auto kColumns = user_columns();
  std::string letters;
  Digest& digest = line.digests[level];
  for (const auto& column : kColumns) {
    letters += ' ';
    for (const User& user : column) {
      const Decision decision = cluster.decide(user, *line.row, call);
      letters += decision.letter;
      digest = digest_of(digest, decision.recorded);
      if (!decision.code.empty()) line.codes.insert(decision.code);
      if (details.is_open())
        details << "  " << user.account << ": " << printable(decision.recorded) << ' ' << decision.detail << '\n';
    }
  }
  return letters;
}

/// The letters of the last cluster remain.
void record(Cluster& cluster, Level level, const std::string& settings, Lines& lines, std::ofstream& details) {
  for (auto& [name, line] : lines) {
    line.letters.clear();
    for (const GroupId group : cluster.targets_of(*line.row)) {
      for (const Bytes& body : line.bodies) {
        if (details.is_open())
          details << name << ", level " << level << settings << ", group " << print(group) << ": " << printable(body)
                  << '\n';
        const std::string letters = record_call(cluster, level, host::asking(group, line.kind, body), line, details);
        if (line.letters.empty()) line.letters = letters;
      }
    }
  }
}

std::string file_of(const Lines& lines) {
  std::ostringstream out;
  out << kLegend << std::hex;
  for (const auto& [name, line] : lines) {
    out << std::left << std::setfill(' ') << std::setw(36) << name << line.letters << ' ' << std::right
        << std::setfill('0');
    std::optional<Digest> previous;
    for (const auto& [level, digest] : line.digests)
      if (std::exchange(previous, digest) != digest)
        out << ' ' << std::to_string(level) << ':' << std::setw(6) << (digest.value >> 40U);
    for (const std::string& code : line.codes) out << ' ' << code;
    out << '\n';
  }
  return out.str();
}

TEST_CASE("the limits name every request that a clerk or a cashier may send") {
  for (const requests::Row& row : requests::all_rows()) {
    INFO("Add " << row.name << " to kClerkLimits in node/access/house/clerk_limits.cpp");
    CHECK_FALSE(access::lacks_clerk_limit(row));
  }
}

TEST_CASE("a clerk or a cashier cannot send a request that the limits do not name") {
  using requests::Role;
  const Role role = GENERATE(Role::clerk, Role::cashier, Role::staff);
  requests::Row row = requests::row_of(ledger::WriteOff::kKind);
  row.permission = {.role = role, .deed = "writing off"};
  Bytes body = body_of(ledger::WriteOff{});
  CHECK(access::lacks_clerk_limit(row));
  CHECK(access::limit_clerk(row, body, "carl") == "writing off needs an admin account");
}

TEST_CASE("the gateway decides every request as verdicts.txt records") {
  std::ofstream details;
  if (const char* path = std::getenv("GAVEL_VERDICT_DETAILS")) details.open(path);
  Lines lines = all_requests();
  for (Level level = kOldestServedLevel; level <= kLevel; ++level) {
    for (const bool keyed : {false, true}) {
      Cluster cluster(level, keyed);
      const std::string key = keyed ? ", key" : ", no key";
      record(cluster, level, key, lines, details);
      cluster.require_accounts();
      record(cluster, level, key + ", accounts required", lines, details);
    }
  }
  if (std::getenv("GAVEL_REWRITE_VERDICTS") != nullptr) std::ofstream(GAVEL_VERDICTS) << file_of(lines);

  INFO("If you intend this change, run `make generate` and review the diff of " GAVEL_VERDICTS);
  std::istringstream actual(file_of(lines));
  std::ifstream expected(GAVEL_VERDICTS);
  while (actual || expected) {
    std::string decided;
    std::string recorded;
    std::getline(actual, decided);
    std::getline(expected, recorded);
    REQUIRE(decided == recorded);
  }
}

}  // namespace
}  // namespace gavel::gateway::verdicts
