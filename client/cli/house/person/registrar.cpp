#include "client/cli/house/person/registrar.hpp"

#include <algorithm>

#include "client/house/office/people/person_import.hpp"

namespace gavel::cli {

people::PersonRef person_named(const std::string& typed) {
  const people::PersonId id = std::max(people::id_in(typed), people::id_in(std::string(people::kPersonPrefix) + typed));
  return {id, id != 0 ? "" : typed};
}

sale::Paddle typed_paddle(const TypedWords& typed) {
  const auto paddle = static_cast<sale::Paddle>(typed.number("--paddle"));
  if (typed.has("--paddle") && (paddle == 0 || paddle > sale::kMaxPaddle))
    fail_with(Exit::usage, "--paddle must be between 1 and " + std::to_string(sale::kMaxPaddle));
  return paddle;
}

void update_paddles(Context& context, const people::Person& person) {
  for (const directory::Sale& listed : need(context.cluster().sales())) {
    if (listed.archived) continue;
    OpenedSale opened = open_sale(context, listed.id);
    staff::Registrar registrar = registrar_for(context, opened);
    const auto paddles = std::ranges::count_if(registrar.bidders(), [&person](const sale::BidderEntry& entry) {
      return office::is_registration_of(person, entry);
    });
    if (paddles == 1) need(registrar.add(person, 0));
    if (paddles > 1)
      std::cerr << "gavel: the person keeps " << paddles << " paddles in " << harmless(listed.id) << '\n';
  }
}

}  // namespace gavel::cli
