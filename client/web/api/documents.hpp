// Serves the printable documents of client/house/office.
#pragma once

#include "client/web/link.hpp"

namespace gavel::web {

/// Reads the invoice as the visitor, so the gateway applies the same access rules as to the list of invoices.
void serve_invoice(Link& link, const Fields& named, const Visit& visit);

}  // namespace gavel::web
