// The requests to the metadata group. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/file_setting.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/house_profile.hpp"
#include "common/wire/services/placement.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(directory::AddItem, directory::ItemAdded, Group::directory, needs(Role::seller, "selling"),
              kSubject<&directory::AddItem::seller>, kNotLogged, secret_except("id title start_price increment"),
              kNoRoute);
GAVEL_REQUEST(directory::StartAuction, directory::AuctionStarted, Group::directory, needs(Role::seller, "selling"),
              kSubject<&directory::StartAuction::starter>, kNotLogged, secret_except("item duration end order"),
              kNoRoute);
GAVEL_REQUEST(directory::DrainNode, directory::Done, Group::directory,
              needs(Role::operators, "draining or removing a node"), kNoSubject,
              log_node(request.draining ? "drain_node" : "undrain_node", request.uid), secret_except("uid draining"),
              kNoRoute);
GAVEL_REQUEST(directory::RemoveNode, directory::Done, Group::directory,
              needs(Role::operators, "draining or removing a node"), kNoSubject, log_node("remove_node", request.uid),
              secret_except("uid shrink"), kNoRoute);
GAVEL_REQUEST(directory::OpenStanding, directory::StandingOpened, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("name"), kNoRoute);
GAVEL_REQUEST(directory::SetHouseRules, directory::HouseRulesNow, Group::directory,
              needs(Role::managers, "changing the cluster settings"), kNoSubject, log_as("change_settings"),
              secret_except("accounts_required bidders_approved zone"),
              post("/api/settings", "Change the cluster settings"));
GAVEL_REQUEST(directory::AddSale, directory::Sales, Group::directory, needs(Role::house, "running a sale"), kNoSubject,
              log_as("create_sale", {}, wire::decode<sale::Terms>(request.terms).value_or(sale::Terms{}).sale),
              secret_except("terms replicas"), kNoRoute);
GAVEL_REQUEST(directory::SetReplicas, directory::Done, Group::directory,
              needs(Role::managers, "changing the cluster settings"), kNoSubject, log_as("change_replicas"),
              secret_except("replicas"), kNoRoute);
GAVEL_REQUEST(directory::SetSaleReplicas, directory::Done, Group::directory, needs(Role::house, "running a sale"),
              kNoSubject, log_as("change_replicas", {}, request.sale), secret_except("sale replicas"), kNoRoute);
GAVEL_REQUEST(directory::RecordBackup, directory::Done, Group::directory, needs(Role::operators, "a backup"),
              kNoSubject, log_as("back_up"), kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::RecordArchive, directory::Done, Group::directory, needs(Role::operators, "a backup"),
              kNoSubject, log_as("store_archive", {}, request.archive.sale), kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::SetArchiving, directory::Done, Group::directory,
              needs(Role::managers, "changing the cluster settings"), kNoSubject, log_as("change_settings"),
              secret_except("after"), post("/api/settings/archiving", "Set when settled sales are archived"));
GAVEL_REQUEST(directory::SetFileStore, directory::FileStoreNow, Group::directory,
              needs(Role::owners, "moving or removing files"), kNoSubject, log_as("change_file_store"),
              secret_except("revision"), kNoRoute);
GAVEL_REQUEST(directory::SetHouseProfile, directory::Done, Group::directory,
              needs(Role::managers, "changing the house's profile"), kNoSubject, log_as("change_profile"),
              secret_except("name"), post("/api/settings/profile", "Change the house's profile"));
GAVEL_REQUEST(directory::PublishSale, directory::Done, Group::directory, needs(Role::house, "running a sale"),
              kNoSubject, log_as("publish_sale", {}, request.sale), secret_except("sale"), kNoRoute);
