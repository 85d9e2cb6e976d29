#include "tools/sniffer/message/public_fields.hpp"

#include <string>

#include "common/requests/row.hpp"

namespace gavel::sniffer {
namespace {

struct Listing {
  std::string_view record;
  std::string_view fields;
};

/// The records that are not requests: frames, and the parts of requests.
constexpr Listing kListings[]{
    {"wire::Beacon", "name pub peer client"},
    {"wire::Returning", "peer"},
    {"wire::TappedClient", "refusal"},
    {"wire::TappedLabel", "label"},
    {"wire::ListedMember", "name"},
    {"auction::Outcome", "winner price bids slot closed_at"},
    {"chat::Speaker", "name"},
    {"chat::RoomRules", "keep bytes burst pace lease"},
    {"shop::Line", "item name units price"},
    {"shop::Purchase", "number lines total state attempt"},
    {"products::Wanted", "item units price"},
    {"customers::CartLine", "item units"},
    {"ledger::Stamp", "sale epoch version"},
    {"files::Piece", "offset"},
    {"files::Whole", "size"},
    {"files::Owner", "group"},
    {"sale::Terms", "sale title"},
    {"sale::LotTerms", "number title"},
};

}  // namespace

std::optional<std::string_view> public_fields_of(const Schema& record) {
  if (const requests::Row& row = requests::row_of(record.kind); row.kind != 0) return row.secrets.public_fields;
  const std::string_view name = record.name();
  for (const Listing& listing : kListings)
    if (listing.record == name) return listing.fields;
  return std::nullopt;
}

bool is_public(const Schema& record, std::string_view field) {
  const std::string listed = " " + std::string(public_fields_of(record).value_or("")) + " ";
  return listed.find(" " + std::string(field) + " ") != std::string::npos;
}

}  // namespace gavel::sniffer
