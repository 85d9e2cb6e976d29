// Waits for several asynchronous results.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace gavel::web {

using TextReady = std::function<void(std::string)>;

/// Calls `start` for each index below `count`. Once every one has delivered its text, `done` receives the texts that
/// are not empty, in the order of their indexes and joined with `separator`.
inline void gather(std::size_t count, std::string_view separator,
                   const std::function<void(std::size_t, const TextReady&)>& start, const TextReady& done) {
  if (count == 0) return done({});
  const auto parts = std::make_shared<std::vector<std::string>>(count);
  const auto missing = std::make_shared<std::size_t>(count);
  for (std::size_t index = 0; index < count; ++index)
    start(index, [parts, missing, index, separator, done](std::string text) {
      (*parts)[index] = std::move(text);
      if (--*missing > 0) return;
      std::string all;
      for (const std::string& part : *parts)
        if (!part.empty()) all.append(all.empty() ? "" : separator).append(part);
      done(std::move(all));
    });
}

}  // namespace gavel::web
