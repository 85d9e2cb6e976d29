#include "node/access/house/people_rules.hpp"

#include <variant>

#include "common/text/house/link_keys.hpp"
#include "common/text/text.hpp"
#include "common/wire/cursor.hpp"
#include "common/wire/family.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/messages.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

struct OnlyAccount {
  std::string name;
  GAVEL_FIELDS(name);
};
struct AccountAndPerson {
  std::string name;
  std::uint64_t person = 0;
  GAVEL_FIELDS(name, person);
};

bool requests_deletion_of(const customers::LastAdmin& admin, BytesView body, std::string_view own_account) {
  const wire::Decoded<people::Command> command(body);
  if (const auto* own = command.get_if<people::DeleteOwnAccount>()) return !own->cancel && own_account == admin.account;
  const auto* other = command.get_if<people::DeletePerson>();
  if (other == nullptr || other->cancel) return false;
  const people::PersonId id = other->person.id != 0 ? other->person.id : people::id_in(other->person.name);
  return id != 0 ? id == admin.person : other->person.name == admin.account;
}

/// Refuses while the client still waits for a response. The accounts group also cancels a deletion that passed here,
/// because two admins left concurrently or this node has no replica of the accounts.
Ruling keep_last_admin(const Request& request) {
  const wire::Decoded<customers::Answer> found(
      request.node.query_accounts(wire::encode_as<customers::Question>(customers::AskLastAdmin{})));
  const auto* admin = found.get_if<customers::LastAdmin>();
  if (admin == nullptr || admin->account.empty() ||
      !requests_deletion_of(*admin, request.body, request.log_in ? request.log_in->account : ""))
    return {};
  const std::string why =
      "cannot delete the last admin, " + gavel::quoted(admin->account) + ". Make another account an admin first";
  const auto refused = with_code("last_admin"_code, people::Refused{people::Refusal::conflict, why, "role"});
  return Denial{Denial::Type::reply, {}, wire::encode_as<people::Reply>(refused)};
}

/// Keeps the tokens of links, and the addresses of strangers, out of the replicated log.
template <class Family>
void hash_token_and_address(Bytes& body) {
  if (!wire::claims_to_be<Family>(body)) return;
  auto message = wire::decode_any<Family>(body);
  if (!message) return;
  std::visit(
      [](auto& one) {
        if constexpr (requires { one.token; }) one.token.bytes = people::token_hash(one.token.bytes);
        if constexpr (requires { one.email; }) one.email.bytes = people::address_hash(one.email.bytes);
      },
      *message);
  body = wire::encode_any(*message);
}

Ruling check_people_request(const Request& request) {
  if (request.kind == people::DeleteOwnAccount::kKind || request.kind == people::DeletePerson::kKind)
    return keep_last_admin(request);
  hash_token_and_address<people::LinkCommand>(request.body);
  hash_token_and_address<people::InvitationCommand>(request.body);
  hash_token_and_address<people::InvitationQuestion>(request.body);
  return {};
}

/// Restricts a command whose login is not recent. Returns why the command is refused, or an empty string.
std::string limit_old_login(Bytes& body) {
  auto command = wire::decode_any<people::Command>(body);
  if (!command) return "malformed message";
  if (auto* put = std::get_if<people::PutOwnDetails>(&*command)) {
    put->keeps_email = true;
    body = wire::encode_any(*command);
  }
  const auto* deletion = std::get_if<people::DeleteOwnAccount>(&*command);
  return deletion && !deletion->cancel ? "deleting your account needs a recent login. Log in again, then retry" : "";
}

Ruling attribute_people_request(const Request& request) {
  if (is_own_person_message(request.kind))
    if (auto denial =
            forbid_if("sender_not_allowed"_code, attribute_to_account(request.kind, request.body, request.log_in)))
      return denial;
  const bool changes_account =
      request.kind == people::PutOwnDetails::kKind || request.kind == people::DeleteOwnAccount::kKind;
  if (!changes_account || !request.log_in || request.now < request.log_in->began + kRecentLogin) return {};
  return forbid_if("recent_login_required"_code, limit_old_login(request.body));
}

}  // namespace

const ServiceRules kPeopleRules{check_people_request, attribute_people_request};

bool is_own_person_message(std::uint64_t kind) {
  if (kind < people::PutPeople::kKind || requests::row_of(kind).subject.name == nullptr)
    return false;  // Bids leave here.
  // Like sale::Pay, it needs a login only where the cluster requires accounts.
  if (kind == ledger::PayOwnInvoice::kKind) return false;
  const std::string_view service = wire::service_of_kind(kind);
  return service == "people" || service == "ledger";
}

// The group has several families of messages, so the field is replaced without decoding the rest.
std::string attribute_to_account(std::uint64_t kind, Bytes& body, const customers::SessionNow* log_in) {
  if (!log_in) return "using an account needs a login";
  wire::Cursor cursor(body);
  std::size_t elements = 0;
  std::uint64_t claimed = 0;
  const bool names_person = requests::row_of(kind).subject.names_person;
  const bool has_fields =
      cursor.array(elements) && cursor.number(claimed) && cursor.array(elements) && elements > (names_person ? 1U : 0U);
  const std::size_t begin = body.size() - cursor.left();
  if (!has_fields || !cursor.skip() || (names_person && !cursor.skip()))
    return "malformed message: expected [kind, [account, ...]]";
  const std::size_t end = body.size() - cursor.left();
  const Bytes fields = names_person ? wire::encode(AccountAndPerson{log_in->account, log_in->eligibility.person})
                                    : wire::encode(OnlyAccount{log_in->account});
  body.replace(begin, end - begin, fields.substr(1));  // Without the array's header.
  return {};
}

}  // namespace gavel::access
