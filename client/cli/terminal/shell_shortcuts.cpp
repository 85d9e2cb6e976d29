// The short forms that only the shell accepts.
#include <algorithm>

#include "client/cli/terminal/shell.hpp"
#include "client/remote/auction_ids.hpp"

namespace gavel::cli {
namespace {

/// The words after the verb that are neither options nor their values.
std::vector<std::string> positionals_of(const args::Command& app, const std::vector<std::string>& words,
                                        std::size_t verb) {
  const args::Command& command = *(verb == 0 ? app : *app.find_subcommand(words[0])).find_subcommand(words[verb]);
  std::vector<std::string> found;
  for (std::size_t index = verb + 1; index < words.size(); ++index) {
    if (!words[index].starts_with('-')) {
      found.push_back(words[index]);
      continue;
    }
    const args::Option* option = command.find_option(words[index]);
    if (option == nullptr) option = app.find_option(words[index]);
    if (option != nullptr && option->takes_value()) ++index;
  }
  return found;
}

bool reads_as_amount(const std::string& word) {
  if (word.empty() || (word.front() >= 'a' && word.front() <= 'z')) return false;  // An ID, such as lot7.
  // The bid command explains what is wrong with an amount such as 2x.
  if (word.front() >= '0' && word.front() <= '9') return word.find('/') == std::string::npos;
  try {
    check_amount(word, {});
    return true;
  } catch (const Failure&) {
    return false;
  }
}

bool needs_no_auction(const std::string& word) {
  static const std::set<std::string> kOptions{"-h", "--help", "--file", "--data-dir", "--screen", "--max"};
  return kOptions.contains(word.substr(0, word.find('=')));
}

}  // namespace

const std::map<std::string, args::Words>& short_commands() {
  static const std::map<std::string, args::Words> kCommands{
      {"list", {"auction", "list"}}, {"join", {"auction", "join"}},       {"leave", {"auction", "leave"}},
      {"like", {"auction", "like"}}, {"history", {"auction", "history"}}, {"report", {"cluster", "report"}},
      {"find", {"cluster", "find"}}, {"servers", {"cluster", "nodes"}},   {"clients", {"cluster", "clients"}}};
  return kCommands;
}

args::Words with_noun(args::Words words) {
  const auto word = words.begin() + (words.size() > 1 && words.front() == "help" ? 1 : 0);
  if (const auto full = words.empty() ? short_commands().end() : short_commands().find(*word);
      full != short_commands().end())
    words.insert(words.erase(word), full->second.begin(), full->second.end());
  return words;
}

std::vector<std::string> expand_shortcuts(const args::Command& app, std::vector<std::string> words,
                                          const std::set<std::string>& auctions) {
  static const std::set<std::string> kVerbs{"like", "history", "leave"};
  if (words.empty()) return words;
  words = with_noun(std::move(words));
  if (words.size() >= 3 && words[0] == "bid" && reads_as_amount(words[1]) && !auctions.contains(words[1]) &&
      Currency::parse(words[2])) {
    words[1] += " " + words[2];
    words.erase(words.begin() + 2);
  }
  const std::size_t place = words.size() > 1 && words.front() == "auction" ? 1 : 0;
  const std::string verb = words[place];
  if (!(place == 0 ? verb == "bid" : kVerbs.contains(verb)) || std::ranges::any_of(words, needs_no_auction))
    return words;

  const auto typed = positionals_of(app, words, place);
  const bool is_amount =
      verb == "bid" && typed.size() == 1 && reads_as_amount(typed[0]) && !auctions.contains(typed[0]);
  if (!typed.empty() && !is_amount) return words;
  if (auctions.size() != 1) {
    std::vector<std::string> ids(auctions.begin(), auctions.end());
    std::ranges::sort(ids, counts_before);
    const std::string amount = is_amount ? " " + harmless(typed[0]) : verb == "bid" ? " AMOUNT" : "";
    fail_with(Exit::usage, "AUCTION is required, because you have joined " +
                               (ids.empty() ? "no auction" : "several (" + harmless(joined(ids)) + ")") +
                               ". Run: " + verb + " AUCTION" + amount);
  }
  words.insert(words.begin() + static_cast<std::ptrdiff_t>(place) + 1, exact_auction_id(*auctions.begin()));
  return words;
}

}  // namespace gavel::cli
