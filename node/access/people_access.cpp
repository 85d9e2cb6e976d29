#include "node/access/people_access.hpp"

#include "common/wire/cursor.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"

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

}  // namespace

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

std::string check_enrolment(Bytes& body, const customers::SessionNow* log_in) {
  auto command = wire::decode_any<sale::Command>(body);
  auto* enrol = command ? std::get_if<sale::Enrol>(&*command) : nullptr;
  if (!enrol) return {};
  const customers::Eligibility person = log_in ? log_in->eligibility : customers::Eligibility{};
  enrol->person = person.person;
  body = wire::encode_any(*command);
  if (!person.lacks_email && !person.lacks_address) return {};
  return std::string("registering for a sale needs ") + (person.lacks_email ? "a verified e-mail address" : "") +
         (person.lacks_email && person.lacks_address ? " and " : "") +
         (person.lacks_address ? "a billing address with a name" : "") +
         ". Complete your account's details, then register again";
}

}  // namespace gavel::access
