// What a node is told when it starts: by its operator, by its disk, and by the layer around it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/lives.hpp"
#include "common/base/time.hpp"
#include "common/order/options.hpp"
#include "common/order/replica.hpp"
#include "common/store/log_store.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/log_levels.hpp"
#include "common/wire/services/directory.hpp"
#include "node/host/catalogue.hpp"

namespace gavel::host {

struct NodeSetup {
  order::Options options{.ack_delay = 5ms};
  Catalogue services;          ///< what it can run
  std::string data_directory;  ///< in which services may have files of their own; empty: they keep none
  std::string cluster = "gavel";
  std::string name;
  std::string failure_domain;  ///< Empty if the node has no label.
  std::string version;
  /// The names that the other nodes had when this node last ran.
  std::map<Uid, std::string> remembered_names;
  Level level = kLevel;            ///< what its program can do
  ClusterId belongs_to;            ///< as the node learned in an earlier life; 0: of none
  WallTime served;                 ///< until when it served in an earlier life, in the cluster's time; 0: unknown
  ClusterId left;                  ///< to which it is not to come back
  wire::Member self;               ///< the low 24 bits of the incarnation are free: replicas count in them
  Lives lives;                     ///< in which this node took part before; empty: it keeps no record of that
  directory::Endpoints endpoints;  ///< where others reach this node
  std::uint32_t slots = 16;        ///< auctions that it serves at most
  std::uint32_t room = 4096;       ///< clients that it serves at most
  /// Founds the cluster: the directory group with this node as its only voter. An error if the disk holds groups.
  bool bootstrap = false;
  /// With `bootstrap`: the hash of the token for the first admin account. It needs feature level 3.
  Bytes setup_token;
  bool require_accounts = false;  ///< A new cluster requires accounts from its first entry.
  /// With `bootstrap`: founds it from this backup.
  std::optional<wire::Archive> restore;
  /// A founder looks round so long for a cluster of the same name, and refuses to found a second one. 0: not at all.
  Duration found_wait{};
  std::vector<std::string> seeds;       ///< nodes to be told where this one is, as SendSeed is to name them
  std::vector<Uid> retired;             ///< uids that this node gave up when it lost their data (PROTOCOL.md §8)
  std::size_t log_memory = 64U << 20U;  ///< bytes that the logs of all groups may hold in memory together
  std::uint64_t seed = 0;               ///< of all its random numbers
  Duration drain_limit = 2s;            ///< most that on_drain may take until it asks to exit
  Duration observer_idle = 30s;         ///< an observer that no client uses goes after this
  Duration replace_after = 5s;          ///< a node that is down for longer is lost: others take its seats
  Duration retain_closed = 1h;          ///< an auction's replica goes so long after its close was recorded
  std::size_t rest_from = 10;           ///< auctions and sales of a house, from which on those that are idle rest
  Duration rest_pace = 1s;              ///< and how often they beat then
  LogLevel log_level = LogLevel::info;
  bool allow_faults = false;     ///< Clients may inject faults (SetFaults).
  bool keep_isolated = false;    ///< A node that an injected fault blocks is never declared lost.
  bool allow_restore = false;    ///< Clients may restore a group's state (RestorePiece).
  bool runs_file_tasks = false;  ///< The caller carries out NodeEffects::file_tasks.
  bool takes_payments = false;   ///< The caller sends NodeEffects::payments to a payment service.
  /// What the outer layer counts, for the status; appends. May be empty.
  std::function<void(std::vector<wire::Counter>&)> more_counters;
  /// What is wrong around the node now, for the status; appends. May be empty.
  std::function<void(std::vector<wire::Alarm>&)> more_alarms;

  /// Whether the kernel or the operator has confirmed the system clock's date. If it is empty, the date is confirmed.
  std::function<bool()> clock_is_confirmed;

  /// The address, without its port, of the client whose frame is being handled. May be empty: it is not known.
  std::function<std::string()> client_address;
  /// Whether that client is on this machine. May be empty: nobody is.
  std::function<bool()> client_is_local;
  /// The open key that it has shown, empty if none. May be empty: this node has no key.
  std::function<Bytes()> client_key;
  /// Whether that client connected with the former cluster key. May be empty: this node has no former key.
  std::function<bool()> client_has_former_key;
  /// 32 bytes that nobody can guess. May be empty: a new sale keeps the secret that it came with.
  std::function<Bytes()> draw_secret;
  /// With the house key. May be empty: this node has none.
  std::function<Bytes(BytesView)> sign;
  std::vector<Bytes> operators;    ///< their open keys
  std::vector<Bytes> web_servers;  ///< and theirs
  bool key_required = false;       ///< otherwise everybody operates
  std::uint32_t client_rate = 0;   ///< calls a second of a client that is no operator; 0: any number

  Duration scrub_interval{};  ///< The pause between two passes that verify a database. 0 turns them off.
  /// Null if the log is not scrubbed.
  std::shared_ptr<const store::LogScrubber> log_scrubber;
  bool log_was_corrupt = false;  ///< This start has set a corrupt log aside.

  /// For the machine of a group that this node keeps.
  MachineSetup machine_of(GroupId group) const { return {group, data_directory, scrub_interval}; }
};

}  // namespace gavel::host
