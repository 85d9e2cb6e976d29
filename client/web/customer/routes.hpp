// The routes for a customer's account that are more than one message to one group.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::ledger {
struct DocumentView;
}

namespace gavel::web {

/// The registration rules, the secrets for a new second factor, and one-click unsubscribe.
void add_person_routes(Routes& routes);
/// The total that a bid would cost, and the rates that it comes from.
void add_total_routes(Routes& routes);
/// A buyer's invoices and a consignor's settlements.
void add_document_routes(Routes& routes);
/// Stripe's webhooks, with --webhooks.
void add_webhook_route(Routes& routes);

/// Finds one of the visitor's own documents, or any document for an admin. If there is none, it responds itself.
void find_document(Link& link, const Visit& visit, const std::string& number,
                   const std::function<void(const ledger::DocumentView&)>& found);

}  // namespace gavel::web
