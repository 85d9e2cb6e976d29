#include "client/house/office/invoice.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <sstream>
#include <utility>

#include "client/house/office/recipient_name.hpp"
#include "client/print/zones.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"
#include "common/unicode/country.hpp"

namespace gavel::office {
namespace {

using ledger::Amount;
using ledger::DocumentKind;
using ledger::LineKind;

void add_part(std::string& text, std::string_view separator, std::string_view part) {
  if (!part.empty()) text.append(text.empty() ? "" : separator).append(part);
}

/// Nothing if a credit note is missing, because it may have cancelled a donation.
std::optional<ledger::CharityReceipt> charity_part_of(std::span<const ledger::Statement> invoices,
                                                      const std::vector<ledger::Statement>& corrections) {
  ledger::CharityReceipt sum;
  for (const ledger::Statement& invoice : invoices) {
    const ledger::Document& document = invoice.document;
    if (document.kind != DocumentKind::invoice || !document.issuer.charity) continue;
    Amount credited = 0;
    for (const ledger::Statement& one : corrections)
      if (one.document.corrects_number == document.number) credited -= ledger::total_of(one.document);
    if (credited != invoice.credited) return {};
    sum += ledger::charity_receipt_of(after_corrections(invoice, corrections).document);
  }
  return sum;
}

class Layout {
 public:
  Layout(const ledger::Statement& statement, const PrintOptions& options)
      : statement_(statement),
        source_(statement.document),
        options_(options),
        words_(options.language.empty() ? language_of(source_) : Language(options.language)),
        symbol_(currency_symbol(source_.currency)),
        tax_name_(source_.issuer.tax_name),
        is_for_consignor_(is_for_consignor(source_.kind)),
        is_correction_(source_.kind == DocumentKind::credit_note ||
                       source_.kind == DocumentKind::settlement_correction) {
    if (tax_name_.empty()) tax_name_ = say(source_.issuer.letter_paper ? "tax_on_letter_paper" : "tax");
  }

  Document issued() && {
    constexpr std::array kHeadings{"invoice", "credit_note", "settlement", "settlement_correction"};
    const bool is_invoice = source_.kind == DocumentKind::invoice;
    add_head(kHeadings.at(static_cast<std::size_t>(source_.kind)),
             is_invoice ? "bill_to" : (is_for_consignor_ ? "consignor" : "to"), source_.issued);
    add_fact(is_invoice ? "invoice_number" : "number", source_.number, true);
    add_fact("corrects", source_.corrects_number);
    add_fact(is_invoice ? "invoice_date" : "issue_date", date(source_.issued));
    add_fact("supply_date", date(source_.supplied));
    if (is_invoice) add_fact("due_date", date(source_.due), true);
    add_sale_facts();
    add_introduction();
    add_lines();
    add_totals();
    if (!is_correction_) add_balance();
    add_waiting_lots();
    if (is_invoice) add_payment_panels();
    if (is_for_consignor_ && balance_ < 0) add_bank_panel();
    if (source_.issuer.charity && !is_for_consignor_)
      add_charity_panel(ledger::charity_receipt_of(source_),
                        statement_.credited != 0 && !options_.as_issued ? say("charity_before_credits") : "");
    if (is_invoice && source_.party.delivery_address != source_.party.address)
      add_panel("deliver_to", unicode::with_country_in(words_.code(), source_.party.delivery_address));
    return std::move(out_);
  }

