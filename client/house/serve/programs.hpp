// Turns the settings of a house into the command lines and files of its programs.
#pragma once

#include "client/house/serve/house.hpp"
#include "client/house/serve/supervisor.hpp"

namespace gavel::serve {

/// This variable is set for the agent if the web server's user cannot read the cluster key.
inline constexpr const char* kSeparateUsers = "GAVEL_SEPARATE_USERS";

/// Creates the programs' folders, and writes House::run().
void prepare_programs(const House& house);
keys::Key stored_cluster_key(const House& house);
void write_run_folder(const House& house, const keys::Key& key);

/// Starts "mail" or "payment", without which bidding continues. A finding lasts while the program cannot start.
/// Throws after it has raised that finding, if `make` throws.
void start_optional(const House& house, Supervisor& supervisor, const std::string& name, Program (*make)(const House&));

Program node_program(const House& house);
Program agent_program(const House& house);
Program web_program(const House& house);
Program mail_program(const House& house);
Program caddy_program(const House& house);
/// These two run as the user who starts them.
Program payment_program(const House& house);
Program operator_command(const House& house, const std::string& name, const Words& words);

}  // namespace gavel::serve
