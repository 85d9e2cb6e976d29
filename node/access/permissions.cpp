#include "node/access/permissions.hpp"

#include "common/wire/client_messages.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::access {
namespace {

static_assert(static_cast<int>(Role::guest) == static_cast<int>(shop::AccountRole::guest) &&
              static_cast<int>(Role::house) == static_cast<int>(shop::AccountRole::house));

/// Fails with what the sender lacks.
Result<void> lacking(Role least, const Sender& sender, const directory::HouseRules& rules) {
  constexpr const char* kOperatorsKey = "the operator key (--key ops.key)";
  constexpr const char* kSecondFactor =
      "a second factor, which this cluster requires for staff. Set one up with: gavel account totp enable";
  const char* const owners =
      sender.operates ? "a connection from the node's own machine, as this cluster requires no key" : kOperatorsKey;
  switch (least) {
    case Role::everybody:
      return {};
    case Role::staff:
    case Role::managers:
      if (sender.owns || (sender.log_in && sender.log_in->profile.role == shop::AccountRole::house)) return {};
      if (least == Role::staff && sender.log_in && sender.log_in->profile.clerk) return {};
      if (sender.log_in && sender.log_in->totp_missing) return fail("second_factor_required"_code, kSecondFactor);
      return fail(
          "staff_required"_code,
          std::string(least == Role::staff ? "an admin or clerk account, or " : "an admin account, or ") + owners);
    case Role::operators:
      if (sender.operates) return {};
      return fail("operator_required"_code, kOperatorsKey);
    case Role::owners:
      if (sender.owns) return {};
      return fail("operator_required"_code, owners);
    case Role::nodes:
      return fail("nodes_only"_code, "one of the cluster's own nodes");
    default:
      break;
  }
  const bool accepts_any_name = !rules.accounts_required && !sender.needs_account;
  if (accepts_any_name && (least <= Role::seller || sender.operates)) return {};
  const auto needed = least > Role::house ? shop::AccountRole::house : static_cast<shop::AccountRole>(least);
  const auto required = [&] {
    // The web UI of 1.1.0 recognizes a bidder who is not approved by the words "needs the role".
    const std::string account = least == Role::clerk     ? "an admin or clerk account"
                                : least == Role::cashier ? "an admin or cashier account"
                                : least == Role::house   ? "an admin account"
                                                         : "the role " + std::string(words_for(needed));
    return accepts_any_name ? kOperatorsKey + (" or " + account) : account;
  };
  if (!sender.log_in && accepts_any_name)
    return fail("staff_required"_code, required() + ". To use an account, run: gavel login NAME");
  if (!sender.log_in && sender.needs_account) return fail("no_session"_code, std::string(wire::kLacksLogIn));
  if (!sender.log_in)
    return fail("no_session"_code, "a login. You are not logged in, or your login has expired. Run: gavel login NAME");
  const auto profile = shop::in_effect(sender.log_in->profile, rules);
  if (profile.role >= needed || (least == Role::clerk && profile.clerk)) return {};
  if (least == Role::cashier && profile.clerk && profile.cashier) return {};
  if (cluster::broken(cluster::Mistake::any_role_will_do)) return {};
  if (sender.log_in->totp_missing) return fail("second_factor_required"_code, kSecondFactor);
  if (sender.log_in->eligibility.leaving)
    return fail("deletion_pending"_code, "an active account, but " + sender.log_in->account +
                                             " is being deleted. Cancel the deletion to continue");
  return fail(needed == shop::AccountRole::house ? "staff_required"_code : "role_required"_code,
              required() + ", but " + sender.log_in->account + " has the role " + std::string(role_name(profile)) +
                  ". Ask the auction house to change it");
}

}  // namespace

Error denial_of(const Permission& permission, const Sender& sender, const directory::HouseRules& rules) {
  const auto allowed = lacking(permission.role, sender, rules);
  if (allowed) return {};
  Error denial = allowed.error();
  if (permission.deed.empty()) denial.refusal = "request_unknown"_code;
  denial.message.insert(
      0, std::string(permission.deed.empty() ? "a message of an unknown kind" : permission.deed) + " needs ");
  return denial;
}

std::string objection_to(const Permission& permission, const Sender& sender, const directory::HouseRules& rules) {
  return denial_of(permission, sender, rules).message;
}

}  // namespace gavel::access
