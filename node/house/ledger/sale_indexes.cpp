#include "node/house/ledger/sale_indexes.hpp"

#include <utility>

#include "node/house/ledger/sale_index.hpp"

namespace gavel::ledger {

std::shared_ptr<SaleIndex> SaleIndexes::find(const std::string& sale) const {
  const auto found = by_sale_.find(sale);
  return found == by_sale_.end() ? nullptr : found->second;
}

void SaleIndexes::keep(const std::string& sale, std::shared_ptr<SaleIndex> index) {
  std::erase_if(by_sale_, [](const auto& one) { return one.second->is_closed(); });
  if (is_enabled_) by_sale_[sale] = std::move(index);
}

void SaleIndexes::discard_restored_sales() {
  std::erase_if(by_sale_, [](const auto& one) { return one.second->is_restored(); });
}

void SaleIndexes::on_party_changed(const PartyKey& key) {
  if (key.kind == PartyKind::person) on_terms_changed();  // A duplicate that no sale mentions can have standing terms.
  pledgers_.reset();
  std::erase_if(by_sale_, [&key](const auto& one) { return one.second->mentions(key); });
}

void SaleIndexes::on_owner_changed(DocumentId document) {
  std::erase_if(by_sale_, [document](const auto& one) { return one.second->contains(document); });
}

void SaleIndexes::on_money_changed(DocumentId document) {
  ++money_changes_;
  for (const auto& [sale, index] : by_sale_)
    if (index->contains(document)) index->possibly_overpaid().insert(document);
}

}  // namespace gavel::ledger
