#include "node/gateway/older_clients.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <memory>

#include "common/hosting/front.hpp"
#include "common/requests/layouts.hpp"
#include "common/requests/row.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::gateway {
namespace {

static_assert(std::ranges::max(kStandingServices, {}, &StandingService::since).since <= kOldestClientLevel,
              "an older client cannot decode a new service, so remove its group from directory::Standing here");

/// The lowest levels that have all fields of a record, and all fields of the records in it.
struct FieldLevels {
  Level own = kFirstLevel;
  Level nested = kFirstLevel;

  Level all() const { return std::max(own, nested); }
};

/// Adds an element to each list in `value`, to reach the element's fields.
FieldLevels field_levels_of(wire::Erased value) {
  const wire::Layout& layout = *value.layout;
  if (layout.element != nullptr) return field_levels_of({layout.append(value.value), layout.element});
  FieldLevels levels;
  if (layout.fields == nullptr) return levels;
  std::array<wire::Erased, wire::kMostFields> fields{};
  const std::size_t count = layout.fields(value.value, fields.data());
  while (layout.fields_at != nullptr && levels.own < kLevel && layout.fields_at(levels.own) < count) ++levels.own;
  for (std::size_t i = 0; i < count; ++i) levels.nested = std::max(levels.nested, field_levels_of(fields[i]).all());
  return levels;
}

struct GrownReply {
  const wire::FamilyTable* family = nullptr;
  const wire::Layout* layout = nullptr;
  FieldLevels levels = {};

  /// Reads only the first bytes, so that the reply to a bid is not decoded.
  bool may_exceed(BytesView reply, Level level) const {
    if (level < levels.nested) return true;
    wire::Cursor cursor(reply);
    std::size_t count = 0;
    std::uint64_t kind = 0;
    return level < levels.own && cursor.array(count) && cursor.number(kind) && cursor.array(count) &&
           count > layout->fields_at(level);
  }
};

/// By kind, the replies that have gained a field since their request was introduced.
std::map<std::uint64_t, GrownReply> grown_replies() {
  std::map<std::uint64_t, GrownReply> replies;
  for (const requests::Row& row : requests::all_rows()) {
    const wire::FamilyTable* family = requests::family_of(row.reply_kind);
    if (family == nullptr) continue;
    const std::unique_ptr<void, void (*)(void*)> variant(family->create(), family->destroy);
    const wire::Erased reply = family->emplace(row.reply_kind, kLevel, variant.get()).message;
    if (const FieldLevels levels = field_levels_of(reply); levels.all() > std::max(row.since, kOldestClientLevel))
      replies[row.reply_kind] = {.family = family, .layout = reply.layout, .levels = levels};
  }
  // A client edits the tax rates and sends them back, which would erase the decimals that it has not received.
  replies.erase(ledger::SettingsNow::kKind);
  replies.erase(ledger::TaxTableNow::kKind);
  return replies;
}

struct DecodedReply : wire::DecodedMessage {
  using DecodedMessage::DecodedMessage;
  using DecodedMessage::variant;
};

/// The page is an encoded reply of the ledger, so the layout does not show its fields.
void fit_archived_documents(Bytes& reply, Level level) {
  const wire::Decoded<sale::Answer> answer(reply);
  auto* documents = answer.get_if<sale::ArchivedDocuments>();
  if (documents == nullptr) return;
  fit_reply_to_level(documents->page, level);
  reply = wire::encode_as<sale::Answer>(*documents);
}

/// An older client takes every handover in the reply for this buyer's. A query does not know its client's level.
void omit_other_buyers_handovers(Bytes& reply) {
  const wire::Decoded<ledger::TransferAnswer> answer(reply);
  auto* found = answer.get_if<ledger::BuyerSales>();
  if (found == nullptr) return;
  const auto paddle_of = [](const ledger::Statement& one) { return one.document.paddle; };
  for (ledger::BuyerSale& sale : found->sales)
    std::erase_if(sale.deliveries, [&](const ledger::Delivery& one) {
      return !std::ranges::contains(sale.documents, one.paddle, paddle_of);
    });
  reply = wire::encode_as<ledger::TransferAnswer>(*found);
}

}  // namespace

void fit_to_level(wire::Answer& response, Level level) {
  if (!has(level, Feature::refusal_codes)) response.code.clear();
  wire::fit_refusal_to_level(response.body, level);
  fit_reply_to_level(response.body, level);
}

void fit_reply_to_level(Bytes& reply, Level level) {
  static const std::map<std::uint64_t, GrownReply> kGrownReplies = grown_replies();
  const std::uint64_t kind = wire::claimed_kind(reply).value_or(0);
  if (kind == sale::ArchivedDocuments::kKind) fit_archived_documents(reply, level);
  if (kind == ledger::BuyerSales::kKind && !has(level, Feature::doubts)) omit_other_buyers_handovers(reply);
  const auto grown = kGrownReplies.find(kind);
  if (grown == kGrownReplies.end() || !grown->second.may_exceed(reply, level)) return;
  const wire::FamilyTable& family = *grown->second.family;
  if (const DecodedReply decoded(family, reply, kLevel); decoded)
    reply = wire::encode_alternative(family.held(decoded.variant()), level);
}

}  // namespace gavel::gateway
