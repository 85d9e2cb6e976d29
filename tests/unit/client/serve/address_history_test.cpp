#include "client/house/serve/address_history.hpp"

#include <catch2/catch.hpp>
#include <string>

namespace gavel::serve {

TEST_CASE("a silent address is an outage only while a machine is unreachable, and if it worked just before") {
  // One event every ten seconds. The address works (w), is silent (s) or unclear (u). A machine is lost (-) or back
  // (+). A second one is lost (2), or an hour passes (h). This machine has no quorum (q).
  const auto [events, is_lost] = GENERATE(table<std::string, bool>(
      {{"w-s", true},        {"ws-", true},        {"w-s-s-s-s-s", true}, {"w-wwwwws", true},  {"w-sus", true},
       {"wss", false},       {"w-sh-s", true},     {"w-hw-s", false},     {"w-hw2s", true},    {"-s", false},
       {"u-s", false},       {"w-u", false},       {"wssss-s", false},    {"w-sw", false},     {"w-s+s", false},
       {"w-sssss+-s", true}, {"w-s+sss-s", false}, {"wsqqqqq-s", true},   {"wuqqqqq-s", true}, {"wssssq-s", false},
       {"wsqqssss-s", false}}));
  AddressHistory history;
  TimePoint now{};
  for (const char event : events) {
    now = now + 10s;
    if (event == '-' || event == '+') history.note_machines(now, event == '-' ? 1 : 0);
    if (event == '2') history.note_machines(now, 2);
    if (event == 'q') history.note_no_quorum(now);
    if (event == 'h') now = now + 1h;
    if (event == 'w') history.note_address(now, AddressState::works);
    if (event == 's') history.note_address(now, AddressState::silent);
    if (event == 'u') history.note_address(now, AddressState::unclear);
  }
  INFO(events);
  CHECK(history.is_lost() == is_lost);
}

}  // namespace gavel::serve
