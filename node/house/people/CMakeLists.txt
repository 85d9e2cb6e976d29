# The people service, whose state is a database.
gavel_library(gavel_people .)
target_link_libraries(gavel_people PUBLIC gavel_outbox gavel_sale gavel_sql gavel_text PRIVATE sodium)
