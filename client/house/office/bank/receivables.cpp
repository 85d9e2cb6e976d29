#include "client/house/office/bank/receivables.hpp"

#include <algorithm>
#include <memory>

#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/output.hpp"
#include "client/print/zones.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::bank {
namespace {

Day day_in_zone(WallTime time, const std::string& zone) {
  return parse_day(cli::moment_at(time, zone).substr(0, 10)).value_or(0);
}

/// The "S" of "winter-S0001" belongs to the name of the series.
std::string with_series_apart(std::string settlement) {
  return settlement.insert(settlement.find_last_not_of("0123456789") + 1, "-");
}

}  // namespace

std::vector<std::string> words_without_titles(std::string_view text) {
  std::vector<std::string> words = folded_words(text);
  std::erase_if(words, [](const std::string& word) {
    return sheet::is_among(word, "mr mrs ms dr herr frau the and und gmbh ltd limited llc inc co ag kg bv");
  });
  return words;
}

Words name_words(const std::string& name) {
  const std::vector<std::string> words = words_without_titles(name);
  return {words.begin(), words.end()};
}

bool has_settlement_number(const ledger::StatementLine& line) {
  InvoiceNumbers numbers;
  for (const std::string& number : line.documents) numbers.add(with_series_apart(number), 0);
  return !numbers.find(line.text + ' ' + line.name).invoices.empty();
}

std::string searchable_reference(std::string_view reference) {
  constexpr std::size_t kMinReferenceBytes = 6;
  const std::string key = cli::joined(words_in(reference), "");
  return key.size() >= kMinReferenceBytes && std::ranges::any_of(key, is_digit) ? key : std::string();
}

HouseFacts facts_of(const LedgerView& books, WallTime now) {
  InvoiceNumbers numbers;
  std::set<Currency> currencies;
  std::string zone;
  for (std::size_t i = 0; i < books.documents.size(); ++i) {
    const ledger::Document& document = books.documents[i].document;
    currencies.insert(document.currency);
    if (!document.zone.empty()) zone = document.zone;
    if (document.kind == ledger::DocumentKind::invoice) numbers.add(document.number, i);
  }
  HouseFacts facts{.today = day_in_zone(now, zone), .layouts = books.layouts};
  if (currencies.size() == 1) facts.currency = *currencies.begin();
  if (currencies.empty()) facts.currency = books.usual_currency;
  const auto keys = std::make_shared<std::set<std::string>>();
  for (const ledger::StatementLine& line : books.lines) {
    keys->insert(line.key);
    facts.last_imported_day = std::max(facts.last_imported_day, parse_day(line.day, "ymd").value_or(0));
  }
  WallTime last_booked;
  for (const ledger::KnownBankLine& line : books.known) {
    keys->insert(line.key);
    last_booked = std::max(last_booked, line.date);
  }
  // The invoice that dated a booking may have another time zone.
  facts.last_imported_day = std::max(facts.last_imported_day, day_in_zone(last_booked, zone) + 1);
  facts.has_line = [keys](const std::string& key) { return keys->contains(key); };
  // Most files never need this index.
  facts.recognizes = [&books, index = std::make_shared<std::unique_ptr<Receivables>>()](std::string_view text) {
    if (!*index) *index = std::make_unique<Receivables>(books);
    const Receivables& known = **index;
    return !known.numbers.find(text).invoices.empty() || !known.buyers_named_in(word_set(text)).empty() ||
           !known.buyers_abbreviated_in(text).empty();
  };
  facts.invoices_named_in = [&books, index = std::move(numbers)](std::string_view text) {
    std::vector<NamedInvoice> named;
    if (const InvoiceNumbers::Found found = index.find(text); found.is_exact)
      for (const std::size_t i : found.invoices) {
        const ledger::Document& invoice = books.documents[i].document;
        named.push_back({day_in_zone(invoice.issued, invoice.zone), {ledger::total_of(invoice), invoice.currency}});
      }
    return named;
  };
  return facts;
}

