#include "node/gateway/malformed.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <memory>

#include "common/requests/row.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::gateway {
namespace {

std::string malformed_because(const std::string& rule) { return "malformed: " + rule; }

std::string explain_fields(wire::AnyVariant family, std::uint64_t kind, wire::Value fields) {
  const wire::Alternative message = family.emplace(kind, kLevel, family.variant);
  if (message.message.value == nullptr) return malformed_because("unknown kind");
  wire::Fault fault;
  if (get(fields, message.message, fault)) return malformed_because("too many values");
  fault.within(message.name);
  // Several services have a Bid or a Leave, and the call may have gone to the wrong one.
  if (const auto service = wire::service_of_kind(kind); service != "auction" && service != "bus") fault.within(service);
  return malformed_because(fault.rule());
}

std::string explain_request(BytesView request, const requests::Row& row) {
  const auto document = wire::Document::parse_any_type(request);
  if (!document) return malformed_because("Call.body: msgpack expected");
  const wire::Value root = document->root();
  if (root.elements() != 2 || !root[0].number()) return malformed_because("Call.body: [kind, fields] expected");
  if (row.family == nullptr) return malformed_because("unknown kind");
  const wire::FamilyTable& family = row.family();
  const std::unique_ptr<void, void (*)(void*)> variant(family.create(), family.destroy);
  return explain_fields({variant.get(), family.emplace}, row.kind, root[1]);
}

struct Destination {
  requests::Group group;
  std::string_view service;  ///< As in wire::kServiceKinds.
  std::string_view words;
};

constexpr std::array kDestinations{Destination{requests::Group::directory, "directory", "the metadata group"},
                                   Destination{requests::Group::auction, "auction", "an auction"},
                                   Destination{requests::Group::room, "chat", "a room's group"},
                                   Destination{requests::Group::likes, "likes", "the likes"},
                                   Destination{requests::Group::products, "products", "the shop"},
                                   Destination{requests::Group::customers, "customers", "the accounts"},
                                   Destination{requests::Group::sale, "sale", "a sale"},
                                   Destination{requests::Group::people, "people", "the people"},
                                   Destination{requests::Group::ledger, "ledger", "the ledger"}};

}  // namespace

std::string explain_malformed_frame(BytesView frame, const std::string& cluster) {
  constexpr std::string_view kFields = "version, cluster, group, from, incarnation, kind, body";
  constexpr std::size_t kCount = 7;
  const auto document = wire::Document::parse_any_type(frame);
  if (!document) return malformed_because("frame: msgpack expected");
  const wire::Value root = document->root();
  wire::Fault fault;
  if (root.elements() != kCount) return malformed_because("frame: an array of 7 fields expected");
  BytesView name;
  std::uint64_t kind = 0;  // It is the last of the numbers.
  for (std::size_t i = 0; i + 1 < kCount; ++i)
    if (!(i == 1 ? get(root[i], name, fault) : get(root[i], kind, fault))) {
      fault.within(wire::field_name(kFields, i));
      return malformed_because("frame." + fault.rule());
    }
  if (root[0].number() != wire::kProtocolVersion)
    return malformed_because("frame.version: " + std::to_string(wire::kProtocolVersion) + " expected");
  if (name != cluster) return malformed_because("frame.cluster: " + cluster + " expected");
  wire::FromClient message;
  return explain_fields({&message, wire::emplace_erased<wire::FromClient>}, kind, root[kCount - 1]);
}

std::string explain_malformed_call(const wire::Call& call) {
  if (call.kind == wire::CallKind::open || call.kind == wire::CallKind::mark) return {};
  const bool is_command = call.kind == wire::CallKind::command;
  if (is_command && !call.session) return malformed_because("Call.session: 1 or more expected");
  if (is_command && !call.number) return malformed_because("Call.number: 1 or more expected");
  const requests::Row& row = requests::row_of(wire::claimed_kind(call.body).value_or(0));
  if (row.family == nullptr || !wire::DecodedMessage(row.family(), call.body, kLevel))
    return explain_request(call.body, row);
  if (row.mode == requests::Mode::command && !is_command) return malformed_because("Call.kind: 2 (command) expected");
  if (row.mode == requests::Mode::query && is_command) return malformed_because("Call.kind: 3 (query) expected");
  return {};
}

std::string explain_wrong_group(std::uint64_t kind, GroupId group, BytesView reply) {
  const requests::Row& row = requests::row_of(kind);
  const auto* wanted = std::ranges::find(kDestinations, row.group, &Destination::group);
  const std::string_view responder = wire::service_of_kind(wire::claimed_kind(reply).value_or(0));
  if (wanted == kDestinations.end() || wanted->service == responder || wire::refusal_code_in(reply) != "malformed")
    return {};
  return malformed_because(std::format("{} ({}) is for {}, not for group {}", row.name.substr(row.name.rfind(':') + 1),
                                       kind, wanted->words, group.value));
}

}  // namespace gavel::gateway
