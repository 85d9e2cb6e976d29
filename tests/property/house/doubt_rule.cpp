// No doubtful command passes unless it names its doubts, a refused one changes nothing, and a named one books once.
// Every command of staff goes through this file. The model foresees doubts from the documents' lines and payments and
// from its own facts, and never asks the ledger for a warning.
#include "common/base/digest.hpp"
#include "tests/doubt_answers.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

using DoubtCodes = std::set<std::string>;

const Paper* find_paper(const Papers& papers, const std::string& number) {
  const auto found = std::ranges::find(papers, number, &Paper::number);
  return found == papers.end() ? nullptr : &*found;
}

DoubtCodes refund_doubts(const Paper& paper, Amount amount) {
  if (paper.is_invoice() && !paper.sale.empty() && amount > std::max<Amount>(-paper.balance, 0))
    return {"refund_not_due"};
  return {};
}

DoubtCodes foresee(World& world, const ledger::RecordPayment& payment) {
  const Papers papers = read_papers(world);
  const Paper* paper = find_paper(papers, payment.document);
  if (paper == nullptr) return {};
  if (payment.refund) return refund_doubts(*paper, payment.amount);
  return payout_doubts(papers, *paper);
}

DoubtCodes foresee(World& world, const cards::RefundCard& refund) {
  const Papers papers = read_papers(world);
  const Paper* paper = find_paper(papers, refund.payment);
  // The ledger follows a card payment to the invoice that replaces a credited one.
  if (paper == nullptr || paper->total == 0) return {};
  return refund_doubts(*paper, refund.amount);
}

DoubtCodes foresee(World& world, const ledger::OffsetBalances& offset) {
  const Papers papers = read_papers(world);
  DoubtCodes codes;
  for (const std::string& number : {offset.document, offset.against.front().document})
    if (const Paper* paper = find_paper(papers, number); paper != nullptr && paper->balance > 0)
      codes.merge(payout_doubts(papers, *paper));
  return codes;
}

/// Staff never remove an extra line in this model.
DoubtCodes foresee(World& world, const ledger::AddExtra& add) {
  if (!world.doubts.accepted.contains(wire::encode_as<ledger::OfficeCommand>(add))) return {};
  return {"entry_repeated"};
}

/// The actions foresee the doubts of the other commands.
DoubtCodes foresee(World& /*world*/, const auto& /*command*/) { return {}; }

/// A sale's own digest also covers its clock.
Digest booked_in(const Group& group) {
  if (group.kind != ServiceKind::sale) return group.machine->digest();
  std::string results;
  for (sale::LotIndex i = 0; i < group.book().size(); ++i) {
    const sale::LotRecord& lot = group.book().lot(i).record();
    results += std::format("{} {} {},", lot.buyer, lot.price, lot.notes.size());
  }
  return digest_of(results);
}

/// Takes one command through the attempts that a careless client makes, and then through a correct one.
class DoubtfulCommand {
 public:
  DoubtfulCommand(World& world, Group& to, BytesView command)
      : world_(world), random_(world.doubts.random), to_(to), command_(command), before_(booked_in(to)) {}

  Bytes send(const DoubtCodes& foreseen, bool backs_down) {
    Bytes reply = world_.cluster.submit(to_, command_);
    const wire::Doubts doubts = wire::doubts_in(reply);
    if (doubts.empty() && !wire::refusal_code_in(reply).empty()) return reply;
    for (const std::string& code : foreseen) {
      if (!std::ranges::contains(doubts, code, &wire::Doubt::code))
        world_.violated(Rule::doubt, "a command passes without naming " + code);
      world_.saw("the model foresees " + code, true);
    }
    if (doubts.empty()) return reply;
    for (const wire::Doubt& one : doubts) world_.narrate("  doubt " + one.code + ": " + one.message);
    expect_refused(reply, doubts.front().code, "without answers");
    send_incomplete_answers(doubts);
    return backs_down ? reply : send_all_answers(doubts);
  }

