# The shop and the accounts, whose state is a database. They are one library, because an account has carts and purchases.
gavel_library(gavel_shop . ../accounts)
gavel_units(gavel_shop "account_people|carts|customer_logins|failure_cap|profiles|ratings|second_factors|sessions")
add_library(gavel::shop ALIAS gavel_shop)
target_link_libraries(gavel_shop PUBLIC gavel_outbox gavel_service gavel_sql PRIVATE gavel_totp_codes)
# Their messages have the same names.
set_source_files_properties(../accounts/customers.cpp products.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
