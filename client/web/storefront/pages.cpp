#include "client/web/storefront/pages.hpp"

#include "client/web/api/json.hpp"
#include "client/web/http/default_headers.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/html.hpp"
#include "client/web/storefront/pictures.hpp"
#include "common/base/escape.hpp"

namespace gavel::web {
namespace {

/// After this time a page is sent without the sale's details. Its script keeps trying to read the sale.
constexpr Duration kPagePatience = 3s;
/// The widest layout has this many lots in a row.
constexpr std::uint32_t kFirstRow = 4;

std::string meta_tag(std::string_view name, std::string_view content) {
  if (content.empty()) return {};
  return std::string(name.starts_with("og:") ? "<meta property=\"" : "<meta name=\"").append(name) + "\" content=\"" +
         html_escaped(content) + "\">\n";
}

std::string link_tag(std::string_view attributes, std::string_view address) {
  return std::string("<link ").append(attributes) + " href=\"" + html_escaped(address) + "\">\n";
}

/// Returns a page in which a placeholder such as {{mast}} is replaced with the file of that name in pages/all.
std::string with_shared_parts(const PageFiles& files, std::string_view page) {
  Fields parts;
  for (const std::string name : {"start", "public", "mast", "foot", "account", "tabs", "invoices"})
    parts[name] = files.html("all/" + name);
  return filled_in(files.html(std::string(page) + "/page"), parts);
}

/// The last segment of the route's path.
std::string_view page_name(const Call& call) { return call.route.path.substr(call.route.path.rfind('/') + 1); }

}  // namespace

struct Pages::Page {
  Page(Visit its_visit, std::string_view its_file) : visit(std::move(its_visit)), file(its_file) {}

  void describe(const sale::SaleView& view) {
    heading = view.terms.title.empty() ? sale : view.terms.title;
    description = view.presentation.description;
    if (const auto& cover = view.presentation.cover)
      picture = api_of(sale) + "/photos/" + in_hex(cover->hash) + "/medium";
  }

  void describe(const sale::LotEntry& entry) {
    lot = entry.terms.number;
    path += "/lots/" + percent_encoded(lot);
    heading = "Lot " + lot + ", " + entry.terms.title;
    description = entry.terms.description.empty() ? entry.terms.maker : entry.terms.description;
    picture = picture_of(sale, entry, "medium");
  }

  void show_first(const sale::Lots& row) {
    for (const sale::LotEntry& entry : row.lots) {
      if (picture.empty()) picture = picture_of(sale, entry, "medium");
      if (const auto small = picture_of(sale, entry, "small"); small.starts_with('/')) first_pictures.push_back(small);
    }
  }

