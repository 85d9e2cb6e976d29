// The words of a line of the shell: how a line is split into them, and what the one that is being typed may become.
#include <algorithm>
#include <sstream>
#include <utility>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/program/grammar.hpp"
#include "client/cli/terminal/shell.hpp"
#include "common/wire/log_levels.hpp"

namespace gavel::cli {
namespace {

/// Which quotation marks are part of the text.
enum class Literal : std::uint8_t { none, apostrophes, all };

Result<std::vector<std::string>> split_line(const std::string& line, Literal literal) {
  std::vector<std::string> words;
  std::optional<std::string> word;
  char quote = 0;
  const auto is_apostrophe = [&] {
    return literal == Literal::all || (literal == Literal::apostrophes && word && !word->starts_with('-'));
  };
  for (const char c : line) {
    if (quote != 0) {
      if (c == quote)
        quote = 0;
      else
        *word += c;
    } else if ((c == '"' && literal != Literal::all) || (c == '\'' && !is_apostrophe())) {
      quote = c;
      if (!word) word.emplace();
    } else if (c == ' ' || c == '\t') {
      if (word) words.push_back(*std::exchange(word, std::nullopt));
    } else {
      if (!word) word.emplace();
      *word += c;
    }
  }
  if (quote != 0) return fail(std::string("the quote ") + quote + " is not closed");
  if (word) words.push_back(*word);
  return words;
}

bool is_say_command(const std::string& line) {
  std::istringstream words(line);
  std::string word;
  words >> word;
  if (word == "gavel") words >> word;
  return word == "room" && words >> word && word == "say";
}

}  // namespace

Result<std::vector<std::string>> split_words(const std::string& line) {
  const bool says = is_say_command(line);
  auto words = split_line(line, says ? Literal::apostrophes : Literal::none);
  return words ? words : split_line(line, says ? Literal::all : Literal::apostrophes);
}

std::vector<std::string> words_after_option(const args::Command& app, const std::vector<std::string>& words) {
  if (words.empty() || !words.back().starts_with('-')) return {};
  const args::Command* at = &app;
  for (const std::string& word : words) {
    if (const auto* option = at->find_option(words.back())) return choices_of(*option);
    if (const auto* named = at->find_subcommand(word)) at = named;
  }
  return {};
}

std::vector<std::string> commands_under(const args::Command& app, const std::vector<std::string>& words) {
  const args::Command* at = find_command(app, words);
  std::vector<std::string> names;
  if (at != nullptr)
    for (const args::Command* command : at->subcommands()) names.push_back(command->get_name());
  return names;
}

namespace {

/// The sales, or after a slash the lots of one; none if the command takes neither.
std::vector<std::string> words_of_sales(Cluster& cluster, const std::string& command, const std::string& word) {
  static const std::set<std::string> kOfSales{"watch",          "lot list",       "auction show",
                                              "auction result", "load bids",      "cluster members",
                                              "cluster verify", "cluster backup", "cluster ring"};
  const bool needs_sale = command.starts_with("sale ") || kOfSales.contains(command);
  const bool needs_lot =
      !needs_sale && (command.starts_with("lot ") || command == "bid" || command == "auction history");
  std::vector<std::string> all;
  if (!cluster.connection().client().welcomed() || !(needs_lot || needs_sale)) return all;
  for (const auto& listed : cluster.sales_near().value_or(std::vector<directory::Sale>())) {
    if (listed.archived) continue;
    const std::string prefix = listed.id + "/";
    if (!word.starts_with(prefix))
      all.push_back(needs_lot ? prefix : listed.id);
    else if (const auto lots = RemoteSale(cluster, listed).lots())
      for (const auto& lot : *lots) all.push_back(prefix + lot.terms.number);
  }
  return all;
}

}  // namespace

std::vector<std::string> Shell::complete(const std::string& before, const std::string& word) {
  const auto typed = with_noun(split_words(before).value_or(std::vector<std::string>{"help"}));
  const args::Command* chosen = &app_;
  auto argument = typed.begin();
  for (; argument != typed.end() && chosen->find_subcommand(*argument); ++argument)
    chosen = chosen->find_subcommand(*argument);
  const std::string command = path_of(*chosen);
  const bool has_one_argument = typed.end() - argument == 1;

  std::vector<std::string> all = commands_under(app_, typed);
  if (typed.empty()) {
    all.insert(all.end(), {"exit", "quit"});
    for (const auto& [name, full] : short_commands()) all.push_back(name);
  } else if (const auto choices = words_after_option(app_, typed); !choices.empty()) {
    all = choices;
  } else if (command == "auction start") {
    all.assign(startable_.begin(), startable_.end());
  } else if (command == "shop feedback" && has_one_argument) {
    all = {"down", "up"};
  } else if (command == "cluster log-level" && has_one_argument) {
    all.assign(kLogLevelNames.begin(), kLogLevelNames.end());
  } else if (all.empty() && !command.starts_with("shop") && !command.starts_with("account")) {
    static const std::set<std::string> kOfNodes{"cluster drain", "cluster undrain", "cluster remove", "cluster clients",
                                                "cluster log-level"};
    static const std::set<std::string> kOfGroups{"cluster members", "cluster verify", "cluster backup",
                                                 "cluster transfer-leader", "cluster ring"};
    const bool wants_node = kOfNodes.contains(command) || (command == "cluster transfer-leader" && has_one_argument);
    const auto& known = wants_node ? nodes_ : ids_;
    all.assign(known.begin(), known.end());
    for (const std::string& one : words_of_sales(context_.cluster(), command, word)) all.push_back(one);
    if (command == "cluster log-level") all.emplace_back("all");
    if (!wants_node && kOfGroups.contains(command)) {
      all.emplace_back("directory");
      for (const auto& service : kStandingServices) all.emplace_back(service.name);
    }
    if (command.starts_with("room ") || command == "unchat" || command == "load chat") {
      all.emplace_back(chat::kLobby);
      all.insert(all.end(), rooms_.begin(), rooms_.end());
      for (const std::string& joined_room : context_.rooms->names()) all.push_back(joined_room);
    }
  }
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  all.erase(std::remove_if(all.begin(), all.end(), [&](const std::string& one) { return one.rfind(word, 0) != 0; }),
            all.end());
  return all;
}

}  // namespace gavel::cli
