// What clients of earlier feature levels receive.
#include <array>
#include <catch2/catch.hpp>
#include <memory>

#include "common/requests/layouts.hpp"
#include "common/requests/row.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/gateway/older_clients.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::gateway::older_clients {
namespace {

using Catch::Matchers::Contains;

/// Gives each list one element, and each number, flag and text a value other than its default.
void fill(wire::Erased value) {
  const wire::Layout& layout = *value.layout;
  if (layout.element != nullptr) return fill({layout.append(value.value), layout.element});
  if (layout.fields != nullptr) {
    std::array<wire::Erased, wire::kMostFields> fields{};
    std::for_each_n(fields.begin(), layout.fields(value.value, fields.data()), fill);
    return;
  }
  for (const BytesView encoded : {"\x01", "\xc3", "\xc4\x01x"})
    if (wire::Cursor cursor(encoded); wire::take(cursor, value)) return;
}

Bytes full_reply(std::uint64_t kind) {
  const wire::FamilyTable& family = *requests::family_of(kind);
  const std::unique_ptr<void, void (*)(void*)> variant(family.create(), family.destroy);
  const wire::Alternative reply = family.emplace(kind, kLevel, variant.get());
  fill(reply.message);
  return wire::encode_alternative(reply, kLevel);
}

bool decodes_at(Level level, BytesView reply) {
  return static_cast<bool>(
      wire::DecodedMessage(*requests::family_of(wire::claimed_kind(reply).value_or(0)), reply, level));
}

Bytes fitted(Bytes reply, Level level) {
  wire::Answer response;
  response.body = std::move(reply);
  fit_to_level(response, level);
  return response.body;
}

TEST_CASE("older clients: levels 1 and 2 are refused in words that they can decode, and level 3 is served") {
  const Level announced = GENERATE(0U, 1U, 2U);
  host::SmallWorld world;
  host::found(world, 1);
  const auto send = [&](Level level, const wire::FromClient& message) {
    world.client_sends_bytes(1, "ann", wire::seal({"gavel", {}, {8}, {level}}, message));
  };
  send(announced, wire::Hello{{8}, "ann"});
  const wire::Refused refused = world.next<wire::Refused>("ann").value_or(wire::Refused{});
  CHECK_THAT(refused.reason, Contains("too old") && Contains("must announce 3 or higher. Upgrade it"));
  CHECK(refused.why == (announced < 2 ? wire::RefusedFor::unspecified : wire::RefusedFor::not_understood));

  send(announced, host::asking(kDirectoryGroup, wire::CallKind::query, {}));
  CHECK_THAT(world.next<wire::Refused>("ann").value_or(wire::Refused{}).reason, Contains("send Hello first"));
  send(3, wire::Hello{{8}, "ann"});
  CHECK(world.next<wire::Welcome>("ann"));
}

TEST_CASE("older clients: each can decode the reply to every request that it knows, except for finer tax rates") {
  for (const requests::Row& row : requests::all_rows()) {
    if (requests::family_of(row.reply_kind) == nullptr || row.permission.role == requests::Role::nodes) continue;
    const Bytes reply = full_reply(row.reply_kind);
    const bool has_tax_rates =
        row.reply_kind == ledger::SettingsNow::kKind || row.reply_kind == ledger::TaxTableNow::kKind;
    for (Level level = std::max(row.since, Level{3}); level <= kLevel; ++level) {
      const bool was_decodable = decodes_at(level, reply);
      CAPTURE(row.name, row.reply_kind, level, was_decodable);
      // FileRequests sends its replies as they are.
      const Bytes received = row.mode == requests::Mode::local ? reply : fitted(reply, level);
      CHECK(decodes_at(level, received) == (!has_tax_rates || has(level, Feature::ledger_corrections)));
      if (was_decodable) CHECK(received == reply);
    }
  }
}

TEST_CASE("older clients: each can decode the documents of an archived sale") {
  sale::ArchivedDocuments documents;
  documents.page = full_reply(ledger::Documents::kKind);
  REQUIRE_FALSE(decodes_at(6, documents.page));
  const wire::Decoded<sale::Answer> received(fitted(wire::encode_as<sale::Answer>(documents), 6));
  REQUIRE(received);
  CHECK(decodes_at(6, received.get_if<sale::ArchivedDocuments>()->page));
}

TEST_CASE("older clients: a buyer's sales list no handover to another buyer") {
  ledger::BuyerSale sale{.deliveries = {{.lot = "1", .paddle = 7}, {.lot = "2", .paddle = 8}}};
  sale.documents.emplace_back().document.paddle = 7;
  const Bytes reply = wire::encode_as<ledger::TransferAnswer>(ledger::BuyerSales{.sales = {sale}});
  CHECK(fitted(reply, 11) == reply);
  sale.deliveries.pop_back();
  CHECK(fitted(reply, 10) == wire::encode_as<ledger::TransferAnswer>(ledger::BuyerSales{.sales = {sale}}));
}

TEST_CASE("a client whose routing ID looks like a node's gets no response") {
  host::SmallWorld world;
  host::found(world, 1);
  const Bytes routing_id = Bytes(1, '\0') + Bytes(16, 'n');
  world.client_sends(1, routing_id, wire::Hello{{8}, "ann"});
  CHECK_FALSE(world.next<wire::Welcome>(routing_id));
}

}  // namespace
}  // namespace gavel::gateway::older_clients
