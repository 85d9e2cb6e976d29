// The commands for logins, links, the second factor and the sign-in policy.
#include "client/remote/sign_in.hpp"

#include <unistd.h>

#include <iostream>

#include "client/cli/account/accounts.hpp"
#include "client/cli/terminal/password.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/times.hpp"
#include "common/totp/totp.hpp"

namespace gavel::cli {
namespace {

void list_logins(Context& context) {
  Shopping shopping(context);
  const auto time = [](WallTime when) { return when == WallTime{} ? Row() : Row(iso(when)); };
  const auto mark = [](const Row& current) { return std::string(current.get<bool>() ? "*" : ""); };
  Section section{"logins",
                  {{"login", "LOGIN"},
                   {"current", "CURRENT", mark},
                   {"device", "DEVICE"},
                   {"address", "ADDRESS"},
                   {"last_used", "LAST USED", moment_in},
                   {"until", "EXPIRES", moment_in}},
                  {},
                  "no logins"};
  for (const auto& login : shopping.call(customers::AskLogins{shopping.by()}).logins)
    section.rows.push_back({{"login", login.id},
                            {"current", login.current},
                            {"remembered", login.remembered},
                            {"device", login.device},
                            {"address", login.address},
                            {"began", time(login.began)},
                            {"last_used", time(login.last_used)},
                            {"until", time(login.until)}});
  context.output().list(section);
}

void revoke_login(Context& context, const std::string& login) {
  Shopping shopping(context);
  shopping.call(customers::RevokeLogin{shopping.by(), login});
  context.output().record({{"login", login}}, "revoked login " + harmless(login));
}

void redeem_verification_link(Context& context, const std::string& token) {
  Shopping shopping(context);
  const auto verify = [&] { return context.cluster().call(people::VerifyAddress{context.settings.account, {token}}); };
  auto verified = verify();
  if (!verified && verified.error().kind == ErrorKind::not_allowed) {
    const auto password = ask_password(context, "password of the account that requested the link: ");
    keep_log_in(context, shopping,
                need(sign_in_by_link(context.cluster(), token, password, [&context] { return ask_code(context); })));
    verified = verify();
  }
  need(std::move(verified));
  context.output().record(
      {{"verified", true}, {"account", context.settings.account}},
      "verified the e-mail address of " + harmless(context.settings.account) + "; you can now log in with it");
}

/// Throws Failure{rejected} unless the user is at a terminal and confirms.
void confirm_one_person(Context& context, const people::LinkToken& token) {
  const people::Details own = need(context.cluster().call(people::AskOwnPerson{})).people.at(0).details;
  const std::string guest = harmless(need(context.cluster().call(people::AskInvitation{token})).name);
  const std::string holder = harmless(own.name.empty() ? own.company : own.name);
  const std::string names = "this invitation is for " + guest + ", but your account has the name " + holder;
  const std::string advice = "Two people cannot share an account, so ask staff to invite " + guest +
                             " at their own address, or bid at the desk";
  const std::string effect = "Accepting replaces the name " + holder + " with " + guest +
                             ", and combines all their bids and invoices. That cannot be undone.";
  ClusterError refusal{ErrorKind::rejected, "nothing was changed. " + advice};
  refusal.code = "names_differ"_code;
  if (!somebody_is_there(context))
    refusal.message = names + ". If both names are one person, add --same-person. " + advice;
  else if (agrees(context, names + ".\n" + effect + "\nare " + guest + " and " + holder + " one person?"))
    return;
  fail_with(refusal);
}

void accept_guest_invitation(Context& context, const std::string& link, bool same_person) {
  const std::string account = Shopping(context).by().account;
  const people::LinkToken token{token_in(link)};
  auto accepted = context.cluster().call(people::AcceptInvitation{account, token});
  if (!accepted && accepted.error().code == "names_differ"_code) {
    if (!same_person) confirm_one_person(context, token);
    accepted = context.cluster().call(people::AcceptInvitation{account, token, true});
  }
  if (!accepted && accepted.error().code == "address_taken"_code)
    accepted.error().message += ". If it is someone else's, ask staff to invite you at your own address";
  need(std::move(accepted));
  context.output().record({{"account", account}},
                          harmless(account) + " now has the invited guest's details and paddle");
}

void cancel_address_change(Context& context) {
  const std::string account = Shopping(context).by().account;
  const std::string email = need(context.cluster().call(people::AskAddressChange{})).email;
  if (!email.empty()) need(context.cluster().call(people::CancelAddressChange{account}));
  context.output().record({{"cancelled", !email.empty()}},
                          email.empty() ? "no new e-mail address waits for its verification"
                                        : "cancelled the change of your e-mail address to " + harmless(email));
}

void verify_address(Context& context, const std::string& link) {
  if (!link.empty()) return redeem_verification_link(context, token_in(link));
  const bool verified =
      need(context.cluster().call(people::RequestVerification{Shopping(context).by().account})).verdict !=
      people::LinkVerdict::ok;
  context.output().record({{"verified", verified}},
                          verified ? "your e-mail address is already verified"
                                   : "a link is on its way to your e-mail address; it works for 3 days");
}

void recover_account(Context& context, const std::string& email) {
  if (!email.empty()) {
    if (email.find('@') == std::string::npos)
      fail_with(Exit::usage, "'" + harmless(email) + "' is not an e-mail address; give the address that you verified");
    need(context.cluster().call(people::RequestReset{{email}}));
    return context.output().record(
        {{"email", email}}, "if an account has verified " + harmless(email) +
                                ", a link is on its way. Within an hour, open it or run: gavel account recover --link");
  }
  const auto link = ask_password(context, "link from the e-mail: ", "link");
  const auto account = need(context.cluster().call(desk::FinishReset{{token_in(link.bytes)},
                                                                     ask_repeated_password(context, "your account")}))
                           .account.name;
  context.output().record({{"account", account}}, "changed the password of " + harmless(account) +
                                                      " and ended its logins; log in with: gavel login " +
                                                      harmless(account));
}

void show_totp(Context& context) {
  Shopping shopping(context);
  const auto state = shopping.call(customers::AskLogins{shopping.by()});
  context.output().record(
      {{"totp", state.totp}, {"required", state.totp_required}, {"recovery_codes_left", state.recovery_codes_left}},
      state.totp
          ? "the second factor is on; you have " + plural(state.recovery_codes_left, "recovery code") + " left"
          : std::string("the second factor is off") + (state.totp_required ? ", and your role requires it" : "") +
                "; turn it on with: gavel account totp enable");
}

void enable_totp(Context& context) {
  Shopping shopping(context);
  desk::EnableTotp enable{shopping.by()};
  if (shopping.call(customers::AskLogins{enable.by}).totp)
    fail_with(Exit::rejected, "the second factor is already on; to replace it, first run: gavel account totp disable");
  enable.password = ask_password(context, "password for " + harmless(enable.by.account) + ": ");
  enable.secret = {totp::new_secret()};
  std::cerr << "Add this key to your authenticator app: " << enable.secret.bytes << '\n'
            << totp::uri(enable.secret.bytes, context.settings.cluster, enable.by.account) << '\n';
  const auto codes = totp::new_recovery_codes();
  for (const auto& code : codes) enable.recovery_codes.push_back({code});
  // At a terminal, a typing error does not cost the key that is already in the app.
  for (int retries = ::isatty(STDIN_FILENO) != 0 ? 2 : 0;; --retries) {
    enable.code = ask_password(context, "code from the app: ", "code");
    auto enabled = call_with_password(context.cluster(), enable);
    if (enabled || retries == 0 || enabled.error().kind != ErrorKind::not_allowed) {
      shopping.done(std::move(enabled));
      break;
    }
    std::cerr << "gavel: " << enabled.error().message << '\n';
    enable.password = ask_password(context, "password for " + harmless(enable.by.account) + ": ");
  }
  context.output().record({{"account", enable.by.account}, {"recovery_codes", codes}},
                          "turned on the second factor and ended your other logins.\n"
                          "Keep these recovery codes safe. Each works once in place of a code from the app:\n  " +
                              joined(codes, "\n  "));
}

void disable_totp(Context& context) {
  Shopping shopping(context);
  desk::DisableTotp disable{shopping.by()};
  disable.password = ask_password(context, "password for " + harmless(disable.by.account) + ": ");
  disable.code = ask_code(context);
  shopping.done(call_with_password(context.cluster(), disable));
  context.output().record({{"account", disable.by.account}}, "turned off the second factor");
}

void reset_totp(Context& context, const std::string& name) {
  const auto ended = need(context.cluster().call(customers::ResetTotp{name})).sessions;
  context.output().record({{"account", name}, {"sessions", ended}},
                          "removed the second factor of " + harmless(name) + " and ended the account's logins");
}

struct PolicyOptions {
  std::string passwords, staff_totp;
  std::uint32_t minimum_length = 0;
};

void sign_in_policy(Context& context, const PolicyOptions& options) {
  customers::SetSignInPolicy change;
  if (!options.passwords.empty()) change.strong_passwords = options.passwords == "everywhere";
  if (!options.staff_totp.empty()) change.staff_totp = options.staff_totp == "required";
  if (options.minimum_length != 0) change.minimum_length = options.minimum_length;
  const bool changes = change.strong_passwords || change.staff_totp || change.minimum_length;
  const auto policy =
      need(changes ? context.cluster().call(change) : context.cluster().call(customers::AskSignInPolicy{}));
  context.output().record(
      {{"password_rules", policy.strong_passwords ? "everywhere" : "web"},
       {"min_length", policy.minimum_length},
       {"staff_totp", policy.staff_totp ? "required" : "optional"}},
      std::string("password-rules  ") +
          (policy.strong_passwords ? "everywhere: every new password is checked"
                                   : "web: passwords that are set on the pages or with a reset link are checked") +
          "\nmin-length      " + std::to_string(policy.minimum_length) + " characters\nstaff-totp      " +
          (policy.staff_totp
               ? "required: admins and clerks have a bidder's rights until they run gavel account totp enable"
               : "optional"));
}

void add_totp_commands(args::Command& account, Context& context) {
  auto* totp = account.add_subcommand("totp",
                                      "Show, turn on or turn off your second factor\n\n"
                                      "Examples:\n"
                                      "  gavel account totp\n"
                                      "  gavel account totp enable");
  totp->require_subcommand(0, 1);
  totp->callback(context.deferred([&context] { show_totp(context); }));
  totp->add_subcommand("enable",
                       "Require a code from an authenticator app at each login\n\n"
                       "Examples:\n"
                       "  gavel account totp enable\n\n"
                       "Gavel prompts for your password, shows a key for the app, and prompts for the app's code.")
      ->callback(context.deferred([&context] { enable_totp(context); }));
  totp->add_subcommand("disable",
                       "Turn off your second factor\n\n"
                       "Examples:\n"
                       "  gavel account totp disable\n\n"
                       "Gavel prompts for your password, and for a code or a recovery code.")
      ->callback(context.deferred([&context] { disable_totp(context); }));
  auto* reset = totp->add_subcommand("reset",
                                     "Remove a lost second factor (operator)\n\n"
                                     "Examples:\n"
                                     "  gavel account totp reset office --key ops.key");
  auto* name = reset->keep<std::string>();
  reset->add_option("NAME", *name, "The account")->required()->check(given);
  reset->callback(context.deferred([&context, name] { reset_totp(context, *name); }));
}

void add_link_commands(args::Command& account, Context& context) {
  auto* verify = account.add_subcommand(
      "verify",
      "Request or redeem a link that verifies your e-mail address\n\n"
      "Examples:\n"
      "  gavel account verify\n"
      "  gavel account verify 'https://example.org/account/verify?token=9f2c'\n"
      "  gavel account verify --cancel\n\n"
      "If you redeem a link while you are logged out, Gavel prompts for your password and logs you in.");
  auto* link = verify->keep<std::string>();
  auto* link_option =
      verify->add_option("LINK", *link, "The link from the e-mail. Without it, Gavel sends a new link")->check(given);
  auto* cancel = verify->keep<bool>(false);
  verify->add_flag("--cancel", *cancel, "Cancel a change of address, and keep your verified one")
      ->excludes(link_option);
  verify->callback(context.deferred(
      [&context, link, cancel] { *cancel ? cancel_address_change(context) : verify_address(context, *link); }));

  auto* accept = account.add_subcommand("accept",
                                        "Accept an invitation, and merge the guest's record with your account's\n\n"
                                        "Examples:\n"
                                        "  gavel account accept 'https://example.org/account/invitation?token=9f2c'\n\n"
                                        "If your account has another name, Gavel asks whether you are the guest.");
  auto* invitation = accept->keep<std::string>();
  accept->add_option("LINK", *invitation, "The link from the e-mail")->required()->check(given);
  auto* same_person = accept->keep<bool>(false);
  accept->add_flag("--same-person", *same_person,
                   "Confirm that the guest's name and your account's name are one person");
  accept->callback(context.deferred(
      [&context, invitation, same_person] { accept_guest_invitation(context, *invitation, *same_person); }));

  auto* recover = account.add_subcommand("recover",
                                         "Reset a forgotten password by e-mail\n\n"
                                         "Examples:\n"
                                         "  gavel account recover ann@example.org\n"
                                         "  gavel account recover --link");
  auto* email = recover->keep<std::string>();
  auto* address = recover->add_option("EMAIL", *email, "Send a link to this verified address")->check(given);
  auto* redeem = recover->add_flag("--link")
                     ->description("Prompt for the link from the e-mail and a new password")
                     ->excludes(address);
  recover->callback([&context, email, redeem] {
    if (email->empty() && redeem->count() == 0) args::fail_required("EMAIL or --link");
    context.action = [&context, email] { recover_account(context, *email); };
  });
}

void add_policy_command(args::Command& account, Context& context) {
  auto* policy = account.add_subcommand("policy",
                                        "Show or change the rules for passwords and second factors\n\n"
                                        "Examples:\n"
                                        "  gavel account policy\n"
                                        "  gavel account policy --password-rules everywhere --staff-totp required");
  auto* options = policy->keep<PolicyOptions>();
  policy->add_option("--password-rules", options->passwords, "Set where short and common passwords are refused")
      ->check(args::IsMember({"web", "everywhere"}));
  policy->add_option("--min-length", options->minimum_length, "Set the minimum length of a password, in characters")
      ->check(args::Range(customers::kLeastMinimumLength, customers::kMostMinimumLength));
  policy->add_option("--staff-totp", options->staff_totp, "Set whether admins and clerks need a second factor")
      ->check(args::IsMember({"required", "optional"}));
  policy->callback(context.deferred([&context, options] { sign_in_policy(context, *options); }));
}

}  // namespace

void add_sign_in_commands(args::Command& account, Context& context) {
  account
      .add_subcommand("logins",
                      "List your logins in browsers and on other machines\n\nExamples:\n  gavel account logins")
      ->callback(context.deferred([&context] { list_logins(context); }));
  auto* revoke =
      account.add_subcommand("revoke", "End one of your logins\n\nExamples:\n  gavel account revoke 3fa9c41b07de");
  auto* login = revoke->keep<std::string>();
  revoke->add_option("LOGIN", *login, "The login, as gavel account logins shows it")->required()->check(given);
  revoke->callback(context.deferred([&context, login] { revoke_login(context, *login); }));
  add_link_commands(account, context);
  add_totp_commands(account, context);
  add_policy_command(account, context);
}

}  // namespace gavel::cli
