#include "client/cli/program/program.hpp"

#include <langinfo.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <cstdlib>
#include <string_view>

#include "client/cli/commands.hpp"
#include "client/cli/program/first_contact.hpp"
#include "client/cli/program/grammar.hpp"
#include "client/cli/program/wrong_kind.hpp"
#include "client/print/failure_report.hpp"
#include "client/remote/cluster_selection.hpp"
#include "client/remote/pass.hpp"
#include "common/base/version.hpp"
#include "common/bus/standard_streams.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kAboutProgram =
    "The command-line client of Gavel, a fault-tolerant auction server.\n\n"
    "Examples:\n"
    "  gavel auction item add \"A lamp\" --start 20.00 --id lot-7\n"
    "  gavel auction start lot-7 --duration 60s\n"
    "  gavel bid lot-7 25.00 --as ann\n"
    "  gavel sale import winter lots.xlsx";

constexpr const char* kProgramFooter =
    "To see the messages between the nodes, run the sniffer: gavel-sniff --screen\n\n"
    "Exit codes: 0 ok, 1 internal error, 2 usage, 3 rejected, 4 not found, 5 no quorum or no node, 6 outcome unknown, "
    "7 not authorized, 130 interrupted.";

bool reads_files_instead_of_cluster(const args::Command& command) {
  return std::ranges::any_of(std::array{"--file", "--data-dir"}, [&command](const char* name) {
    const args::Option* option = command.find_option(name);
    return option != nullptr && option->count() > 0;
  });
}

}  // namespace

std::function<void()> Context::deferred(const std::function<void()>& work) {
  return [this, work] {
    if (!action) action = work;
  };
}

Failure with_search_note(const Context& context, Failure failure) {
  const Settings& settings = context.settings;
  if (!context.made || settings.search_note.empty()) return failure;
  const client::Client& client = context.made->connection().client();
  const bool unreachable = settings.chosen_id ? !client.welcomed() && (failure.code == Exit::no_quorum ||
                                                                       failure.code == Exit::not_authorised)
                                              : client.gateway_name().empty() && failure.code == Exit::no_quorum;
  if (unreachable) failure.message += (failure.message.empty() ? "" : "\ngavel: ") + settings.search_note;
  return failure;
}

int run_program(int argc, char** argv) {
  bus::keep_standard_streams();
  std::setlocale(LC_ALL, "");
  // What is typed and shown is UTF-8, also where the environment says nothing, as in a container.
  if (std::string_view(nl_langinfo(CODESET)) != "UTF-8") std::setlocale(LC_CTYPE, "C.UTF-8");
  // Output goes to pipes and programs too: numbers look the same everywhere.
  std::setlocale(LC_NUMERIC, "C");

  Context context;
  args::Command app(kAboutProgram, "gavel");
  app.set_version_flag("--version", std::string("gavel ") + kVersion, "Print the version");
  app.require_subcommand(1);
  app.fallthrough();
  add_global_options(app, context.settings);
  add_commands(app, context);
  add_serve_command(app, context);
  add_shell_command(app, context);
  add_completion_command(app, context);
  add_help_command(app, context);
  add_version_command(app, context);
  app.footer(kProgramFooter);  // last, because commands inherit the footer

  const Exit parsed = parse(app, {argv + 1, argv + argc});
  if (parsed != Exit::ok || !context.action) return static_cast<int>(parsed);
  context.settings.as_given = !context.settings.as.empty();
  catch_interrupts();
  try {
    const auto cluster = wire::checked_cluster_name(context.settings.cluster);
    if (!cluster) fail_with(Exit::usage, "--cluster: " + cluster.error().message);
    const std::string command = path_of(app.chosen());
    if (command == "cluster keygen" || command == "version" || command == "serve" || command == "cluster invite")
      context.settings.key.clear();  // GAVEL_KEY may name what it is to make
    else if (command != "help" && command != "completion" && command != "cluster use" &&
             !reads_files_instead_of_cluster(app.chosen()))
      need(select_cluster(context.settings, cluster_options(app), "gavel"));
    if (const auto checked = check_key(context.settings); !checked) fail_with(checked.error());
    recall_log_in(context.settings);
    try {
      run_action(app, context);
    } catch (Failure& failure) {
      if (!has_met(context, failure)) throw;
      context.made.reset();  // it came without the key
      run_action(app, context);
    }
  } catch (const Failure& failure) {
    report_failure(std::cerr, with_search_note(context, failure), context.settings.format);
    return static_cast<int>(failure.code);
  } catch (const std::exception& error) {
    std::cerr << "gavel: internal error: " << error.what() << '\n';
    return static_cast<int>(Exit::internal);
  }
  if (!std::cout.flush()) {
    if (context.made && context.made->connection().has_commanded()) {
      std::cerr << "gavel: the command succeeded, but its output could not be written to standard output\n";
      return 0;
    }
    std::cerr << "gavel: cannot write to standard output\n";
    return static_cast<int>(Exit::internal);
  }
  return 0;
}

}  // namespace gavel::cli
