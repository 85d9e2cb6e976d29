// Spreadsheets of results.
#include <catch2/catch.hpp>

#include "client/office/import/result_sheet.hpp"

namespace gavel::office {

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
  CHECK_THAT(read_results({"lot,total,paddle\n1,10,1\n"}, {})->problem, Catch::Contains("no column has the price"));
  CHECK_THAT(read_results({"lot,price,hammer,paddle\n1,12,10,1\n"}, {})->problem, Catch::Contains("both match"));
  CHECK_FALSE(read_results({"lot,price,paddle\n1,1.200,1\n"}, {})->rows.at(0).problem.empty());
  CHECK_FALSE(read_results({"lot,Price (USD),paddle\n1,12,1\n"}, {})->rows.at(0).problem.empty());
}

}  // namespace gavel::office
