#include "client/office/bank/receivables.hpp"

#include <algorithm>

#include "client/office/bank/values.hpp"
#include "client/print/zones.hpp"
#include "client/sheet/text_file.hpp"
#include "common/ledger/parties.hpp"
#include "common/ledger/reversals.hpp"
#include "common/ledger/totals.hpp"

namespace gavel::bank {
namespace {

Day day_in_zone(WallTime time, const std::string& zone) {
  return parse_day(cli::moment_at(time, zone).substr(0, 10)).value_or(0);
}

Words name_words(const std::string& name) {
  Words words = word_set(name);
  std::erase_if(words, [](const std::string& word) {
    return sheet::is_among(word, "mr mrs ms dr herr frau the and und gmbh ltd limited llc inc co ag kg bv");
  });
  return words;
}

}  // namespace

Words word_set(std::string_view text) {
  const std::vector<std::string> words = words_in(text);
  return {words.begin(), words.end()};
}

bool Buyer::is_named_in(const Words& text) const {
  return std::ranges::any_of(names, [&text](const Words& name) { return std::ranges::includes(text, name); });
}

bool Buyer::is_hinted_at(const Words& text) const {
  for (const Words& name : names)
    for (const std::string& word : name)
      if (word.size() > 2 && text.contains(word)) return true;
  return false;
}

Receivables::Receivables(const LedgerView& books) {
  std::map<std::uint64_t, ledger::TransferId> transfer_of;
  for (const ledger::TransferredPayment& one : books.transfers) transfer_of[one.payment] = one.transfer;
  std::map<std::pair<std::string, std::string>, std::size_t> buyer_of;
  for (const ledger::Statement& statement : books.documents) {
    const ledger::Document& document = statement.document;
    if (document.kind == ledger::DocumentKind::settlement) {
      // The "S" of "winter-S0001" belongs to the name of the series.
      std::string number = document.number;
      settlement_numbers.add(number.insert(number.find_last_not_of("0123456789") + 1, "-"), 0);
    }
    if (document.kind != ledger::DocumentKind::invoice) continue;
    const PartyKey key = ledger::recipient_of(document);
    const std::size_t buyer =
        buyer_of.try_emplace({key.text(), key.kind == PartyKind::name ? document.sale : ""}, buyers.size())
            .first->second;
    buyers.resize(buyer_of.size());
    buyers[buyer].invoices.push_back(invoices.size());
    for (const std::string& name : {ledger::display_name(document.party), document.party.name})
      if (Words words = name_words(name); !words.empty()) buyers[buyer].names.insert(std::move(words));
    numbers.add(document.number, invoices.size());
    const ledger::Amount balance = ledger::balance_of(statement);
    invoices.push_back({&document, balance, balance, statement.credited == ledger::total_of(document), buyer});
    add_payments(statement, transfer_of);
  }
  for (const ledger::KnownBankLine& line : books.known) {
    const auto found = transfers.find(line.transfer);
    if (found == transfers.end()) continue;
    found->second.sources.insert(line.source);
    found->second.day = day_in_zone(line.date, invoices[found->second.invoices.front()].document->zone);
  }
  index_debtors();
}

void Receivables::add_payments(const ledger::Statement& statement,
                               const std::map<std::uint64_t, ledger::TransferId>& transfer_of) {
  for (const ledger::Payment& payment : statement.payments) {
    if ((payment.method != ledger::Method::bank && payment.method != ledger::Method::cheque) || payment.amount <= 0 ||
        ledger::is_reversal(payment))
      continue;
    const ledger::TransferId id = transfer_of.contains(payment.id) ? transfer_of.at(payment.id) : payment.id;
    ReceivedTransfer& transfer = transfers[id];
    transfer.id = id;
    transfer.day = day_in_zone(payment.time, statement.document.zone);
    transfer.amount = {transfer.amount.minor + payment.amount, statement.document.currency};
    transfer.reference = payment.reference;
    transfer.invoices.push_back(invoices.size() - 1);
    transfer.is_reversed =
        ledger::is_reversed(statement, payment) || ledger::is_refunded_as_reversal(statement, payment);
    invoices.back().transfers.push_back(id);
  }
}

void Receivables::index_debtors() {
  std::set<std::size_t> debtors;
  for (const Receivable& invoice : invoices)
    if (invoice.balance > 0) debtors.insert(invoice.buyer);
  std::map<std::string, std::size_t> uses;
  for (const std::size_t buyer : debtors)
    for (const Words& name : buyers[buyer].names)
      for (const std::string& word : name) ++uses[word];
  for (const std::size_t buyer : debtors)
    for (const Words& name : buyers[buyer].names)
      debtors_by_rarest_word_.emplace(
          std::ranges::min(name, {}, [&uses](const std::string& word) { return uses[word]; }), buyer);
}

std::set<std::size_t> Receivables::debtors_named_in(const Words& text) const {
  std::set<std::size_t> named;
  for (const std::string& word : text)
    for (auto [one, last] = debtors_by_rarest_word_.equal_range(word); one != last; ++one)
      if (buyers[one->second].is_named_in(text)) named.insert(one->second);
  return named;
}

}  // namespace gavel::bank
