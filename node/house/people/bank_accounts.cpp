#include "node/house/people/bank_accounts.hpp"

#include "common/text/house/bank_details.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/notices.hpp"
#include "node/services/edit_conflict.hpp"

namespace gavel::people {

struct BankAccountRow {
  static constexpr std::string_view kTable = "bank_accounts";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  PersonId person = 0;
  std::string holder = {};
  std::string number = {};
  std::string bank = {};
  WallTime changed = {};
  GAVEL_FIELDS(person, holder, number, bank, changed);
};

namespace {

class BankAccounts final : public Part {
 public:
  BankAccounts(SQLite::Database& database, shop::RowSum& sum, const Records& records, mail::Queue& queue)
      : records_(records), queue_(queue), rows_(database, sum) {}

  std::optional<Bytes> apply(const Context& context, BytesView command) override {
    if (!wire::claims_to_be<BankCommand>(command)) return {};
    const auto decoded = wire::decode_any<BankCommand>(command, context.level);
    if (!decoded) return {};
    return wire::encode_any(std::visit([&](const auto& one) { return this->on(context, one); }, *decoded));
  }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<BankQuestion>(question)) return {};
    const auto ask = wire::decode_any<BankQuestion>(question);
    if (!ask) return {};
    return std::visit([this](const auto& one) { return this->answer(one); }, *ask);
  }

  void on_change(const Context& /*context*/, const Person& /*before*/, const Person& after) override {
    if (after.state == State::deleted) remove(after.id);
  }

  /// The remaining record keeps its own account. If it has none, it gets the duplicate's, which is a change to report.
  /// Keeping one of two different accounts is such a change too, so payout runs ask staff to check it.
  void on_merge(const Context& context, PersonId duplicate, PersonId into) override {
    BankAccount kept = account_of(duplicate).bank_account;
    if (kept == BankAccount{}) return;
    remove(duplicate);
    if (const BankAccount own = account_of(into).bank_account; own != BankAccount{}) {
      if (!has(context.level, Feature::checked_payouts) || is_same_account(own, kept)) return;
      kept = own;
      remove(into);
    }
    rows_.insert({into, kept.holder, kept.number, kept.bank, context.time});
    report_change(context, records_.find(into).value_or(Person{}));
  }

  std::uint64_t count() const override { return rows_.count(); }

 private:
  static Refused unknown_person() { return {Refusal::unknown_person, "there is no person with this ID"}; }

  Bytes answer(const AskBankAccount& ask) const {
    const auto person = records_.find(ask.person);
    return person ? wire::encode_any(BankAnswer(account_of(person->id))) : wire::encode_as<Answer>(unknown_person());
  }

  Bytes answer(const AskBankAccounts& ask) const {
    if (ask.people.size() > kMaxBankAccounts)
      return wire::encode_as<Answer>(with_code(
          "batch_too_large"_code, Refused{Refusal::malformed, "one request can read at most 500 bank accounts"}));
    ListedBankAccounts found;
    for (const PersonId id : ask.people) found.accounts.push_back(account_of(records_.find(id).value_or(Person{}).id));
    return wire::encode_any(BankAnswer(std::move(found)));
  }

  BankAccountNow account_of(PersonId person) const {
    const BankAccountRow row = rows_.find(person).value_or(BankAccountRow{});
    return {{row.holder, row.number, row.bank}, row.changed};
  }

  /// Returns false if the queue is full. The address need not be verified, because most consignors have no login.
  bool report_change(const Context& context, const Person& person) {
    const std::string& email = person.details.email;
    return email.empty() || queue_.add_for_address(context.time, person.id, email, mail::kBankAccountChanged);
  }

  static BankAccount as_stored(BankAccount account, Level level) {
    if (has(level, Feature::checked_payouts)) account.number = with_plain_spaces(account.number);
    return account;
  }

  void remove(PersonId person) {
    if (const auto row = rows_.find(person)) rows_.remove(*row);
  }

  Reply on(const Context& context, const FillBankAccount& fill) {
    const BankAccount stored = account_of(records_.find(fill.person).value_or(Person{}).id).bank_account;
    if (stored != BankAccount{} && stored != as_stored(fill.bank_account, context.level))
      return with_code("edit_conflict"_code,
                       Refused{Refusal::conflict, "person " + std::to_string(fill.person) +
                                                      " already has a bank account, which an import never replaces. "
                                                      "Import the file again to complete the other rows"});
    return on(context, SetBankAccount{fill.person, fill.bank_account});
  }

  Reply on(const Context& context, const SetBankAccount& set) {
    const auto person = records_.find(set.person);
    if (!person || person->state == State::deleted) return unknown_person();
    const BankAccount account = as_stored(set.bank_account, context.level);
    if (auto refused = check_bank_account(account, context.level)) return *std::move(refused);
    // After a merge, the ID leads to another record.
    if (set.seen && (person->id != set.person || *set.seen != account_of(person->id).bank_account))
      return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
    if (account == account_of(person->id).bank_account) return Saved{{person->id}, false};
    if (!report_change(context, *person))
      return with_code("mail_queue_full"_code, Refused{Refusal::conflict,
                                                       "cannot report the change to the consignor, because the mail "
                                                       "queue is full. Check that gavel-mail is running"});
    remove(person->id);
    if (account != BankAccount{})
      rows_.insert({person->id, account.holder, account.number, account.bank, context.time});
    return Saved{{person->id}, true};
  }

  const Records& records_;
  mail::Queue& queue_;
  shop::Table<BankAccountRow> rows_;
};

}  // namespace

std::unique_ptr<Part> bank_accounts(SQLite::Database& database, shop::RowSum& sum, const Records& records,
                                    mail::Queue& queue) {
  return std::make_unique<BankAccounts>(database, sum, records, queue);
}

}  // namespace gavel::people
