// The node in the real world: it maps what arrives at the sockets and from the disk to the node's events, and the
// node's effects to sockets, disk and log (the reactor thread; the storage is common/store's). It decides
// nothing about the protocol. Effects are carried out once for each turn of the loop, so one sync covers all that a
// turn brought.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/bus/bus.hpp"
#include "common/process/metrics_server.hpp"
#include "common/process/signals.hpp"
#include "common/store/storage.hpp"
#include "node/core/metrics.hpp"
#include "node/core/node.hpp"
#include "node/house/files/file_service.hpp"
#include "node/process/console.hpp"
#include "node/process/disk/data_directory.hpp"
#include "node/process/disk/disk_recovery.hpp"
#include "node/process/disk/disk_watch.hpp"
#include "node/process/disk/neighbours.hpp"
#include "node/process/disk/peer_names.hpp"
#include "node/process/disk/time_note.hpp"
#include "node/process/log.hpp"
#include "node/process/lookout.hpp"
#include "node/process/network/address_watch.hpp"
#include "node/process/network/machine_beacon.hpp"
#include "node/process/network/payments.hpp"
#include "node/process/network/proofs.hpp"
#include "node/process/network/seeds.hpp"
#include "node/process/network/tap.hpp"
#include "node/process/network/whereabouts.hpp"
#include "node/process/password_hashing.hpp"
#include "node/process/process_faults.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {

class Runtime final : private bus::Sink {
 public:
  /// Binds the sockets, starts the storage and the node. An error's message is for the operator.
  static Result<std::unique_ptr<Runtime>> open(const Settings& settings, const Whereabouts& place,
                                               DataDirectory directory, const Signals& signals, Log& log,
                                               DiskRecovery& recovery);
  ~Runtime() override;

  /// Until the node is to end.
  host::Exit run();
  /// The subnet of the new address, if run() has returned because the address changed. Otherwise empty.
  const std::string& moved_within() const { return moved_within_; }

 private:
  Runtime(const Settings& settings, DataDirectory directory, const Signals& signals, Log& log, DiskRecovery& recovery);
  Result<void> start(const Whereabouts& place);
  Result<void> open_bus(const Whereabouts& place);
  host::NodeSetup setup() const;
  bool is_open_to_all() const;
  void begin_to_serve();
  Result<void> publish_card() const;

  void on_published(BytesView topic, BytesView payload) override;
  void on_subscribed(BytesView prefix, bool wanted) override;
  void on_peer(BytesView payload) override;
  void on_client(BytesView routing_id, BytesView payload) override;
  void on_client_left(BytesView routing_id) override;
  void on_peer_lost(Uid peer) override;
  void on_beacon(BytesView datagram, const std::string& from) override;
  void on_fd(int fd) override;
  void on_reset(const std::string& report) override { log_.warn(report); }
  void on_storage();
  void time_syncs(const store::Storage::Report& report);
  void on_hashed();
  void on_file_results();
  void on_metrics_wanted();
  void on_signal();
  Result<void> add_seed(const std::string& seed);
  void tell_of_lost_peers();
  void look_around();
  void look_at_address();
  void look_at_disk(Now now);
  void look_at_failed_disk(Now now);
  void exit_after_failed_write(const Error& error);

  /// Carries out what the node asked for.
  void carry_out();
  void carry_out_links();
  void send_to_clients();
  void carry_out_sends();
  void keep_life();
  void submit_writes();
  void tell_people();
  host::Exit finish();
  void keep_committed();

  const Settings& settings_;
  DataDirectory directory_;
  const Signals& signals_;
  Log& log_;
  DiskRecovery& recovery_;
  const std::string name_;
  Proofs proofs_;
  std::uint32_t room_ = 0;  ///< clients at most
  std::unique_ptr<bus::Bus> bus_;
  MachineBeacon machine_beacon_;
  AddressWatch address_watch_;
  std::string moved_within_;
  Neighbours neighbours_;
  PeerNames peer_names_{directory_.path + "/names"};
  TimeNote time_note_;
  Seeds seeds_;
  Sightings sightings_;
  Lookout lookout_;
  std::unique_ptr<DiskWatch> disk_watch_;  ///< Null until the node serves, and with --durability memory.
  std::optional<Tap> tap_;
  ProcessFaults process_faults_;
  std::unique_ptr<store::Storage> storage_;
  std::unique_ptr<host::Node> node_;

  host::NodeEffects effects_;
  std::vector<host::WriteDisk> unsubmitted_;  ///< the storage's queue was full
  std::set<Bytes> unreachable_;               ///< The clients that have missed a frame in this turn.
  std::vector<Uid> lost_;
  Histogram syncs_;
  TimePoint storage_checked_{};  ///< When the loop last looked for a completed sync.
  std::uint64_t direct_syncs_ = 0;
  std::uint64_t bytes_written_ = 0;
  std::string setup_token_;  ///< Of a new cluster, until it is printed.
  bool serving_ = false;
  bool something_durable_ = false;
  bool storage_failed_ = false;
  bool directory_lost_ = false;
  bool stopping_ = false;  ///< A signal has asked the node to stop.
  TimePoint next_measurement_ = kLongAgo;
  std::optional<host::Exit> exit_;
  Console console_;
  PasswordHashing hashing_;
  files::FileService files_{directory_.identity.uid(), directory_.path, settings_.s3_credentials};
  std::unique_ptr<MetricsServer> metrics_;  ///< null: nobody wants them
  Payments payments_;
};

}  // namespace gavel::node
