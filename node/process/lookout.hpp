// Watches what surrounds the node, about once a second, and tells people before it hurts: whether it hears anybody,
// whether there is room for clients to connect, and whether the disk has space left.
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/bus/bus.hpp"
#include "node/process/log.hpp"
#include "node/process/machine_findings.hpp"
#include "node/process/network/isolation.hpp"
#include "node/process/network/sightings.hpp"

namespace gavel::node {

struct Settings;

/// What is wrong around the node for as long as it is: each stands among the alarms of the status, and is said in the
/// log when it begins and when it is over. One that comes and goes is one to the log.
class Conditions {
 public:
  explicit Conditions(Log& log) : log_(log) {}

  /// `what`: its name in few words ("little space"). `text`: all that the operator has to know; empty: it does not
  /// hold.
  void update(TimePoint now, const char* code, const std::string& what, std::string text);
  bool is_logged(const std::string& what) const { return said_.contains(what); }
  void add_to(std::vector<wire::Alarm>& alarms) const;

 private:
  static constexpr Duration kOver = 10s;
  struct Condition {
    wire::Alarm alarm;  ///< Its text is empty while the condition does not apply.
    TimePoint held;     ///< the last time that it did
  };

  Log& log_;
  std::map<std::string, Condition> said_;
};

class Lookout {
 public:
  struct Space {
    std::uint64_t free = 0;
    std::uint64_t size = 0;  ///< 0: it does not say
  };

  Lookout(const Settings& settings, const Sightings& sightings, Log& log);

  bool is_time(TimePoint now) const { return now >= next_; }
  void look(Now now, const host::Node& node, const bus::Bus& bus);
  /// For some seconds now.
  bool is_alone(TimePoint now) const;
  /// A node is not heeded, and that for a reason that people can end.
  void on_objection(TimePoint now, const std::string& node, std::string why);
  /// The operator added a seed, which the warning about isolation names too.
  void add_seed(const std::string& seed);
  /// The machine has lost the node's address. An empty text means that it has the address.
  void set_lost_address(std::string text) { lost_address_ = std::move(text); }
  /// A message to this node could not be sent.
  void on_unsent(Uid peer) { unsent_.insert(peer); }
  void add_alarms(std::vector<wire::Alarm>& alarms) const {
    conditions_.add_to(alarms);
    if (!outsiders_notice_.text.empty()) alarms.push_back(outsiders_notice_);
    machine_findings_.add_alarms(alarms);
  }
  void add_counters(std::vector<wire::Counter>& counters) const { machine_findings_.add_counters(counters); }
  /// Of the data directory's disk, as it was last said.
  Space space() const { return space_; }

 private:
  void look_for_company(Now now, const host::Node& node, const bus::Bus& bus);
  void look_at_callers(TimePoint now, const host::Company& company, const Reach& reach);
  void look_at_disk(Now now);
  void look_at_objections(TimePoint now);
  void look_at_outsiders(TimePoint now, ClusterId own);

  const Settings& settings_;
  const Sightings& sightings_;
  std::vector<std::string> seeds_;
  const int door_;  ///< Reach::door
  Log& log_;
  Conditions conditions_;
  MachineFindings machine_findings_;
  TimePoint next_ = kLongAgo;
  /// A disk that hangs may take for ever to answer, and nobody waits for it.
  std::future<Space> answer_;
  Space space_;
  int looks_ = 0;
  struct Objection {
    std::string why;
    TimePoint heard;
  };
  std::map<std::string, Objection> objections_;  ///< by the node's name
  std::set<Uid> unsent_;                         ///< Since the last look.
  /// A node that reaches this one, but cannot be reached in return.
  struct OneWay {
    host::Company::Caller caller;
    TimePoint since;
    TimePoint seen;
  };
  std::map<Uid, OneWay> one_way_;
  std::set<Uid> logged_outsiders_;
  wire::Alarm outsiders_notice_;  ///< Its text is empty while there are none.
  TimePoint alone_since_ = kNever;
  std::string lost_address_;
  bool warned_without_beacons_ = false;  ///< The warning about isolation has named no other cluster.
  bool invited_ = false;
};

/// So little that people should know: a twentieth of the disk, 1 GiB at most, 64 MiB (a few files of the log) at least.
bool is_little(const Lookout::Space& space);

}  // namespace gavel::node
