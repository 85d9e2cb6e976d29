// The addresses with which accounts log in, and the links that verify an address or reset a password. An address counts
// for an account only if the account's owner asked to verify it. Otherwise staff could put their own address on another
// person's record, and reset that person's password. A verified address stays in use until the owner has verified its
// replacement.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/wire/people/links.hpp"
#include "node/house/people/mail_queue.hpp"
#include "node/house/people/part.hpp"
#include "node/house/people/records.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::people {

/// What the links need to know of the invitations. It has nothing to report below feature level 6.
class OpenInvitations {
 public:
  virtual ~OpenInvitations() = default;

  /// Resends the valid invitation of this address, if the limit on links allows it. Returns false if there is none.
  virtual bool resend(const Context& context, const SignInAddress& address) = 0;
  /// Sends a short-lived link for the expired invitation of this address, if there is one and the limit allows it.
  virtual void resend_expired(const Context& context, const SignInAddress& address) = 0;
  /// If the token is an invitation's: the account that has signed up with the invited address.
  virtual LinkOwner signed_up_account(const LinkToken& token) const = 0;
};

class Links final : public Part {
 public:
  /// The most requests for links in an hour, for one address and for one account.
  static constexpr std::uint32_t kMaxRequests = 5;

  Links(SQLite::Database& database, shop::RowSum& sum, Records& records, mail::Queue& mail);

  void consult(OpenInvitations& invitations) { invitations_ = &invitations; }
  /// For an invited guest, who has shown that they read the mailbox.
  void add_verified(const std::string& account, const std::string& email);
  /// The account that has verified the address, or an empty name.
  std::string owner_of(const std::string& email) const;
  /// Counts a link to this address, and returns false if its mailbox has had too many.
  bool allows_link_to(WallTime now, const std::string& email);

  std::optional<Bytes> apply(const Context& context, BytesView command) override;
  std::optional<Bytes> query(BytesView question) const override;
  void on_change(const Context& context, const Person& before, const Person& after) override;
  void on_address_entered(const Context& context, const Person& person, const std::string& email) override;
  std::optional<WallTime> next_deadline() const override;
  void sweep(const Context& context) override;
  std::uint64_t count() const override {
    return addresses_.count() + links_.count() + requests_.count() + changes_.count();
  }

 private:
  struct AddressRow {
    static constexpr std::string_view kTable = "login_addresses";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 2;
    std::string account = {};
    SignInAddress address = {};
    bool verified = false;
    GAVEL_FIELDS(account, address, verified);
  };
  /// The address that is to replace an account's verified one.
  struct ChangeRow {
    static constexpr std::string_view kTable = "address_changes";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string account = {};
    std::string email = {};
    GAVEL_FIELDS(account, email);
  };
  struct LinkRow {
    static constexpr std::string_view kTable = "links";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 4;
    LinkToken hash = {};
    LinkPurpose purpose = LinkPurpose::verify;
    std::string account = {};
    WallTime issued = {};
    WallTime until = {};
    GAVEL_FIELDS(hash, purpose, account, issued, until);
  };
  struct RequestsRow {
    static constexpr std::string_view kTable = "link_requests";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    shop::Blob subject = {};
    std::uint32_t requests = 0;
    WallTime until = {};
    GAVEL_FIELDS(subject, requests, until);
  };

  LinkOutcome on(const Context& context, const RequestVerification& request);
  LinkOutcome on(const Context& context, const VerifyAddress& verify);
  LinkOutcome on(const Context& context, const RequestReset& request);
  LinkOutcome on(const Context& context, const IssueLink& issue);
  LinkOutcome on(const Context& context, const CancelAddressChange& cancel);
  LinkOwner on(const AskAddressOwner& ask) const;
  LinkOwner on(const AskResetLink& ask) const;
  LinkOwner on(const AskVerifyLink& ask) const;
  AddressChange on(const AskAddressChange& ask) const;

  /// The address that the account's verification links are for. It is empty if there is none.
  std::string address_to_verify(const std::string& account) const;
  /// If another account has verified the address, tells its owner and returns true. The visitor who has entered the
  /// address must not learn the result.
  bool notify_owner(const Context& context, PersonId visitor, const std::string& email);
  /// Does nothing if the recipient has had too many links. That is silent, because it would show that other accounts
  /// have entered the address.
  void send_verification(WallTime now, PersonId person, const std::string& email);

  /// The account's person, if the person still has the row's address.
  std::optional<Person> person_at(const AddressRow& row) const;
  std::optional<Person> verified_owner(const SignInAddress& address) const;
  /// Counts a request, and returns false if the subject has used up its requests.
  bool allows(WallTime now, const Bytes& subject);
  void remove_verification_links(const std::string& account);
  void forget(const std::string& account);

  Records& records_;
  mail::Queue& mail_;
  OpenInvitations* invitations_ = nullptr;
  shop::Table<AddressRow> addresses_;
  shop::Table<LinkRow> links_;
  shop::Table<RequestsRow> requests_;
  shop::Table<ChangeRow> changes_;
  shop::Selection<AddressRow> verified_;
  shop::Selection<AddressRow> unverified_;
  shop::Selection<AddressRow> latest_;
  shop::Selection<LinkRow> links_of_;
  shop::Selection<LinkRow> first_links_;
  shop::Selection<RequestsRow> first_requests_;
};

}  // namespace gavel::people
