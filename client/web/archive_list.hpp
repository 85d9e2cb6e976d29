// The web server's copy of the list of stored archives. It is read again only when its version changes.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "client/web/http/exchange.hpp"
#include "common/base/result.hpp"
#include "common/wire/services/sale_lists.hpp"

namespace gavel::web {

class Link;

class ArchiveList {
 public:
  struct Version {
    std::uint64_t number = 0;
    std::vector<directory::SaleSummary> sales = {};  ///< Newest first.
    std::map<std::string, std::size_t> positions = {};

    /// Returns null if the sale is not listed.
    const directory::SaleSummary* find(const std::string& sale) const;
  };
  using Shared = std::shared_ptr<const Version>;
  using Found = std::function<void(tl::expected<Shared, Response>)>;

  explicit ArchiveList(Link& link) : link_(link), latest_(std::make_shared<Version>()) {}

  /// Passes a list that was current at most `age` ago.
  void read(const Found& found, Duration age = 1s);
  /// The list that was read last, however old.
  const Version& latest() const { return *latest_; }

 private:
  void read_page(const std::shared_ptr<Version>& list);
  void finish(const tl::expected<Shared, Response>& result);

  Link& link_;
  Shared latest_;
  std::vector<Found> waiting_;
};

}  // namespace gavel::web
