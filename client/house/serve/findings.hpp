// Lets any process of gavel serve report a problem to `gavel health`, the office and the alerts.
#pragma once

#include "client/house/serve/house.hpp"
#include "common/wire/machine_findings.hpp"

namespace gavel::serve {

inline fs::path findings_folder(const House& house) { return house.root / "findings"; }
/// A copy of the record of sent alerts that outlasts the data folder. The node skips names that start with a dot.
inline fs::path sent_alerts_copy(const House& house) { return findings_folder(house) / ".sent-alerts"; }

/// Call it once at start-up, before any finding is raised. It clears every finding that has a subject.
void prepare_findings(const House& house);

/// The finding lasts until it is cleared. With a `subject`, which is one word such as "mail", it also ends when the
/// house restarts. `text` says what failed, why, and what to do. Clients can read it, so it must contain no secret.
/// These functions are cheap if nothing changes, and never throw.
void raise_finding(const House& house, const char* code, const std::string& text, const std::string& subject = {});
bool has_finding(const House& house, const char* code, const std::string& subject = {});
void clear_finding(const House& house, const char* code, const std::string& subject = {});

}  // namespace gavel::serve
