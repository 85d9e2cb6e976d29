#include "node/ledger/payout_runs.hpp"

#include <map>
#include <set>

#include "common/ledger/write_offs.hpp"
#include "common/text/sepa.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "node/ledger/due_settlements.hpp"
#include "node/ledger/holds.hpp"
#include "node/ledger/payout_plan.hpp"
#include "node/ledger/stored.hpp"

namespace gavel::ledger {

using payouts::PayoutRun;
using payouts::RunState;

class PayoutBook::Runs {
 public:
  Runs(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers, const Office& office,
       ProceedsBook& proceeds)
      : store_(store),
        transfers_(transfers),
        proceeds_(proceeds),
        due_(database, store, office, proceeds),
        house_(database, sum),
        checks_(database, sum),
        headers_(database, sum),
        payouts_(database, sum, "CREATE INDEX IF NOT EXISTS payouts_by_person ON payouts (person);"),
        newest_(database, "WHERE ?1 = 0 OR run < ?1 ORDER BY run DESC LIMIT ?2"),
        of_run_(database, "WHERE run = ? ORDER BY number"),
        of_person_(database,
                   "WHERE person IN (SELECT ?1 UNION SELECT id FROM merged_people WHERE person = ?1) "
                   "ORDER BY run DESC, number") {}

  Result<payouts::HouseAccountNow> on(const Context& /*context*/, const payouts::SetHouseAccount& set) {
    const payouts::HouseAccount& next = set.house;
    if (house() != set.seen && house() != next)
      return fail("edit_conflict"_code,
                  "another user has just changed the house's bank account. Check it, and try again");
    if (next != payouts::HouseAccount{}) {
      if (!is_valid_iban(next.iban))
        return fail("house_account_invalid"_code, "the IBAN is missing or invalid. Look for a typing error");
      if (!is_user_text(next.account_holder, 1, 140))
        return fail("house_account_invalid"_code, "enter the account holder as one line of at most 140 bytes");
      if (!next.bic.empty() && !is_valid_bic(next.bic))
        return fail("house_account_invalid"_code, "invalid BIC: expected 8 or 11 characters, such as COBADEFFXXX");
    }
    put_row(house_, house_.find(1), HouseRow{1, {wire::encode(next)}});
    return payouts::HouseAccountNow{next};
  }

