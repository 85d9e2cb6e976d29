#include "common/order/doubt.hpp"

#include "common/wire/doubt.hpp"

namespace gavel::order {
namespace {

/// The operator's options when the node `newer` has newer data than the nodes that are serving.
std::string choice_for(const std::string& newer) {
  return "you rolled the cluster back on purpose, restart " + newer +
         " on its old copy too, or with an empty data directory. Otherwise stop all nodes that are serving: the "
         "cluster resumes from the newer data if a quorum of nodes has it";
}

}  // namespace

std::string words_of_doubt(const Admission& admission, TimePoint now, const std::function<std::string(Uid)>& name_of) {
  const std::string waits(wire::kWaitsInDoubt);
  const auto copies = admission.copies(now);
  if (const auto objections = admission.objections(now); !objections.empty()) {
    const auto& [uid, why] = *objections.begin();
    const std::string other = name_of(uid);
    const std::string old = "are stale: " + other + " " + why + ". That node has no leader";
    if (!admission.waits()) return std::string(wire::kServesInDoubt) + old + ". If " + choice_for(other);
    if (copies.contains(uid))
      return waits + "and those of " + other +
             " have diverged. Stop the nodes whose history you want to discard, then restart the others";
    return waits + old +
           ". Start the nodes that have the newer data. If they are gone for good, or you rolled the cluster back on "
           "purpose, stop " +
           other + " and restart this node";
  }
  if (!admission.waits() || copies.empty()) return {};
  std::string names;
  for (const Uid uid : copies) names += (names.empty() ? "" : " and ") + name_of(uid);
  return waits + "are newer than those of " + names + ". If " + choice_for("this node");
}

}  // namespace gavel::order
