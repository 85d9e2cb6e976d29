// The requests to the people group and its mail queue. declare.hpp explains the columns.
// The sniffer shows nothing about a person.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/link_changes.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(people::RequestVerification, people::LinkOutcome, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::RequestVerification::account>, kNotLogged, kAllSecret,
              post("/api/person/verify/send", "Send a link that verifies your e-mail address"));
GAVEL_REQUEST(people::VerifyAddress, people::LinkOutcome, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::VerifyAddress::account>, kNotLogged, kAllSecret,
              post("/api/person/verify", "Verify your e-mail address with the token from its link"));
GAVEL_REQUEST(people::RequestReset, people::LinkOutcome, Group::people, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_post("/api/person/reset", "Request a link that logs in or resets a password"));
GAVEL_REQUEST(people::IssueLink, people::LinkOutcome, Group::people, needs(Role::owners, "issuing a link"), kNoSubject,
              kNotLogged, secret_except("purpose"), kNoRoute);
GAVEL_REQUEST(people::CancelAddressChange, people::LinkOutcome, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::CancelAddressChange::account>, kNotLogged, kAllSecret,
              post("/api/person/new-email/cancel", "Cancel the change of your e-mail address"));
GAVEL_REQUEST(people::InviteGuests, people::Invitees, Group::people, needs(Role::managers, "inviting guests"),
              kNoSubject, log_as("invite_guests", {}, request.sale), kAllSecret, kNoRoute);
