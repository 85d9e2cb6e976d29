// Each receiver has its own job, so that a sale without a quorum does not hold up the others.
#include <chrono>
#include <map>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/people/link_changes.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/people/link_changes.hpp"

namespace gavel::people {
namespace {

class LinkChangeJobs final : public outbox::Source {
 public:
  LinkChangeJobs() : Source({.interval = std::chrono::milliseconds(200), .lists_new = true}) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    if (view.directory == nullptr) return true;
    auto known = std::exchange(receivers_, {});
    const auto keep = [&](const std::string& name, const Receiver& fresh) {
      receivers_.insert(known.extract(known.try_emplace(name, fresh).first));
    };
    const auto& standing = view.directory->standing;
    if (const auto books = standing.find(std::string(ledger::kGroupName)); books != standing.end())
      keep("ledger " + std::to_string(books->second.group.value), {});
    // A gateway tells a sale the person of each account that enters it, so older links need not be sent.
    for (const auto& [id, listed] : view.directory->sales)
      if (!listed.archived)
        keep("sale " + std::to_string(listed.group.value), {listed.group, listed.added + -kGatewayLag});
    for (auto& [name, receiver] : receivers_) {
      if (!receiver.job) plan(view, name, receiver);
      if (receiver.job) due.push_back(*receiver.job);
    }
    return true;
  }

  void list_new(const outbox::View& view, outbox::Jobs& due) override {
    for (auto& [name, receiver] : receivers_) {
      if (receiver.job) continue;
      plan(view, name, receiver);
      if (receiver.job) due.push_back(*receiver.job);
    }
  }

 private:
  static constexpr Duration kGatewayLag = std::chrono::minutes(10);
  /// A recovered group keeps its number, but may have lost changes. An empty step finds that out.
  static constexpr Duration kCheckEvery = std::chrono::minutes(1);

  struct Receiver {
    GroupId sale = {};  ///< Not set for the ledger.
    WallTime accounts_since = {};
    std::uint64_t version = 0;  ///< What the receiver last reported.
    std::uint64_t read = 0;     ///< No change between `version` and this one concerns the receiver.
    WallTime check_at = {};
    std::optional<outbox::Job> job = {};
  };

  void plan(const outbox::View& view, const std::string& name, Receiver& receiver) {
    const ChangesQuestion ask = AskLinkChanges{receiver.read, receiver.accounts_since};
    auto answer = wire::decode_any<ChangesAnswer>(view.query(ServiceKind::people, wire::encode_any(ask)));
    if (!answer) return;
    LinkChanges& changes = std::get<LinkChangesPage>(*answer).changes;
    if (changes.people.empty()) {
      receiver.read = changes.through;
      if (receiver.version == 0 || view.time < receiver.check_at) return;
    }
    changes.after = receiver.version;
    const auto then = [this, name](const outbox::View& now, BytesView reply, outbox::Jobs& next) {
      on_reply(now, name, reply, next);
    };
    outbox::Command command{receiver.sale ? ServiceKind::sale : ServiceKind::ledger,
                            receiver.sale ? wire::encode_as<sale::Command>(sale::FollowPeople{changes})
                                          : wire::encode_as<ledger::Command>(ledger::FollowLinks{changes}),
                            then, receiver.sale};
    receiver.job = outbox::Job{name + " step " + std::to_string(++steps_), std::move(command)};
  }

  void on_reply(const outbox::View& view, const std::string& name, BytesView bytes, outbox::Jobs& next) {
    const auto found = receivers_.find(name);
    const wire::Decoded<sale::Reply> of_sale(bytes);
    const wire::Decoded<ledger::Reply> of_ledger(bytes);
    const auto* by_sale = of_sale.get_if<sale::PeopleFollowed>();
    const auto* by_ledger = of_ledger.get_if<ledger::LinksFollowed>();
    if (found == receivers_.end() || (by_sale == nullptr && by_ledger == nullptr)) return;
    Receiver& receiver = found->second;
    receiver.read = receiver.version = by_sale != nullptr ? by_sale->version : by_ledger->version;
    receiver.check_at = view.time + kCheckEvery;
    receiver.job.reset();
    plan(view, name, receiver);
    if (receiver.job) next.push_back(*receiver.job);
  }

  std::map<std::string, Receiver> receivers_;
  std::uint64_t steps_ = 0;
};

}  // namespace

std::unique_ptr<outbox::Source> link_change_jobs() { return std::make_unique<LinkChangeJobs>(); }

}  // namespace gavel::people
