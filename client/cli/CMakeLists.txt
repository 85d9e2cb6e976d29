# The program `gavel`.
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)

# Everything but main(), so that tests can print and parse without a process.
gavel_library(gavel_cli program terminal auction room cluster house/sale backup house/files account shop load
              house/site house/person house/ledger bid_screen)
gavel_units(gavel_cli "cluster" "sale" "backup|files|load" "account|shop" "site" "person" "ledger" "bid_screen")
target_link_libraries(gavel_cli PUBLIC gavel_remote gavel_file_client gavel_books gavel_order gavel_screen gavel_survivor PkgConfig::EDIT
                                PRIVATE gavel_documents gavel_photo gavel_threads gavel_serve gavel_staff gavel_totp sodium Threads::Threads)
add_executable(gavel main.cpp)
target_link_libraries(gavel PRIVATE gavel_cli)
install(TARGETS gavel)
