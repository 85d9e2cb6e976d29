// What the metadata group knows about the programs that run beside the nodes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::directory {

/// A counter in a node's status report: 1 if its payment service approves payments without moving money.
inline constexpr std::string_view kTestPaymentsCounter = "payments_are_tests";

/// How one machine runs its programs.
struct MachineSetup {
  std::string node = {};  ///< The name of its node. Empty for a report by gavel-mail itself.
  bool one_user = false;
  bool mail_to_folder = false;
  bool operator==(const MachineSetup&) const = default;
  GAVEL_FIELDS(node, one_user, mail_to_folder);
};

/// The one machine of `gavel serve` that runs the payment service.
struct PaymentHost {
  std::uint64_t revision = 0;  ///< Counts the changes.
  std::string node = {};
  std::string address = {};  ///< HOST:PORT of the service. Empty until the machine has the journal.
  std::string from = {};     ///< During a move, the node that must hand over the journal.
  bool operator==(const PaymentHost&) const = default;
  GAVEL_FIELDS(revision, node, address, from);
};

struct Deployment {
  std::vector<MachineSetup> machines = {};
  PaymentHost payment = {};
  bool operator==(const Deployment&) const = default;
  GAVEL_FIELDS(machines, payment);
};

/// Replaces the earlier report of that machine.
struct ReportMachine {
  static constexpr std::uint64_t kKind = 1600;
  static constexpr Level kSince = level_of(Feature::deployments);
  MachineSetup machine = {};
  GAVEL_FIELDS(machine);
};
/// Refused (conflict) unless the setting still has the revision in `host`.
struct SetPaymentHost {
  static constexpr std::uint64_t kKind = 1601;
  static constexpr Level kSince = level_of(Feature::deployments);
  PaymentHost host = {};
  GAVEL_FIELDS(host);
};
struct AskDeployment {
  static constexpr std::uint64_t kKind = 1602;
  static constexpr Level kSince = level_of(Feature::deployments);
  GAVEL_FIELDS();
};
struct DeploymentNow {
  static constexpr std::uint64_t kKind = 1603;
  static constexpr Level kSince = level_of(Feature::deployments);
  Deployment deployment = {};
  WallTime last_backup = {};  ///< 0 if there has been none.
  GAVEL_FIELDS(deployment, last_backup);
};

}  // namespace gavel::directory
