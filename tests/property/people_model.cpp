// Runs the people service, the accounts and a sale with the real outbox jobs between them. Steps are lost, delayed and
// repeated, and the leader changes. A plain model checks each deletion, each ID and each account.
#include <catch2/catch.hpp>
#include <map>
#include <set>

#include "common/base/random.hpp"
#include "common/wire/recovery.hpp"
#include "node/accounts/customers.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/people/jobs.hpp"
#include "node/house/people/mistakes.hpp"
#include "node/house/people/people_service.hpp"
#include "node/outbox/outbox.hpp"
#include "tests/property/seeded_runs.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::people {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view kPrivate = "Private";  ///< Every name starts with it.
constexpr int kLots = 12;

using seeded::expect;

struct ModelPerson {
  std::string account = {};
  bool has_address = false;
  bool wants_deletion = false;
  bool deleted = false;
  std::set<std::string> open_bids = {};
};

class World {
 public:
  explicit World(std::uint64_t seed) : random_(seed) {
    directory_.sales["winter"] = {"winter", GroupId{9}, {}, {}, {}, false, {}};
    for (int lot = 1; lot <= kLots; ++lot) room_.put_up(sale::lot_from(std::to_string(lot), 10));
    apply(accounts_, customers::Command(customers::SetRegistrationRules{{}, true}));
    change_leader();
  }

  void play() {
    for (int round = 0; round < 6; ++round) {
      for (int step = 0; step < 40; ++step) {
        if (random_.between(0, 1) == 0) act();
        if (random_.between(0, 40) == 0) change_leader();
        run_jobs(500ms, true);
      }
      for (int step = 0; step < 5; ++step) run_jobs(6min, false);
      check_at_rest();
    }
  }

 private:
  template <class Service, class Family>
  Bytes apply(Service& service, const Family& command) {
    return apply_bytes(service, wire::encode_any(command));
  }
  template <class Service>
  Bytes apply_bytes(Service& service, const Bytes& command) {
    Events events;
    Bytes reply = service.apply({++slot_, time_, {}, {}}, command, events);
    expect(events.empty() && reply.find(kPrivate) == Bytes::npos, "an event or a reply has personal details");
    return reply;
  }
  std::optional<PersonId> tell(const Command& command) {
    const auto reply = wire::decode_any<Reply>(apply(people_, command)).value();
    const auto* saved = std::get_if<Saved>(&reply);
    return saved != nullptr ? std::optional(saved->ids.at(0)) : std::nullopt;
  }
  Person read(PersonId id) const {
    const Bytes answer = people_.query(wire::encode_any(Question(AskListedPeople{{{id}}})));
    return std::get<People>(wire::decode_any<Answer>(answer).value()).people.at(0);
  }
  /// Any ID that was ever assigned, also one that was merged or deleted.
  PersonId any_id() { return static_cast<PersonId>(random_.between(1, static_cast<int>(owners_.size()))); }
  ModelPerson& model_of(PersonId id) { return model_.at(owners_.at(id)); }
  shop::SessionKey new_session() const {
    Bytes key = std::to_string(slot_.value);
    key.resize(shop::kSessionKeyBytes, '.');
    return {key};
  }

  void add_person() {
    ModelPerson person;
    const Details details{.name = std::string(kPrivate) + std::to_string(owners_.size())};
    if (random_.between(0, 1) == 0) {
      person.account = "user" + std::to_string(owners_.size());
      apply(accounts_, customers::Command(customers::CreateAccount{person.account, {"hash"}}));
    }
    const PersonId id = person.account.empty() ? tell(PutPeople{{{.details = details}}}).value_or(0)
                                               : tell(PutOwnDetails{person.account, details}).value_or(0);
    expect(id == owners_.size() + 1, "a new person does not get the next ID");
    owners_[id] = id;
    model_[id] = person;
  }

