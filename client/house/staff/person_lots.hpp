// The lots that a person has bid on or consigned, across sales.
#pragma once

#include "client/remote/house/remote_sale.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

struct PersonLotsQuery {
  std::string q = {};  ///< Words that must all occur in the lot's number and title, or in the sale's title.
  /// Page 0 has the sales that are not archived. Each later page has a few archived ones, newest first.
  std::uint16_t page = 0;
  GAVEL_FIELDS(q, page);
};

struct PersonLot {
  std::string sale = {};
  std::string sale_title = {};
  std::string title = {};
  sale::LotView view = {};
  std::optional<sale::Fate> fate = {};  ///< Absent for a consigned lot.
  GAVEL_FIELDS(sale, sale_title, title, view, fate);
};

struct PersonPaddle {
  std::string sale = {};
  sale::BidderEntry bidder = {};
  GAVEL_FIELDS(sale, bidder);
};

struct PersonLots {
  std::vector<PersonLot> lots = {};
  std::vector<PersonPaddle> registrations = {};  ///< In the sales that are not archived.
  std::uint32_t next = 0;                        ///< The next page, or 0 after the last one.
  GAVEL_FIELDS(lots, registrations, next);
};

/// For admins.
cli::ClusterResult<PersonLots> person_lots(cli::Cluster& cluster, const people::Person& person,
                                           const PersonLotsQuery& query);

}  // namespace gavel::staff
