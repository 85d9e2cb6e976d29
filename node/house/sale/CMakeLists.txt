# A sale of many lots, as one deterministic state machine.
gavel_library(gavel_sale_service . legacy)
gavel_units(gavel_sale_service "billing|questions|obligations|ledger_link|[a-z]+_jobs")
add_library(gavel::sale_service ALIAS gavel_sale_service)
target_link_libraries(gavel_sale_service PUBLIC gavel_accounting gavel_outbox gavel_auction)
target_link_libraries(gavel_sale_service PUBLIC gavel_directory)
gavel_ignore_empty_optionals(gavel_sale_service)
