// The requests to the accounts. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/logins.hpp"
#include "common/wire/shop/registration.hpp"
#include "common/wire/shop/staff_log.hpp"
#include "common/wire/shop/watchers.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(customers::LogOut, customers::LoggedOut, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::LogOut::by>, kNotLogged, secret_except("everywhere"),
              post("/api/account/logout", "Log out"));
GAVEL_REQUEST(customers::Stay, customers::SessionNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::Stay::by>, kNotLogged, kAllSecret,
              post("/api/account/stay", "Extend the login by five minutes"));
GAVEL_REQUEST(customers::AddToCart, customers::CartNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AddToCart::by>, kNotLogged, secret_except("line"),
              post("/api/account/cart/add", "Add units of an item to your cart"));
GAVEL_REQUEST(customers::RemoveFromCart, customers::CartNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::RemoveFromCart::by>, kNotLogged, secret_except("line"),
              post("/api/account/cart/remove", "Remove units of an item from your cart"));
GAVEL_REQUEST(customers::SaveCart, customers::CartNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::SaveCart::by>, kNotLogged, kAllSecret,
              post("/api/account/cart/save", "Save your cart for your next login"));
GAVEL_REQUEST(customers::ClearCart, customers::CartNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::ClearCart::by>, kNotLogged, kAllSecret,
              post("/api/account/cart/clear", "Empty your cart"));
GAVEL_REQUEST(customers::GiveFeedback, customers::Done, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::GiveFeedback::by>, kNotLogged, secret_except("item up"),
              post("/api/account/feedback", "Rate an item that you bought"));
GAVEL_REQUEST(customers::TakeAlias, customers::SessionNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::TakeAlias::by>, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::SetRights, customers::AccountNow, Group::customers, needs(Role::managers, "managing accounts"),
              kNoSubject, log_as("change_rights", request.name), secret_except("role"),
              post("/api/accounts/rights", "Change an account's role or limit"));
GAVEL_REQUEST(customers::WatchLot, customers::Done, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::WatchLot::by>, kNotLogged, kAllSecret,
              post("/api/account/watchlist/add", "Add a lot to your watchlist"));
GAVEL_REQUEST(customers::UnwatchLot, customers::Done, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::UnwatchLot::by>, kNotLogged, kAllSecret,
              post("/api/account/watchlist/remove", "Remove a lot from your watchlist"));
GAVEL_REQUEST(customers::RevokeLogin, customers::LoggedOut, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::RevokeLogin::by>, kNotLogged, kAllSecret,
              post("/api/account/logins/revoke", "End one of your logins"));
GAVEL_REQUEST(customers::SetSignInPolicy, customers::SignInPolicy, Group::customers,
              needs(Role::managers, "changing the sign-in policy"), kNoSubject, log_as("change_settings"),
              secret_except("strong_passwords minimum_length staff_totp"),
              post("/api/accounts/policy", "Change the rules for passwords and second factors"));
GAVEL_REQUEST(customers::ResetTotp, customers::LoggedOut, Group::customers,
              needs(Role::owners, "removing a second factor"), kNoSubject, log_as("reset_second_factor", request.name),
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::SetRegistrationRules, customers::RegistrationRules, Group::customers,
              needs(Role::managers, "changing the cluster settings"), kNoSubject, log_as("change_settings"),
              secret_except("email_required address_required"),
              post("/api/accounts/rules", "Set what registration needs"));
GAVEL_REQUEST(desk::Enrol, customers::Done, Group::customers, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, kAllSecret, public_post("/api/account/create", "Create an account"));
GAVEL_REQUEST(desk::Enter, customers::SessionNow, Group::customers, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, kAllSecret, public_post("/api/account/login", "Log in; set `next` to change the password"));
GAVEL_REQUEST(desk::AddAccount, customers::Done, Group::customers, needs(Role::managers, "managing accounts"),
              kNoSubject, log_as("add_account", request.name), secret_except("role"),
              post("/api/accounts", "Add an account with a role"));
GAVEL_REQUEST(desk::ResetPassword, customers::LoggedOut, Group::customers, needs(Role::owners, "resetting a password"),
              kNoSubject, log_as("reset_password", request.name), kAllSecret, kNoRoute);
GAVEL_REQUEST(desk::SignUp, customers::SessionNow, Group::customers, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, secret_except("remember"),
              public_post("/api/account/sign-up", "Create an account with a strong password, and log in"));
GAVEL_REQUEST(desk::SignIn, customers::SessionNow, Group::customers, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, secret_except("remember"),
              public_post("/api/account/sign-in", "Log in by name or e-mail address; with `remember`, for 30 days"));
GAVEL_REQUEST(desk::ChangePassword, customers::LoggedOut, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&desk::ChangePassword::by>, kNotLogged, kAllSecret,
              post("/api/account/password", "Change your password and end your other logins"));
