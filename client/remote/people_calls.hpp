// Typed requests to the people group, and the registration rules.
#pragma once

#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/shop/registration.hpp"

namespace gavel::cli {

class PeopleCalls {
 public:
  explicit PeopleCalls(Cluster& cluster) : cluster_(cluster) {}

  /// Creates the group if it does not exist yet. A refusal is an error.
  ClusterResult<people::Saved> tell(wire::MessageRef<people::Command> command);

  // These queries do not create the group.
  ClusterResult<std::vector<people::Person>> all();
  /// In the same order. An unknown person has the ID 0.
  ClusterResult<std::vector<people::Person>> listed(const std::vector<people::PersonRef>& refs);
  /// Fails with ErrorKind::not_found if there is no such person.
  ClusterResult<people::Person> find(const people::PersonRef& ref);

  /// The person of the account that is logged in. Its ID is 0 if there is none yet.
  ClusterResult<people::Person> own(bool with_notes = false);

  ClusterResult<customers::RegistrationRules> rules(const customers::SetRegistrationRules& change = {});
  /// Creates the group if it does not exist yet.
  ClusterResult<GroupId> group();

 private:
  ClusterResult<people::People> ask(GroupId group, wire::MessageRef<people::Question> question);

  Cluster& cluster_;
};

}  // namespace gavel::cli
