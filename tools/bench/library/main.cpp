// A member of `gavel-bench library` as a program of its own, for an installed library.
#include <algorithm>

#include "tools/bench/library/member.hpp"

int main(int argc, char** argv) { return gavel::bench::run_library_member({argv + std::min(argc, 2), argv + argc}); }
