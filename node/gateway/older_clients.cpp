#include "node/gateway/older_clients.hpp"

#include <algorithm>

#include "common/wire/family.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::gateway {
namespace {

bool is_known_at(Level level, const std::string& group_name) {
  const auto* service = standing_named(group_name);
  return service != nullptr && service->since <= level;
}

bool has_groups_above(const DirectoryState& directory, Level level) {
  return std::ranges::any_of(directory.standing, [level](const auto& one) { return !is_known_at(level, one.first); });
}

}  // namespace

std::optional<wire::Answer> standing_for(const DirectoryState& directory, Slot applied, Level level,
                                         const wire::Call& call) {
  if (wire::claimed_kind(call.body) != directory::AskStanding::kKind || !has_groups_above(directory, level)) return {};
  directory::Standing known;
  for (const auto& [name, group] : directory.standing)
    if (is_known_at(level, name)) known.groups.push_back(group);
  wire::Answer answer;
  answer.id = call.id;
  answer.slot = applied;
  answer.body = wire::encode_as<directory::Answer>(known);
  return answer;
}

void fit_documents_to_level(Bytes& response, Level level) {
  if (has(level, Feature::explained_debits)) return;
  const std::uint64_t kind = wire::claimed_kind(response).value_or(0);
  if (kind == ledger::StatementLines::kKind)
    if (const wire::Decoded<ledger::BankAnswer> page(response); page) response = wire::encode_any_at(*page, level);
  if (kind == payouts::PayoutChecks::kKind)
    if (const wire::Decoded<payouts::Reply> page(response); page) response = wire::encode_any_at(*page, level);
  if (has(level, Feature::waiting_lots)) return;
  if (kind == ledger::Documents::kKind) {
    if (const wire::Decoded<ledger::Answer> page(response); page) response = wire::encode_any_at(*page, level);
  } else if (kind == ledger::SaleEntries::kKind || kind == ledger::StandingTermsList::kKind) {
    if (const wire::Decoded<ledger::OfficeAnswer> page(response); page) response = wire::encode_any_at(*page, level);
  } else if (kind == payouts::PayoutRun::kKind) {
    if (const wire::Decoded<payouts::Reply> run(response); run) response = wire::encode_any_at(*run, level);
  } else if (kind == filing::FoundDocument::kKind) {
    if (const wire::Decoded<filing::Answer> found(response); found) response = wire::encode_any_at(*found, level);
  } else if (kind == sale::ArchivedDocuments::kKind) {
    const wire::Decoded<sale::Answer> answer(response);
    if (auto* copy = answer.get_if<sale::ArchivedDocuments>()) {
      fit_documents_to_level(copy->page, level);
      response = wire::encode_as<sale::Answer>(*copy);
    }
  }
}

}  // namespace gavel::gateway
