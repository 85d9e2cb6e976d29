#include "node/outbox/parties.hpp"

#include <algorithm>
#include <utility>

#include "common/base/features.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/unicode/country.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/person_ref.hpp"
#include "common/wire/people/messages.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::outbox {
namespace {

constexpr std::size_t kMostPartyBytes = std::size_t{24} << 10U;

std::string lines_of(const people::Address& address, const std::string& house_country) {
  return unicode::postal_address(address.street, address.postcode, address.city, address.region, address.country,
                                 house_country);
}

bool lacks_country(const people::Person& person) {
  const auto lacks = [](const people::Address& one) { return one.country.empty() && one != people::Address{}; };
  return lacks(person.details.billing) || lacks(person.details.delivery);
}

ledger::Party with_details(const ledger::Party& party, const people::Person& person, const std::string& house_country) {
  if (person.id == 0 || person.state == people::State::deleted) return party;
  const people::Details& details = person.details;
  return {.person = person.id,
          .account = party.account,
          .name = details.name,
          .company = details.company,
          .address = lines_of(details.billing, house_country),
          .delivery_address = lines_of(details.delivery, house_country),
          .email = details.email,
          .phone = details.phone,
          .vat_id = people::effective_vat_number(details.vat_number),
          .tax_exemption = people::effective_tax_exemption(details.tax_exemption),
          .language = details.language,
          .key = party.key};
}

/// Completes as many of the first parties as fit into one command.
std::vector<ledger::Party> completed(const std::vector<ledger::Party>& parties,
                                     const std::vector<people::Person>& records, const std::string& house_country) {
  std::vector<ledger::Party> complete;
  for (std::size_t i = 0, size = 0; i < parties.size() && size < kMostPartyBytes; ++i)
    size += wire::encode(complete.emplace_back(with_details(parties[i], records[i], house_country))).size();
  return complete;
}

/// Reads the house's country from the ledger's settings, as a step of `job`.
void look_up_house_country(Sequence& job, const std::function<void(const std::string&)>& then) {
  job.ask(ServiceKind::ledger, wire::encode_as<ledger::OfficeQuestion>(ledger::AskSettings{}),
          [&job, then](const View& now, BytesView bytes) {
            const wire::Decoded<ledger::OfficeAnswer> answer(bytes);
            const auto* found = answer.get_if<ledger::SettingsNow>();
            if (found == nullptr) return job.pause(now);
            const ledger::Party& house = found->settings.issuer.party;
            then(unicode::country_of_house(house.address, house.language));
          });
}

}  // namespace

void look_up_parties(Sequence& job, const View& view, const std::vector<ledger::Party>& parties,
                     const std::function<void(std::vector<ledger::Party>)>& then) {
  if (parties.empty() || !view.is_open(ServiceKind::people)) return then(parties);
  people::LookUpPeople ask;
  for (const ledger::Party& party : parties) ask.people.push_back(ledger::person_ref(party));
  job.send(ServiceKind::people, wire::encode_as<people::Command>(ask),
           [&job, parties, then](const View& now, BytesView bytes) {
             const wire::Decoded<people::Reply> reply(bytes);
             const auto* found = reply.get_if<people::People>();
             if (found == nullptr || found->people.size() != parties.size()) return job.pause(now);
             if (!has(now.level, Feature::house_country) || !now.is_open(ServiceKind::ledger) ||
                 std::ranges::none_of(found->people, lacks_country))
               return then(completed(parties, found->people, {}));
             look_up_house_country(job, [parties, records = found->people, then](const std::string& country) {
               then(completed(parties, records, country));
             });
           });
}

std::string cluster_zone(const View& view) {
  return view.directory == nullptr || view.directory->rules.zone.empty() ? "UTC" : view.directory->rules.zone;
}

bool is_restored_cluster(const View& view) {
  return view.directory != nullptr && view.directory->groups > kGroupsSkipped;
}

}  // namespace gavel::outbox
