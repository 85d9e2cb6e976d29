// A client's discovery sockets: one for each place that its DiscoveryScope includes. It sends nothing until probe().
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "client/print/settings.hpp"
#include "common/bus/beacon.hpp"

namespace gavel::cli {

class BeaconSearch {
 public:
  explicit BeaconSearch(Settings settings);
  ~BeaconSearch();
  BeaconSearch(const BeaconSearch&) = delete;
  BeaconSearch& operator=(const BeaconSearch&) = delete;

  /// Why it cannot listen anywhere, or an empty string.
  std::string problem() const { return sockets_.empty() ? last_error_ : std::string(); }
  /// Where it listens, each as "a.b.c.d:port".
  std::vector<std::string> addresses() const;

  /// Sends the datagram in each place, from the addresses that the machine has now.
  void probe(BytesView datagram);
  /// Becomes readable when a datagram waits.
  int fd() const { return epoll_; }
  /// Waits briefly for a datagram or a signal.
  void wait() const;
  /// Hands over the waiting datagrams, except beacons that have the chosen cluster's name but not its ID.
  void receive(const std::function<void(BytesView datagram, const std::string& from)>& on_datagram);

 private:
  /// This machine's address, and the beacon address, which is empty for the network's broadcast address.
  using Place = std::pair<std::string, std::string>;

  std::vector<Place> places() const;
  void update_sockets();

  Settings settings_;
  int epoll_;
  std::map<Place, bus::Beacon> sockets_;
  std::string last_error_;
};

}  // namespace gavel::cli
