#include "common/group/names.hpp"

#include <fstream>
#include <iterator>
#include <set>
#include <thread>

#include "common/bus/clock.hpp"
#include "common/store/file.hpp"

namespace gavel::group {
namespace {

constexpr const char* kNamesFile = "names";
constexpr bus::ResolverOptions kLookups{.first_retry = 250ms, .interval = 2s};

std::set<std::string> remembered_names(const std::string& directory) {
  std::ifstream file(directory + "/" + kNamesFile);
  return {std::istream_iterator<std::string>(file), {}};
}

}  // namespace

Result<Seats> resolve_members(const std::vector<std::string>& members, const std::string& self,
                              const std::string& directory, Duration wait) {
  if (wait <= Duration{}) return Seats::resolve(members, self, remembered_names(directory));
  const TimePoint began = bus::steady_now();
  const auto own = bus::parse_host(self);
  while (own && !bus::addresses_of(own->host) && bus::steady_now() - began < wait)
    std::this_thread::sleep_for(kLookups.first_retry);
  return Seats::resolve(members, self, {members.begin(), members.end()});
}

Result<void> remember_names(const Seats& seats, const std::string& directory) {
  const auto before = remembered_names(directory);
  std::string text;
  bool has_news = false;
  for (const Seat& seat : seats.all()) {
    const bool is_new = seat.resolved() && !bus::parse_address(seat.name) && !before.contains(seat.name);
    if (is_new || before.contains(seat.name)) text += seat.name + "\n";
    has_news = has_news || is_new;
  }
  return has_news ? store::replace_file(directory, kNamesFile, text) : Result<void>();
}

std::unique_ptr<bus::Resolver> follow_names(const Seats& seats) {
  std::set<std::string> hosts;
  for (const Seat& seat : seats.all())
    if (const auto name = bus::parse_host(seat.name); name && !bus::parse_address(seat.name)) hosts.insert(name->host);
  if (hosts.empty()) return nullptr;
  return std::make_unique<bus::Resolver>(std::vector(hosts.begin(), hosts.end()), kLookups);
}

}  // namespace gavel::group
