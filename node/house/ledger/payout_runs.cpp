#include "node/house/ledger/payout_runs.hpp"

#include <charconv>
#include <chrono>
#include <map>
#include <set>

#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/text/house/sepa.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "node/house/ledger/disputes.hpp"
#include "node/house/ledger/due_settlements.hpp"
#include "node/house/ledger/holds.hpp"
#include "node/house/ledger/open_debits.hpp"
#include "node/house/ledger/payout_plan.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {

using payouts::PayoutRun;
using payouts::RunState;

namespace {

/// A time on the run's day, but neither before its creation nor after `now`. A state machine knows no time zones, so
/// this uses 10:00 UTC, which is on the same day from Hawaii to New Zealand.
WallTime time_of_payment(const PayoutRun& run, WallTime now) {
  const auto part = [&run](std::size_t from, std::size_t to) {
    unsigned number = 0;
    std::from_chars(run.day.data() + from, run.day.data() + to, number);
    return number;
  };
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(part(0, 4))),
                                         std::chrono::month(part(5, 7)), std::chrono::day(part(8, 10))};
  if (!date.ok()) return now;
  const WallTime morning = WallTime{} + (std::chrono::sys_days(date).time_since_epoch() + std::chrono::hours(10));
  return std::min(std::max(morning, run.created), now);
}

}  // namespace

class PayoutBook::Runs {
 public:
  Runs(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers, const Office& office,
       ProceedsBook& proceeds, PayoutBook& book)
      : book_(book),
        store_(store),
        transfers_(transfers),
        proceeds_(proceeds),
        due_(database, store, office, proceeds),
        house_(database, sum),
        checks_(database, sum),
        headers_(database, sum),
        details_(database, sum),
        payouts_(database, sum, "CREATE INDEX IF NOT EXISTS payouts_by_person ON payouts (person);"),
        newest_(database, "WHERE ?1 = 0 OR run < ?1 ORDER BY run DESC LIMIT ?2"),
        of_run_(database, "WHERE run = ? ORDER BY number"),
        of_person_(database,
                   "WHERE person IN (SELECT ?1 UNION SELECT id FROM merged_people WHERE person = ?1) "
                   "ORDER BY run DESC, number") {}

  Result<payouts::HouseAccountNow> on(const Context& context, const payouts::SetHouseAccount& set) {
    const payouts::HouseAccount& next = set.house;
    if (house() != set.seen && house() != next)
      return fail("edit_conflict"_code,
                  "another user has just changed the house's bank account. Check it, and try again");
    if (next != payouts::HouseAccount{}) {
      if (!is_valid_iban(next.iban, context.level))
        return fail("house_account_invalid"_code, "the IBAN is missing or invalid. Look for a typing error");
      if (!is_user_text(next.account_holder, 1, 140))
        return fail("house_account_invalid"_code, "enter the account holder as one line of at most 140 bytes");
      if (!next.bic.empty() && !is_valid_bic(next.bic))
        return fail("house_account_invalid"_code, "invalid BIC: expected 8 or 11 characters, such as COBADEFFXXX");
    }
    put_row(house_, house_.find(1), HouseRow{1, {wire::encode(next)}});
    return payouts::HouseAccountNow{next};
  }

  Result<payouts::PayerAddressNow> on(const Context& /*context*/, const payouts::SetPayerAddress& set) {
    const payouts::PayerAddress& next = set.address;
    if (set.seen && address_of(0) != *set.seen && address_of(0) != next)
      return fail("edit_conflict"_code,
                  "another user has just changed the address for SEPA files. Check it, and try again");
    if (next != payouts::PayerAddress{}) {
      if (!is_user_text(next.street, 1, 70) || !is_user_text(next.postcode, 0, 16) || !is_user_text(next.town, 1, 35))
        return fail(
            "house_account_invalid"_code,
            "invalid address: enter a street of at most 70 bytes and a town of at most 35. A postcode can have 16");
      if (next.country.size() != 2 || std::ranges::any_of(next.country, [](char c) { return c < 'A' || c > 'Z'; }))
        return fail("house_account_invalid"_code, "invalid country: expected two capitals, such as DE");
    }
    put_row(details_, details_.find(0), DetailRow{0, 0, {wire::encode(next)}});
    return payouts::PayerAddressNow{next};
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
    if (has(context.level, Feature::explained_debits)) {
      const auto open = store_.lines().open_debits();
      const auto unexplained = UnexplainedDebits(store_).among(open);
      const std::string reason =
          describe_unmatched(has(context.level, Feature::doubts) ? open : unexplained, unexplained);
      if (!reason.empty()) return fail("debits_unexplained"_code, "cannot create the run, because " + reason);
    }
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
    if (has(context.level, Feature::checked_payouts))
      details_.insert({id, store_.documents().last_payment(), {wire::encode(address_of(0))}});
    return find(id);
  }