GAVEL_REQUEST(desk::FinishReset, customers::AccountNow, Group::customers, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_post("/api/account/password/reset", "Set a new password with the token from a reset link"));
GAVEL_REQUEST(desk::EnableTotp, customers::LoggedOut, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&desk::EnableTotp::by>, kNotLogged, kAllSecret,
              post("/api/account/totp/enable", "Turn on your second factor"));
GAVEL_REQUEST(desk::DisableTotp, customers::LoggedOut, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&desk::DisableTotp::by>, kNotLogged, kAllSecret,
              post("/api/account/totp/disable", "Turn off your second factor"));
GAVEL_REQUEST(desk::SignInByLink, customers::SessionNow, Group::customers, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, secret_except("remember"),
              public_post("/api/account/sign-in/link",
                          "Log in with the token from a verification link, and the password"));
GAVEL_REQUEST(desk::SignInByResetLink, customers::SessionNow, Group::customers, needs(Role::everybody, "logging in"),
              kNoSubject, kNotLogged, kAllSecret,
              public_post("/api/account/sign-in/reset-link", "Log in for 30 days with the token from a reset link"));
GAVEL_REQUEST(desk::CheckPassword, customers::Done, Group::customers, needs(Role::everybody, "logging in"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(customers::AskSession, customers::SessionNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AskSession::by>, kNotLogged, kAllSecret,
              get("/api/account", "Get the logged-in account"));
GAVEL_REQUEST(customers::AskCart, customers::CartNow, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AskCart::by>, kNotLogged, kAllSecret, get("/api/account/cart", "Get your cart"));
GAVEL_REQUEST(customers::AskHistory, customers::History, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AskHistory::by>, kNotLogged, secret_except("before"), kNoRoute);
GAVEL_REQUEST(customers::AskRating, customers::Rating, Group::customers, kPublic, kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/account/ratings/{seller}", "Get a seller's rating"));
GAVEL_REQUEST(customers::AskAccounts, customers::Accounts, Group::customers, needs(Role::staff, "listing accounts"),
              kNoSubject, kNotLogged, kAllSecret, get("/api/accounts", "List the accounts"));
GAVEL_REQUEST(customers::AskWatchlist, customers::Watchlist, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AskWatchlist::by>, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskLogins, customers::Logins, Group::customers, needs(Role::guest, "using an account"),
              kSubject<&customers::AskLogins::by>, kNotLogged, kAllSecret,
              get("/api/account/logins", "List your logins, and get the state of your second factor"));
GAVEL_REQUEST(customers::AskSignInPolicy, customers::SignInPolicy, Group::customers,
              needs(Role::everybody, "logging in"), kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/account/policy", "Get the rules for passwords and second factors"));
GAVEL_REQUEST(customers::AskRegistrationRules, customers::RegistrationRules, Group::customers, kPublic, kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskChanges, customers::Changes, Group::customers,
              needs(Role::managers, "reading the staff log"), kNoSubject, kNotLogged, secret_except("before"),
              get("/api/accounts/log", "List what staff have changed, latest first"));
GAVEL_REQUEST(customers::AskSetup, customers::Setup, Group::customers, kPublic, kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/account/setup", "Find out whether sign-up accepts a `setup_token`"));

// Requests that only nodes send.

GAVEL_REQUEST(customers::CreateAccount, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged,
              secret_except("role"), kNoRoute);
GAVEL_REQUEST(customers::LogIn, customers::SessionNow, Group::customers, kInternal, kNoSubject, kNotLogged,
              secret_except("matched"), kNoRoute);
GAVEL_REQUEST(customers::RecordPurchase, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged,
              secret_except("purchase"), kNoRoute);
GAVEL_REQUEST(customers::FeedbackCounted, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged,
              secret_except("item"), kNoRoute);
GAVEL_REQUEST(customers::Sweep, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(customers::ReplacePassword, customers::LoggedOut, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::BeginLogin, customers::SessionNow, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::OpenAccount, customers::SessionNow, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::SetPassword, customers::LoggedOut, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::SetPasswordByLink, customers::AccountNow, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::BeginLoginByLink, customers::SessionNow, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::SetTotp, customers::LoggedOut, Group::customers, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(customers::SetPerson, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(customers::ListWatchers, customers::Watchers, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::RecordChange, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(customers::SecurityNoticesQueued, customers::Done, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskPassword, customers::Password, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskUncounted, customers::Uncounted, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskHolder, customers::Holder, Group::customers, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(customers::AskCredentials, customers::Credentials, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskLastAdmin, customers::LastAdmin, Group::customers, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskSecurityNotices, customers::SecurityNotices, Group::customers, kInternal, kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskNamedAccounts, customers::NamedAccounts, Group::customers, kInternal, kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);

}  // namespace gavel::requests
