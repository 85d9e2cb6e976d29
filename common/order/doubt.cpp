#include "common/order/doubt.hpp"

#include "common/wire/doubt.hpp"

namespace gavel::order {
namespace {

/// For whoever has the newer data, while the others serve.
std::string choice_for(const std::string& newer) {
  return "all were put back on purpose, start " + newer +
         " on its old copy too, or with an empty data directory; if not, stop all that serve: the newer data go on if "
         "a majority has them";
}

}  // namespace

std::string words_of_doubt(const Admission& admission, TimePoint now, const std::function<std::string(Uid)>& name_of) {
  const std::string waits(wire::kWaitsInDoubt);
  const auto copies = admission.copies(now);
  if (const auto objections = admission.objections(now); !objections.empty()) {
    const auto& [uid, why] = *objections.begin();
    const std::string other = name_of(uid);
    const std::string old = "are an old copy: " + other + " " + why + ", and hears no leader";
    if (!admission.waits()) return std::string(wire::kServesInDoubt) + old + ". If " + choice_for(other);
    if (copies.contains(uid))
      return waits + "and those of " + other +
             " went different ways: stop those whose history is not wanted, and start the others again";
    return waits + old +
           ": start the nodes with newer data. If there are none any more, or all were put back on purpose, stop " +
           other + " and start this one again";
  }
  if (!admission.waits() || copies.empty()) return {};
  std::string names;
  for (const Uid uid : copies) names += (names.empty() ? "" : " and ") + name_of(uid);
  return waits + "are newer than those of " + names + ": if " + choice_for("this one");
}

}  // namespace gavel::order