  Document reminder(WallTime now) && {
    add_head("reminder", "to", now);
    add_fact("issue_date", date(now));
    add_fact("invoice_number", source_.number, true);
    add_fact("due_date", date(source_.due), true);
    add_sale_facts();
    out_.above = say("reminder_text", {source_.number, date(source_.issued)});
    out_.table.columns = {{say("description"), ColumnStyle::title}, {say("amount", {symbol_}), ColumnStyle::number}};
    std::string lots;
    for (const ledger::Line& line : source_.lines)
      if (line.kind == LineKind::lot) add_part(lots, ", ", line.lot);
    const TableCell title{say("reminder_line", {source_.number, date(source_.issued)}),
                          lots.empty() ? "" : say("lot") + ' ' + lots};
    out_.table.rows.push_back({{title, amount(ledger::total_of(source_))}});
    add_balance();
    if (source_.due != WallTime() && source_.due < now) out_.result_note = say("was_due", {date(source_.due)});
    add_payment_panels();
    return std::move(out_);
  }

  Document receipt() && {
    WallTime paid = source_.issued;
    for (const ledger::Payment& payment : statement_.payments)
      if (payment.state == ledger::PaymentState::made && payment.amount > 0 && !payment.is_rebooking())
        paid = std::max(paid, payment.time);
    add_head("receipt", "donor", paid);
    add_fact("issue_date", date(paid));
    add_fact("invoice_number", source_.number, true);
    add_sale_facts();
    out_.above = say("receipt_text", {out_.addresses.back().name, source_.number});
    out_.table.columns = {{say("lot"), ColumnStyle::key},
                          {say("description"), ColumnStyle::title},
                          {say("receipt_value", {symbol_}), ColumnStyle::number},
                          {say("receipt_paid", {symbol_}), ColumnStyle::number}};
    ledger::Document one = source_;
    for (const ledger::Line& line : source_.lines) {
      one.lines = {line};
      if (const auto part = ledger::charity_receipt_of(one); part.paid != 0)
        out_.table.rows.push_back(
            {{{line.lot},
              {title_of(line)},
              part.has_unvalued_lots ? TableCell{say("charity_not_stated")} : amount(part.fair_value),
              amount(part.paid)}});
    }
    out_.table.drop_empty_columns();
    const ledger::CharityReceipt receipt = ledger::charity_receipt_of(source_);
    out_.totals = charity_facts(receipt);
    out_.result = out_.totals.back();
    out_.totals.pop_back();
    out_.notes.push_back(charity_text(receipt));
    return std::move(out_);
  }

  /// The statement of this layout only provides the addresses.
  Document payments(std::span<const ledger::Statement> invoices, WallTime now,
                    const std::vector<ledger::Statement>& corrections) && {
    add_head("payment_receipt", "payer", now);
    out_.number.clear();
    out_.page_label = say("page");
    add_fact("issue_date", date(now));
    if (std::ranges::all_of(invoices, [this](const auto& one) { return one.document.sale == source_.sale; }))
      add_sale_facts();
    out_.table.columns = {{say("description"), ColumnStyle::title},
                          {say("invoiced", {symbol_}), ColumnStyle::number},
                          {say("receipt_paid", {symbol_}), ColumnStyle::number}};
    Amount received = 0;
    for (const ledger::Statement& invoice : invoices) {
      if (invoice.document.kind != DocumentKind::invoice) continue;
      received += add_payment_rows(invoice);
      balance_ += ledger::balance_of(invoice);
    }
    if (balance_ != 0)
      out_.totals = {{say(balance_ > 0 ? "amount_due" : "to_refund"), money(std::abs(balance_)), true}};
    out_.result = {say("amount_received"), money(received)};
    if (balance_ == 0 && received > 0) out_.result_note = say("paid_in_full");
    out_.notes = {say("not_an_invoice")};
    // Money that was offset from another invoice is on that invoice's receipt.
    if (const auto charity = charity_part_of(invoices, corrections); charity && received > 0)
      add_charity_panel(*charity, balance_ > 0 ? say("charity_partly_paid") : "");
    return std::move(out_);
  }

