#include "client/cli/sale/document_source.hpp"

#include <utility>

#include "client/office/books/printed_books.hpp"
#include "client/remote/ledger_calls.hpp"

namespace gavel::cli {

LedgerDocuments::LedgerDocuments(Context& context, SaleCalls* in_file)
    : context_(context), in_file_(in_file), files_(context.settings) {
  if (in_file) return;
  artwork_.emplace(context.cluster(), files_);
  for (const directory::StandingGroup& one : need(context.cluster().standing_near()))
    if (one.name == ledger::kGroupName) group_ = one.group;
}

office::Statements LedgerDocuments::of_sale(const std::optional<std::string>& sale, bool or_own) {
  if (in_file_) return need(archived_statements(*in_file_));
  office::Statements statements;
  bool is_staff = true;
  for (ledger::DocumentId after = 0; group_;) {
    Bytes question = is_staff ? wire::encode_as<ledger::Question>(ledger::AskDocuments{.sale = sale, .after = after})
                              : wire::encode_as<ledger::Question>(ledger::AskOwnDocuments{.after = after});
    auto answer =
        expect<ledger::Documents, ledger::Answer>(context_.cluster().connection().query(*group_, std::move(question)));
    if (!answer && answer.error().kind == ErrorKind::not_allowed && is_staff && or_own) {
      is_staff = false;
      continue;
    }
    ledger::Documents page = need(std::move(answer));
    for (ledger::DocumentView& view : page.documents)
      if (!sale || view.statement.document.sale == *sale) statements.push_back(std::move(view.statement));
    after = page.next;
    if (after == 0) break;
  }
  return statements;
}

std::vector<ledger::Delivery> LedgerDocuments::deliveries(const std::string& sale) {
  if (!group_) return {};
  return need(LedgerCalls(context_.cluster()).entries(sale)).deliveries;
}

const ledger::Issuer& LedgerDocuments::issuer() {
  if (issuer_) return *issuer_;
  if (!group_) return issuer_.emplace();
  auto settings = LedgerCalls(context_.cluster()).settings();
  if (!settings && settings.error().kind == ErrorKind::not_allowed) return issuer_.emplace();
  return issuer_.emplace(need(std::move(settings)).issuer);
}

std::vector<ledger::AccountNumber> LedgerDocuments::account_numbers() {
  if (!group_) return {};
  auto numbers = LedgerCalls(context_.cluster()).account_numbers();
  if (!numbers && numbers.error().kind == ErrorKind::not_allowed) return {};
  return need(std::move(numbers));
}

office::Brand LedgerDocuments::brand() { return artwork_ ? need(artwork_->brand()) : office::Brand(); }

office::PrintOptions LedgerDocuments::options_for(const ledger::Document& document) {
  return artwork_ ? need(artwork_->options_for(document)) : office::PrintOptions();
}

office::Document LedgerDocuments::on_house_paper(office::Document list) {
  office::put_on_house_paper(list, brand(), issuer());
  return list;
}

}  // namespace gavel::cli
