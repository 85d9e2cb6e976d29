// How a task of several steps reports its progress.
#pragma once

#include <cstddef>
#include <functional>

namespace gavel::staff {

using Progress = std::function<void(std::size_t done, std::size_t all)>;
/// `step` is a string literal such as "reading the bids".
using StepProgress = std::function<void(const char* step, std::size_t done, std::size_t all)>;

/// The result can be called even if `progress` is empty.
inline Progress in_step(const StepProgress& progress, const char* step) {
  return [progress, step](std::size_t done, std::size_t all) {
    if (progress) progress(step, done, all);
  };
}

}  // namespace gavel::staff