  void merge(PersonId duplicate, PersonId into) {
    const PersonId from = owners_.at(duplicate);
    const PersonId to = owners_.at(into);
    if (!tell(MergePeople{duplicate, into}) || from == to) return;
    ModelPerson gone = model_.extract(from).mapped();
    ModelPerson& kept = model_.at(to);
    expect(gone.account.empty() || kept.account.empty(), "a merge loses an account");
    kept.account += gone.account;
    kept.has_address = kept.has_address || gone.has_address;
    kept.open_bids.merge(gone.open_bids);
    for (auto& [id, owner] : owners_)
      if (owner == from) owner = to;
  }

  void act() {
    if (owners_.size() < 3 || random_.between(0, 7) == 0) return add_person();
    if (random_.between(0, 1) == 0) focus_ = any_id();
    const PersonId id = focus_;
    ModelPerson& person = model_of(id);
    const std::string lot = std::to_string(random_.between(1, kLots));
    switch (random_.between(0, 7)) {
      case 0:
        return merge(id, any_id());
      case 1:
      case 2: {
        Put put{owners_.at(id), 0, read(id).details};
        put.details.billing = person.has_address ? Address{} : Address{"Private Lane", "", "Leeds", "", "GB"};
        if (tell(PutPeople{{put}})) person.has_address = !person.has_address;
        return;
      }
      case 3:
        if (tell(DeletePerson{{id}, person.wants_deletion})) person.wants_deletion = !person.wants_deletion;
        return;
      case 4:
        if (random_.between(0, 3) != 0) return;
        room_.ask(sale::Intervene{lot, sale::Action::withdraw, {}, "damaged"});
        for (auto& [other_id, other] : model_) other.open_bids.erase(lot);
        return;
      default:
        if (person.wants_deletion) return;
        room_.ask(sale::Register{.bidder = name_for(id), .person = id});
        const sale::Amount enough = std::max<sale::Amount>(room_.view(lot).enough / 100, 10);
        if (is_recorded(room_.bid(lot, name_for(id), enough).verdict)) person.open_bids.insert(lot);
    }
  }

  void change_leader() {
    outboxes_.clear();
    for (auto& source : job_sources()) outboxes_.emplace_back(std::move(source));
  }

  template <class Step>
  void take_turns(const Step& step) {
    const auto query = [this](ServiceKind /*service*/, BytesView question) { return people_.query(question); };
    std::vector<payment::Call> payments;
    outbox::Turn turn{now_, {kLevel, time_, directory_.auctions, query, &directory_}, last_ticket_, payments};
    for (outbox::Outbox& box : outboxes_) step(box, turn);
    in_flight_.insert(in_flight_.end(), turn.proposals.begin(), turn.proposals.end());
  }

  void run_jobs(Duration elapsed, bool with_faults) {
    now_ += elapsed;
    time_ = time_ + elapsed;
    take_turns([](outbox::Outbox& box, outbox::Turn& turn) { box.run(turn); });
    for (std::int64_t left = with_faults ? random_.between(0, 4) : 10'000; left > 0 && !in_flight_.empty(); --left) {
      const auto place = in_flight_.begin() + random_.between(0, static_cast<int>(in_flight_.size()) - 1);
      const outbox::Turn::Proposal step = *place;  // NOLINT(performance-unnecessary-copy-initialization): erased below
      const std::int64_t fate = with_faults ? random_.between(0, 7) : 7;
      if (fate != 0) in_flight_.erase(place);
      if (fate == 1) continue;
      if (random_.between(0, 3) == 0 && with_faults) cancel_before(step);
      const Bytes reply = step.to == ServiceKind::sale        ? room_.sale.query(step.body)
                          : step.to == ServiceKind::customers ? apply_bytes(accounts_, step.body)
                                                              : apply_bytes(people_, step.body);
      if (wire::claimed_kind(step.body) == DeletionChecked::kKind) check_deletions();
      if (fate != 2)
        take_turns([&](outbox::Outbox& box, outbox::Turn& turn) { box.on_reply(turn, step.ticket, reply); });
    }
  }

