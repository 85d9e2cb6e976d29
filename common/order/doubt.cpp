#include "common/order/doubt.hpp"

namespace gavel::order {

std::string words_of_doubt(const Admission& admission, TimePoint now, const std::function<std::string(Uid)>& name_of) {
  const auto copies = admission.copies(now);
  if (const auto objections = admission.objections(now); !objections.empty()) {
    const auto& [uid, why] = *objections.begin();
    const std::string other = name_of(uid);
    const std::string found = other + " " + why + ", and hears no leader";
    if (!admission.waits())
      return "serves, though its data are an old copy: " + found + ". If all were put back on purpose, start " + other +
             " with an empty data directory; if not, stop all that serve, and start those with the newer data alone";
    if (copies.contains(uid))
      return "takes no part, as its data and those of " + other +
             " went different ways: stop those whose history is not wanted, and start the others again";
    return "takes no part, as its data are an old copy: " + found +
           ": start the nodes with newer data. If there are none any more, or all were put back on purpose, stop " +
           other + " and start this one again";
  }
  if (!admission.waits() || copies.empty()) return {};
  std::string names;
  for (const Uid uid : copies) names += (names.empty() ? "" : " and ") + name_of(uid);
  return "takes no part, as its data are newer than those of " + names +
         ": if all were put back on purpose, start this one with an empty data directory; if not, stop all that serve, "
         "and start those with the newer data alone";
}

}  // namespace gavel::order