 private:
  /// Returns the money received. Credits, write-offs and offsets reduce what was invoiced, because no money moved.
  Amount add_payment_rows(const ledger::Statement& invoice) {
    const ledger::Document& document = invoice.document;
    std::string items;
    for (const ledger::Line& line : document.lines)
      add_part(items, "\n", (line.kind == LineKind::lot ? say("lot") + ' ' + line.lot + ": " : "") + title_of(line));
    auto& rows = out_.table.rows;
    rows.push_back({{{say("reminder_line", {document.number, date(document.issued)}), items},
                     amount(ledger::total_of(document)),
                     {}}});
    if (invoice.credited != 0) rows.push_back({{{say("credited")}, amount(-invoice.credited), {}}, RowStyle::extra});
    Amount received = 0;
    for (const ledger::Payment& payment : invoice.payments) {
      if (payment.state != ledger::PaymentState::made || payment.is_rebooking()) continue;
      if (payment.method == ledger::Method::offset || payment.method == ledger::Method::netting) {
        rows.push_back({{{label_of(payment)}, amount(-payment.amount), {}}, RowStyle::extra});
        continue;
      }
      const std::string method = say("method_" + std::string(words_for(payment.method)));
      rows.push_back({{{label_of(payment), method}, {}, amount(payment.amount)}, RowStyle::extra});
      received += payment.amount;
    }
    return received;
  }

  std::string say(std::string_view key, std::initializer_list<std::string_view> values = {}) const {
    return words_.say(key, values);
  }
  std::string money(Amount minor) const { return words_.money({minor, source_.currency}); }
  TableCell amount(Amount minor) const { return {words_.amount({minor, source_.currency})}; }
  std::string date(WallTime time) const { return time == WallTime() ? "" : words_.date(time, source_.zone); }

  void add_fact(std::string_view key, std::string value, bool is_bold = false) {
    if (!value.empty()) out_.facts.push_back({say(key), std::move(value), is_bold});
  }
  void add_sale_facts() {
    add_fact("sale", source_.sale_title);
    if (source_.paddle != 0) add_fact("paddle", std::to_string(source_.paddle));
  }
  void add_panel(std::string_view key, const std::string& text) {
    if (!text.empty()) out_.panels.push_back({say(key), {}, text});
  }

  void add_head(std::string_view heading, std::string_view recipient, WallTime created) {
    AddressBlock issuer = address_block(words_, "from", source_.issuer.party, true);
    if (issuer.name.empty()) {
      const std::string& letterhead = source_.letterhead;
      issuer.name = letterhead.substr(0, letterhead.find('\n'));
      std::string lines = letterhead.substr(std::min(issuer.name.size() + 1, letterhead.size()));
      add_part(lines, "\n", issuer.lines);
      issuer.lines = std::move(lines);
    }
    out_.brand = options_.brand;
    if (out_.brand.name.empty()) out_.brand.name = issuer.name;
    if (issuer.name.empty()) issuer.name = out_.brand.name;
    if (issuer.name.empty() && issuer.lines.empty()) issuer.caption.clear();
    out_.addresses = {address_block(words_, recipient, source_.party, false), issuer};
    out_.language = words_.code();
    out_.is_letter = source_.issuer.letter_paper;
    out_.created = created;
    out_.heading = say(heading);
    out_.number = source_.number;
    out_.footer = source_.issuer.footer;
    out_.page_label = say("page_of_document", {source_.number});
  }

  void add_introduction() {
    if (is_correction_)
      out_.above = say(is_for_consignor_ ? "corrects_settlement" : "corrects_invoice", {source_.corrects_number});
    if (!source_.reason.empty()) add_part(out_.above, "\n", say("reason", {source_.reason}));
    const auto is_taxed_supply = [](const ledger::Line& line) {
      return line.kind == LineKind::lot && line.amount_tax != 0;
    };
    if (is_for_consignor_ && std::ranges::any_of(source_.lines, is_taxed_supply))
      add_part(out_.above, "\n", say("self_billing"));
  }

