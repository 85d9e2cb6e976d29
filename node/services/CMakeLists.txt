# What all services share.
gavel_library(gavel_service .)
target_link_libraries(gavel_service PUBLIC gavel_text gavel_sale gavel_wire)

# Tables and statements, for the services whose state is a database.
gavel_library(gavel_sql sql)
target_link_libraries(gavel_sql PUBLIC gavel_wire SQLiteCpp)
