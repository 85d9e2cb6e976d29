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
/// Asks once about all doubts, and then about each that has a second answer. Returns nothing if the user declines.
wire::Despite ask_about_doubts(Context& context, const wire::Doubts& doubts);

}  // namespace gavel::cli
