#include "client/house/office/books/reports.hpp"

#include <tuple>

#include "client/house/sheet/text_file.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::office {

Book takings_report(const Journal& journal, const std::map<std::uint64_t, std::string>& cashiers) {
  struct Takings {
    sale::Amount received = 0;
    sale::Amount returned = 0;
    sale::Amount paid_out = 0;
  };
  std::map<std::tuple<Currency, ledger::Account, std::string>, Takings> groups;
  for (const ledger::JournalRow& row : journal) {
    if (!ledger::is_money(row.account)) continue;
    Takings& sum = groups[{row.currency, row.account, cashiers.contains(row.payment) ? cashiers.at(row.payment) : ""}];
    (row.is_consignors ? sum.paid_out : row.amount > 0 ? sum.received : sum.returned) += row.amount;
  }
  Book book{"takings", "method cashier received returned takings paid_out net currency", "no money has moved"};
  for (const auto& [key, sum] : groups) {
    const auto& [currency, account, cashier] = key;
    book.rows.push_back(SaleRow(currency)
                            .text("method", words_for(account))
                            .text("cashier", cashier)
                            .money("received", sum.received)
                            .money("returned", -sum.returned)
                            .money("takings", sum.received + sum.returned)
                            .money("paid_out", -sum.paid_out)
                            .money("net", sum.received + sum.returned + sum.paid_out)
                            .row);
  }
  return book;
}

Book tax_report(const Journal& journal, bool by_treatment) {
  struct Taxed {
    sale::Amount base = 0;
    sale::Amount tax = 0;
  };
  std::map<std::tuple<Currency, std::string, std::string, std::string>, Taxed> groups;
  for (const ledger::JournalRow& row : journal) {
    if (row.supply_code.empty() && row.account != ledger::Account::tax) continue;
    Taxed& sum = groups[{row.currency, row.supply_code, tax_code_of(row), by_treatment ? row.treatment : ""}];
    (row.account == ledger::Account::tax ? sum.tax : sum.base) -= row.amount;
  }
  Book book{"tax", "supply_code tax_code base tax currency", "no documents were issued"};
  if (by_treatment) book.columns = "supply_code tax_code treatment base tax currency";
  for (const auto& [key, sum] : groups) {
    const auto& [currency, supply_code, tax_code, treatment] = key;
    SaleRow row(currency);
    row.text("supply_code", supply_code).text("tax_code", tax_code);
    if (by_treatment) row.text("treatment", treatment);
    book.rows.push_back(row.money("base", sum.base).money("tax", sum.tax).row);
  }
  return book;
}

Book open_items_report(const Journal& journal, const Statements& statements) {
  std::map<std::string, sale::Amount> balances;
  for (const ledger::JournalRow& row : journal)
    if (row.account == ledger::Account::buyers || row.account == ledger::Account::consignors)
      balances[row.original] += row.amount;
  Book book{"open-items", "document date due party buyer_owes owed_to_consignor currency", "every balance is zero"};
  for (const ledger::Statement& one : statements) {
    const ledger::Document& document = one.document;
    const sale::Amount balance = balances[document.number];
    if (balance == 0) continue;
    const bool is_consignors = is_for_consignor(document.kind);
    book.rows.push_back(SaleRow(document.currency)
                            .text("document", document.number)
                            .text("date", day_of(document.issued, document.zone))
                            .text("due", document.due == WallTime{} ? "" : day_of(document.due, document.zone))
                            .text("party", ledger::display_name(document.party))
                            .money("buyer_owes", is_consignors ? 0 : balance)
                            .money("owed_to_consignor", is_consignors ? -balance : 0)
                            .row);
  }
  return book;
}

Book held_money_report(const std::vector<HeldAmount>& amounts) {
  struct Held {
    std::string name = {};
    sale::Amount unsettled = 0;
    sale::Amount settled = 0;
  };
  std::map<std::pair<Currency, std::string>, Held> groups;
  for (const HeldAmount& row : amounts) {
    LotOwner owner = row.owner;
    // A typed name means one party only within its sale. The shop's documents already have this form.
    if (constexpr std::string_view kTyped = "name:"; owner.party_id.starts_with(kTyped) && !row.sale.empty())
      owner.party_id.insert(kTyped.size(), row.sale + '/');
    Held& sum = groups[{row.currency, owner.party_id}];
    sum.name = owner.party_id.empty() ? "(no seller)" : owner.name;
    (row.is_settled ? sum.settled : sum.unsettled) -= row.amount;
  }
  Book book{"consignors", "consignor party_id unsettled settled held currency", "no money is held for consignors"};
  for (const auto& [key, sum] : groups)
    if (sum.unsettled != 0 || sum.settled != 0)
      book.rows.push_back(SaleRow(key.first)
                              .text("consignor", sum.name)
                              .text("party_id", key.second)
                              .money("unsettled", sum.unsettled)
                              .money("settled", sum.settled)
                              .money("held", sum.unsettled + sum.settled)
                              .row);
  return book;
}

std::size_t add_totals(Book& report) {
  const std::vector<std::string> columns = sheet::split_at(report.columns, " ");
  std::map<std::string, std::map<std::string, sale::Amount>> by_currency;
  for (const FlatRow& row : report.rows) {
    const bool is_purchase = row.cell("tax_code").starts_with("input-");
    for (const std::string& column : columns)
      if (const cli::Row minor = row.value(column + "_minor"); !minor.is_null())
        by_currency[row.cell("currency")][column] += is_purchase && column == "base" ? 0 : minor.get<sale::Amount>();
  }
  for (const auto& [code, sums] : by_currency) {
    SaleRow total(Currency::parse(code).value());
    total.text(columns.front().c_str(), "Total");
    for (const auto& [column, sum] : sums) total.money(column.c_str(), sum);
    report.rows.push_back(std::move(total.row));
  }
  return by_currency.size();
}

}  // namespace gavel::office
