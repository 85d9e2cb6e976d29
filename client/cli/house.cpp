// What the house decides: its rules (house), and who has which role and limit (account add, set, list, reset).
#include "client/cli/password.hpp"
#include "client/cli/shopping.hpp"
#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/remote/shop_rows.hpp"

namespace gavel::cli {
namespace {

struct HouseOptions {
  std::string name, role, limit, accounts, bidders, zone;
};

/// Nothing if none was typed; 0 for the word that takes a limit away.
std::optional<Money> typed_limit(const std::string& text, const std::string& none) {
  if (text.empty()) return {};
  if (text == none) return Money{};
  if (text.find_first_of("123456789") == std::string::npos)
    fail_with(Exit::usage,
              "--limit is an amount above 0, or '" + none + "'; who is not to bid at all gets --role guest");
  return read_amount(text, {}, {});
}

std::optional<shop::AccountRole> typed_role(const std::string& text) {
  for (std::uint8_t i = 0; is_known(shop::AccountRole{i}); ++i)
    if (words_for(shop::AccountRole{i}) == text) return shop::AccountRole{i};
  return {};
}

void house_rules(Context& context, const HouseOptions& options) {
  directory::SetHouseRules change{.limit = typed_limit(options.limit, "none")};
  if (!options.accounts.empty()) change.accounts_required = options.accounts == "required";
  if (!options.bidders.empty()) change.bidders_approved = options.bidders == "approved";
  if (!options.zone.empty()) {
    if (const auto known = check_zone(options.zone); !known) fail_with(Exit::usage, "--zone: " + known.error().message);
    change.zone = options.zone;
  }
  const bool changes = change.accounts_required || change.bidders_approved || change.limit || change.zone;
  const auto rules = need(changes ? context.cluster().set(change) : context.cluster().house_rules());
  Row all{{"accounts", rules.accounts_required ? "required" : "free"},
          {"bidders", rules.bidders_approved ? "approved" : "everybody"}};
  all.update(limit_row(rules.limit));
  std::string text = rules.accounts_required ? "accounts  required: bids, texts and likes come from who is logged in"
                                             : "accounts  free: everybody is who they say they are, and the other "
                                               "rules hold only for visitors of the pages";
  text += rules.bidders_approved ? "\nbidders   approved: an account is a guest until the house gives it a role"
                                 : "\nbidders   everybody who has an account";
  text +=
      "\nlimit     " +
      (rules.limit.minor == 0 ? "none"
                              : format(rules.limit) + " for each bid in an auction, for all lots together in a sale") +
      ", unless an account has its own";
  all["zone"] = rules.zone.empty() ? Row() : Row(rules.zone);
  if (!rules.zone.empty()) text += "\nzone      " + harmless(rules.zone);
  context.output().record(all, text);
}

Row account_row(const customers::Account& account, const directory::HouseRules& rules) {
  Row all{{"account", account.name}};
  all.update(profile_row(shop::in_effect(account.profile, rules)));
  all["aliases"] = account.aliases;
  all["made"] = iso(account.made);
  return all;
}

void add_account(Context& context, const HouseOptions& options) {
  const auto role = typed_role(options.role).value();
  need(ShopCalls(context.cluster()).add(desk::AddAccount{options.name, ask_new_password(context, options.name), role}));
  const std::string name = harmless(options.name);
  context.output().record(
      {{"account", options.name}, {"role", options.role}},
      name + " has an account now, with the role " + options.role + "; log in with: gavel login " + name);
}

void set_rights(Context& context, const HouseOptions& options) {
  const customers::SetRights rights{options.name, typed_role(options.role), typed_limit(options.limit, "usual")};
  if (!rights.role && !rights.limit) fail_with(Exit::usage, "say what is to change: --role, --limit, or both");
  const auto rules = need(context.cluster().house_rules());
  const auto account = need(ShopCalls(context.cluster()).set(rights));
  context.output().record(account_row(account, rules),
                          harmless(account.name) + ": " + describe_profile(shop::in_effect(account.profile, rules)));
  if (!rules.accounts_required)
    std::cerr << "gavel: outside the pages this counts for bids once accounts are required: gavel house --accounts "
                 "required\n";
}

void list_accounts(Context& context, const HouseOptions& options) {
  const auto rules = need(context.cluster().house_rules());
  const auto names = [](const Row& all) { return harmless(joined(all.get<std::vector<std::string>>())); };
  Section section{"accounts",
                  {{"account", "ACCOUNT"}, {"role", "ROLE"}, {"limit", "LIMIT"}, {"aliases", "ALIASES", names}},
                  {},
                  options.role.empty() ? "there is no account yet" : "no account has that role"};
  const auto wanted = typed_role(options.role);
  for (const auto& account : need(ShopCalls(context.cluster()).accounts()))
    if (!wanted || wanted == account.profile.role || wanted == shop::in_effect(account.profile, rules).role)
      section.rows.push_back(account_row(account, rules));
  context.output().list(section);
}

void reset_password(Context& context, const HouseOptions& options) {
  const auto ended = need(ShopCalls(context.cluster()).reset({options.name, ask_new_password(context, options.name)}));
  context.output().record({{"account", options.name}, {"sessions", ended}},
                          harmless(options.name) + " has a new password, and is logged out everywhere");
}

struct HouseCommand {
  HouseCommand(CLI::App& under, Context& context, void (*run)(Context&, const HouseOptions&), const std::string& name,
               const std::string& about)
      : app(under.add_subcommand(name, about)) {
    app->callback(
        [&context, run, typed = options] { context.action = [&context, run, typed] { run(context, *typed); }; });
  }
  void takes_name() const { app->add_option("NAME", options->name, "The account")->required()->check(given); }
  CLI::Option* takes_role(const std::string& about) const {
    return app->add_option("--role", options->role, about)
        ->check(CLI::IsMember({"guest", "bidder", "seller", "house", "usual"}));
  }
  void takes_limit(const std::string& about) const {
    app->add_option("--limit", options->limit, about)->check(given)->type_name("AMOUNT");
  }

