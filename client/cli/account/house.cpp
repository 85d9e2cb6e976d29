// What the house decides: its rules (house), and who has which role and limit (account add, set, list, reset).
#include "client/cli/shop/shopping.hpp"
#include "client/cli/terminal/password.hpp"
#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/pages.hpp"
#include "client/remote/placement.hpp"
#include "client/remote/shop_rows.hpp"
#include "client/remote/sign_in.hpp"
#include "common/base/duration_text.hpp"
#include "common/requests/directory.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::cli {
namespace {

struct HouseOptions {
  std::string name, role, limit, accounts, bidders, zone, replicas, archive_after;
};

/// Nothing if none was typed; 0 for the word that takes a limit away.
std::optional<Money> typed_limit(const std::string& text, const std::string& none) {
  if (text.empty()) return {};
  if (text == none) return Money{};
  if (text.find_first_of("123456789") == std::string::npos)
    fail_with(Exit::usage, "--limit must be an amount above 0, or '" + none +
                               "'; to stop an account from bidding, set --role guest");
  return read_amount(text, {}, {});
}

std::optional<shop::AccountRole> typed_role(const std::string& text) {
  if (text == "clerk" || text == "cashier") return shop::AccountRole::bidder;
  for (std::uint8_t i = 0; is_known(shop::AccountRole{i}); ++i)
    if (words_for(shop::AccountRole{i}) == text) return shop::AccountRole{i};
  return {};
}

bool is_clerk(const HouseOptions& options) { return options.role == "clerk" || options.role == "cashier"; }

/// Adds the chosen numbers of replicas to the settings.
void describe_replicas(const directory::Placement& placement, Row& all, std::string& text) {
  all["replicas"] = placement.replicas == 0 ? Row() : Row(placement.replicas);
  all["sale_replicas"] = Row::object();
  text += "\nreplicas  " + (placement.replicas == 0 ? "the default number" : std::to_string(placement.replicas)) +
          " for each auction and sale";
  for (const auto& [sale, replicas] : placement.sales) {
    all["sale_replicas"][sale] = replicas;
    text += "\n          " + std::to_string(replicas) + " for sale " + harmless(sale);
  }
}

std::optional<Duration> typed_archive_delay(const std::string& text) {
  if (text.empty()) return {};
  if (text == "never") return Duration();
  const auto delay = read_duration(text);
  // A bare number would mean seconds, and archive every settled sale at once.
  if (!delay || text.find_first_of("smhd") == std::string::npos || *delay > directory::kMaxArchiveDelay)
    fail_with(Exit::usage, "--archive-after must be 'never', or a time with its unit, such as 90d");
  return *delay;
}

void describe_archiving(Cluster& cluster, Row& all, std::string& text) {
  const Duration after = need(cluster.call(directory::AskArchiving{})).after;
  all["archive_after_ms"] = after == Duration() ? Row() : Row(after / 1ms);
  const std::string delay = after % 24h == Duration() ? std::to_string(after / 24h) + 'd' : print(after);
  if (after != Duration()) text += "\narchive   settled sales " + delay + " after they close";
}

void house_rules(Context& context, const HouseOptions& options) {
  directory::SetHouseRules change{.limit = typed_limit(options.limit, "none")};
  if (!options.accounts.empty()) change.accounts_required = options.accounts == "required";
  if (!options.bidders.empty()) change.bidders_approved = options.bidders == "approved";
  if (!options.zone.empty()) {
    if (const auto known = check_zone(options.zone); !known) fail_with(Exit::usage, "--zone: " + known.error().message);
    change.zone = options.zone;
  }
  if (const auto after = typed_archive_delay(options.archive_after))
    need(context.cluster().call(directory::SetArchiving{*after}));
  const bool changes = change.accounts_required || change.bidders_approved || change.limit || change.zone;
  const auto rules = need(changes ? context.cluster().set(change) : context.cluster().house_rules());
  if (!options.replicas.empty()) need(set_replicas(context.cluster(), {}, parse_replicas(options.replicas).value()));
  Row all{{"accounts", rules.accounts_required ? "required" : "free"},
          {"bidders", rules.bidders_approved ? "approved" : "everybody"}};
  all.update(limit_row(rules.limit));
  std::string text = rules.accounts_required
                         ? "accounts  required: users must log in to bid, chat and like"
                         : "accounts  free: authentication is off, so bidders and limit apply only in the web UI";
  text += rules.bidders_approved ? "\nbidders   approved: an account is a guest until an admin gives it a role"
                                 : "\nbidders   everybody: every account may bid";
  text += "\nlimit     " +
          (rules.limit.minor == 0
               ? "none"
               : format(rules.limit) + " for each bid in an auction, and for all lots together in a sale") +
          ", unless an account has its own";
  all["zone"] = rules.zone.empty() ? Row() : Row(rules.zone);
  if (!rules.zone.empty()) text += "\nzone      " + harmless(rules.zone);
  describe_replicas(need(placement_now(context.cluster())), all, text);
  describe_archiving(context.cluster(), all, text);
  context.output().record(all, text);
}

Row account_row(const customers::Account& account, const directory::HouseRules& rules) {
  Row all{{"account", account.name}};
  all.update(profile_row(shop::in_effect(account.profile, rules)));
  all["aliases"] = account.aliases;
  all["made"] = iso(account.made);
  all["totp"] = account.totp;
  return all;
}

void add_account(Context& context, const HouseOptions& options) {
  const auto role = typed_role(options.role).value();
  const bool clerk = is_clerk(options);
  const auto password = ask_new_password(context, options.name, {.role = role, .clerk = clerk});
  need(context.cluster().call(desk::AddAccount{options.name, password, role, clerk}, {Remedy::see_accounts}));
  if (options.role == "cashier")
    need(context.cluster().call(customers::SetRights{.name = options.name, .cashier = true}, {Remedy::see_accounts}));
  const std::string name = harmless(options.name);
  context.output().record(
      {{"account", options.name}, {"role", options.role}},
      "created account " + name + " with the role " + options.role + "; log in with: gavel login " + name);
}

void set_rights(Context& context, const HouseOptions& options) {
  const customers::SetRights rights{options.name, typed_role(options.role), typed_limit(options.limit, "usual"),
                                    is_clerk(options), options.role == "cashier"};
  if (!rights.role && !rights.limit) fail_with(Exit::usage, "nothing to change; give --role, --limit or both");
  const auto rules = need(context.cluster().house_rules());
  const auto account = need(context.cluster().call(rights, {Remedy::see_accounts})).account;
  context.output().record(account_row(account, rules),
                          harmless(account.name) + ": " + describe_profile(shop::in_effect(account.profile, rules)));
  if (!rules.accounts_required)
    std::cerr
        << "gavel: this applies to bids only in the web UI until you run: gavel cluster settings --accounts required\n";
}

void list_accounts(Context& context, const HouseOptions& options) {
  const auto rules = need(context.cluster().house_rules());
  const auto names = [](const Row& all) { return harmless(joined(all.get<std::vector<std::string>>())); };
  Section section{"accounts",
                  {{"account", "ACCOUNT"}, {"role", "ROLE"}, {"limit", "LIMIT"}, {"aliases", "ALIASES", names}},
                  {},
                  options.role.empty() ? "no accounts yet" : "no account has that role"};
  const std::string& wanted = options.role;
  for (const auto& account : need(all_accounts(context.cluster())))
    if (wanted.empty() || wanted == role_name(account.profile) ||
        wanted == role_name(shop::in_effect(account.profile, rules)))
      section.rows.push_back(account_row(account, rules));
  context.output().list(section);
}

/// If the account does not exist or the user lacks the right, the reset itself reports that.
shop::Profile profile_of_account(Cluster& cluster, const std::string& name) {
  auto accounts = all_accounts(cluster);
  if (!accounts && accounts.error().kind == ErrorKind::not_allowed) return {};
  for (const customers::Account& account : need(std::move(accounts)))
    if (unicode::folded(account.name) == unicode::folded(name)) return account.profile;
  return {};
}

void reset_password(Context& context, const HouseOptions& options) {
  const auto password = ask_new_password(context, options.name, profile_of_account(context.cluster(), options.name));
  const auto ended = need(context.cluster().call(desk::ResetPassword{options.name, password},
                                                 {Remedy::see_login, harmless(options.name)}))
                         .sessions;
  context.output().record({{"account", options.name}, {"sessions", ended}},
                          "reset the password of " + harmless(options.name) + " and ended the account's sessions");
}

struct HouseCommand {
  HouseCommand(args::Command& under, Context& context, void (*run)(Context&, const HouseOptions&),
               const std::string& name, const std::string& about)
      : app(under.add_subcommand(name, about)) {
    app->callback(context.deferred([&context, run, typed = options] { run(context, *typed); }));
  }
  void takes_name() const { app->add_option("NAME", options->name, "The account")->required()->check(given); }
  args::Option* takes_role(const std::string& about) const {
    return app->add_option("--role", options->role, about)
        ->check(args::IsMember({"guest", "bidder", "seller", "clerk", "cashier", "house", "usual"}));
  }
  void takes_limit(const std::string& about) const {
    app->add_option("--limit", options->limit, about)->check(given)->type_name("AMOUNT");
  }

