// Matches spreadsheet rows and sellers to people, without trusting what visitors have typed.
#include <catch2/catch.hpp>

#include "client/house/office/people/party_review.hpp"
#include "client/house/office/people/person_import.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::office {
namespace {

SalePeople sale_with_seller(const std::string& seller) {
  SalePeople known{
      .parties = {{0, seller, sale::typed_seller(seller)}},
      .people = {{.id = 1, .details = {.name = "Idris Bevan"}, .staff = {"V104"}},
                 {.id = 2, .details = {.name = "Owen Tudor", .company = "Tudor Antiques", .phone = "1234567"}},
                 {.id = 3, .account = "visitor", .details = {.name = "John Smith", .email = "j@example.org"}}}};
  known.lots.emplace_back().terms.seller = seller;
  return known;
}

TEST_CASE("a seller matches by customer number, name or company, but not by a visitor's details") {
  const auto match = [](const char* seller) { return match_sellers(sale_with_seller(seller)).at(0); };
  CHECK(match("v104").person == 1);
  CHECK(match("Bevan, Idris").person == 1);
  CHECK(match("Tudor Antiques").person == 2);
  for (const char* seller : {"John Smith", "visitor", "j@example.org"}) CHECK(match(seller).person == 0);
  CHECK(match("John Smith").candidates == std::vector<std::uint64_t>{3});
  SalePeople verified = sale_with_seller("j@example.org");
  verified.people[2].email_verified = true;
  CHECK(match_sellers(verified).at(0).person == 3);
}

TEST_CASE("an imported row updates an account's record only through a verified address") {
  std::vector<people::Person> present = sale_with_seller("").people;
  const auto matched = [&present](const std::string& row) {
    return compare_people({"Name,E-mail,Notes\n" + row}, present, nullptr).value().lines.at(0).put.id;
  };
  CHECK(matched("John Smith,j@example.org,Collects clocks\n") == 0);
  CHECK(matched("John Smith,j@example.org,\n") == 3);
  present[2].email_verified = true;
  CHECK(matched("John Smith,j@example.org,Collects clocks\n") == 3);
}

TEST_CASE("a bidder who resembles a consignor is flagged") {
  SalePeople known = sale_with_seller("person:2");
  known.parties.push_back({7, "visitor", PartyKey::of_person(3)});
  CHECK(review_parties(known).empty());
  known.people[2].details =
      GENERATE(people::Details{.name = "Owen Tudor", .phone = "7654321"}, people::Details{.name = "Tudor Antiques"},
               people::Details{.name = "X", .phone = "1234567"});
  CHECK(review_parties(known).at(0).finding == "like_consignor");

  known.people.pop_back();
  known.people[1].merged_ids = {3};
  CHECK(review_parties(known).empty());
  known.lots[0].view.leader = 7;
  CHECK(review_parties(known).at(0).finding == "own_lot");
  known.lots[0].terms.billing.ownership = sale::Ownership::donated;
  CHECK(review_parties(known).empty());
}

TEST_CASE("an account that is named after a consignor's customer number is flagged") {
  SalePeople known = sale_with_seller("V104");
  known.parties[0].key = PartyKey::of_account("V104");
  CHECK(review_parties(known).at(0).finding == "ambiguous");
  CHECK(match_sellers(known).at(0).person == 1);
}

}  // namespace
}  // namespace gavel::office
