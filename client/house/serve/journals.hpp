// Copies the payment service's journals. A house has one for each provider and mode that it has used.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// This folder exists only on the machine that runs the payment service.
inline fs::path live_journals(const House& house) { return house.data() / "payment"; }
/// The other machines keep a recent copy, in case that machine is lost.
inline fs::path spare_journals(const House& house) { return house.data() / "payment-copy"; }
inline fs::path journal_file(const fs::path& folder, const std::string& name) { return folder / name / "payments.db"; }

/// A consistent copy, even while the service writes. Empty if the journal does not exist.
Bytes snapshot_journal(const fs::path& folder, const std::string& name);
/// Copies journals that no service has open.
void copy_journals(const fs::path& from, const fs::path& to);
/// Copies the live journals of another agent. See AgentRequest for `stopped_for`.
void fetch_journals(const House& house, const bus::Address& agent, const fs::path& to, std::uint64_t stopped_for = 0);

}  // namespace gavel::serve
