// Reads the ledger's documents as a bookkeeper would, and uses the facts to tell whom each one concerns.
#pragma once

#include <string>
#include <vector>

#include "tests/property/house/world.hpp"

namespace gavel::house {

struct Paper : ledger::Document {
  std::vector<ledger::Payment> payments = {};  ///< Only those that were made.
  Amount balance = 0;                          ///< As the ledger shows it.
  Amount total = 0;                            ///< Of its own lines and those of its corrections.
  std::vector<Identity*> concerns = {};        ///< Never empty.

  Human& human() const { return *concerns.front()->human; }
  bool is_invoice() const { return kind == ledger::DocumentKind::invoice; }
  bool is_settlement() const { return kind == ledger::DocumentKind::settlement; }
  /// Whether the house has been told that everything on it belongs to this party.
  bool is_known_as(Identity& known) const;
};

/// In the order of issue, so a document's ID is its position from 1.
using Papers = std::vector<Paper>;

Papers read_papers(World& world);
/// Whether the line sells an object or cancels its sale. Its description is then the object's title.
bool is_for_object(const ledger::Line& line);
/// Lists all documents with their lines and payments, for the story.
std::string print_ledger(World& world);

}  // namespace gavel::house
