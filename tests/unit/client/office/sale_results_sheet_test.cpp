// Spreadsheets of results.
#include <catch2/catch.hpp>

#include "client/house/office/import/lot_changes.hpp"
#include "client/house/office/import/name_likeness.hpp"
#include "client/house/office/import/result_sheet.hpp"

namespace gavel::office {
namespace {

/// The advice for each question, or else each row's problem or its lot, price in euros and paddle.
std::string results_read_from(const std::string& csv) {
  const ResultSheet results = read_results({csv}, {}).value();
  std::string all;
  for (const OpenQuestion& question : results.plan.questions) all += question.remedy;
  for (const ResultRow& row : results.rows)
    all += row.problem.empty()
               ? row.lot + ' ' + std::to_string(row.price / 100) + ' ' + std::to_string(row.paddle) + ';'
               : row.problem.text();
  return all;
}

}  // namespace

TEST_CASE("sale day: a sheet of results skips unsold lots, and reports each bad row") {
  const auto rows =
      read_results({"Lot No.;Hammer (EUR);Buyer\nLot 1;1.200,50;17\n2;unsold;\n3;;\n4;80;ann@example.org\n"
                    "5;90;Ann Miller\n6;90;\n7;ten;3\n8;90 USD;3\n9;90;-3\n"},
                   {})
          .value()
          .rows;
  REQUIRE(rows.size() == 7);
  CHECK(std::tie(rows[0].lot, rows[0].price, rows[0].paddle) == std::tuple("1", 120'050, 17U));
  CHECK(rows[1].email == "ann@example.org");
  for (std::size_t i = 0; i < rows.size(); ++i) CHECK(rows[i].problem.empty() == (i < 2));
}

TEST_CASE("sale day: a sheet of results is not read if its price is unclear") {
  CHECK_THAT(read_results({"lot,total,paddle\n1,10,1\n"}, {})->problem.text(),
             Catch::Contains("no column has the price"));
  CHECK_THAT(read_results({"lot,price,hammer,paddle\n1,12,10,1\n"}, {})->problem.text(), Catch::Contains("both match"));
  CHECK_FALSE(read_results({"lot,price,paddle\n1,1.200,1\n"}, {})->rows.at(0).problem.empty());
  CHECK_FALSE(read_results({"lot,Price (USD),paddle\n1,12,1\n"}, {})->rows.at(0).problem.empty());
}

TEST_CASE("sale day: a lot's provenance and the way it was sold do not put its result in doubt") {
  CHECK(read_results({"Lot,Hammer,Paddle,Sold after sale,Provenance\n1,40,7,N,Passed by descent"}, {})
            ->rows.at(0)
            .problem.empty());
}

TEST_CASE("sale day: an unknown column of yes and no gets a remark") {
  CHECK_THAT(read_results({"Lot,Hammer,Paddle,Gone\n1,40,7,Y\n2,50,8,N"}, {})->plan.remarks.back().text(),
             Catch::Contains("Gone=status"));
}

TEST_CASE("sale day: ordinary sheets of results need no options") {
  const std::string csv = GENERATE(
      "Item #,Item,Winner,Bidder #,Winning Bid\n1,Jug,Ann Lee,7,€120\n2,Rug,,,No bids\nTotal,,,1,€120",
      "Lot,Final Bid,Bidder,Status\n1,120,7,Sold\n2,50,8,Passed\n3,60,8,Void - entered twice",
      "Lot,Hammer,Paddle,Sold?\n1,120,7,yes\n2,50,8,no", "Lot,Hammer,Paddle,Withdrawn\n1,120,7,\n2,50,8,x",
      "Lot,Sold,Buyer\n1,120,#7\n2,Unsold,\n,120,", "Lot,Price,Winning Amount,Paddle\n1,,120,7",
      "Lot,Price (incl. premium),Price (excl. premium),Paddle\n1,150,120,7", "Lot,Qty,Hammer (each),Paddle\n1,6,20,7",
      "Lot,Start,Price,Premium,Total,Paddle,State,Zip\n1,10,120,30,150,7,NY,12180",
      "Los-Nr.;Zuschlag in EUR;Bieter-Nr.;Währung\n1;120,00;7;€\nLos-Nr.;Zuschlag in "
      "EUR;Bieter-Nr.;Währung\nSumme;120,00;;");
  CAPTURE(csv);
  CHECK(results_read_from(csv) == "1 120 7;");
}

TEST_CASE("sale day: a doubtful column or row of results stops, with advice that is right") {
  const auto [csv, advice] = GENERATE(table<std::string, std::string>(
      {{"Lot,Price,Winning Amount,Paddle\n1,25,400,7", R"(--ignore "Price" or --ignore "Winning Amount")"},
       {"Lot,Price,Opbrengst,Paddle\n1,25,400,7", "Opbrengst=price"},
       {"No.,Ticket,Hammer,Paddle\n,1,400,7", "Ticket=lot"},
       {"Lot,Hammer,Paddle,Contact\n1,400,7,a@example.org", "Contact=email"},
       {"Lot,Hammer,Paddle,Currency\n1,400,7,GBP", "the sale is in EUR"},
       {"Lot,Hammer,Paddle,Status\n1,400,7,Referred", "may not be sold"},
       {"Lot,Hammer,Paddle\n1,400,7\nUnsold lots\n2,50,8", "1 400 7;the row is below 'Unsold lots'"},
       {"Lot,Hammer,Paddle\n1,400,7\nUnsold lots\nSession 2\n2,50,8", "2 50 8"},
       {"Lot,Hammer,Paddle\n1,400,7\nLot,Paddle,Hammer\n2,8,50", "the header in line 3 has different columns"},
       {"Lot,Hammer,Paddle,Notes\n1,400,7,VOID", "may not be sold"},
       {"Lot,Hammer,Paddle,Notes\n1,400,7,Lot withdrawn by the seller", "may not be sold"},
       {"Lot,Hammer,Paddle,Purchased\n1,400,7,Y\n2,50,8,N", "1 400 7;'Purchased' has 'N'"},
       {"Lot,Hammer,Paddle,Status\n1,400,7,Sold\n1,400,7,Refunded", "line 3 marks"}}));
  CHECK_THAT(results_read_from(csv), Catch::Contains(advice));
}

TEST_CASE("sale day: a price with premium is neither read nor offered as the hammer price") {
  const std::string header = GENERATE("Price (incl. premium)", "Hammer + BP", "Zuschlag inkl. Aufgeld", "Total");
  CHECK(results_read_from("Lot," + header + ",Paddle\n1,500,7") == "name it with --map \"HEADER=price\"");
}

TEST_CASE("sale day: a shortened name or title is accepted, and another one is not") {
  for (const char* name : {"LEE, Ann", "Mrs Lee", "A. Lee", "Ann", "Ann & Tom Lee"})
    CHECK(may_be_same_person(name, "Ann Lee"));
  for (const char* name : {"Ann Moss", "Tom Lee", "Ann Leeson", "Анна Ли", "李明"})
    CHECK_FALSE(may_be_same_person(name, "Ann M. Lee"));
  CHECK(may_be_same_person("Mueller", "Jan Müller"));
  CHECK_FALSE(may_be_same_person("李华", "李 明"));
  std::vector<sale::LotEntry> lots(2);
  lots[0].terms.title = "Victorian silver spoon, 1880";
  lots[1].terms.title = "Victorian silver teapot, 1890";
  for (const char* title : {"", "Spoon", "Victorian silver spoon, 18…", "Vict. silver spoon"})
    CHECK_FALSE(names_another_lot(title, lots[0].terms, lots));
  for (const char* title : {"Garden tractor", "Victorian silver teapot"})
    CHECK(names_another_lot(title, lots[0].terms, lots));
}

}  // namespace gavel::office
