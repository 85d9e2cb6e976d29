#include "tests/unit/common/order/order_pipe.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/codec.hpp"

namespace gavel::order {
namespace {

void apply(Recovered& disk, const Persist& persist) {
  const auto base = disk.snapshot ? disk.snapshot->slot : Slot{};
  switch (persist.kind) {
    case PersistKind::promise:
      disk.promised = wire::decode<wire::PromiseRecord>(*persist.bytes.joined())->promised;
      disk.copied_from = wire::decode<wire::PromiseRecord>(*persist.bytes.joined())->copied_from;
      break;
    case PersistKind::append:
      disk.entries.push_back(*wire::decode<wire::FullEntry>(*persist.bytes.joined()));
      break;
    case PersistKind::cut_tail:
      disk.entries.resize(persist.slot.since(base));
      break;
    case PersistKind::snapshot: {
      auto snapshot = *wire::decode<wire::SnapshotRecord>(*persist.bytes.joined());
      const auto gone = std::min<std::size_t>(snapshot.slot.since(base), disk.entries.size());
      disk.entries.erase(disk.entries.begin(), disk.entries.begin() + static_cast<std::ptrdiff_t>(gone));
      if (!persist.keep_tail) disk.entries.clear();
      disk.snapshot = std::move(snapshot);
      break;
    }
  }
}

}  // namespace

Pipe::Pipe(Options options, MakeMachine make_machine) : options_(options), make_machine_(std::move(make_machine)) {
  if (!make_machine_) make_machine_ = [] { return std::make_unique<ListMachine>(); };
}
Pipe::~Pipe() = default;

void Pipe::found(const std::vector<std::uint64_t>& uids, wire::Policy policy, Level level) {
  wire::Config config;
  for (const auto uid : uids) config.voters.push_back(Uid{uid});
  for (const auto uid : uids) {
    seats_[uid].disk.snapshot = genesis(config, *make_machine_(), level, {}, policy);
    start(uid);
  }
}

void Pipe::start(std::uint64_t uid, Participation participation) {
  auto& seat = seats_[uid];
  seat.self = {Uid{uid}, Incarnation{++incarnations_}};
  Setup setup{options_, GroupId{7}, seat.self, participation, uid};
  adjust(setup);
  auto machine = make_machine_();
  seat.machine = dynamic_cast<ListMachine*>(machine.get());
  seat.replica = std::make_unique<Replica>(std::move(setup), seat.disk, std::move(machine), now_);
}

void Pipe::crash(std::uint64_t uid) {
  seats_[uid].replica.reset();
  seats_[uid].syncing.clear();
  seats_[uid].sync_under_way = 0;
  std::erase_if(wires_, [uid](const Flying& flying) { return flying.to == uid; });
}

void Pipe::isolate(std::uint64_t uid) {
  for (const auto& [other, seat] : seats_) {
    cut(uid, other);
    cut(other, uid);
  }
}

void Pipe::heal() {
  cut_.clear();
  loses_ = nullptr;
}

void Pipe::step(std::uint64_t uid, Event event) {
  auto& seat = seats_.at(uid);
  if (!seat.replica) return;
  effects_.clear();
  seat.replica->step(now_, std::move(event), effects_);
  ++seat.steps;
  auto effects = effects_;
  if (const auto* name = seat.replica->overfull()) overfull_ = name;
  for (auto& cast : effects.multicasts)
    for (const auto& [other, other_seat] : seats_) {
      const bool for_all = cast.audience == Audience::pool || cast.lane == Lane::batch || cast.lane == Lane::order;
      const bool quiet = other_seat.replica && other_seat.replica->quiet();
      if (other != uid && (for_all || !quiet)) post(uid, other, cast.message);
    }
  for (auto& send : effects.unicasts) post(uid, send.to.value, send.message);
  for (auto& persist : effects.persists) seat.syncing.push_back(std::move(persist));
  for (auto& answer : effects.answers) seat.answers.push_back(std::move(answer));
  for (auto& event_out : effects.events) seat.events.push_back(std::move(event_out));
  for (auto& note : effects.notes) seat.notes.push_back(std::move(note.text));
}

void Pipe::run(Duration time) {
  const auto end = now_.at + time;
  while (now_.at < end) {
    advance(200us);
    auto arriving = std::move(wires_);
    wires_.clear();
    if (now_.at >= delayed_until_) {
      arriving.insert(arriving.begin(), delayed_.begin(), delayed_.end());
      delayed_.clear();
      delayed_until_ = kNever;
    }
    for (auto& flying : arriving)
      if (seats_.contains(flying.to) && seats_[flying.to].replica) {
        if (const auto due = std::max(seats_[flying.to].busy_until, seats_[flying.from].busy_until); now_.at < due) {
          delayed_until_ = std::min(delayed_until_, due);
          delayed_.push_back(std::move(flying));
          continue;
        }
        if (seen_) seen_(flying.to, flying.message);
        step(flying.to, Received{seats_[flying.from].self, std::move(flying.message)});
      }
    for (auto& [uid, seat] : seats_) {
      if (!seat.replica || now_.at < seat.busy_until) continue;
      if (!seat.syncing.empty() && disks_work_) sync(uid, seat);
      if (seat.replica && std::max(seat.replica->next_deadline(), seat.busy_until) <= now_.at) step(uid, Tick{});
    }
  }
}

bool Pipe::until(const std::function<bool()>& condition, Duration limit) {
  const auto end = now_.at + limit;
  while (!condition() && now_.at < end) run(200us);
  return condition();
}

std::optional<std::uint64_t> Pipe::leader() const {
  std::optional<std::uint64_t> found;
  for (const auto& [uid, seat] : seats_)
    if (seat.replica && seat.replica->leads() &&
        (!found || seat.replica->promised() > seats_.at(*found).replica->promised()))
      found = uid;
  return found;
}

std::optional<Answered> Pipe::ask(std::uint64_t gateway, wire::Request request, Duration limit) {
  const SubmitId id{++submits_};
  step(gateway, Submit{{{id, std::move(request)}}});
  auto& answers = seats_.at(gateway).answers;
  const auto mine = [&] {
    return std::find_if(answers.begin(), answers.end(), [id](const Answered& answer) { return answer.id == id; });
  };
  if (!until([&] { return mine() != answers.end(); }, limit)) return std::nullopt;
  return *mine();
}

std::optional<Answered> Pipe::propose(std::uint64_t gateway, Bytes command, Duration limit) {
  return ask(gateway, {wire::RequestKind::proposal, {}, {}, std::move(command)}, limit);
}

bool Pipe::agree() const {
  std::set<std::pair<Slot, Digest>> states;
  for (const auto& [uid, seat] : seats_)
    if (seat.replica) states.emplace(seat.replica->commit(), seat.replica->digest());
  return states.size() == 1;
}

std::uint64_t Pipe::submit(std::uint64_t gateway, wire::Request request) {
  step(gateway, Submit{{{SubmitId{++submits_}, std::move(request)}}});
  return submits_;
}

void Pipe::post(std::uint64_t from, std::uint64_t to, const wire::OrderMessage& message) {
  if (cut_.contains({from, to}) || (loses_ && loses_(from, to, message))) return;
  wires_.push_back({from, to, message});
}

void Pipe::advance(Duration time) {
  now_.at += time;
  now_.wall = now_.wall + time;
}

void Pipe::sync(std::uint64_t uid, Seat& seat) {
  if (seat.sync_under_way == 0) {
    seat.sync_under_way = seat.syncing.size();
    seat.sync_done = now_.at + seat.sync_time;
  }
  if (now_.at < seat.sync_done) return;
  const auto upto = seat.syncing[seat.sync_under_way - 1].ticket;
  for (; seat.sync_under_way > 0; --seat.sync_under_way) {
    apply(seat.disk, seat.syncing.front());
    seat.syncing.pop_front();
  }
  step(uid, Persisted{upto});
}

}  // namespace gavel::order
