// The findings that say why a sale's lots do not close.
#pragma once

#include <chrono>
#include <format>
#include <string>
#include <vector>

#include "common/wire/alarm.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

/// Only the sale's leader reports them. Each is a notice until it affects a lot.
inline void add_sale_alarms(const Hosted& hosted, Now now, TimePoint web_server_heard,
                            std::vector<wire::Alarm>& alarms) {
  constexpr Duration kWebServerGone = 3s;
  constexpr Duration kClosesSoon = std::chrono::hours(1);
  if (!hosted.replica->leads()) return;
  const ServiceMachine& sale = hosted.machine();
  const std::string id = sale.title();
  if (const Hold hold = sale.hold(); hold != Hold::none)
    alarms.push_back(
        {wire::finding::kSaleHeld,
         std::format("sale {0} {1} after a restore or a recovery, because its latest bids may be lost. Check "
                     "it, then release it with: gavel sale resume {0} --reason restored",
                     id, hold == Hold::paused ? "has lots on hold" : "will pause its lots instead of closing them"),
         id, hold == Hold::pending});
  if (sale.needs_web_server() && has_closing(hosted) && now.at > web_server_heard + kWebServerGone)
    alarms.push_back(
        {wire::finding::kNoWebServer,
         std::format("sale {0} extends its lots, because its bidders use the web site and no web server is "
                     "connected. Start gavel-web, or end the sale with: gavel sale end {0} --reason TEXT",
                     id),
         id, *sale.next_deadline() > now.wall + kClosesSoon});
}

}  // namespace gavel::host
