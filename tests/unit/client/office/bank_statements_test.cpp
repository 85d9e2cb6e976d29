// Reading bank statements, and matching their lines. The files in statements/ are invented, in the layouts of real
// banks.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "client/house/office/bank/matcher.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/table.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"

namespace gavel::bank {
namespace {

using Texts = std::vector<std::string>;

Bytes sample(const std::string& name) { return sheet::read_file(GAVEL_STATEMENTS "/" + name, kMaxFileBytes).value(); }

/// Each line's month, day and amount, and then each statement's difference from its balances. A question lists its
/// choices.
std::string outline(BytesView bytes, const ReadOptions& options = {"EUR"}, const HouseFacts& house = {}) {
  const StatementFile file = read_statement_file(bytes, options, house);
  std::string text = file.choices.empty() ? file.problem : "asks";
  for (const ReadingChoice& choice : file.choices) text += ' ' + choice.examples.at(0).second;
  for (const Line& line : file.lines)
    text += print_day(line.day).substr(5) + ' ' + format_amount(line.amount_with_fee()) + ", ";
  for (const AccountStatement& one : file.statements)
    text += one.difference() ? '=' + std::to_string(one.difference().value_or(0)) : "?";
  return text;
}

std::string camt(int opening, int closing, const std::string& details = {}) {
  const auto balance = [](const std::string& type, int amount) {
    return "<Bal><Tp><CdOrPrtry><Cd>" + type + "</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>" + std::to_string(amount) +
           "</Amt></Bal>";
  };
  return "<Stmt>" + balance("PRCD", opening) + balance("CLBD", closing) +
         "<Ntry><Amt Ccy='EUR'>5</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>"
         "<BookgDt><DtTm>2026-12-01T23:59:00-05:00</DtTm></BookgDt><NtryDtls>" +
         details + "</NtryDtls></Ntry></Stmt>";
}

/// One debit of 5.00.
std::string camt_debit(const std::string& details) {
  std::string xml = camt(5, 0, "<TxDtls>" + details + "</TxDtls>");
  sheet::replace_all(xml, "CRDT", "DBIT");
  return xml;
}

struct BankDesk {
  BankDesk() {
    invoice("winter-0001", "Jörg Müßig", 1355);
    invoice("winter-0002", "Anna Probe", 650);
    invoice("winter-0003", "Bert Muster", 250);
  }
  ledger::Statement& invoice(const std::string& number, const std::string& buyer, ledger::Amount euros) {
    return books.documents.emplace_back(ledger::Statement{{.number = number,
                                                           .sale = number.substr(0, number.rfind('-')),
                                                           .party = {.account = buyer},
                                                           .lines = {{.amount = euros * 100}}}});
  }
  ledger::Payment pay(std::size_t position, ledger::Amount euros) {
    return books.documents[position - 1].payments.emplace_back(
        ledger::Payment{.id = ++payments, .time = noon, .amount = euros * 100});
  }
  /// Each row is "amount,name,text".
  static std::vector<Line> lines(const Texts& rows) {
    std::string csv = "Date,Amount,Name,Reference\n";
    for (const std::string& row : rows) csv += "2026-12-01," + row + '\n';
    return read_statement_file(csv, {"EUR"}).lines;
  }
  Texts proposals(const std::vector<Line>& all) const {
    Texts texts;
    const auto matched = match_lines(all, books);
    for (const Proposal& one : matched.value()) {
      std::string& text = texts.emplace_back(words_for(one.status));
      if (one.reason != Reason::none) text.append(" ").append(words_for(one.reason));
      for (const Share& share : one.shares) text += ' ' + share.invoice;
    }
    return texts;
  }
  std::string proposal(const std::string& row) const { return proposals(lines({row})).at(0); }
  /// The status and unknown words of each line. The rows pay winter-0001, winter-0002 and winter-0003 in full, and
  /// each gets one of `cells`.
  Texts with_column(const std::string& header, const Texts& cells, const Texts& mappings = {}) const {
    const Texts rows{"1355,winter-0001,", "650,winter-0002,", "250,winter-0003,", "-9,Fee,"};
    std::string csv = "Date,Amount,Text," + header + '\n';
    for (std::size_t i = 0; i < cells.size(); ++i) csv += "2026-12-01," + rows.at(i) + cells[i] + '\n';
    const StatementFile file = read_statement_file(csv, {"EUR", mappings}, facts_of(books, noon));
    if (!file.problem.empty()) return {file.choices.empty() ? file.problem : "asks"};
    Texts texts;
    const auto matched = match_lines(file.lines, books);
    for (const Proposal& one : matched.value())
      texts.push_back(std::string(words_for(one.status)) + (one.line.unknown_words.empty() ? "" : " ") +
                      one.line.unknown_words);
    return texts;
  }