  /// Returns the mark that refers to a treatment's legal notice, and adds that notice if it is new.
  std::string footnote(std::string wording, bool is_included) {
    if (!wording.empty() && !wording.ends_with('.')) wording += '.';
    if (is_included) add_part(wording, " ", say("tax_not_shown", {tax_name_}));
    if (wording.empty()) return {};
    const auto index = static_cast<std::size_t>(std::ranges::find(footnotes_, wording) - footnotes_.begin());
    std::string mark = index < 3 ? std::string(index + 1, '*') : '*' + std::to_string(index + 1);
    if (index == footnotes_.size()) {
      out_.notes.push_back(mark + ' ' + wording);
      footnotes_.push_back(std::move(wording));
    }
    return mark;
  }

  std::string title_of(const ledger::Line& line) const {
    return line.description.empty() ? say("line_" + std::string(words_for(line.kind))) : line.description;
  }

  static bool has_two_rates(const ledger::Line& line) {
    const ledger::Treatment& tax = line.treatment;
    return !tax.included && line.premium != 0 && tax.hammer_tax() != tax.premium_tax();
  }

  /// The bands that this price reaches, such as "15%, 10% above €5,000.00".
  std::string rates_in(const ledger::Bands& bands, Amount price) const {
    std::string text;
    for (const sale::Band& band : bands) {
      const std::string rate = words_.percent(band.rate);
      if (band.from < price) add_part(text, ", ", band.from == 0 ? rate : say("rate_above", {rate, money(band.from)}));
    }
    return text;
  }

  std::string note_of(const ledger::Line& line) const {
    const std::string quantity = std::to_string(line.quantity);
    std::string note;
    if (line.kind == LineKind::unsold || line.kind == LineKind::royalty || ledger::is_reduction(line))
      return line.description.empty() ? "" : say("line_" + std::string(words_for(line.kind)));
    if (line.kind == LineKind::goods && line.quantity > 0) {
      const Amount units = line.quantity;
      const Amount each = (std::abs(line.amount) + units / 2) / units;
      note = say(line.amount % units == 0 ? "unit_price" : "rounded_unit_price", {quantity, money(each)});
    } else if (line.quantity > 1) {
      note = say("quantity", {quantity});
    }
    if (line.terms && line.terms->commission && line.premium != 0)
      add_part(note, " ", say("commission_rate", {rates_in(*line.terms->commission, std::abs(line.amount))}));
    if (source_.issuer.charity && !is_for_consignor_ && line.fair_value != 0)
      add_part(note, " ", say("fair_value_of_lot", {money(std::abs(line.fair_value))}));
    return note;
  }

  std::string rate_of(const ledger::Line& line) {
    const ledger::Treatment& tax = line.treatment;
    std::string rate = tax.included ? say("margin") : words_.percent(tax.hammer_tax());
    if (has_two_rates(line)) rate += " / " + words_.percent(tax.premium_tax());
    return rate + footnote(tax.wording, tax.included);
  }

  bool mentions_tax() const {
    return std::ranges::any_of(source_.lines, [](const ledger::Line& line) {
      const ledger::Treatment& tax = line.treatment;
      return line.tax() != 0 || tax.included || !tax.wording.empty();
    });
  }

  void add_lines() {
    out_.table.columns = {{say("lot"), ColumnStyle::key},
                          {say("description"), ColumnStyle::title},
                          {say("hammer", {symbol_}), ColumnStyle::number},
                          {say(is_for_consignor_ ? "commission" : "premium", {symbol_}), ColumnStyle::number},
                          {say("tax_rate", {tax_name_}), ColumnStyle::detail},
                          {say("amount", {symbol_}), ColumnStyle::number}};
    const bool has_rates = mentions_tax();
    for (const ledger::Line& stored : source_.lines) {
      const ledger::Line line = ledger::as_printed(stored);
      const bool is_lot = line.kind == LineKind::lot;
      const bool is_priced = line.kind != LineKind::unsold;
      const bool is_item = is_lot || !is_priced || line.kind == LineKind::goods;
      TableCell title{title_of(line), note_of(line)};
      if (is_item && options_.thumbnails.contains(line.lot)) title.picture = options_.thumbnails.at(line.lot);
      out_.table.rows.push_back({{{line.lot},
                                  std::move(title),
                                  is_lot || line.premium != 0 ? amount(line.amount) : TableCell(),
                                  line.premium != 0 ? amount(line.premium) : TableCell(),
                                  {has_rates && is_priced ? rate_of(line) : ""},
                                  is_priced ? amount(line.amount + line.premium) : TableCell()},
                                 is_item ? RowStyle::item : RowStyle::extra});
    }
    out_.table.drop_empty_columns();
    if (has_rates && std::ranges::any_of(source_.lines, has_two_rates))
      out_.notes.push_back(say(is_for_consignor_ ? "rates_of_consignor" : "rates_of_buyer"));
  }

