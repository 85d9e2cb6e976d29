// The recipients of a sale's documents: keeps them in step with the sale, and supplies their details for new documents.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/house/ledger/store.hpp"
#include "node/outbox/job.hpp"

namespace gavel::ledger {

/// A typed name means one party only within its sale, and the shop sells for all sales.
PartyKey key_in_shop(PartyKey key, const std::string& sale_id);
/// Makes the sale's documents, and the shop's settlements of its lots, follow the parties that the sale has passed.
/// It skips the sale's documents up to the ID `after`.
void follow_roster(Store& store, const std::string& sale_id, const sale::Roster& roster, DocumentId after = 0);
/// Resolves the keys of the sale's parties. An archived sale learns of no link, so there an account stands for the
/// party that owns its documents, even after staff have unlinked it.
ResolveKey resolver_for(const Store& store, const Books& books, const sale::Roster& roster);
/// Handles an offer, and calls follow_roster() once all changed pages have arrived.
Reply accept_results(Store& store, const OfferResults& offer);
Recipients recipients_of(const Store& store, const std::string& sale_id);
LinksFollowed follow_link_changes(Store& store, const LinkChanges& changes);
ReassignedPaddles reassigned_paddles(const Store& store, const AskReassignedPaddles& ask);
/// A job changes only documents that are still unconfirmed, so that it cannot undo a decision by staff.
Reply confirm_recipient(Store& store, const ConfirmRecipient& confirm, bool by_staff);
/// In sales that were archived below feature level 4, turns each buyer who has no account into a typed name.
std::unique_ptr<outbox::Source> recipient_jobs();

/// The details that a sale's leader has looked up. Parties are found by key, or below feature level 4 by name.
class KnownParties {
 public:
  /// Also records the merges that the details reveal, so create this before reading the books.
  KnownParties(PartyTable& table, const std::vector<Party>& parties);

  /// A correction names the party as the document that it corrects does, so it needs no details.
  bool suffice_for(const Document& document) const;
  void fill_in(Books& books) const;
  /// The part of a sale that fill_in() can change.
  SalePart part_on(SaleSide side) const;

 private:
  std::map<std::string, const Party*> known_;
};

}  // namespace gavel::ledger