  LedgerView books;
  std::uint64_t payments = 0;
  WallTime noon = WallTime{} + std::chrono::hours(24 * parse_day("2026-12-01").value_or(0) + 12);
};

}  // namespace

TEST_CASE("bank: a CAMT statement gives the booked amounts that have moved") {
  CHECK(outline(sample("traps.xml")) ==
        "12-01 1355.00, 12-01 650.00, 12-01 250.00, 12-02 1985.00, 12-02 862.07, 12-02 -3200.00, 12-03 -650.00, 12-04 "
        "821.50, =0");
  CHECK(read_statement_file(sample("traps.xml")).lines.at(0).name == "Jörg Müßig");
  const std::string part = "<TxDtls><Amt Ccy='EUR'>3</Amt></TxDtls>";
  CHECK(outline(camt(0, 4, part + part)) == "12-01 5.00, =100");
}

TEST_CASE("bank: tabs after quoted cells are padding, unless they separate the cells") {
  CHECK(outline("Date,Amount,Text\n\"2026-12-01\"\t,\"5.00\"\t,\"Vase\"\t\n") == "12-01 5.00, ?");
  CHECK(outline("Date\tName\tAmount\n\"2026-12-01\"\t\t\"5.00\"\n") == "12-01 5.00, ?");
}

TEST_CASE("bank: overlapping statements list a transfer once, and identical transfers all count") {
  CHECK(outline(sample("overlap.zip")) == "12-07 40.00, 12-08 100.00, 12-08 100.00, 12-08 100.00, 12-09 -9.90, =0=0=0");
  CHECK(outline("<a>" + camt(0, 5) + camt(5, 10) + camt(5, 10) + "</a>") == "12-01 5.00, 12-01 5.00, =0=0=0");
}

TEST_CASE("bank: the key of a line stays the same, because ledgers have stored it") {
  CHECK(read_statement_file(sample("traps.xml")).lines.at(0).key == "6069758162815436455-1");
  CHECK(read_statement_file(sample("sparkasse.csv"), {.encoding = "windows-1252"}).lines.at(1).key ==
        "15320660856367020707-2");
}

TEST_CASE("bank: a credit that names only a settlement is not suggested for an invoice") {
  BankDesk desk;
  desk.invoice("winter-S0001", "Anna Probe", 650).document.kind = ledger::DocumentKind::settlement;
  CHECK(desk.proposal("650,Anna Probe,WINTER S0001") == "unmatched payout_returned winter-S0001");
  CHECK(desk.proposal("650,Anna Probe,winter-S0001 winter-0002") == "match winter-0002");
}

TEST_CASE("bank: a statement that is not Unicode is refused, unless its code page is named") {
  CHECK_THAT(outline(sample("sparkasse.csv")), Catch::Contains("is not UTF-8") && Catch::Contains("--encoding"));
  CHECK_THAT(outline(sample("sparkasse.csv"), {.encoding_input = unicode::EncodingInput::form}),
             Catch::Contains("import options") && !Catch::Contains("--"));
  const auto name_in = [](const std::string& declared, const std::string& name, const std::string& encoding = {}) {
    const StatementFile file =
        read_statement_file("<?xml version='1.0' encoding='" + declared + "'?>" +
                                camt_debit("<RltdPties><Cdtr><Nm>" + name + "</Nm></Cdtr></RltdPties>"),
                            {.encoding = encoding});
    return file.problem.empty() ? file.lines.at(0).name : file.problem;
  };
  CHECK(name_in("windows-1250", "Micha\xb3") == "Michał");
  CHECK(name_in("windows-1250", "Michał") == "Michał");
  CHECK(name_in("UTF-8", "Micha\xb3", "windows-1250") == "Michał");
  CHECK_THAT(name_in("UTF-8", "Micha\xb3"), Catch::Contains("is not UTF-8"));
}

TEST_CASE_METHOD(BankDesk, "bank: a line keeps its key if an earlier import has read it in the wrong code page") {
  const std::string twice = "2026-12-01,-5.00,Michał Wałęsik,Zaliczka\n";
  const std::string text = "Data operacji,Kwota,Name,Tytuł\n" + twice + twice + "2026-12-01,-5.00,Łucja Żak,Wazon\n";
  const Bytes legacy = unicode::converted(text, "UTF-8", "windows-1250").value();
  const bool was_booked = GENERATE(false, true);
  const std::vector<Line> garbled = read_statement_file(legacy, {.currency = "EUR", .encoding = "windows-1252"}).lines;
  REQUIRE(garbled.size() == 3);
  for (const std::size_t i : {0U, 1U}) {
    if (was_booked)
      books.known.push_back({.key = garbled[i].key, .date = noon});
    else
      books.lines.push_back({.key = garbled[i].key, .day = "2026-12-01"});
  }
  // Staff either name the code page or save the file as UTF-8.
  for (const Bytes& bytes : {legacy, text}) {
    const ReadOptions options{.currency = "EUR", .encoding = bytes == legacy ? "windows-1250" : ""};
    const std::vector<Line> fresh = read_statement_file(bytes, options).lines;
    const std::vector<Line> again = read_statement_file(bytes, options, facts_of(books, noon)).lines;
    REQUIRE(again.size() == 3);
    CHECK(fresh.at(0).key != garbled[0].key);
    CHECK(Texts{again[0].key, again[1].key, again[2].key} == Texts{garbled[0].key, garbled[1].key, fresh.at(2).key});
    CHECK_THAT(again[0].name + again[0].text + again[0].extra_text, Catch::Contains("Michał Wałęsik"));
  }
}

TEST_CASE_METHOD(BankDesk, "bank: a line keeps its key if an earlier import has trusted a wrong XML declaration") {
  const auto xml = [](const std::string& name) {
    return "<?xml version='1.0' encoding='ISO-8859-1'?>" +
           camt_debit("<RltdPties><Cdtr><Nm>" + name + "</Nm></Cdtr></RltdPties>");
  };
  books.lines.push_back({.key = read_statement_file(xml("JÃ¶rg")).lines.at(0).key, .day = "2026-12-01"});
  const Line line = read_statement_file(xml("Jörg"), {}, facts_of(books, noon)).lines.at(0);
  CHECK(line.name == "Jörg");
  CHECK(line.key == books.lines[0].key);
  CHECK(read_statement_file(xml("Jürg"), {}, facts_of(books, noon)).lines.at(0).key != books.lines[0].key);
}

TEST_CASE_METHOD(BankDesk, "bank: a name in plain capitals is the buyer's name") {
  invoice("winter-0004", "Michał Wałęsik", 70);
  invoice("winter-0005", "Søren Møller", 70);
  CHECK(proposal("70,MICHAL WALESIK,") == "suggestion name winter-0004");
  for (const std::string name : {"SOREN MOLLER", "SOEREN MOELLER"})
    CHECK(proposal("70," + name + ',') == "suggestion name winter-0005");
  CHECK(proposal("1355,JOERG MUESSIG,") == "suggestion name winter-0001");
  // Headers decide the keys, so they are not folded as names are.
  CHECK(letters_in("Tytuł") != letters_in("Tytul"));
}

TEST_CASE("bank: CSV files need no mapping") {
  CHECK(outline(sample("sparkasse.csv"), {.encoding = "windows-1252"}) ==
        "12-03 100.00, 12-03 100.00, 12-02 1355.00, 12-01 -12.90, ?");
  CHECK(outline(sample("deutsche-bank.csv"), {}) == "12-09 -821.50, 12-03 1355.00, 12-01 900.00, =0");
  CHECK(outline(sample("ing-nl.csv"), {}) == "12-04 -2100.00, 12-02 1355.00, 12-01 650.00, =0");
  CHECK(outline(sample("lloyds.csv"), {"GBP", {}, "dmy"}) == "12-04 -821.50, 12-02 650.00, 12-01 1355.00, =0");
  CHECK(outline(sample("wells-fargo.csv"), {"USD", {}, "mdy"}) == "12-04 -821.50, 12-02 1355.00, 12-01 1985.00, ?");
  for (const char* csv :
       {"Buchungstag;Umsatz;\n1.12.26;1.200,00;H\n2.12.26;5,50;S\n",
        "Date opération;Libellé;Débit euros;Crédit euros\n01 déc. 2026;a;;1 200,00\n02 déc. 2026;b;5,50;\n",
        "Date,Memo,Amount\n\"Dec 1, 2026\",a,\"$1,200.00\"\n\"Dec 2, 2026\",b,($5.50)\nTotal,,1194.50\n",
        "Nap\tKözlemény\tÖsszeg\n2026.12.01.\talma\t1'200.00\n2026.12.02.\tdió\t5.50-\n",
        "Amount,Completed Date,State\n1200,2026-12-01 09:30:00,COMPLETED\n7,,PENDING\n-5.5,2026-12-02T10:00Z,COMPLETED",
        "Date,Amount,Fee,X\n1.12.2026,1200,0,Posted\n2.12.2026,-5,0.50,Posted\n2.12.2026,7,0,Pending\n",
        "01-Dec-26,rent,,1200.00\n02-Dec-26,fee,-5.50,\n",
        ("Dato;Forklaring;Rentedato;Ut fra konto;Inn på konto\n"
         "01.12.2026;a;03.12.2026;;1200\n02.12.2026;b;03.12.2026;5.5;\n"),
        ("Direction,Created on,Source fee amount,Source amount (after fees)\n"
         "IN,2026-12-01,6.11,1200.0\nOUT,2026-12-02,0.00,5.5\n"),
        "Data di inizio,Data di completamento,Importo\n2026-11-29,2026-12-01,1200\n2026-11-29,2026-12-02,-5.50\n",
        "Valutadatum;Gebucht am;Betrag\n29.11.26;01.12.26;1200\n29.11.26;02.12.26;-5,50\n",
        "Date,Amount in cents\n2026-12-01,120000\n2026-12-02,-550\n",
        "Data;X;Importo\n1.12.26;CONTABILIZZATO;1200\n2.12.26;;-5,50\n2.12.26;NON CONTABILIZZATO;7\n"}) {
    CAPTURE(csv);
    CHECK(outline(csv) == "12-01 1200.00, 12-02 -5.50, ?");
  }
  CHECK(outline("2026-12-01,9.00,0.00,19.00\n2026-12-02,0.00,2.00,17.00\n") == "12-01 9.00, 12-02 -2.00, =0");
  CHECK(outline("Date,Amount,Balance\n2026-12-01,1,11\n2026-12-03,2,20\n") == "12-01 1.00, 12-03 2.00, =-700");
}

TEST_CASE("bank: staff can correct how a CSV file is read") {
  CHECK(outline("Date;Amount;Ours\n01/02/2026;9;1.500\n", {"EUR", {"ours=credit"}, "mdy", "point"}) == "01-02 1.50, ?");
  CHECK_THAT(outline("Date,Amount\n", {"EUR", {"3=text"}}), Catch::Contains("no column '3'"));
}

TEST_CASE("bank: a file that cannot be read completely is refused") {
  CHECK_THAT(outline(sample("lloyds.csv"), {.date_order = "dmy"}), Catch::Contains("names no currency"));
  CHECK_THAT(outline(sample("traps.xml").substr(0, 5000)), Catch::Contains("invalid XML"));
  CHECK_THAT(outline(sample("overlap.zip").substr(0, 900)), Catch::Contains("corrupt"));
  CHECK_THAT(outline("<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>"), Catch::Contains("invalid XML"));
  CHECK_THAT(outline("<html/>"), Catch::Contains("no CAMT.053"));
  CHECK_THAT(outline("Date,Amount\nMon 28 Dec 2026,5\n"), Catch::Contains("is not a date"));
  CHECK_THAT(outline("Date,Amount,Balance\n1.12.26,-9,20\n2.12.26,5,15\n"), Catch::Contains("signs may be reversed"));
  CHECK_THAT(outline(""), Catch::Contains("no column"));
  for (const std::string row : {"2026-02-30,1,a", "2026-12-01,1e3,a", "2026-12-01,1.005,a", "2026-12-01,12,50,a",
                                "2026-12-01", "2026-12-01,99999999999999999999,a"})
    CHECK_THAT(outline("Date,Amount,Text\n2026-12-01,1.00,a\n" + row), Catch::StartsWith("row 3: "));
  CHECK(read_statement_file("Date,Amount\n2026-12-01,\n,5\n", {.skip_bad_rows = true}).remarks ==
        Texts{"skipped 2 rows without a date or an amount, starting with row 2"});
  std::string large;
  for (std::size_t i = 0; i < kMaxFileLines + 100; ++i) large += "1\n";
  CHECK_THAT(outline(large), Catch::Contains("the limit is 50000"));
}

TEST_CASE_METHOD(BankDesk, "bank: a credit matches the invoices whose numbers and open amounts it has") {
  invoice("mid-winter-0001", "Dora", 1355);
  for (const std::string text : {"winter-0001", "Rechnung WINT ER-00 01", "WINTER0001 4000002", "Nr.winter.0001danke"})
    CHECK(proposal("1355,," + text) == "match winter-0001");
  CHECK(proposal("1355,,mid winter 0001") == "match mid-winter-0001");
  CHECK(proposal("900,,winter-0002 + winter-0003") == "match winter-0002 winter-0003");
  CHECK(proposal("-650,,winter-0002") == "debit");
  CHECK(proposal("650 USD,,winter-0002") == "unmatched other_currency winter-0002");
  CHECK(proposals(lines({"650,Anna Probe,", "650,,winter-0002", "650,,winter-0002"})) ==
        Texts{"suggestion already_paid winter-0002", "match winter-0002", "suggestion already_paid winter-0002"});
  CHECK(proposals(lines({"650,Anna Probe,", "650,Anna Probe,", "70,Anna Probe,"})) ==
        Texts{"suggestion name winter-0002", "suggestion already_paid winter-0002", "unmatched"});
}

TEST_CASE_METHOD(BankDesk, "bank: weaker evidence is only a suggestion") {
  for (const std::string text : {"winter-1", "winter-OOO1", "winter-000177"})
    CHECK(proposal("1355,," + text) == "suggestion similar_number winter-0001");
  CHECK(proposal("1340,,winter-0001") == "suggestion other_amount winter-0001");
  CHECK(proposal("100,MUESSIG JOERG,") == "suggestion name winter-0001");
  CHECK(proposal("250,Bert Muster,winter-0002") == "suggestion name winter-0003");
  CHECK(proposal("250,,") == "suggestion amount winter-0003");
  books.documents[1].credited = 650'00;
  invoice("winter-0005", "Anna Probe", 650);
  CHECK(proposal("650,,winter-0002") == "suggestion replaced winter-0005");
  invoice("win-ter-0003", "Dora", 250);
  for (const char* row : {"250,,winter 0003", "250,,"})
    CHECK(proposal(row) == "unmatched several_buyers winter-0003 win-ter-0003");
}

TEST_CASE_METHOD(BankDesk, "bank: a returned transfer is not booked") {
  CHECK(proposals(lines({"650,,winter-0002", "-650,,Rückbuchung winter-0002"}))[0] == "unmatched returned winter-0002");
  invoice("winter-0009", "Clara Beispiel", 900);
  const Texts all = proposals(read_statement_file(sample("traps.xml")).lines);
  CHECK(Texts{all[0], all[1], all[2], all[6], all[7]} == Texts{"match winter-0001", "unmatched returned winter-0002",
                                                               "match winter-0003", "debit returned winter-0002",
                                                               "unmatched returned"});
}

TEST_CASE_METHOD(BankDesk, "bank: a line of a closed period finds the payment that staff typed on the first open day") {
  pay(2, 325);
  books.documents[1].payments[0].time = noon + std::chrono::days(31);
  CHECK(proposal("325,,") == "suggestion amount winter-0002");
  books.closed = {.last_day = "2026-12-31", .first_open_day = "2027-01-01"};
  CHECK(proposal("325,,") == "recorded typed winter-0002");
}

TEST_CASE_METHOD(BankDesk, "bank: a typed payment is offered for one line only") {
  pay(2, 325);
  CHECK(proposals(lines({"325,,winter-0002", "325,,winter-0002"})) ==
        Texts{"recorded typed winter-0002", "match winter-0002"});
  CHECK(proposal("325,Anna Probe,") == "recorded typed winter-0002");
  CHECK(match_lines(lines({"325,,"}), books, {{1, {"winter-0002"}}})->at(0).reason == Reason::second_payment);
  pay(3, 250);
  CHECK(proposal("575,,winter-0002 winter-0003") == "recorded typed winter-0002 winter-0003");
}

TEST_CASE_METHOD(BankDesk, "bank: an imported line does not match again, in any format or after its reversal") {
  const std::vector<Line> first = lines({"325,,winter-0002"});
  const std::vector<Line> other = read_statement_file("2026-12-02;325,00;Winter 0002", {"EUR"}).lines;
  const ledger::Payment payment = pay(2, 325);
  books.known = {{first[0].key, first[0].source, noon, payment.id}};
  CHECK(proposals(first) == Texts{"imported winter-0002"});
  CHECK(proposals(other) == Texts{"recorded other_statement winter-0002"});
  books.documents[1].payments.push_back(ledger::reversal_of(payment, noon));
  CHECK(proposals(first) == Texts{"unmatched reversed"});
  CHECK(proposals(other) == Texts{"unmatched reversed winter-0002"});
}

TEST_CASE_METHOD(BankDesk, "bank: a credit that the bank has returned is booked again only if staff assign it") {
  const std::vector<Line> file = lines({"650,,winter-0002"});
  const ledger::Payment payment = pay(2, 650);
  books.known = {{file[0].key, file[0].source, noon, payment.id}};
  ledger::Payment& reversal = books.documents[1].payments.emplace_back(ledger::reversal_of(payment, noon));
  reversal.id = ++payments;
  CHECK(proposals(file) == Texts{"unmatched reversed"});
  books.lines.push_back({.id = 1, .state = ledger::BankLineState::reconciled, .transfers = {reversal.id}});
  CHECK(proposals(file) == Texts{"imported returned"});
  CHECK(batches_for(match_lines(file, books).value(), {.accept = {1}}).value().empty());
  const auto assigned = batches_for(match_lines(file, books, {{1, {"winter-0002"}}}).value());
  CHECK(assigned.value().at(0).command.lines.at(0).again);
}

TEST_CASE_METHOD(BankDesk, "bank: a transfer that staff gave to another invoice does not match in a second format") {
  books.known = {{"key", "CAMT", noon, pay(2, 250).id}};
  CHECK(proposal("250,,winter-0003") == "recorded other_statement winter-0002");
  CHECK(proposal("250,Bert Muster,winter-0003") == "match winter-0003");
  books.documents[1].payments[0].reference = ledger::kMatchedReference;
  CHECK(proposal("250,,winter-0003") == "match winter-0003");
}

TEST_CASE("bank: a file with several readings gets a question") {
  CHECK(outline("Date,Amount\n01/12/2026,5\n") == "asks 2026-12-01 2026-01-12");
  CHECK(outline("Value date,X,Amount\n2026-12-01,2026-12-02,5\n") == "asks 2026-12-01 2026-12-02");
  CHECK(outline("01-Dec-26,rent,,1200\n02-Dec-26,fee,5.50,\n") == "asks +1200.00 -1200.00");
  CHECK(outline("Date,X,Y\n2026-12-01,5.50,\n") == "asks +5.50 -5.50");
  CHECK(outline("Date,X\n2026-12-01,550\n") == "asks +550.00 +5.50");
  CHECK(outline("Date,Amount,Direction\n2026-12-01,5,Gasto\n2026-12-01,7,Renta\n") == "asks -5.00 +5.00");
  CHECK(outline("Date,Amount,Type\n2026-12-01,5,ACH Credit\n2026-12-01,7,ACH Debit\n") == "asks +7.00 -7.00");
  CHECK(outline("Date,Amount,X,Y\n2026-12-01,5.00,5.80,USD\n") == "asks USD EUR");
  CHECK_THAT(outline("Date,Amount,Balance\n2026-12-01,5,15\n2026-12-02,3,12\n"), Catch::Contains("are debits"));
}

TEST_CASE_METHOD(BankDesk, "bank: today's date and the invoices rule out readings") {
  books.documents[1].document.issued = noon;
  const HouseFacts house = facts_of(books, noon);
  CHECK(outline("Date,Amount\n12/11/2026,5\n", {}, house) == "11-12 5.00, ?");
  CHECK(outline("Date,Amount,X\n01/12/2026,5,\n,,winter-0002\n", {}, house) == "12-01 5.00, ?");
  CHECK(outline("Date,Amount,X\n26/12/01,5,winter-0002\n", {}, house) == "12-01 5.00, ?");
  CHECK(outline("2026-12-01,650,winter-0002\n", {}, house) == "12-01 650.00, ?");
  CHECK(outline("Date,Amount,X\n2026-12-01,65000,winter-0002\n", {}, house) == "asks +65000.00 +650.00");
  CHECK_THAT(outline("Date,Amount\n2026-12-01,$5\n", {}, house), Catch::Contains("names no currency"));
  books.documents[0].document.currency = Currency::parse("CHF").value();
  CHECK_THAT(outline("Date,Amount\n2026-12-01,5\n", {}, facts_of(books, noon)), Catch::Contains("names no currency"));
}

TEST_CASE_METHOD(BankDesk, "bank: a short year comes first only if that is plausible") {
  const HouseFacts house = facts_of(books, noon);
  CHECK(outline("Date,Amount\n26-11-28,5\n", {}, house) == "11-28 5.00, ?");
  CHECK(outline("Date,Amount\n26.11.18,5\n", {}, house) == "asks 2018-11-26 2026-11-18");
  CHECK(outline("Date,Amount\n21.03.18,5\n", {}, house) == "03-21 5.00, ?");
  CHECK(outline("Date,Amount\n05.01.27,5\n", {}, house) == "01-05 5.00, ?");
}

TEST_CASE("bank: a balance before each transfer does not reverse the signs") {
  CHECK(outline("2026-12-01,100.00,,50.00\n2026-12-02,150.00,20.00,\n2026-12-03,130.00,,7.00\n") ==
        "12-01 50.00, 12-02 -20.00, 12-03 7.00, ?");
  CHECK(outline("2026-12-03,130.00,7.00\n2026-12-02,150.00,-20.00\n2026-12-01,100.00,50.00\n") ==
        "12-03 7.00, 12-02 -20.00, 12-01 50.00, ?");
  CHECK(outline("Date,Balance before,Amount\n2026-12-01,100,50\n2026-12-01,150,20\n") == "12-01 50.00, 12-01 20.00, ?");
}

TEST_CASE("bank: a debit without a known mark is not read as a credit") {
  const char* unmarked = "Date,Amount,X\n2026-12-01,5,\n2026-12-02,7,CR\n";
  CHECK(outline(unmarked) == "asks +5.00 -5.00");
  CHECK(outline(unmarked, {"EUR", read_statement_file(unmarked).choices.at(1).columns}) ==
        "12-01 -5.00, 12-02 7.00, ?");
  CHECK_THAT(outline("Date,Amount\n2026-12-01,5\n2026-12-02,7 CR\n"), Catch::Contains("may be debits"));
  for (const char* csv :
       {"Date,Amount,X\n1.12.26,5,T\n1.12.26,7,J\n", "Date,Amount,Zu/Ab\n1.12.26,5,Zu\n1.12.26,7,Ab\n",
        "Date,Amount,X\n1.12.26,5,Zu\n1.12.26,7,Ab\n1.12.26,2,Zu\n1.12.26,9,Ab\n"})
    CHECK_THAT(outline(csv), Catch::StartsWith("asks"));
}

TEST_CASE("bank: balances and totals that look like transfers are not lines") {
  const std::string top = "Account,Date,Text,Amount\nMain,1.12.26,Opening balance,10\nMain,2.12.26,Vase,5\n";
  CHECK(outline(top + "Main,3.12.26,Turnover,5\nMain,3.12.26,Closing balance,15\n") == "12-02 5.00, =0");
  CHECK(outline(top) == "12-01 10.00, 12-02 5.00, ?");
}

TEST_CASE_METHOD(BankDesk, "bank: a file that hints at another currency does not get the house's") {
  const HouseFacts house = facts_of(books, noon);
  for (const char* csv : {"Data,Kwota (zł)\n2026-12-01,5.00\n", "date,amount_usd\n2026-12-01,5.00\n",
                          "Date,Amount\n2026-12-01,₹5.00\n", "Date,Amount,X\n2026-12-01,5.00,usd\n"})
    CHECK_THAT(outline(csv, {}, house), Catch::Contains("names no currency"));
  CHECK(outline("date,amount_eur,name\n2026-12-01,5.00,Bob\n", {}, house) == "12-01 5.00, ?");
}

TEST_CASE_METHOD(BankDesk, "bank: a refund in a payment's row prevents a match, and is not a balance") {
  CHECK(with_column("Amount Refunded", {"0.00", "100.00", ""}) ==
        Texts{"match", "suggestion Amount Refunded: 100.00", "match"});
  CHECK(with_column("Status,Disputed", {"Paid,false", "Paid,true", "Paid,", "Paid,"}) ==
        Texts{"match", "suggestion Disputed: true", "match", "debit"});
  CHECK(with_column("Amount Refunded", {"100.00"}, {"4=none"}) == Texts{"match"});
  CHECK(outline("Date,Amount,Refunded,Fee\n1.12.26,90.00,0.00,2.00\n1.12.26,50.00,50.00,1.00\n") ==
        "12-01 88.00, 12-01 49.00, ?");
}

TEST_CASE_METHOD(BankDesk, "bank: a second column of money is not ignored") {
  CHECK(with_column("Fees,Net", {"5.00,1350.00", "0.00,650.00"}) == Texts{"suggestion Fees: 5.00", "match"});
  CHECK(with_column("Fees", {"5.00"}, {"4=none"}) == Texts{"match"});
  CHECK(with_column("Fees,Balance", {"5.00,1355", "2.00,2005"}) == Texts{"match", "match"});
  CHECK(with_column("Refundable,Refund", {"1355.00,Not refunded"}) == Texts{"match"});
  CHECK(outline("Date,Currency,Amount,Amount Currency\n1.12.26,EUR,12.50,10.00\n", {"USD"}) == "asks EUR USD");
  CHECK(outline("Date,Amount,Amount2,Balance\n1.12.26,9.00,0,9\n2.12.26,0,2.00,7\n3.12.26,5.00,0,12\n") ==
        "12-01 9.00, 12-02 -2.00, 12-03 5.00, =0");
}

TEST_CASE("bank: a CAMT return needs no flag, and the balances decide the sign of a reversal") {
  const auto line_with = [](const std::string& marks, int closing) {
    std::string xml =
        camt(5, closing, "<TxDtls><RltdPties><Dbtr><Nm>Ann</Nm></Dbtr><Cdtr><Nm>Bo</Nm></Cdtr></RltdPties></TxDtls>");
    sheet::replace_all(xml, "CRDT</CdtDbtInd>", "DBIT</CdtDbtInd>" + marks);
    return read_statement_file(xml).lines.at(0);
  };
  CHECK_FALSE(line_with("", 0).is_return);
  for (const char* mark : {"<BkTxCd><Domn><Fmly><SubFmlyCd>UPCQ</SubFmlyCd></Fmly></Domn></BkTxCd>",
                           "<AddtlNtryInf>Unpaid cheque</AddtlNtryInf>"}) {
    CHECK(line_with(mark, 0).is_return);
    CHECK(line_with(mark, 0).name == "Bo");
  }
  const std::string flag = "<RvslInd>true</RvslInd>";
  CHECK(line_with(flag, 0).amount.minor == -500);
  CHECK(line_with(flag, 7).amount.minor == -500);
  CHECK(line_with(flag, 10).amount.minor == 500);
  CHECK(line_with(flag, 10).key == line_with(flag, 0).key);
}

TEST_CASE("bank: a CAMT bounce names the buyer, whether as its debtor or as its creditor") {
  const std::string buyer_first = "<RltdPties><Dbtr><Nm>Ann</Nm></Dbtr><Cdtr><Nm>House</Nm></Cdtr></RltdPties>";
  const std::string house_first = "<RltdPties><Dbtr><Nm>House</Nm></Dbtr><Cdtr><Nm>Ann</Nm></Cdtr></RltdPties>";
  for (const std::string& parties : {buyer_first, house_first})
    for (const char* mark : {"<RtrInf><Rsn><Cd>AM04</Cd></Rsn></RtrInf>",
                             "<BkTxCd><Domn><Fmly><SubFmlyCd>RRTN</SubFmlyCd></Fmly></Domn></BkTxCd>",
                             "<BkTxCd><Prtry><Cd>NRTI+109</Cd></Prtry></BkTxCd>"}) {
      const Line line = read_statement_file(camt_debit(parties + mark)).lines.at(0);
      CHECK(line.is_return);
      CHECK_THAT(line.name + line.extra_text, Catch::Contains("Ann"));
    }
  CHECK(read_statement_file(camt_debit(house_first)).lines.at(0).extra_text.empty());
}

TEST_CASE("bank: the wording of a bounce counts in the column of the name too") {
  for (const char* row : {"-9,Returned cheque,Ann", "-9,Ann,NSF cheque", "-9,Ann,Retourenbelastung"})
    CHECK(BankDesk::lines({row}).at(0).is_return);
  CHECK_FALSE(BankDesk::lines({"-9,Ann,Transfer"}).at(0).is_return);
}

TEST_CASE("bank: a debit is compared without its stated fee, and the balances include that fee") {
  const auto amount_in = [](const std::string& bytes) {
    const StatementFile file = read_statement_file(bytes, {"EUR"});
    CHECK(file.statements.at(0).difference() == 0);
    return file.lines.back().amount.minor;
  };
  const std::string table = "Date,Name,Amount,Fee,Balance\n2026-12-01,Ann,10.00,0.00,10.00\n2026-12-02,";
  CHECK(amount_in(table + "Bo,-4.80,-0.20,5.00\n") == -480);
  CHECK(amount_in(table + "Bo,4.80,0.20,14.60\n") == 460);
  CHECK(amount_in(table + "Returned item,-4.80,-0.20,5.00\n") == -500);

  const auto ordered = [](const std::string& amount) {
    return "<AmtDtls><InstdAmt><Amt Ccy='EUR'>" + amount + "</Amt></InstdAmt></AmtDtls>";
  };
  const std::string charge = "<Chrgs><Rcrd><Amt Ccy='EUR'>0.20</Amt></Rcrd></Chrgs>";
  CHECK(amount_in(camt_debit(ordered("4.80") + charge)) == -480);
  CHECK(amount_in(camt_debit(ordered("5.00") + charge)) == -500);
  CHECK(amount_in(camt_debit(ordered("4.80"))) == -500);
}

TEST_CASE_METHOD(BankDesk, "bank: a credit with a future date is not a match") {
  const char* csv = "Date,Amount,Text\n2026-12-01,650,winter-0002\n2026-12-02,250,winter-0003\n";
  CHECK(proposals(read_statement_file(csv, {}, facts_of(books, noon)).lines) ==
        Texts{"match winter-0002", "suggestion future_date winter-0003"});
}

TEST_CASE("bank: a row with an amount but no date stops the import until staff skip it") {
  const std::string top = "Date,Name,Text,Amount\n2026-12-01,Bank,Interest,12.40\n";
  for (const char* row :
       {",Hanna Horn,Proceeds,-1250.00", ",,winter-0003,250.00", ",,,12.40", "ditto,Hanna Horn,,-5.00",
        "Mon 28 Dec 2026,,,-5.00", ",Total Antiques,,-5.00", ",Hanna Horn,Total,-5.00", ",,Balance,-5.00",
        ",,Balance at end,-5.00", ",,Forward,-5.00", ",,Total 2026-0003,250.00", ",Ann,Brought forward,-5.00",
        ",,Processing fee,-5.00", ",,,-5.0.0"}) {
    CAPTURE(row);
    const StatementFile stopped = read_statement_file(top + row, {"EUR"});
    CHECK_THAT(stopped.problem, Catch::Contains("1 row with an amount but no date, starting with row 3"));
    CHECK(stopped.lines.empty());
    CHECK(outline(top + row, {.currency = "EUR", .skip_bad_rows = true}) == "12-01 12.40, ?");
  }
  for (const char* csv : {"Date,Amount\n,-5.00\n2026-12-01,1.00\n", ",-5.00\n2026-12-01,1.00\n",
                          "Date,Amount\nPending\n2026-12-02,1.00\nOlder\n2026-12-01,1.00\n,-5.00\n"})
    CHECK_THAT(outline(csv), Catch::Contains("no date"));
  const StatementFile batch = read_statement_file(top + ",Ann,,6.00\n,Bo,,6.40\n", {"EUR"});
  REQUIRE(batch.undated.size() == 2);
  CHECK(batch.undated[1].row == 4);
  CHECK(batch.undated[1].text == "Bo 6.40");
}

TEST_CASE("bank: labelled totals and pending rows need no date") {
  for (const char* row :
       {"Total for December,,,12.40", ",,Total credits,12.40 EUR", ",Summe Umsätze,,12.40", ",,Closing balance,12.40",
        ",,Brought forward,12.40", ",,Saldovortrag,12.40", ",,Totals (2 entries),12.40",
        ",,Totals at end of period,12.40", ",,Solde créditeur au 31/12/2026,12.40",
        ",,Saldo contabile finale in Euro,12.40", ",,Total movimientos,12.40", ",,#Saldo końcowe,12.40",
        "Number of transactions,,,1", "Account number,,,12345678", ",,Fee waived,0.00", "Pending,Ann,,-5.00",
        ",Ann,PENDING - card,-5.00", "Pending transactions\n,Ann,,-5.00\n,Bo,,7.00"})
    CHECK(outline(std::string("Date,Name,Text,Amount\n2026-12-01,Bank,Interest,12.40\n") + row) == "12-01 12.40, ?");
  CHECK(outline("Date,Amount,Status\n,-5.00,Reserved\n2026-12-01,1.00,Booked\n") == "12-01 1.00, ?");
}

TEST_CASE("bank: a debit with the opposite sign is reported") {
  const auto file = read_statement_file(
      "Date,Text,Debit,Credit\n2026-12-01,Lot,,650.00\n2026-12-01,Fee,9.00,\n2026-12-01,Fee,-9.00,\n", {"EUR"});
  CHECK_THAT(file.warnings.at(0), Catch::Contains("rows 3 and 4"));
}

TEST_CASE("bank: a status is found under a longer or unknown header") {
  CHECK(read_statement_file("Data,Importo,Stato operazione\n1.12.26,5,In corso\n", {"EUR"}).lines.at(0).unknown_words ==
        "Stato operazione: In corso");
  CHECK(outline("Date,Amount,X\n1.12.26,5,\n1.12.26,7,Declined\n") == "12-01 5.00, ?");
}

TEST_CASE("bank: a heading, a text or a third direction can mark a credit as not booked") {
  const auto doubts = [](const std::string& csv) {
    Texts words;
    for (const Line& line : read_statement_file(csv, {"EUR"}).lines) words.push_back(line.unknown_words);
    return words;
  };
  const std::string header = "Date,Text,Amount\n";
  const std::string row = "1.12.26,Vase,5\n";
  CHECK(doubts(header + "Pending items\n" + row + "Posted items\n" + row) == Texts{"Pending items", ""});
  CHECK(doubts(header + row + "Nicht gebuchte Posten\n" + row) == Texts{"", "Nicht gebuchte Posten"});
  CHECK(doubts("Offene Hilfe e.V.\n" + header + row + "Offene Umsätze\n" + row) == Texts{"", "Offene Umsätze"});
  CHECK(doubts("Pending items: 0\n" + header + row) == Texts{""});
  CHECK(doubts("Next week\n" + header + row + "Booked\n" + header + row) == Texts{"Next week", ""});
  CHECK(doubts("Pending items are not in this list\n" + header + row + "Page 2\n" + row) == Texts{"", ""});
  CHECK(doubts(header + "1.12.26,PENDING - winter-0001,5\n" + row) == Texts{"PENDING", ""});
  CHECK(doubts("Date,Status,Amount,Impact\n1.12.26,Completed,-2,Debit\n1.12.26,Completed,5,Memo\n") ==
        Texts{"", "Impact: Memo"});
  CHECK(doubts("Date,Amount,Direction\n1.12.26,2,IN\n1.12.26,5,OUT\n1.12.26,7,NEUTRAL\n") ==
        Texts{"", "", "Direction: NEUTRAL"});
}

TEST_CASE("bank: PayPal's memo rows are not lines, and do not disturb the running balance") {
  const std::string rows =
      "13.12.2026,Ann Abel,Completed,EUR,50.00,150.00,Credit\n"
      "14.12.2026,Frame Shop,Completed,EUR,-20.00,150.00,Memo\n"
      "14.12.2026,Frame Shop,Completed,EUR,-20.00,130.00,Debit\n"
      "15.12.2026,Bo Berg,Completed,EUR,70.00,130.00,Memo\n";
  const std::string header = "Date,Name,Status,Currency,Net,Balance,";
  for (const char* impact : {"Balance Impact\n", "Auswirkung auf Guthaben\n"}) {
    const std::string csv = std::string(header).append(impact).append(rows);
    CHECK(outline(csv) == "12-13 50.00, 12-14 -20.00, =0");
    CHECK(read_statement_file(csv, {}).remarks == Texts{"skipped 2 lines that the bank has not booked"});
  }
  CHECK(outline("Date,Amount,Text\n13.12.2026,5.00,Memo\n") == "12-13 5.00, ?");
}

TEST_CASE("bank: a second table is not read with the columns or the currency of the first") {
  const std::string table = "Date,Debit,Credit\n1.12.26,,5\n";
  CHECK(outline("Main,EUR\n" + table + "Savings,EUR\n" + table + "Date,Amount\n") == "12-01 5.00, 12-01 5.00, ?");
  for (const char* header : {"Date,Credit,Debit", "Date,Debit (USD),Credit (USD)"})
    CHECK_THAT(outline(table + header + "\n2.12.26,,7\n"), Catch::StartsWith("row 3 starts a table"));
  CHECK_THAT(outline(table + "Savings,USD\n" + table), Catch::Contains("different currencies"));
  CHECK_THAT(read_statement_file("Date,Amount\n1.12.26,9\n" + table, {"EUR"}).warnings.at(0),
             Catch::Contains("skipped the table that starts in row 1"));
  CHECK(read_statement_file("Type,ALL\n" + table + "Type,ALL\n" + table, {"EUR"}).lines.at(0).amount.currency ==
        Currency());
}

TEST_CASE("bank: unsigned amounts under an unknown header may be debits") {
  const auto doubt = [](const std::string& file) {
    return read_statement_file(file, {"EUR"}).lines.at(0).unknown_words;
  };
  CHECK(doubt("Date,Izmaksa,Name\n2025-12-01,5.00,Ann\n") == "Izmaksa");
  CHECK(doubt("Date,Amount,Name\n2025-12-01,5.00,Ann\n").empty());
  CHECK(doubt("Date,Izmaksa,Name\n2025-12-01,5.00,Ann\n2025-12-02,-3.00,Bo\n").empty());
}

TEST_CASE_METHOD(BankDesk, "bank: unsigned amounts beside unknown words do not match") {
  CHECK(with_column("Type", {"Příjem", "Výdaj"}) == Texts{"asks"});
  CHECK(with_column("Směr", {"Příchozí platba", "Odchozí platba", "Příchozí platba"}) == Texts{"asks"});
  CHECK(with_column("Type", {"Výdaj"}) == Texts{"suggestion Type: Výdaj"});
  CHECK(with_column("Type", {"Transfer in", "Transfer out"}) == Texts{"match", "suggestion Type: Transfer out"});
  CHECK(with_column("Type", {"Deposit", "Transfer", "Card"}) ==
        Texts{"match", "suggestion Type: Transfer", "suggestion Type: Card"});
  CHECK(with_column("Type", {"Příjem", ""}) == Texts{"suggestion Type: Příjem", "suggestion Type: -"});
  CHECK(with_column("X", {"1", "2", "1"}) == Texts{"suggestion X: 1", "suggestion X: 2", "suggestion X: 1"});
  CHECK(with_column("Details", {"Direct debit", "Thank you"}) == Texts{"suggestion Details: Direct debit", "match"});
  CHECK(with_column("Direction", {"C", "A"}) == Texts{"asks"});
  CHECK(with_column("Direction", {"D", "W"}) == Texts{"debit", "suggestion Direction: W"});
}

TEST_CASE_METHOD(BankDesk, "bank: an answer about the signs explains no other words") {
  CHECK(with_column("X", {"Příjem", "Výdaj"}, {"4=sign:vydaj"}) == Texts{"match", "debit"});
  CHECK(with_column("X", {"Deposit", "Direct debit", "Card"}, {"4=sign:direct-debit"}) ==
        Texts{"match", "debit", "suggestion X: Card"});
  CHECK(with_column("Type", {"Dar", "Aukce"}, {"4=sign:+"}) == Texts{"match", "match"});
  const char* statuses = "Date,Amount,X\n2026-12-01,5,Kész\n2026-12-01,7,Függő\n";
  const ReadOptions all_credits{"EUR", read_statement_file(statuses).choices.at(0).columns};
  CHECK(outline(statuses, all_credits) == "12-01 5.00, 12-01 7.00, ?");
  CHECK(read_statement_file(statuses, all_credits).lines.at(1).unknown_words == "X: Függő");
}

TEST_CASE_METHOD(BankDesk, "bank: a word that may be a status does not match") {
  CHECK(with_column("Helyzet", {"Kész", "Függő", "", "Kész"}) ==
        Texts{"suggestion Helyzet: Kész", "suggestion Helyzet: Függő", "match", "debit"});
  CHECK(with_column("Holat", {"Rad etildi (051)", "Bajarildi"}) ==
        Texts{"suggestion Holat: Rad etildi (051)", "suggestion Holat: Bajarildi"});
  CHECK(with_column("Holat", {"Rad etildi 31.12.2026"}) == Texts{"suggestion Holat: Rad etildi 31.12.2026"});
  CHECK(with_column("Status text", {"Held"}) == Texts{"suggestion Status text: Held"});
  CHECK(with_column("Result code", {"P"}) == Texts{"suggestion Result code: P"});
  CHECK(with_column("Type", {"Vklad", "Cancelled", "Vklad", "Poplatek"}) ==
        Texts{"match", "suggestion Type: Cancelled", "match", "debit"});
  CHECK(with_column("X,Y", {"Kész,Bonn"}, {"X=none", "Y=none"}) == Texts{"match"});
}

TEST_CASE_METHOD(BankDesk, "bank: explained columns leave matches alone") {
  const Texts both{"match", "match"};
  CHECK(with_column("Type", {"SEPA-Überweisung", "Faster payment"}) == both);
  CHECK(with_column("X", {"Incoming transfer", "Deposit"}) == both);
  CHECK(with_column("City", {"Bonn", "Köln"}) == both);
  CHECK(with_column("X", {"Gallery", "A Probe"}) == both);
  CHECK(with_column("X", {"Thanks", "winter 2"}) == both);
  CHECK(with_column("X", {"*", "*"}) == both);
  CHECK(with_column("Transaction type", {"OV", "ID", "OV", "GT"}) == Texts{"match", "match", "match", "debit"});
  CHECK(with_column("X,Status", {"OV,Booked", "ID,Booked", "OV,Booked", "GT,Booked"}).at(1) == "match");
  for (const char* name : {"sparkasse.csv", "deutsche-bank.csv", "ing-nl.csv", "lloyds.csv"})
    for (const Line& line : read_statement_file(sample(name), {"EUR", {}, "dmy", {}, "windows-1252"}).lines)
      CHECK(line.unknown_words.empty());
}

TEST_CASE("bank: a running balance explains the word that all credits have") {
  const auto last_words = [](const std::string& row) {
    const std::string top = "Date,Amount,Balance,X\n2026-12-01,-5,15,Kész\n2026-12-02,7,22,Kész\n2026-12-03,";
    return read_statement_file(top + row, {"EUR"}).lines.at(2).unknown_words;
  };
  CHECK(last_words("3,25,Kész").empty());
  for (const char* row : {"3,,Függő", "3,22,Függő", "3,25,Függő"}) CHECK(last_words(row) == "X: Függő");
}

TEST_CASE_METHOD(BankDesk, "bank: an unknown word hides no other doubt") {
  const auto group = [this](const std::string& rows) {
    const StatementFile file = read_statement_file("Date,Status,Amount,Name,Text\n1.12.26,Held," + rows, {"EUR"});
    return std::string(group_of(match_lines(file.lines, books)->at(0)));
  };
  CHECK(group("650,,winter-0002") == "unknown_word");
  CHECK(group("650,Anna Probe,") == "unknown_word");
  CHECK(group("650,,") == "amount");
  CHECK(group("650,,winter-0002\n1.12.26,,-650,,winter-0002") == "debited");
}

TEST_CASE("bank: a house without documents has the currency of its settings") {
  const LedgerView books{.usual_currency = Currency::parse("CHF").value()};
  CHECK(facts_of(books, {}).currency == books.usual_currency);
}

TEST_CASE("bank: an amount has the currency in which it was booked") {
  const auto amounts = [](const char* csv) {
    Texts all;
    for (const Line& line : read_statement_file(csv).lines) all.push_back(format(line.amount));
    return all;
  };
  CHECK(amounts("Date,CAD$,USD$\n2026-12-01,5.00,\n2026-12-01,,7.00\n") == Texts{"5.00 CAD", "7.00 USD"});
  CHECK(amounts("Datum;Originalbetrag;Originalwährung;Betrag;X\n1.12.26;6,00;USD;5,00;EUR\n") == Texts{"5.00 EUR"});
}

TEST_CASE_METHOD(BankDesk, "bank: unused text is searched, and changes neither key nor source") {
  CHECK(proposals(lines({"650,,", ",Anna Probe,winter-0002"})) == Texts{"suggestion amount winter-0002"});
  const std::string top = "Date,Amount,Text,X\n2026-12-01,650,Transfer win,";
  const Line plain = read_statement_file(top, {"EUR"}).lines.at(0);
  for (const char* rest : {"winter-0002", "SEPA\n,,ter-0002,", "\n2026-12-01,,,winter-0002"}) {
    const std::vector<Line> read = read_statement_file(top + rest, {"EUR"}).lines;
    CHECK(proposals(read) == Texts{"match winter-0002"});
    CHECK(Texts{read.at(0).key, read.at(0).source} == Texts{plain.key, plain.source});
  }
  CHECK(proposals(read_statement_file(top + "\nPending,650,,\n,,winter-0002,", {"EUR"}).lines) ==
        Texts{"suggestion amount winter-0002"});
}

TEST_CASE("bank: a workbook is read with its dates and numbers") {
  const std::string path =
      std::filesystem::temp_directory_path() / ("gavel-bank-" + std::to_string(::getpid()) + ".xlsx");
  const sheet::Table table{
      "Account", {{1, {{"Date"}, {"Amount"}}}, {2, {{"2026-12-01"}, {"-1200.5", true}}}}, {sheet::ColumnType::date}};
  REQUIRE(sheet::write_xlsx(table, path));
  CHECK(outline(sheet::read_file(path, kMaxFileBytes).value()) == "12-01 -1200.50, ?");
  CHECK(outline(sample("signs-in-formats.ods")) == "12-01 9.00, 12-01 -5.00, ?");
  std::filesystem::remove(path);
}

TEST_CASE("bank: a credit that is struck through needs confirmation") {
  const auto file = read_statement_file(sample("struck-row.ods"), {"EUR"});
  CHECK(file.lines.at(0).unknown_words.empty());
  CHECK(file.lines.at(1).unknown_words == "struck through");
  CHECK(file.lines.at(1).new_words.empty());
}

TEST_CASE("bank: a refusal names the format or the first fault") {
  CHECK_THAT(outline("<Document><BkToCstmrDbtCdtNtfctn/></Document>"), Catch::Contains("CAMT.054"));
  CHECK_THAT(outline(":20:A\r\n:25:1/2\r\n"), Catch::Contains("MT940"));
  for (const char* ofx : {"OFXHEADER:100\n", "<?xml version='1.0'?><OFX></OFX>"})
    CHECK_THAT(outline(ofx), Catch::Contains("read OFX"));
  const std::string document = "<Document>" + camt(0, 5) + "</Document>";
  CHECK_THAT(outline(document + document), Catch::Contains("several XML documents"));
  std::string many;
  for (int i = 0; i < 9; ++i) many += camt(0, 5);
  CHECK_THAT(outline("<a><Stmt><Ntry/></Stmt>" + many + "</a>"), Catch::StartsWith("entry 1"));
}

TEST_CASE("bank: a missing day or page is reported, and every page counts") {
  const auto warnings = [](const std::string& xml) { return read_statement_file("<a>" + xml + "</a>").warnings; };
  const auto page = [](int number, const std::string& is_last) {
    std::string xml = camt(5 * number, 5 * number + 5);
    sheet::replace_all(xml, number == 1 ? "CLBD" : "PRCD", "ITBD");
    return xml.insert(
        6, "<StmtPgntn><PgNb>" + std::to_string(number) + "</PgNb><LastPgInd>" + is_last + "</LastPgInd></StmtPgntn>");
  };
  CHECK_THAT(warnings(camt(0, 5) + camt(10, 15)).at(0), Catch::Contains("gap"));
  CHECK(warnings(camt(5, 10) + camt(0, 5)).empty());
  CHECK(read_statement_file(sample("overlap.zip")).warnings.empty());
  CHECK_THAT(warnings(page(1, "false")).at(0), Catch::StartsWith("page 2"));
  CHECK_THAT(warnings(page(2, "true")).at(0), Catch::StartsWith("page 1"));
  const std::string shuffled = page(2, "true") + page(1, "false") + page(2, "true");
  CHECK(warnings(shuffled).empty());
  CHECK(outline("<a>" + shuffled + "</a>") == "12-01 5.00, 12-01 5.00, =0=0=0");
}

TEST_CASE_METHOD(BankDesk, "bank: a transfer that was imported with another date is not booked again") {
  const std::uint64_t payment = pay(2, 325).id;
  const auto imported_on = [&](const std::string& date) {
    const Line line =
        read_statement_file("Date,Amount,Name,Reference\n" + date + ",325,,winter-0002", {"EUR"}).lines.at(0);
    books.known = {{line.key, line.source, WallTime{} + std::chrono::hours(24 * line.day + 12), payment}};
    return line;
  };
  const auto in_period = [this](const std::string& row) {
    return proposals(
               read_statement_file("Date,Amount,Name,Reference\n2026-11-20,-9,,Fee\n2026-12-01," + row, {"EUR"}).lines)
        .at(1);
  };
  for (const char* date : {"2026-11-27", "2026-01-12"}) {
    const Line earlier = imported_on(date);
    for (const char* row : {"325,,winter-0002", "325,Anna Probe,", "325,,"})
      CHECK(in_period(row) == "recorded other_statement winter-0002");
    CHECK(proposals({lines({"325,,winter-0002"})[0], earlier})[0] == "match winter-0002");
  }
  imported_on("2026-11-26");
  CHECK(in_period("325,,winter-0002") == "match winter-0002");
}

TEST_CASE_METHOD(BankDesk, "bank: equal instalments on consecutive statements both count") {
  books.known = {{"first", lines({"325,,winter-0002"})[0].source, noon + std::chrono::hours(-24), pay(2, 325).id}};
  CHECK(proposal("325,,winter-0002") == "match winter-0002");
  books.known[0].source = "another format";
  CHECK(proposal("325,,winter-0002") == "recorded other_statement winter-0002");
}

TEST_CASE_METHOD(BankDesk, "bank: staff assign an excess that names several buyers") {
  for (const char* row : {"900,,winter-0002 Bert Muster vase", "950,,winter-0002 winter-0003"})
    CHECK(proposal(row) == "unmatched several_buyers winter-0002 winter-0003");
  invoice("spring-0001", "namesake", 70).document.party.name = "Anna Probe";
  CHECK(proposal("900,Anna Probe,winter-0002") == "suggestion other_amount winter-0002");
  CHECK(proposal("600,Bert Muster,winter-0002") == "suggestion other_amount winter-0002");
}

TEST_CASE_METHOD(BankDesk, "bank: a date in the text names no invoice") {
  invoice("may-0027", "Dora", 70);
  for (const std::string date : {"14MAY27", "14 MAY 27", "4-May-27"}) {
    CHECK(proposal("650,,winter-0002 " + date) == "match winter-0002");
    CHECK(proposal("4,,Interest to " + date) == "unmatched");
    CHECK(proposals(lines({"70,,may-0027", "-9,,Card " + date})) == Texts{"match may-0027", "debit"});
  }
  CHECK(proposal("70,,paddle 14 may 27") == "suggestion amount may-0027");
  CHECK(proposal("60,,paddle 114 may 27") == "suggestion similar_number may-0027");
  invoice("may-0031", "Emil", 80);
  CHECK(proposal("60,,paddle 14 may 31") == "suggestion similar_number may-0031");
  CHECK(proposal("70,,14MAY0027") == "match may-0027");
}

TEST_CASE_METHOD(BankDesk, "bank: a date up to a week ahead does not decide the date order") {
  const HouseFacts house = facts_of(books, noon);
  CHECK(outline("Date,Amount\n08/12/2026,5\n", {}, house) == "asks 2026-12-08 2026-08-12");
  CHECK(outline("Date,Amount\n09/12/2026,5\n", {}, house) == "09-12 5.00, ?");
  CHECK(outline("Value date,X,Amount\n2026-12-02,2026-12-01,5\n", {}, house) == "12-01 5.00, ?");
}

TEST_CASE_METHOD(BankDesk, "bank: contrary evidence turns a match into a suggestion") {
  const char* statuses = "Date,Amount,Text,Status\n2026-12-01,650,winter-0002,Held\n2026-12-01,250,winter-0003,\n";
  CHECK(proposals(read_statement_file(statuses, {"EUR"}).lines) ==
        Texts{"suggestion unknown_word winter-0002", "match winter-0003"});
  CHECK(proposals(lines({"650,,winter-0002", "-655,,winter-0002"})) ==
        Texts{"suggestion debited winter-0002", "debit takes_back winter-0002"});
  CHECK(proposals(lines({"650,,winter-0002", "-650,,Returned item"}))[0] == "suggestion debited winter-0002");
  const ledger::Payment payment = pay(2, 650);
  CHECK(proposal("-650,,winter-0002") == "debit takes_back winter-0002");
  CHECK(proposal("-650,,Returned item") == "debit returned winter-0002");
  books.documents[1].payments.push_back(ledger::reversal_of(payment, noon));
  CHECK(proposal("650,,winter-0002") == "suggestion equal_reversed winter-0002");
}

TEST_CASE_METHOD(BankDesk, "bank: a bounce that is paired with its own credit leaves equal payments alone") {
  invoice("winter-0004", "Cy Cole", 650);
  CHECK(proposals(lines({"650,Anna Probe,winter-0002", "650,Cy Cole,winter-0004", "-650,Anna Probe,NSF"})) ==
        Texts{"unmatched returned winter-0002", "match winter-0004", "debit returned"});
}

TEST_CASE_METHOD(BankDesk, "bank: an older bounce that staff have reversed cannot take back a new payment") {
  std::vector<Line> file = lines({"650,,winter-0002", GENERATE("-650,,Returned item", "-655,,Cheque winter-0002")});
  const ledger::Payment payment = pay(2, 650);
  books.documents[1].payments.push_back(ledger::reversal_of(payment, noon));
  CHECK(proposals(file)[0] == "suggestion debited winter-0002");
  file[0].day += 10;
  CHECK(proposals(file)[0] == "suggestion equal_reversed winter-0002");
}

TEST_CASE("bank: a running balance rules out a column of currencies only if money stays across their change") {
  const auto amounts = [](const std::string& header, Texts rows, bool is_newest_first) {
    if (is_newest_first) std::ranges::reverse(rows);
    std::string csv = header + '\n';
    for (const std::string& row : rows) csv += "2026-12-01," + row + '\n';
    const StatementFile file = read_statement_file(csv, {"EUR"});
    std::set<std::string> all;
    for (const Line& line : file.lines) all.insert(format(line.amount));
    return file.choices.empty() ? Texts(all.begin(), all.end()) : Texts{"asks"};
  };
  const bool order = GENERATE(false, true);
  const Texts converted{"USD,12.00,12.00,9.00", "USD,-12.00,0.00,8.00", "EUR,10.00,10.00,", "EUR,5.00,15.00,"};
  const Texts in_euros{"-12.00 EUR", "10.00 EUR", "12.00 EUR", "5.00 EUR"};
  CHECK(amounts("Date,Currency,Amount,Balance,X", converted, order) ==
        Texts{"-12.00 USD", "10.00 EUR", "12.00 USD", "5.00 EUR"});
  CHECK(amounts("Date,Y,Amount,Balance,X", converted, order) == Texts{"asks"});
  CHECK(amounts("Date,Original currency,Amount,Balance,Original amount", converted, order) == in_euros);
  const Texts carried{"USD,12.00,13.00", "USD,-12.00,1.00", "EUR,10.00,11.00", "EUR,5.00,16.00"};
  CHECK(amounts("Date,Currency,Amount,Balance", carried, order) == in_euros);
}

TEST_CASE_METHOD(BankDesk, "bank: one buyer's money is not offered for another") {
  invoice("winter-0004", "Dora Test", 650);
  for (const std::string payer : {"Dora Test", "TEST D"})
    CHECK(proposals(lines({"650," + payer + ",winter-0002", "650,,winter-0002"})) ==
          Texts{"suggestion other_payer winter-0004", "match winter-0002"});
  CHECK(proposal("650,Bert Muster,winter-0002") == "match winter-0002");
  pay(4, 650);
  CHECK(proposal("250,Dora Test,") == "unmatched");
  pay(3, 100);
  CHECK(proposal("100,Dora Test,") == "unmatched");
  invoice("winter-0005", "namesake", 650).document.party.name = "Anna Probe";
  CHECK(proposal("650,Anna Probe,") == "unmatched several_buyers winter-0002 winter-0005");
}

TEST_CASE_METHOD(BankDesk, "bank: only suggestions without any doubt are confirmed together") {
  const auto group = [this](const Texts& rows) {
    return std::string(group_of(match_lines(lines(rows), books)->at(0)));
  };
  CHECK(group({"650,Anna Probe,"}) == "name_and_amount");
  CHECK(group({"650,Anna Probe,winter 2"}) == "name_and_amount");
  CHECK(group({"600,Anna Probe,"}) == "name");
  CHECK(group({"650,A Probe,"}) == "amount");
  CHECK(group({"650,Anna Probe,", "-650,,winter-0002"}) == "debited");
}

TEST_CASE_METHOD(BankDesk, "bank: a payout's reference marks the payout or its return") {
  ledger::Statement& settlement = invoice("winter-S0001", "Anna Probe", 650);
  settlement.document.kind = ledger::DocumentKind::settlement;
  settlement.payments.push_back({.amount = 650'00, .reference = "PAY1-1796000000000-1"});
  CHECK(proposal("-650,,PAY1-1796000000000-1") == "debit payout winter-S0001");
  CHECK(proposal("650,Anna Probe,Closed PAY1-179600 0000000-1") == "unmatched payout_returned winter-S0001");
  CHECK(proposal("650,Anna Probe,PAY1-1796000000000-12") == "unmatched payout_returned");
}

}  // namespace gavel::bank