  void add_waiting_lots() {
    std::string lots;
    for (const std::string& lot : source_.waiting) add_part(lots, ", ", lot);
    if (!lots.empty()) out_.notes.push_back(say(source_.waiting.size() == 1 ? "waiting_lot" : "waiting_lots", {lots}));
  }

  void add_totals() {
    const ledger::Totals totals = ledger::totals_of(source_);
    const bool is_self_billed = std::ranges::any_of(totals.by_rate, &ledger::TaxTotal::is_input);
    if (totals.tax != 0) out_.totals.push_back({say("subtotal"), money(totals.subtotal)});
    if (mentions_tax())
      out_.summary.columns = {{say("tax_summary", {tax_name_})},
                              {say("net", {symbol_}), ColumnStyle::number},
                              {say("tax_amount", {tax_name_, symbol_}), ColumnStyle::number},
                              {say("gross", {symbol_}), ColumnStyle::number}};
    for (const ledger::TaxTotal& part : totals.by_rate) {
      if (out_.summary.columns.empty()) break;
      const std::string rate = words_.percent(part.rate);
      const std::string side =
          is_self_billed && part.tax != 0 ? say(part.is_input ? "on_your_supply" : "on_our_charges", {rate}) : rate;
      const std::string label = (part.included ? say("margin_scheme") : side) + footnote(part.wording, part.included);
      out_.summary.rows.push_back({{{label},
                                    part.included ? TableCell() : amount(part.net),
                                    part.included ? TableCell() : amount(part.tax),
                                    amount(part.net + part.tax)}});
      if (part.tax != 0) out_.totals.push_back({say("tax_of", {tax_name_, rate, money(part.net)}), money(part.tax)});
    }
    out_.summary.drop_empty_columns();
    const Fact total{say(source_.kind == DocumentKind::invoice ? "invoice_total" : "total"), money(totals.total), true};
    (is_correction_ ? out_.result : out_.totals.emplace_back()) = total;
  }

  std::string label_of(const ledger::Payment& payment) const {
    const ledger::PaymentFacts facts = ledger::classify(payment);
    if (facts.kind == ledger::PaymentKind::write_off) return say("write_off", {date(payment.time)});
    if (facts.kind == ledger::PaymentKind::reversal) return say("reversal", {date(payment.time)});
    const bool is_back = payment.amount < 0;
    if (facts.links_documents()) {
      const std::string label = say(words_for(payment.method), {date(payment.time)});
      return facts.counterpart.empty() ? label : label + " (" + facts.counterpart + ')';
    }
    if (is_for_consignor_) return say(is_back ? "repayment" : "payout", {date(payment.time)});
    return say(is_back ? "refund" : "payment", {date(payment.time)});
  }