 private:
  void expect_refused(BytesView reply, const std::string& code, const std::string& how) const {
    if (const std::string given = wire::refusal_code_in(reply); given != code)
      world_.violated(Rule::doubt, std::format("a command {} gets '{}' instead of {}", how, given, code));
    if (booked_in(to_) != before_) world_.violated(Rule::doubt, "a refused command " + how + " changes the books");
  }

  wire::Despite answers_to(const wire::Doubts& doubts) {
    wire::Despite despite;
    for (const wire::Doubt& one : doubts) despite.push_back(random_.chance(0.5) ? one.code : one.answer);
    return despite;
  }
  Bytes answered(const wire::Despite& despite) const { return doubt_answers::with_answers(command_, despite, key_); }

  /// One doubt gets another doubt's code, or the answer that it had when its facts were different.
  void send_incomplete_answers(const wire::Doubts& doubts) {
    const std::size_t index = random_.next() % doubts.size();
    const wire::Doubt& missed = doubts[index];
    const std::string earlier = std::exchange(world_.doubts.latest_answers[missed.code], missed.answer);
    // A key turns a mere repeat into a second instalment.
    if (std::ranges::all_of(doubts, [](const wire::Doubt& one) { return one.code.ends_with("_repeated"); })) return;
    if (std::ranges::count(doubts, missed.code, &wire::Doubt::code) > 1) return;
    const bool is_stale = !earlier.empty() && earlier != missed.answer && random_.chance(0.7);
    wire::Despite despite = answers_to(doubts);
    despite[index] = is_stale ? earlier : "open_work";
    expect_refused(world_.cluster.submit(to_, answered(despite)), missed.code, "with a wrong answer");
    world_.saw("a stale answer is refused", is_stale);
    world_.saw("one of several answers is missing", doubts.size() > 1);
  }

  Bytes send_all_answers(const wire::Doubts& doubts) {
    const Bytes named = answered(answers_to(doubts));
    Bytes reply = world_.cluster.submit(to_, named);
    if (const std::string code = wire::refusal_code_in(reply); !code.empty())
      world_.violated(Rule::doubt, "a command that names its doubts is refused with " + code);
    const Digest booked = booked_in(to_);
    const Bytes retried = world_.cluster.submit(to_, named);
    // A handover has no key, because repeating it changes nothing but its time.
    if (wire::claimed_kind(named) == ledger::MarkLots::kKind) return reply;
    if (booked_in(to_) != booked || !wire::refusal_code_in(retried).empty())
      world_.violated(Rule::doubt, "a command that names its doubts does not book once when it is retried");
    return reply;
  }

  World& world_;
  Random& random_;
  Group& to_;
  BytesView command_;
  Digest before_;
  std::string key_ = "answered-" + std::to_string(to_.slot.value);
};

}  // namespace

Bytes send_with_doubts(World& world, Group& to, BytesView command) {
  DoubtCodes foreseen = std::exchange(world.doubts.foreseen, {});
  const bool backs_down = std::exchange(world.doubts.backs_down, false);
  const bool records_debit = std::exchange(world.doubts.records_debit, false);
  bool is_retry = false;
  const auto look_at = [&](const auto& one) {
    if constexpr (requires { one.idempotency_key; })
      is_retry = !one.idempotency_key.empty() && world.doubts.accepted.contains(Bytes(command));
    if (!is_retry && !records_debit && world.options.only.value_or(Rule::doubt) == Rule::doubt)
      foreseen.merge(foresee(world, one));
  };
  if (doubt_answers::edited(command, look_at).empty()) return world.cluster.submit(to, command);
  // Any command closes the lots whose time is up, even if it is refused.
  if (to.kind == ServiceKind::sale) world.cluster.run_timer(to);
  Bytes reply = DoubtfulCommand(world, to, command).send(foreseen, backs_down);
  if (wire::refusal_code_in(reply).empty()) world.doubts.accepted.emplace(command);
  return reply;
}

}  // namespace gavel::house
