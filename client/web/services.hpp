// What the handlers of routes share. Only the serving thread uses it.
#pragma once

#include <map>
#include <memory>
#include <typeindex>

#include "client/print/settings.hpp"

namespace gavel::web {

class Door;
class ClusterPage;
class Link;
class Loop;
class Pages;
class ProfileCache;
struct WebOptions;

struct Services {
  const WebOptions& options;
  const cli::Settings settings;  ///< For the connections of worker threads, which act for visitors.
  Loop& loop;
  Door& door;
  Link* link;          ///< Null while the server shows a recording.
  ClusterPage* house;  ///< Null if the cluster page is disabled.
  ProfileCache& profile;
  Pages& pages;
  std::map<std::type_index, std::shared_ptr<void>> states = {};

  /// Returns the server's only object of a type, such as a cache or a pool of workers. The first call constructs it
  /// from `arguments`.
  template <class State, class... Arguments>
  State& state(Arguments&... arguments) {
    std::shared_ptr<void>& kept = states[typeid(State)];
    if (!kept) kept = std::make_shared<State>(arguments...);
    return *static_cast<State*>(kept.get());
  }
};

}  // namespace gavel::web
