# Command-line parsing for all programs. Only this library includes CLI11, which is slow to compile.
gavel_library(gavel_args .)
gavel_always_optimize(args.cpp)  # Each start of the CLI declares hundreds of commands.
target_link_libraries(gavel_args PUBLIC gavel_base PRIVATE $<BUILD_INTERFACE:CLI11::CLI11>)
