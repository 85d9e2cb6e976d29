// Invites the registered bidders of a sale to set up their logins. For admins.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/house/staff/progress.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/wire/people/invitations.hpp"

namespace gavel::staff {

struct GuestSelection {
  std::vector<sale::Paddle> paddles = {};  ///< Empty: all.
  bool again = false;                      ///< Also invites the guests whose earlier invitation still works.
  bool dry_run = false;
  GAVEL_FIELDS(paddles, again, dry_run);
};

struct ListedGuest {
  sale::Paddle paddle = 0;
  people::PersonId person = 0;
  std::string name = {};
  std::string email = {};
  people::InviteeStatus status = people::InviteeStatus::no_address;
  /// For a guest who has a login: the state of their one message about the sale.
  std::optional<people::InviteeStatus> notice = {};
  bool unverified = false;  ///< The guest has a login, but their address is not verified, and so gets no login link.
  GAVEL_FIELDS(paddle, person, name, email, status, notice, unverified);
};

/// Lists every selected guest, including those who were skipped. Repeating an interrupted call completes it.
cli::ClusterResult<std::vector<ListedGuest>> invite_guests(cli::Cluster& cluster, cli::RemoteSale& remote,
                                                           const GuestSelection& selection,
                                                           const Progress& progress = {});

}  // namespace gavel::staff