  void add_balance() {
    balance_ = ledger::total_of(source_);
    const auto subtract = [this](std::string label, Amount part) {
      out_.totals.push_back({std::move(label), money(-part)});
      balance_ -= part;
    };
    if (statement_.credited != 0 && !options_.as_issued)
      subtract(say(is_for_consignor_ ? "corrected" : "credited"), statement_.credited);
    bool has_payments = false;
    Amount paid_out = 0;
    for (const ledger::Payment& payment : statement_.payments) {
      if (payment.state != ledger::PaymentState::made || (options_.as_issued && payment.time > source_.issued))
        continue;
      if (payment.is_rebooking()) continue;
      if (!payment.is_write_off()) paid_out += payment.amount;
      subtract(label_of(payment), payment.amount);
      has_payments = true;
    }
    const char* owed = is_for_consignor_ ? "payout_due" : "amount_due";
    const char* excess = is_for_consignor_ ? "repayment_due" : "to_refund";
    out_.result = {say(balance_ < 0 ? excess : owed), money(std::abs(balance_))};
    if (is_for_consignor_ && balance_ == 0 && paid_out > 0) {
      out_.result = {say("proceeds"), money(paid_out)};
      out_.result_note = say("settled_in_full");
    }
    if (is_for_consignor_) return;
    if (balance_ > 0 && source_.due != WallTime()) out_.result_note = say("due_by", {date(source_.due)});
    if (balance_ == 0 && has_payments) out_.result_note = say("paid_in_full");
  }

  /// A line of the bank details that has the form "IBAN: DE00..." becomes a label and a value.
  void add_bank_panel() {
    if (!source_.issuer.bank.empty()) {
      Panel& panel = out_.panels.emplace_back(Panel{say("pay_by_transfer")});
      std::istringstream lines(source_.issuer.bank);
      for (std::string line; std::getline(lines, line);) {
        const std::size_t colon = line.find(": ");
        if (colon == std::string::npos)
          add_part(panel.text, "\n", line);
        else
          panel.facts.push_back({line.substr(0, colon), line.substr(colon + 2)});
      }
      panel.facts.push_back({say("reference"), source_.number, true});
    }
  }

  void add_payment_panels() {
    if (balance_ > 0) add_bank_panel();
    add_panel("please_note", source_.issuer.note);
  }

  /// False if a lot has no value, or less than its value was paid.
  static bool is_plain_difference(const ledger::CharityReceipt& receipt) {
    return !receipt.has_unvalued_lots && receipt.paid - receipt.fair_value == receipt.deductible;
  }

  /// The last fact is always the difference of the two before it.
  std::vector<Fact> charity_facts(const ledger::CharityReceipt& receipt) const {
    const Fact paid{say("charity_paid"), money(receipt.paid)};
    Fact value{say("charity_value"), money(receipt.fair_value)};
    if (is_plain_difference(receipt))
      return {paid, value, {say("charity_deductible"), money(receipt.deductible), true}};
    if (receipt.has_unvalued_lots && receipt.fair_value == 0)
      value.value = say("charity_not_stated");
    else if (receipt.has_unvalued_lots)
      value.label = say("charity_stated_value");
    return {value,
            paid,
            {say("charity_for_goods"), money(receipt.paid - receipt.deductible)},
            {say("charity_rest"), money(receipt.deductible), true}};
  }

  std::string charity_text(const ledger::CharityReceipt& receipt) const {
    std::string text =
        say(receipt.fair_value == 0 && !receipt.has_unvalued_lots ? "charity_no_goods" : "charity_limit");
    if (!is_plain_difference(receipt) && receipt.fair_value != 0) add_part(text, " ", say("charity_each_lot"));
    if (receipt.has_unvalued_lots) add_part(text, " ", say("charity_unvalued"));
    return text;
  }

  void add_charity_panel(const ledger::CharityReceipt& receipt, const std::string& remark) {
    if (receipt.paid == 0) return;
    std::string text = charity_text(receipt);
    add_part(text, " ", remark);
    out_.panels.push_back({say("charity"), charity_facts(receipt), std::move(text)});
  }

