# Tax, invoices, settlements and the journal, as functions over the ledger's plain records.
gavel_library(gavel_accounting .)
target_link_libraries(gavel_accounting PUBLIC gavel_sale)
