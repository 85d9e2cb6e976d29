# A cluster as programs see it: what they ask it, and what they are told.
find_package(Threads REQUIRED)

gavel_library(gavel_remote .)
gavel_units(gavel_remote "(shop|card|ledger|mail|people|sale|account)_[a-z]+|call|remote_sale|sign_in")
target_link_libraries(gavel_remote PUBLIC gavel_requests gavel_print gavel_client gavel_text gavel_sale gavel_accounting gavel_bus gavel_keys Threads::Threads)
