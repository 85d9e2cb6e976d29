// Importing people from spreadsheets, and finding duplicates.
#include <catch2/catch.hpp>

#include "client/office/people/person_columns.hpp"
#include "client/office/people/person_import.hpp"
#include "client/office/people/person_search.hpp"
#include "common/text/person_details.hpp"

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
  CHECK(first.lines.at(1).words == "may duplicate line 2: same name");
  CHECK(plan_for(csv, stored_from(first)).count(Finding::same) == 3);
}

TEST_CASE("a row changes only the fields that it fills, and a shared address does not overwrite a spouse") {
  const People stored = stored_from(plan_for("Name,Email,Phone,City\nAnn Lee,lee@example.org,1234567,Leeds\n"));
  const auto plan =
      plan_for("Name,Email,Phone,City\n\"LEE, Ann\",lee@example.org,,-\nBob Lee,lee@example.org,,\n", stored);
  CHECK(plan.lines.at(0).put.id == 1);
  CHECK(plan.lines.at(0).words == "name, billing_city");
  CHECK(plan.lines.at(0).put.details.phone == "1234567");
  CHECK(plan.lines.at(1).finding == Finding::added);
  CHECK(plan.lines.at(1).words == "may duplicate person 1: same e-mail address");
}

TEST_CASE("a total or a separator does not become a person, but a company named Total does") {
  const auto plan = plan_for("Name,Paddle\n李明,\n```,\nTotal,101\n");
  CHECK(plan.lines.size() == 1);
  CHECK(plan.remarks.back() == "line 4 is a total or a separator, and is skipped");
  CHECK(plan_for("Company,City\nTotal,\nTotal,Paris\n").count(Finding::added) == 2);
}

TEST_CASE("decomposed accents and floating-point numbers change no person, and lost digits are refused") {
  const People stored = stored_from(plan_for("Name,Ref,Zip\nZoé,1001,75001\n"));
  CHECK(plan_for("Name,Ref,Zip\nZoe\u0301,1001.0,75001.0\n", stored).count(Finding::same) == 1);
  CHECK_THAT(plan_for("Name,Phone\nAnn,4.94511E+10\n").lines.at(0).words, Catch::Contains("lost digits"));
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
  CHECK_THAT(plan.lines.at(1).words, Catch::Contains(problem));
}

TEST_CASE("unknown and rival columns of people raise a question that a mapping settles") {
  CHECK(plan_for("Who,Email\nAnn,a@example.org\n").questions.at(0).kind == OpenQuestion::Kind::no_name);
  CatalogueFile file{"Who,Ref,Customer No\nAnn,1,2\n"};
  file.choices.push_back(parse_column_choice("Who=name", person_vocabulary()).value());
  CHECK(compare_people(file, {}, nullptr).value().questions.at(0).kind == OpenQuestion::Kind::rival_column);
  file.choices.push_back({"Ref"});
  CHECK(compare_people(file, {}, nullptr).value().lines.at(0).put.staff.reference == "2");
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
