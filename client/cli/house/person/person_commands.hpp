// What the commands about people share.
#pragma once

#include "client/cli/house/person/registrar.hpp"

namespace gavel::cli {

/// Declares an option for each detail. `for_staff` adds those that only staff can set.
void takes_details(SaleCommand command, bool for_staff);
/// Applies those options. Returns false if none was given.
bool read_details(const TypedWords& typed, bool for_staff, people::Put& put);

/// `new_email` is the address that waits for its verification.
void show_person(Context& context, const people::Person& person, const std::string& new_email = {});
/// "person 17 (John Smith)".
std::string describe_person(const people::Person& person);
/// Writes the data download to a file, or to stdout if `file` is empty. `own`: the caller is that person.
void export_person(Context& context, const people::Person& person, bool own, const std::string& file);

/// Exits if there is no such account.
void require_account(Context& context, const std::string& name);

void add_party_commands(args::Command& person, Context& context);
void add_person_import(args::Command& person, Context& context);
void add_own_person_commands(args::Command& account, Context& context);

}  // namespace gavel::cli
