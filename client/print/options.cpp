#include "client/print/options.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iostream>
#include <map>
#include <sstream>
#include <utility>

#include "client/print/output.hpp"
#include "client/print/times.hpp"
#include "common/base/money.hpp"
#include "common/base/nearest.hpp"
#include "common/base/plain_text.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::cli {

namespace {

const std::map<std::string, Format>& formats() {
  static const std::map<std::string, Format> kFormats{
      {"table", Format::table}, {"json", Format::json}, {"jsonl", Format::jsonl}};
  return kFormats;
}

}  // namespace

void add_output_option(args::Command& app, Settings& settings) {
  app.add_option_function<std::string>(
         "-o,--output", [&settings](const std::string& text) { settings.format = formats().at(text); },
         "Print table, json or jsonl")
      ->check([](const std::string& text) {
        return formats().contains(text)
                   ? ""
                   : "unknown format '" + harmless(text.substr(0, 40)) + "'; use table, json or jsonl";
      })
      ->default_str("table")
      ->type_name("FORMAT");
}

void add_global_options(args::Command& app, Settings& settings) {
  app.add_option("--cluster", settings.cluster, "Cluster name")
      ->envname("GAVEL_CLUSTER")
      ->capture_default_str()
      ->type_name("NAME");
  app.add_option("--node", settings.nodes, "Connect to this node instead of discovering one; repeatable")
      ->envname("GAVEL_NODE")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("HOST:PORT");
  app.add_option("--key", settings.key, "Use this public key or operator key")
      ->envname("GAVEL_KEY")
      ->check(given)
      ->type_name("FILE");
  app.add_option("--as", settings.as, "Act as this user instead of the logged-in account or system user")
      ->envname("GAVEL_AS")
      ->check(given)
      ->type_name("NAME");
  app.add_option("--label", settings.label, "Public name in gavel-sniff")
      ->envname("GAVEL_LABEL")
      ->check([](const std::string& text) {
        return is_plain_text(text, 1, wire::Label::kLongest) ? "" : "use 1 to 32 bytes of text on one line";
      })
      ->type_name("TEXT");
  add_output_option(app, settings);
  app.add_option_function<std::string>(
         "--timeout", [&settings](const std::string& text) { settings.timeout = *parse_timeout(text); },
         "Time limit per request, with retries (default: 5s)")
      ->check(timeout_given)
      ->type_name("DURATION");
  app.add_option("--beacon-port", settings.beacon_port, "UDP port for discovery")
      ->envname("GAVEL_BEACON_PORT")
      ->check(args::Range(1, 65535).description(""))
      ->capture_default_str()
      ->type_name("PORT");
  app.add_option("--beacon-address", settings.beacon_address, "Discovery address")
      ->envname("GAVEL_BEACON_ADDRESS")
      ->type_name("ADDRESS");
  app.add_option("--beacon-interface", settings.beacon_interface, "Interface or address for discovery")
      ->envname("GAVEL_BEACON_INTERFACE")
      ->capture_default_str()
      ->type_name("ADDRESS");
  app.add_flag("-v,--verbose", settings.verbose, "Log connections and sessions to stderr");
}

ClusterOptions cluster_options(const args::Command& app) {
  ClusterOptions sources;
  for (const char* name : {"--cluster", "--node", "--key", "--beacon-port", "--beacon-address", "--beacon-interface"}) {
    const args::Option* option = app.find_option(name);
    if (option == nullptr || option->count() == 0) continue;
    const char* variable = std::getenv(option->get_envname().c_str());
    sources[name] = variable != nullptr && joined(option->results(), ",") == variable ? option->get_envname() : name;
  }
  return sources;
}

std::vector<std::string> choices_of(const args::Option& option) {
  std::vector<std::string> words;
  if (option.check_lname("output")) {
    for (const auto& [name, format] : formats()) words.push_back(name);
    return words;
  }
  // CLI11 has them in what its help shows: "TEXT:{sequencer,rotating,raft}".
  const std::string shown = option.get_type_name();
  const auto begin = shown.find('{');
  const auto end = shown.find('}');
  if (begin == std::string::npos || end == std::string::npos) return words;
  std::istringstream list(shown.substr(begin + 1, end - begin - 1));
  for (std::string word; std::getline(list, word, ',');) words.push_back(word);
  return words;
}

