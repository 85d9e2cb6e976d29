// The limits of one address, with the default options.
#include <catch2/catch.hpp>

#include "client/web/door.hpp"

namespace gavel::web {

TEST_CASE("reads, photographs and bids each have their own burst, and then the same rate") {
  const WebOptions options;
  Door door(options);
  TimePoint now = TimePoint() + 1h;
  Request read;
  read.method = "GET";
  read.address = "192.0.2.1";
  Request bid = read;
  bid.method = "POST";
  const auto count_admitted = [&] {
    std::vector<int> admitted(3);
    for (int i = 0; i < 31'000 && !door.charge_photo(now, read); ++i) ++admitted[0];
    for (int i = 0; i < 31'000 && !door.charge(now, read, 1); ++i) ++admitted[1];
    for (int i = 0; i < 31'000 && !door.charge(now, bid, 1); ++i) ++admitted[2];
    return admitted;
  };
  CHECK(count_admitted() == std::vector{30'000, 7'500, 2'500});
  now += 1s;
  CHECK(count_admitted() == std::vector{500, 500, 500});
  now += 20s;
  CHECK(count_admitted() == std::vector{10'000, 7'500, 2'500});
}

TEST_CASE("300 phones at one address can each open nine connections") {
  const WebOptions options;
  Door door(options);
  std::vector<Seat> seats(std::size_t{300} * 9);
  for (Seat& seat : seats) seat = door.admit(TimePoint(), "192.0.2.1").value_or(Seat());
  CHECK(seats.back());
}

}  // namespace gavel::web
