// Passwords: typed at the terminal without being shown, or else the next line of the standard input. They are never
// arguments, which everybody on the machine can read.
#pragma once

#include <string>

#include "client/cli/commands.hpp"
#include "common/wire/shop/desk.hpp"

namespace gavel::cli {

/// Throws Failure if there is none.
desk::Password ask_password(Context& context, const std::string& prompt, const std::string& what = "password");
/// Asks for a TOTP code or a recovery code.
desk::Password ask_code(Context& context);
/// Asks twice at a terminal. If `profile` is an admin's or a clerk's, the password must follow the password rules.
/// A script gets only a warning, so that existing scripts keep working.
desk::Password ask_new_password(Context& context, const std::string& name, const shop::Profile& profile = {});
/// The same, but it leaves all checks to the cluster.
desk::Password ask_repeated_password(Context& context, const std::string& name);

}  // namespace gavel::cli
