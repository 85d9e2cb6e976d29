#include "tools/sniffer/diagnosis/report.hpp"

#include "tools/sniffer/diagnosis/diagnosis.hpp"
#include "tools/sniffer/view/lines.hpp"

namespace gavel::sniffer {
namespace {

using cli::Row;

Row incident_row(const Incident& incident, bool ended) {
  const ClusterFault& fault = incident.fault;
  return {{"code", fault.code},
          {"text", fault.text},
          {"nodes", fault.nodes},
          {"peers", fault.peers},
          {"groups", fault.groups},
          {"since", shown_moment(incident.first_seen)},
          {"until", ended ? Row(shown_moment(incident.last_seen)) : Row()}};
}

Row group_row(const GroupState& group) {
  Row replicas = Row::array();
  for (const ReplicaState& replica : group.replicas)
    replicas.push_back({{"node", replica.node},
                        {"voter", replica.voter},
                        {"lag", replica.lag ? Row(*replica.lag) : Row()},
                        {"ack_delay_us", replica.ack_delay ? Row(replica.ack_delay->count()) : Row()}});
  return {{"group", group.name},
          {"leader", group.leader.empty() ? Row() : Row(group.leader)},
          {"term", group.term == "-" ? Row() : Row(group.term)},
          {"replicas", replicas}};
}

class Report final : public View {
 public:
  Report(std::ostream& out, const Names& names, bool json) : out_(out), json_(json), diagnosis_(names) {}

  void show(const Seen& seen) override { diagnosis_.take(seen); }
  void tick(WallTime now) override { diagnosis_.tick(now); }
  void fell_behind() override { diagnosis_.fell_behind(); }
  bool found_fault() const override { return !diagnosis_.current().empty() || !diagnosis_.ended().empty(); }
  bool told_anything() const override { return found_fault() || diagnosis_.is_conclusive(); }

  void end() override {
    if (!told_anything()) return;
    if (json_) return print_json();
    out_ << diagnosis_.sentence() << '\n';
    for (const Incident& incident : diagnosis_.ended()) out_ << "earlier: " << shown_ended(incident) << '\n';
    if (diagnosis_.state().behind) out_ << kBehindNote << '\n';
  }

 private:
  void print_json() {
    const ClusterState& state = diagnosis_.state();
    Row row{{"time", shown_moment(state.at)}, {"diagnosis", diagnosis_.sentence()},
            {"sniffer_behind", state.behind}, {"faults", Row::array()},
            {"nodes", Row::array()},          {"groups", Row::array()}};
    for (const Incident& incident : diagnosis_.ended()) row["faults"].push_back(incident_row(incident, true));
    for (const Incident& incident : diagnosis_.current()) row["faults"].push_back(incident_row(incident, false));
    for (const NodeState& node : state.nodes)
      row["nodes"].push_back({{"node", node.name},
                              {"silent", node.silent},
                              {"messages_per_second", node.messages_per_second},
                              {"receives_from", node.receives_from},
                              {"does_not_receive_from", node.misses}});
    for (const GroupState& group : state.groups) row["groups"].push_back(group_row(group));
    out_ << row.dump(-1, ' ', false, Row::error_handler_t::replace) << '\n';
  }

  std::ostream& out_;
  const bool json_;
  Diagnosis diagnosis_;
};

}  // namespace

std::unique_ptr<View> make_report(std::ostream& out, const Names& names, bool json) {
  return std::make_unique<Report>(out, names, json);
}

}  // namespace gavel::sniffer