GAVEL_REQUEST(people::IssueInvitation, people::LinkOutcome, Group::people, needs(Role::owners, "issuing a link"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(people::AcceptInvitation, people::LinkOutcome, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::AcceptInvitation::account>, kNotLogged, kAllSecret,
              post("/api/person/invitation",
                   "Accept an invitation; after names_differ, ask the user and set same_person"));
GAVEL_REQUEST(people::PutPeople, people::Saved, Group::people, needs(Role::staff, "managing people"), kNoSubject,
              log_as("save_people", person_name(request.people.size() == 1 ? request.people.front().id : 0)),
              kAllSecret, post("/api/people", "Add people, or replace their details"));
GAVEL_REQUEST(people::LinkAccount, people::Saved, Group::people,
              needs(Role::managers, "linking, merging or deleting people"), kNoSubject,
              log_as("link_account", person_name(request.id)), kAllSecret,
              post("/api/people/link", "Link a person to an account, or unlink them"));
GAVEL_REQUEST(people::LinkAccounts, people::Saved, Group::people,
              needs(Role::managers, "linking, merging or deleting people"), kNoSubject,
              log_rows("link_account", request, &people::LinkAccount::id), kAllSecret, kNoRoute);
GAVEL_REQUEST(people::MergePeople, people::Saved, Group::people,
              needs(Role::managers, "linking, merging or deleting people"), kNoSubject,
              log_as("merge_people", person_name(request.into)), kAllSecret,
              post("/api/people/merge", "Merge a duplicate into another record"));
GAVEL_REQUEST(people::ApprovePerson, people::Saved, Group::people, needs(Role::staff, "managing people"), kNoSubject,
              log_as(request.approved ? "approve_person" : "withdraw_approval", person_name(request.person)),
              kAllSecret, post("/api/people/approve", "Approve a bidder, or withdraw the approval"));
GAVEL_REQUEST(people::DeletePerson, people::Saved, Group::people,
              needs(Role::managers, "linking, merging or deleting people"), kNoSubject,
              log_as(request.cancel ? "cancel_deletion" : "delete_person", person_name(request.person)), kAllSecret,
              post("/api/people/delete", "Request or cancel a person's deletion"));
GAVEL_REQUEST(people::PutOwnDetails, people::Saved, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::PutOwnDetails::account>, kNotLogged, kAllSecret,
              post("/api/person",
                   "Replace your details; a verified e-mail address stays until the new one is verified"));
GAVEL_REQUEST(people::DeleteOwnAccount, people::Saved, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::DeleteOwnAccount::account>, kNotLogged, kAllSecret,
              post("/api/person/delete", "Request the deletion of your account, or cancel the request"));
// The mail adapter's commands are routine, so they are not logged.
GAVEL_REQUEST(mail::TakeMail, mail::MailTaken, Group::people, needs(Role::owners, "sending e-mail"), kNoSubject,
              kNotLogged, secret_except("lease level delivers"), kNoRoute);
GAVEL_REQUEST(mail::AddUnsubscribeLink, mail::MailDone, Group::people, needs(Role::owners, "sending e-mail"),
              kNoSubject, kNotLogged, secret_except("job"), kNoRoute);
GAVEL_REQUEST(mail::ReportMail, mail::MailDone, Group::people, needs(Role::owners, "sending e-mail"), kNoSubject,
              kNotLogged, secret_except("job attempt outcome"), kNoRoute);
GAVEL_REQUEST(mail::RetryMail, mail::MailDone, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, log_as("retry_mail", request.job == 0 ? "" : std::to_string(request.job)),
              secret_except("job"), post("/api/people/mail/retry", "Send a failed or delayed message now"));
GAVEL_REQUEST(mail::DiscardMail, mail::MailDone, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, log_as("discard_mail", request.job == 0 ? "" : std::to_string(request.job)),
              secret_except("job"), post("/api/people/mail/discard", "Remove a message without sending it"));
GAVEL_REQUEST(mail::ReleaseMail, mail::MailDone, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, log_as(request.discard ? "discard_mail" : "release_mail"), secret_except("discard"),
              post("/api/people/mail/release", "Send or discard the e-mail that is held after a restore"));
GAVEL_REQUEST(mail::SetHouseReplaced, mail::MailDone, Group::people, needs(Role::owners, "holding all e-mail"),
              kNoSubject, kNotLogged, secret_except("replaced"), kNoRoute);
GAVEL_REQUEST(mail::SetMailPreferences, mail::MailPreferences, Group::people, needs(Role::guest, "using an account"),
              kSubject<&mail::SetMailPreferences::account>, kNotLogged, kAllSecret,
              post("/api/person/notifications", "Turn kinds of e-mail on or off"));
GAVEL_REQUEST(mail::Unsubscribe, mail::MailPreferences, Group::people, needs(Role::everybody, "unsubscribing"),
              kNoSubject, kNotLogged, secret_except("all"),
              public_post("/api/person/unsubscribe", "Turn off e-mail with the token from an unsubscribe link"));
GAVEL_REQUEST(mail::ReportMailTrouble, mail::MailDone, Group::people, needs(Role::owners, "sending e-mail"), kNoSubject,
              kNotLogged, secret_except("job attempt certain"), kNoRoute);
GAVEL_REQUEST(mail::ReportAndTakeMail, mail::MailTaken, Group::people, needs(Role::owners, "sending e-mail"),
              kNoSubject, kNotLogged, secret_except("take"), kNoRoute);
GAVEL_REQUEST(mail::RenewMailLease, mail::MailDone, Group::people, needs(Role::owners, "sending e-mail"), kNoSubject,
              kNotLogged, secret_except("job attempt lease"), kNoRoute);
GAVEL_REQUEST(people::FillBankAccount, people::Saved, Group::people, needs(Role::managers, "changing a bank account"),
              kNoSubject, log_as("change_bank_account", person_name(request.person)), kAllSecret, kNoRoute);
GAVEL_REQUEST(people::FillBankAccounts, people::Saved, Group::people, needs(Role::managers, "changing a bank account"),
              kNoSubject, log_rows("change_bank_account", request, &people::FillBankAccount::person), kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::SetBankAccount, people::Saved, Group::people, needs(Role::managers, "changing a bank account"),
              kNoSubject, log_as("change_bank_account", person_name(request.person)), kAllSecret,
              post("/api/people/bank-account", "Change a consignor's bank account, and notify them"));

// Queries.

GAVEL_REQUEST(people::AskAddressChange, people::AddressChange, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::AskAddressChange::account>, kNotLogged, kAllSecret,
              get("/api/person/new-email", "Get the new e-mail address that waits for its verification"));
GAVEL_REQUEST(people::AskInvitees, people::Invitees, Group::people, needs(Role::managers, "inviting guests"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(people::AskInvitation, people::InvitedGuest, Group::people, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/person/invitation", "Read an invitation with the token from its link"));
GAVEL_REQUEST(people::AskInvitedAccount, people::InvitedAccount, Group::people, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/person/invitation/account", "Check whether an account has the invited address"));
GAVEL_REQUEST(people::AskInvitedOwner, people::InvitedAccount, Group::people, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/person/invitation/owner", "Check whether an account has verified the invited address"));
GAVEL_REQUEST(mail::AskLoginLinks, mail::LoginLinks, Group::people, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, kAllSecret,
              public_get("/api/person/login-links", "Check whether bidders can get a login link by e-mail"));
GAVEL_REQUEST(people::AskPeople, people::People, Group::people, needs(Role::staff, "managing people"), kNoSubject,
              kNotLogged, kAllSecret, get("/api/people", "List bidders and consignors"));
GAVEL_REQUEST(people::AskListedPeople, people::People, Group::people, needs(Role::staff, "managing people"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(people::AskOwnPerson, people::People, Group::people, needs(Role::guest, "using an account"),
              kSubject<&people::AskOwnPerson::account>, kNotLogged, kAllSecret,
              get("/api/person", "Get your details; the ID is 0 if you have none"));
GAVEL_REQUEST(mail::AskMailStatus, mail::MailStatus, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, kNotLogged, kAllSecret, get("/api/people/mail", "Get the state of the mail queue"));
GAVEL_REQUEST(mail::AskMailJobs, mail::MailJobs, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, kNotLogged, secret_except("after only_failed"),
              get("/api/people/mail/jobs", "List the messages that have not been sent"));
GAVEL_REQUEST(mail::AskMailPreferences, mail::MailPreferences, Group::people, needs(Role::guest, "using an account"),
              kSubject<&mail::AskMailPreferences::account>, kNotLogged, kAllSecret,
              get("/api/person/notifications", "Get the kinds of e-mail you receive"));
GAVEL_REQUEST(mail::AskMailRecipient, mail::MailRecipient, Group::people, needs(Role::owners, "sending e-mail"),
              kNoSubject, kNotLogged, secret_except("job"), kNoRoute);
GAVEL_REQUEST(mail::AskMailPause, mail::MailPause, Group::people, needs(Role::managers, "managing the mail queue"),
              kNoSubject, kNotLogged, kAllSecret, get("/api/people/mail/pause", "Get why e-mail is paused"));
GAVEL_REQUEST(people::AskBankAccount, people::BankAccountNow, Group::people,
              needs(Role::managers, "reading a bank account"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/people/bank-account", "Get a consignor's bank account"));

// Requests that only nodes send.

GAVEL_REQUEST(people::AskAddressOwner, people::LinkOwner, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::AskResetLink, people::LinkOwner, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::AskVerifyLink, people::LinkOwner, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::LookUpPeople, people::People, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::AccountUpdated, people::Saved, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::DeletionChecked, people::Saved, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::Sweep, people::Saved, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(people::RecheckAddresses, people::Saved, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::AskDueWork, people::DueWork, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(people::AskLinkChanges, people::LinkChangesPage, Group::people, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(mail::QueueMail, mail::MailDone, Group::people, kInternal, kNoSubject, kNotLogged, kAllSecret, kNoRoute);

}  // namespace gavel::requests
