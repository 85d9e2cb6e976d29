#include "tests/property/house/client.hpp"

#include "node/access/house/party_attribution.hpp"
#include "node/access/house/sale_rules.hpp"

namespace gavel::house {
namespace {

template <class Message, class Family>
std::string refusal_as(std::uint64_t kind, BytesView bytes) {
  if (kind != Message::kKind) return {};
  const auto message = Response{Bytes(bytes)}.as<Message, Family>();
  if constexpr (requires { message.verdict; }) {
    if (is_recorded(message.verdict)) return {};
    if (message.message.empty()) return std::string(words_for(message.verdict));
  }
  return message.message;
}

}  // namespace

Response Client::read(Bytes bytes) {
  const std::uint64_t kind = wire::claimed_kind(bytes).value_or(0);
  Response response{std::move(bytes)};
  for (const auto refusal :
       {refusal_as<sale::Refused, sale::Reply>, refusal_as<sale::Done, sale::Reply>,
        refusal_as<sale::BidReply, sale::Reply>, refusal_as<ledger::Refused, ledger::Reply>,
        refusal_as<ledger::OfficeRefused, ledger::OfficeReply>, refusal_as<cards::CardRefused, cards::Reply>,
        refusal_as<people::Refused, people::Reply>, refusal_as<customers::Refused, customers::Reply>,
        refusal_as<products::Refused, products::Reply>})
    response.refusal += refusal(kind, response.bytes);
  return response;
}

Response Client::to_sale(Group& to, wire::MessageRef<sale::Command> command, const Login* login) {
  Bytes body = wire::encode_as(command);
  std::string objection = access::attribute_in_sale(body, login, {});
  if (command.kind == sale::Enrol::kKind) objection += access::check_enrolment(body, login);
  if (access::names_party(command.kind) && has(cluster_.level(), Feature::party_ids))
    objection += access::identify_parties(body, login, [this](ServiceKind service, const Bytes& question) {
                   return cluster_.group(service).machine->query(question);
                 }).objection;
  return objection.empty() ? read(submit(to, body)) : Response{{}, objection};
}

Response Client::await(Group& at, Response queued) {
  if (wire::claimed_kind(queued.bytes) != sale::Deferred::kKind) return queued;
  const std::uint64_t ticket = queued.as<sale::Deferred, sale::Reply>().ticket;
  const auto outcome = [&] { return outcome_of(at.book().billing().link(), ticket).reply; };
  if (!cluster_.run_until(at, [&] { return !outcome().empty(); }))
    throw std::runtime_error("a billing command of " + at.name + " never ends");
  return read(outcome());
}

std::optional<Login> Client::log_in(const std::string& account) {
  if (account.empty()) return {};
  Bytes key = std::to_string(++logins_);
  key.resize(shop::kSessionKeyBytes, '.');
  const Response response =
      send<customers::Command>(ServiceKind::customers, customers::LogIn{account, {key}, true, "home"});
  if (!response.refusal.empty()) return {};
  auto login = response.as<Login, customers::Reply>();
  return login.eligibility.leaving ? std::nullopt : std::optional(std::move(login));
}

std::vector<sale::Invoice> Client::own_invoices(Group& in, const Login& login) {
  Bytes question = wire::encode_as<sale::Question>(sale::AskInvoices{login.account});
  access::attribute_in_sale(question, &login, {});
  Response response = read(in.machine->query(wire::encode_as<sale::Question>(sale::Query{question, cluster_.level()})));
  if (wire::claimed_kind(response.bytes) == sale::InLedger::kKind)
    response =
        read(cluster_.group(ServiceKind::ledger).machine->query(response.as<sale::InLedger, sale::Answer>().question));
  return response.refusal.empty() ? response.as<sale::Invoices, sale::Answer>().invoices : std::vector<sale::Invoice>();
}

}  // namespace gavel::house
