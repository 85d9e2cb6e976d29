// Cluster::call() finds the group, returns the row's reply, and explains refusals.
#include <catch2/catch.hpp>

#include "client/house/files/file_client.hpp"
#include "client/house/staff/bank_accounts.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/layouts.hpp"
#include "tests/terminal/scripted_gateway.hpp"

namespace gavel::cli::typed_call {
namespace {

constexpr GroupId kLedger{7};
constexpr Level kOlderLevel = kOldestServedLevel;

/// A current gateway in a cluster at `level`. Without `answer`, the cluster has no ledger.
struct House {
  using Answer = std::function<Bytes(BytesView question)>;
  House(Level level, const Answer& answer)
      : gateway(script_for(answer), report_at(level)), cluster(*Cluster::at(settings_for(gateway))) {}

  static ScriptedGateway::Script script_for(const Answer& answer) {
    return [answer](const wire::Call& call, const std::string& /*endpoint*/) {
      if (call.group == kLedger) return answer(call.body);
      directory::Standing standing;
      if (answer) standing.groups.push_back({std::string(ledger::kGroupName), ServiceKind::ledger, kLedger, {}});
      return wire::encode_as<directory::Answer>(standing);
    };
  }
  static wire::StatusReport report_at(Level level) {
    wire::StatusReport report;
    report.groups.emplace_back().level = level;
    return report;
  }
  static Settings settings_for(const ScriptedGateway& gateway) {
    Settings all;
    all.cluster = ScriptedGateway::kCluster;
    all.nodes = {gateway.address()};
    all.timeout = 60s;
    return all;
  }

  ScriptedGateway gateway;
  Cluster cluster;
};

Bytes refuse(BytesView /*question*/) { return wire::encode_as<ledger::OfficeAnswer>(ledger::OfficeRefused{"no"}); }

}  // namespace

TEST_CASE("typed call: every reply in the table can be decoded") {
  for (const requests::Row& row : requests::all_rows()) {
    if (row.family == nullptr || row.reply_kind == 0) continue;
    INFO(row.name);
    CHECK(requests::layout_of(row.reply_kind) != nullptr);
  }
}

TEST_CASE("typed call: a refusal keeps its code and its kind") {
  House house(kLevel, [](BytesView /*question*/) {
    return wire::encode_as<ledger::Answer>(
        with_code("document_not_found"_code, ledger::Refused{"no such document", true}));
  });
  const auto reply = house.cluster.call(ledger::AskDocuments{});
  REQUIRE_FALSE(reply);
  CHECK(reply.error().kind == ErrorKind::not_found);
  CHECK(reply.error().code == "document_not_found");
  CHECK(reply.error().message == "no such document");
}

TEST_CASE("typed call: a reply of another type or a truncated one is an internal error") {
  const Bytes whole = wire::encode_as<ledger::Answer>(ledger::Documents{});
  for (const Bytes& body :
       {wire::encode_as<ledger::Answer>(ledger::LastBooked{}), whole.substr(0, whole.size() - 1), Bytes()}) {
    House house(kLevel, [&body](BytesView /*question*/) { return body; });
    const auto reply = house.cluster.call(ledger::AskDocuments{});
    REQUIRE_FALSE(reply);
    CHECK(reply.error().kind == ErrorKind::internal);
  }
}

TEST_CASE("typed call: a ledger that does not exist has no documents") {
  House house(kLevel, {});
  const auto all = read_statements(house.cluster, {});
  REQUIRE(all);
  CHECK(all->empty());
}

TEST_CASE("typed call: pages are read in order, up to the limit") {
  House house(kLevel, [](BytesView question) {
    const auto after = wire::Decoded<ledger::Question>(question).get_if<ledger::AskDocuments>()->after;
    ledger::Documents page;
    for (const auto id : {after + 1, after + 2})
      page.documents.emplace_back().statement.document.number = std::to_string(id);
    page.next = after < 4 ? after + 2 : 0;
    return wire::encode_as<ledger::Answer>(page);
  });
  const auto numbers = [&house](std::size_t limit) {
    const auto all = read_pages(house.cluster, ledger::AskDocuments{}, &ledger::AskDocuments::after,
                                &ledger::Documents::documents, limit);
    REQUIRE(all);
    std::string text;
    for (const ledger::DocumentView& one : *all) text += one.statement.document.number;
    return text;
  };
  CHECK(numbers(100) == "123456");
  CHECK(numbers(3) == "123");
}

TEST_CASE("typed call: only a request that is too new for the cluster needs an upgrade") {
  House mixed(kOlderLevel, refuse);
  CHECK(mixed.cluster.level().value_or(0) == kOlderLevel);
  CHECK(mixed.cluster.call(ledger::AskStatementLines{.only_unexplained = true}).error().code == "needs_upgrade");
  CHECK(mixed.cluster.call(ledger::AskSettings{}).error().message == "no");

  House upgraded(kLevel, refuse);
  CHECK(upgraded.cluster.call(ledger::AskStatementLines{.only_unexplained = true}).error().message == "no");
}

TEST_CASE("typed call: payouts wait for the whole cluster, even if the gateway is upgraded") {
  House mixed(kOlderLevel, refuse);
  const auto refused = staff::read_bank_accounts(mixed.cluster, {1});
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == "needs_upgrade");
  CHECK(staff::read_bank_accounts(mixed.cluster, {}));

  House upgraded(kLevel, refuse);
  CHECK(staff::read_bank_accounts(upgraded.cluster, {1}));
}

TEST_CASE("typed call: a batch of files is restored only if a node that knows batches confirms it") {
  const auto restore = [](Level level, const Bytes& response) {
    const auto script = [&response](const wire::Call& call, const std::string& /*endpoint*/) {
      const auto kind = wire::claimed_kind(call.body);
      if (kind == directory::AskNodes::kKind) return wire::encode_as<directory::Answer>(directory::Nodes{});
      return kind == files::FinishRestoreBatch::kKind ? response : wire::encode_as<files::Response>(files::Done{true});
    };
    const ScriptedGateway gateway(script, {}, level);
    return FileClient(House::settings_for(gateway)).restore_batch("onetwo", {3, 3});
  };
  // An older node passes the unknown request to the metadata group.
  const Bytes of_metadata = wire::encode_as<directory::Answer>(directory::Nodes{});
  const auto refused = restore(kOlderLevel, of_metadata);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().code == "needs_upgrade");
  CHECK_FALSE(restore(kLevel, of_metadata));
  CHECK(restore(kLevel, wire::encode_as<files::Response>(files::Done{true})));
}

}  // namespace gavel::cli::typed_call
