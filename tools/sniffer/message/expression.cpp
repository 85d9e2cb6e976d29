#include "tools/sniffer/message/expression.hpp"

#include <algorithm>
#include <sstream>

#include "client/print/output.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kDeepest = 50;

/// "(lane=order)" is three words; parentheses within a name stay there.
void take_apart(std::string word, std::vector<std::string>& words) {
  while (word.size() > 1 && word.front() == '(') {
    words.emplace_back("(");
    word.erase(0, 1);
  }
  std::size_t closing = 0;
  while (word.size() > 1 && word.back() == ')' &&
         std::count(word.begin(), word.end(), ')') > std::count(word.begin(), word.end(), '(')) {
    ++closing;
    word.pop_back();
  }
  words.push_back(std::move(word));
  words.insert(words.end(), closing, ")");
}

}  // namespace

std::vector<std::string> Expression::words_of(const std::vector<std::string>& arguments) {
  std::vector<std::string> all;
  for (const std::string& argument : arguments) {
    std::vector<std::string> words;
    std::istringstream in(argument);
    for (std::string word; in >> word;) take_apart(std::move(word), words);
    // A name may have spaces and parentheses in it: then it is one term, as it was typed.
    const auto joins = [](const std::string& word) { return word == "and" || word == "or" || word == "not"; };
    const bool several = std::any_of(words.begin(), words.end(), joins) ||
                         std::all_of(words.begin(), words.end(), [](const std::string& word) {
                           return word == "(" || word == ")" || word.find('=') != std::string::npos;
                         });
    if (words.empty() || !several) words = {argument};
    // What was quoted as one belongs together, whatever stands beside it.
    const bool closed = std::count(words.begin(), words.end(), "(") == std::count(words.begin(), words.end(), ")");
    if (arguments.size() > 1 && words.size() > 1 && closed) {
      words.insert(words.begin(), "(");
      words.emplace_back(")");
    }
    all.insert(all.end(), words.begin(), words.end());
  }
  return all;
}

class Expression::Parser {
 public:
  Parser(const std::vector<std::string>& words, const std::function<Result<void>(const std::string&)>& add_term)
      : words_(words), add_term_(add_term) {}

  Result<Node> whole() {
    auto all = any(0);
    if (all && at_ < words_.size()) return fail("unmatched ')' in the filter");
    return all;
  }

 private:
  bool next_is(const char* word) const { return at_ < words_.size() && words_[at_] == word; }
  bool ends() const { return at_ == words_.size() || next_is(")"); }

  Result<Node> any(std::size_t depth) {
    Node node{Kind::any, 0, {}};
    do {
      auto part = all(depth);
      if (!part) return part;
      node.parts.push_back(*std::move(part));
    } while (next_is("or") && ++at_);
    return node.parts.size() == 1 ? std::move(node.parts.front()) : std::move(node);
  }
  Result<Node> all(std::size_t depth) {
    Node node{Kind::all, 0, {}};
    for (bool more = true; more;) {
      auto part = one(depth);
      if (!part) return part;
      node.parts.push_back(*std::move(part));
      more = next_is("and") || (!ends() && !next_is("or"));
      if (next_is("and")) ++at_;
    }
    return node.parts.size() == 1 ? std::move(node.parts.front()) : std::move(node);
  }
  Result<Node> one(std::size_t depth) {
    if (depth > kDeepest) return fail("filters are nested more than " + std::to_string(kDeepest) + " levels deep");
    if (ends() || next_is("and") || next_is("or")) {
      const std::string before = at_ == 0 ? "at the beginning" : "after '" + cli::harmless(words_[at_ - 1]) + "'";
      return fail("a filter is missing " + before + "; a valid example is: lane=order or (type=Token and node=n3)");
    }
    if (next_is("not")) {
      ++at_;
      auto part = one(depth + 1);
      if (!part) return part;
      return Node{Kind::none, 0, {*std::move(part)}};
    }
    if (next_is("(")) {
      ++at_;
      auto inner = any(depth + 1);
      if (!inner) return inner;
      if (!next_is(")")) return fail("missing ')' in the filter");
      ++at_;
      return inner;
    }
    if (auto added = add_term_(words_[at_]); !added) return tl::unexpected<Error>(added.error());
    ++at_;
    return Node{Kind::term, terms_++, {}};
  }

  const std::vector<std::string>& words_;
  const std::function<Result<void>(const std::string&)>& add_term_;
  std::size_t at_ = 0;
  std::size_t terms_ = 0;
};

Result<Expression> Expression::parse(const std::vector<std::string>& words,
                                     const std::function<Result<void>(const std::string&)>& add_term) {
  Expression expression;
  if (words.empty()) return expression;
  auto root = Parser(words, add_term).whole();
  if (!root) return tl::unexpected<Error>(root.error());
  expression.root_ = *std::move(root);
  return expression;
}

bool Expression::evaluate(const std::function<bool(std::size_t)>& holds) const {
  return Expression::holds(root_, holds);
}

bool Expression::holds(const Node& node, const std::function<bool(std::size_t)>& term_holds) {
  const auto part_holds = [&term_holds](const Node& part) { return holds(part, term_holds); };
  switch (node.kind) {
    case Kind::term:
      return term_holds(node.term);
    case Kind::all:
      return std::all_of(node.parts.begin(), node.parts.end(), part_holds);
    case Kind::any:
      return std::any_of(node.parts.begin(), node.parts.end(), part_holds);
    case Kind::none:
      return std::none_of(node.parts.begin(), node.parts.end(), part_holds);
  }
  return false;
}

}  // namespace gavel::sniffer