  const ledger::Statement& statement_;
  const ledger::Document& source_;
  const PrintOptions& options_;
  Language words_;
  std::string symbol_;
  std::string tax_name_;
  bool is_for_consignor_;
  bool is_correction_;
  Amount balance_ = 0;
  std::vector<std::string> footnotes_;
  Document out_;
};

}  // namespace

AddressBlock address_block(const Language& words, std::string_view caption, const ledger::Party& party,
                           bool with_contacts) {
  AddressBlock block{words.say(caption), recipient_name(party)};
  if (party.name != block.name) block.lines = party.name;
  add_part(block.lines, "\n", unicode::with_country_in(words.code(), party.address));
  if (with_contacts) add_part(block.lines, "\n", party.email);
  if (with_contacts) add_part(block.lines, "\n", party.phone);
  if (!party.vat_id.empty()) add_part(block.lines, "\n", words.say("vat_id", {party.vat_id}));
  if (!party.tax_exemption.empty()) add_part(block.lines, "\n", words.say("tax_exemption", {party.tax_exemption}));
  return block;
}

Language language_of(const ledger::Document& document) {
  return Language(document.party.language, document.issuer.party.language);
}

Document ledger_document(const ledger::Statement& statement, const PrintOptions& options) {
  return Layout(statement, options).issued();
}

Document reminder_document(const ledger::Statement& invoice, WallTime now, const PrintOptions& options) {
  return Layout(invoice, options).reminder(now);
}

Document payment_receipt(std::span<const ledger::Statement> invoices, WallTime now, const PrintOptions& options,
                         const std::vector<ledger::Statement>& corrections) {
  return Layout(invoices.back(), options).payments(invoices, now, corrections);
}

ledger::Statement after_corrections(ledger::Statement invoice, const std::vector<ledger::Statement>& all) {
  const Amount missing = ledger::total_of(invoice.document) - invoice.credited - ledger::paid_of(invoice);
  std::vector<ledger::Line>& lines = invoice.document.lines;
  for (const ledger::Statement& one : all) {
    if (one.document.corrects_number != invoice.document.number) continue;
    for (const ledger::Line& credit : one.document.lines) {
      const auto cancelled = std::ranges::find_if(lines, [&](const ledger::Line& line) {
        // A credit note can round a lot's tax differently from the invoice.
        return line.kind == credit.kind && line.lot == credit.lot &&
               (line.kind == LineKind::lot || line.total() == -credit.total());
      });
      if (cancelled != lines.end())
        lines.erase(cancelled);
      else
        lines.push_back(credit);
    }
  }
  if (missing > 0) lines.push_back({.kind = LineKind::allowance, .amount = -missing});
  invoice.credited = 0;
  return invoice;
}

Document receipt_document(const ledger::Statement& invoice, const PrintOptions& options) {
  return Layout(invoice, options).receipt();
}

std::string invoice_name(const sale::SaleView& view, std::uint32_t number) {
  return sale::invoice_name(view.terms.sale, view.restores, number);
}

std::string invoice_name(const sale::SaleView& view, const sale::Invoice& invoice) {
  return invoice.name.empty() ? invoice_name(view, invoice.number) : invoice.name;
}

std::string corrected_name(const sale::SaleView& view, const sale::Invoice& invoice) {
  return invoice.name.empty() ? invoice_name(view, invoice.corrects) : invoice.corrects_name;
}

std::string invoice_date(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone) {
  const std::string& zone = invoice.head ? invoice.head->zone : view.terms.zone;
  return cli::moment_at(invoice.time, zone.empty() ? cluster_zone : zone).substr(0, 10);
}

ledger::Statement statement_of(const sale::SaleView& view, const sale::Invoice& invoice,
                               const std::string& cluster_zone) {
  ledger::Statement statement = ledger::from_released(invoice, ledger::terms_of(view.terms));
  ledger::Document& document = statement.document;
  document.number = invoice_name(view, invoice);
  document.corrects_number = corrected_name(view, invoice);
  if (document.zone.empty()) document.zone = cluster_zone;
  return statement;
}

}  // namespace gavel::office
