// The services of the house model behind a gateway, so that the back office's real client code can read them.
#pragma once

#include <map>
#include <memory>

#include "client/remote/cluster.hpp"
#include "tests/property/house/world.hpp"
#include "tests/terminal/scripted_gateway.hpp"

namespace gavel::office_reads {

/// The gateway's thread uses the members only while the test waits for a response.
struct ServedHouse {
  ServedHouse(std::uint64_t seed, Level level)
      // The house model's own test checks its rules. No period is closed here, so this rule never applies.
      : options{.seed = seed, .level = level, .only = house::Rule::closing},
        gateway([this](const wire::Call& call, const std::string& /*endpoint*/) { return respond(call); },
                report_at(level)),
        cluster(*cli::Cluster::at(settings())) {
    start_empty();
  }

  /// The sales are in the two time zones that are furthest apart.
  void start_empty() {
    world = std::make_unique<house::World>(options);
    sale::Terms terms = world->sales.front().book().terms();
    world->sales.clear();
    for (const auto& [id, zone] : {std::pair{"east", "Pacific/Kiritimati"}, std::pair{"west", "Etc/GMT+12"}}) {
      terms.sale = id;
      terms.zone = zone;
      world->sales.push_back({world->cluster.add_sale(terms)});
    }
  }

  static wire::StatusReport report_at(Level level) {
    wire::StatusReport report;
    report.groups.emplace_back().level = level;
    return report;
  }
  cli::Settings settings() const {
    cli::Settings all;
    all.cluster = cli::ScriptedGateway::kCluster;
    all.nodes = {gateway.address()};
    all.timeout = 120s;
    return all;
  }

  Bytes respond(const wire::Call& call) {
    const std::uint64_t kind = wire::claimed_kind(call.body).value_or(0);
    ++queries[kind];
    if (kind == failing_kind) return {};
    if (call.group == kDirectoryGroup) return respond_as_directory(call.body);
    Bytes reply = std::ranges::find(world->cluster.groups(), call.group, &house::Group::id)->machine->query(call.body);
    if (kind != ledger::AskDocuments::kKind) return reply;
    // Short pages separate documents from their corrections.
    auto page = house::Response{reply}.as<ledger::Documents, ledger::Answer>();
    if (page.documents.size() > 3) {
      page.documents.resize(3);
      page.next = page.documents.back().statement.document.id;
    }
    return wire::encode_as<ledger::Answer>(page);
  }

  Bytes respond_as_directory(BytesView question) const {
    const wire::Decoded<directory::Question> asked(question);
    if (asked.get_if<directory::AskHouseRules>() != nullptr)
      return wire::encode_as<directory::Answer>(directory::HouseRulesNow{});
    if (const auto* ask = asked.get_if<directory::AskSales>()) {
      directory::Sale listed{};
      listed.id = ask->sale;
      listed.group = world->sale_named(ask->sale).group.id;
      return wire::encode_as<directory::Answer>(directory::Sales{{listed}});
    }
    directory::Standing standing;
    for (const house::Group& group : world->cluster.groups())
      if (group.kind != ServiceKind::sale) standing.groups.push_back({group.name, group.kind, group.id, {}});
    return wire::encode_as<directory::Answer>(standing);
  }

  house::Options options;
  std::unique_ptr<house::World> world;
  std::map<std::uint64_t, int> queries;       ///< How many of each kind have arrived.
  std::optional<std::uint64_t> failing_kind;  ///< Queries of this kind get an unusable response.
  cli::ScriptedGateway gateway;
  cli::Cluster cluster;
};

}  // namespace gavel::office_reads
