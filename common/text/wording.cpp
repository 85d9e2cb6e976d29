#include "common/text/wording.hpp"

#include <utility>

namespace gavel {
namespace {

constexpr Level kRewordedSince = 3;

thread_local Level wording_level = kLevel;

}  // namespace

WordingScope::WordingScope(Level level) : outer_(std::exchange(wording_level, level)) {}

WordingScope::~WordingScope() { wording_level = outer_; }

Level scope_level() { return wording_level; }

bool has_released_wording() { return wording_level < kRewordedSince; }

void WordingArgument::append_to(std::string& out) const {
  if (kind_ == Kind::text)
    out += text_;
  else
    out += kind_ == Kind::number ? std::to_string(number_) : std::to_string(static_cast<std::int64_t>(number_));
}

std::string fill_wording(std::string_view released, std::string_view current,
                         std::span<const WordingArgument> arguments) {
  std::string_view rest = has_released_wording() ? released : current;
  std::string out;
  for (auto at = rest.find('{'); at != std::string_view::npos; at = rest.find('{')) {
    out += rest.substr(0, at);
    arguments[static_cast<std::size_t>(rest[at + 1] - '0')].append_to(out);
    rest.remove_prefix(at + 3);
  }
  out += rest;
  return out;
}

std::string worded(Wording<0> released, Wording<0> current) { return fill_wording(released.text, current.text, {}); }

}  // namespace gavel
