#include "tools/payment/checkout_page.hpp"

#include "common/base/escape.hpp"
#include "common/bus/clock.hpp"
#include "tools/payment/simulator.hpp"

namespace gavel::payment {
namespace {

constexpr std::string_view kCheckoutPath = "/checkout/";

std::string page_of(const Entry& entry, const std::string& back) {
  std::string body = "<p>This checkout has closed.</p>";
  if (entry.state == State::approved) body = "<p>Paid.</p>";
  if (entry.state == State::declined) body = "<p>Declined.</p>";
  if (entry.details.open)
    body = R"(<form method="post"><button id="pay" name="do" value="pay">Simulate a payment</button> )"
           R"(<button id="decline" name="do" value="decline">Simulate a decline</button></form>)";
  if (!back.empty()) body += R"(<p><a id="back" href=")" + html_escaped(back) + R"(">Back to the site</a></p>)";
  return R"(<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">)"
         "<title>Simulated checkout</title><style>body{font:1.1rem/1.5 system-ui;max-width:32rem;margin:3rem auto;"
         "padding:0 1rem}button{font:inherit;padding:.6rem 1rem;margin:.2rem 0}</style><main><h1>Simulated "
         "checkout</h1>"
         "<p>This is Gavel's payment simulator. No money moves.</p><p>" +
         html_escaped(entry.details.description) + ": <strong>" + format(entry.amount.value_or(Money{})) +
         "</strong></p>" + body + "</main></html>\n";
}

}  // namespace

std::string checkout_path(const std::string& key) { return std::string(kCheckoutPath) + percent_encoded(key); }

HttpResponse serve_checkout_page(Journal& journal, const std::string& site_url, const HttpRequest& request) {
  const bool acts = request.method == "POST";
  if (acts && request.body != "do=pay" && request.body != "do=decline") return {400, "send do=pay or do=decline\n"};
  std::optional<Entry> entry;
  const auto stored = journal.together([&] {
    if (request.path.starts_with(kCheckoutPath)) entry = journal.find(request.path.substr(kCheckoutPath.size()));
    if (!entry) return;
    const Entry before = *entry;
    const WallTime now = bus::wall_now();
    simulate_provider(*entry, now);
    if (acts && entry->details.open)
      simulate_incident(*entry, request.body == "do=pay" ? Incident::pay : Incident::decline);
    journal.update(before, *entry, now);
  });
  if (!stored) return {500, "cannot write the journal\n"};
  if (!entry || entry->details.url.empty()) return {404, "there is no such checkout\n"};
  const std::string back = site_url.empty() ? "" : site_url + entry->details.return_path;
  return {acts && !back.empty() ? 303U : 200U, page_of(*entry, back), "text/html; charset=utf-8", acts ? back : ""};
}

}  // namespace gavel::payment
