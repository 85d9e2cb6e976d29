# The people service, whose state is a database.
gavel_library(gavel_people .)
target_link_libraries(gavel_people PUBLIC gavel_sale gavel_shop gavel_text PRIVATE sodium)
