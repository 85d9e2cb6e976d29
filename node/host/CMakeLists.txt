# What runs on a node, and the gateway: everything between the ordering core and the world, without I/O.
gavel_library(gavel_host . ../access ../gateway ../core)
add_library(gavel::host ALIAS gavel_host)
gavel_units(gavel_host "gateway" "access|guard[a-z_]*|ledger_relay|log_ins|mail_watch|password_[a-z]+|staff_[a-z]+" "core")

# The common passwords become string literals of 4,000 lines each, which is within every compiler's limit.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ../access/common_passwords.txt)
file(STRINGS ../access/common_passwords.txt passwords)
list(LENGTH passwords count)
math(EXPR last "${count} - 1")
set(literals "")
foreach(first RANGE 0 ${last} 4000)
  list(SUBLIST passwords ${first} 4000 piece)
  list(JOIN piece "\\n" piece)
  string(APPEND literals "\"\\n${piece}\\n\",\n")
endforeach()
file(GENERATE OUTPUT generated/common_passwords.inc CONTENT "${literals}")
target_include_directories(gavel_host PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

target_link_libraries(gavel_host PUBLIC gavel_requests gavel_hosting gavel_order gavel_outbox gavel_sale_service gavel_services
                                        gavel_people gavel_ledger gavel_shop gavel_database gavel_store gavel_wire gavel_base
                                 PRIVATE gavel_totp gavel_unicode sodium icui18n icuuc)
gavel_ignore_empty_optionals(gavel_host)
