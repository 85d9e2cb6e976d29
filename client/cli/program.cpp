#include "client/cli/program.hpp"

#include <langinfo.h>
#include <pwd.h>
#include <unistd.h>

#include <clocale>
#include <cstdlib>
#include <string_view>

#include "client/cli/commands.hpp"
#include "client/cli/first_contact.hpp"
#include "client/remote/pass.hpp"
#include "common/base/version.hpp"
#include "common/bus/standard_streams.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kAboutProgram =
    "Talks to a Gavel cluster.\n\n"
    "Examples:\n"
    "  gavel items add \"A lamp\" --start 20.00 --id lot-7\n"
    "  gavel start lot-7 --for 60s\n"
    "  gavel bid lot-7 25.00 --as ann\n"
    "  gavel watch lot-7 -f\n"
    "  gavel chat lobby --as ann\n"
    "  gavel like lot-7\n"
    "  gavel sale import winter lots.xlsx\n"
    "  gavel buyer search lamps\n"
    "  gavel result lot-7 -o json\n"
    "  gavel status\n"
    "  gavel shell\n\n"
    "Exit codes: 0 ok, 1 internal, 2 usage, 3 rejected, 4 not found, 5 no leader, no majority or no node,\n"
    "6 outcome unknown (the message names the command that finds out), 7 not authorised, 130 interrupted.";

std::string user_name() {
  const passwd* user = getpwuid(getuid());
  return user != nullptr ? user->pw_name : "anonymous";
}

}  // namespace

int run_program(int argc, char** argv) {
  bus::keep_standard_streams();
  std::setlocale(LC_ALL, "");
  // What is typed and shown is UTF-8, also where the environment says nothing, as in a container.
  if (std::string_view(nl_langinfo(CODESET)) != "UTF-8") std::setlocale(LC_CTYPE, "C.UTF-8");
  // Output goes to pipes and programs too: numbers look the same everywhere.
  std::setlocale(LC_NUMERIC, "C");

  Context context;
  CLI::App app(kAboutProgram, "gavel");
  app.set_version_flag("--version", std::string("gavel ") + kVersion);
  app.require_subcommand(1);
  app.fallthrough();
  add_global_options(app, context.settings);
  add_commands(app, context);
  add_shell_command(app, context);
  add_completion_command(app, context);
  add_help_command(app, context);

  const Exit parsed = parse(app, {argv + 1, argv + argc});
  if (parsed != Exit::ok || !context.action) return static_cast<int>(parsed);
  context.settings.as_given = !context.settings.as.empty();
  if (!context.settings.as_given) context.settings.as = user_name();
  catch_interrupts();
  try {
    const auto cluster = wire::checked_cluster_name(context.settings.cluster);
    if (!cluster) fail_with(Exit::usage, "--cluster: " + cluster.error().message);
    if (app.got_subcommand("keygen")) context.settings.key.clear();  // GAVEL_KEY may name what it is to make
    if (const auto checked = check_key(context.settings); !checked) fail_with(checked.error());
    recall_log_in(context.settings);
    try {
      context.action();
    } catch (Failure& failure) {
      if (!has_met(context, failure)) throw;
      context.made.reset();  // it came without the key
      context.action();
    }
  } catch (const Failure& failure) {
    if (!failure.message.empty()) std::cerr << "gavel: " << failure.message << '\n';
    return static_cast<int>(failure.code);
  } catch (const std::exception& error) {
    std::cerr << "gavel: internal error: " << error.what() << '\n';
    return static_cast<int>(Exit::internal);
  }
  if (!std::cout.flush()) {
    if (context.made && context.made->connection().has_commanded()) {
      std::cerr << "gavel: it was done, but what there was to say could not be written to the standard output\n";
      return 0;
    }
    std::cerr << "gavel: what there was to say could not be written to the standard output\n";
    return static_cast<int>(Exit::internal);
  }
  return 0;
}

}  // namespace gavel::cli
