#include "client/house/office/books/payout_files.hpp"

#include <unicode/translit.h>

#include <memory>

#include "client/house/office/books/books.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/zones.hpp"
#include "common/base/check.hpp"
#include "common/text/house/sepa.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

std::unique_ptr<icu::Transliterator> transliterator_named(const char* name) {
  UErrorCode error = U_ZERO_ERROR;
  std::unique_ptr<icu::Transliterator> made(icu::Transliterator::createInstance(name, UTRANS_FORWARD, error));
  GAVEL_CHECK(U_SUCCESS(error), "ICU has its transliteration rules");
  return made;
}

/// Uses only the characters that every SEPA bank accepts. None of them needs escaping in XML.
std::string sepa_text(std::string text, std::size_t most, bool is_german = false) {
  if (!unicode::is_ascii(text)) {
    thread_local auto umlauts = transliterator_named("de-ASCII");
    thread_local auto others = transliterator_named("Any-Latin; Latin-ASCII");
    auto letters = icu::UnicodeString::fromUTF8(text);
    if (is_german) umlauts->transliterate(letters);
    others->transliterate(letters);
    text.clear();
    letters.toUTF8String(text);
  }
  for (char& c : text) {
    const bool is_allowed = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                            std::string_view("/-?:().,'+").find(c) != std::string_view::npos;
    if (!is_allowed) c = c == '&' ? '+' : ' ';
  }
  return cli::joined(sheet::split_at(text, " "), " ").substr(0, most);
}

/// Banks in German-speaking countries spell "ü" as "ue", and the others as "u".
std::string sepa_name(const people::BankAccount& account) {
  return sepa_text(account.holder, 70, sheet::is_among(compact_bank_code(account.number).substr(0, 2), "DE AT CH LI"));
}

/// `path` has the names of nested elements, separated by slashes.
std::string sepa_element(std::string_view path, const std::string& content) {
  const std::string name(path.substr(0, path.find('/')));
  return "<" + name + ">" + (name == path ? content : sepa_element(path.substr(name.size() + 1), content)) + "</" +
         name + ">";
}

std::string sepa_address(const payouts::PayerAddress& address) {
  if (address.country.empty()) return {};
  const auto field = [&address](const char* name, const std::string& typed, std::size_t most) {
    const std::string text = sepa_text(typed, most, sheet::is_among(address.country, "DE AT CH LI"));
    return text.empty() ? text : sepa_element(name, text);
  };
  return sepa_element("PstlAdr", field("StrtNm", address.street, 70) + field("PstCd", address.postcode, 16) +
                                     field("TwnNm", address.town, 35) + field("Ctry", address.country, 2));
}

std::string settlements_in(const payouts::Payout& payout) {
  std::vector<std::string> numbers;
  for (const payouts::PayoutPart& part : payout.parts) numbers.push_back(part.settlement);
  return cli::joined(numbers);
}

std::string sepa_transfer(const payouts::Payout& payout, const std::string& reference) {
  const people::BankAccount& account = payout.bank_account;
  std::string fields = sepa_element("PmtId/EndToEndId", reference);
  fields += sepa_element("Amt", "<InstdAmt Ccy=\"EUR\">" + format_amount({payout.amount(), {}}) + "</InstdAmt>");
  // The field can also contain a national bank code.
  if (const std::string bic = compact_bank_code(account.bank);
      is_valid_bic(bic) && compact_bank_code(account.number).starts_with(bic.substr(4, 2)))
    fields += sepa_element("CdtrAgt/FinInstnId/BICFI", bic);
  fields += sepa_element("Cdtr/Nm", sepa_name(account));
  fields += sepa_element("CdtrAcct/Id/IBAN", sepa_text(compact_bank_code(account.number), 34));
  fields += sepa_element("RmtInf/Ustrd", sepa_text(settlements_in(payout), 140));
  return '\n' + sepa_element("CdtTrfTxInf", fields);
}

}  // namespace

bool is_sepa_account(const people::BankAccount& account) {
  return is_sepa_iban(compact_bank_code(account.number)) && !sepa_name(account).empty();
}

Bytes sepa_file(const payouts::PayoutRun& run, const payouts::PayerAddress& address) {
  const payouts::HouseAccount& house = run.house;
  const std::string name = sepa_name({house.account_holder, house.iban});
  const std::string totals =
      sepa_element("NbOfTxs", std::to_string(run.count)) + sepa_element("CtrlSum", format_amount(run.total));
  const std::string created = cli::moment_at(run.created, "UTC").substr(0, 19).replace(10, 1, "T") + 'Z';
  const std::string header = sepa_element("MsgId", run.reference) + sepa_element("CreDtTm", created) + totals +
                             sepa_element("InitgPty/Nm", name);

  std::string batch = sepa_element("PmtInfId", run.reference) + sepa_element("PmtMtd", "TRF");
  batch += sepa_element("BtchBookg", "true") + totals + sepa_element("PmtTpInf/SvcLvl/Cd", "SEPA");
  batch += sepa_element("ReqdExctnDt/Dt", sepa_text(run.day, 10));
  batch += sepa_element("Dbtr", sepa_element("Nm", name) + sepa_address(address)) +
           sepa_element("DbtrAcct/Id/IBAN", house.iban);
  batch += house.bic.empty() ? sepa_element("DbtrAgt/FinInstnId/Othr/Id", "NOTPROVIDED")
                             : sepa_element("DbtrAgt/FinInstnId/BICFI", house.bic);
  batch += sepa_element("ChrgBr", "SLEV");
  for (std::size_t i = 0; i < run.transfers.size(); ++i)
    batch += sepa_transfer(run.transfers[i], run.reference_of(i + 1));

  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
         "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\">\n" +
         sepa_element("CstmrCdtTrfInitn", sepa_element("GrpHdr", header) + '\n' + sepa_element("PmtInf", batch)) +
         "\n</Document>\n";
}

Bytes payout_csv(const payouts::PayoutRun& run) {
  const Book book{.name = "payouts",
                  .columns = "holder account bank amount currency date settlements reference",
                  .rows = payout_transfer_rows(run)};
  return sheet::write_csv(as_table(book, run.total.currency), ',', '.');
}

cli::Row payout_run_row(const payouts::PayoutRun& run) {
  return SaleRow(run.total.currency)
      .count("run", run.run)
      .text("reference", run.reference)
      .text("state", words_for(run.state))
      .time("created", run.created)
      .text("date", run.day)
      .count("transfers", run.count)
      .money("total", run.total.minor)
      .text("format", run.sepa ? "xml" : "csv")
      .row;
}

std::vector<FlatRow> payout_transfer_rows(const payouts::PayoutRun& run) {
  std::vector<FlatRow> rows;
  for (const payouts::Payout& payout : run.transfers) {
    const std::size_t number = rows.size() + 1;
    rows.push_back(SaleRow(run.total.currency)
                       .count("transfer", number)
                       .number("person", payout.person)
                       .text("holder", payout.bank_account.holder)
                       .text("account", payout.bank_account.number)
                       .text("bank", payout.bank_account.bank)
                       .money("amount", payout.amount())
                       .money_if_any("deducted", payout.deducted)
                       .text("date", run.day)
                       .text("settlements", settlements_in(payout))
                       .text("reference", run.reference_of(number))
                       .text("state", payout.returned ? "returned" : words_for(run.state))
                       .row);
  }
  return rows;
}

}  // namespace gavel::office
