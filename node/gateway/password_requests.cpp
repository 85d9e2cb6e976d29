#include "node/gateway/password_requests.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "common/base/digest.hpp"
#include "common/hosting/calls.hpp"
#include "common/text/house/link_keys.hpp"
#include "common/text/house/person_details.hpp"
#include "common/totp/codes.hpp"
#include "common/totp/totp.hpp"
#include "common/unicode/unicode.hpp"
#include "common/wire/people/links.hpp"
#include "node/access/likeness.hpp"
#include "node/access/password_rules.hpp"
#include "node/gateway/log_ins.hpp"

namespace gavel::gateway {
namespace {

/// About how long Argon2id takes.
constexpr Duration kOneHash = 60ms;

template <class... T>
bool is_one_of(const desk::Request& request) {
  return (std::holds_alternative<T>(request) || ...);
}

bool is_released(const desk::Request& request) {
  return is_one_of<desk::Enrol, desk::Enter, desk::AddAccount, desk::ResetPassword>(request);
}

/// Whether `password` is the account's current password, as opposed to a new one.
bool proves_password(const desk::Request& request) {
  return is_one_of<desk::Enter, desk::SignIn, desk::SignInByLink, desk::ChangePassword, desk::EnableTotp,
                   desk::DisableTotp>(request);
}

const Bytes& password_in(const desk::Request& request) {
  static const Bytes kNoPassword;
  return std::visit(
      [](const auto& one) -> const Bytes& {
        if constexpr (requires { one.password; })
          return one.password.bytes;
        else
          return kNoPassword;
      },
      request);
}

/// Null if the request uses no reset link.
const Bytes* reset_token_in(const desk::Request& request) {
  if (const auto* reset = std::get_if<desk::FinishReset>(&request)) return &reset->token.bytes;
  if (const auto* in = std::get_if<desk::SignInByResetLink>(&request)) return &in->token.bytes;
  return nullptr;
}

/// Null if the request sets no password.
const Bytes* new_password_in(const desk::Request& request) {
  if (const auto* enter = std::get_if<desk::Enter>(&request))
    return enter->next.bytes.empty() ? nullptr : &enter->next.bytes;
  if (const auto* change = std::get_if<desk::ChangePassword>(&request)) return &change->next.bytes;
  return proves_password(request) || is_one_of<desk::SignInByResetLink>(request) ? nullptr : &password_in(request);
}

std::string name_in(const desk::Request& request) {
  if (const auto* up = std::get_if<desk::SignUp>(&request); up && up->name.empty()) {
    // A retry has the same session, and so gets the same name.
    const auto number = digest_of(digest_of_session(up->session).bytes).value % 900'000'000 + 100'000'000;
    return "bidder-" + std::to_string(number);
  }
  return std::visit(
      [](const auto& one) {
        if constexpr (requires { one.name; })
          return one.name;
        else if constexpr (requires { one.by; })
          return one.by.account;
        else
          return std::string();
      },
      request);
}

/// What a user typed into the field for the code may be a password, so only well-formed codes enter the log.
customers::Secret code_for_log(const desk::Password& typed) {
  std::string code = typed.bytes;
  std::erase(code, ' ');
  const bool is_totp = code.size() == totp::kDigits && code.find_first_not_of("0123456789") == std::string::npos;
  return {code.empty() || is_totp ? code : totp::recovery_digest(code).value_or("?")};
}

wire::Answer account_reply(const customers::Reply& reply) {
  wire::Answer answer;
  answer.body = wire::encode_any(reply);
  return answer;
}

wire::Answer refusal(customers::Refused refused) { return account_reply(std::move(refused)); }

wire::Answer not_yet(std::string_view why) {
  return declined({}, wire::AnswerStatus::busy, std::string(why), LogIns::kMoment);
}

std::string check_totp(const desk::EnableTotp& enable) {
  if (totp::from_base32(enable.secret.bytes).value_or("").size() != customers::kTotpSecretBytes)
    return "secret: expected " + std::to_string(customers::kTotpSecretBytes) + " random bytes in base32";
  const bool valid = std::ranges::all_of(
      enable.recovery_codes, [](const desk::Password& code) { return totp::recovery_digest(code.bytes).has_value(); });
  if (valid && enable.recovery_codes.size() <= customers::kMaxRecoveryCodes) return {};
  return "recovery_codes: expected at most " + std::to_string(customers::kMaxRecoveryCodes) +
         " codes, each with 16 letters of base32";
}

}  // namespace

std::string PasswordRequests::check(const desk::Request& request) {
  // The newer requests count characters, once the policy is known.
  const std::size_t least = is_released(request) ? desk::kLeastPassword : 0;
  for (const Bytes* password : {&password_in(request), new_password_in(request)})
    if (password && (password->size() < least || password->size() > desk::kMostPassword))
      return "password: expected " + (least == 0 ? "at most " : std::to_string(least) + " to ") +
             std::to_string(desk::kMostPassword) + " bytes, got " + std::to_string(password->size());
  const std::string name = name_in(request);
  constexpr std::size_t kLongestAddress = 254;
  if (!is_released(request) && name.size() > kLongestAddress)
    return "name: expected at most " + std::to_string(kLongestAddress) + " bytes, got " + std::to_string(name.size());
  if (!proves_password(request) && access::is_reserved(name)) return std::string(access::kReservedName);
  if (is_one_of<desk::SignUp>(request) && name.find('@') != std::string::npos)
    return "other users can see your account name, so it must not be an e-mail address. Choose a name without '@'";
  if (const auto* enable = std::get_if<desk::EnableTotp>(&request)) return check_totp(*enable);
  return std::visit(
      [](const auto& one) {
        if constexpr (requires { one.session; }) {
          if (one.session.bytes.size() != shop::kSessionKeyBytes)
            return "session: expected " + std::to_string(shop::kSessionKeyBytes) + " random bytes, got " +
                   std::to_string(one.session.bytes.size());
        }
        return std::string();
      },
      request);
}

std::optional<Duration> PasswordRequests::wait_for(const desk::Request& request, BytesView routing_id,
                                                   const std::string& address) const {
  const bool by_link = is_one_of<desk::SignInByResetLink>(request);
  std::size_t all = 0;
  std::size_t own = 0;
  for (const auto& [id, other] : pending_) {
    if (is_one_of<desk::SignInByResetLink>(other.request) != by_link) continue;
    ++all;
    if (other.sender.routing_id == routing_id && other.sender.address == address) ++own;
  }
  if (all < (by_link ? kMostLinks : kMost) && own < (by_link ? kMostLinksOfOne : kMostOfOne)) return {};
  return by_link ? LogIns::kMoment : kOneHash * static_cast<std::int64_t>(all / 2 + 1);
}

PasswordRequests::Outcome PasswordRequests::begin(Now now, order::SubmitId id, Sender sender, const wire::Call& call,
                                                  desk::Request request, host::NodeEffects& effects) {
  Pending& pending = pending_[id] = {
      std::move(sender), {0, call.group, wire::CallKind::command, call.session, call.number, {}}, std::move(request)};
  const Turn turn{now, id, pending, effects};
  return settle(turn, start(turn));
}

PasswordRequests::Outcome PasswordRequests::start(const Turn& turn) {
  Pending& pending = turn.pending;
  pending.name = name_in(pending.request);
  pending.proof.place = pending.sender.address;
  if (const auto* up = std::get_if<desk::SignUp>(&pending.request); up && up->setup_token) {
    if (!placement_.directory()) return not_yet(LogIns::kNoAccountsYet);
    if (people::token_hash(up->setup_token->bytes) != placement_.directory()->state().setup_token)
      return refusal({shop::Refusal::wrong_code,
                      "that is not this cluster's setup token. Copy it from the output of gavel-node --bootstrap, or "
                      "run on a node's machine: gavel account add NAME --role house"});
  }
  if (const auto* up = std::get_if<desk::SignUp>(&pending.request); up && !up->email.empty()) {
    if (const auto refused = people::check(people::Details{.email = up->email}))
      return refusal(with_code("email_invalid"_code, customers::Refused{shop::Refusal::bad_field, refused->message}));
    const auto* accounts = replicas_.find(pending.call.group);
    if (accounts == nullptr) accounts = replicas_.find(kDirectoryGroup);
    if (!up->setup_token && accounts != nullptr && has(accounts->replica->level(), Feature::sign_up_logins)) {
      pending.proof.by_email = true;
      const people::LinkQuestion question = people::AskAddressOwner{{people::address_hash(up->email)}, true};
      return ask_people(turn, Step::address, wire::encode_any(question));
    }
  }
  if (const Bytes* token = reset_token_in(pending.request)) {
    const people::LinkQuestion question = people::AskResetLink{{people::token_hash(*token)}};
    return ask_people(turn, Step::link, wire::encode_any(question));
  }
  if (const auto* by_link = std::get_if<desk::SignInByLink>(&pending.request)) {
    const people::LinkQuestion question = people::AskVerifyLink{{people::token_hash(by_link->token.bytes)}};
    return ask_people(turn, Step::link, wire::encode_any(question));
  }
  return ask(turn, Step::credentials, pending.call.group, credentials_question(pending));
}

PasswordRequests::Outcome PasswordRequests::settle(const Turn& turn, Outcome outcome) {
  if (outcome || turn.pending.step == Step::nothing) pending_.erase(turn.id);
  return outcome;
}

void PasswordRequests::forget(GroupId group) {
  std::erase_if(pending_, [&](const auto& each) { return each.second.call.group == group; });
}

// ---- queries --------------------------------------------------------------------------------------------------------

Bytes PasswordRequests::read_here(GroupId group, BytesView question) const {
  const auto* hosted = replicas_.find(group);
  if (!hosted || hosted->replica->blank() || !hosted->machine().has_state()) return {};
  return hosted->machine().query(question);
}

PasswordRequests::Outcome PasswordRequests::ask(const Turn& turn, Step step, GroupId group, Bytes question) {
  turn.pending.step = step;
  if (placement_.reach(turn.now, group, turn.effects) != host::Placement::Reach::elsewhere)
    return on_read(turn, read_here(group, question));
  turn.pending.asks = true;
  passing_.take(turn.now.at, turn.id, {0, group, wire::CallKind::query, {}, {}, std::move(question)},
                turn.pending.sender.owner);
  return {};
}

PasswordRequests::Outcome PasswordRequests::ask_people(const Turn& turn, Step step, Bytes question) {
  if (const auto* directory = placement_.directory()) {
    const auto& groups = directory->state().standing;
    if (const auto found = groups.find("house/people"); found != groups.end())
      return ask(turn, step, found->second.group, std::move(question));
  }
  if (!placement_.caught_up(turn.now.at)) return not_yet(LogIns::kNoAccountsYet);
  // Without the people group there are no addresses and no links.
  turn.pending.step = step;
  return on_read(turn, wire::encode_any(people::LinkAnswer(people::LinkOwner{})));
}

PasswordRequests::Outcome PasswordRequests::ask_for_address(const Turn& turn) {
  const people::LinkQuestion question = people::AskAddressOwner{{people::address_hash(turn.pending.name)}};
  turn.pending.proof.by_email = true;
  return ask_people(turn, Step::address, wire::encode_any(question));
}

bool PasswordRequests::asks(order::SubmitId id) const {
  const auto found = pending_.find(id);
  return found != pending_.end() && found->second.asks;
}

PasswordRequests::Outcome PasswordRequests::on_answer(Now now, wire::Answer answer, host::NodeEffects& effects) {
  const order::SubmitId id{answer.id};
  const Turn turn{now, id, pending_.at(id), effects};
  turn.pending.asks = false;
  return settle(turn, answer.status == wire::AnswerStatus::ok ? on_read(turn, answer.body) : std::move(answer));
}

Bytes PasswordRequests::credentials_question(const Pending& pending) {
  return wire::encode_any(customers::Question(customers::AskCredentials{
      pending.name, access::likeness_of(unicode::folded(pending.name)), pending.sender.address}));
}

std::optional<customers::Credentials> PasswordRequests::credentials_in(BytesView answer, const std::string& name) {
  auto decoded = wire::decode_any<customers::Answer>(answer);
  if (!decoded) return {};
  auto* known = std::get_if<customers::Credentials>(&*decoded);
  if (!known) return {};
  // A name that only looks like the account's is not its name.
  // An address without an owner leaves no name, and must not find an account whose name is invisible.
  if (name.empty() || unicode::folded(known->account) != unicode::folded(name))
    return customers::Credentials{.policy = known->policy};
  return std::move(*known);
}

/// A failed read must not look like an unknown account, which would count as a wrong password.
PasswordRequests::Outcome PasswordRequests::on_read(const Turn& turn, BytesView answer) {
  Pending& pending = turn.pending;
  if (pending.step == Step::credentials) {
    auto known = credentials_in(answer, pending.name);
    if (!known) return not_yet(LogIns::kNoAccountsYet);
    pending.known = *std::move(known);
    return on_credentials(turn);
  }
  const auto decoded = wire::decode_any<people::LinkAnswer>(answer);
  if (!decoded || !std::holds_alternative<people::LinkOwner>(*decoded))
    return not_yet("this node cannot read e-mail addresses yet. You can log in with your account name");
  const auto& owner = std::get<people::LinkOwner>(*decoded);
  const bool expired =
      is_one_of<desk::SignInByLink>(pending.request) && owner.issued + people::kVerifyLinkLifetime <= turn.now.wall;
  if (pending.step == Step::link && (owner.account.empty() || expired))
    return refusal({shop::Refusal::link_invalid, std::string(people::kLinkInvalid)});
  pending.name = owner.account;
  pending.link_issued = owner.issued;
  if (is_one_of<desk::SignInByResetLink>(pending.request)) return submit(turn, {});
  return ask(turn, Step::credentials, pending.call.group, credentials_question(pending));
}

// ---- hashing --------------------------------------------------------------------------------------------------------

namespace {

/// An account's name may contain '@' too. That account is tried first, and the owner of the address after it.
bool may_be_address(const desk::Request& request, const customers::Proof& proof) {
  const auto* in = std::get_if<desk::SignIn>(&request);
  return in && !proof.by_email && in->name.find('@') != std::string::npos;
}

}  // namespace

PasswordRequests::Outcome PasswordRequests::on_credentials(const Turn& turn) {
  const Pending& pending = turn.pending;
  const auto& policy = pending.known.policy;
  const Bytes* next = new_password_in(pending.request);
  // Such a sign-up always compares and then hashes, so its time shows neither an account nor a lockout.
  const bool tries_login = is_one_of<desk::SignUp>(pending.request) && pending.proof.by_email;
  const bool from_back_office = pending.sender.is_visitor && is_one_of<desk::AddAccount>(pending.request);
  if (next && (policy.strong_passwords || from_back_office || !is_released(pending.request)))
    if (auto weakness =
            access::weakness_of(*next, tries_login ? name_in(pending.request) : pending.name, policy.minimum_length))
      return refusal(*std::move(weakness));
  if (is_one_of<desk::CheckPassword>(pending.request)) return account_reply(customers::Done{});
  if (!proves_password(pending.request) && !tries_login) {
    hash_new_password(turn);
    return {};
  }
  const bool waits = pending.known.wait > turn.now.wall;
  if (may_be_address(pending.request, pending.proof) && (pending.known.account.empty() || waits))
    return ask_for_address(turn);
  // A quick refusal would show that an address has an account.
  if (waits && !pending.proof.by_email) {
    const auto seconds = (pending.known.wait - turn.now.wall) / std::chrono::seconds(1) + 1;
    return refusal({shop::Refusal::wait, "too many wrong passwords: try again in " + std::to_string(seconds) + " s"});
  }
  compare(turn);
  return {};
}

/// Every form is compared even after a match, so that the time taken says nothing about the password.
void PasswordRequests::compare(const Turn& turn) {
  Pending& pending = turn.pending;
  if (pending.forms.empty()) pending.forms = access::possible_forms(password_in(pending.request));
  pending.step = Step::comparison;
  turn.effects.hashing.push_back({turn.id.value, std::move(pending.forms.back()), pending.known.hash.bytes});
  pending.forms.pop_back();
}

void PasswordRequests::hash_new_password(const Turn& turn) {
  const Bytes& password = *new_password_in(turn.pending.request);
  turn.pending.step = Step::new_hash;
  turn.effects.hashing.push_back({turn.id.value, access::stored_form(password), {}});
}

PasswordRequests::Outcome PasswordRequests::on_hashed(Now now, host::Hashed hashed, host::NodeEffects& effects) {
  const auto found = pending_.find(order::SubmitId{hashed.id});
  if (found == pending_.end()) return {};
  const Turn turn{now, found->first, found->second, effects};
  if (turn.pending.step == Step::new_hash) return settle(turn, submit(turn, {std::move(hashed.hash)}));
  turn.pending.proof.matched = turn.pending.proof.matched || hashed.matched;
  if (turn.pending.forms.empty()) return settle(turn, on_compared(turn));
  compare(turn);
  return {};
}

PasswordRequests::Outcome PasswordRequests::on_compared(const Turn& turn) {
  Pending& pending = turn.pending;
  if (!pending.proof.matched) {
    // The account may have been created a moment ago, and this replica has only now applied that.
    auto known = credentials_in(read_here(pending.call.group, credentials_question(pending)), pending.name);
    if (known && !known->account.empty() && known->hash != pending.known.hash) {
      pending.known = *std::move(known);
      compare(turn);
      return {};
    }
    if (may_be_address(pending.request, pending.proof)) {
      pending.proof.namesake = pending.known.account;
      return ask_for_address(turn);
    }
  }
  // A failure is not counted if the log drops the command, for example as a repeat. So that such requests reveal
  // nothing, a right password takes as many hashes as a wrong one.
  if (pending.proof.matched && may_be_address(pending.request, pending.proof)) {
    pending.step = Step::new_hash;
    turn.effects.hashing.push_back({turn.id.value, password_in(pending.request), {}});
    return {};
  }
  if (!new_password_in(pending.request)) return submit(turn, {});
  hash_new_password(turn);
  return {};
}

// ---- the command ----------------------------------------------------------------------------------------------------

customers::Command PasswordRequests::command_for(const Pending& pending, shop::PasswordHash hash) {
  const desk::Request& request = pending.request;
  const std::string& name = pending.name;
  const std::string& account = pending.known.account.empty() ? name : pending.known.account;
  customers::Proof proof = pending.proof;
  proof.account = pending.known.account;
  proof.compared = digest_of(pending.known.hash.bytes);
  if (const auto* enter = std::get_if<desk::Enter>(&request))
    return customers::LogIn{account,        digest_of_session(enter->session),          proof.matched, proof.place,
                            proof.compared, proof.matched ? hash : shop::PasswordHash{}};
  if (is_one_of<desk::Enrol>(request)) return customers::CreateAccount{name, hash, access::likeness_of(name)};
  if (const auto* add = std::get_if<desk::AddAccount>(&request))
    return customers::CreateAccount{name, hash, access::likeness_of(name), add->role, add->clerk};
  if (is_one_of<desk::ResetPassword>(request)) return customers::ReplacePassword{account, hash};
  if (is_one_of<desk::FinishReset>(request))
    return customers::SetPasswordByLink{name, pending.link_issued, hash, proof.place};
  if (const auto* in = std::get_if<desk::SignInByResetLink>(&request))
    return customers::BeginLoginByLink{
        .account = name,
        .issued = pending.link_issued,
        .login = {.session = digest_of_session(in->session), .remember = true, .device = in->device},
        .place = proof.place,
        .retry_key = {people::token_hash(in->retry_key.bytes.empty() ? in->session.bytes : in->retry_key.bytes)}};
  if (const auto* up = std::get_if<desk::SignUp>(&request)) {
    proof.code = code_for_log(up->code);
    return customers::OpenAccount{name_in(request),
                                  hash,
                                  access::likeness_of(name_in(request)),
                                  proof.place,
                                  {digest_of_session(up->session), up->remember, up->device},
                                  up->setup_token.has_value(),
                                  proof.by_email ? std::optional(proof) : std::nullopt};
  }
  const auto begin_login = [&proof](const auto& in) {
    proof.code = code_for_log(in.code);
    return customers::BeginLogin{proof, {digest_of_session(in.session), in.remember, in.device}};
  };
  if (const auto* in = std::get_if<desk::SignIn>(&request)) return begin_login(*in);
  if (const auto* in = std::get_if<desk::SignInByLink>(&request)) return begin_login(*in);
  if (const auto* change = std::get_if<desk::ChangePassword>(&request))
    return customers::SetPassword{proof, digest_of_session(change->by.session),
                                  proof.matched ? hash : shop::PasswordHash{}};
  if (const auto* disable = std::get_if<desk::DisableTotp>(&request)) {
    proof.code = code_for_log(disable->code);
    return customers::SetTotp{proof, digest_of_session(disable->by.session)};
  }
  const auto& enable = std::get<desk::EnableTotp>(request);
  proof.code = code_for_log(enable.code);
  customers::SetTotp set{
      proof, digest_of_session(enable.by.session), {totp::from_base32(enable.secret.bytes).value_or("")}};
  for (const auto& code : enable.recovery_codes)
    set.recovery_codes.push_back({totp::recovery_digest(code.bytes).value_or("")});
  return set;
}

PasswordRequests::Outcome PasswordRequests::submit(const Turn& turn, shop::PasswordHash hash) {
  Pending& pending = turn.pending;
  wire::Call& call = pending.call;
  pending.step = Step::nothing;
  call.body = wire::encode_any(command_for(pending, std::move(hash)));
  if (placement_.reach(turn.now, call.group, turn.effects) == host::Placement::Reach::elsewhere)
    passing_.take(turn.now.at, turn.id, std::move(call), std::move(pending.sender.owner));
  else
    gathered_.add(call.group, {turn.id, {wire::RequestKind::command, call.session, call.number, std::move(call.body)}});
  return {};
}

}  // namespace gavel::gateway
