// What the errors about an amount may assume about its origin.
#pragma once

namespace gavel::cli {

/// From now on, amounts are typed into Gavel's shell or a screen, where nothing expands a dollar sign.
void expect_unexpanded_amounts();

}  // namespace gavel::cli
