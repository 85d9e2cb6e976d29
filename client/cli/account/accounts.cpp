// One's own account: create, login, logout, show, alias, password; the first three of seller and buyer, too.
#include "client/cli/account/accounts.hpp"

#include <pwd.h>
#include <unistd.h>

#include "client/cli/shop/shopping.hpp"
#include "client/cli/terminal/password.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/times.hpp"
#include "client/remote/shop_rows.hpp"
#include "client/remote/sign_in.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {

const shop::Caller& Shopping::by() {
  if (by_) return *by_;
  const std::string wanted = !context_.account.empty()    ? context_.account
                             : context_.settings.as_given ? context_.settings.as
                                                          : std::string();
  by_ = need(memory_.logged_in(wanted));
  if (!by_)
    fail_with({ErrorKind::not_allowed,
               (wanted.empty() ? "you are not" : harmless(wanted) + " is not") + " logged in to cluster " +
                   context_.settings.cluster,
               {Remedy::log_in, harmless(wanted)}});
  if (context_.settings.stays) context_.account = by_->account;
  return *by_;
}

ClusterError Shopping::as_caller(ClusterError error) {
  if (by_ && error.help.remedy == Remedy::log_in) {
    memory_.forget(*by_);
    error.help.about = harmless(by_->account);
  }
  return error;
}

void Shopping::confirm_order(const std::vector<products::Wanted>& order) {
  if (!needs_confirmation(context_)) return;
  std::vector<CartRow> rows;
  std::string text;
  for (const auto& line : order) {
    auto item = need(cluster_.call(products::AskItem{line.item})).item;
    item.price = line.price;  // the purchase is made at this price or not at all
    item.units = line.units;  // so that the total includes every line
    text += "  " + describe_units(line.units, item) + "\n";
    rows.push_back({{line.item, line.units}, std::move(item)});
  }
  confirm(context_, "your order:\n" + text + "pay " + total_of(rows) + " as " + harmless(by().account) + "?");
}

std::string describe_units(std::uint64_t units, const products::ShopItem& item) {
  return plural(units, "unit") + " of item " + std::to_string(item.id) + " (" + harmless(item.name) + ") at " +
         format(item.price) + (units == 1 ? "" : " each");
}

namespace {

/// The name under which a user acts who has not given --as.
std::string default_name(const std::string& account) {
  if (!account.empty()) return account;
  const passwd* user = getpwuid(getuid());
  return user != nullptr ? user->pw_name : "anonymous";
}

}  // namespace

void recall_log_in(Settings& settings) {
  const auto memory = ShopMemory::of_user(settings);
  auto kept = memory.logged_in(settings.as_given ? settings.as : std::string());
  if (kept && !*kept && settings.as_given) kept = memory.logged_in();
  if (kept && *kept) {  // otherwise `gavel account` says what is wrong with the file
    settings.account = (*kept)->account;
    settings.log_in = (*kept)->session.bytes;
  }
  if (!settings.as_given) settings.as = default_name(settings.account);
}

namespace {

/// In a shell, before a log-in or a log-out.
void leave_rooms_of_account(Context& context) {
  if (context.rooms && (!context.settings.as_given || need(context.cluster().house_rules_near()).accounts_required))
    context.rooms->become_another();
}

void go_on_as(Context& context, const shop::Caller& caller) {
  context.notices.reset();
  context.account = context.settings.account = caller.account;
  context.settings.log_in = caller.session.bytes;
  context.cluster().set_log_in(caller);
  if (context.settings.as_given) return;
  context.settings.as = default_name(caller.account);
  context.cluster().set_name(context.settings.as);
}

}  // namespace

void keep_log_in(Context& context, Shopping& shopping, const shop::Caller& session) {
  if (const auto kept = shopping.memory().keep(session, bus::wall_now()); !kept) {
    need(shopping.cluster().call(customers::LogOut{session, false}, {Remedy::see_cart}));
    fail_with(kept.error());
  }
  if (session.account != context.settings.account) leave_rooms_of_account(context);
  go_on_as(context, session);
}

