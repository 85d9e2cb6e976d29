// Keeps assembled and compressed pages. The key contains every value that is put into a page, so an entry is never out
// of date, and a visitor gets it only if assembling the page again would give the same bytes.
#pragma once

#include <unordered_map>

#include "client/web/http/exchange.hpp"

namespace gavel::web {

class PageCache {
 public:
  static constexpr std::size_t kMaxBytes = std::size_t{32} << 20U;

  /// Calls `assemble` unless the page is cached. A full cache starts again from empty.
  template <class Assemble>
  const Response& get(std::string_view file, const Fields& markup, const Assemble& assemble) {
    std::string key(file);
    for (const auto& [name, value] : markup)
      key.append(" ").append(name).append(" ").append(std::to_string(value.size())).append(" ").append(value);
    if (const auto found = pages_.find(key); found != pages_.end()) return found->second;
    Response page = assemble();
    const std::size_t bytes =
        key.capacity() + page.content.plain->capacity() + (page.content.gzip ? page.content.gzip->size() : 0);
    if (bytes_ + bytes > kMaxBytes) *this = {};
    bytes_ += bytes;
    return pages_.emplace(std::move(key), std::move(page)).first->second;
  }

 private:
  std::unordered_map<std::string, Response> pages_;
  std::size_t bytes_ = 0;
};

}  // namespace gavel::web
