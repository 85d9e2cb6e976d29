# The program `gavel`.
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)

# Everything but main(), so that tests can print and parse without a process.
add_library(gavel_cli STATIC
  accounts.cpp amounts.cpp archive_file.cpp auctions.cpp backup.cpp bidders.cpp bids.cpp buyer.cpp
  chat.cpp chat_commands.cpp completion.cpp conversation.cpp find.cpp first_contact.cpp grammar.cpp
  confirmations.cpp help.cpp wrong_kind.cpp health.cpp
  health_findings.cpp house.cpp items.cpp keygen.cpp likers.cpp likes.cpp line_editor.cpp load_users.cpp log_level.cpp
  members.cpp nodes.cpp operator.cpp password.cpp program.cpp purchases.cpp question.cpp replicas.cpp
  restore.cpp ring.cpp rings.cpp room.cpp say.cpp seller.cpp shell.cpp shell_words.cpp status.cpp
  status_rows.cpp survivor.cpp talkers.cpp unpacked_group.cpp verify.cpp
  sale/audit.cpp sale/audit_file.cpp sale/bidding.cpp sale/catalogue.cpp sale/clerk.cpp sale/command.cpp sale/corrections.cpp sale/export.cpp
  sale/invoices.cpp sale/keyboard.cpp sale/printed_page.cpp sale/receipts.cpp sale/rows.cpp sale/setup.cpp sale/view.cpp
  sale/watching.cpp)
target_link_libraries(gavel_cli PUBLIC gavel_remote gavel_sheet gavel_order gavel_survivor PkgConfig::EDIT PRIVATE sodium)
gavel_one_unit(gavel_cli)
gavel_quickest_to_build(gavel_cli)
add_executable(gavel main.cpp)
target_link_libraries(gavel PRIVATE gavel_cli)
gavel_quickest_to_build(gavel)
install(TARGETS gavel)
