#include "tools/sniffer/screen/filter_line.hpp"

#include "client/print/output.hpp"
#include "tools/sniffer/message/expression.hpp"

namespace gavel::sniffer {
namespace {

void add_text_key_if_bare(std::string& argument) {
  const std::size_t begin = argument.find_first_not_of("()");
  if (begin == std::string::npos || argument.find('=') != std::string::npos) return;
  const std::string word = argument.substr(begin, argument.find_last_not_of(')') + 1 - begin);
  if (word != "and" && word != "or" && word != "not") argument.insert(begin, "text=");
}

}  // namespace

std::vector<std::string> arguments_of_filter_line(const std::string& line) {
  std::vector<std::string> arguments(1);
  bool in_quotes = false;
  for (const char letter : line) {
    if (letter == '"') in_quotes = !in_quotes;
    const bool separates = !in_quotes && (letter == ' ' || letter == '"');
    if (!separates && letter != '"') arguments.back() += letter;
    // A parenthesis next to a quoted value must not become part of that value.
    if (separates || (!in_quotes && arguments.back() == "(")) arguments.emplace_back();
  }
  std::erase(arguments, "");
  for (std::string& argument : arguments) add_text_key_if_bare(argument);
  return arguments;
}

std::string filter_line_of(const std::vector<std::string>& arguments) {
  std::vector<std::string> words = Expression::words_of(arguments);
  for (std::string& word : words)
    if (word.find(' ') != std::string::npos) word.insert(word.find('=') + 1, 1, '"').push_back('"');
  return cli::joined(words, " ");
}

}  // namespace gavel::sniffer
