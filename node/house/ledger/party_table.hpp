// Whom each document belongs to, and which IDs and accounts are the same person. A document itself is never rewritten.
// The tables are empty below feature level 4, and every function then gives the results of level 3.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/house/ledger/parties.hpp"
#include "node/house/ledger/sale_indexes.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

struct DocumentRow;

class PartyTable {
 public:
  struct Unlinked {
    DocumentId document = 0;
    std::string account = {};
  };

  PartyTable(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes);

  /// Follows merges, and replaces an account that has details with its person.
  PartyKey resolve(const PartyKey& key) const;
  /// As resolve(), but reads each key only once. Do not keep it across a change.
  ResolveKey resolver() const;
  /// The person that this ID leads to, and the IDs that were merged into them, in ascending order.
  std::vector<std::uint64_t> ids_of(std::uint64_t person) const;
  /// Returns the version of the people group that the ledger has reached. Adds to `unlinked` the documents that have
  /// left an account with its person.
  std::uint64_t follow(const LinkChanges& changes, std::vector<Unlinked>& unlinked);
  /// Whether follow() may separate an account from its person. A sign-up never does.
  bool may_end_link(const LinkChanges& changes) const;
  /// Records what a look-up of details has shown, so that billing need not wait for the people group's job.
  void learn(const Party& looked_up);

  /// The resolved key. It is not set for a document from before level 4 to which nothing has happened since.
  PartyKey key_of(const DocumentRow& row) const;
  /// The party as it is stored, or as the fields of a document from before level 4 suggest.
  SaleParty recipient(const DocumentRow& row) const;
  /// Whether a login may read the document. Either `account` or `person` may be empty.
  bool belongs_to(const DocumentRow& row, const std::string& account, std::uint64_t person) const;
  /// Whether the document is known to belong to another party than this account. Always false below feature level 4.
  bool is_withheld_from(const DocumentRow& row, const std::string& account) const;

  void assign(DocumentId document, const PartyKey& key, bool unconfirmed = false);
  /// A correction belongs to the owner of the document that it corrects.
  void inherit(DocumentId correction, DocumentId original);
  /// Makes a document of a sale follow that sale's links, matches and confirmations.
  void follow(const DocumentRow& row, const sale::Roster& roster);
  /// The parties that may have got documents since the last call. They are not resolved.
  std::vector<PartyKey> take_new_owners() { return std::exchange(new_owners_, {}); }

  std::uint64_t count() const { return merged_.count() + accounts_.count() + owners_.count() + version_.count(); }

 private:
  struct MergedRow {
    static constexpr std::string_view kTable = "merged_people";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t id = 0;
    std::uint64_t person = 0;  ///< Never an ID that was merged itself.
    GAVEL_FIELDS(id, person);
  };
  struct AccountRow {
    static constexpr std::string_view kTable = "linked_accounts";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string account = {};
    std::uint64_t person = 0;
    GAVEL_FIELDS(account, person);
  };
  struct OwnerRow {
    static constexpr std::string_view kTable = "document_owners";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    DocumentId id = 0;
    PartyKind kind = PartyKind::none;
    std::uint64_t person = 0;
    std::string name = {};
    bool unconfirmed = false;  ///< Those who could read the document before level 4 still can.
    GAVEL_FIELDS(id, kind, person, name, unconfirmed);
    bool operator==(const OwnerRow&) const = default;
    PartyKey key() const { return {kind, person, name}; }
  };
  struct VersionRow {
    static constexpr std::string_view kTable = "people_version";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    std::uint64_t version = 0;
    GAVEL_FIELDS(id, version);
  };

  std::uint64_t survivor(std::uint64_t person) const;
  void merge(std::uint64_t duplicate, std::uint64_t into);
  void link(std::uint64_t person, const std::string& account, std::vector<Unlinked>& unlinked);

  SaleIndexes& indexes_;
  std::vector<PartyKey> new_owners_;
  shop::Table<MergedRow> merged_;
  shop::Table<AccountRow> accounts_;
  shop::Table<OwnerRow> owners_;
  shop::Table<VersionRow> version_;
  shop::Selection<MergedRow> merged_into_;
  shop::Selection<AccountRow> accounts_of_;
  shop::Selection<OwnerRow> owned_by_;
};

}  // namespace gavel::ledger
