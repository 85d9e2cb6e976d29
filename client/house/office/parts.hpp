// A sequence whose elements are made on demand, so that a long export has only one of them in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace gavel::office {

template <class Part>
struct Parts {
  std::size_t count = 0;
  /// May be called more than once with the same index.
  std::function<Part(std::size_t index)> make = {};
};

template <class Part>
Parts<Part> parts_of(std::vector<Part> all) {
  const auto kept = std::make_shared<std::vector<Part>>(std::move(all));
  return {kept->size(), [kept](std::size_t index) { return kept->at(index); }};
}

}  // namespace gavel::office