  args::Command* app;
  HouseOptions* options = app->keep<HouseOptions>();
};

}  // namespace

void add_house_command(args::Command& cluster, Context& context) {
  const HouseCommand house(cluster, context, house_rules, "settings",
                           "Show or change who may bid, how much, and the number of replicas\n\n"
                           "Examples:\n"
                           "  gavel cluster settings\n"
                           "  gavel cluster settings --accounts required --bidders approved\n"
                           "  gavel cluster settings --archive-after 90d\n"
                           "  gavel cluster settings --replicas 5");
  house.app->add_option("--accounts", house.options->accounts, "Set whether users must log in to bid, chat and like")
      ->check(args::IsMember({"required", "free"}));
  house.app->add_option("--bidders", house.options->bidders, "Set which accounts may bid")
      ->check(args::IsMember({"everybody", "approved"}));
  house.app->add_option("--zone", house.options->zone, "Set the time zone of new sales, such as Europe/Berlin")
      ->check(given);
  house.app
      ->add_option("--replicas", house.options->replicas,
                   "Set the number of replicas of each auction and sale, including running ones. The default is 4, or "
                   "5 or 3 if the failure domains require it")
      ->check(args::IsMember({"3", "5", "7", "default"}));
  house.app
      ->add_option("--archive-after", house.options->archive_after,
                   "Archive each settled sale this long after it closed, or 'never'")
      ->type_name("TIME")
      ->check(given);
  house.takes_limit("Set the default bidding limit, or 'none'");
}

