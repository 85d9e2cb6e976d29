#include "node/house/people/jobs.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "common/wire/shop/customers.hpp"
#include "node/house/people/link_changes.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::people {
namespace {

/// Tells the accounts' group which person is behind each account, and removes the accounts of deleted people.
class AccountJobs final : public outbox::Source {
 public:
  AccountJobs() : Source({.interval = std::chrono::milliseconds(500), .lists_new = true}) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    listed_.clear();
    list_new(view, due);
    return true;
  }

  void list_new(const outbox::View& view, outbox::Jobs& due) override {
    for (const AccountUpdate& update : due_work(view).value_or(DueWork{}).accounts)
      if (listed_.insert(update.version).second) due.push_back(job_for(update, view.level));
  }

 private:
  static outbox::Job job_for(const AccountUpdate& update, Level level) {
    const std::string key = "account " + std::to_string(update.version);
    const auto record = [key, update](const outbox::View& /*view*/, BytesView bytes, outbox::Jobs& next) {
      const auto reply = wire::decode_any<customers::Reply>(bytes);
      const auto* refused = reply ? std::get_if<customers::Refused>(&*reply) : nullptr;
      const bool unknown = refused && refused->refusal == shop::Refusal::unknown_account;
      const bool last_admin = refused && refused->refusal == shop::Refusal::conflict;
      if (!reply || (refused && !unknown && !last_admin)) return;  // That group has not reached feature level 3 yet.
      const Command done = AccountUpdated{update.name, update.version, unknown, last_admin};
      next.push_back({key, outbox::Command{ServiceKind::people, wire::encode_any(done)}});
    };
    const bool lacks_name = update.nameless && has(level, Feature::account_safeguards);
    const customers::Command set = customers::SetPerson{.name = update.name,
                                                        .version = update.version,
                                                        .person = update.person,
                                                        .email_verified = update.email_verified,
                                                        .has_address = update.has_address && !lacks_name,
                                                        .approved = update.approved,
                                                        .leaving = update.state != State::active,
                                                        .remove = update.state == State::deleted};
    return {key, outbox::Command{ServiceKind::customers, wire::encode_any(set), record}};
  }

  std::set<std::uint64_t> listed_;  ///< The versions that were listed since the last call of `list`.
};

/// Sends RecheckAddresses until no person is left to check.
class AddressCheckJobs final : public outbox::Sequence {
 public:
  AddressCheckJobs() : Sequence({.interval = std::chrono::milliseconds(500)}) {}

 private:
  void begin(const outbox::View& view) override {
    if (done_ || !has(view.level, Feature::account_safeguards)) return;
    send(ServiceKind::people, wire::encode_any(Command(RecheckAddresses{})),
         [this](const outbox::View& /*view*/, BytesView bytes) {
           const auto reply = wire::decode_any<Reply>(bytes);
           const auto* saved = reply ? std::get_if<Saved>(&*reply) : nullptr;
           done_ = saved != nullptr && !saved->changed;
         });
  }

  bool done_ = false;
};

}  // namespace

std::optional<DueWork> due_work(const outbox::View& view) {
  auto answer = wire::decode_any<Answer>(view.query(ServiceKind::people, wire::encode_any(Question(AskDueWork{}))));
  auto* work = answer ? std::get_if<DueWork>(&*answer) : nullptr;
  return work ? std::optional(std::move(*work)) : std::nullopt;
}

outbox::Sources job_sources() {
  outbox::Sources sources;
  sources.push_back(std::make_unique<AccountJobs>());
  sources.push_back(deletion_jobs());
  sources.push_back(std::make_unique<AddressCheckJobs>());
  sources.push_back(link_change_jobs());
  return sources;
}

}  // namespace gavel::people
