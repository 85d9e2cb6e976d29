// The words of a line of the shell: how a line is split into them, and what the one that is being typed may become.
#include <algorithm>
#include <sstream>
#include <utility>

#include "client/cli/program/grammar.hpp"
#include "client/cli/sale/command.hpp"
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
  if (word == "room") words >> word;
  return word == "say";
}

}  // namespace

Result<std::vector<std::string>> split_words(const std::string& line) {
  const bool says = is_say_command(line);
  auto words = split_line(line, says ? Literal::apostrophes : Literal::none);
  return words ? words : split_line(line, says ? Literal::all : Literal::apostrophes);
}

std::vector<std::string> words_after_option(const std::vector<std::string>& words) {
  if (words.empty() || !words.back().starts_with('-')) return {};
  args::Command app;
  Context nothing;
  add_output_option(app, nothing.settings);
  add_commands(app, nothing);
  const args::Command* at = &app;
  for (const std::string& word : words) {
    if (const auto* option = at->find_option(words.back())) return choices_of(*option);
    if (const auto* named = at->find_subcommand(word)) at = named;
  }
  return {};
}

std::vector<std::string> commands_under(const std::vector<std::string>& words) {
  args::Command app;
  Context nothing;
  add_commands(app, nothing);
  const args::Command* at = find_command(app, words);
  std::vector<std::string> names;
  if (at != nullptr && at != &app)
    for (const args::Command* command : at->subcommands()) names.push_back(command->get_name());
  return names;
}

namespace {

/// The sales, or after a slash the lots of one; none if the command takes neither.
std::vector<std::string> words_of_sales(Cluster& cluster, const std::string& command, const std::string& word) {
  static const std::set<std::string> kOfSales{"sale",   "view",    "clerk",   "mine",   "audit",  "show", "watch",
                                              "result", "bidders", "members", "verify", "backup", "ring"};
  const bool needs_lot = command == "lot" || command == "receipt" || command == "bid" || command == "history";
  std::vector<std::string> all;
  if (!cluster.connection().client().welcomed() || !(needs_lot || kOfSales.contains(command))) return all;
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

/// The hidden aliases are offered only if nothing else begins with `word`.
std::vector<std::string> top_level_commands(const std::string& word) {
  args::Command app;
  Context nothing;
  add_commands(app, nothing);
  std::vector<std::string> listed{"exit", "help", "list", "quit", "unchat", "unwatch", "version"};
  std::vector<std::string> hidden;
  for (const args::Command* command : app.subcommands())
    (command->is_hidden() ? hidden : listed).push_back(command->get_name());
  return std::ranges::any_of(listed, [&](const std::string& name) { return name.starts_with(word); }) ? listed : hidden;
}

bool is_of_marketplace(const std::string& command) {
  return command == "account" || command == "seller" || command == "buyer";
}

}  // namespace

std::vector<std::string> Shell::complete(const std::string& before, const std::string& word) {
  std::vector<std::string> all;
  const auto typed = split_words(before).value_or(std::vector<std::string>{"help"});
  // What an argument may be is decided by the command's released name.
  const std::string line = joined(typed, " ");
  const auto words = split_words(line == "lot list" ? "view" : released_spelling(line));
  if (typed.empty()) {
    all = top_level_commands(word);
  } else if (const auto choices = words_after_option(typed); !choices.empty()) {
    all = choices;
  } else if (words && !words->empty() && words->front() == "start") {
    all.assign(startable_.begin(), startable_.end());
  } else if (const auto under = commands_under(typed); !under.empty()) {
    all = under;
  } else if (words && !words->empty() && is_of_marketplace(words->front())) {
    // Its items are numbers, and the ids that are known here are those of auctions.
    if (words->size() == 3 && (*words)[1] == "feedback") all = {"down", "up"};
  } else if (words && words->size() == 2 && words->front() == "log-level") {
    all.assign(kLogLevelNames.begin(), kLogLevelNames.end());
  } else if (words && !words->empty()) {
    static const std::set<std::string> kOfNodes{"drain", "undrain", "remove", "clients", "log-level"};
    static const std::set<std::string> kOfGroups{"members", "verify", "backup", "transfer-leader", "ring"};
    static const std::set<std::string> kOfRooms{"chat", "unchat", "say", "who", "room", "talkers"};
    const bool wants_node =
        kOfNodes.contains(words->front()) || (words->front() == "transfer-leader" && words->size() == 2);
    const auto& known = wants_node ? nodes_ : ids_;
    all.assign(known.begin(), known.end());
    for (const std::string& one : words_of_sales(context_.cluster(), words->front(), word)) all.push_back(one);
    if (words->front() == "log-level") all.emplace_back("all");
    if (!wants_node && kOfGroups.contains(words->front())) {
      all.emplace_back("directory");
      for (const auto& service : kStandingServices) all.emplace_back(service.name);
    }
    if (kOfRooms.contains(words->front())) {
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
