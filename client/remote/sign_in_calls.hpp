// Requests for logins, passwords, the second factor and the links that are sent by e-mail.
#pragma once

#include <functional>
#include <string>

#include "client/remote/cluster.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"

namespace gavel::cli {

/// Returns the token of a link. Text that is not a link is taken to be the token itself.
std::string token_in(const std::string& link);

class SignInCalls {
 public:
  explicit SignInCalls(Cluster& cluster) : cluster_(cluster) {}

  struct Login {
    shop::Caller caller;
    WallTime until;
  };
  /// `name` may be an e-mail address. `ask_code` is called if the account has a second factor. A login that needs
  /// nothing new uses the request of version 1.0.0, so it works with every cluster.
  ClusterResult<Login> log_in(const std::string& name, const desk::Password& password, bool remember,
                              const std::function<desk::Password()>& ask_code);
  /// Logs in to the account that requested a verification link.
  ClusterResult<shop::Caller> log_in_by_link(const std::string& token, const desk::Password& password,
                                             const std::function<desk::Password()>& ask_code);
  /// Returns which password rule a new password breaks. The result is empty if it breaks none.
  ClusterResult<std::string> weakness_of(const std::string& name, const desk::Password& password);
  /// Returns the login to continue with, which may be a new one.
  ClusterResult<shop::Caller> change_password(const shop::Caller& by, const desk::Password& password,
                                              const desk::Password& next);
  /// Returns the account's name.
  ClusterResult<std::string> finish_reset(const desk::FinishReset& reset);

  ClusterResult<customers::Logins> logins(const shop::Caller& by);
  /// For RevokeLogin and ResetTotp. Returns how many logins ended.
  ClusterResult<std::uint32_t> end_logins(const customers::Command& ending);
  /// For EnableTotp and DisableTotp. Returns how many logins ended.
  ClusterResult<std::uint32_t> set_totp(const desk::Request& request);

  ClusterResult<customers::SignInPolicy> policy();
  ClusterResult<customers::SignInPolicy> set(const customers::SetSignInPolicy& change);

  /// Every verdict other than `ok` and `already_verified` is an error.
  ClusterResult<people::LinkVerdict> send(const people::LinkCommand& link);

  /// The address that waits for its verification before it replaces the verified one. It is empty if there is none.
  ClusterResult<std::string> new_address();

  /// Whether the cluster supports `log_in_by_link`, `weakness_of` and CancelAddressChange.
  ClusterResult<bool> has_safeguards();
  /// Fails unless the cluster has these features.
  ClusterResult<void> check_upgraded();

 private:
  /// `is_new` says that version 1.0.0 does not have the message.
  ClusterResult<client::Outcome> command(Bytes body, bool is_new = true);
  ClusterResult<client::Outcome> query(const customers::Question& question);

  Cluster& cluster_;
};

}  // namespace gavel::cli
