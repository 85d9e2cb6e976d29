#include "node/gateway/last_admin.hpp"

#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::gateway {
namespace {

bool requests_deletion_of(const customers::LastAdmin& admin, BytesView body, std::string_view own_account) {
  const wire::Decoded<people::Command> command(body);
  if (const auto* own = command.get_if<people::DeleteOwnAccount>()) return !own->cancel && own_account == admin.account;
  const auto* other = command.get_if<people::DeletePerson>();
  if (other == nullptr || other->cancel) return false;
  const people::PersonId id = other->person.id != 0 ? other->person.id : people::id_in(other->person.name);
  return id != 0 ? id == admin.person : other->person.name == admin.account;
}

}  // namespace

std::optional<wire::Answer> refuse_deleting_last_admin(const host::Replicas& replicas, const DirectoryState& directory,
                                                       const wire::Call& call, std::string_view own_account) {
  const auto listed = directory.standing.find("shop/customers");
  const auto* accounts = listed == directory.standing.end() ? nullptr : replicas.find(listed->second.group);
  if (accounts == nullptr || !accounts->serves()) return {};
  const wire::Decoded<customers::Answer> found(
      accounts->machine().query(wire::encode_as<customers::Question>(customers::AskLastAdmin{})));
  const auto* admin = found.get_if<customers::LastAdmin>();
  if (admin == nullptr || admin->account.empty() || !requests_deletion_of(*admin, call.body, own_account)) return {};
  wire::Answer answer;
  answer.id = call.id;
  answer.body = wire::encode_as<people::Reply>(
      with_code("last_admin"_code, people::Refused{people::Refusal::conflict,
                                                   "cannot delete the last admin, " + gavel::quoted(admin->account) +
                                                       ". Make another account an admin first",
                                                   "role"}));
  return answer;
}

}  // namespace gavel::gateway