Duration duration_option(const std::string& option, const std::string& text) {
  const auto length = parse_duration(text);
  if (!length) fail_with(Exit::usage, option + " " + length.error().message);
  return *length;
}

Result<Duration> parse_timeout(const std::string& text) {
  constexpr Duration kLeast = 1ms;
  constexpr Duration kMost = 24h;
  char* rest = nullptr;
  const double seconds = std::strtod(text.c_str(), &rest);
  const bool bare = !text.empty() && *rest == '\0';
  const bool fits = seconds > 0 && seconds < 1e6;
  const auto length = !bare  ? parse_duration(text)
                      : fits ? Result<Duration>(Duration(std::llround(seconds * 1e6)))
                             : Result<Duration>(Duration{});
  if (!length || *length < kLeast || *length > kMost)
    return fail("'" + harmless(text.substr(0, 40)) +
                "': expected a duration from 0.001 to 86400 seconds, such as 500ms, 5s or 1m30s");
  return length;
}

std::string timeout_given(const std::string& text) {
  const auto length = parse_timeout(text);
  return length ? std::string() : length.error().message;
}

std::string at_least_one(const std::string& text) {
  if (args::read_unsigned(text) > 0U) return {};
  return "'" + harmless(text.substr(0, 40)) + "' is not a positive integer";
}

std::string given(const std::string& text) {
  return text.empty() ? "the value is empty; check for an unset shell variable" : std::string();
}

namespace {

/// "a, b and c".
std::string enumerated(const std::vector<std::string>& words) {
  std::string all;
  for (std::size_t i = 0; i < words.size(); ++i)
    all += (i == 0 ? "" : i + 1 == words.size() ? " and " : ", ") + words[i];
  return all;
}

/// Without the hidden ones.
std::vector<std::string> names_of_commands(const args::Command& app) {
  std::vector<std::string> names;
  for (const args::Command* command : app.subcommands())
    if (!command->is_hidden()) names.push_back(command->get_name());
  return names;
}

/// Like nearest(), but two swapped letters are the closest match: "stauts" is "status", and not "start".
std::string likely_meant(const std::string& typed, const std::vector<std::string>& names) {
  for (std::size_t i = 1; i < typed.size(); ++i) {
    std::string swapped = typed;
    std::swap(swapped[i - 1], swapped[i]);
    if (std::ranges::find(names, swapped) != names.end()) return swapped;
  }
  return nearest(typed, names);
}

/// The commands that the user may have meant. A verb without its noun gives each noun that has the verb.
std::vector<std::string> commands_meant(const args::Command& parent, const std::string& typed) {
  const auto own = names_of_commands(parent);
  if ((typed == "leader" || typed == "leaders") && std::ranges::count(own, "status") > 0) return {"status"};
  std::vector<std::string> all = own;
  for (const std::string& noun : own)
    for (const std::string& verb : names_of_commands(*parent.find_subcommand(noun))) all.push_back(verb);
  const std::string word = std::ranges::find(all, typed) != all.end() ? typed : likely_meant(typed, all);
  if (word.empty()) return {};
  if (std::ranges::find(own, word) != own.end()) return {word};
  std::vector<std::string> meant;
  for (const std::string& noun : own)
    if (std::ranges::count(names_of_commands(*parent.find_subcommand(noun)), word) > 0)
      meant.push_back(std::string(noun).append(" ").append(word));
  return meant;
}

/// "; did you mean --follow?" for the first word that is a misspelled option of the command.
std::string option_meant(const args::Command& command, const std::vector<std::string>& extra) {
  std::vector<std::string> names;
  for (const args::Command* at = &command; at != nullptr; at = at->get_parent())
    for (const args::Option* option : at->get_options())
      for (const std::string& name : option->get_lnames()) names.push_back(name);
  for (const std::string& word : extra) {
    if (!word.starts_with("--")) continue;
    const std::string typed = word.substr(2, std::min<std::size_t>(word.find('=') - 2, 40));
    if (const auto meant = likely_meant(typed, names); !meant.empty() && meant != typed)
      return "; did you mean --" + meant + "?";
  }
  return {};
}

std::vector<std::string> missing_in(const args::Command& command) {
  std::vector<std::string> missing;
  for (const args::Option* option : command.get_options())
    if (option->get_required() && option->count() == 0) missing.push_back(option->get_name());
  return missing;
}

/// Joins the word at `index` with the next one, if they are an amount and its currency.
bool join_currency(std::vector<std::string>& words, std::size_t index) {
  const std::string& currency = words[index + 1];
  const std::string number = words[index].substr(words[index].find('=') + 1);
  if (currency.empty() || currency.find_first_of("0123456789-., ") != std::string::npos ||
      !parse_money(number + " " + currency))
    return false;
  words[index] += " " + currency;
  words.erase(words.begin() + static_cast<std::ptrdiff_t>(index) + 1);
  return true;
}

/// Accepts 27 EUR without quotes. EUR could also be a title, so it joins the amount only if it would be left over.
std::optional<args::Stop> parse_with_currencies(args::Command& app, std::vector<std::string> words) {
  // After --max, the currency would not be left over. It would become the AMOUNT that --max excludes.
  for (std::size_t index = 1; index + 1 < words.size(); ++index)
    if (words[index - 1] == "--max" || words[index].starts_with("--max=")) join_currency(words, index);
  auto stop = app.parse(words);
  if (!stop || stop->reason != args::Stop::Reason::extra) return stop;
  std::vector<std::string> currencies;
  for (std::size_t index = 0; index + 1 < words.size(); ++index)
    if (std::string next = words[index + 1]; join_currency(words, index)) currencies.push_back(std::move(next));
  return currencies == app.remaining() ? app.parse(std::move(words)) : stop;
}

}  // namespace

