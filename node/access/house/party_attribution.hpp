// Decides whom a name in a command stands for: a person, an account without details, or no login at all. Every client
// passes through a gateway, so the CLI and HTTP get the same decision.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/party.hpp"
#include "common/wire/services/kinds.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::access {

/// Queries the accounts or the people. The response is empty if that group does not exist, and absent if it has not
/// arrived yet.
using PartyLookup = std::function<std::optional<Bytes>(ServiceKind service, const Bytes& question)>;

/// The same for a sale. The response is empty if the sale does not exist or is archived.
using SaleLookup = std::function<std::optional<Bytes>(const std::string& sale, const Bytes& question)>;

struct Identification {
  bool pending = false;        ///< A response is missing. The command is unchanged, and must be tried again.
  std::string objection = {};  ///< Why the command is refused. Empty if it is not.
  bool is_forbidden = false;   ///< The objection is about the sender's role.
  Bytes reply = {};            ///< If set, the gateway refuses as the service would, with this encoded reply.
};

/// Decodes the result of a lookup. Sets `pending` if the response is missing or is not the expected one.
template <class Expected, class Family>
Expected read_response(const std::optional<Bytes>& response, bool& pending) {
  if (response && response->empty()) return {};
  const wire::Decoded<Family> answer(response ? BytesView(*response) : BytesView());
  auto* expected = answer.template get_if<Expected>();
  pending = pending || expected == nullptr;
  return expected != nullptr ? std::move(*expected) : Expected();
}

/// Whether commands of this kind enter a party.
bool names_party(std::uint64_t kind);
/// Writes the decision into a command. `log_in` is null without a login.
Identification identify_parties(Bytes& body, const customers::SessionNow* log_in, const PartyLookup& lookup,
                                const SaleLookup& in_sale = {});
/// Returns nothing while a response is missing. `sale_id` is empty for the list of archived sales.
std::optional<AccountLinks> account_links(const std::string& account, const std::string& sale_id,
                                          const PartyLookup& lookup);

}  // namespace gavel::access
