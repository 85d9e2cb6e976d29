#include "node/people/bank_accounts.hpp"

#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/notices.hpp"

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

/// A number that begins with two letters and two digits is an IBAN, and must pass the check of ISO 13616.
bool is_mistyped_iban(std::string number) {
  std::erase(number, ' ');
  for (char& c : number) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  const auto letter = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto digit = [](char c) { return c >= '0' && c <= '9'; };
  if (number.size() < 4 || !letter(number[0]) || !letter(number[1]) || !digit(number[2]) || !digit(number[3]))
    return false;
  int remainder = 0;
  for (const char c : number.substr(4) + number.substr(0, 4)) {
    if (!letter(c) && !digit(c)) return true;
    remainder = (digit(c) ? remainder * 10 + (c - '0') : remainder * 100 + (c - 'A' + 10)) % 97;
  }
  return remainder != 1;
}

std::optional<Refused> check_bank_account(const BankAccount& account) {
  if (account == BankAccount{}) return {};
  if (!is_user_text(account.holder, 1, 140))
    return Refused{Refusal::bad_field, "enter the account holder as one line of at most 140 bytes", "holder"};
  if (!is_user_text(account.number, 1, 64))
    return Refused{Refusal::bad_field, "enter the account number as one line of at most 64 bytes", "number"};
  if (is_mistyped_iban(account.number))
    return Refused{Refusal::bad_field, "the IBAN does not match its check digits. Look for a typing error", "number"};
  if (!is_user_text(account.bank, 0, 64))
    return Refused{Refusal::bad_field, "enter the bank code as one line of at most 64 bytes", "bank"};
  return {};
}

class BankAccounts final : public Part {
 public:
  BankAccounts(SQLite::Database& database, shop::RowSum& sum, const Records& records, mail::Queue& queue)
      : records_(records), queue_(queue), rows_(database, sum) {}

  std::optional<Bytes> apply(const Context& context, BytesView command) override {
    if (!wire::claims_to_be<BankCommand>(command)) return {};
    const auto decoded = wire::decode_any<BankCommand>(command, context.level);
    if (!decoded) return {};
    return wire::encode_any(on(context, std::get<SetBankAccount>(*decoded)));
  }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<BankQuestion>(question)) return {};
    const auto ask = wire::decode_any<BankQuestion>(question);
    if (!ask) return {};
    const auto person = records_.find(std::get<AskBankAccount>(*ask).person);
    return person ? wire::encode_any(BankAnswer(account_of(person->id))) : wire::encode_as<Answer>(unknown_person());
  }

  void on_change(const Context& /*context*/, const Person& /*before*/, const Person& after) override {
    if (after.state == State::deleted) remove(after.id);
  }

  /// The remaining record keeps its own account. If it has none, it gets the duplicate's, which is a change to report.
  void on_merge(const Context& context, PersonId duplicate, PersonId into) override {
    const BankAccount inherited = account_of(duplicate).bank_account;
    if (inherited == BankAccount{}) return;
    remove(duplicate);
    if (rows_.find(into)) return;
    rows_.insert({into, inherited.holder, inherited.number, inherited.bank, context.time});
    report_change(context, records_.find(into).value_or(Person{}));
  }

  std::uint64_t count() const override { return rows_.count(); }

 private:
  static Refused unknown_person() { return {Refusal::unknown_person, "there is no person with this ID"}; }

  BankAccountNow account_of(PersonId person) const {
    const BankAccountRow row = rows_.find(person).value_or(BankAccountRow{});
    return {{row.holder, row.number, row.bank}, row.changed};
  }

  /// Returns false if the queue is full. The address need not be verified, because most consignors have no login.
  bool report_change(const Context& context, const Person& person) {
    const std::string& email = person.details.email;
    return email.empty() || queue_.add_for_address(context.time, person.id, email, mail::kBankAccountChanged);
  }

  void remove(PersonId person) {
    if (const auto row = rows_.find(person)) rows_.remove(*row);
  }

  Reply on(const Context& context, const SetBankAccount& set) {
    const auto person = records_.find(set.person);
    if (!person || person->state == State::deleted) return unknown_person();
    const BankAccount& account = set.bank_account;
    if (auto refused = check_bank_account(account)) return *std::move(refused);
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
