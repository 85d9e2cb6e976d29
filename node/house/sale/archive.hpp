// Archived sales: their summary, whose paddles they show, and archiving a settled sale automatically.
#pragma once

#include <memory>
#include <optional>

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/stored_archives.hpp"
#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleBook;
class SaleService;

/// Returns nothing if the sale is not archived.
std::optional<directory::ArchiveSummary> summarize_archive(const SaleService& sale, GroupId group);

/// An upper estimate of the bytes that the sale uses beyond its snapshot's, once queries have decoded all its bids.
std::size_t memory_overhead(const SaleBook& book);

/// Whether the target or the ledger has yet to confirm a move.
bool has_unfinished_moves(const SaleBook& book);

/// The paddle of an archived sale that belongs to this login now, or 0.
Paddle archived_paddle_of(const SaleBook& book, const AccountLinks& login);

std::unique_ptr<outbox::Source> archive_jobs(const SaleService& sale);

}  // namespace gavel::sale