Words word_set(std::string_view text) {
  const std::vector<std::string> words = folded_words(text);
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

Receivables::Receivables(const LedgerView& books)
    : first_open_day(parse_day(books.closed.first_open_day, "ymd").value_or(0)) {
  std::map<std::uint64_t, ledger::TransferId> transfer_of;
  for (const ledger::TransferredPayment& one : books.transfers) transfer_of[one.payment] = one.transfer;
  std::map<std::pair<std::string, std::string>, std::size_t> buyer_of;
  for (const ledger::Statement& statement : books.documents) {
    const ledger::Document& document = statement.document;
    if (document.kind == ledger::DocumentKind::settlement) add_settlement(statement);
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
  std::map<std::string_view, std::string_view> date_orders;
  for (const ledger::StatementLine& line : books.lines) date_orders[line.key] = line.date_order;
  for (const ledger::KnownBankLine& line : books.known) {
    const auto found = transfers.find(line.transfer);
    if (found == transfers.end()) continue;
    found->second.sources[line.source] = date_orders[line.key];
    found->second.day = day_in_zone(line.date, invoices[found->second.invoices.front()].document->zone);
  }
  index_buyers();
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
    transfer.is_exact_match = ledger::classify(payment).is_exact_match;
    transfer.invoices.push_back(invoices.size() - 1);
    transfer.is_reversed =
        ledger::is_reversed(statement, payment) || ledger::is_refunded_as_reversal(statement, payment);
    invoices.back().transfers.push_back(id);
  }
}

void Receivables::add_settlement(const ledger::Statement& statement) {
  settlement_numbers.add(with_series_apart(statement.document.number), settlements.size());
  for (const ledger::Payment& payment : statement.payments) {
    const std::string reference = searchable_reference(payment.reference);
    if (payment.amount > 0 && ledger::is_recorded_by_staff(payment.method) && !reference.empty())
      settlements_by_reference_[reference].push_back(settlements.size());
  }
  settlements.push_back(&statement.document);
}

InvoiceList Receivables::payouts_named_in(const std::vector<std::string>& words) const {
  return find_reference(settlements_by_reference_, words);
}

void Receivables::index_buyers() {
  std::map<std::string, std::size_t> uses;
  for (const Buyer& buyer : buyers)
    for (const Words& name : buyer.names)
      for (const std::string& word : name) ++uses[word];
  for (std::size_t buyer = 0; buyer < buyers.size(); ++buyer)
    for (const Words& name : buyers[buyer].names) {
      buyers_by_rarest_word_.emplace(
          std::ranges::min(name, {}, [&uses](const std::string& word) { return uses[word]; }), buyer);
      for (const std::string& word : name)
        for (const std::string& other : name)
          if (word != other && word.size() > 2 && is_letter(other[0]))
            buyers_by_word_and_initial_.emplace(std::pair(word, other[0]), buyer);
    }
}

std::set<std::size_t> Receivables::buyers_abbreviated_in(std::string_view text) const {
  const std::vector<std::string> words = folded_words(text);
  std::set<std::size_t> named;
  for (std::size_t i = 0; i < words.size(); ++i)
    for (const std::size_t initial : {i - 1, i + 1})
      if (initial < words.size() && words[initial].size() == 1)
        for (auto [one, last] = buyers_by_word_and_initial_.equal_range({words[i], words[initial][0]}); one != last;
             ++one)
          named.insert(one->second);
  return named;
}

std::set<std::size_t> Receivables::buyers_named_in(const Words& text) const {
  std::set<std::size_t> named;
  for (const std::string& word : text)
    for (auto [one, last] = buyers_by_rarest_word_.equal_range(word); one != last; ++one)
      if (buyers[one->second].is_named_in(text)) named.insert(one->second);
  return named;
}

}  // namespace gavel::bank
