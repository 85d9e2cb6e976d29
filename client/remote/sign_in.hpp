// Logs in and changes passwords, with the second factor.
#pragma once

#include <functional>
#include <string>

#include "client/remote/cluster.hpp"
#include "common/requests/accounts.hpp"
#include "common/requests/people.hpp"

namespace gavel::cli {

/// Returns the token of a link. Text that is not a link is taken to be the token itself.
std::string token_in(const std::string& link);
/// Checks the length, which needs no request.
ClusterResult<void> check_password(const desk::Password& password);

struct NewLogin {
  shop::Caller caller;
  WallTime until;
};
/// `name` may be an e-mail address. `ask_code` is called if the account has a second factor.
ClusterResult<NewLogin> sign_in(Cluster& cluster, const std::string& name, const desk::Password& password,
                                bool remember, const std::function<desk::Password()>& ask_code);
/// Logs in to the account that requested a verification link.
ClusterResult<shop::Caller> sign_in_by_link(Cluster& cluster, const std::string& token, const desk::Password& password,
                                            const std::function<desk::Password()>& ask_code);
/// Returns which password rule a new password breaks. Empty if it breaks none.
ClusterResult<std::string> weakness_of(Cluster& cluster, const std::string& name, const desk::Password& password);
/// Returns the login to continue with, which may be a new one.
ClusterResult<shop::Caller> replace_password(Cluster& cluster, const shop::Caller& by, const desk::Password& password,
                                             const desk::Password& next);
/// Sends a request in which a user who is logged in repeats their password.
ClusterResult<customers::LoggedOut> call_with_password(Cluster& cluster, RequestFor<customers::LoggedOut> request,
                                                       const Help& shows_in = {});

}  // namespace gavel::cli
