#include "node/house/ledger/balance_guard.hpp"

#include "common/house/ledger/tax_rounding.hpp"
#include "common/wire/family.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

/// The corrected document and its party's later documents in that sale, which include its corrections.
std::vector<Statement> history_for(const Document& draft, const DocumentTable& documents) {
  const auto original = documents.row(draft.corrects);
  if (!original) return {};
  std::vector<Statement> history{documents.statement(*original)};
  AskDocuments ask{.sale = original->sale,
                   .paddle = original->paddle,
                   .account = original->paddle == 0 ? original->account : "",
                   .after = original->id};
  for (auto rows = documents.select(ask); !rows.empty(); rows = documents.select(ask)) {
    for (const DocumentRow& row : rows) history.push_back(documents.statement(row));
    ask.after = rows.back().id;
  }
  return history;
}

class BalanceAlarms final : public outbox::Source {
 public:
  BalanceAlarms() : Source({250ms}) {}

  bool list(const outbox::View& view, outbox::Jobs& /*due*/) override {
    const wire::Decoded<Answer> answer(view.query(ServiceKind::ledger, wire::encode_as<Question>(AskUnbalanced{})));
    if (auto* found = answer.get_if<Unbalanced>()) refusals_ = std::move(found->refusals);
    return true;
  }
  void add_alarms(std::vector<wire::Alarm>& alarms) const override {
    for (const std::string& refusal : refusals_) alarms.push_back({wire::finding::kDocumentUnbalanced, refusal});
  }

 private:
  std::vector<std::string> refusals_;
};

}  // namespace

Result<void> BalanceGuard::admit(const Document& draft, const DocumentTable& documents) {
  const auto balanced = check_balance(draft, history_for(draft, documents));
  const auto before = rows_.find(draft.sale, draft.party.account);
  if (balanced) {
    if (before) rows_.remove(*before);
    return {};
  }
  const std::string refusal = "the ledger refused a new " + std::string(words_for(draft.kind)) +
                              (draft.paddle == 0 ? "" : " for paddle " + std::to_string(draft.paddle)) +
                              (draft.sale.empty() ? " in the shop" : " in sale " + draft.sale) +
                              " that does not balance: " + balanced.error().message + ". Report this as a bug in Gavel";
  put_row(rows_, before, Row{draft.sale, draft.party.account, refusal});
  return fail("document_unbalanced"_code, refusal);
}

Unbalanced BalanceGuard::refusals() const {
  Unbalanced found;
  first_.each([&found](const Row& row) { found.refusals.push_back(row.refusal); });
  return found;
}

std::unique_ptr<outbox::Source> balance_alarms() { return std::make_unique<BalanceAlarms>(); }

}  // namespace gavel::ledger
