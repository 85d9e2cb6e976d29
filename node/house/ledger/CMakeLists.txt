# The ledger: invoices, settlements and payments of sales and the shop, in a database.
gavel_library(gavel_ledger .)
target_link_libraries(gavel_ledger PUBLIC gavel_accounting gavel_outbox gavel_sql)
