#include "client/cli/program/program.hpp"

int main(int argc, char** argv) { return gavel::cli::run_program(argc, argv); }
