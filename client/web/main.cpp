// The program `gavel-web`. Its code is in the library, so that the heavy headers are compiled only once.
#include "client/web/program.hpp"

int main(int argc, char** argv) { return gavel::web::run_program(argc, argv); }
