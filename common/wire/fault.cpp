#include "common/wire/fault.hpp"

namespace gavel::wire {

bool Fault::expected(std::string_view what, Value found, std::string_view type) {
  std::string words(what);
  words += " expected, ";
  words += found.found();
  words += " found";
  return set(std::move(words), std::string(type.empty() ? what : type) + " expected");
}

bool Fault::within(std::string_view name) {
  const bool joined = place_.empty() || place_.front() == '[';
  if (!joined) place_.insert(0, 1, '.');
  place_.insert(0, name);
  return false;
}

bool Fault::within(std::size_t index) { return within("[" + std::to_string(index) + "]"); }

std::string Fault::what() const { return place_.empty() ? what_ : place_ + ": " + what_; }

std::string Fault::rule() const { return place_.empty() ? rule_ : place_ + ": " + rule_; }

}  // namespace gavel::wire