  /// The bank has paid what the file said, so no balance or hold is checked. It can also have paid a cancelled run.
  Result<PayoutRun> on(const Context& context, const payouts::ConfirmPayoutRun& confirm) {
    const bool is_current = has(context.level, Feature::checked_payouts);
    auto run = find(confirm.run);
    if (!run || run->state != RunState::cancelled || !is_current)
      run = find_in_state(confirm.run, RunState::open, "confirm");
    if (!run) return run;
    if (const auto open = store_.closing().check_open(confirm.date); !open) return tl::unexpected(open.error());
    const WallTime date = is_current && confirm.date == WallTime{} ? time_of_payment(*run, context.time) : confirm.date;
    const auto time = booking_time({.number = run->reference, .issued = run->created}, date, context.time);
    if (!time) return tl::unexpected(time.error());
    // A date stands for noon in the user's time zone, which can differ from the sale's.
    if (*time + std::chrono::days(1) <= run->created)
      return fail("payment_date_invalid"_code, "the date is before the run was created. Choose a later day");
    const WallTime paid = store_.closing().open_time(*time, context.time);
    PaymentTimes causes;
    std::set<std::string> sales;
    for (const PayoutRow& row : of_run_.all(run->run)) {
      std::vector<Payment> payments;
      for (const payouts::PayoutPart& part : run->transfers.at(row.number - 1).parts) {
        const DocumentRow settlement = settlement_of(part);
        sales.insert(settlement.sale);
        causes[settlement.id] = paid;
        payments.push_back({.document = settlement.id,
                            .time = paid,
                            .amount = part.amount,
                            .reference = run->reference_of(row.number)});
      }
      PayoutRow booked = row;
      booked.transfer = transfers_.add(context, payments, confirm.recorded_by).transfer;
      payouts_.update(row, booked);
    }
    for (const std::string& id : sales)
      id.empty() ? proceeds_.offset_settlements(context, causes) : store_.offset(context, id, causes);
    auto confirmed = close(*std::move(run), RunState::confirmed);
    if (confirmed && paid != *time) confirmed->moved_to = store_.closing().period().first_open_day;
    return confirmed;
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
  Result<payouts::DueSettlements> on(const payouts::AskDueSettlements& ask) const {
    payouts::DueSettlements page = due_.page(ask, facts_for(0));
    if (!ask.with_checks || page.settlements.empty()) return page;
    OpenDebits debits = open_debits(kLevel);
    for (payouts::DueSettlement& due : page.settlements)
      if (due.hold.empty()) due.hold = debits.hold_on(due.number).message;
    return page;
  }

  Result<payouts::PayerAddressNow> on(const payouts::AskPayerAddress& ask) const {
    return payouts::PayerAddressNow{address_of(ask.run)};
  }

  Result<payouts::PayoutChecks> on(const payouts::AskPayoutChecks& ask) const {
    auto checks = due_.check(ask.settlements, facts_for(ask.run));
    if (!checks) return tl::unexpected(checks.error());
    OpenDebits debits = open_debits(kLevel);
    for (payouts::PayoutCheck& check : *checks) {
      add_paid_accounts(check);
      // A single payout can override any other hold, so that must not hide a debit.
      OpenDebits::Hold hold = debits.hold_on(check.settlement.number);
      check.bank_line = hold.line;
      if (hold.line != 0) check.settlement.hold = std::move(hold.message);
    }
    return payouts::PayoutChecks{*std::move(checks)};
  }

  Result<payouts::DisputedInvoices> on(const payouts::AskDisputedInvoices& ask) const {
    const DocumentTable& documents = store_.documents();
    payouts::DisputedInvoices found;
    for (const DocumentRow& row :
         ask.invoice.empty() ? documents.rows_of(ask.sale) : documents.select({.number = ask.invoice}))
      if (const Amount amount = disputed_amount(store_, row.id, payment::DisputeState::open, kLevel); amount > 0)
        found.invoices.push_back({row.id, amount});
    return found;
  }

  Result<payouts::ConsignorStatements> on(const payouts::AskConsignorStatements& ask) const {
    if (ask.people.size() > payouts::kMaxConsignors)
      return fail("batch_too_large"_code, "one request can read the settlements of at most 200 people");
    std::map<DocumentId, DocumentRow> found;
    for (const people::PersonId person : ask.people)
      if (person != 0)
        for (DocumentRow& row : store_.documents().select({.person = person, .after = ask.after}))
          found.emplace(row.id, std::move(row));
    // Each person's rows are only a page, so their union is complete for only that many rows.
    std::vector<DocumentRow> rows;
    for (auto one = found.begin(); one != found.end() && rows.size() < DocumentTable::kPage; ++one)
      rows.push_back(std::move(one->second));
    const DocumentId next = rows.size() == DocumentTable::kPage ? rows.back().id : 0;
    std::erase_if(rows, [](const DocumentRow& row) { return row.position != 0; });
    Documents page = store_.page_of(rows);
    payouts::ConsignorStatements listed{.next = page.next != 0 ? page.next : next};
    for (DocumentView& view : page.documents)
      if (is_for_consignor(view.statement.document.kind)) listed.statements.push_back(std::move(view.statement));
    return listed;
  }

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

  std::uint64_t count() const {
    return house_.count() + checks_.count() + headers_.count() + details_.count() + payouts_.count();
  }

 private:
  friend PayoutBook;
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
  /// Runs from before feature level 6 have none.
  struct DetailRow {
    static constexpr std::string_view kTable = "payout_run_details";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t run = 0;           ///< 0: the address for new runs.
    std::uint64_t last_payment = 0;  ///< At the run's creation. Times cannot order payments, because staff choose them.
    shop::Blob address = {};
    GAVEL_FIELDS(run, last_payment, address);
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
  OpenDebits open_debits(Level level) const { return {store_, transfers_, proceeds_, book_, level}; }
  HeaderRow header(std::uint64_t run) const { return headers_.find(run).value_or(HeaderRow{}); }
  HeaderRow last() const { return newest_.first(0, 1).value_or(HeaderRow{}); }
  bool is_restored() const { return checks_.find(1).value_or(CheckRow{}).series != store_.numbering().series(); }
  DocumentRow settlement_of(const payouts::PayoutPart& part) const {
    return store_.documents().row(part.settlement).value_or(DocumentRow{});
  }

  payouts::PayerAddress address_of(std::uint64_t run) const {
    const auto row = details_.find(run);
    return row ? decoded<payouts::PayerAddress>(row->address) : payouts::PayerAddress();
  }

  RunFacts facts_for(std::uint64_t run) const {
    RunFacts facts;
    facts.in_open_run = [this, amounts = std::map<std::string, Amount>()](const Document& settlement) mutable {
      if (!amounts.contains(settlement.number))
        for (const PayoutRow& row : of_run_.all(store_.reservations().run_of(settlement.id)))
          for (const payouts::PayoutPart& part : decoded<payouts::Payout>(row.record).parts)
            amounts[part.settlement] = part.amount;
      return amounts[settlement.number];
    };
    if (const auto stored = headers_.find(run))
      facts.is_since_run = [details = details_.find(run),
                            created = decoded<PayoutRun>(stored->record).created](const Payment& row) {
        // An older run does not know its last payment, and a reversal can be backdated.
        return details ? row.id > details->last_payment : row.time > created || is_reversal(row);
      };
    return facts;
  }

  void add_paid_accounts(payouts::PayoutCheck& check) const {
    for (const PayoutRow& row : of_person_.all(check.settlement.person)) {
      if (row.transfer == 0) continue;
      const payouts::Payout payout = payout_in(row);
      if (!payout.returned) {
        check.last_paid = payout.bank_account;
        return;
      }
      if (check.returned.number.empty()) check.returned = payout.bank_account;
    }
  }

  /// A dispute can arrive after the client has read what is due. This reads each sale once.
  Result<void> check_not_held(const Context& context, const payouts::CreatePayoutRun& create) const {
    std::map<std::string, std::set<DocumentId>> payable;
    OpenDebits debits = open_debits(context.level);
    for (const payouts::Payout& payout : create.transfers)
      for (const payouts::PayoutPart& part : payout.parts) {
        const DocumentRow row = settlement_of(part);
        if (auto why = debits.hold_on(row.number).message; !why.empty())
          return fail("payout_held"_code, std::move(why));
        const auto [ids, is_new] = payable.try_emplace(row.sale);
        if (is_new && !row.sale.empty())
          for (const Statement& one :
               without_held_settlements(store_.documents().of_sale(row.sale), store_, context.level))
            ids->second.insert(one.document.id);
        if (row.sale.empty()
                ? !proceeds_.hold_on_payout(store_.documents().statement(row).document, context.level).empty()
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

  const PayoutBook& book_;
  Store& store_;
  Transfers& transfers_;
  ProceedsBook& proceeds_;
  DueSettlementList due_;
  shop::Table<HouseRow> house_;
  shop::Table<CheckRow> checks_;
  shop::Table<HeaderRow> headers_;
  shop::Table<DetailRow> details_;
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
    : runs_(std::make_unique<Runs>(database, sum, store, transfers, office, proceeds, *this)) {}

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

RunContents PayoutBook::contents_of(std::uint64_t run) const {
  const PayoutRun found = runs_->on(payouts::AskPayoutRun{run}).value_or(PayoutRun{});
  RunContents contents{found.reference};
  for (const payouts::Payout& payout : found.transfers)
    for (const payouts::PayoutPart& part : payout.parts) contents.settlements.push_back(part.settlement);
  return contents;
}

RunFacts PayoutBook::open_runs() const { return runs_->facts_for(0); }

bool PayoutBook::is_restored() const { return runs_->is_restored(); }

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
