// Serves the HTML of the web UI, with the title and preview tags of the sale or lot that the address names.
#pragma once

#include "client/web/files.hpp"
#include "client/web/storefront/page_cache.hpp"
#include "client/web/storefront/profile.hpp"

namespace gavel::web {

class Pages {
 public:
  /// `link` is null for a recording.
  Pages(Loop& loop, Link* link, const PageFiles& files, ProfileCache& profile)
      : loop_(loop), link_(link), files_(files), profile_(profile) {}

  static void add_routes(Routes& routes);
  /// Responds with the "not found" page.
  void not_found(const Visit& visit);

 private:
  struct Page;
  using PendingPage = std::shared_ptr<Page>;

  static void serve_plain(const Call& call);
  static void serve_legal(const Call& call);
  static void serve_link(const Call& call);
  static void serve_of_sale(const Call& call);
  void serve_text(const std::string& name, const Visit& visit);
  void serve_sale(std::string_view file, const Fields& named, const Visit& visit);
  void fail(const PendingPage& page, const Response& refused, std::string_view what);
  /// Responds, unless the page has been sent already.
  void send(const PendingPage& page);
  std::string head_of(const Page& page, const Request& request, const std::string& title) const;
  /// The JSON that the page's script reads.
  std::string data_of(const Page& page, const Request& request);
  Response render(const Page& page, const Request& request);

  Loop& loop_;
  Link* link_;
  const PageFiles& files_;
  ProfileCache& profile_;
  PageCache cache_;
  std::string languages_;  ///< As JSON.
};

}  // namespace gavel::web