  Visit visit;  ///< Null once the page has been sent.
  std::string_view file;
  std::string path;  ///< The canonical address. Search engines do not index a page without one.
  std::string heading;
  std::string description;
  std::string picture;
  std::vector<std::string> first_pictures;
  std::string sale;
  std::string lot;
  std::string text_name;  ///< Which of its subjects the file "text" or "link" shows, such as "legal" or "verify".
  std::string text;
  std::string_view missing;  ///< What was not found: "sale", "lot" or "page".
  bool draft = false;
  std::optional<Timer> patience;
};

void Pages::add_routes(Routes& routes) {
  const auto add = [&routes](const char* path, Handler handle, bool needs_cluster) {
    routes.push_back(
        {.method = "GET", .path = path, .access = Access::anyone, .handle = handle, .needs_cluster = needs_cluster});
  };
  for (const char* path : {"/", "/search", "/shop", "/account", "/account/settings", "/office", "/house"})
    add(path, serve_plain, false);
  for (const char* path : {"/legal", "/privacy"}) add(path, serve_legal, false);
  for (const char* path : {"/account/verify", "/account/reset", "/account/invitation", "/unsubscribe", "/pay"})
    add(path, serve_link, true);
  for (const char* path : {"/sales/{sale}", "/sales/{sale}/lots/{lot}", "/sales/{sale}/results", "/sales/{sale}/desk",
                           "/sales/{sale}/hall"})
    add(path, serve_of_sale, true);
}

void Pages::serve_plain(const Call& call) {
  const auto page = std::make_shared<Page>(call.visit, call.route.path == "/" ? "home" : page_name(call));
  if (page->file == "home" || page->file == "shop") page->path = call.route.path;
  if (page->file == "search") page->heading = "Search all sales";
  if (page->file == "shop") page->heading = "Shop";
  if (page->file == "account" || page->file == "settings") page->heading = "Your account";
  if (page->file == "house") page->heading = "Cluster";
  if (page->file == "office") page->heading = "Back office";
  call.services.pages.send(page);
}

void Pages::serve_legal(const Call& call) {
  call.services.profile.when_read([call] { call.services.pages.serve_text(std::string(page_name(call)), call.visit); });
}

void Pages::serve_link(const Call& call) {
  const auto page = std::make_shared<Page>(call.visit, page_name(call) == "pay" ? "pay" : "link");
  page->text_name = page_name(call);
  // The address contains a secret token.
  call.visit->headers["Referrer-Policy"] = "strict-origin";
  call.services.pages.send(page);
}

void Pages::serve_of_sale(const Call& call) {
  call.services.pages.serve_sale(call.route.path.ends_with('}') ? "sale" : page_name(call), call.named, call.visit);
}

void Pages::not_found(const Visit& visit) { fail(std::make_shared<Page>(visit, ""), {404}, "page"); }

void Pages::serve_text(const std::string& name, const Visit& visit) {
  const auto page = std::make_shared<Page>(visit, "text");
  page->text_name = name;
  page->path = '/' + name;
  page->heading = name == "legal" ? "Legal notice" : "Privacy policy";
  page->text = name == "legal" ? profile_.profile().legal : profile_.profile().privacy;
  page->text.empty() ? not_found(visit) : send(page);
}

void Pages::serve_sale(std::string_view file, const Fields& named, const Visit& visit) {
  const auto page = std::make_shared<Page>(visit, file);
  page->sale = named.at("sale");
  if (file == "sale" || file == "results")
    page->path = "/sales/" + percent_encoded(page->sale) + (file == "results" ? "/results" : "");
  if (named.contains("lot")) page->lot = named.at("lot");
  page->patience.emplace(loop_, [this, weak = std::weak_ptr(page)] {
    if (const auto late = weak.lock()) fail(late, {503}, {});
  });
  page->patience->within(kPagePatience);
  find_sale(*link_, visit, page->sale, [this, page](const auto& reader) {
    if (!reader) return fail(page, reader.error(), "sale");
    page->draft = reader->visitor.has_value();
    if (!page->lot.empty())
      return reader->story(page->lot, [this, page](const auto& story) {
        if (!story) return fail(page, story.error(), "lot");
        page->describe(story->lot);
        send(page);
      });
    reader->view([this, page, found = *reader](const auto& view) {
      if (!view) return fail(page, view.error(), "sale");
      page->describe(*view);
      if (page->file != "sale") return send(page);
      found.look(wire::encode_as<sale::Question>(sale::AskLots{"", kFirstRow}), 2s,
                 [this, page](const client::Outcome& outcome) {
                   if (const auto row = answer_in<sale::Lots, sale::Answer>(outcome)) page->show_first(*row);
                   send(page);
                 });
    });
  });
}

void Pages::fail(const PendingPage& page, const Response& refused, std::string_view what) {
  page->path.clear();
  if (refused.status == 404) {
    page->file = "missing";
    page->missing = what;
    page->heading = "Not found";
    if (what == "sale") page->sale.clear();
  }
  send(page);
}

void Pages::send(const PendingPage& page) {
  if (const Visit visit = std::exchange(page->visit, {}))
    profile_.when_read([this, page, visit] {
      // The house may embed a video stream from any provider, and may set its address while the page is open.
      if (page->file == "sale" || page->file == "hall")
        visit->headers["Content-Security-Policy"] =
            std::string(kDefaultContentPolicy) + "; frame-src https:; media-src 'self' https:";
      visit->answer(render(*page, visit->request));
    });
}

std::string Pages::head_of(const Page& page, const Request& request, const std::string& title) const {
  const std::string site = request.origin() + request.base;
  const std::string description = excerpt_of(page.description.empty() ? profile_.profile().tagline : page.description);
  const std::string picture = page.picture.empty() ? profile_.logo_address("medium") : page.picture;
  std::string head;
  if (!page.sale.empty() && page.missing.empty())
    head += link_tag(R"(rel="preload" as="fetch" crossorigin)", request.base + api_of(page.sale));
  for (const std::string& first : page.first_pictures)
    head += link_tag(R"(rel="preload" as="image")", request.base + first);
  if (page.draft || !page.missing.empty() || (page.path.empty() && page.file != "sale"))
    return head + meta_tag("robots", "noindex");
  if (page.path.empty()) return head;
  return head + link_tag(R"(rel="canonical")", site + page.path) + meta_tag("description", description) +
         meta_tag("og:type", "website") + meta_tag("og:url", site + page.path) +
         meta_tag("og:site_name", profile_.profile().name) + meta_tag("og:title", title) +
         meta_tag("og:description", description) +
         meta_tag("og:image", picture.starts_with('/') ? site + picture : picture) +
         meta_tag("twitter:card", page.picture.empty() ? "summary" : "summary_large_image");
}

std::string Pages::data_of(const Page& page, const Request& request) {
  if (languages_.empty() || files_.may_change()) languages_ = text_of(files_.languages());
  std::string data = R"({"base":)";
  const auto add = [&data](std::string_view key, std::string_view text) {
    if (!text.empty()) append_json_string(data.append(",\"").append(key).append("\":"), text);
  };
  append_json_string(data, request.base);
  data.append(R"(,"house":)").append(profile_.json());
  add("shop", profile_.shop());
  add("currency", profile_.currency());
  data.append(R"(,"languages":)").append(languages_);
  add("sale", page.sale);
  add("lot", page.lot);
  add("page", page.text_name);
  add("missing", page.missing);
  return data + '}';
}

Response Pages::render(const Page& page, const Request& request) {
  const std::string house = profile_.profile().name.empty() ? "Gavel" : profile_.profile().name;
  const Fields markup{{"base", request.base},
                      {"title", html_escaped(page.heading.empty() ? house : page.heading + " – " + house)},
                      {"head", head_of(page, request, page.heading.empty() ? house : page.heading)},
                      {"house", html_escaped(house)},
                      {"heading", html_escaped(page.heading)},
                      {"text", html_paragraphs(page.text)},
                      {"data", script_escaped(data_of(page, request))}};
  const auto assemble = [&] {
    return revalidated("text/html; charset=utf-8", filled_in(with_shared_parts(files_, page.file), markup));
  };
  Response response =
      files_.may_change() || !page.missing.empty() ? assemble() : cache_.get(page.file, markup, assemble);
  if (!page.missing.empty()) response.status = 404;
  if (page.draft || !page.missing.empty()) response.headers.clear();
  return response;
}

}  // namespace gavel::web
