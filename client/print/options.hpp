// What the options of all programs have in common: how they are declared, read and refused.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/print/failure.hpp"
#include "client/print/settings.hpp"
#include "common/args/args.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::cli {

void add_global_options(args::Command& app, Settings& settings);
/// The options that say which cluster to use or where to look for it. Each one that is set maps to its source: the
/// option itself, or its environment variable.
using ClusterOptions = std::map<std::string, std::string>;
ClusterOptions cluster_options(const args::Command& app);
void add_output_option(args::Command& app, Settings& settings);
/// Has `app` parse the words of a line: help goes to stdout, what is wrong to stderr.
Exit parse(args::Command& app, std::vector<std::string> words);
/// What is wrong with a line that `app` refused: all that is missing or too much, in the order in which it is typed.
std::string what_is_wrong(const args::Command& app, const args::Stop& stop);

/// The error for a word that is no command below `parent`, with the commands that the user may have meant.
std::string unknown_command(const args::Command& parent, const std::string& word);

/// The words that the option takes, if it takes certain ones only.
std::vector<std::string> choices_of(const args::Option& option);

/// A length of time as it was typed for that option. Throws Failure{usage}.
Duration duration_option(const std::string& option, const std::string& text);

/// From a millisecond to a day: "5" and "0.5" are seconds, "500ms" is as long as any length of time.
Result<Duration> parse_timeout(const std::string& text);
/// For ->check() of that.
std::string timeout_given(const std::string& text);

/// For ->check(): a whole number that is not 0.
std::string at_least_one(const std::string& text);
/// For ->check(): an option that was given stands for something.
std::string given(const std::string& text);

}  // namespace gavel::cli
