// Cuts a list into parts that each fit into one request.
#pragma once

#include <cstddef>
#include <ranges>
#include <vector>

namespace gavel::cli {

/// The elements in their order, at most `size` in each slice. An empty list has no slices.
template <class List>
auto slices_of(const List& list, std::size_t size) {
  std::vector<std::vector<std::ranges::range_value_t<List>>> slices;
  for (const auto& element : list) {
    if (slices.empty() || slices.back().size() == size) slices.emplace_back();
    slices.back().push_back(element);
  }
  return slices;
}

}  // namespace gavel::cli
