// The services that come with Gavel, for the host to run. A new one is a number in common/wire/services/kinds.hpp and a
// line here; what the host may ask of it besides is in node/host/service_machine.hpp.
#pragma once

#include <memory>
#include <optional>

#include "common/wire/services/auction.hpp"
#include "node/host/catalogue.hpp"
#include "node/outbox/job.hpp"

namespace gavel {
class AuctionService;
}

namespace gavel::host {

Catalogue all_services();
/// The sources of the outbox jobs that the leader of this machine's group delivers.
outbox::Sources job_sources(const ServiceMachine& machine);

std::unique_ptr<ServiceMachine> auction_machine(const auction::Terms& terms);
/// The auction in a machine; null if it runs another service, or has no state yet.
const AuctionService* auction_in(const order::StateMachine& machine);
/// The verdict in an auction's reply to a bid; nothing in any other reply. Reads a few bytes, decodes nothing.
std::optional<auction::Verdict> verdict_in(BytesView reply);

}  // namespace gavel::host