void add_account_management(args::Command& account, Context& context) {
  const std::string roles =
      "Set the role. A clerk runs the desk and registers bidders, a cashier is a clerk who also takes payments, "
      "house is the admin role, and usual follows the cluster settings";
  const HouseCommand add(account, context, add_account, "add",
                         "Create an account with a role (admin)\n\n"
                         "Examples:\n"
                         "  gavel account add office --role house --key ops.key\n"
                         "  gavel account add sue --role seller < password.txt");
  add.takes_name();
  add.takes_role(roles)->required();

  const HouseCommand set(account, context, set_rights, "set",
                         "Change an account's role or limit (admin)\n\n"
                         "Examples:\n"
                         "  gavel account set ann --role bidder --limit 5000\n"
                         "  gavel account set eve --role guest");
  set.takes_name();
  set.takes_role(roles);
  set.takes_limit("Set the bidding limit, or 'usual' for the cluster's default");

  HouseCommand(account, context, list_accounts, "list",
               "List accounts, roles, limits and aliases (admin)\n\n"
               "Examples:\n"
               "  gavel account list\n"
               "  gavel account list --role usual     accounts with no assigned role")
      .takes_role("List only accounts with this role");

  HouseCommand(account, context, reset_password, "reset",
               "Reset an account's password (operator)\n\n"
               "Examples:\n"
               "  gavel account reset ann --key ops.key")
      .takes_name();
}

}  // namespace gavel::cli
