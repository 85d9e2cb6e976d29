// The requests to the gateway itself, or to any group. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/shop/rows.hpp"

namespace gavel::requests {

GAVEL_REQUEST(wire::Hello, wire::Welcome, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
// A call needs the role of the request in it.
GAVEL_REQUEST(wire::Call, wire::Answer, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Watch, NoReply, Group::gateway, needs(Role::everybody, "watching"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Unwatch, NoReply, Group::gateway, needs(Role::everybody, "watching"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Ping, wire::Pong, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::StatusQuery, wire::StatusReport, Group::gateway, needs(Role::everybody, "watching"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Bye, NoReply, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::ClientsQuery, wire::ClientList, Group::gateway, needs(Role::operators, "listing clients"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::TransferLead, wire::Operated, Group::gateway, needs(Role::operators, "transferring leadership"),
              kNoSubject, log_group("transfer_leadership", request.group), kAllSecret, kNoRoute);
// A log entry would add traffic to the experiment.
GAVEL_REQUEST(wire::SetFaults, wire::Operated, Group::gateway, needs(Role::operators, "injecting faults"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::BackupQuery, wire::BackupPiece, Group::gateway, needs(Role::operators, "a backup"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::RestorePiece, wire::Operated, Group::gateway, needs(Role::operators, "restoring"), kNoSubject,
              request.bytes&& request.offset + request.bytes->size() == request.size
                  ? log_group("start_restore", request.group)
                  : kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::SetLogLevel, wire::Operated, Group::gateway, needs(Role::operators, "changing the log level"),
              kNoSubject, log_as("change_log_level", request.level), kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Calls, wire::Answers, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Credential, NoReply, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::Label, NoReply, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::VisitorCall, wire::Answer, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::VisitorCalls, wire::Answers, Group::gateway, needs(Role::everybody, "connecting"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::SyncTime, wire::Operated, Group::gateway, needs(Role::operators, "correcting the cluster's time"),
              kNoSubject, log_as("correct_time"), kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::ReportMissingFont, wire::Operated, Group::gateway,
              needs(Role::operators, "reporting a missing font"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::ReportSiteDown, wire::Operated, Group::gateway, needs(Role::operators, "reporting a site's outage"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(wire::RecoverGroup, wire::Operated, Group::gateway, needs(Role::operators, "recovering a group"),
              kNoSubject, log_group("start_recovery", request.group), kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(rows::AskRows, rows::RowsNow, Group::any, needs(Role::operators, "counting a database's rows"),
              kNoSubject, kNotLogged, secret_except("count"), kNoRoute);

}  // namespace gavel::requests
