// Divides a sale's records into groups, so that the ledger can bill or settle a few parties without reading the rest.
//
// Two records are in one group if any rule of common/house/ledger may compare them: they share a paddle, a party, a lot
// or an extra line. The books of some groups therefore give the same drafts for those groups as the whole books. Groups
// that are larger than necessary are slower but still correct, so groups only grow. If you add a rule that relates
// records in another way, link them here too.
//
// The index is derived from the tables and kept only in memory. No decision depends on its age (sale_indexes.hpp).
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "common/house/ledger/parties.hpp"
#include "node/house/ledger/draft_queue.hpp"
#include "node/house/ledger/results.hpp"

namespace gavel::ledger {

/// Invoices and settlements divide a sale differently.
enum class SaleSide : std::uint8_t { buyers, consignors };

/// Some groups of a sale, or all. Each function selects the group that it names.
struct SalePart {
  SaleSide side = SaleSide::buyers;
  bool is_whole = false;
  GroupNames names = {};

  SalePart& add(const SalePart& other);
  SalePart& add_paddle(Paddle paddle);
  SalePart& add_lot(const std::string& lot);
  SalePart& add_extra(std::uint64_t id);
  /// `key` is the text of a resolved key.
  SalePart& add_party(const std::string& key);
  SalePart& add_consignor(const Party& consignor);
  bool empty() const { return !is_whole && names.empty(); }
};

class SaleIndex {
 public:
  /// Each list has the order that it has in the whole sale.
  struct Records {
    std::vector<LotResult> results = {};
    std::vector<Extra> extras = {};
    std::vector<Agreement> agreements = {};
  };
  struct Entries {
    std::vector<Extra> extras = {};
    std::vector<Agreement> agreements = {};
  };

  /// Without `divide`, every part is the whole sale.
  SaleIndex(const SaleState& state, const Results& results, Entries entries, ResolveKey resolve, bool divide);

  /// `owner` is the stored key of the document's recipient. Add documents in the order of issue.
  void add(const Statement& statement, const PartyKey& owner);
  void add(const Extra& extra);
  void remove_extra(std::uint64_t id);

  bool matches(const SaleState& state) const;
  bool mentions(const PartyKey& key) const { return resolved_.contains(key.text()); }
  bool contains(DocumentId document) const;
  DocumentId last_document() const { return documents_.empty() ? 0 : documents_.back(); }

  const SaleTerms& terms() const { return terms_; }
  const sale::Roster& roster() const { return roster_; }
  bool is_closed() const { return is_closed_; }
  bool is_restored() const { return !epoch_.empty(); }
  bool is_divided() const { return is_divided_; }
  bool has_house_lots() const { return has_house_lots_; }
  /// Whether an account with the name of the paddle's holder belongs to another person.
  bool is_without_account(Paddle paddle) const { return without_account_.contains(paddle); }
  /// The consignors who have both a settlement and an invoice.
  const SalePart& buying_consignors() const { return buying_consignors_; }

  Records records_of(const SalePart& part) const;
  std::vector<SaleParty> holders_of(const SalePart& part) const;
  std::vector<DocumentId> documents_of(const SalePart& part) const;

  /// The part that contains the first `count` drafts of a request for the whole sale (draft_queue.hpp). `detailed` has
  /// the parties whose details the caller will fill in, which can change their drafts.
  SalePart next_batch(const std::string& request, const SalePart& detailed, std::size_t count);
  /// Call it with the drafts of that part. Returns how many drafts the rest of the sale has.
  std::size_t record_batch(const std::string& request, const SalePart& detailed, const SalePart& batch,
                           const std::vector<Document>& drafts);

  // Work that covers the whole sale is repeated only for what has changed. The caller clears what it has finished.

  /// The buyers whose lines may fail to get a price.
  SalePart& unpriced(Level level) { return unpriced_.try_emplace(level, SalePart{.is_whole = true}).first->second; }
  /// The buyers whose invoices may need a rebooking.
  SalePart& unbooked() { return unbooked_; }
  /// Includes every document whose balance is negative.
  std::set<DocumentId>& possibly_overpaid() { return possibly_overpaid_; }
  /// The documents up to this one already follow the roster.
  DocumentId& last_followed() { return last_followed_; }

 private:
  using Kind = RecordGroups::Kind;
  struct Side {
    RecordGroups groups = {};
    DraftQueue drafts = {};
  };

  PartyKey resolve(const PartyKey& key);
  ResolveKey resolver();
  void add_lots(std::vector<PassedLot> lots);
  void add_agreements();
  void link(const SalePart& part, RecordGroups::Record record);
  void mark_changed(const SalePart& part);
  /// Adds the groups that every read needs.
  GroupNames names_to_read(const SalePart& part) const;
  std::set<std::uint64_t> ids_in(const SalePart& part, Kind kind) const;
  Side& side_of(const SalePart& part) { return sides_.at(static_cast<std::size_t>(part.side)); }

  SaleTerms terms_;
  std::string epoch_;
  bool is_closed_;
  sale::Roster roster_;
  bool is_divided_;
  ResolveKey resolve_;
  std::unordered_map<std::string, PartyKey> resolved_;

  // Encoded records need a tenth of the memory.
  std::vector<Bytes> lots_;
  std::map<std::uint64_t, Bytes> extras_;
  std::vector<Agreement> agreements_;
  std::vector<DocumentId> documents_;
  std::array<Side, 2> sides_;

  /// One lot with its own tax treatment makes exemption certificates count for all buyers.
  SalePart treated_lot_;
  /// One agreement for each tax status, because a status in use changes the earlier tax tables of all lines.
  std::set<std::uint64_t> status_examples_;
  std::set<Paddle> without_account_;
  bool has_house_lots_ = false;
  std::unordered_map<std::string, SaleSide> first_side_;  ///< Of each recipient's first document.
  SalePart buying_consignors_{.side = SaleSide::consignors};

  std::map<Level, SalePart> unpriced_;
  SalePart unbooked_{.is_whole = true};
  std::set<DocumentId> possibly_overpaid_;
  DocumentId last_followed_ = 0;
};

}  // namespace gavel::ledger
