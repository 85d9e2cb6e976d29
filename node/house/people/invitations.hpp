// The open invitations, and the hashes of their links. Any of a guest's links sets up their login, which ends all their
// invitations.
#pragma once

#include <memory>

#include "node/house/people/links.hpp"

namespace gavel::people {

/// It reads the tables of bank accounts and login addresses, which must exist already.
std::unique_ptr<Part> guest_invitations(SQLite::Database& database, shop::RowSum& sum, Records& records,
                                        mail::Queue& queue, Links& links);

}  // namespace gavel::people
