// A question to the person at the terminal. Scripts are never prompted.
#pragma once

#include <string>

#include "client/cli/commands.hpp"

namespace gavel::cli {

/// There is a person who reads questions and types answers.
bool somebody_is_there(const Context& context);
/// Reads one line from the terminal while the connection stays alive. The end of input counts as an empty line.
std::string read_answer(Context& context, const std::string& prompt);
/// Any answer but yes means no.
bool agrees(Context& context, const std::string& question);
/// Whether a command that has `--yes` should prompt.
bool needs_confirmation(const Context& context);
/// Prompts if needs_confirmation(). Throws Failure{rejected} unless the answer is yes.
void confirm(Context& context, const std::string& question);
/// For a command that would probably give a wrong result. Prompts at a terminal, and refuses a script that lacks
/// `--yes`. `action` completes both "...?" and "To ..., add --yes".
void confirm_or_refuse(Context& context, const std::string& problem, const std::string& action);

}  // namespace gavel::cli
