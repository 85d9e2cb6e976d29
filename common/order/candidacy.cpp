#include "common/order/candidacy.hpp"

#include "common/order/timeouts.hpp"

namespace gavel::order {

Candidacy::Candidacy(const Options& options, Random& random, Alarms& alarms, TimePoint now)
    : options_(options), random_(random), alarm_(alarms) {
  not_before(now + options_.suspicion + random_.between(0us, options_.candidacy_jitter));
}

void Candidacy::founds(TimePoint now, bool first) {
  founding_until_ = now + options_.suspicion;
  const auto jitter = options_.candidacy_jitter;
  not_before(first ? now : now + 2 * options_.hop_timeout + jitter / 2 + random_.between(0us, jitter));
}

void Candidacy::group_lives(TimePoint now) {
  if (!founding(now)) return;
  not_before(std::max(not_before_, founding_until_ + random_.between(0us, options_.candidacy_jitter)));
  founding_until_ = kLongAgo;
}

void Candidacy::took_part(TimePoint now) {
  not_before(now + options_.election_timeout + random_.between(0us, options_.election_timeout));
}

Duration Candidacy::back_off() { return random_.between(0us, doubled(options_.election_timeout, failures_++, 6)); }

void Candidacy::lost(TimePoint now) {
  lost_ = true;
  not_before(now + options_.hop_timeout + back_off());
}

void Candidacy::stepped_down(TimePoint now) {
  lost_ = true;
  not_before(now + back_off());
}

void Candidacy::stands_outside(TimePoint now) {
  not_before(now + options_.suspicion + random_.between(0us, options_.suspicion));
}

}  // namespace gavel::order
