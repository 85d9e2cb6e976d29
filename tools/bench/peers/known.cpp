#include "tools/bench/peers/known.hpp"

#include <unistd.h>

#include <cstdlib>
#include <sstream>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "tools/bench/peers/comparison.hpp"

namespace gavel::peers {
namespace {

/// A Java program is slow until it was compiled where it is hot.
constexpr Duration kUntilCompiled = 12s;

bool has_program(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream directories(path != nullptr ? path : "");
  for (std::string directory; std::getline(directories, directory, ':');)
    if (::access(directory.append("/").append(name).c_str(), X_OK) == 0) return true;
  return false;
}

}  // namespace

const std::vector<Known>& known_peers() {
  static const std::vector<Known> kAll{
      {"etcd", "etcd", "etcd-server libgrpc++-dev", {"etcd"}, false, 0s, start_etcd},
      {"zookeeper", "ZooKeeper", "zookeeper libzookeeper-mt-dev", {"java"}, false, kUntilCompiled, start_zookeeper},
      {"nats", "NATS JetStream", "nats-server libnats-dev", {"nats-server"}, false, 0s, start_nats},
      {"corosync", "Corosync CPG", "corosync libcpg-dev iproute2", {"corosync", "ip"}, true, 0s, start_corosync},
      {"postgresql",
       "PostgreSQL",
       "postgresql libpq-dev",
       {"initdb", "postgres", "pg_basebackup"},
       false,
       0s,
       start_postgresql,
       true},
      {kNodePeer, "gavel-node beside the library", "", {}},
      {.name = kEtcdStore,
       .title = "etcd beside the library",
       .packages = "etcd-server libgrpc++-dev",
       .programs = {"etcd"},
       .start = start_etcd},
      {.name = kNatsStore,
       .title = "NATS's key-value store beside the library",
       .packages = "nats-server libnats-dev",
       .programs = {"nats-server"},
       .start = start_nats_store,
       .on_memory_disk = true},
  };
  return kAll;
}

const Known& find_peer(const std::string& name) {
  std::vector<std::string> names;
  for (const Known& peer : known_peers()) {
    if (peer.name == name) return peer;
    names.push_back(peer.name);
  }
  cli::fail_with(cli::Exit::usage, "unknown peer '" + name + "': expected one of " + cli::joined(names));
}

std::string hindrance(const Known& peer) {
  if (peer.name == kNodePeer) return {};
  const std::string install = " (apt-get install " + peer.packages + ")";
  if (peer.start == nullptr) return "not installed when this was built" + install;
  for (const std::string& program : peer.programs)
    if (!has_program(program)) return std::string("not installed: there is no ").append(program).append(install);
  if (peer.as_root && ::geteuid() != 0) return "needs root, for three network namespaces";
  return {};
}

}  // namespace gavel::peers
