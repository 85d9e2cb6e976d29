// The open invitations, and the hashes of their links. A person has at most one invitation.
#pragma once

#include <memory>

#include "node/people/links.hpp"

namespace gavel::people {

/// It reads the table of bank accounts, which must exist already.
std::unique_ptr<Part> guest_invitations(SQLite::Database& database, shop::RowSum& sum, Records& records,
                                        mail::Queue& queue, Links& links);

}  // namespace gavel::people
