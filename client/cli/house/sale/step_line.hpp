// Shows the progress of a staff task on a terminal, one step at a time.
#pragma once

#include <memory>

#include "client/cli/house/sale/command.hpp"
#include "client/house/staff/progress.hpp"

namespace gavel::cli {

/// The line disappears when the result and all its copies are destroyed.
inline staff::StepProgress step_line() {
  struct Shown {
    std::string_view step;
    std::optional<ProgressLine> line;
  };
  return [shown = std::make_shared<Shown>()](const char* step, std::size_t done, std::size_t all) {
    ProgressLine& line = shown->line && shown->step == step ? *shown->line : shown->line.emplace(step);
    shown->step = step;
    line.show(done, all);
  };
}

}  // namespace gavel::cli
