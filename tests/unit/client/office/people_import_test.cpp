// Importing people from spreadsheets, and finding duplicates.
#include <catch2/catch.hpp>

#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_import.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/office/people/tax_warnings.hpp"
#include "common/text/house/person_details.hpp"
#include "common/unicode/country.hpp"

namespace gavel::office {
namespace {

using People = std::vector<people::Person>;

PeoplePlan plan_for(const std::string& csv, const People& present = {},
                    const std::vector<sale::BidderEntry>* bidders = nullptr) {
  auto plan = compare_people({csv}, present, bidders);
  INFO((plan ? "" : plan.error().message));
  REQUIRE(plan);
  return *std::move(plan);
}

People stored_from(const PeoplePlan& plan) {
  People stored;
  for (const PersonLine& line : plan.lines)
    stored.push_back({.id = stored.size() + 1, .details = line.put.details, .staff = line.put.staff});
  return stored;
}

TEST_CASE("a German list of people is read with its title line, split names and country names") {
  const auto plan = plan_for(
      "Einlieferer 2026\n"
      "Kundennr.;Vorname;Name;Straße;PLZ;Ort;Land;USt-IdNr.;Sprache\n"
      "7;Jürgen;Weiß;Hauptstr. 1;01067;Dresden;Deutschland;DE123456789;Deutsch\n");
  REQUIRE(plan.can_be_imported());
  CHECK(plan.lines.at(0).put.details == people::Details{.name = "Jürgen Weiß",
                                                        .billing = {"Hauptstr. 1", "01067", "Dresden", "", "DE"},
                                                        .vat_number = "DE123456789",
                                                        .language = "de"});
  CHECK(plan.lines.at(0).put.staff.reference == "7");
}

TEST_CASE("two rows with one name are two people, and importing them again changes nothing") {
  const std::string csv = "Name,Phone\nJohn Smith,\nJohn Smith,\nJohn Smith,020 7946 0001\n";
  const auto first = plan_for(csv);
  CHECK(first.count(Finding::added) == 3);
  CHECK(first.lines.at(1).words.text() == "may duplicate line 2: same name");
  CHECK(plan_for(csv, stored_from(first)).count(Finding::same) == 3);
}

TEST_CASE("a row changes only the fields that it fills, and a shared address does not overwrite a spouse") {
  const People stored = stored_from(plan_for("Name,Email,Phone,City\nAnn Lee,lee@example.org,1234567,Leeds\n"));
  const auto plan =
      plan_for("Name,Email,Phone,City\n\"LEE, Ann\",lee@example.org,,-\nBob Lee,lee@example.org,,\n", stored);
  CHECK(plan.lines.at(0).put.id == 1);
  CHECK(plan.lines.at(0).words.text() == "name, billing_city");
  CHECK(plan.lines.at(0).put.details.phone == "1234567");
  CHECK(plan.lines.at(1).finding == Finding::added);
  CHECK(plan.lines.at(1).words.text() == "may duplicate person 1: same e-mail address");
}

TEST_CASE("a name in plain capitals is a duplicate, but does not choose a consignor") {
  const People stored = stored_from(plan_for("Name,Email\nMichał Wałęsik,mw@example.org\n"));
  CHECK(plan_for("Name,City\nMICHAL WALESIK,Lodz\n", stored).lines.at(0).put.id ==
        plan_for("Name,City\nMichał Wałęsik,Lodz\n", stored).lines.at(0).put.id);
  CHECK(plan_for("Name,Email\nMICHAL WALESIK,mw@example.org\n", stored).lines.at(0).put.id == 1);
  CHECK(plan_for("Name,Email\nJan Müller,jm@example.org\nJAN MUELLER,jm@example.org\n").count(Finding::added) == 1);
  const People both{stored[0], {.id = 2, .details = {.name = "MICHAL WALESIK"}}};
  CHECK(likely_duplicates(both).size() == 1);
  CHECK(ConsignorIndex(stored).find("MICHAL WALESIK").empty());
}

TEST_CASE("a heading does not become a person, and a name that may be one gets a remark") {
  const auto plan = plan_for("Name,Phone\nTable 1,\nAnn Guest,\nGold Sponsors,\nTable 2,020 7946 0001\n");
  CHECK(plan.count(Finding::added) == 2);
  CHECK_THAT(plan.remarks.back().text(), Catch::Contains("1 new name without other details, starting with line 3"));
}

TEST_CASE("a total or a separator does not become a person, but a company named Total does") {
  const auto plan = plan_for("Name,Paddle\n李明,\n```,\nTotal,101\n");
  CHECK(plan.lines.size() == 1);
  CHECK(plan.remarks.back().text() == "line 4 is a total or a separator, and is skipped");
  CHECK(plan_for("Company,City\nTotal,\nTotal,Paris\n").count(Finding::added) == 2);
}

TEST_CASE("decomposed accents and floating-point numbers change no person, and lost digits are refused") {
  const People stored = stored_from(plan_for("Name,Ref,Zip\nZoé,1001,75001\n"));
  CHECK(plan_for("Name,Ref,Zip\nZoe\u0301,1001.0,75001.0\n", stored).count(Finding::same) == 1);
  CHECK_THAT(plan_for("Name,Phone\nAnn,4.94511E+10\n").lines.at(0).words.text(), Catch::Contains("lost digits"));
}

TEST_CASE("each invalid row of people says what is wrong") {
  const std::vector<sale::BidderEntry> bidders{{1, "dora", 0, {}}};
  const auto [row, problem] = GENERATE(table<std::string, std::string>({{"Bob,not an address,,,", "invalid email"},
                                                                        {"Bob,,Atlantis,,", "invalid billing_country"},
                                                                        {"Bob,,,12A,", "invalid paddle"},
                                                                        {"Bob,,,1,", "belongs to dora"},
                                                                        {"Bob,,,5,", "line 2 has the same paddle"},
                                                                        {"Bob,,,,K1", "line 2 has the same reference"},
                                                                        {",bob@example.org,,,", "needs a name"}}));
  const auto plan = plan_for("Name,Email,Country,Paddle,Ref\nAnn,,,5,K1\n" + row + "\n", {}, &bidders);
  CHECK_FALSE(plan.can_be_imported());
  CHECK_THAT(plan.lines.at(1).words.text(), Catch::Contains(problem));
}

TEST_CASE("unknown and rival columns of people raise a question that a mapping settles") {
  CHECK(plan_for("Who,Email\nAnn,a@example.org\n").questions.at(0).kind == OpenQuestion::Kind::no_name);
  CatalogueFile file{"Who,Ref,Customer No\nAnn,1,2\n"};
  file.choices.push_back(parse_column_choice("Who=name", person_vocabulary()).value());
  CHECK(compare_people(file, {}, nullptr).value().questions.at(0).kind == OpenQuestion::Kind::rival_column);
  file.choices.push_back({"Ref"});
  CHECK(compare_people(file, {}, nullptr).value().lines.at(0).put.staff.reference == "2");
}

/// The filled fields of each person. Importing the file a second time must change nothing.
std::string people_in(const std::string& csv) {
  CAPTURE(csv);
  const PeoplePlan plan = plan_for(csv);
  if (plan.needs_answers()) return plan.questions.front().problem.text() + "; " + plan.questions.front().remedy;
  std::string all;
  for (const PersonLine& line : plan.lines) {
    if (line.finding == Finding::bad) return line.words.text();
    all += all.empty() ? "" : " // ";
    for (const people::DetailField& field : people::kDetailFields)
      if (!field.of(line.put.details).empty()) all += field.of(line.put.details) + '|';
    all += line.put.staff.reference + line.put.staff.notes;
  }
  CHECK(plan_for(csv, stored_from(plan)).count(Finding::same) == plan.lines.size());
  return all;
}

TEST_CASE("a Google export keeps its further contacts in the notes") {
  CHECK(people_in("First Name,Middle Name,Last Name,Organization Name,Organization Title,E-mail 1 - Label,E-mail 1 - "
                  "Value,Phone 1 - Label,Phone 1 - Value,Phone 2 - Value,Address 1 - Formatted,Address 1 - "
                  "Street,Address 1 - City,Address 1 - Postal Code,Address 1 - Country\n"
                  "Piet,van,Dam,Dam BV,Owner,* Home,p@example.org ::: q@example.org,Mobile,555-0101,555-0102,\"Dijk "
                  "4\n2611 AA Delft\nNL\",Dijk 4,Delft,2611 AA,NL\n") ==
        "Piet van Dam|Dam BV|p@example.org|555-0101|Dijk 4|2611 AA|Delft|NL|E-mail 1 - Value: q@example.org\nPhone 2 - "
        "Value: 555-0102");
}

TEST_CASE("an Outlook export does not mix the parts of two addresses") {
  CHECK(people_in("Title,First Name,Last Name,Suffix,Business Street,Business Street 2,Business City,Business "
                  "Country/Region,Home Street,Home City,Home Postal Code,Business Fax,Business Phone,Mobile "
                  "Phone,E-mail Address,E-mail Type,E-mail Display Name,E-mail 2 Address\n"
                  "Mr.,Al,Orr,Jr.,1 Mill Rd,Unit 2,Troy,United States of America,9 Elm "
                  "St,Rye,10580,555-0100,555-0101,,al@example.org,SMTP,Al (al@example.org),\n"
                  ",Bo,Orr,,,,,Canada,9 Elm St,Rye,10580,,,555-0102,/o=Firm/cn=bo,EX,Bo,bo@example.org\n") ==
        "Al Orr Jr.|al@example.org|555-0101|1 Mill Rd\nUnit 2|Troy|US|Other address: 9 Elm St, 10580, Rye // Bo "
        "Orr|bo@example.org|555-0102|9 Elm St|10580|Rye|E-mail Address: /o=Firm/cn=bo");
}

TEST_CASE("a Shopify export loses its apostrophes and keeps its address") {
  CHECK(people_in(
            "Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Default Address Company,Default Address "
            "Address1,Default Address Address2,Default Address City,Default Address Province Code,Default Address "
            "Country Code,Default Address Zip,Default Address Phone,Phone,Total Spent,Tax Exempt\n"
            "'5501,Orla,Fen,o@example.org,yes,Fen LLC,4 Quay St,Apt 2,Boston,MA,US,'02110,'+16175550101,,10.00,no\n") ==
        "Orla Fen|Fen LLC|o@example.org|+16175550101|4 Quay St\nApt 2|02110|Boston|MA|US|5501");
}

TEST_CASE("the exports of QuickBooks Online and Desktop have their addresses split") {
  CHECK(
      people_in("Old Rooms,,,,,\nCustomer Contact List,,,,,\n,Customer,Phone Numbers,Email,Full Name,Billing Address\n"
                ",Birds Inc,Phone: 555-0101 Fax: 555-0102,\"a@example.org, b@example.org\",Amy Lau,\"4 Finch St.\nSan "
                "Jose CA 95101\"\n"
                "\"Monday, Jan 05, 2026 10:00:00 AM GMT-8\",,,,,\n") ==
      "Amy Lau|a@example.org|555-0101|4 Finch St.|95101|San Jose|CA|Phone Numbers: Fax: 555-0102\nEmail: "
      "b@example.org\nAlso known as: Birds Inc");
  CHECK(people_in("Customer,Balance,First Name,M.I.,Last Name,Main Phone,Main Email,Bill to 1,Bill to 2,Bill to 3,Ship "
                  "to 1,Ship to 2,Resale Num\n"
                  "\"Abe, Kay\",0.00,Kay,,Abe,555-0101,k@example.org,Kay Abe,5 Hill Rd,\"Troy, NY 12180\",7 Dock "
                  "Rd,\"Rye, NY 10580\",R-77\n") ==
        "Kay Abe|k@example.org|555-0101|5 Hill Rd|12180|Troy|NY|7 Dock Rd|10580|Rye|NY|R-77|");
}

TEST_CASE("a Mailchimp export keeps subscribers without a name, and not their estimated location") {
  CHECK(people_in("Email Address,First Name,Last Name,Address,Phone "
                  "Number,MEMBER_RATING,OPTIN_TIME,OPTIN_IP,LATITUDE,CC,REGION,LEID\n"
                  "a@example.org,Ann,Lee,12 High St  Troy  NY  12180  US,,2,2026-01-05 "
                  "10:00:00,192.0.2.144,'42.7284000,de,by,1234567890\n"
                  "b@example.org,,,,,2,,,,,,1234567891\n") ==
        "Ann Lee|a@example.org|12 High St|12180|Troy|NY|US| // b@example.org|b@example.org|");
}

TEST_CASE("names, streets and phone numbers are put together from their columns") {
  CHECK(people_in("Bidder,First Name,Last Name\n101,Nell,Frost") == "Nell Frost|");
  CHECK(people_in("Name,First Name\nVic Stone,Vic\nVictor,Vic") == "Vic Stone| // Vic Victor|");
  CHECK(people_in("Name,Surname\nVic,Stone") == "Vic Stone|");
  CHECK(people_in("Name;Straße;Hausnummer\nGesa;Lindenweg;14a") == "Gesa|Lindenweg 14a|");
  CHECK(people_in("Name,House No,Street\nHale &amp; Son,14,High St") == "Hale & Son|14 High St|");
  CHECK(people_in("Name,Phone,Mobile\nWyn,555-0107,\nXan,n/a,555-0108") == "Wyn|555-0107| // Xan|555-0108|");
  CHECK(people_in("Name,Home Street,Company Address,Country\nAnn,,1 Low St,UK") == "Ann|1 Low St|GB|");
  CHECK(people_in("Name,Mailing Address,City\nAnn,1 Low St,Troy") == "Ann|1 Low St|Troy|");
}

TEST_CASE("contacts that would be lost or misplaced stop the import") {
  for (const auto& [csv, message] :
       {std::pair("Name,Sähköposti\nAnn,a@example.org", "--map \"Sähköposti=email\""),
        {"Name,Puhelin\nAnn,+358 40 555 0101", "--map \"Puhelin=phone\""},
        {"Name,Adres\nAnn,Kerkstraat 4", "--map \"Adres=billing_street\""},
        {"Name,Address\nAnn,a@example.org", "--map \"Address=email\""},
        {"Name,City,ZIP\nAnn,12180,Troy", "not read as billing_city"},
        {"Name,VAT\nAnn,19", "not read as vat_number"},
        {"Consignor,Email\nC-17,a@example.org", "no column has the names"},
        {"Name,Address,City\nYul,12 High St, Apt 4,Troy\nZed,1 Low St,Troy", "has 4 cells"}})
    CHECK_THAT(people_in(csv), Catch::Contains(message));
  CHECK(people_in("Name,Email,Referrer,Born,Fax,Spent\nAnn,a@example.org,b@example.org,01.02.1970,555-0100,12345.67") ==
        "Ann|a@example.org|");
  CHECK_FALSE(compare_people({"Ann,a@example.org\nBob,b@example.org"}, {}, nullptr));
}

TEST_CASE("contacts in unfamiliar forms stop the import, and other values do not") {
  for (const char* csv :
       {"Name,Osoite\nAnn,Mannerheimintie 12", "Name,Extra\nAnn,Am Hang 12\nBo,Vinohradská 3a",
        "Name,Tlf\nAnn,20123456", "Name,Extra\nAnn,617-555-0109 (home)", "Name,Member\nAnn,+44 20 7946 0000",
        "Name,Extra\nAnn,a@example.org\nBo,555-0109\nCy,by post"})
    CHECK_THAT(people_in(csv), Catch::Contains("is not mapped to a field but looks like"));
  for (const char* csv : {"Name,Seat\nAnn,Section 3\nBo,Section 4", "Name,Since\nAnn,Spring 2024\nBo,Autumn 2023",
                          "Name,IP Address\nAnn,192.0.2.144\nBo,", "Name,Phone checked\nAnn,2026-01-05\nBo,"})
    CHECK(people_in(csv) == "Ann| // Bo|");
}

TEST_CASE("the oddities of address books do not stop an import") {
  const std::string embedding{'\xe2', '\x80', '\xaa'};
  CHECK(people_in("Name,Phone\nAnn," + embedding + "555\u20110109") == "Ann|555-0109|");
  CHECK(people_in("First Name,Last Name,Language,Country,Priority\n,,,,Normal\nAnn,Lee,English (Canada),N/A,Normal") ==
        "Ann Lee|en|");
  CHECK(people_in("Email Address,MEMBER_RATING\na@example.org,2") == "a@example.org|a@example.org|");
  CHECK(people_in(
            "*ContactName,POAddressLine1,POCity,POPostalCode,POCountry\nAnn,1 Low St,Troy,12180,United States (US)") ==
        "Ann|1 Low St|12180|Troy|US|");
  CHECK(people_in("Name,Land\nAnn,D\nBo,Republic of Poland") == "Ann|DE| // Bo|PL|");
  CHECK_THAT(people_in("Name,Country\nAnn,Georgia (US)"), Catch::Contains("'Georgia (US)' is not a known country"));
}

TEST_CASE("a country can have its code and its name, if they agree") {
  for (const std::string country : {"[FR] Frankreich", "France [FR]", "FR - France", "FR – France", "fr: France",
                                    "FRA France", "France, FR", "F-Frankreich"})
    CHECK(people_in("Name;Land\nAnn;" + country) == "Ann|FR|");
  CHECK(people_in("Name;Land\nAnn;GW - Guinea-Bissau\nBo;[US] United States") == "Ann|GW| // Bo|US|");
  for (const std::string country : {"[DE] Frankreich", "[FR] Atlantis", "US - Georgia"})
    CHECK_THAT(people_in("Name;Land\nAnn;" + country), Catch::Contains("is not a known country"));
}

TEST_CASE("customer numbers, city lines, flats and suburbs are recognized") {
  CHECK(people_in("Kd.-Nr.;Name;PLZ Ort\n7;Gesa;01067 Dresden") == "Gesa|01067|Dresden|7");
  CHECK(people_in("KundenID,Name,Street,Apt,\"City, State Zip\",Exempt\n7,Al,1 Low St,4B,\"Troy, NY 12180\",yes") ==
        "Al|1 Low St\nApt 4B|12180|Troy|NY|yes|7");
  CHECK(people_in("Name,Street,Suburb\nAl,1 Low St,Carlton") == "Al|1 Low St|Carlton|");
  CHECK(people_in("Name,Street,Suburb,City\nAl,1 Low St,Ponsonby,Auckland") == "Al|1 Low St\nPonsonby|Auckland|");
}

TEST_CASE("VAT numbers and IBANs are imported, or stop the import") {
  CHECK(people_in("Nom;N° TVA\nSonge;FR00123456789") == "Songe|FR00123456789|");
  CHECK_THAT(people_in("Name,Extra\nAl,ATU 1234 5678\nBo,"), Catch::Contains("Extra=vat_number"));
  CHECK_THAT(people_in("Name,NIP\nAl,5260250274"), Catch::Contains("NIP=vat_number"));
  CHECK_THAT(people_in("Name,Rekening\nAl,NL91 ABNA 0417 1643 00"), Catch::Contains("Rekening=bank_account"));
}

TEST_CASE("a buyer with several rows is one person with the details of all") {
  CHECK(people_in("Lot,Name,Email,Phone\n1,Bo Reed,b@example.org,\n2,,,\n3,BO REED,B@example.org,555-0101\n4,Jo "
                  "Reed,b@example.org,\n5,Bo Reed,c@example.org,555-0101") ==
        "Bo Reed|b@example.org|555-0101| // Jo Reed|b@example.org| // Bo Reed|c@example.org|555-0101|");
}

TEST_CASE("a person ID finds a bidder after a merge, but a name alone or a foreign ID does not") {
  const People stored{{.id = 1, .account = "annie", .details = {.name = "Ann Lee"}, .merged_ids = {5}},
                      {.id = 2, .details = {.name = "Bo Reed"}}};
  const std::vector<sale::BidderEntry> bidders;
  const auto plan = plan_for("paddle,bidder,person\n1,annie,5\n2,Bo Reed,\n3,Cy Dunn,2\n4,Di Ek,9", stored, &bidders);
  CHECK(plan.lines.at(0).put.id == 1);
  CHECK(plan.lines.at(0).changes.empty());
  CHECK(plan.lines.at(1).finding == Finding::added);
  CHECK(plan.count(Finding::bad) == 2);
}

TEST_CASE("a number among the names becomes a person only on request") {
  CatalogueFile file{"Name,Email\n101,a@example.org\nAnn,b@example.org"};
  CHECK_THAT(people_in(file.bytes), Catch::Contains("only a number"));
  file.choices.push_back(parse_column_choice("Name=name", person_vocabulary()).value());
  CHECK(compare_people(file, {}, nullptr).value().can_be_imported());
}

TEST_CASE("a digit in a note makes no VAT number or tax exemption") {
  for (const char* text :
       {"§19 UStG", "Kleinunternehmer §19", "keine (St.-Nr. 12/345/67890)", "none since 2019", "1", "19%"})
    CHECK(normalized_detail("vat_number", text).empty());
  for (const char* text : {"NO 123456789 MVA", "GBGD001", "CHE-123.456.789 MWST", "12/345/67890", "No: 123456789"})
    CHECK(normalized_detail("vat_number", text) == text);
  for (const char* text :
       {"No (since 2023)", "expired 2021", "NÃO", "ENTFÄLLT", "Non exonéré", "N/A (private)", "#REF!"})
    CHECK(normalized_detail("tax_exemption", text).empty());
  for (const char* text : {"NV - 4711", "Non-profit 501(c)(3)", "Non-resident", "#4711", "00/4711"})
    CHECK(normalized_detail("tax_exemption", text) == text);
}

TEST_CASE("an unknown word exempts from tax only on request") {
  CatalogueFile file{"Name,Tax Exempt\nAnn,Resale\nBo,tidak"};
  CHECK_THAT(people_in(file.bytes), Catch::Contains("'tidak'") && Catch::Contains("Tax Exempt=tax_exemption"));
  file.choices.push_back(parse_column_choice("Tax Exempt=tax_exemption", person_vocabulary()).value());
  CHECK(compare_people(file, {}, nullptr).value().lines.at(1).put.details.tax_exemption == "tidak");
}

TEST_CASE("countries are recognized by their short, former and native names") {
  for (const auto& [name, code] : {std::pair("Hong Kong", "HK"),
                                   {"Czech Republic", "CZ"},
                                   {"U.K.", "GB"},
                                   {"U.S.A", "US"},
                                   {"The Netherlands", "NL"},
                                   {"Ivory Coast", "CI"},
                                   {"Cote d'Ivoire", "CI"},
                                   {"Trinidad and Tobago", "TT"},
                                   {"Saint Lucia", "LC"},
                                   {"Türkiye", "TR"},
                                   {"Myanmar", "MM"},
                                   {"Suomi", "FI"},
                                   {"日本", "JP"},
                                   {"AND", "AD"},
                                   {"no", "NO"},
                                   {"N/A", "N/A"},
                                   {"n.a.", "n.a."}})
    CHECK(normalized_detail("billing_country", name) == code);
}

TEST_CASE("a word for none is no tax exemption or VAT number, and is pointed out in a stored record") {
  for (const std::string word : {"no", "FALSE", "N/A", "keine", "0", "--", "Not exempt", "k.A.", "Taxable"}) {
    CHECK(people_in(std::string("Name,Tax Exempt,VAT No\nAnn,").append(word).append(",").append(word)) == "Ann|");
    const People stored{{.id = 7, .details = {.name = "Ann", .tax_exemption = word}, .staff = {.reference = "1"}}};
    CHECK_THAT(tax_warnings(stored).at(0), Catch::Contains("person set 7 --tax-exemption none"));
    CHECK(plan_for("Ref,Tax Exempt\n1," + word, stored).lines.at(0).put.details.tax_exemption.empty());
  }
  for (const std::string reason : {"yes", "Non-profit", "No. 4711"})
    CHECK(people_in("Name,Tax Exempt\nAnn," + reason) == "Ann|" + reason + "|");
}

TEST_CASE("a row with a stored reference corrects the person, but does not turn them into another one") {
  const std::string header = "Customer No,Name,Company,Email\n";
  const People stored = stored_from(plan_for(header + "1,Maria Thiel,,m@example.org"));
  for (const char* row :
       {"1,Maria Thiel,,new@example.org", "1,Dr. Maria Theil,,", "1,Maria Rahn,,m@example.org", "1,,,new@example.org"})
    CHECK(plan_for(header + row, stored).count(Finding::changed) == 1);
  for (const char* row : {"1,Hugo Marsh,,", "1,Hugo Thiel,,m@example.org", "1,Mario Thiel,,x@example.org",
                          "1,,Marsh Ltd,h@example.org"}) {
    CAPTURE(row);
    CHECK_THAT(plan_for(header + row, stored).lines.at(0).words.text(), Catch::Contains("--ignore \"Customer No\""));
    CHECK(compare_people({.bytes = header + row, .replace = true}, stored, nullptr).value().can_be_imported());
  }
}

TEST_CASE("a person who is stored without a middle name or with an apostrophe is found again") {
  const People stored{{.id = 1, .details = {.name = "Piet Dam", .email = "p@example.org"}},
                      {.id = 2, .details = {.name = "Orla Fen"}, .staff = {.reference = "'5501"}}};
  CHECK(plan_for("ID,First,Middle,Last,Email\n,Piet,van,Dam,p@example.org\n'5501,Orla,,Fen,", stored)
            .count(Finding::changed) == 2);
}

TEST_CASE("donor IDs become customer numbers only if no two rows share one") {
  const std::string list = "Donor ID,Name,Email\n17,Carla Diaz,c@example.org\n,Dev Patel,d@example.org\n,Eve Lin,\n";
  const People stored = stored_from(plan_for(list));
  CHECK(stored.at(0).staff.reference == "Donor 17");
  CHECK(plan_for(list, stored).count(Finding::same) == 3);
  CHECK(plan_for("Donor ID,Name,Email\n17,Carla Diaz,new@example.org", stored).lines.at(0).put.id == 1);

  const auto couple = plan_for(list + "17,Marco Diaz,m@example.org");
  CHECK(couple.count(Finding::added) == 4);
  CHECK(couple.lines.at(0).put.staff.reference.empty());
  CHECK_THAT(couple.remarks.at(0).text(), Catch::Contains("line 5 repeats '17'"));
  CHECK(plan_for("Donor ID,Name,Email\n1,Bo Berg,b@example.org\n2,Bo Berg,b@example.org").lines.size() == 1);
}

TEST_CASE("a donor ID neither turns a stored person into a spouse nor hides a person who has another number") {
  const People stored{{.id = 1, .details = {.name = "Carla Diaz", .email = "f@example.org"}, .staff = {"Donor 17"}},
                      {.id = 2, .details = {.name = "Dev Patel", .email = "d@example.org"}, .staff = {"C-2"}},
                      {.id = 3, .details = {.name = "Eve Lin", .email = "e@example.org"}}};
  const auto plan = plan_for(
      "Donor ID,Name,Email\n17,Carlo Diaz,f@example.org\n18,Dev Patel,d@example.org\n19,Eve Lin,e@example.org", stored);
  REQUIRE(plan.can_be_imported());
  std::vector<std::string> outcomes;
  for (const PersonLine& line : plan.lines)
    outcomes.push_back(std::to_string(line.put.id) + ":" + line.put.staff.reference);
  CHECK(outcomes == std::vector<std::string>{"0:", "2:C-2", "3:Donor 19"});
}

TEST_CASE("donor IDs do not change whom a later list of customer numbers matches") {
  const People stored =
      stored_from(plan_for("Donor ID,Name,Email\n1,Dev Patel,d@example.org\n2,Joy Young,j@example.org"));
  const auto plan = plan_for("Customer No,Name,Email\n1,Carl Roe,c@example.org\n5001,Joy Young,j@example.org", stored);
  REQUIRE(plan.can_be_imported());
  CHECK(plan.lines.at(0).finding == Finding::added);
  CHECK(plan.lines.at(1).put.id == 2);
  CHECK(plan.lines.at(1).put.staff.reference == "5001");
}

TEST_CASE("the preview names a guest whose every ticket is marked Not Attending") {
  const auto plan = plan_for(
      "First Name,Last Name,Email,Attendee Status\nAnn,Ash,a@example.org,Not Attending\nBo,Berg,b@example.org,Not "
      "Attending\nAnn,Ash,a@example.org,Attending\nCy,Cole,c@example.org,Checked In");
  std::vector<Phrase> named = plan.remarks;
  std::erase_if(named, [](const Phrase& remark) { return !remark.text().contains("Not Attending"); });
  REQUIRE(named.size() == 1);
  CHECK_THAT(named.front().text(), Catch::StartsWith("line 3: Bo Berg is marked"));
}

TEST_CASE("an address without a country has the order of the house's country") {
  const auto printed = [](const std::string& code, const std::string& house_address, const std::string& language) {
    return unicode::postal_address("", "22000", "Testville", "VA", code,
                                   unicode::country_of_house(house_address, language));
  };
  CHECK(printed("", "1 Main St\nAtlanta\nGeorgia", "en-US") == "Testville VA 22000");
  CHECK(printed("", "1 High St\nUnited Kingdom", "") == "Testville\nVA\n22000");
  CHECK(printed("", "Kai 12\nDeutschland", "en-US") == "22000 Testville\nVA");
  CHECK(printed("", "", "") == "22000 Testville\nVA");
  CHECK(printed("DE", "", "en-US") == "22000 Testville\nVA\nGermany");
}

TEST_CASE("namesakes with different contacts are not duplicates") {
  const People stored = stored_from(plan_for(
      "Name,Phone\nJohn Smith,+44 20 7946 0001\nJohn Smith,020 7946 0002\nJ. Smith,(020) 7946-0001\nЛампы,\nлампы,\n"));
  std::vector<std::string> pairs;
  for (const DuplicatePair& pair : likely_duplicates(stored))
    pairs.push_back(std::to_string(pair.older->id) + " " + std::to_string(pair.newer->id) + " " + pair.reason);
  CHECK(pairs == std::vector<std::string>{"1 3 same phone number", "4 5 same name"});
}

TEST_CASE("an e-mail address cannot carry a second recipient or a header, and a Persian name is valid") {
  for (const char* bad : {"a@example.org,b@example.org", "a@example.org\r\nBcc: b@example.org", "<a@example.org>",
                          "a@b", "a..b@example.org", "a b@example.org", "@example.org", "a@b@example.org"})
    CHECK_FALSE(people::is_email(bad));
  CHECK_FALSE(people::check(people::Details{.name = "علی\u200cرضا", .email = "o'neil+sale@bücher.example"}));
}

}  // namespace
}  // namespace gavel::office
