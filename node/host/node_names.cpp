#include "node/host/node_names.hpp"

#include <algorithm>
#include <cctype>

#include "common/base/numbers.hpp"

namespace gavel::host {

std::string with_node_names(std::string_view text, const std::function<std::string(Uid)>& lookup) {
  const auto name_for = [&](std::string_view digits) {
    constexpr int kHexadecimal = 16;
    const Uid uid{number_in(digits, kHexadecimal).value_or(0)};
    return uid ? lookup(uid) : std::string();
  };
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && std::isalnum(static_cast<unsigned char>(text[end])) != 0) ++end;
    const std::string_view word = text.substr(at, std::max<std::size_t>(end - at, 1));
    std::string name;
    if (word.starts_with('n'))
      name = name_for(word.substr(1));
    else if (at > 0 && text[at - 1] == '.')
      name = name_for(word);
    out += name.empty() ? word : std::string_view(name);
    at += word.size();
  }
  return out;
}

}  // namespace gavel::host