  /// The person changes their mind while the result of the check is on its way.
  void cancel_before(const outbox::Turn::Proposal& step) {
    if (wire::claimed_kind(step.body) != DeletionChecked::kKind) return;
    const PersonId id = std::get<DeletionChecked>(wire::decode_any<Command>(step.body).value()).id;
    if (tell(DeletePerson{{id}, true})) model_of(id).wants_deletion = false;
  }

  void check_deletions() {
    for (auto& [id, person] : model_) {
      if (person.deleted || read(id).state != State::deleted) continue;
      expect(person.wants_deletion, "a person was deleted without a request");
      expect(person.open_bids.empty(), "a person with an open bid was deleted");
      expect(wire::encode(read(id)).find(kPrivate) == Bytes::npos, "a deleted person has details");
      person.deleted = true;
    }
  }

  void check_at_rest() {
    for (const auto& [id, owner] : owners_) expect(read(id).id == owner, "an ID does not resolve to its person");
    for (const auto& [id, person] : model_) {
      expect(person.deleted == (person.wants_deletion && person.open_bids.empty()), "a deletion did not happen");
      if (person.account.empty()) continue;
      const auto reply = wire::decode_any<customers::Reply>(
          apply(accounts_, customers::Command(customers::LogIn{person.account, new_session(), true, "here"})));
      const auto* session = std::get_if<customers::SessionNow>(&reply.value());
      expect((session == nullptr) == person.deleted, "an account does not end with its person");
      expect(session == nullptr ||
                 session->eligibility == customers::Eligibility{id, false, !person.has_address, person.wants_deletion},
             "an account's eligibility differs from its person's record");
    }
    expect(people_.digest() == people_.count_digest(), "the row sum is wrong");
  }

  Random random_;
  SQLite::Database people_database_{":memory:", SQLite::OPEN_READWRITE};
  SQLite::Database accounts_database_{":memory:", SQLite::OPEN_READWRITE};
  PeopleService people_{people_database_};
  CustomersService accounts_{accounts_database_};
  sale::Saleroom room_;
  DirectoryState directory_;
  std::vector<outbox::Outbox> outboxes_;
  std::vector<outbox::Turn::Proposal> in_flight_;
  std::uint64_t last_ticket_ = 0;
  PersonId focus_ = 1;  ///< Several changes in a row to one person race with that person's jobs.
  Slot slot_;
  TimePoint now_{};
  WallTime time_{1'000'000};
  std::map<PersonId, PersonId> owners_;  ///< For each ID, the person that it refers to.
  std::map<PersonId, ModelPerson> model_;
};

constexpr std::uint64_t kSeeds = 30;

}  // namespace

TEST_CASE("whatever is lost or repeated, IDs resolve, accounts follow their people, and deletions wait for bids") {
  seeded::require_no_violation<World>(kSeeds);
}

TEST_CASE("the model of people finds each injected bug") {
#define X(name, text) seeded::check_finds<World>(Mistake::name, text, kSeeds);
  GAVEL_PEOPLE_MISTAKES(X)
#undef X
}

TEST_CASE("after a restore, a new person does not get an ID that a sale may hold") {
  SQLite::Database database(":memory:", SQLite::OPEN_READWRITE);
  PeopleService service(database);
  const auto add_at = [&service](std::uint64_t slot) {
    Events events;
    const Bytes put = wire::encode_any(Command(PutPeople{{{.details = {.name = "Ann"}}}}));
    return std::get<Saved>(wire::decode_any<Reply>(service.apply({Slot{slot}, {}, {}, {}}, put, events)).value())
        .ids.at(0);
  };
  CHECK(add_at(5) == 1);
  CHECK(add_at(5'000'000) == 2);
  CHECK(add_at(5'000'000 + wire::kRecoverySlots) == 100'003);
  CHECK(add_at(5'000'001 + wire::kRecoverySlots) == 100'004);
}

}  // namespace gavel::people