  CLI::App* app;
  std::shared_ptr<HouseOptions> options = std::make_shared<HouseOptions>();
};

}  // namespace

void add_house_command(CLI::App& app, Context& context) {
  const HouseCommand house(app, context, house_rules, "house",
                           "The house rules: who may bid, and how much; options change them\n\n"
                           "Examples:\n"
                           "  gavel house\n"
                           "  gavel house --accounts required --bidders approved --limit 1000");
  house.app->add_option("--accounts", house.options->accounts, "Whether bids, texts and likes need a log-in")
      ->check(CLI::IsMember({"required", "free"}));
  house.app->add_option("--bidders", house.options->bidders, "Which accounts may bid")
      ->check(CLI::IsMember({"everybody", "approved"}));
  house.app->add_option("--zone", house.options->zone, "In which the times of new sales are meant, e.g. Europe/Berlin")
      ->check(given);
  house.takes_limit("The highest bid of an account without a limit of its own, or 'none'");
}

void add_account_management(CLI::App& account, Context& context) {
  const std::string roles = "Each may do what those before it may; usual: as the house rules say";
  const HouseCommand add(account, context, add_account, "add",
                         "For the house: open an account with a role\n\n"
                         "Examples:\n"
                         "  gavel account add office --role house --key ops.key\n"
                         "  gavel account add sue --role seller < password.txt");
  add.takes_name();
  add.takes_role(roles)->required();

  const HouseCommand set(account, context, set_rights, "set",
                         "For the house: approve a bidder, or change a role or a limit\n\n"
                         "Examples:\n"
                         "  gavel account set ann --role bidder --limit 5000\n"
                         "  gavel account set eve --role guest");
  set.takes_name();
  set.takes_role(roles);
  set.takes_limit("Its highest bid, or 'usual' for that of the house rules");

  HouseCommand(account, context, list_accounts, "list",
               "For the house: all accounts, with their roles, limits and aliases\n\n"
               "Examples:\n"
               "  gavel account list\n"
               "  gavel account list --role usual     those to which the house has given no role")
      .takes_role("Only these");

  HouseCommand(account, context, reset_password, "reset",
               "For operators: set a new password for who has lost theirs\n\n"
               "Examples:\n"
               "  gavel account reset ann --key ops.key")
      .takes_name();
}

}  // namespace gavel::cli
