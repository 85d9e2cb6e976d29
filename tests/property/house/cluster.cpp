#include "tests/property/house/cluster.hpp"

#include <algorithm>

#include "common/wire/family.hpp"

namespace gavel::house {

namespace {

bool is_refused_archive_request(BytesView step, BytesView reply) {
  if (wire::claimed_kind(step) != ledger::RunSaleRequest::kKind) return false;
  const wire::Decoded<ledger::Command> command(step, kLevel);
  const wire::Decoded<ledger::Reply> response(reply, kLevel);
  const auto* request = command.get_if<ledger::RunSaleRequest>();
  const auto* outcome = response.get_if<ledger::Finished>();
  return request != nullptr && wire::claimed_kind(request->command) == sale::Archive::kKind && outcome != nullptr &&
         !outcome->refusal.empty();
}

}  // namespace

Cluster::Cluster(Random random, Level level, Narrator narrate)
    : random_(random),
      level_(level),
      narrate_(std::move(narrate)),
      journal_(payment::Journal::open(journal_folder_.path() + "/payments.db").value()),
      cashier_(*journal_, {}) {
  directory_.rules.accounts_required = true;
  for (const char* name : {"house/ledger", "house/people", "shop/customers", "shop/products"}) {
    const ServiceKind kind = standing_named(name)->kind;
    const GroupId id{++directory_.groups};
    directory_.standing[name] = {name, kind, id, {}};
    change_leader(groups_.emplace_back(Group{name, kind, id, database_machine(kind)}));
  }
}

Group& Cluster::group(ServiceKind kind) { return *std::ranges::find(groups_, kind, &Group::kind); }

Group& Cluster::add_sale(const sale::Terms& terms) {
  const GroupId id{++directory_.groups};
  directory_.sales[terms.sale] = {terms.sale, id, {}, {}, {}, false, time_};
  change_leader(groups_.emplace_back(Group{terms.sale, ServiceKind::sale, id, sale_machine(sale::SaleService(terms))}));
  return groups_.back();
}

Bytes Cluster::apply(Group& to, BytesView command, SessionId session) {
  pass(1ms);
  ++to.slot;
  Bytes reply = to.machine->apply({to.slot, time_, session, RequestNumber{to.slot.value}, level_}, command);
  if (to.kind == ServiceKind::sale && to.book().record().archived != WallTime{})
    directory_.sales.at(to.name).archived = to.book().record().archived;
  return reply;
}

Bytes Cluster::submit(Group& to, BytesView command) { return apply(to, command, SessionId{7}); }

void Cluster::change_leader(Group& of) {
  of.outboxes.clear();
  for (auto& source : of.machine->sources()) of.outboxes.emplace_back(std::move(source));
}

void Cluster::restore(Group& lost, const Bytes& backup) {
  sale::SaleService restored = sale::SaleService::read(backup).value();
  restored.mark_restored(random_.next(), lost.slot, time_);
  lost.outboxes.clear();
  lost.machine = sale_machine(std::move(restored));
  directory::Sale& listed = directory_.sales.at(lost.name);
  listed.group = lost.id = GroupId{++directory_.groups};
  listed.restored = true;
  change_leader(lost);
}

// Jobs.

void Cluster::pass(Duration elapsed) {
  time_ = time_ + elapsed;
  now_ += elapsed;
}

void Cluster::with_outboxes(Group& of, const Work& work) {
  const auto query = [&](ServiceKind kind, BytesView question) {
    return (kind == of.kind ? of : group(kind)).machine->query(question);
  };
  std::vector<payment::Call> calls;
  outbox::Turn next{now_, {level_, time_, directory_.auctions, query, &directory_, &provider_}, last_ticket_, calls};
  for (outbox::Outbox& box : of.outboxes) work(box, next);
  for (const auto& step : next.proposals) send(of, step);
  for (const auto& call : calls) send(of, call);
}

void Cluster::run_timer(Group& of) {
  if (const Bytes command = of.machine->overdue(time_); !command.empty()) apply(of, command, {});
}

void Cluster::list_jobs(Group& of) {
  run_timer(of);
  if (of.kind == ServiceKind::ledger || provider_.journal.empty())
    provider_ = std::get<payment::Provider>(call_provider(payment::AskProvider{}));
  with_outboxes(of, [](outbox::Outbox& box, outbox::Turn& next) { box.run(next); });
}

void Cluster::send(Group& from, const outbox::Turn::Proposal& step) {
  if (std::ranges::count(in_flight_, step.ticket, &Message::ticket) > 0) return;
  const GroupId address = step.group ? step.group : step.to == from.kind ? from.id : group(step.to).id;
  const auto arrive = [this, &from, step, address] {
    const auto to = std::ranges::find(groups_, address, &Group::id);
    if (to == groups_.end()) return;  // A restored sale is a new group.
    const Bytes reply = step.question ? to->machine->query(step.body) : apply(*to, step.body, {});
    if (from.kind == ServiceKind::sale && from.book().record().archived != WallTime{} &&
        is_refused_archive_request(step.body, reply))
      narrate_("the ledger refuses a late duplicate of the request to archive " + from.name);
    const Work receive = [reply, ticket = step.ticket](outbox::Outbox& box, outbox::Turn& next) {
      box.on_reply(next, ticket, reply);
    };
    in_flight_.push_back({&from, 0, [this, &from, receive] { with_outboxes(from, receive); }});
  };
  in_flight_.push_back({&from, step.ticket, arrive});
}

void Cluster::send(Group& from, const payment::Call& call) {
  if (const auto* charge = std::get_if<payment::Charge>(&call)) charges_.insert(charge->key);
  const auto respond = [this, &from]<class T>(const T& answer) {
    if constexpr (std::is_constructible_v<payment::Outcome, T>) {
      const Work receive = [answer](outbox::Outbox& box, outbox::Turn& next) { box.on_payment(next, answer); };
      in_flight_.push_back({&from, 0, [this, &from, receive] { with_outboxes(from, receive); }});
    }
  };
  const auto request = std::visit([](const auto& one) { return payment::Request(one); }, call);
  in_flight_.push_back({&from, 0, [this, respond, request] { std::visit(respond, call_provider(request)); }});
}

void Cluster::turn() {
  pass(1s);
  for (Group& one : groups_)
    if (--one.stalled_for < 0 && random_.chance(0.3)) list_jobs(one);
  if (!delivered_.empty() && random_.chance(0.2)) in_flight_.push_back(delivered_[random_.next() % delivered_.size()]);
  for (auto left = random_.between(0, 20); left > 0 && !in_flight_.empty(); --left) {
    const auto place = in_flight_.begin() + random_.between(0, std::ssize(in_flight_) - 1);
    delivered_.push_back(*place);
    if (!random_.chance(0.08)) in_flight_.erase(place);
    if (!random_.chance(0.08)) delivered_.back().arrive();
  }
}

bool Cluster::deliver_all(const Group* only) {
  for (int count = 0; count < 2'000; ++count) {
    const auto next = only != nullptr ? std::ranges::find(in_flight_, only, &Message::owner) : in_flight_.begin();
    if (next == in_flight_.end()) return true;
    delivered_.push_back(std::move(*next));
    in_flight_.erase(next);
    delivered_.back().arrive();
  }
  return false;
}

bool Cluster::run_until(Group& only, const std::function<bool()>& done) {
  for (int round = 0; round < 20 && !done(); ++round) {
    pass(500ms);
    list_jobs(only);
    if (!deliver_all(&only)) return false;
  }
  return done();
}

bool Cluster::come_to_rest() {
  for (int round = 0, quiet = 0; round < 40; ++round) {
    pass(2s);
    for (Group& one : groups_) list_jobs(one);
    quiet = in_flight_.empty() ? quiet + 1 : 0;
    if (quiet == 2) return true;
    if (!deliver_all(nullptr)) return false;
  }
  return false;
}

// The payment provider.

payment::Answer Cluster::call_provider(const payment::Request& request) {
  payment::Answer answer = cashier_.serve({request}, time_).value().front();
  // The journal's own name is random, and the ledger stores it.
  if (auto* described = std::get_if<payment::Provider>(&answer)) described->journal = "journal";
  if (auto* updates = std::get_if<payment::Updates>(&answer)) updates->journal = "journal";
  return answer;
}

std::vector<payment::Entry> Cluster::card_payments() {
  std::vector<payment::Entry> entries;
  journal_->together_or_exit([&] {
    for (const std::string& key : charges_)
      if (auto entry = journal_->find(key); entry && received_for(*entry)) entries.push_back(*std::move(entry));
  });
  return entries;
}

}  // namespace gavel::house
