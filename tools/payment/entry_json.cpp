#include "tools/payment/entry_json.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

namespace gavel::payment {
namespace {

using nlohmann::json;

template <class Enum, class Names>
Enum named(const Names& names, const json& name) {
  const auto found = std::ranges::find(names, name.get<std::string>());
  if (found == names.end()) throw std::invalid_argument("unknown state");
  return static_cast<Enum>(found - names.begin());
}

/// Calls `visit(name, member)` for the members that JSON represents directly.
template <class D, class Visit>
void each_plain_member(D& details, const Visit& visit) {
  visit("description", details.description);
  visit("return_path", details.return_path);
  visit("reason", details.reason);
  visit("created", details.created.micros);
  visit("expires", details.expires.micros);
  visit("url", details.url);
  visit("open", details.open);
  visit("processing", details.processing);
  visit("session", details.session);
  visit("intent", details.intent);
  visit("request", details.request);
  visit("requested", details.requested.micros);
  visit("due", details.due.micros);
  visit("wakes", details.wakes);
  visit("failures", details.failures);
  visit("trouble", details.trouble);
}

template <class Part>
json part_to_json(const Part& part) {
  return {{"key", part.key},
          {"amount", part.amount},
          {"state", std::string(words_for(part.state))},
          {"reason", part.reason}};
}

template <class Part, class Names>
Part part_from_json(const json& from, const Names& names) {
  return {from.at("key").get<std::string>(), from.at("amount").get<std::int64_t>(),
          named<decltype(Part::state)>(names, from.at("state")), from.at("reason").get<std::string>()};
}

}  // namespace

std::string details_to_json(const Details& details) {
  json out{{"refunds", json::array()}, {"disputes", json::array()}};
  each_plain_member(details, [&out](const char* name, const auto& member) { out[name] = member; });
  if (details.received)
    out["received"] = {{"minor", details.received->minor},
                       {"currency", std::string(details.received->currency.code())}};
  for (const auto& refund : details.refunds) out["refunds"].emplace_back(part_to_json(refund.status))["id"] = refund.id;
  for (const auto& dispute : details.disputes) out["disputes"].push_back(part_to_json(dispute));
  return out.dump(-1, ' ', false, json::error_handler_t::replace);
}

std::optional<Details> details_from_json(const std::string& text) try {
  const json from = json::parse(text);
  Details details;
  each_plain_member(details, [&from](const char* name, auto& member) { from.at(name).get_to(member); });
  if (const auto received = from.find("received"); received != from.end()) {
    const auto currency = Currency::parse(received->at("currency").get<std::string>());
    if (!currency) return {};
    details.received = Money{received->at("minor").get<std::int64_t>(), *currency};
  }
  for (const auto& refund : from.at("refunds"))
    details.refunds.push_back(
        {part_from_json<RefundStatus>(refund, kRefundStateNames), refund.at("id").get<std::string>()});
  for (const auto& dispute : from.at("disputes"))
    details.disputes.push_back(part_from_json<DisputeStatus>(dispute, kDisputeStateNames));
  return details;
} catch (const std::exception&) {
  return {};
}

}  // namespace gavel::payment
