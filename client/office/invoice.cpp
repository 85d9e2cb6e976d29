#include "client/office/invoice.hpp"

#include <algorithm>

#include "client/print/zones.hpp"
#include "common/sale/charges.hpp"

namespace gavel::office {
namespace {

sale::InvoiceHead head_of(const sale::SaleView& view, const sale::Invoice& invoice) {
  return invoice.head ? *invoice.head : sale::InvoiceHead{view.terms.letterhead, view.terms.title, view.terms.zone};
}

}  // namespace

std::string invoice_name(const sale::SaleView& view, std::uint32_t number) {
  return sale::invoice_name(view.terms.sale, view.restores, number);
}

std::string invoice_date(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone) {
  const std::string zone = head_of(view, invoice).zone;
  return cli::moment_at(invoice.time, zone.empty() ? cluster_zone : zone).substr(0, 10);
}

Document invoice_document(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone,
                          Language language) {
  const bool is_german = language == Language::german;
  const auto say = [is_german](const char* english, const char* german) {
    return std::string(is_german ? german : english);
  };
  const auto decimal = [is_german](std::string number) {
    if (is_german) std::ranges::replace(number, '.', ',');
    return number;
  };
  const Currency currency = view.terms.limit.currency;
  const auto money = [&](sale::Amount amount) { return decimal(format({amount, currency})); };
  const auto number = [&](sale::Amount amount) {
    return sheet::Cell{decimal(format_amount({amount, currency})), true};
  };

  const sale::InvoiceHead head = head_of(view, invoice);
  Document out{head.letterhead,
               (invoice.corrects == 0 ? say("Invoice ", "Rechnung ") : say("Credit note ", "Gutschrift ")) +
                   invoice_name(view, invoice.number),
               invoice.bidder + say(", paddle ", ", Bieter ") + std::to_string(invoice.paddle) + "\n" +
                   invoice_date(view, invoice, cluster_zone) + "\n" + head.title +
                   say(". Amounts in ", ". Beträge in ") + std::string(currency.code()) + ".",
               {"", {{}}},
               true};
  for (const auto& [english, german] : {std::pair("lot", "Los"),
                                        {"title", "Titel"},
                                        {"hammer", "Zuschlag"},
                                        {"premium", "Aufgeld"},
                                        {"tax rate", "Steuersatz"},
                                        {"tax on", "Steuerbasis"},
                                        {"tax", "Steuer"},
                                        {"total", "Gesamt"}})
    out.table.lines.back().cells.push_back({say(english, german)});
  const auto add_line = [&](const sale::InvoiceLine& line, const std::string& rate, const std::string& basis) {
    out.table.lines.emplace_back().cells = {
        {line.lot}, {line.title}, number(line.charges.hammer), number(line.charges.premium),
        {rate},     {basis},      number(line.charges.tax),    number(line.charges.total())};
  };
  for (const sale::InvoiceLine& line : invoice.lines)
    add_line(line, decimal(print_rate(line.tax_rate)),
             line.taxed == sale::Taxed::both ? say("hammer and premium", "Zuschlag und Aufgeld")
                                             : say("premium", "Aufgeld"));
  add_line({"", say("Total", "Gesamt"), sale::sum_of(invoice)}, "", "");

  if (invoice.corrects != 0) {
    out.below =
        say("This corrects invoice ", "Berichtigung der Rechnung ") + invoice_name(view, invoice.corrects) + ".";
    return out;
  }
  const sale::Amount open = sale::open_of(invoice);
  if (invoice.credited != 0) out.below = say("Credited: ", "Gutgeschrieben: ") + money(invoice.credited) + "\n";
  out.below += say("Paid: ", "Bezahlt: ") + money(sale::paid_of(invoice)) + "\n";
  out.below += open < 0 ? say("To be paid back: ", "Zu erstatten: ") + money(-open)
                        : say("To pay: ", "Zu zahlen: ") + money(open);
  return out;
}

std::string print_rate(sale::Rate rate) {
  std::string decimals = "." + std::to_string(1000 + rate % 1000).substr(1);
  return std::to_string(rate / 1000) + decimals.erase(decimals.find_last_not_of(".0") + 1) + "%";
}

}  // namespace gavel::office