std::string unknown_command(const args::Command& parent, const std::string& word) {
  const std::string typed = harmless(word.substr(0, 40));
  const bool is_top = parent.get_parent() == nullptr;
  const std::string unknown = "unknown command '" + (is_top ? "" : parent.get_name() + " ") + typed + "'";
  if (is_top && typed.starts_with("sniff")) return unknown + "; did you mean the program gavel-sniff?";
  if (const auto meant = commands_meant(parent, typed); !meant.empty())
    return unknown + "; did you mean " + joined(meant, " or ") + "?";
  const auto names = names_of_commands(parent);
  return is_top || names.empty() ? unknown : unknown + "; the commands are " + enumerated(names);
}

std::string what_is_wrong(const args::Command& app, const args::Stop& stop) {
  const args::Command& command = app.chosen();
  const auto names = names_of_commands(command);
  const auto extra = app.remaining();
  if (!names.empty() && !extra.empty() && !extra.front().starts_with('-'))
    return unknown_command(command, extra.front());
  if (!extra.empty() && (!names.empty() || stop.reason == args::Stop::Reason::extra))
    return "not expected: " + harmless(joined(extra, " ")) + option_meant(command, extra);
  if (stop.reason != args::Stop::Reason::missing) return stop.message;
  if (const auto missing = missing_in(command); !missing.empty())
    return enumerated(missing) + (missing.size() == 1 ? " is required" : " are required");
  if (&command != &app && !names.empty()) return command.get_name() + " needs one of " + enumerated(names);
  return names.empty() ? stop.message : "a command is required";
}

Exit parse(args::Command& app, std::vector<std::string> words) {
  const auto stop = parse_with_currencies(app, std::move(words));
  if (!stop || !stop->is_error()) return Exit::ok;
  const std::string command = app.chosen().path();  // empty: in the shell
  const std::string wrong = what_is_wrong(app, *stop);
  std::cerr << "gavel: " << wrong << (wrong.ends_with('?') ? " See " : "; see ")
            << (command.empty() ? "help" : command + " --help") << '\n';
  return Exit::usage;
}

}  // namespace gavel::cli
