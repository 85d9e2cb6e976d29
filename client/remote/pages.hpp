// Reads all pages of a list.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "client/remote/call.hpp"

namespace gavel::cli {

/// Moves the cursor to the next page, and returns whether there is one.
template <class Cursor, class Next>
bool turn_page(Cursor& cursor, const Next& next) {
  cursor = next;
  return next != 0;
}
template <class Cursor, class Next>
bool turn_page(Cursor& cursor, const std::optional<Next>& next) {
  if (next) cursor = *next;
  return next.has_value();
}

/// Repeats the request with the reply's `next` in its `cursor` field, and returns the first `limit` elements.
/// `target` is a Cluster or a RemoteSale.
template <class Target, class Request, class Cursor, class Page, class Element>
ClusterResult<std::vector<Element>> read_pages(Target& target, Request request, Cursor Request::*cursor,
                                               std::vector<Element> Page::*elements, std::size_t limit = SIZE_MAX) {
  std::vector<Element> all;
  for (bool more = true; more && all.size() < limit;) {
    ClusterResult<Page> page = target.call(request);
    if (!page) return fail(page.error());
    for (Element& element : (*page).*elements)
      if (all.size() < limit) all.push_back(std::move(element));
    more = turn_page(request.*cursor, page->next);
  }
  return all;
}

}  // namespace gavel::cli
