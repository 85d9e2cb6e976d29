// Ctrl-C sets a flag instead of ending the program; everything that waits looks at it.
#pragma once

namespace gavel::cli {

void catch_interrupts();
bool interrupted();
void forget_interrupt();

}  // namespace gavel::cli