namespace {

void create_account(Context& context, const std::string& name) {
  Shopping shopping(context);
  need(
      shopping.cluster().call(desk::Enrol{name, ask_new_password(context, name)}, {Remedy::see_login, harmless(name)}));
  context.output().record({{"account", name}},
                          "created account " + harmless(name) + "; log in with: gavel login " + harmless(name));
}

void log_in(Context& context, const std::string& typed, bool remember) {
  const std::string name = typed.empty() ? context.settings.as : typed;
  Shopping shopping(context);
  const auto password = ask_password(context, "password for " + harmless(name) + ": ");
  const auto [session, until] =
      need(sign_in(context.cluster(), name, password, remember, [&context] { return ask_code(context); }));
  keep_log_in(context, shopping, session);
  Row row{{"account", session.account}};
  if (remember) row["until"] = iso(until);
  context.output().record(row, "you are logged in as " + harmless(session.account) + "; the login expires " +
                                   (remember ? "in 30 days" : "when it is unused for " + print(customers::kIdle)));
}

void log_out(Context& context, bool everywhere) {
  Shopping shopping(context);
  const auto by = shopping.by();
  leave_rooms_of_account(context);
  const auto ended = shopping.call(customers::LogOut{by, everywhere}, {Remedy::see_cart}).sessions;
  shopping.memory().forget(by);
  go_on_as(context, {});
  if (const auto other = shopping.memory().logged_in(); other && *other)
    std::cerr << "gavel: " << harmless((*other)->account) << " is still logged in on this machine\n";
  context.output().record({{"account", by.account}, {"sessions", ended}},
                          harmless(by.account) + " is logged out" +
                              (everywhere ? " everywhere: " + std::to_string(ended) +
                                                (ended == 1 ? " session has ended" : " sessions have ended")
                                          : ""));
}

void show_account(Context& context) {
  Shopping shopping(context);
  const auto now = shopping.call(customers::Stay{shopping.by()}, {Remedy::see_cart});
  const auto rating = need(shopping.cluster().call(customers::AskRating{now.account}));
  const auto rules = need(context.cluster().house_rules_near());
  const auto profile = shop::in_effect(now.profile, rules);
  Row all{{"account", now.account},
          {"until", iso(now.until)},
          {"thumbs_up", rating.thumbs_up},
          {"thumbs_down", rating.thumbs_down}};
  all.update(profile_row(profile));
  std::string text = "you are logged in as " + harmless(now.account) +
                     (now.is_remembered() ? ", until " : ", at least until ") + moment(now.until);
  if (rules.accounts_required || now.profile != shop::Profile{}) text += "\n" + describe_profile(profile);
  if (now.totp_missing) text += "\nyour staff role applies once you have run: gavel account totp enable";
  context.output().record(all, text);
}

void take_alias(Context& context, const std::string& alias) {
  Shopping shopping(context);
  const auto now = shopping.call(customers::TakeAlias{shopping.by(), alias}, {Remedy::see_account});
  go_on_as(context, shopping.by());  // under new sessions
  const bool counts = need(context.cluster().house_rules_near()).accounts_required;
  context.output().record({{"account", now.account}, {"alias", alias.empty() ? Row() : Row(alias)}},
                          "you bid as " + harmless(alias.empty() ? now.account : alias) +
                              (counts ? " from now on" : " once this cluster requires accounts"));
}

void change_password(Context& context) {
  Shopping shopping(context);
  const std::string name = shopping.by().account;
  const auto present = ask_password(context, "current password for " + harmless(name) + ": ");
  // The current password is enough for a change, so an expired login is no error here.
  const auto login = shopping.cluster().call(customers::Stay{shopping.by()}, {Remedy::see_cart});
  shop::Profile profile = login ? login->profile : shop::Profile{};
  profile.clerk = profile.clerk || (login && login->totp_missing);  // The profile hides the staff role then.
  const auto next = ask_new_password(context, name, profile);
  keep_log_in(context, shopping, need(replace_password(context.cluster(), shopping.by(), present, next)));
  context.output().record({{"account", name}},
                          "changed the password of " + harmless(name) + " and ended the account's other sessions");
}

/// `path`: what the examples begin with.
void add_login_and_logout(args::Command& under, Context& context, const std::string& path) {
  auto* name = under.keep<std::string>();
  auto* enter = under.add_subcommand("login",
                                     "Log in to an account\n\n"
                                     "Examples:\n" +
                                         path + "login ann\n" + path + "login ann@example.org --remember\n" + path +
                                         "login ann < password.txt\n\n"
                                         "Later commands act as this account. If you are logged in to several "
                                         "accounts, they use the latest login, or the one that --as names.");
  enter->add_option("NAME", *name, "The account's name or verified e-mail address (default: --as)")->check(given);
  auto* remember = under.keep<bool>(false);
  enter->add_flag("--remember", *remember, "Stay logged in for 30 days");
  enter->callback(context.deferred([&context, name, remember] { log_in(context, *name, *remember); }));

  auto* leave = under.add_subcommand("logout",
                                     "Log out\n\n"
                                     "Examples:\n" +
                                         path + "logout\n" + path + "logout --everywhere");
  auto* everywhere = under.keep<bool>(false);
  leave->add_flag("--everywhere", *everywhere, "End the account's sessions on all machines");
  leave->callback(context.deferred([&context, everywhere] { log_out(context, *everywhere); }));
}

void add_alias_command(args::Command& account, Context& context) {
  auto* command = account.add_subcommand("alias",
                                         "Bid under an alias that only admins can trace\n\n"
                                         "Examples:\n"
                                         "  gavel account alias magpie\n"
                                         "  gavel account alias --off");
  auto* alias = account.keep<std::string>();
  auto* name =
      command->add_option("ALIAS", *alias, "The alias, up to 32 characters. It stays reserved for you")->check(given);
  auto* off = command->add_flag("--off")->description("Bid under your account name again")->excludes(name);
  command->callback([&context, alias, off] {
    if (alias->empty() && off->count() == 0) args::fail_required("ALIAS or --off");
    context.action = [&context, alias] { take_alias(context, *alias); };
  });
}

void add_create_command(args::Command& account, Context& context) {
  auto* name = account.keep<std::string>();
  auto* open = account.add_subcommand("create",
                                      "Create your own account\n\n"
                                      "Examples:\n"
                                      "  gavel account create ann\n"
                                      "  gavel account create ann < password.txt\n\n"
                                      "Gavel prompts for the password, or reads one line from standard input.");
  open->add_option("NAME", *name, "The account name, up to 32 characters")->required()->check(given);
  open->callback(context.deferred([&context, name] { create_account(context, *name); }));
}

}  // namespace

void add_account_commands(args::Command& app, Context& context) {
  auto* account = app.add_subcommand("account",
                                     "Manage accounts, roles and limits\n\n"
                                     "Examples:\n"
                                     "  gavel account create ann\n"
                                     "  gavel account login ann\n"
                                     "  gavel account show\n"
                                     "  gavel account logout\n"
                                     "  gavel account set ann --role bidder --limit 5000");
  account->require_subcommand(0, 1);
  account->callback(context.deferred([&context] { show_account(context); }));
  add_create_command(*account, context);
  add_login_and_logout(*account, context, "  gavel account ");
  account
      ->add_subcommand("show",
                       "Show your account and when the login expires\n\nExamples:\n  gavel account show -o json")
      ->callback(context.deferred([&context] { show_account(context); }));
  add_alias_command(*account, context);
  account
      ->add_subcommand("password",
                       "Change your password and end other sessions\n\n"
                       "Examples:\n"
                       "  gavel account password\n\n"
                       "Gavel prompts for the current and the new password, or reads two lines from standard input.")
      ->callback(context.deferred([&context] { change_password(context); }));
  add_sign_in_commands(*account, context);
  add_account_management(*account, context);

  add_login_and_logout(app, context, "  gavel ");
}

}  // namespace gavel::cli
