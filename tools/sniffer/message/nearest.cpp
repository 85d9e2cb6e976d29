#include "tools/sniffer/message/nearest.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "common/base/nearest.hpp"

namespace gavel::sniffer {
namespace {

/// Shown of what was written.
constexpr std::size_t kLongest = 40;

}  // namespace

std::string unknown_word(std::string_view written, std::string_view what, const std::vector<std::string>& words) {
  std::string said =
      "unknown " + std::string(what) + " '" + cli::harmless(std::string(written.substr(0, kLongest))) + "'";
  if (const auto meant = nearest(written, words); !meant.empty()) said += "; did you mean " + meant + "?";
  return said + " (" + cli::joined(words) + ")";
}

}  // namespace gavel::sniffer