GAVEL_REQUEST(directory::ReportMachine, directory::Done, Group::directory,
              needs(Role::owners, "reporting a machine's setup"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
// Only a move has no address. A machine that reports its address is not logged.
GAVEL_REQUEST(directory::SetPaymentHost, directory::Done, Group::directory,
              needs(Role::owners, "moving the payment service"), kNoSubject,
              log_as(request.host.address.empty() ? "move_payment" : "", request.host.node), kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(directory::AskNodes, directory::Nodes, Group::directory, kPublic, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(directory::AskItems, directory::Items, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("from"), kNoRoute);
GAVEL_REQUEST(directory::AskAuctions, directory::Auctions, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("which from"), kNoRoute);
GAVEL_REQUEST(directory::AskAuction, directory::AuctionAnswer, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("auction"), kNoRoute);
GAVEL_REQUEST(directory::AskStanding, directory::Standing, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::AskHouseRules, directory::HouseRulesNow, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, get("/api/settings", "Get the cluster settings"));
GAVEL_REQUEST(directory::AskSales, directory::Sales, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("sale"), kNoRoute);
GAVEL_REQUEST(directory::AskSaleSummaries, directory::SaleSummaries, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
// It names no account. The gateway responds for the connection's login.
GAVEL_REQUEST(directory::AskOwnSales, directory::OwnSales, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::AskArchives, directory::Archives, Group::directory, kPublic, kNoSubject, kNotLogged,
              secret_except("offset limit sale own"), kNoRoute);
GAVEL_REQUEST(directory::AskArchiving, directory::ArchivingNow, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, get("/api/settings/archiving", "Get when settled sales are archived"));
GAVEL_REQUEST(directory::AskPlacement, directory::PlacementNow, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::AskFileStore, directory::FileStoreNow, Group::directory,
              needs(Role::operators, "managing the file store"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(directory::AskHouseProfile, directory::HouseProfileNow, Group::directory, kPublic, kNoSubject, kNotLogged,
              kAllSecret, get("/api/settings/profile", "Get the house's profile with its legal texts"));
GAVEL_REQUEST(directory::AskSettingsVersion, directory::SettingsVersion, Group::directory,
              needs(Role::managers, "changing the cluster settings"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/settings/version", "Get the version of the settings"));
GAVEL_REQUEST(directory::AskDeployment, directory::DeploymentNow, Group::directory,
              needs(Role::managers, "checking readiness for production"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);

// Requests that only nodes send.

// The service itself refuses internal messages from clients, with a reply that version 1.0.0 knows.
GAVEL_REQUEST(directory::RegisterNode, directory::Done, Group::directory, needs(Role::operators, "an internal message"),
              kNoSubject, kNotLogged, secret_except("uid name slots version domain"), kNoRoute);
GAVEL_REQUEST(directory::NodeState, directory::Done, Group::directory, needs(Role::operators, "an internal message"),
              kNoSubject, kNotLogged, secret_except("uid life"), kNoRoute);
GAVEL_REQUEST(directory::LeaveNode, directory::Done, Group::directory, needs(Role::operators, "an internal message"),
              kNoSubject, kNotLogged, secret_except("uid"), kNoRoute);
GAVEL_REQUEST(directory::AuctionClosed, directory::Done, Group::directory,
              needs(Role::operators, "an internal message"), kNoSubject, kNotLogged,
              secret_except("auction outcome group"), kNoRoute);
GAVEL_REQUEST(directory::AuctionLed, directory::Done, Group::directory, needs(Role::operators, "an internal message"),
              kNoSubject, kNotLogged, secret_except("auction active since group"), kNoRoute);
GAVEL_REQUEST(directory::RestoreAuction, directory::Done, Group::directory,
              needs(Role::operators, "an internal message"), kNoSubject, kNotLogged,
              secret_except("auction uid former"), kNoRoute);
GAVEL_REQUEST(directory::IdentifyCluster, directory::Done, Group::directory,
              needs(Role::operators, "an internal message"), kNoSubject, kNotLogged, secret_except("cluster"),
              kNoRoute);
GAVEL_REQUEST(directory::SaleArchived, directory::Done, Group::directory, kInternal, kNoSubject, kNotLogged,
              secret_except("group"), kNoRoute);

}  // namespace gavel::requests
