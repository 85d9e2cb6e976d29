#include "client/remote/auction_ids.hpp"

#include <cstdlib>
#include <string_view>

namespace gavel::cli {
namespace {

/// The how many-th auction of the item it is; 0: of another one.
unsigned long run_of(const std::string& id, const std::string& item) {
  if (id == item) return 1;
  return id.starts_with(item + ".") ? std::strtoul(id.c_str() + item.size() + 1, nullptr, 10) : 0;
}

}  // namespace

std::string without_first_run(const std::string& id) {
  constexpr std::string_view kFirst = ".1";
  return id.size() > kFirst.size() && id.ends_with(kFirst) ? id.substr(0, id.size() - kFirst.size()) : id;
}

std::string exact_auction_id(const std::string& id) { return id.find('.') == std::string::npos ? id + ".1" : id; }

std::optional<std::string> auction_meant(const std::string& typed, const std::set<std::string>& ids) {
  if (typed.find('.') != std::string::npos) {
    const std::string id = without_first_run(typed);
    return ids.contains(id) ? std::optional(id) : std::nullopt;
  }
  std::optional<std::string> newest;
  for (const std::string& id : ids)
    if (run_of(id, typed) > (newest ? run_of(*newest, typed) : 0)) newest = id;
  return newest;
}

}  // namespace gavel::cli
