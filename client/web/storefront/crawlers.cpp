// sitemap.xml and robots.txt. They list only public pages, even when staff request them.
#include "client/web/files.hpp"
#include "client/web/gather.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/html.hpp"
#include "client/web/storefront/routes.hpp"
#include "common/base/escape.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kWeightOfSitemap = 100;
constexpr Duration kSitemapAge = 10s;
/// A sitemap has at most 50,000 addresses. With more sales than this, sitemap.xml is an index of one for each sale.
constexpr std::size_t kSalesInOneSitemap = 50'000 / (sale::kMaxLots + 2);

std::string sitemap_entry(const std::string& element, const std::string& address) {
  return '<' + element + "><loc>" + html_escaped(address) + "</loc></" + element + ">\n";
}

void send_sitemap(const Visit& visit, const std::string& root, const std::string& entries) {
  visit->answer(
      revalidated("application/xml; charset=utf-8", "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<" + root +
                                                        " xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n" +
                                                        entries + "</" + root + ">\n"));
}

/// Appends the addresses of the lots after the lot `after`. A sale that does not respond is listed without them.
void list_lots(const Reader& reader, const std::string& address, const std::string& after, std::string entries,
               const TextReady& ready) {
  reader.look(wire::encode_as<sale::Question>(sale::AskLots{after}), kSitemapAge,
              [reader, address, entries = std::move(entries), ready](const client::Outcome& outcome) mutable {
                const auto lots = answer_in<sale::Lots, sale::Answer>(outcome).value_or(sale::Lots{}).lots;
                for (const sale::LotEntry& lot : lots)
                  entries += sitemap_entry("url", address + "/lots/" + percent_encoded(lot.terms.number));
                if (lots.size() < sale::kMaxList) return ready(std::move(entries));
                list_lots(reader, address, lots.back().terms.number, std::move(entries), ready);
              });
}

void serve_sitemap(const Visit& visit, std::vector<Reader> sales) {
  const std::string site = visit->request.origin() + visit->request.base;
  if (const auto only = visit->request.query.find("sale"); only != visit->request.query.end())
    std::erase_if(sales, [&](const Reader& one) { return one.sale != only->second; });
  if (sales.size() > kSalesInOneSitemap) {
    std::string entries;
    for (const Reader& one : sales)
      entries += sitemap_entry("sitemap", site + "/sitemap.xml?sale=" + percent_encoded(one.sale));
    return send_sitemap(visit, "sitemapindex", entries);
  }
  gather(
      sales.size(), "",
      [&](std::size_t at, const TextReady& ready) {
        const std::string address = site + "/sales/" + percent_encoded(sales[at].sale);
        list_lots(sales[at], address, {}, sitemap_entry("url", address), ready);
      },
      [visit, site](const std::string& entries) {
        send_sitemap(visit, "urlset", sitemap_entry("url", site + '/') + entries);
      });
}

void find_sales_for_sitemap(const Call& call) {
  call.link().sales(or_refuse(call.visit, [call](const std::vector<directory::Sale>& sales) {
    call.link().archives().read(or_refuse(call.visit, [call, sales](const ArchiveList::Shared& archives) {
      std::vector<Reader> readers;
      for (const directory::Sale& one : sales)
        if (archives->find(one.id) == nullptr) readers.push_back({&call.link(), one.group, one.id});
      for (const directory::SaleSummary& one : archives->sales) readers.push_back({&call.link(), one.group, one.sale});
      serve_sitemap(call.visit, std::move(readers));
    }));
  }));
}

void serve_robots(const Call& call) {
  const Request& request = call.visit->request;
  call.visit->answer(revalidated("text/plain; charset=utf-8", "User-agent: *\nAllow: /\nSitemap: " + request.origin() +
                                                                  request.base + "/sitemap.xml\n"));
}

}  // namespace

void add_crawler_routes(Routes& routes) {
  routes.push_back({.method = "GET",
                    .path = "/sitemap.xml",
                    .access = Access::anyone,
                    .handle = find_sales_for_sitemap,
                    .weight = kWeightOfSitemap});
  routes.push_back({.method = "GET", .path = "/robots.txt", .access = Access::anyone, .handle = serve_robots});
}

}  // namespace gavel::web
