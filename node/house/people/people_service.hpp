// The people service: the records of bidders and consignors, in a database. It also hosts the parts that need e-mail
// addresses, so that no address has to enter another group. It throws on an error of SQLite.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "node/house/people/records.hpp"

namespace gavel::people {

class PeopleService {
 public:
  /// Creates the tables that are missing.
  explicit PeopleService(SQLite::Database& database);
  PeopleService(const PeopleService&) = delete;
  PeopleService& operator=(const PeopleService&) = delete;

  /// Runs inside the host's transaction.
  Bytes apply(const Context& context, BytesView command, Events& events);
  Bytes query(BytesView question) const;

  std::optional<WallTime> next_deadline() const;
  Bytes deadline_command() const;

  Digest digest() const;
  Digest count_digest() const;

  /// Whenever this number rises, the host erases the deleted data from its disk (node/host/erasure.hpp).
  std::uint64_t deletions() const { return records_.deletions(); }

 private:
  Bytes dispatch(const Context& context, BytesView bytes);
  Reply on(const Context& context, const PutPeople& put);
  Reply on(const Context& context, const LinkAccount& link);
  Reply on(const Context& context, const MergePeople& merge);
  Reply on(const Context& context, const ApprovePerson& approve);
  Reply on(const Context& context, const DeletePerson& request);
  Reply on(const Context& context, const LinkAccounts& batch);
  Reply on(const Context& context, const FillBankAccounts& batch);
  template <class Family, class Row>
  Reply apply_rows(const Context& context, const std::vector<Row>& rows);
  Reply on(const Context& context, const PutOwnDetails& put);
  Reply on(const Context& context, const DeleteOwnAccount& request);
  Reply on(const Context& context, const LookUpPeople& look_up);
  Reply on(const Context& context, const AccountUpdated& updated);
  Reply on(const Context& context, const DeletionChecked& checked);
  Reply on(const Context& context, const Sweep& sweep);
  Reply on(const Context& context, const RecheckAddresses& recheck);

  Bytes dispatch_query(BytesView question) const;
  Answer on(const AskPeople& ask) const;
  Answer on(const AskListedPeople& ask) const;
  Answer on(const AskOwnPerson& ask) const;
  Answer on(const AskDueWork& ask) const;

  /// Finds a person who is not deleted.
  std::optional<Person> existing(const PersonRef& ref) const;
  /// The account's person, or a new one that is not stored yet. Returns nothing if the account cannot have one.
  std::optional<Person> for_account(const std::string& account) const;
  std::optional<Refused> check_put(const Put& put, bool keeps_email) const;
  Saved save_if_changed(const Context& context, const Person& before, const Person& after);
  Reply request_deletion(const Context& context, const Person& person, bool cancel);
  People listed(const std::vector<PersonRef>& refs, bool with_notes) const;

  SQLite::Database& database_;
  shop::RowSum sum_;
  Records records_;
  std::vector<std::unique_ptr<Part>> parts_;
};

}  // namespace gavel::people
