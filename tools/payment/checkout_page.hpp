// The simulator's stand-in for a provider's checkout page. It has a button for each outcome, and asks for no card.
#pragma once

#include <string>

#include "tools/payment/http_server.hpp"
#include "tools/payment/journal.hpp"

namespace gavel::payment {

/// The path of a payment's page.
std::string checkout_path(const std::string& key);
/// GET shows the page. POST with the body "do=pay" or "do=decline" ends the checkout, and redirects to `site_url`.
HttpResponse serve_checkout_page(Journal& journal, const std::string& site_url, const HttpRequest& request);

}  // namespace gavel::payment