  Result<PayoutRun> on(const Context& context, const payouts::CreatePayoutRun& create) {
    if (is_restored())
      return fail("restore_unchecked"_code,
                  "the books were restored, so payouts may already have left. Record every payout on your bank "
                  "statement first. Then run gavel ledger payouts mark-checked");
    if (create.sepa && house().iban.empty())
      return fail("house_account_missing"_code,
                  "a SEPA file needs the house's IBAN and account holder. Set them with gavel ledger house --iban IBAN "
                  "--account-holder NAME");
    const auto plan = plan_payout_run(store_, create, context.time);
    if (!plan) return tl::unexpected(plan.error());
    if (const auto payable = check_not_held(context, create); !payable) return tl::unexpected(payable.error());

    for (const Payment& deduction : plan->deductions) store_.add_payment(deduction);
    const std::uint64_t id = last().run + 1;
    const std::string reference = "PAY" + std::to_string(id) + "-" + std::to_string(context.time.micros / 1'000);
    PayoutRun run{id, reference, RunState::open, context.time, create.day, plan->total, create.sepa, house()};
    for (const payouts::Payout& payout : plan->transfers) {
      payouts_.insert({id, ++run.count, payout.person, {wire::encode(payout)}});
      for (const payouts::PayoutPart& part : payout.parts) store_.reservations().reserve(settlement_of(part).id, id);
    }
    headers_.insert({id, {wire::encode(run)}});
    return find(id);
  }

  /// The bank has paid what the file said, so no balance or hold is checked.
  Result<PayoutRun> on(const Context& context, const payouts::ConfirmPayoutRun& confirm) {
    auto run = find_in_state(confirm.run, RunState::open, "confirm");
    if (!run) return run;
    const auto time = booking_time({.number = run->reference, .issued = run->created}, confirm.date, context.time);
    if (!time) return tl::unexpected(time.error());
    // A date stands for noon in the user's time zone, which can differ from the sale's.
    if (*time + std::chrono::days(1) <= run->created)
      return fail("payment_date_invalid"_code, "the date is before the run was created. Choose a later day");
    std::set<std::string> sales;
    for (const PayoutRow& row : of_run_.all(run->run)) {
      std::vector<Payment> payments;
      for (const payouts::PayoutPart& part : run->transfers.at(row.number - 1).parts) {
        const DocumentRow settlement = settlement_of(part);
        sales.insert(settlement.sale);
        payments.push_back({.document = settlement.id,
                            .time = *time,
                            .amount = part.amount,
                            .reference = run->reference_of(row.number)});
      }
      PayoutRow booked = row;
      booked.transfer = transfers_.add(context, payments, confirm.recorded_by).transfer;
      payouts_.update(row, booked);
    }
    for (const std::string& id : sales) id.empty() ? proceeds_.offset_settlements(context) : store_.offset(context, id);
    return close(*std::move(run), RunState::confirmed);
  }

  Result<PayoutRun> on(const Context& /*context*/, const payouts::CancelPayoutRun& cancel) {
    auto run = find_in_state(cancel.run, RunState::open, "cancel");
    return run ? close(*std::move(run), RunState::cancelled) : run;
  }

  Result<PayoutRun> on(const Context& context, const payouts::ReturnPayout& command) {
    if (auto run = find_in_state(command.run, RunState::confirmed, "reverse a transfer of"); !run) return run;
    const auto row = payouts_.find(command.run, command.transfer);
    if (!row)
      return fail("unknown_payout_run"_code, "the run has no transfer " + std::to_string(command.transfer),
                  ErrorCode::not_found);
    const auto reversed = transfers_.reverse(context, row->transfer, command.date, command.recorded_by);
    if (!reversed) return tl::unexpected(reversed.error());
    return find(command.run);
  }

  Result<payouts::RestoreStatus> on(const Context& /*context*/, const payouts::CheckRestore& check) {
    if (check.checked) put_row(checks_, checks_.find(1), CheckRow{1, store_.numbering().series()});
    return payouts::RestoreStatus{is_restored()};
  }

  Result<payouts::HouseAccountNow> on(const payouts::AskHouseAccount& /*ask*/) const {
    return payouts::HouseAccountNow{house()};
  }
  Result<payouts::DueSettlements> on(const payouts::AskDueSettlements& ask) const { return due_.page(ask); }
  Result<PayoutRun> on(const payouts::AskPayoutRun& ask) const { return find(ask.run); }

  Result<payouts::PayoutRuns> on(const payouts::AskPayoutRuns& ask) const {
    if (ask.person != 0) return payouts::PayoutRuns{paying(ask.person)};
    payouts::PayoutRuns page;
    for (const HeaderRow& row : newest_.all(ask.before, kRunsPerPage))
      page.runs.push_back(decoded<PayoutRun>(row.record));
    if (page.runs.size() == kRunsPerPage) page.next = page.runs.back().run;
    return page;
  }

  std::vector<PayoutRun> paying(people::PersonId person) const {
    std::vector<PayoutRun> found;
    for (const PayoutRow& row : of_person_.all(person)) {
      found.push_back(decoded<PayoutRun>(header(row.run).record));
      found.back().transfers.push_back(payout_in(row));
    }
    return found;
  }

  void erase_accounts_of(people::PersonId person) {
    for (const PayoutRow& row : of_person_.all(person)) {
      auto payout = decoded<payouts::Payout>(row.record);
      payout.bank_account = {};
      payouts_.update(row, {row.run, row.number, row.person, {wire::encode(payout)}, row.transfer});
    }
  }

  std::uint64_t count() const { return house_.count() + checks_.count() + headers_.count() + payouts_.count(); }

 private:
  static constexpr std::size_t kRunsPerPage = 200;

  struct HouseRow {
    static constexpr std::string_view kTable = "house_account";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    shop::Blob record = {};
    GAVEL_FIELDS(id, record);
  };
  struct CheckRow {
    static constexpr std::string_view kTable = "payout_checks";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    std::string series = {};  ///< Of document numbers when staff checked their payouts. Each restore starts a new one.
    GAVEL_FIELDS(id, series);
  };
  struct HeaderRow {
    static constexpr std::string_view kTable = "payout_runs";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t run = 0;
    shop::Blob record = {};  ///< The run without its transfers.
    GAVEL_FIELDS(run, record);
  };
  struct PayoutRow {
    static constexpr std::string_view kTable = "payouts";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 3;
    std::uint64_t run = 0;
    std::uint32_t number = 0;
    people::PersonId person = 0;
    shop::Blob record = {};
    TransferId transfer = 0;  ///< 0 until the run is confirmed.
    GAVEL_FIELDS(run, number, person, record, transfer);
  };

  payouts::HouseAccount house() const {
    const auto row = house_.find(1);
    return row ? decoded<payouts::HouseAccount>(row->record) : payouts::HouseAccount();
  }
  HeaderRow header(std::uint64_t run) const { return headers_.find(run).value_or(HeaderRow{}); }
  HeaderRow last() const { return newest_.first(0, 1).value_or(HeaderRow{}); }
  bool is_restored() const { return checks_.find(1).value_or(CheckRow{}).series != store_.numbering().series(); }
  DocumentRow settlement_of(const payouts::PayoutPart& part) const {
    return store_.documents().row(part.settlement).value_or(DocumentRow{});
  }

  /// A dispute can arrive after the client has read what is due. This reads each sale once.
  Result<void> check_not_held(const Context& context, const payouts::CreatePayoutRun& create) const {
    std::map<std::string, std::set<DocumentId>> payable;
    for (const payouts::Payout& payout : create.transfers)
      for (const payouts::PayoutPart& part : payout.parts) {
        const DocumentRow row = settlement_of(part);
        const auto [ids, is_new] = payable.try_emplace(row.sale);
        if (is_new && !row.sale.empty())
          for (const Statement& one :
               without_held_settlements(store_.documents().of_sale(row.sale), store_.cards(), context.level))
            ids->second.insert(one.document.id);
        if (row.sale.empty() ? !proceeds_.hold_on_payout(store_.documents().statement(row).document).empty()
                             : !ids->second.contains(row.id))
          return fail("payout_held"_code,
                      "cannot create the run, because " + row.number + " is on hold. Review what is due again");
      }
    return {};
  }

  payouts::Payout payout_in(const PayoutRow& row) const {
    auto payout = decoded<payouts::Payout>(row.record);
    payout.returned = row.transfer != 0 && transfers_.is_reversed(row.transfer);
    return payout;
  }

  Result<PayoutRun> find(std::uint64_t id) const {
    const auto stored = headers_.find(id);
    if (!stored)
      return fail("unknown_payout_run"_code,
                  "there is no payout run " + std::to_string(id) + ". List the runs with gavel ledger payouts list",
                  ErrorCode::not_found);
    auto run = decoded<PayoutRun>(stored->record);
    for (const PayoutRow& row : of_run_.all(id)) run.transfers.push_back(payout_in(row));
    return run;
  }

  Result<PayoutRun> find_in_state(std::uint64_t id, RunState state, const std::string& action) const {
    auto run = find(id);
    if (!run || run->state == state) return run;
    constexpr std::array<const char*, 3> kReasons{"is not confirmed. Confirm it first",
                                                  "is already confirmed. If a transfer came back, mark it as returned",
                                                  "was cancelled. Create a new run"};
    return fail("payout_run_state"_code, "cannot " + action + " payout run " + std::to_string(id) + ", because it " +
                                             kReasons.at(static_cast<std::size_t>(run->state)));
  }

  Result<PayoutRun> close(PayoutRun run, RunState state) {
    const HeaderRow before = header(run.run);
    run.state = state;
    run.transfers.clear();
    headers_.update(before, {before.run, {wire::encode(run)}});
    store_.reservations().release(run.run);
    return find(run.run);
  }

  Store& store_;
  Transfers& transfers_;
  ProceedsBook& proceeds_;
  DueSettlementList due_;
  shop::Table<HouseRow> house_;
  shop::Table<CheckRow> checks_;
  shop::Table<HeaderRow> headers_;
  shop::Table<PayoutRow> payouts_;
  shop::Selection<HeaderRow> newest_;
  shop::Selection<PayoutRow> of_run_;
  shop::Selection<PayoutRow> of_person_;
};

namespace {

template <class Message>
Bytes payout_reply(const Result<Message>& result) {
  if (result) return wire::encode_as<payouts::Reply>(*result);
  const Error& error = result.error();
  return wire::encode_as<Reply>(Refused{error.message, error.code == ErrorCode::not_found, error.refusal.name});
}

}  // namespace

PayoutBook::PayoutBook(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers,
                       const Office& office, ProceedsBook& proceeds)
    : runs_(std::make_unique<Runs>(database, sum, store, transfers, office, proceeds)) {}

PayoutBook::~PayoutBook() = default;

std::optional<Bytes> PayoutBook::apply(const Context& context, BytesView command) {
  if (!wire::claims_to_be<payouts::Command>(command)) return {};
  const auto message = wire::decode_any<payouts::Command>(command, context.level);
  if (!message) return {};
  return std::visit([&](const auto& one) { return payout_reply(runs_->on(context, one)); }, *message);
}

std::optional<Bytes> PayoutBook::query(BytesView question) const {
  if (!wire::claims_to_be<payouts::Question>(question)) return {};
  const auto message = wire::decode_any<payouts::Question>(question);
  if (!message) return {};
  return std::visit([this](const auto& one) { return payout_reply(runs_->on(one)); }, *message);
}

std::string PayoutBook::first_obligation(const CheckUnpaid& check) const {
  for (const people::PersonId person : check.people)
    for (const PayoutRun& run : runs_->paying(person))
      if (run.state == RunState::open) return "the confirmation of payout run " + std::to_string(run.run);
  return {};
}

void PayoutBook::erase_deleted(const LinkChanges& changes) {
  for (const PersonLinks& links : changes.people) {
    if (!links.deleted) continue;
    runs_->erase_accounts_of(links.person);
    for (const people::PersonId merged : links.merged_ids) runs_->erase_accounts_of(merged);
  }
}

std::uint64_t PayoutBook::count() const { return runs_->count(); }

}  // namespace gavel::ledger
