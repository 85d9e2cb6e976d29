// The bank account to which a consignor is paid. It is not part of the person's record, because clerks can read that.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::people {

struct BankAccount {
  std::string holder = {};
  std::string number = {};  ///< An IBAN or another account number.
  std::string bank = {};    ///< A BIC, a sort code or a routing number.
  GAVEL_FIELDS(holder, number, bank);
  bool operator==(const BankAccount&) const = default;
};
inline std::string shown(const BankAccount& /*account*/) { return "(private)"; }

/// Replaces the account, or removes it if all its fields are empty. The person gets an e-mail. The reply is Saved.
struct SetBankAccount {
  static constexpr std::uint64_t kKind = 6830;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  PersonId person = 0;
  BankAccount bank_account = {};
  std::optional<BankAccount> seen = {};  ///< If set, the command fails unless the person still has this account.
  GAVEL_FIELDS(person, bank_account, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 3 : 2; }
};
/// As SetBankAccount, but refuses to replace an account.
struct FillBankAccount {
  static constexpr std::uint64_t kKind = 6610;
  static constexpr Level kSince = level_of(Feature::checked_imports);
  PersonId person = 0;
  BankAccount bank_account = {};
  GAVEL_FIELDS(person, bank_account);
};
struct AskBankAccount {
  static constexpr std::uint64_t kKind = 6831;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  PersonId person = 0;
  GAVEL_FIELDS(person);
};
struct BankAccountNow {
  static constexpr std::uint64_t kKind = 6832;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  BankAccount bank_account = {};
  WallTime changed = {};  ///< 0 if the person has no bank account.
  GAVEL_FIELDS(bank_account, changed);
};

inline constexpr std::size_t kMaxBankAccounts = 500;

/// Asks for the accounts of at most kMaxBankAccounts people.
struct AskBankAccounts {
  static constexpr std::uint64_t kKind = 6833;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<PersonId> people = {};
  GAVEL_FIELDS(people);
};
struct ListedBankAccounts {
  static constexpr std::uint64_t kKind = 6834;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<BankAccountNow> accounts = {};  ///< In the order of the query. An unknown person has an empty account.
  GAVEL_FIELDS(accounts);
};

using BankCommand = std::variant<SetBankAccount, FillBankAccount>;
using BankQuestion = std::variant<AskBankAccount, AskBankAccounts>;
using BankAnswer = std::variant<BankAccountNow, ListedBankAccounts>;

}  // namespace gavel::people
